"""The export of a log platform gives the report of the same records in directories, and so does its collection."""

import functools
from collections.abc import Callable, Iterator
from pathlib import Path
from tempfile import TemporaryDirectory

from .. import cases, tool
from ..suite import Context, Options, Result
from . import forms, records
from .flawed import FLAWED, SLS_REFUSAL
from .forms import FORMS
from .records import Record

# Sorting moves lines within their millisecond or second, which can split or join a listing.
LISTING_TOLERANCE = 0.1
COLLECTED_FORMS = ("logstash-grok.ndjson", "scroll-pages.json", "sls-parsed.csv")

_read = functools.cache(records.read)


def _outcome(report: tool.Json) -> tool.Json:
    return {
        "nodes": [node["id"].partition(".")[0] for node in report["nodes"]],
        "node problems": sorted({problem["kind"] for problem in report["disturbances"]}),
        "certain tasks": sum(task["certain"] for task in report["tasks"]),
    }


def _differences(found: tool.Json, expected: tool.Json) -> Iterator[str]:
    if _outcome(found) != _outcome(expected):
        yield f"{_outcome(found)} instead of {_outcome(expected)}"
    count, wanted = len(found["wrongListings"]), len(expected["wrongListings"])
    if abs(count - wanted) > LISTING_TOLERANCE * wanted:
        yield f"{count} wrong listings instead of {wanted}"


def _same_report(capture: Path, name: str, expected: tool.Json, context: Context, folder: Path) -> Iterator[str]:
    texts = FORMS[name](_read(capture))
    files = {folder / f"node{i}.{name}": text for i, text in enumerate([texts] if isinstance(texts, str) else texts, 1)}
    for file, text in files.items():
        file.write_text(text)
    yield from _differences(tool.report(context, *files, statuses=(0, 1)), expected)
    if name in COLLECTED_FORMS:
        tool.run(context, "collect", *files, "-o", folder / "logs.tar.gz", statuses=(0,))
        yield from _differences(tool.report(context, folder / "logs.tar.gz", statuses=(0, 1)), expected)


def _flaw_is_named(
    capture: Path, name: str, write: Callable[[list[Record]], str], says: str, context: Context, folder: Path
) -> Iterator[str]:
    (folder / name).write_text(write(_read(capture)))
    done = tool.run(context, folder / name, "--fail-on", "never", statuses=(2,))
    yield from cases.text_problems((done.stdout + done.stderr).decode(), [says], never=["✓"])


def _refused_file_is_named(capture: Path, context: Context, folder: Path) -> Iterator[str]:
    (folder / "page1.json").write_text(forms.json_lines([list(map(forms.sls, _read(capture)))]))
    (folder / "page2.json").write_text(forms.json_lines([SLS_REFUSAL]))
    done = tool.run(context, folder, statuses=(2,))
    yield from cases.text_problems((done.stdout + done.stderr).decode(), ["page2.json: has an error"], never=["✓"])


def _name_changes_nothing(text: str, names: tuple[str, ...], context: Context, folder: Path) -> Iterator[str]:
    """No record says which log it is from, and the names are those of Nacos's own logs."""
    outcomes = {}
    for name in "export.txt", *names:
        (folder / name).write_text(text)
        report = tool.report(context, folder / name, statuses=(1,))
        outcomes[name] = _outcome(report), [[log["log"] for log in node["logs"]] for node in report["nodes"]]
    yield from (f"{name}: {outcomes[name]}" for name in names if outcomes[name] != outcomes["export.txt"])
    tool.run(context, "collect", folder / names[0], "-o", folder / "logs.tar.gz", statuses=(0,))
    if (collected := _outcome(tool.report(context, folder / "logs.tar.gz", statuses=(1,)))) != outcomes["export.txt"][0]:
        yield f"collected: {collected}"


def _plain_report(context: Context, capture: Path) -> tool.Json:
    with TemporaryDirectory(prefix="nacoscope-exports-") as folder:
        records.write_plain(_read(capture), Path(folder))
        return tool.report(context, folder, statuses=(0, 1))


def score(context: Context, options: Options) -> Result:
    """Options: `recordings`, `healthy` (the recording of the flawed exports), `named` (a fixture with an incident), `only`."""
    checks: dict[str, cases.Check] = {}
    for recording in options["recordings"]:
        capture = context.capture(recording)
        expected = _plain_report(context, capture)
        for name in FORMS:
            checks[f"{recording}: {name}"] = functools.partial(_same_report, capture, name, expected)
    for name, write, says in FLAWED:
        checks[name] = functools.partial(_flaw_is_named, context.capture(options["healthy"]), name, write, says)
    checks["refused page in its own file"] = functools.partial(_refused_file_is_named, context.capture(options["healthy"]))
    incident = records.read(context.root / "fixtures" / options["named"])
    for text, names in (
        (forms.json_lines(map(forms.without_file, incident)), ("nacos.json", "nacos.log", "naming-server.json", "access_log.json")),
        (forms.syslog(incident), ("nacos.syslog", "nacos.log")),
    ):
        checks[f"named {names[0]}"] = functools.partial(_name_changes_nothing, text, names)
    return cases.score_checks(checks, context, options)
