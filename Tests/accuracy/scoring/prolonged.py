"""Turns a fixture of a few minutes into logs of hours, in which its last state goes on."""

import gzip
import os
import re
import time
from collections.abc import Iterator
from datetime import datetime, timedelta
from functools import cache
from itertools import groupby
from pathlib import Path

from .logs import ACCESS_FORMAT, files_under, is_access_log
from .same_answer.editing import read_records, written_at

# In this fixture a deleted instance comes back at 07:05:01, stays online and sends heartbeats.
RETURNED_FIXTURE = "heartbeat-after-offline-2.3.2"
RETURNED_INSTANCE = "10.0.1.21:8080"

_SERVER_FORMAT = "%Y-%m-%d %H:%M:%S"
_TIME = re.compile(r"\d{4}-\d\d-\d\d \d\d:\d\d:\d\d|\d\d/\w{3}/\d{4}:\d\d:\d\d:\d\d")

# The local time of a record, to the second, and its lines.
Record = tuple[datetime, str]


def copy_fixture(root: Path, name: str, logs: Path) -> Path:
    """Copies the servers' folders of `fixtures/NAME` to `logs`, uncompressed, and returns `logs`."""
    fixture = root / "fixtures" / name
    for node in fixture.glob("node*"):
        for file in files_under(node):
            target = logs / file.relative_to(fixture)
            target.parent.mkdir(parents=True, exist_ok=True)
            if file.suffix == ".gz":
                target.with_suffix("").write_bytes(gzip.decompress(file.read_bytes()))
            else:
                target.write_bytes(file.read_bytes())
    return logs


def records(file: Path) -> list[Record]:
    dated = ((written_at(one).replace(microsecond=0), one.decode()) for one in read_records(file))
    return [(at, text) for at, text in dated if at > datetime.min]


def between(file: Path, first: str, end: str) -> str:
    """The records from the time of day `first` to just before `end`. "00" and "24" leave a side open."""
    return "".join(text for at, text in records(file) if first <= at.time().isoformat() < end)


def remove(file: Path, first: str, end: str) -> None:
    """Deletes what `between` returns."""
    file.write_text("".join(text for at, text in records(file) if not first <= at.time().isoformat() < end))


def repeat(logs: Path, first: str, end: str, hours: float) -> None:
    """Cuts every log at the time of day `end`, and appends its records since `first` again and again."""
    step = datetime.strptime(end, "%H:%M:%S") - datetime.strptime(first, "%H:%M:%S")
    for file in logs.rglob("*.log"):
        copies = _copies(between(file, first, end), step, timedelta(hours=hours) // step)
        file.write_text(between(file, "00", end) + "".join(copies))


def rotate_access_logs(logs: Path) -> None:
    """Gives each hour its own access log, as Tomcat does, with modification times as if the logs ended now."""
    now = time.time()
    for file in filter(is_access_log, files_under(logs)):
        lines = sorted(records(file), key=lambda record: record[0])
        file.unlink()
        for hour, group in groupby(lines, key=lambda record: f"{record[0]:%Y-%m-%d-%H}"):
            own = list(group)
            rotated = file.with_name(f"access_log.{hour}.log")
            rotated.write_text("".join(text for _, text in own))
            modified = now - (lines[-1][0] - own[-1][0]).total_seconds()
            os.utime(rotated, (modified, modified))


def keep_beating(logs: Path, hours: float) -> None:
    """Prolongs a copy of RETURNED_FIXTURE: the instance stays wrongly online, and only heartbeats are logged."""
    repeat(logs, "07:05:05", "07:05:20", hours)
    rotate_access_logs(logs)


def _copies(text: str, step: timedelta, count: int) -> Iterator[str]:
    for number in range(1, count + 1):
        yield shift(text, step * number)


def shift(text: str, length: timedelta) -> str:
    return _TIME.sub(lambda stamp: format(_parse(stamp[0]) + length, _format(stamp[0])), text)


def _format(stamp: str) -> str:
    return ACCESS_FORMAT if "/" in stamp else _SERVER_FORMAT


@cache
def _parse(stamp: str) -> datetime:
    return datetime.strptime(stamp, _format(stamp))
