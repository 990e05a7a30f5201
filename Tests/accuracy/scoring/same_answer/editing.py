"""Reads and rewrites the logs of nodes. Times are as written, without a zone."""

import heapq
import re
from collections.abc import Callable
from datetime import datetime, timedelta
from functools import cache
from pathlib import Path

from ..logs import ACCESS_FORMAT, ACCESS_STAMP, access_time, files_under, is_access_log

RECORD_START = re.compile(rb"^\d{4}-\d\d-\d\d \d\d:\d\d:\d\d", re.M)
# Of "2026-11-23 07:12:00,123".
STAMP_LENGTH = 23


def node_folders(directory: Path) -> list[Path]:
    folders = filter(Path.is_dir, directory.iterdir())
    return sorted(folder for folder in folders if any(folder.rglob("naming-server.log")))


def logs_of(node: Path) -> list[Path]:
    return [file for file in files_under(node) if file.parent.name != "conf"]


def all_logs(directory: Path) -> list[Path]:
    return [file for node in node_folders(directory) for file in logs_of(node)]


def find_log(node: Path, name: str) -> Path | None:
    return next((file for file in logs_of(node) if file.name == name), None)


def read_records(file: Path) -> list[bytes]:
    """The records of a log. Text before the first timestamp is a record too."""
    data = file.read_bytes()
    if is_access_log(file):
        return data.splitlines(keepends=True)
    starts = [stamp.start() for stamp in RECORD_START.finditer(data)]
    return [
        data[begin:end] for begin, end in zip([0, *starts], [*starts, len(data)]) if end > begin
    ]


def write_records(file: Path, records: list[bytes]) -> None:
    file.write_bytes(b"".join(records))


def insert_records(file: Path, records: list[bytes]) -> None:
    """Adds each record at its time."""
    write_records(file, list(heapq.merge(read_records(file), records, key=written_at)))


def written_at(record: bytes) -> datetime:
    """The earliest possible time for a record without a timestamp."""
    if stamp := RECORD_START.match(record):
        text = record[:STAMP_LENGTH] if record.startswith(b",", stamp.end()) else stamp[0]
        return datetime.fromisoformat(text.decode())
    if stamp := ACCESS_STAMP.search(record):
        return access_time(stamp[1], stamp[2]).replace(tzinfo=None)
    return datetime.min


def format_stamp(time: datetime) -> bytes:
    return f"{time:%Y-%m-%d %H:%M:%S,%f}"[:STAMP_LENGTH].encode()


def shift_stamps(file: Path, seconds: int, zone: bytes | None = None) -> None:
    """Adds seconds to every timestamp. `zone` replaces the zone of access lines."""
    shift = timedelta(seconds=seconds)

    @cache
    def shifted(stamp: bytes) -> bytes:
        return str(datetime.fromisoformat(stamp.decode()) + shift).encode()

    @cache
    def shifted_access(time: bytes, own_zone: bytes) -> bytes:
        text = (access_time(time, own_zone) + shift).strftime(ACCESS_FORMAT)
        return b"[%s %s]" % (text.encode(), zone or own_zone)

    data = RECORD_START.sub(lambda stamp: shifted(stamp[0]), file.read_bytes())
    file.write_bytes(ACCESS_STAMP.sub(lambda stamp: shifted_access(stamp[1], stamp[2]), data))


def twin_maker(directory: Path) -> Callable[[bytes], bytes] | None:
    """A function that gives a record other services, addresses and connections.

    None if the logs name no service or no members.
    """
    member_ips: set[bytes] = set()
    for members in directory.glob("*/conf/cluster.conf"):
        member_ips.update(re.findall(rb"\d+\.\d+\.\d+\.\d+", members.read_bytes()))
    names: set[bytes] = set()
    for file in all_logs(directory):
        names.update(re.findall(rb"(?:@@|%40%40|, name=')([\w.-]{2,60})", file.read_bytes()))
    if len(member_ips) < 2 or not names:
        return None
    service = re.compile(
        rb"(@@|%40%40|name='|serviceName=|\[| )(?:"
        + b"|".join(map(re.escape, sorted(names, key=len, reverse=True)))
        + rb")(?![\w.-])"
    )
    ip = re.compile(rb"(?<![\d.])10\.(\d+)\.(\d+\.\d+)")
    connection = re.compile(rb"\b(1[67]\d{11})_")

    def twin_ip(match: re.Match[bytes]) -> bytes:
        return match[0] if match[0] in member_ips else b"10.%d.%s" % (int(match[1]) + 100, match[2])

    def twin(record: bytes) -> bytes:
        record = service.sub(lambda match: match[0] + b"-twin", ip.sub(twin_ip, record))
        return connection.sub(lambda match: b"%d_" % (int(match[1]) + 1), record)

    return twin
