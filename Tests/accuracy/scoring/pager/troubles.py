"""The periods in which something was really wrong."""

from collections.abc import Iterator
from typing import NamedTuple

from ..truth.cluster import Operation, Truth

# Nodes may differ about an instance for this long.
DIFFER_MS = 8000
# Trouble that lasts this long must have been reported by then.
PAGE_MS = 30_000
# The peers of a dead node keep its connections for three minutes.
DEAD_CONNECTIONS_MS = 200_000


class Trouble(NamedTuple):
    begin: int
    end: int
    description: str
    must_page: bool = False
    # ip:port, if it concerns one instance.
    instance: str = ""


def troubles(truth: Truth) -> list[Trouble]:
    found = {*_disagreements(truth), *_faults(truth), *_failed_removals(truth), *_empty(truth)}
    for row in truth.rows:
        if "call" in row and row["status"] != 200:
            found.add(Trouble(row["t"], row["t"], "failed call"))
    return sorted(trouble for trouble in found if trouble.end >= truth.start)


def _disagreements(truth: Truth) -> Iterator[Trouble]:
    steps: dict[tuple[str, str], list[tuple[int, str, bool]]] = {}
    for (node, service, instance), changes in truth.changes.items():
        steps.setdefault((service, instance), []).extend(
            (change.seen, node, change.is_listed) for change in changes
        )
    for (service, instance), changed in steps.items():
        listed = dict.fromkeys(truth.nodes, False)
        since: int | None = None
        # The last step ends a disagreement that lasts until the logs end.
        for time, node, is_listed in [*sorted(changed), (truth.end, "", False)]:
            if node:
                listed[node] = is_listed
            do_differ = bool(node) and len(set(listed.values())) > 1
            if since is not None and not do_differ and time - since > DIFFER_MS:
                description = f"nodes differ on {instance} ({service})"
                yield Trouble(since, time, description, instance=instance)
            since = (since or time) if do_differ else None


def _faults(truth: Truth) -> Iterator[Trouble]:
    """An orderly stop may explain findings, but only the harm that it does must page."""
    for kind, nodes, begin, end, is_orderly in truth.faults:
        is_lasting = kind in ("port", "cut", "kill", "pause") and end - begin >= PAGE_MS
        must_page = is_lasting and not is_orderly
        aftermath = DEAD_CONNECTIONS_MS if kind == "kill" else 0
        yield Trouble(begin, end + aftermath, f"{kind} {' '.join(sorted(nodes))}", must_page)
    for row in truth.actions:
        if row["op"] == "node-retire":
            description = f"retire {truth.node_names[row['node']]}"
            yield Trouble(row["t"], row["t"] + DEAD_CONNECTIONS_MS, description)


def _failed_removals(truth: Truth) -> Iterator[Trouble]:
    for removal in (operation for operation in truth.operations if operation.is_removal):
        has_failed = removal.has_failed or not removal.reply.endswith("ok")
        if has_failed or truth.had_no_effect(removal) or truth.returns(removal):
            end = max(_listed_until(truth, removal), removal.ended)
            description = f"{removal.kind} of {removal.instance} ({removal.service}) did not last"
            must_page = not has_failed and end - removal.ended >= 2 * PAGE_MS
            yield Trouble(removal.began, end, description, must_page, removal.instance)


def _listed_until(truth: Truth, removal: Operation) -> int:
    """When the last node stopped listing the instance for good."""
    histories = (truth.history(node, removal.service, removal.instance) for node in truth.nodes)
    last = [history[-1] for history in histories if history]
    return max((truth.end if one.is_listed else one.seen for one in last), default=removal.ended)


def _empty(truth: Truth) -> Iterator[Trouble]:
    for row in truth.views:
        if row["hosts"] or row["t"] not in truth.emptied:
            continue
        filled = (
            later["t"]
            for later in truth.views
            if later["t"] > row["t"]
            and later["hosts"]
            and (later["view"], later["service"]) == (row["view"], row["service"])
        )
        yield Trouble(row["t"], next(filled, truth.end), f"{row['service']} is empty")
