"""The periods in which a serving node listed no healthy instance of a polled service."""

import re
from collections.abc import Iterator
from datetime import datetime
from typing import NamedTuple

from ..logs import STAMP
from ..truth.capture import ADDITIONS, REMOVALS, Capture
from ..truth.cluster import PROVIDER_STOPS

# An outage of this length must have raised the alarm by then.
ALARM_MS = 25_000

# A push to a subscriber on 2.x and later; the whole list on 1.x, and on 2.0 while it writes twice.
_SIZE_LINES = {
    "naming-push.log": re.compile(
        rb"\[PUSH-SUCC\].*namespace='public', group='DEFAULT_GROUP', name='([^']+)'.*Size=\d"
    ),
    "naming-event.log": re.compile(
        rb"\[IP-UPDATED\] namespace: public, service: DEFAULT_GROUP@@([^,]+), ips:"
    ),
}


class EmptyList(NamedTuple):
    """Its times are those of the polls that showed the changes."""

    begin: int
    end: int
    service: str
    node: str

    @property
    def deadline(self) -> int:
        return self.begin + ALARM_MS


def empty_lists(capture: Capture) -> list[EmptyList]:
    """Those of at least `ALARM_MS`, by their beginning. One ends when its node stops answering."""
    periods = (one._replace(end=min(one.end, capture.end)) for one in _empty_lists(capture))
    return sorted(one for one in periods if capture.start <= one.begin and one.deadline <= one.end)


def _empty_lists(capture: Capture) -> Iterator[EmptyList]:
    was_filled: set[tuple[str, str]] = set()
    empty_since: dict[tuple[str, str], int] = {}
    for row in capture.rows:
        if "view" in row:
            key = (row["service"], capture.node_names[row["view"]])
            if any(row["hosts"].values()):
                was_filled.add(key)
                if key in empty_since:
                    yield EmptyList(empty_since.pop(key), row["t"], *key)
            elif key in was_filled:
                empty_since.setdefault(key, row["t"])
        elif "poll" in row and row["status"] != 200:
            for key in [one for one in empty_since if one[1] == capture.node_names[row["poll"]]]:
                yield EmptyList(empty_since.pop(key), row["t"], *key)
    for key, begin in empty_since.items():
        yield EmptyList(begin, capture.end, *key)


def has_provider(capture: Capture, service: str, moment: int) -> bool:
    """Whether an instance that a node had listed was neither stopped nor taken offline."""
    listed: set[str] = set()
    stopped: set[str] = set()
    offline: set[str] = set()
    for row in capture.rows:
        if row.get("service") != service or row["t"] > moment:
            continue
        action = row.get("op")
        if "view" in row:
            listed.update(row["hosts"])
        elif action == "offline":
            offline.add(row["instance"])
        elif action == "online":
            offline.discard(row["instance"])
        elif action in REMOVALS or action in PROVIDER_STOPS:
            stopped.add(row["instance"])
        elif action in ADDITIONS:
            stopped.discard(row["instance"])
    return bool(listed - stopped - offline)


def first_sizes(capture: Capture) -> dict[str, int]:
    """By service, when any node first logged the size of its list."""
    first: dict[str, int] = {}
    for node in capture.sources(servers_only=True):
        for name, pattern in _SIZE_LINES.items():
            files = node.glob(f"**/{name}*")
            for line in (one for file in files for one in file.read_bytes().splitlines()):
                if (size := pattern.search(line)) and (stamp := STAMP.match(line)):
                    local = datetime.fromisoformat(f"{stamp[1].decode()} {stamp[2].decode()}")
                    reading = 1000 * int(local.replace(tzinfo=capture.zone(node.name)).timestamp())
                    service, moment = size[1].decode(), capture.true_time(node.name, reading)
                    first[service] = min(moment, first.get(service, moment))
    return first


def clock(capture: Capture, moment: int) -> str:
    return f"{capture.local_time(capture.nodes[0], moment):%T}"


def describe(capture: Capture, period: EmptyList) -> str:
    return (
        f"{period.service} is empty on {period.node} "
        f"from {clock(capture, period.begin)} to {clock(capture, period.end)}"
    )
