"""Plays captures into growing files, and compares the findings of `follow` and `analyze`."""

import json
import os
import random
import shutil
import subprocess
import time
from datetime import datetime, tzinfo
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import NamedTuple

from . import tool
from .logs import (
    ACCESS_STAMP, GC_STAMP, STAMP, access_time, epoch_ms, files_under, member_list_time,
)
from .suite import Context, Options, Result
from .tally import Tally, over_captures
from .tool import Json, ToolError
from .truth.capture import Capture

COMPARED_KEYS = (
    "rule",
    "severity",
    "verdict",
    "subject",
    "nodes",
    "interval",
    "healed",
    "measured",
)
TORN_SHARE = 0.02
IDLE_SECONDS = 3
EXIT_TIMEOUT_SECONDS = 180


class Record(NamedTuple):
    seconds: float
    file: Path
    text: bytes


def score(context: Context, options: Options) -> Result:
    """Options: `captures`, `speed`, `seed`, and these disturbances:

    rotations  how often a random file is renamed, or copied and truncated, in turn
    kills      how often the program is killed, and started again with its state
    tear       whether some records arrive in two writes
    """
    total = over_captures(context, options, _score_capture)
    percentages = ("nodes-analyze", "nodes-follow")
    return total.result(percentages=percentages, counts=("differences",))


def _score_capture(context: Context, options: Options, directory: Path) -> Tally:
    capture, tally = Capture(directory), Tally()
    with TemporaryDirectory(prefix="nacoscope-replay-") as temporary:
        reports = {"follow": _play(context, options, capture, Path(temporary))}
    nodes = [f"{node.name}={node}" for node in capture.sources(servers_only=True)]
    reports["analyze"] = tool.report(
        context, "analyze", *nodes, "--fail-on", "never", statuses=(0, 2)
    )
    for command, report in reports.items():
        reported = {node["id"] for node in report["nodes"]}
        for node in capture.nodes:
            tally.check(f"nodes-{command}", node in reported, f"{node} is left out")
    live, batch = _findings(reports["follow"]), _findings(reports["analyze"])
    for key in sorted(live.keys() | batch.keys()):
        texts = [json.dumps(one.get(key), ensure_ascii=False)[:300] for one in (batch, live)]
        problem = f"{key} (seed {options['seed']})\n  analyze {texts[0]}\n  follow  {texts[1]}"
        tally.check("differences", live.get(key) == batch.get(key), problem)
    return tally


def _findings(report: Json) -> dict[str, Json]:
    return {one["id"]: {key: one.get(key) for key in COMPARED_KEYS} for one in report["findings"]}


class Follower:
    """A run of `follow` on the node folders in `work`."""

    def __init__(self, context: Context, work: Path):
        self._output, self._report = work / "follow.out", work / "live.json"
        self._command = [
            *(str(context.tool), "follow"),
            *(f"{node.name}={node}" for node in sorted(work.glob("node*"))),
            *("--state", str(work / "state"), "--until-idle", str(IDLE_SECONDS)),
            *("-o", str(self._report), "--fail-on", "never"),
        ]
        self._process = self._start()

    def _start(self) -> subprocess.Popen[bytes]:
        with self._output.open("ab") as output:
            return subprocess.Popen(
                self._command, stdin=subprocess.DEVNULL, stdout=output, stderr=output
            )

    def kill(self) -> None:
        self._process.kill()
        self._process.wait()

    def restart(self) -> None:
        self._require_running()
        self.kill()
        self._process = self._start()

    def finish(self) -> Json:
        """Waits until the program finds the logs idle, and returns its report."""
        self._require_running()
        if self._process.wait(EXIT_TIMEOUT_SECONDS) not in (0, 2):
            raise self._failure("failed")
        report: Json = json.loads(self._report.read_bytes())
        return report

    def _require_running(self) -> None:
        if self._process.poll() is not None:
            raise self._failure("ended early")

    def _failure(self, problem: str) -> ToolError:
        output = self._output.read_text(encoding="utf-8", errors="replace")[-500:]
        return ToolError(f"follow {problem} with exit status {self._process.returncode}: {output}")


