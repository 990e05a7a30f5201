"""Checks the report's `operations`: each request, its subject, its effects and their causes."""

from typing import NamedTuple

from ..tally import Tally
from ..tool import Json
from ..truth.cluster import Effect, Operation, Truth
from .expectations import RETURN_RULES
from .reader import LIKELY, POSSIBLE, Report, address, confidence

# For reading clocks, and scheduling.
SLACK_MS = 300
# How far a reported request may be from the real one.
MATCH_MS = 2500
# A wider interval says too little to be judged, unless the truth is as wide.
MAX_WIDTH_MS = 2000
MAX_CANDIDATES = 8


class Reported(NamedTuple):
    begin: int
    end: int
    entry: Json


def check_operations(tally: Tally, truth: Truth, report: Report) -> None:
    unmatched = _reported_operations(report)
    for operation in truth.operations:
        # Access logs have only HTTP requests that were answered.
        if operation.kind == "register" or not operation.status:
            continue
        match = _best_match(operation, unmatched)
        tally.check("requests", match is not None, f"not listed: {_describe(operation)}")
        if match is None:
            continue
        unmatched.remove(match)
        _check_subject(tally, operation, match.entry)
        _check_effects(tally, truth, report, operation, match.entry)
        _check_causes(tally, truth, operation, match.entry)
    for reported in unmatched:
        entry = reported.entry
        problem = f"nobody did {entry['kind']} {address(entry)} {entry.get('requestedAt')}"
        tally.check("false", not _is_invented(truth, reported), problem)


def _describe(operation: Operation) -> str:
    what = f"{operation.kind} {operation.service} {operation.instance}"
    return f"{what} on {operation.node} via {operation.via}"


def _reported_operations(report: Report) -> list[Reported]:
    found = []
    for entry in report.answer["operations"]:
        requested, executed = entry.get("requestedAt") or {}, entry.get("executedAt") or {}
        begin, end = report.span(requested.get("interval") or executed.get("interval"))
        if begin is not None and end is not None:
            found.append(Reported(begin, end, entry))
    return found


def _kinds(operation: Operation) -> set[str]:
    """A deletion and a deregistration are the same request."""
    same = {"delete", "deregister"}
    return same if operation.kind in same else {operation.kind}


def _best_match(operation: Operation, candidates: list[Reported]) -> Reported | None:
    kinds = _kinds(operation) | {"write"}
    near = (
        one
        for one in candidates
        if one.entry["kind"] in kinds
        and one.begin - MATCH_MS <= operation.ended
        and operation.began <= one.end + MATCH_MS
        and (one.entry.get("requestedAt") or one.entry["executedAt"])["node"] == operation.node
        and address(one.entry) in (operation.instance, None)
    )
    return min(
        near,
        key=lambda one: (address(one.entry) is None, abs(one.begin - operation.began)),
        default=None,
    )


def _is_invented(truth: Truth, reported: Reported) -> bool:
    entry, instance = reported.entry, address(reported.entry)
    service = (entry.get("subject") or {}).get("service")

    def explains(real: Operation) -> bool:
        # A request without an answer may be executed much later.
        latest = real.ended + (60_000 if real.status == 0 else 6000)
        is_same = real.instance == instance if instance else real.service == service
        return is_same and real.began - 6000 <= reported.end and reported.begin <= latest

    return (
        entry["kind"] in ("offline", "online", "delete", "deregister")
        and confidence(entry.get("identified")) >= LIKELY
        and truth.start - 2000 <= reported.begin <= truth.end
        and not any(map(explains, truth.operations))
    )


def _check_subject(tally: Tally, operation: Operation, entry: Json) -> None:
    candidates = entry.get("candidates") or []
    is_named = any(
        address(one) == operation.instance and one["kind"] in _kinds(operation)
        for one in [entry, *candidates[:MAX_CANDIDATES]]
    )
    tally.check("subjects", is_named, f"not named: {_describe(operation)}")
    # A request without candidates has no wrong one.
    tally.check("wrong-subjects", True)
    for one in candidates:
        if confidence(one.get("verdict")) >= LIKELY:
            problem = f"{address(one)} is {one['verdict']}, but it was {operation.instance}"
            tally.check("wrong-subjects", address(one) in (operation.instance, None), problem)


def _check_effects(
    tally: Tally, truth: Truth, report: Report, operation: Operation, entry: Json
) -> None:
    # The truth cannot say whether a failed request changed anything after all.
    if operation.status != 200:
        return
    reported = {effect["node"]: effect for effect in entry.get("effects", [])}
    for node, real in truth.effects(operation).items():
        if real.state == "already-so" or real.may_be_expiry:
            continue
        is_right = _is_effect_right(tally, report, real, reported.get(node))
        tally.check("evaluable", is_right is not None)
        if is_right is not None:
            seen = "never"
            if real.state == "applied":
                seen = f"after {real.earliest - operation.began}..{real.seen - operation.began} ms"
            claim = f"{reported[node]['state']} {reported[node].get('interval')}"
            problem = f"{_describe(operation)}: seen on {node} {seen}, reported {claim}"
            tally.check("effects", is_right, problem)


def _is_effect_right(tally: Tally, report: Report, real: Effect, claim: Json | None) -> bool | None:
    """None if the claim is too vague to be judged. Records the width of a right interval."""
    if not claim or claim["state"] == "not-evaluable":
        return None
    if claim["state"] == "applied" and not claim.get("evidence"):
        return None
    if claim["state"] in ("not-applied", "unchanged"):
        return real.state == "not-applied"
    begin, end = report.span(claim["interval"])
    widest = max(MAX_WIDTH_MS, real.seen - real.earliest + 1000)
    if begin is None or end is None or end - begin > widest:
        return None
    if real.state != "applied" or real.seen < begin - SLACK_MS or end + SLACK_MS < real.earliest:
        return False
    tally.sample("width", end - begin)
    return True


def _check_causes(tally: Tally, truth: Truth, operation: Operation, entry: Json) -> None:
    # Nothing can be said about a write whose subject is hidden.
    if not operation.is_removal or entry["kind"] == "write":
        return
    verdicts = {one["cause"]: one["verdict"] for one in entry.get("differential") or []}
    returned = max(confidence(verdicts.get(rule)) for rule in RETURN_RULES)
    was_late = confidence(verdicts.get("sync"))

    def check(fact: str, is_right: bool, is_decided: bool) -> None:
        is_right = is_right and bool(verdicts)
        tally.check("causes", is_right, f"{_describe(operation)} {fact}; reported {verdicts}")
        tally.check("decided", is_right and is_decided)

    def check_present(fact: str, level: int) -> None:
        check(fact, level >= POSSIBLE, level >= LIKELY)

    def check_absent(fact: str, level: int) -> None:
        check(fact, level <= POSSIBLE, level < POSSIBLE)

    near_fault = any(f.begin - 60_000 <= operation.ended <= f.end + 60_000 for f in truth.faults)
    # An instance that a node seemed to keep may have returned between two polls.
    seen_everywhere = all(one.state != "not-applied" for one in truth.effects(operation).values())
    can_exclude = seen_everywhere and not near_fault
    if truth.returns(operation):
        check_present("came back", returned)
    elif can_exclude:
        check_absent("did not come back", returned)
    if truth.lags(operation):
        check_present("was late", max(was_late, returned))
    elif can_exclude and not truth.was_slow(operation):
        check_absent("was in time", was_late)
