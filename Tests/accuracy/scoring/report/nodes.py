"""Checks what the report says about nodes: their clocks, and their `disturbances`."""

from typing import NamedTuple

from ..tally import Tally
from ..tool import Json
from ..truth.cluster import Truth
from ..truth.faults import RootCause, root_causes
from .reader import LIKELY, Report, confidence

CLOCK_SLACK_MS = 60
SYNC_PORT = 9849
ROOT_SLACK_MS = 15_000
# Two faults this close may be reported as one.
MERGE_MS = 10_000
# The kinds of disturbance that describe each root cause correctly.
ACCEPTED_KINDS = {
    "pause": {"paused"},
    "kill": {"down"},
    "cut-off": {"cut-off"},
    "link": {"link"},
    "slow": {"cut-off", "link", "slow", "lossy"},
    "starved": {"slow", "paused", "cut-off"},
    "port": {"port-closed"},
    "disk": {"log-hole", "disk-full"},
    "misconfigured": {"misconfigured"},
}


class Disturbance(NamedTuple):
    kind: str
    nodes: frozenset[str]
    begin: int
    end: int
    confidence: int


def _never_synced(truth: Truth, node: str) -> bool:
    """Only a change that two nodes logged compares their clocks, and none passes a sync port that is always closed."""
    closed = (one for one in truth.faults if one.kind == "port" and (one.begin, one.end) == (truth.start, truth.end))
    peers = {peer for fault in closed if node in fault.nodes for peer in fault.nodes}
    ports = {port for link in truth.scenario.get("links", []) for port in link.get("ports", [])}
    return SYNC_PORT in ports and peers == set(truth.nodes)


def check_clocks(tally: Tally, truth: Truth, report: Report) -> None:
    for node in report.answer["nodes"]:
        name, clock = node["id"], node.get("clock") or {}
        real_offset = truth.clock_offsets_ms.get(name, 0) - report.reference_offset_ms
        real_zones = ("+00:00", "Z") if truth.unusual_zones.get(name) == "UTC" else ("+08:00",)
        zone = node["zone"][-1].get("offset") if node.get("zone") else None
        low, high = clock.get("lowMs"), clock.get("highMs")
        is_offset_right = name == report.reference
        if not is_offset_right and low is not None and high is not None:
            is_offset_right = low - CLOCK_SLACK_MS <= real_offset <= high + CLOCK_SLACK_MS
            tally.sample("clock-width", high - low)
        elif not is_offset_right:
            is_offset_right = _never_synced(truth, name)
        problem = (
            f"{name}: {zone} and {low}..{high} ms, really {real_zones[0]} and {real_offset} ms"
        )
        tally.check("clocks", zone in real_zones and is_offset_right, problem)


def check_disturbances(tally: Tally, truth: Truth, report: Report) -> None:
    causes = root_causes(truth, truth.faults)
    reported = [_read(truth, report, entry) for entry in report.entries("disturbances")]

    def describe(one: RootCause | Disturbance) -> str:
        period = f"{one.begin - truth.start}..{one.end - truth.start} ms after the start"
        return f"{one.kind} {sorted(one.nodes)} {period}"

    for cause in (cause for cause in causes if cause.is_required):
        forms = [cause, *_merged_with_neighbours(cause, causes)]
        is_found = any(_describes(truth, one, form) for one in reported for form in forms)
        tally.check("roots", is_found, f"not reported: {describe(cause)}")
    for one in reported:
        if one.confidence >= LIKELY and truth.start + 5000 < one.begin < truth.end - 2000:
            has_happened = any(
                one.nodes & cause.nodes
                and one.begin <= cause.end + ROOT_SLACK_MS
                and cause.begin - ROOT_SLACK_MS <= one.end
                for cause in causes
            )
            tally.check("invented", has_happened, f"did not happen: {describe(one)}")


def _read(truth: Truth, report: Report, entry: Json) -> Disturbance:
    begin, end = report.span(entry.get("interval"))
    if end is None or entry.get("over") is False:
        end = truth.end
    return Disturbance(
        entry["kind"],
        frozenset(entry.get("nodes") or []),
        max(begin or 0, truth.start),
        min(end, truth.end),
        confidence(entry.get("verdict")),
    )


def _merged_with_neighbours(cause: RootCause, causes: list[RootCause]) -> list[RootCause]:
    return [
        cause._replace(begin=min(cause.begin, other.begin), end=max(cause.end, other.end))
        for other in causes
        if (other.kind, other.nodes) == (cause.kind, cause.nodes)
        and 0 < max(other.begin - cause.end, cause.begin - other.end) <= MERGE_MS
    ]


def _describes(truth: Truth, reported: Disturbance, cause: RootCause) -> bool:
    end_slack = ROOT_SLACK_MS
    if cause.kind == "kill":
        # A node logs for a long time before it first answers.
        end_slack += 45_000
    elif cause.kind == "port" and truth.begins_late:
        # Raft takes this long to connect again.
        end_slack += 100_000
    shares_node = bool(reported.nodes & cause.nodes)
    return (
        reported.kind in ACCEPTED_KINDS[cause.kind]
        and (shares_node if cause.kind == "slow" else reported.nodes == cause.nodes)
        and abs(reported.begin - cause.begin) <= ROOT_SLACK_MS
        and abs(reported.end - cause.end) <= end_slack
    )
