"""Lines that are lost neither invent a fault nor hide one."""

import re
import shutil
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from random import Random
from tempfile import TemporaryDirectory

from .. import verdicts
from ..logs import files_under, read_log, write_unless_empty
from ..tool import Json
from .trial import Trial

CUT_LOGS = (
    "naming-server.log",
    "naming-push.log",
    "protocol-distro.log",
    "access_log",
    "alipay-jraft.log",
)
RECORD_START = re.compile(rb"(?m)^(?=\d{4}-\d\d-\d\d \d|[\d.]+ - \S+ \[)")
FEWEST_RECORDS = 30
# The middle is lost twice as often as either end.
THIRDS = (0, 1, 1, 2)
ABOUT_INPUT = {"log-gap", "log-loss", "log-missing", "log-hole"}


def check_hole(trial: Trial, random: Random) -> None:
    """If one log of one node loses a third, no new kind of warning and no wrong listing appears."""
    has_trouble = not _has_tick(trial, *trial.nodes)
    for name in CUT_LOGS:
        node, third = random.choice(trial.nodes), random.choice(THIRDS)
        files = [file for file in sorted(node.rglob(f"{name}*")) if file.suffix != ".gz"]
        if not files:
            continue
        file = max(files, key=lambda one: one.stat().st_size)
        records = RECORD_START.split(file.read_bytes())
        if len(records) < FEWEST_RECORDS:
            continue
        del records[len(records) * third // 3 : len(records) * (third + 1) // 3]
        situation = f"{node.name}/{file.name} without third {third + 1}"
        with _replacing(trial, node, file, b"".join(records)) as nodes:
            invented = _inventions(trial.whole, trial.report(*nodes) or trial.whole)
            trial.tally.check("hole", not invented, f"{situation}: {invented[:4]}")
            if has_trouble:
                trial.tally.check("hidden", not _has_tick(trial, *nodes), situation)


def check_hidden(trial: Trial, random: Random) -> None:
    """An answer has no tick if all logs lose the same period, as when a log shipper fails."""
    length = trial.truth.end - trial.truth.start
    begin = trial.truth.start + random.randrange(length // 10, length // 2)
    end = begin + length // 3
    with TemporaryDirectory(prefix="nacoscope-laws-") as copy:
        for node in trial.nodes:
            before, after = (trial.truth.local_time(node.name, one) for one in (begin, end))
            for file in files_under(node):
                log = read_log(file)
                kept = log.until(before) + log.since(after)
                write_unless_empty(copy / file.relative_to(node.parent), kept)
        situation = f"all logs without {before:%T} to {after:%T}"
        trial.tally.check("hidden", not _has_tick(trial, *sorted(Path(copy).iterdir())), situation)


@contextmanager
def _replacing(trial: Trial, node: Path, file: Path, content: bytes) -> Iterator[list[Path]]:
    """The folders of the nodes, in which one file has other content."""
    with TemporaryDirectory(prefix="nacoscope-laws-") as directory:
        copy = Path(directory, node.name)
        shutil.copytree(node, copy, copy_function=shutil.copyfile)
        (copy / file.relative_to(node)).write_bytes(content)
        yield [copy if one == node else one for one in trial.nodes]


def _has_tick(trial: Trial, *nodes: Path) -> bool:
    return verdicts.ask(trial.context, "analyze", *nodes).has_tick


def _inventions(whole: Json, cut: Json) -> list[str]:
    known = _warnings(whole) | {one["rule"] for one in whole["findings"]} | ABOUT_INPUT
    certain = _listings([row for row in cut["wrongListings"] if row["certain"]])
    return sorted(_warnings(cut) - known) + sorted(certain - _listings(whole["wrongListings"]))


def _warnings(report: Json) -> set[str]:
    """The kinds of node problems, and the rules with a warning or a critical finding."""
    serious = [one for one in report["findings"] if one["severity"] in ("warning", "critical")]
    return {one["kind"] for one in report["disturbances"]} | {one["rule"] for one in serious}


def _listings(rows: list[Json]) -> set[str]:
    return {
        f"{row['subject']['ip']} of {row['subject']['service']} {row['kind']} on {row['node']}"
        for row in rows
    }
