"""Timestamps in reports and logs, and logs cut at a moment."""

import re
from bisect import bisect_left, bisect_right
from datetime import datetime, tzinfo
from functools import cache
from itertools import accumulate
from pathlib import Path

# The start of a record of a server or an application: date, time and milliseconds.
STAMP = re.compile(rb"^(\d{4}-\d\d-\d\d)[ T](\d\d:\d\d:\d\d)[.,](\d{3})", re.M)
# The time and the zone in a line of an access log.
ACCESS_STAMP = re.compile(rb"\[(\d\d/\w{3}/\d{4}:\d\d:\d\d:\d\d) ([+-]\d{4})\]")
ACCESS_FORMAT = "%d/%b/%Y:%H:%M:%S"
# The time, with its zone, at the start of a line of the JVM's GC log.
GC_STAMP = re.compile(rb"^\[?(\d{4}-\d\d-\d\dT[\d:.]+[+-]\d{4})[\]:]", re.M)
# The comment with which Nacos begins a cluster.conf that it has written.
MEMBER_LIST_STAMP = re.compile(rb"#(\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d)")


def epoch_ms(text: str) -> int:
    """Converts a time of a JSON report."""
    return int(datetime.fromisoformat(text).timestamp() * 1000)


@cache
def access_time(time: bytes, zone: bytes) -> datetime:
    """Converts the groups of ACCESS_STAMP."""
    return datetime.strptime(f"{time.decode()} {zone.decode()}", f"{ACCESS_FORMAT} %z")


def is_access_log(file: Path) -> bool:
    return "access" in file.name


def member_list_time(data: bytes, zone: tzinfo) -> int | None:
    """When Nacos wrote this cluster.conf, in epoch ms by the node's clock."""
    stamp = MEMBER_LIST_STAMP.match(data)
    if stamp is None:
        return None
    return int(datetime.fromisoformat(stamp[1].decode()).replace(tzinfo=zone).timestamp()) * 1000


def files_under(directory: Path) -> list[Path]:
    """Sorted, so that a seed gives the same choices on every file system."""
    return sorted(filter(Path.is_file, directory.rglob("*")))


def write_unless_empty(path: Path, data: bytes) -> None:
    if data:
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_bytes(data)


class RecordLog:
    """A log whose records begin with a timestamp. Moments are in the zone of its writer."""

    def __init__(self, data: bytes):
        self._data = data
        stamps = list(STAMP.finditer(data))
        self._offsets = [stamp.start() for stamp in stamps] + [len(data)]
        # Threads write slightly out of order. The running maximum can be bisected.
        self._latest = list(accumulate((b"".join(stamp.groups()) for stamp in stamps), max))

    def until(self, moment: datetime) -> bytes:
        """Everything before the first record that is later than the moment."""
        key = f"{moment:%Y-%m-%d%H:%M:%S}{moment.microsecond // 1000:03}".encode()
        return self._data[: self._offsets[bisect_right(self._latest, key)]]

    def since(self, moment: datetime) -> bytes:
        """Everything from the first record of the moment's second on."""
        key = f"{moment:%Y-%m-%d%H:%M:%S}".encode()
        return self._data[self._offsets[bisect_left(self._latest, key)] :]


class AccessLog:
    """An access log. Its timestamps have whole seconds."""

    def __init__(self, data: bytes):
        self._lines = [
            (access_time(stamp[1], stamp[2]).timestamp(), line)
            for line in data.splitlines(keepends=True)
            if (stamp := ACCESS_STAMP.search(line))
        ]

    def until(self, moment: datetime) -> bytes:
        """The lines of the seconds that were over at the moment."""
        end = int(moment.timestamp())
        return b"".join(line for time, line in self._lines if time < end)

    def since(self, moment: datetime) -> bytes:
        begin = moment.timestamp()
        return b"".join(line for time, line in self._lines if time >= begin)


def read_log(file: Path) -> RecordLog | AccessLog:
    data = file.read_bytes()
    return AccessLog(data) if is_access_log(file) else RecordLog(data)
