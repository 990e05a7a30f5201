#!/usr/bin/env python3
"""Measures whether the memory of `follow` stays level over twelve days of deployments.

One deployment with failed calls, from three nodes and two consumers, is repeated with new provider addresses while `follow`
runs. The logs rotate at midnight and are kept for a day. Exits with 1 if the last day needs over 10 % more than the fourth.
"""

# mypy: allow-untyped-calls
import argparse
import re
import signal
import statistics
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from datetime import date, datetime, timedelta
from itertools import groupby
from pathlib import Path

import day
import following
import measure

from Tests.accuracy.scoring import archives

CAPTURE = "apps/3.0.3/hasty-deploy"
WRITERS = ("node1", "node2", "node3", "app-web", "app-gateway")
# From before the providers start until before the nodes stop.
BEGIN, END = datetime(2026, 12, 29, 5, 9, 0), datetime(2026, 12, 29, 5, 12, 45)
PROVIDERS = [f"10.77.0.{host}" for host in range(111, 115)]
STACK_FRAME = re.compile(r"^\t+at .*\n", re.MULTILINE)
REFERENCE_DAY = 4
MAX_GROWTH = 1.1


def read_capture() -> tuple[dict[Path, str], day.Sample]:
    """The lines of each log before the deployment, and the deployment."""
    folder = archives.unpack(day.ROOT, CAPTURE)
    starts, files = {}, {}
    for file in sorted(file for writer in WRITERS for file in (folder / writer).rglob("*.log")):
        text = day.lines_until(END, STACK_FRAME.sub("", file.read_text("latin-1")))
        name = file.relative_to(folder)
        starts[name] = day.lines_until(BEGIN, text)
        files[name] = text.removeprefix(starts[name])
    return starts, day.Sample(BEGIN, END - BEGIN, PROVIDERS, files)


def rotate(folder: Path, ended: date) -> None:
    for old in [*folder.rglob("*.log.*"), *folder.rglob(f"access_log.{ended - timedelta(days=1)}.log")]:
        old.unlink()
    for log in [file for file in folder.rglob("*.log") if "access" not in file.name]:
        log.rename(f"{log}.{ended}.0")
        log.touch()


def daily_memory(follower: subprocess.Popen[bytes], folder: Path, rounds: Iterator[tuple[datetime, dict[Path, str]]]) -> Iterator[float]:
    """Appends the rounds two hours at a time, and gives the median of the resident memory for each day."""
    for today, of_day in groupby(rounds, lambda one: one[0].date()):
        samples = []
        for _, batch in groupby(of_day, lambda one: one[0].hour // 2):
            follower.send_signal(signal.SIGSTOP)
            for _, texts in batch:
                following.append_all(folder, {name: text for name, text in texts.items() if text})
            follower.send_signal(signal.SIGCONT)
            following.wait_until_idle(follower)
            samples.append(following.memory_mib(follower, "VmRSS"))
        yield statistics.median(samples)
        rotate(folder, today)


def measure_days(tool: str, folder: Path, days: int) -> list[float]:
    starts, sample = read_capture()
    day.write_settings(sample, folder)
    # The logs end on the day of the capture, because follow does not analyse the future.
    earlier = timedelta(days=days)
    before = day.Sample(BEGIN, sample.length, PROVIDERS, starts)
    following.append_all(folder, next(day.rounds_of(before, 1, earlier))[1])
    midnight = datetime.combine(BEGIN.date() + timedelta(days=days), datetime.min.time())
    rounds = day.rounds_of(sample, (midnight - BEGIN) // sample.length, earlier)
    following.append_all(folder, next(rounds)[1])
    with following.start_follow(tool, folder) as follower:
        try:
            following.wait_until_idle(follower)
            return list(daily_memory(follower, folder, rounds))
        finally:
            follower.kill()


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--tool", default=str(day.ROOT / ".build/release/nacoscope"))
    parser.add_argument("--days", type=int, default=12)
    parser.add_argument("--write", type=Path, metavar="FILE", help="put the table between this file's `weeks` markers")
    args = parser.parse_args()
    if args.days <= REFERENCE_DAY:
        parser.error(f"--days must be over {REFERENCE_DAY}")
    with tempfile.TemporaryDirectory() as work:
        memory = measure_days(args.tool, Path(work), args.days)
    early, last = memory[REFERENCE_DAY - 1], memory[-1]
    lines = [
        f"{measure.machine()}. Medians of each day.",
        "",
        f"| MiB on day {REFERENCE_DAY} | MiB on day {args.days} | ratio |",
        "|---:|---:|---:|",
        f"| {early:.0f} | {last:.0f} | {last / early:.2f} |",
    ]
    print("\n".join(lines))
    if args.write:
        measure.put(args.write, "weeks", lines)
    if last > MAX_GROWTH * early:
        sys.exit(f"weeks.py: the memory of follow has grown more than {MAX_GROWTH:g} times: {' '.join(f'{one:.0f}' for one in memory)}")


if __name__ == "__main__":
    main()
