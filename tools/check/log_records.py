"""Splits the logs of a capture into records with times, for replays."""

import gzip
import re
from collections.abc import Iterator
from dataclasses import dataclass
from datetime import datetime
from pathlib import Path

SERVER_TIME = re.compile(rb"\d{4}-\d\d-\d\d \d\d:\d\d:\d\d[,.]\d{3}")
ACCESS_TIME = re.compile(rb"\S+ \S+ \S+ \[(\d\d/\w{3}/\d{4}:\d\d:\d\d:\d\d) ([+-]\d{4})\]")


@dataclass
class Record:
    time: float
    path: Path
    text: bytes


def read_records(text: bytes, path: Path, zone: str) -> Iterator[Record]:
    """Splits a log into records whose times never decrease. Text before the first timestamp has time 0."""
    record = Record(0, path, b"")
    for line in text.splitlines(keepends=True):
        if match := SERVER_TIME.match(line):
            moment = datetime.strptime(match[0].decode().replace(",", ".") + zone, "%Y-%m-%d %H:%M:%S.%f%z")
        elif match := ACCESS_TIME.match(line):
            moment = datetime.strptime((match[1] + match[2]).decode(), "%d/%b/%Y:%H:%M:%S%z")
        else:
            record.text += line
            continue
        if record.text:
            yield record
        record = Record(max(record.time, moment.timestamp()), path, line)
    yield record


def load(node: Path, home: Path) -> Iterator[Record]:
    """Returns a node's records, with their paths in the Nacos installation `home`."""
    files = {
        str(file.relative_to(node)).removesuffix(".gz"): gzip.decompress(file.read_bytes()) if file.suffix == ".gz" else file.read_bytes()
        for file in sorted(node.rglob("*"))
        if file.is_file()
    }
    zone = next((match[2].decode() for text in files.values() if (match := ACCESS_TIME.match(text))), "+0800")
    for name, text in files.items():
        yield from read_records(text, home / name if name.startswith("conf/") else home / "logs" / name, zone)
