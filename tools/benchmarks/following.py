#!/usr/bin/env python3
"""Measures what `follow` costs after a day of five nodes with faults and GC logs.

The day is the corpus `five-nodes` of day.py, appended one round at a time while `follow` runs. The next round is then
written at the pace of its timestamps, and the CPU time and the resident memory are read from /proc.
Exits with 1 if it then takes over 4 % of a core.
"""

# mypy: allow-untyped-calls
import argparse
import re
import signal
import subprocess
import sys
import tempfile
import time
from collections import defaultdict
from datetime import datetime, timedelta
from pathlib import Path

import day
import live
import measure

MAX_SHARE = 0.04
IDLE_SHARE = 0.1
POLL_SECONDS = 0.5
STEP_TIMEOUT_SECONDS = 300
WAIT_SECONDS = 60


def start_follow(tool: str, folder: Path) -> subprocess.Popen[bytes]:
    """Starts `follow`. Its clock runs on while a round is generated, so it must wait for the first lines of that round."""
    command = [tool, "follow", str(folder), "--wait", str(WAIT_SECONDS), "--fail-on", "never"]
    return subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)


def memory_mib(follower: subprocess.Popen[bytes], field: str) -> float:
    status = dict(line.split(":", 1) for line in Path(f"/proc/{follower.pid}/status").read_text().splitlines())
    return int(status[field].split()[0]) / 1024


def wait_until_idle(follower: subprocess.Popen[bytes]) -> None:
    deadline = time.monotonic() + STEP_TIMEOUT_SECONDS
    while follower.poll() is None and time.monotonic() < deadline:
        before = live.cpu(follower)
        time.sleep(POLL_SECONDS)
        if live.cpu(follower) - before < IDLE_SHARE * POLL_SECONDS:
            return
    sys.exit("following.py: follow has ended, or does not catch up")


def by_second(start: datetime, texts: dict[Path, str], seconds: int) -> dict[int, dict[Path, str]]:
    """The first seconds of a round. A line without a timestamp belongs to the line before it."""
    pieces: dict[int, dict[Path, str]] = defaultdict(lambda: defaultdict(str))
    for name, text in texts.items():
        second = 0
        for line in text.splitlines(keepends=True):
            if stamp := re.search(day.TIMESTAMP, line):
                second = max(second, int((datetime.strptime(stamp[0], day.format_of(stamp[0])) - start).total_seconds()))
            if second >= seconds:
                break
            pieces[second][name] += line
    return pieces


def append_all(folder: Path, texts: dict[Path, str]) -> None:
    for name, text in texts.items():
        day.append(folder / name, text)


def share_at_real_pace(follower: subprocess.Popen[bytes], folder: Path, pieces: dict[int, dict[Path, str]], seconds: int) -> float:
    began, before = time.monotonic(), live.cpu(follower)
    for second in range(seconds):
        append_all(folder, pieces[second])
        time.sleep(max(0, began + second + 1 - time.monotonic()))
    return float(live.cpu(follower) - before) / (time.monotonic() - began)


def table(tool: str, folder: Path, hours: float, seconds: int) -> tuple[float, list[str]]:
    sample = day.read_sample(day.CORPORA["five-nodes"].capture)
    day.write_settings(sample, folder)
    count = timedelta(hours=hours) // sample.length + 1
    rounds = day.rounds_of(sample, count + 1)
    append_all(folder, next(rounds)[1])
    with start_follow(tool, folder) as follower:
        try:
            wait_until_idle(follower)
            for _ in range(count - 1):
                texts = next(rounds)[1]
                # Otherwise the last node's lines of a round would arrive an hour late.
                follower.send_signal(signal.SIGSTOP)
                append_all(folder, texts)
                follower.send_signal(signal.SIGCONT)
                wait_until_idle(follower)
            share = share_at_real_pace(follower, folder, by_second(*next(rounds), seconds), seconds)
            now, peak = memory_mib(follower, "VmRSS"), memory_mib(follower, "VmHWM")
        finally:
            follower.kill()
    return share, [
        f"{measure.machine()}. The share is that of the {seconds} s after the day.",
        "",
        "| corpus | share of a core | MiB after the day | peak MiB |",
        "|---|---:|---:|---:|",
        f"| five-nodes, {hours:g} h | {100 * share:.1f} % | {now:.0f} | {peak:.0f} |",
    ]


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--tool", default=str(day.ROOT / ".build/release/nacoscope"))
    parser.add_argument("--hours", type=float, default=24)
    parser.add_argument("--seconds", type=int, default=120, help="how long to write at the real pace")
    parser.add_argument("--write", type=Path, metavar="FILE", help="put the table between this file's `following` markers")
    args = parser.parse_args()
    if args.hours <= 0 or args.seconds <= 0:
        parser.error("--hours and --seconds must be positive")
    with tempfile.TemporaryDirectory() as work:
        share, lines = table(args.tool, Path(work), args.hours, args.seconds)
    print("\n".join(lines))
    if args.write:
        measure.put(args.write, "following", lines)
    if share > MAX_SHARE:
        sys.exit(f"following.py: follow takes over {100 * MAX_SHARE:g} % of a core")


if __name__ == "__main__":
    main()
