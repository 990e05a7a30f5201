"""Replays recorded logs into the stand-in's pods. It runs in real time, so that logs and pod statuses agree."""

import json
import math
import re
import time
from collections import deque
from datetime import datetime, timedelta, timezone
from pathlib import Path

from tools.check import log_records

from .programs import ROOT
from .standin import PODS, Nacos

# An instance is deleted, and its heartbeats register it again.
INCIDENT = ROOT / "fixtures/heartbeat-after-offline-2.3.2"
INCIDENT_ANSWER = r"10\.0\.1\.21:8080", "kept sending heartbeats", "3 nodes of Nacos"
# The same instance is taken offline, and all nodes apply it.
HEALTHY = ROOT / "fixtures/healthy-2.3.2"
INSTANCE = "10.0.1.21:8080"

# Of the recordings, and of the official image.
ZONE = timezone(timedelta(hours=8))
SERVER_FORMAT = "%Y-%m-%d %H:%M:%S"
TIME_FORMATS = {
    rb"\d{4}-\d\d-\d\d \d\d:\d\d:\d\d": SERVER_FORMAT,
    rb"\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d": "%Y-%m-%dT%H:%M:%S",
    rb"\d\d/\w{3}/\d{4}:\d\d:\d\d:\d\d": "%d/%b/%Y:%H:%M:%S",
}
# The seconds of epoch milliseconds. nacoscope finds the time zone from those in connection ids.
EPOCH_SECONDS = re.compile(rb"(?<!\d)1[78]\d{8}(?=\d{3}(?!\d))")


def _shifted(text: bytes, seconds: int) -> bytes:
    for pattern, layout in TIME_FORMATS.items():

        def shift(match: re.Match[bytes], layout: str = layout) -> bytes:
            return (datetime.strptime(match[0].decode(), layout) + timedelta(seconds=seconds)).strftime(layout).encode()

        text = re.sub(pattern, shift, text)
    return EPOCH_SECONDS.sub(lambda match: b"%d" % (int(match[0]) + seconds), text)


def written_now(log: Path) -> bytes:
    """The log, with the current time in every record."""
    return log_records.SERVER_TIME.sub(f"{datetime.now(ZONE):{SERVER_FORMAT}},000".encode(), log.read_bytes())


def time_of(recording: Path, operation: str) -> float:
    """When the recorded cluster first did this, in epoch seconds."""
    steps = map(json.loads, (recording / "truth.jsonl").read_text().splitlines())
    return float(next(step["t"] for step in steps if step.get("op") == operation)) / 1000


class Replay:
    """Plays node1 in nacos-0, and so on. Its arguments are times of the recording, in epoch seconds."""

    def __init__(self, nacos: Nacos, recording: Path, start: float | None = None) -> None:
        self._nacos = nacos
        start = start or time_of(recording, "register") - 3
        self._shift_seconds = math.ceil(time.time() - start)
        records = (one for n, pod in enumerate(PODS, 1) for one in log_records.load(recording / f"node{n}", Path(pod)))
        kept = [one for one in records if one.time >= start or one.path.parent.name == "conf"]
        self._configuration = [one for one in kept if one.time < start]
        self._records = deque(sorted((one for one in kept if one.time >= start), key=lambda one: one.time))

    def play(self, until: float = math.inf) -> None:
        homes = {pod: self._nacos.home(pod) for pod in PODS}
        for record in self._configuration:
            (homes[record.path.parts[0]] / "conf" / record.path.name).write_bytes(record.text)
        while self._records and self._records[0].time <= until:
            record = self._records.popleft()
            time.sleep(max(0, record.time + self._shift_seconds - time.time()))
            name = record.path.name
            if name.startswith("access_log"):
                name = f"access_log.{datetime.now(ZONE):%Y-%m-%d}.log"
            with open(homes[record.path.parts[0]] / "logs" / name, "ab") as log:
                log.write(_shifted(record.text, self._shift_seconds))
        if math.isfinite(until):
            time.sleep(max(0, until + self._shift_seconds - time.time()))
