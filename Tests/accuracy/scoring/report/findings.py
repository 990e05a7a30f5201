"""Checks that the required findings are reported, and that every warning has a real reason."""

import json
from typing import NamedTuple

from ..tally import Tally
from ..tool import Json
from ..truth.cluster import Truth
from ..truth.listings import host, wrong_listings
from .expectations import (
    EVIDENCE_RULES,
    FOREVER,
    OFFLINE_RULES,
    RETURN_RULES,
    SYNC_RULES,
    Expectation,
    expectations,
)
from .reader import Report, address

SEVERITY = {"info": 0, "notice": 1, "warning": 2, "critical": 3}
# A longer finding would overlap everything.
MAX_DURATION_MS = 900_000


class Finding(NamedTuple):
    rule: str
    severity: str
    instance: str | None
    nodes: set[str]
    # 0 and FOREVER stand for unbounded ends.
    begin: int
    end: int

    def overlaps(self, begin: int, end: int) -> bool:
        return begin <= self.end and self.begin <= end


def check_findings(tally: Tally, truth: Truth, report: Report) -> None:
    entries, expected = report.answer["findings"], expectations(truth)
    findings = [_read(report, entry) for entry in entries]
    for one in expected:
        problem = f"not found: {one.reason} ({one.instance or sorted(one.nodes)})"
        tally.check("findings", any(_satisfies(finding, one) for finding in findings), problem)
    for finding, entry in zip(findings, entries):
        if SEVERITY[finding.severity] >= SEVERITY["warning"]:
            subject = json.dumps(entry.get("subject"))[:120]
            problem = f"{finding.severity} {finding.rule} {subject} {sorted(finding.nodes)}"
            tally.check("alarms", _is_explained(truth, expected, finding), problem)


def _read(report: Report, entry: Json) -> Finding:
    nodes: set[str] = set()
    for role in filter(None, (entry.get("nodes") or {}).values()):
        nodes.update(role if isinstance(role, list) else [role])
    begin, end = report.span(entry.get("interval"))
    return Finding(
        entry["rule"], entry["severity"], address(entry), nodes, begin or 0, end or FOREVER
    )


def _satisfies(finding: Finding, expected: Expectation) -> bool:
    if (
        finding.rule not in expected.rules
        or SEVERITY[finding.severity] < SEVERITY[expected.severity]
    ):
        return False
    is_timely = finding.rule in EVIDENCE_RULES or (
        finding.overlaps(expected.begin, expected.end)
        and finding.end - finding.begin < MAX_DURATION_MS
    )
    shares_node = bool(finding.nodes & expected.nodes)
    if expected.instance is None:
        return is_timely and shares_node
    if finding.instance is None:
        return is_timely and shares_node and finding.rule not in OFFLINE_RULES
    return is_timely and finding.instance == expected.instance


def _is_explained(truth: Truth, expected: list[Expectation], finding: Finding) -> bool:
    if finding.rule in ("clock-skew", "zone-mixed"):
        return bool(truth.clock_offsets_ms or truth.unusual_zones)
    # Starting up and shutting down are not judged.
    if finding.rule in EVIDENCE_RULES or not finding.overlaps(truth.start, truth.end):
        return True
    if any(_is_related(finding, one) for one in expected):
        return True
    if finding.rule in ("service-empty", "service-flapping"):
        if any(finding.overlaps(time - 20_000, time + 20_000) for time in truth.emptied):
            return True
    own_operations = [one for one in truth.operations if one.instance == finding.instance]
    if finding.rule == "offline-record-expired":
        # No list shows this until the service changes again.
        return any(fault.kind == "kill" for fault in truth.faults) and any(
            one.kind == "offline" and one.ended < finding.end for one in own_operations
        )
    if finding.rule in SYNC_RULES | {"write-not-forwarded", "expired-while-beating"}:
        periods = truth.disagreements(finding.instance)
        if any(finding.overlaps(begin - 20_000, end + 20_000) for begin, end in periods):
            return True
    if finding.rule == "wrong-listing" and any(
        one.place.ip == host(finding.instance or "")
        and finding.overlaps(1000 * one.begin, 1000 * one.end)
        for one in wrong_listings(truth, 1)
    ):
        return True
    if finding.rule in RETURN_RULES and _has_registered_again(truth, finding):
        return True
    if finding.rule in OFFLINE_RULES:
        return False
    return any(map(truth.was_slow, own_operations)) or any(
        finding.overlaps(
            fault.begin - 5000, fault.end + (240_000 if fault.kind == "kill" else 60_000)
        )
        for fault in truth.faults
    )


def _is_related(finding: Finding, expected: Expectation) -> bool:
    if finding.rule not in expected.rules:
        return False
    if not finding.overlaps(expected.begin - 5000, expected.end + 60_000):
        return False
    if expected.instance is not None:
        return finding.instance == expected.instance
    return not expected.nodes or not finding.nodes or bool(finding.nodes & expected.nodes)


def _has_registered_again(truth: Truth, finding: Finding) -> bool:
    """Such an instance did come back, even if an offline still hides it."""
    return any(
        row["op"] == "client-reregister"
        and row["instance"] == finding.instance
        and finding.overlaps(row["t"] - 60_000, row["t"] + 60_000)
        for row in truth.actions
    )
