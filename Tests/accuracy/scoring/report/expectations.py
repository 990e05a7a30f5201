"""The findings that the truth of a capture requires."""

from collections.abc import Iterator, Set
from dataclasses import dataclass

from ..truth.cluster import Operation, Truth
from ..truth.faults import VISIBLE_LINK_FAULT_MS, VISIBLE_PAUSE_MS, Fault

SYNC_RULES = {
    *("sync-delay", "sync-failed", "sync-missing", "sync-silent", "split-view"),
    *("raft-group-stuck", "raft-no-leader", "node-silent", "member-flapping", "operation-failed"),
    *("stale-read", "owner-conflict", "redirect-refused", "half-open-connection"),
}
RETURN_RULES = {
    *("heartbeat-after-offline", "reregistered-after-offline", "offline-forgotten"),
    *("offline-record-expired", "offline-lost-in-burst", "write-not-forwarded", "undone-by-peer"),
}
OFFLINE_RULES = RETURN_RULES | {
    "offline-inherited",
    "delete-had-no-effect",
    "operation-missed-target",
}
# These are about the logs, not about the cluster.
EVIDENCE_RULES = {"clock-skew", "zone-mixed", "log-gap", "log-loss", "log-missing"}

FOREVER = 1 << 60


@dataclass(frozen=True)
class Expectation:
    """A finding of one of `rules` must overlap the period, and name the instance or a node."""

    reason: str
    rules: Set[str]
    begin: int
    end: int
    instance: str | None = None
    nodes: Set[str] = frozenset()
    severity: str = "warning"


def expectations(truth: Truth) -> list[Expectation]:
    found: list[Expectation] = []
    for operation in truth.operations:
        if operation.kind == "register":
            found += _of_registration(truth, operation)
        elif operation.is_removal:
            found += _of_removal(truth, operation)
    found += _of_stopped_heartbeats(truth)
    for fault in truth.faults:
        found += _of_fault(fault)
    found += _of_clocks(truth)
    return found


def _of_registration(truth: Truth, operation: Operation) -> Iterator[Expectation]:
    began, ended, instance = operation.began, operation.ended, operation.instance
    same_service = [one for one in truth.operations if one.service == operation.service]
    earlier = [
        one.kind
        for one in same_service
        if one.instance == instance and one.ended < ended and one.kind != "register"
    ]
    if earlier[-1:] == ["offline"] and truth.had_no_effect(operation):
        reason, rules = "registered after an offline, never listed", {"offline-inherited"}
        yield Expectation(reason, rules, began - 5000, ended + 60_000, instance, severity="notice")

    # A gRPC client has one instance per service, so its next registration replaces this one.
    is_replaced = operation.client and any(
        one.kind == "register" and one.client == operation.client and 0 < one.ended - ended < 5000
        for one in same_service
    )
    lags = truth.lags(operation)
    if not is_replaced and None in lags.values():
        reason = f"registered, never listed on {sorted(lags)}"
        rules = SYNC_RULES | {"write-not-forwarded", "offline-inherited"}
        yield Expectation(
            reason, rules, began - 20_000, ended + 120_000, instance, set(lags), "notice"
        )


def _of_removal(truth: Truth, operation: Operation) -> Iterator[Expectation]:
    began, ended, instance = operation.began, operation.ended, operation.instance
    if operation.has_failed:
        reason = f"{operation.kind} answered {operation.status}"
        # No log has a request that a node refused during its orderly stop, and that is a notice.
        is_refused = operation.status == 0 and any(
            fault.is_orderly and operation.node in fault.nodes and fault.begin <= began <= fault.end
            for fault in truth.faults
        )
        begin, end, severity = began - 20_000, ended + 20_000, "notice" if is_refused else "warning"
        yield Expectation(reason, SYNC_RULES, begin, end, nodes={operation.node}, severity=severity)
    elif truth.had_no_effect(operation):
        reason, rules = f"{operation.kind} had no effect", OFFLINE_RULES | {"operation-failed"}
        yield Expectation(reason, rules, began - 5000, ended + 60_000, instance)
    elif lags := truth.lags(operation):
        reason, rules = f"{operation.kind} late or never on {lags}", SYNC_RULES | OFFLINE_RULES
        end = truth.superseded_at(operation) + 60_000
        yield Expectation(reason, rules, began - 60_000, end, instance, set(lags), "notice")
    if returns := truth.returns(operation):
        reason = f"back after {operation.kind} on {sorted(returns)}"
        rules = RETURN_RULES | {"split-view", "owner-conflict", "sync-failed", "raft-group-stuck"}
        end = max(returns.values()) + 120_000
        yield Expectation(reason, rules, began - 5000, end, instance, set(returns), "notice")


def _of_stopped_heartbeats(truth: Truth) -> Iterator[Expectation]:
    rules = {"instance-expired", "mass-expiry", "expired-while-beating"}
    for row in (row for row in truth.actions if row["op"] == "beats-stop"):
        stopped, instance = row["t"], row["instance"]
        changes = (c for node in truth.nodes for c in truth.history(node, row["service"], instance))
        removed = next((c.seen for c in changes if not c.is_listed and c.seen > stopped), None)
        if removed is not None and removed - stopped > 12_000:
            reason = "removed after its heartbeats stopped"
            yield Expectation(reason, rules, stopped, removed + 60_000, instance, severity="notice")


def _of_fault(fault: Fault) -> Iterator[Expectation]:
    begin, end, nodes = fault.begin - 5000, fault.end + 60_000, fault.nodes
    duration = fault.end - fault.begin
    unreachable = {"node-silent", "member-flapping", "sync-failed"}
    if fault.kind == "pause" and duration >= VISIBLE_PAUSE_MS:
        yield Expectation("node was paused", unreachable, begin, end, nodes=nodes)
    elif fault.kind == "kill":
        rules, end = {"node-silent", "node-restarted", "member-flapping"}, fault.end + 180_000
        yield Expectation("node was killed", rules, begin, end, nodes=nodes, severity="notice")
    elif fault.kind in ("port", "misconfigured"):
        reason = "port was closed" if fault.kind == "port" else "node was misconfigured"
        yield Expectation(reason, SYNC_RULES | {"cluster-misconfigured"}, begin, end, nodes=nodes)
    elif fault.kind == "cut" and duration >= VISIBLE_LINK_FAULT_MS:
        yield Expectation("link was cut", unreachable | {"sync-silent"}, begin, end, nodes=nodes)


def _of_clocks(truth: Truth) -> Iterator[Expectation]:
    for node, offset in truth.clock_offsets_ms.items():
        if abs(offset) >= 1000:
            yield Expectation(f"clock {offset:+} ms", {"clock-skew"}, 0, FOREVER, nodes={node})
    if nodes := set(truth.unusual_zones):
        yield Expectation(
            "zones differ", {"zone-mixed"}, 0, FOREVER, nodes=nodes, severity="notice"
        )
