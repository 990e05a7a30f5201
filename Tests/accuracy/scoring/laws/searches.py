"""Search results show no kind of trouble that the whole logs lack."""

import re
from pathlib import Path
from random import Random
from tempfile import TemporaryDirectory
from typing import NamedTuple

from ..logs import write_unless_empty
from ..pager.judge import SEVERE
from ..tool import Json
from ..truth.listings import host
from .trial import Trial, sample

# The lines of each file, by its path from the node's folder on.
Lines = dict[Path, list[bytes]]


class Search(NamedTuple):
    pattern: str
    is_inverted: bool = False

    def __str__(self) -> str:
        return f"grep -rE{'v' if self.is_inverted else ''} '{self.pattern}'"

    def results(self, logs: Lines) -> Lines:
        matches = re.compile(self.pattern.encode()).search
        found = {
            path: [line for line in lines if (matches(line) is None) == self.is_inverted]
            for path, lines in logs.items()
        }
        return {path: lines for path, lines in found.items() if lines}


GENERAL_SEARCHES = (
    *map(Search, ("WARN", "ERROR", "WARN|ERROR", "INFO", "Client change", "DISTRO")),
    Search("/instance/beat", is_inverted=True),
    Search("Connection check", is_inverted=True),
)


def check_invented(trial: Trial, random: Random) -> None:
    logs = read_lines(trial.nodes)
    operations = trial.truth.operations
    names = [
        *sample(random, trial.harmed_ips, 3),
        *sample(random, {host(one.instance) for one in operations} - trial.harmed_ips, 2),
        *sample(random, {one.service for one in operations}, 2),
    ]
    for name in names:
        _check_search(trial, "invented", Search(re.escape(name)), logs)
    members = [Search(re.escape(one)) for one in sample(random, _member_hosts(trial), 1)]
    for search in (*GENERAL_SEARCHES, *members):
        _check_search(trial, "invented-searches", search, logs)


def read_lines(nodes: list[Path]) -> Lines:
    return {
        file.relative_to(node.parent): file.read_bytes().splitlines(keepends=True)
        for node in nodes
        for file in sorted(node.rglob("*.log"))
    }


def as_grep_prints(found: Lines) -> bytes:
    named = ((bytes(path), lines) for path, lines in found.items())
    return b"".join(name + b":" + line for name, lines in named for line in lines)


def _member_hosts(trial: Trial) -> set[str]:
    lists = (file.read_text() for node in trial.nodes for file in node.rglob("cluster.conf"))
    return {one for text in lists for one in re.findall(r"^([\w.-]+):\d+", text, re.M)}


def _check_search(trial: Trial, piped_measure: str, search: Search, logs: Lines) -> None:
    """Gives the results to the program through a pipe, and as files under their own names."""
    found = search.results(logs)
    if not found or found == {path: lines for path, lines in logs.items() if lines}:
        return
    _check_report(trial, piped_measure, search, trial.report("-", stdin=as_grep_prints(found)))
    with TemporaryDirectory(prefix="nacoscope-laws-") as export:
        for path, lines in found.items():
            write_unless_empty(export / path, b"".join(lines))
        report = trial.report(*sorted(Path(export).iterdir()))
    _check_report(trial, "invented-exports", search, report)


def _check_report(trial: Trial, measure: str, search: Search, report: Json | None) -> None:
    if report:
        known = _troubles(trial.whole) | {one["rule"] for one in trial.whole["findings"]}
        invented = sorted(_troubles(report) - known)
        trial.tally.check(measure, not invented, f"{search}: {', '.join(invented)}")


def _troubles(report: Json) -> set[str]:
    """The kinds of node problem, and the rules of warnings."""
    rules = {one["rule"] for one in report["findings"] if one["severity"] in SEVERE}
    return rules | {one["kind"] for one in report["disturbances"]}
