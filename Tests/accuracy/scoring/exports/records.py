"""Reads a recording into the records that a log shipper would send."""

import re
from collections import defaultdict
from collections.abc import Iterator
from datetime import UTC, datetime, timedelta, timezone
from pathlib import Path
from typing import NamedTuple

ZONE = timezone(timedelta(hours=8))
SERVER_PREFIX = re.compile(r"(\d{4}-\d\d-\d\d \d\d:\d\d:\d\d,\d{3}) +(\w+) ")
ACCESS_TIME = re.compile(r"\[(\d\d/\w{3}/\d{4}:\d\d:\d\d:\d\d [+-]\d{4})\]")


class Record(NamedTuple):
    time: datetime
    node: str
    path: str
    offset: int
    text: str

    @property
    def utc(self) -> str:
        return self.time.astimezone(UTC).isoformat(timespec="milliseconds").replace("+00:00", "Z")

    @property
    def nanoseconds(self) -> int:
        return round(self.time.timestamp() * 1000) * 10**6

    @property
    def level(self) -> str | None:
        prefix = SERVER_PREFIX.match(self.text)
        return prefix[2] if prefix else None

    @property
    def message(self) -> str:
        """The text without the time and level that a parser removes."""
        return SERVER_PREFIX.sub("", self.text, count=1) if self.level else self.text

    def lines(self) -> Iterator["Record"]:
        """One record for each line, as a shipper without a multiline rule sends them."""
        offset = self.offset
        for line in self.text.split("\n"):
            yield self._replace(text=line, offset=offset)
            offset += len(line) + 1


def _time(line: str, is_access_log: bool) -> datetime | None:
    if prefix := SERVER_PREFIX.match(line):
        return datetime.fromisoformat(prefix[1]).replace(tzinfo=ZONE)
    stamp = ACCESS_TIME.search(line) if is_access_log else None
    return datetime.strptime(stamp[1], "%d/%b/%Y:%H:%M:%S %z") if stamp else None


def _read_log(node: str, file: Path) -> list[Record]:
    records: list[Record] = []
    offset = 0
    for line in file.read_text(errors="replace").splitlines():
        if time := _time(line, file.name.startswith("access")):
            records.append(Record(time, node, f"/home/nacos/logs/{file.name}", offset, line))
        elif records and line:
            records[-1] = records[-1]._replace(text=f"{records[-1].text}\n{line}")
        offset += len(line) + 1
    return records


def read(capture: Path) -> list[Record]:
    """The records of all nodes, oldest first."""
    logs = [(node.name, file) for node in sorted(capture.glob("node?")) for file in sorted(node.rglob("*.log"))]
    return sorted((record for node, file in logs for record in _read_log(node, file)), key=lambda record: record.time)


def write_plain(records: list[Record], folder: Path) -> None:
    """Writes the same records as a directory for each node."""
    texts = defaultdict(list)
    for record in records:
        texts[folder / record.node / Path(record.path).name].append(record.text + "\n")
    for file, lines in texts.items():
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_text("".join(lines))
