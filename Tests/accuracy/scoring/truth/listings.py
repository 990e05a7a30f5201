"""The seconds in which a running node's list contradicted what had been done to an instance.

Not judged: a node that did not answer, an instance after a failed request or a heartbeat that
reached no node, and the time that Nacos needs to notice that heartbeats have stopped.
"""

from bisect import bisect_right
from collections import defaultdict
from collections.abc import Iterator
from datetime import datetime
from functools import lru_cache
from itertools import pairwise
from typing import NamedTuple
from zoneinfo import ZoneInfo

from ..tool import Json
from .cluster import Truth

EXPIRY_S = 40
RIGHT, STALE, MISSING = "right", "stale", "missing"

# From which second on something holds; None if that is not judged.
Steps = list[tuple[int, bool | None]]


class Place(NamedTuple):
    service: str
    # Empty if the logs hide the address.
    ip: str
    node: str


class Period(NamedTuple):
    """Its times are epoch seconds."""

    begin: int
    end: int
    place: Place
    kind: str

    @property
    def seconds(self) -> int:
        return self.end - self.begin

    def overlap(self, begin: int, end: int) -> int:
        return max(0, min(self.end, end) - max(self.begin, begin))

    def __str__(self) -> str:
        since = datetime.fromtimestamp(self.begin, ZoneInfo("Asia/Shanghai"))
        return f"{since:%T} {self.seconds} s {self.kind} {' '.join(self.place)}"


def host(instance: str) -> str:
    return instance.rsplit(":", 1)[0]


@lru_cache(maxsize=1)
def wrong_listings(truth: Truth, min_seconds: int) -> list[Period]:
    """Those of at least this length, by their beginning."""
    periods = (one for own in judged_periods(truth).values() for one in own)
    return sorted(one for one in periods if one.kind != RIGHT and one.seconds >= min_seconds)


def judged_periods(truth: Truth) -> dict[Place, list[Period]]:
    """For each polled instance on each node, the right and wrong periods in time order."""
    views: dict[tuple[str, str], list[Json]] = defaultdict(list)
    answers: dict[str, Steps] = {
        node: [(0, True), *((time // 1000, is_answered) for time, is_answered in truth.polls.get(node, []))]
        for node in truth.nodes
    }
    for row in truth.rows:
        if "view" in row:
            views[row["service"], truth.node_names[row["view"]]].append(row)
    found = {}
    for (service, ip), wanted in _wanted(truth).items():
        for node in truth.nodes:
            if (service, node) in views:
                place = Place(service, ip, node)
                found[place] = _compare(truth, place, wanted, views[service, node], answers[node])
    return found


def _compare(
    truth: Truth, place: Place, wanted: Steps, views: list[Json], answers: Steps
) -> list[Period]:
    present: Steps = []
    healthy: Steps = []
    for second, health in _sightings(views, place.ip):
        present.append((second, None if health is None else bool(health)))
        healthy.append((second, None if health is None else any(health)))
    first, last = truth.start // 1000, truth.end // 1000
    changes = {second for second, _ in (*wanted, *present, *answers) if first < second < last}
    periods: list[Period] = []
    for begin, end in pairwise([first, *sorted(changes), last]):
        should = _at(wanted, begin)
        is_listed = _at(healthy if should else present, begin)
        if should is None or is_listed is None or not _at(answers, begin):
            continue
        kind = RIGHT if should == is_listed else STALE if is_listed else MISSING
        if periods and (periods[-1].end, periods[-1].kind) == (begin, kind):
            begin = periods.pop().begin
        periods.append(Period(begin, end, place, kind))
    return periods


def _sightings(views: list[Json], ip: str) -> Iterator[tuple[int, list[bool] | None]]:
    """The health of the instances at an IP in each list, and None between two distant polls."""
    for row in views:
        second = row["t"] // 1000
        if row.get("since") and row["since"] // 1000 + 1 < second:
            yield row["since"] // 1000 + 1, None
        yield second, [is_healthy for name, is_healthy in row["hosts"].items() if host(name) == ip]


def _wanted(truth: Truth) -> dict[tuple[str, str], Steps]:
    """Whether each instance should be listed, by service and IP."""
    wanted: dict[tuple[str, str], Steps] = defaultdict(list)
    offline: set[tuple[str, str]] = set()
    for row in _with_whole_kills(truth.rows):
        second = (row.get("began") or row["t"]) // 1000
        if "view" in row and row["t"] < truth.start:
            for instance in row["hosts"]:
                wanted.setdefault((row["service"], host(instance)), [(second, True)])
        if "instance" not in row or "service" not in row:
            continue
        key, kind = (row["service"], host(row["instance"])), row.get("op")
        is_kill = kind == "client-kill"
        if is_kill and _has_survived(truth, row) or kind == "beat-failed" and row["status"] == 0:
            wanted[key].append((second, None))
        elif kind == "client-reregister" and wanted[key] and wanted[key][-1][1] is None:
            wanted[key].append((second, True))
        elif kind == "beats-stop" or is_kill and truth.scenario["version"].startswith("1."):
            wanted[key] += [(second, None), (second + EXPIRY_S, False)]
        elif is_kill or kind in ("offline", "online", "register", "deregister", "delete"):
            if kind == "offline":
                offline.add(key)
            elif kind == "online":
                offline.discard(key)
            is_ok = row.get("status") in (200, None) and str(row.get("reply", "ok")).endswith("ok")
            may_be_hidden = kind == "register" and (key in offline or row.get("ephemeral") == "false")
            is_clear = is_ok and not may_be_hidden
            wanted[key].append((second, kind in ("register", "online") if is_clear else None))
    return {key: sorted(steps, key=lambda step: step[0]) for key, steps in wanted.items()}


def _with_whole_kills(rows: list[Json]) -> Iterator[Json]:
    """A `client-kill` names one instance, but ends all that the same client has registered."""
    clients: dict[tuple[str, str], str] = {}
    for row in rows:
        if row.get("op") == "register" and "client" in row:
            clients[row["service"], row["instance"]] = row["client"]
        client = clients.get((row.get("service", ""), row.get("instance", "")))
        if row.get("op") == "client-kill" and client:
            own = [key for key, one in clients.items() if one == client]
            yield from (row | {"service": service, "instance": instance} for service, instance in own)
        else:
            yield row


def _has_survived(truth: Truth, kill: Json) -> bool:
    """In older recordings a few pods outlived their `client-kill`, and are listed to the end."""
    histories = (truth.history(node, kill["service"], kill["instance"]) for node in truth.nodes)
    return not kill.get("confirmed") and any(own and own[-1].is_listed for own in histories)


def _at(steps: Steps, second: int) -> bool | None:
    index = bisect_right(steps, second, key=lambda step: step[0])
    return steps[index - 1][1] if index else None
