"""The operations of a capture, and what each node made of them."""

from collections.abc import Collection
from dataclasses import dataclass
from pathlib import Path
from typing import Literal, NamedTuple

from ..tool import Json
from .capture import ADDITIONS, REMOVALS, Capture
from .faults import injected_faults

# For rows that have only the time of the answer.
ASSUMED_REQUEST_MS = 50
# A problem that began later than this before the end need not be reported as open.
OPEN_AFTER_MS = 10_000
PROVIDER_STOPS = ("beats-stop", "client-kill")


@dataclass(frozen=True)
class Operation:
    """Something that was done to an instance."""

    kind: str
    service: str
    instance: str
    began: int
    ended: int
    # The HTTP status: 0 without an answer, None if it was not an HTTP request.
    status: int | None
    reply: str
    # The node that was asked, or "".
    node: str
    via: str | None
    client: str | None

    @staticmethod
    def from_row(row: Json, capture: Capture) -> "Operation":
        return Operation(
            kind=row["op"],
            service=row["service"],
            instance=row["instance"],
            began=row.get("began", row["t"] - ASSUMED_REQUEST_MS),
            ended=row["t"],
            status=row.get("status"),
            reply=row.get("reply", "ok"),
            node=capture.node_names.get(row.get("node", ""), ""),
            via=row.get("via"),
            client=row.get("client"),
        )

    @property
    def is_removal(self) -> bool:
        return self.kind in REMOVALS

    @property
    def has_failed(self) -> bool:
        return self.status not in (200, None)


class Change(NamedTuple):
    """A node began or ceased to list an instance, at some time between two polls."""

    earliest: int
    seen: int
    is_listed: bool
    was_unhealthy: bool


class Effect(NamedTuple):
    """What an operation did on one node. The times are those of an applied one."""

    state: Literal["applied", "not-applied", "already-so"]
    earliest: int = 0
    seen: int = 0
    # The node may have removed the instance for lack of heartbeats instead.
    may_be_expiry: bool = False


