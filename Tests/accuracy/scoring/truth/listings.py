"""The periods in which a running node's list contradicted what had been done to an instance."""

from collections.abc import Iterator, Sequence
from itertools import pairwise
from typing import NamedTuple

from ..tool import Json
from .cluster import PROVIDER_STOPS, Truth

NODE_STOPS = ("node-kill", "node-restart", "node-retire")

# What an instance should be on every node: listed, not listed, or None if either is right.
Wanted = bool | None


class WrongListing(NamedTuple):
    begin: int
    end: int
    node: str
    service: str
    instance: str
    # True for a removed or offline instance that is listed, False for a live one that was dropped.
    is_listed: bool


def wrong_listings(truth: Truth, tolerance_ms: int) -> list[WrongListing]:
    """Those that last longer than the tolerance, by their beginning."""
    actions: dict[tuple[str, str], list[Json]] = {}
    for row in truth.actions:
        if "instance" in row:
            actions.setdefault((row["service"], row["instance"]), []).append(row)
    answering = {node: _answering(truth, node) for node in truth.nodes}
    found = []
    for service, instance in {key[1:] for key in truth.changes}:
        wanted = list(_wanted(actions.get((service, instance), [])))
        for node in truth.nodes:
            listed = [(one.seen, one.is_listed) for one in truth.history(node, service, instance)]
            # A registration that is slow to arrive was not dropped.
            first_listed = listed[0][0] if listed else truth.end
            found += [
                WrongListing(begin, end, node, service, instance, is_listed)
                for begin, end, is_listed in _conflicts(wanted, listed, answering[node], truth.end)
                if end - max(begin, truth.start) > tolerance_ms and begin >= first_listed
            ]
    return sorted(found)


def _wanted(actions: list[Json]) -> Iterator[tuple[int, Wanted]]:
    """A request that failed may still take effect, and a dead provider expires in its own time."""
    is_registered: Wanted = None
    is_enabled: Wanted = True
    for row in actions:
        kind = row["op"]
        has_worked = row.get("status", 200) == 200 and row.get("reply", "ok").endswith("ok")
        if kind in ("register", "deregister", "delete"):
            is_registered = kind == "register" if has_worked else None
        elif kind in ("online", "offline"):
            is_enabled = kind == "online" if has_worked else None
        elif kind in PROVIDER_STOPS:
            is_registered = is_registered and None
        else:
            continue
        states = is_registered, is_enabled
        yield row["t"], False if False in states else all(states) or None


def _answering(truth: Truth, node: str) -> list[tuple[int, bool]]:
    """When the poller began or ceased to get answers. In between, a node's last view is stale."""
    polls = (row for row in truth.rows if truth.node_names.get(row.get("poll", "")) == node)
    stops = (
        row
        for row in truth.actions
        if row["op"] in NODE_STOPS and truth.node_names[row["node"]] == node
    )
    return sorted((row["t"], row.get("status") == 200) for row in (*polls, *stops))


def _conflicts(
    wanted: list[tuple[int, Wanted]],
    listed: list[tuple[int, bool]],
    answering: list[tuple[int, bool]],
    end: int,
) -> Iterator[tuple[int, int, bool]]:
    """The periods in which an answering node is wrong, and whether it lists the instance."""
    moments = sorted({time for time, _ in (*wanted, *listed, *answering) if time < end})
    states: list[tuple[int, bool | None]] = []
    for moment in moments:
        is_listed = _at(listed, moment, False)
        is_wrong = _at(answering, moment, True) and _at(wanted, moment, None) == (not is_listed)
        state = is_listed if is_wrong else None
        if not states or states[-1][1] != state:
            states.append((moment, state))
    for (begin, state), (until, _) in pairwise([*states, (end, None)]):
        if state is not None:
            yield begin, until, state


def _at(steps: Sequence[tuple[int, Wanted]], moment: int, initial: Wanted) -> Wanted:
    return next((value for time, value in reversed(steps) if time <= moment), initial)