def _play(context: Context, options: Options, capture: Capture, work: Path) -> Json:
    generator, records = random.Random(options["seed"]), prepare(capture, work)
    first, duration = records[0].seconds, records[-1].seconds - records[0].seconds
    actions = ["rotate"] * options.get("rotations", 0) + ["kill"] * options.get("kills", 0)
    pending = sorted((first + generator.random() * duration, action) for action in actions)
    follower, began, rotations = Follower(context, work), time.monotonic(), 0
    try:
        for record in records:
            while pending and pending[0][0] <= record.seconds:
                if pending.pop(0)[1] == "kill":
                    follower.restart()
                else:
                    rotations += 1
                    _rotate(work, generator, rotations)
            wait = (record.seconds - first) / options["speed"] - (time.monotonic() - began)
            if wait > 0:
                time.sleep(wait)
            is_torn = (
                options.get("tear") and len(record.text) > 8 and generator.random() < TORN_SHARE
            )
            _append(record, bool(is_torn))
        return follower.finish()
    finally:
        follower.kill()


def prepare(capture: Capture, work: Path) -> list[Record]:
    """Creates the folders and configuration of the nodes, and returns their records by time."""
    records = []
    for node in capture.sources(servers_only=True):
        for file in files_under(node):
            target = work / file.relative_to(capture.directory)
            target.parent.mkdir(parents=True, exist_ok=True)
            if file.parent.name != "conf":
                records += _read_records(file, capture, node.name, target)
                continue
            data = file.read_bytes()
            written = member_list_time(data, capture.zone(node.name))
            if capture.members_changed and written:
                records.append(Record(capture.true_time(node.name, written) / 1000, target, data))
            else:
                target.write_bytes(data)
    return sorted(records, key=lambda record: record.seconds)


def _read_records(file: Path, capture: Capture, node: str, target: Path) -> list[Record]:
    """A record is a line with a timestamp, and the lines without one that follow it."""
    pieces: list[tuple[float | None, list[bytes]]] = []
    zone = capture.zone(node)
    with file.open("rb") as lines:
        for line in lines:
            seconds = _written_at(line, zone)
            if seconds is not None:
                seconds = capture.true_time(node, round(seconds * 1000)) / 1000
            if seconds is not None or not pieces:
                pieces.append((seconds, []))
            pieces[-1][1].append(line)
    first = next((seconds for seconds, _ in pieces if seconds is not None), capture.start / 1000)
    return [Record(seconds or first, target, b"".join(text)) for seconds, text in pieces]


def _written_at(line: bytes, zone: tzinfo) -> float | None:
    if stamp := STAMP.match(line):
        second = datetime.fromisoformat(f"{stamp[1].decode()} {stamp[2].decode()}")
        return second.replace(tzinfo=zone).timestamp() + int(stamp[3]) / 1000
    if stamp := GC_STAMP.match(line):
        return epoch_ms(stamp[1].decode()) / 1000
    if stamp := ACCESS_STAMP.search(line[:200]):
        return access_time(stamp[1], stamp[2]).timestamp()
    return None


def _rotate(work: Path, generator: random.Random, number: int) -> None:
    logs = [file for file in files_under(work) if ".log" in file.name and file.suffix != ".r"]
    if not logs:
        return
    file = generator.choice(logs)
    rotated = file.with_name(f"{file.name}.{number}.r")
    if number % 2:
        file.rename(rotated)
    else:
        shutil.copyfile(file, rotated)
        os.truncate(file, 0)


def _append(record: Record, is_torn: bool) -> None:
    middle = len(record.text) // 2 if is_torn else 0
    with record.file.open("ab") as output:
        if is_torn:
            output.write(record.text[:middle])
            output.flush()
            time.sleep(0.01)
        output.write(record.text[middle:])