class Truth(Capture):
    def __init__(self, directory: Path):
        super().__init__(directory)
        # A change that takes longer to reach a node is late.
        self.late_ms = 6500 if self.scenario["version"].startswith("1.") else 4500
        self.faults = injected_faults(self)
        self.operations = [
            Operation.from_row(row, self) for row in self.actions if self._is_operation(row)
        ]
        # By node, service and instance.
        self.changes: dict[tuple[str, str, str], list[Change]] = {}
        # When a list that once had several instances became empty on a node.
        self.emptied: list[int] = []
        self._read_views()
        # By node: from when on it answered the poller, or did not.
        self.polls: dict[str, list[tuple[int, bool]]] = {}
        for row in self.rows:
            if "poll" in row:
                self.polls.setdefault(self.node_names[row["poll"]], []).append((row["t"], row["status"] == 200))
        self.actions_on: dict[tuple[str, str], list[Json]] = {}
        for row in self.actions:
            if "instance" in row and "service" in row:
                self.actions_on.setdefault((row["service"], row["instance"]), []).append(row)
        self._effects: dict[Operation, dict[str, Effect]] = {}

    def _is_operation(self, row: Json) -> bool:
        is_write = row["op"] in REMOVALS or row["op"] in ADDITIONS
        return is_write and "instance" in row and self.start <= row["t"] <= self.end

    def _read_views(self) -> None:
        previous: dict[tuple[str, str], dict[str, bool]] = {}
        had_several = set()
        for row in self.views:
            node, service, hosts = self.node_names[row["view"]], row["service"], row["hosts"]
            before = previous.get((node, service), {})
            previous[node, service] = hosts
            if len(hosts) > 1:
                had_several.add((node, service))
            if before and not hosts and (node, service) in had_several:
                self.emptied.append(row["t"])
            # A node's first answer has no `since`.
            earliest = row.get("since") or 0
            for instance in sorted(before.keys() ^ hosts.keys()):
                change = Change(
                    earliest, row["t"], instance in hosts, not before.get(instance, True)
                )
                self.changes.setdefault((node, service, instance), []).append(change)

    def history(self, node: str, service: str, instance: str) -> list[Change]:
        return self.changes.get((node, service, instance), [])

    def is_listed(self, node: str, service: str, instance: str, moment: int) -> bool:
        changes = reversed(self.history(node, service, instance))
        return next((change.is_listed for change in changes if change.seen <= moment), False)

    def is_listed_anywhere(self, service: str, instance: str, moment: int) -> bool:
        """A stopped node lists nothing, whatever its last answer to the poller was."""
        nodes = self.running_nodes(moment)
        return any(self.is_listed(node, service, instance, moment) for node in nodes)

    def superseded_at(self, operation: Operation, stops: Collection[str] = PROVIDER_STOPS) -> int:
        """When the next action on the instance began. A registration does not undo an offline."""
        additions = {"online"} if operation.kind == "offline" else ADDITIONS
        kinds = {*REMOVALS, *additions, *stops}
        times = (
            self._began(row)
            for row in self.actions_on.get((operation.service, operation.instance), [])
            if row["op"] in kinds and row["t"] > operation.ended
        )
        return min(times, default=self.end)

    def _began(self, row: Json) -> int:
        if self._is_operation(row):
            return Operation.from_row(row, self).began
        return int(row.get("began") or row["t"])

    def effects(self, operation: Operation) -> dict[str, Effect]:
        if operation not in self._effects:
            self._effects[operation] = {node: self._effect(operation, node) for node in self.nodes}
        return self._effects[operation]

    def _effect(self, operation: Operation, node: str) -> Effect:
        wanted, until = operation.kind in ADDITIONS, self.superseded_at(operation)
        faults = [fault for fault in self.faults if node in fault.nodes]
        for change in self.history(node, operation.service, operation.instance):
            if (
                change.seen <= operation.began
                or change.is_listed != wanted
                or change.earliest > until
            ):
                continue
            # A paused node shows nothing new until it resumes.
            resumed = [
                f.end for f in faults if f.kind == "pause" and f.begin <= operation.began < f.end
            ]
            # 3.x does not list an instance as unhealthy before it expires.
            lacks_heartbeats = any(
                f.kind in ("cut", "port") and f.begin + 12_000 <= change.seen <= f.end
                for f in faults
            )
            earliest = max([change.earliest, operation.began, *resumed])
            return Effect(
                "applied", earliest, change.seen, change.was_unhealthy or lacks_heartbeats
            )
        was_listed = self.is_listed(node, operation.service, operation.instance, operation.began)
        return Effect("already-so" if was_listed == wanted else "not-applied")

    def had_no_effect(self, operation: Operation) -> bool:
        return all(effect.state == "not-applied" for effect in self.effects(operation).values())

    def returns(self, operation: Operation) -> dict[str, int]:
        """When each node listed a removed instance again, although nobody had asked for that."""
        if operation.has_failed:
            return {}
        until, returns = self.superseded_at(operation, stops=()), {}
        for node in self.nodes:
            was_gone = False
            for change in self.history(node, operation.service, operation.instance):
                if not operation.began < change.seen <= until:
                    continue
                if change.is_listed and was_gone:
                    returns[node] = change.seen
                    break
                was_gone = was_gone or not change.is_listed
        return returns

    def lags(self, operation: Operation) -> dict[str, int | None]:
        """The nodes that were late (by how many ms, or None for never), unless all were."""
        lags: dict[str, int | None] = {}
        for node, effect in self.effects(operation).items():
            if effect.state == "not-applied":
                lags[node] = None
            elif effect.state == "applied" and effect.earliest - operation.ended > self.late_ms:
                lags[node] = effect.seen - operation.ended
        return lags if len(lags) < len(self.nodes) and not operation.has_failed else {}

    def was_slow(self, operation: Operation) -> bool:
        """Whether a report may call it late, though it need not."""
        return any(
            effect.state == "applied" and effect.seen - operation.began > self.late_ms - 2000
            for effect in self.effects(operation).values()
        )

    def disagreements(self, instance: str | None) -> list[tuple[int, int]]:
        """The periods in which the nodes had differed about an instance for too long."""
        steps = sorted(
            (change.seen, node, change.is_listed)
            for (node, _, address), changes in self.changes.items()
            if address == instance
            for change in changes
        )
        listed, periods = dict.fromkeys(self.nodes, False), []
        since: int | None = None
        for time, node, is_listed in steps:
            if since and time - since > self.late_ms:
                periods.append((since, time))
            listed[node] = is_listed
            since = (since or time) if len(set(listed.values())) > 1 else None
        if since and self.end - since > self.late_ms:
            periods.append((since, self.end))
        return periods

    def left_open(self) -> list[tuple[str, str | None]]:
        """Removed instances that a node lists at the end, and (service, None) if it ended empty."""
        last = {(one.service, one.instance): one for one in self.operations}
        left: list[tuple[str, str | None]] = [
            (service, instance)
            for (service, instance), operation in last.items()
            if operation.is_removal
            and self.end - operation.ended > OPEN_AFTER_MS
            and self.is_listed_anywhere(service, instance, self.end)
        ]
        for service in sorted({service for _, service, _ in self.changes}):
            rows = [row for row in self.views if row["service"] == service and row["t"] <= self.end]
            final = {self.node_names[row["view"]]: row["hosts"] for row in rows}
            if (
                any(len(row["hosts"]) > 1 for row in rows)
                and not any(final.get(node) for node in self.running_nodes(self.end))
                and self.end - max(row["t"] for row in rows) > OPEN_AFTER_MS
            ):
                left.append((service, None))
        return left
