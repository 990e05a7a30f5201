"""A log that lacks a period is named, and the lost lines neither invent a fault nor hide one."""

import shutil
from collections.abc import Iterator
from pathlib import Path

from . import cases, prolonged, tool
from .logs import files_under
from .suite import Context, Options, Result
from .verdicts import ask

HEALTHY = "production/2.5.1/healthy"
ANY_STATUS = (0, 1, 2)
GAP = r"No line of the {log} of {node} covers"
PAUSE_WARNING = (
    "2026-12-30 15:16:20,000 WARN HikariPool-1 - Thread starvation or clock leap detected"
    " (housekeeper delta=2m10s5ms).\n"
)


def _copy_healthy(context: Context, directory: Path) -> None:
    for node in context.capture(HEALTHY).glob("node*"):
        shutil.copytree(node, directory / node.name, copy_function=shutil.copyfile)


def _remove_from_all_logs(directory: Path, first: str, end: str) -> None:
    for file in files_under(directory):
        if file.suffix == ".log":
            prolonged.remove(file, first, end)


def _names_only_the_gap(context: Context, directory: Path, gap: str) -> Iterator[str]:
    report = tool.report(context, directory, statuses=ANY_STATUS)
    if serious := [one for one in report["findings"] if one["severity"] in ("warning", "critical")]:
        yield f"invents {sorted({one['rule'] for one in serious})}"
    if report["disturbances"] or any(row["certain"] for row in report["wrongListings"]):
        yield "invents a node problem or a wrong listing"
    answer = ask(context, "analyze", directory, "--all")
    yield from cases.text_problems(answer.text, [gap], ["left to do"])
    if answer.has_tick or (count := answer.text.count("No line of")) != 1:
        yield "has a tick" if answer.has_tick else f"names {count} gaps"


def log_begins_late(context: Context, directory: Path) -> Iterator[str]:
    prolonged.copy_fixture(context.root, "healthy-1.4.1", directory)
    prolonged.remove(directory / "node1/naming-server.log", "00", "06:54:33")
    gap = GAP.format(log="naming-server.log", node="node1")
    yield from _names_only_the_gap(context, directory, gap)


def log_has_hole(context: Context, directory: Path) -> Iterator[str]:
    _copy_healthy(context, directory)
    prolonged.remove(directory / "node2/naming-server.log", "15:14:02", "15:17:34")
    gap = GAP.format(log="naming-server.log", node="node2")
    yield from _names_only_the_gap(context, directory, rf"{gap} 15:1[34]:\d\d – 15:17:\d\d")


def log_ends_early(context: Context, directory: Path) -> Iterator[str]:
    """The instance leaves after the end of node2's log, so its state there is unknown."""
    _copy_healthy(context, directory)
    prolonged.remove(directory / "node2/naming-server.log", "15:15:30", "24")
    gap = GAP.format(log="naming-server.log", node="node2")
    yield from _names_only_the_gap(context, directory, gap)
    report = tool.report(context, directory, "--about", "10.78.19.62", statuses=ANY_STATUS)
    states = [timeline["nodes"]["node2"][-1]["state"] for timeline in report["timelines"]]
    if set(states) != {"unknown"}:
        yield f"the last state on node2 is {states}"


def push_log_has_hole(context: Context, directory: Path) -> Iterator[str]:
    _copy_healthy(context, directory)
    prolonged.remove(directory / "node2/naming-push.log", "15:14:30", "15:17:00")
    gap = GAP.format(log="naming-push.log", node="node2")
    yield from _names_only_the_gap(context, directory, gap)


def access_log_has_hole(context: Context, directory: Path) -> Iterator[str]:
    """The lost lines have a deletion, and the heartbeat that undid it; node1 kept forwarding to node2."""
    prolonged.copy_fixture(context.root, prolonged.RETURNED_FIXTURE, directory)
    prolonged.remove(files_under(directory / "node2/access")[0], "07:04:47", "07:05:22")
    for command in ("analyze", "heartbeats"):
        answer = ask(context, command, directory)
        yield from cases.text_problems(answer.text, [GAP.format(log="access_log", node="node2")])
        if answer.has_tick:
            yield f"{command} has a tick"


def all_logs_have_hole(context: Context, directory: Path) -> Iterator[str]:
    """Nothing shows that the nodes stood still."""
    _copy_healthy(context, directory)
    _remove_from_all_logs(directory, "15:14:30", "15:16:10")
    gap = GAP.format(log="logs", node="node1, node2 and node3")
    yield from _names_only_the_gap(context, directory, gap)


def logged_pause_is_no_hole(context: Context, directory: Path) -> Iterator[str]:
    _copy_healthy(context, directory)
    _remove_from_all_logs(directory, "15:14:30", "15:16:10")
    (directory / "node1/nacos.log").write_text(PAUSE_WARNING)
    answer = ask(context, "analyze", directory, "--all")
    yield from cases.text_problems(answer.text, ["paused"], ["No line of the logs"])


CASES: list[cases.Check] = [
    log_begins_late,
    log_has_hole,
    log_ends_early,
    push_log_has_hole,
    access_log_has_hole,
    all_logs_have_hole,
    logged_pause_is_no_hole,
]


def score(context: Context, options: Options) -> Result:
    return cases.score_checks({case.__name__: case for case in CASES}, context, options)
