"""A copy of the servers' logs that grows as they did."""

import re
from bisect import bisect_right
from collections.abc import Collection, Iterator
from datetime import datetime
from functools import cache
from itertools import accumulate
from pathlib import Path
from zoneinfo import ZoneInfo

from .logs import (
    ACCESS_STAMP, GC_STAMP, STAMP, access_time, epoch_ms, files_under, is_access_log,
    member_list_time,
)
from .truth.capture import Capture

_ACCESS_LINE = re.compile(rb"^[^\n]*?" + ACCESS_STAMP.pattern, re.M)


@cache
def _epoch_seconds(date: bytes, time: bytes, zone: ZoneInfo) -> int:
    local = datetime.fromisoformat(f"{date.decode()} {time.decode()}")
    return int(local.replace(tzinfo=zone).timestamp())


def _records(file: Path, data: bytes, zone: ZoneInfo) -> Iterator[tuple[int, int]]:
    """The offset of each record, and the time in ms by the node's clock when it was written."""
    if is_access_log(file):
        # An access line has whole seconds, and counts as written when its second is over.
        for line in _ACCESS_LINE.finditer(data):
            yield line.start(), int(access_time(line[1], line[2]).timestamp()) * 1000 + 1000
    elif file.name.startswith("nacos_gc"):
        for stamp in GC_STAMP.finditer(data):
            yield stamp.start(), epoch_ms(stamp[1].decode())
    else:
        for stamp in STAMP.finditer(data):
            yield stamp.start(), _epoch_seconds(stamp[1], stamp[2], zone) * 1000 + int(stamp[3])


class _GrowingFile:
    def __init__(self, source: Path, target: Path, capture: Capture, node: str):
        self._data, self._target, self._written = source.read_bytes(), target, 0
        zone = capture.zone(node)
        records = list(_records(source, self._data, zone))
        if capture.members_changed and (written := member_list_time(self._data, zone)):
            records = [(0, written)]
        self._offsets = [offset for offset, _ in records] + [len(self._data)]
        # Threads write slightly out of order. The running maximum can be bisected.
        self._latest = list(accumulate((capture.true_time(node, time) for _, time in records), max))

    def advance(self, moment: int) -> None:
        end = self._offsets[bisect_right(self._latest, moment)]
        if end > self._written:
            self._target.parent.mkdir(parents=True, exist_ok=True)
            with self._target.open("ab") as output:
                output.write(self._data[self._written : end])
            self._written = end


class GrowingLogs:
    """Writes under `target` what the nodes of a capture had logged by a moment.

    Files with a name in `left_out` are not copied.
    """

    def __init__(self, capture: Capture, target: Path, left_out: Collection[str] = ()):
        self._files = [
            _GrowingFile(file, target / file.relative_to(capture.directory), capture, node.name)
            for node in capture.sources(servers_only=True)
            for file in files_under(node)
            if file.name not in left_out
        ]

    def advance(self, moment: int) -> None:
        """Appends the records up to a moment of the true clock."""
        for file in self._files:
            file.advance(moment)
