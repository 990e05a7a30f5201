"""Changes in fixtures and captures on which outputs have disagreed with each other, or with the truth."""

import re
import shutil
from collections.abc import Iterator
from pathlib import Path

from .. import cases, tool
from ..suite import Context
from ..tool import Json

STATUSES = (0, 1, 2)
DEAD_NODE, REPAIRS = "releases/2.0.3/dead-node", "releases/2.0.3/repairs"
FIVE_NODES = "wild/2.5.1/five-nodes"


def _ask(context: Context, *arguments: str | Path) -> Json:
    return tool.report(context, *arguments, statuses=STATUSES)


def _text(context: Context, *arguments: str | Path) -> str:
    return tool.run(context, *arguments, "--lang", "en", statuses=STATUSES).stdout.decode()


def _of(rows: list[Json], ip: str, node: str) -> list[Json]:
    return [row for row in rows if (row["subject"]["ip"], row["node"]) == (ip, node)]


def _late_registration(context: Context, directory: Path, time: bytes) -> Json:
    """The peers of node3 log their copies of a registration at 06:21:05.3 later than they did."""
    logs = directory / time.decode()
    shutil.copytree(context.root / "fixtures/healthy-2.3.2", logs, copy_function=shutil.copyfile)
    for file in logs.glob("node[12]/*.log"):
        pattern = rb"06:21:06,4(?=.*1795386064330)"
        file.write_bytes(re.sub(pattern, b"06:21:" + time, file.read_bytes()))
    return _ask(context, "sync", *logs.glob("node*"), "--over", "2s")


def late_registration_is_listed_once(context: Context, directory: Path) -> Iterator[str]:
    whole = _ask(context, "sync", context.root / "fixtures/healthy-2.3.2")
    for time in b"08,0", b"08,7", b"09,3":
        table = _late_registration(context, directory, time)
        rows = sorted((row["change"], row["from"], row["node"]) for row in table["delays"])
        if rows != [("registration", "node3", "node1"), ("registration", "node3", "node2")]:
            yield f"copies at {time!r} have the rows {rows}"
        if table["changes"] != whole["changes"]:
            yield f"copies at {time!r} make {table['changes']} changes of {whole['changes']}"


def report_has_the_figures_of_sync(context: Context, directory: Path) -> Iterator[str]:
    logs = context.capture(FIVE_NODES)
    keys = {"changes": "count", "medianMs": "p50Ms", "slowestMs": "maxMs", "never": "notApplied"}
    own = [[node[key] for key in keys] for node in _ask(context, "sync", logs)["nodes"]]
    other = [[node[key] for key in keys.values()] for node in _ask(context, logs)["visibilityDelays"]]
    if own != other:
        yield f"sync has {own}, and the report {other}"
    slowest = re.findall(r"^(node\d) .*  (\S.*?)  +\d+$", _text(context, "sync", logs), re.M)[:5]
    appendix = _text(context, logs, "--format", "md", "--appendix")
    if len(slowest) < 5 or not all(re.search(rf"\| {node} \|.*\| {time} \|", appendix) for node, time in slowest):
        yield f"the appendix lacks one of {slowest}"


def rule_has_what_never_arrived(context: Context, directory: Path) -> Iterator[str]:
    for logs in context.root / "fixtures/write-not-forwarded", context.capture(DEAD_NODE):
        never = sorted((row["subject"]["ip"], row["node"]) for row in _ask(context, "sync", logs)["never"])
        findings = _ask(context, logs, "--only", "sync-missing")["findings"]
        found = sorted((one["subject"]["ip"], one["nodes"]["to"]) for one in findings)
        if not never or found != never:
            yield f"{logs.name}: only one has {set(never) ^ set(found)}, of {len(never)} and {len(found)}"
        if any(one["severity"] != "critical" for one in findings):
            yield f"{logs.name}: a finding is not critical"


def undone_change_had_arrived(context: Context, directory: Path) -> Iterator[str]:
    """An offline record expired, and a node that restarted loaded an old connection."""
    for capture, ip, node in (REPAIRS, "10.78.36.36", "node1"), (FIVE_NODES, "10.78.2.16", "node4"):
        if rows := _of(_ask(context, "sync", context.capture(capture))["never"], ip, node):
            yield f"{ip} has {rows}"


def copy_that_is_not_served_has_not_arrived(context: Context, directory: Path) -> Iterator[str]:
    """node1 got the registration, but listed from its old store for 3 min 38 s."""
    table = _ask(context, "sync", context.capture(DEAD_NODE), "10.78.16.125")
    delays = [row["delayMs"] // 1000 for row in _of(table["never"], "10.78.16.125", "node1")]
    if delays not in ([216], [217], [218]):
        yield f"the rows have {delays} s"


def heartbeats_to_an_old_store_show_a_running_instance(context: Context, directory: Path) -> Iterator[str]:
    listings = _ask(context, context.capture(DEAD_NODE), "10.30.0.2")["wrongListings"]
    for node in "node2", "node3":
        if not any(one["kind"] == "missing" and not one["to"] for one in _of(listings, "10.30.0.2", node)):
            yield f"{node} does not lack it until the logs end"


def earlier_start_shows_that_a_service_was_empty(context: Context, directory: Path) -> Iterator[str]:
    period = "--since", "17:11:00", "--until", "17:13:00"
    answer = _text(context, context.capture("soak/2.5.1/an-hour"), "legacy-0", "--brief", *period)
    yield from cases.text_problems(answer, [r"no healthy instance on node1 and node3 for 3\d s"])


def offline_that_arrived_has_no_wrong_listing(context: Context, directory: Path) -> Iterator[str]:
    listings = _ask(context, context.capture(REPAIRS), "10.78.36.52")["wrongListings"]
    if rows := _of(listings, "10.78.36.52", "node1"):
        yield f"it has {rows}"


def figures_of_a_node_do_not_decrease(context: Context, directory: Path) -> Iterator[str]:
    checked = 0
    for logs in sorted((context.root / "fixtures").glob("*/")):
        for line in re.findall(r"^node\d +\d+ .*", _text(context, "sync", logs), re.M):
            figures = re.findall(r"(?:(\d+) min )?([\d.]+) (m?s)", line)
            times = [60 * int(m or 0) + float(n) / (1000 if unit == "ms" else 1) for m, n, unit in figures]
            checked += len(times) == 3
            if times != sorted(times):
                yield f"{logs.name}: {line}"
    if checked < 50:
        yield f"only {checked} rows were found"


CASES = [
    late_registration_is_listed_once,
    report_has_the_figures_of_sync,
    rule_has_what_never_arrived,
    undone_change_had_arrived,
    copy_that_is_not_served_has_not_arrived,
    heartbeats_to_an_old_store_show_a_running_instance,
    earlier_start_shows_that_a_service_was_empty,
    offline_that_arrived_has_no_wrong_listing,
    figures_of_a_node_do_not_decrease,
]
