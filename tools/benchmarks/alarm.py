#!/usr/bin/env python3
"""Measures when `follow` prints its first critical message about an outage.

In wild/3.3.0/partial-faults, every gRPC service is empty from 17:25:19. The lines up to `--lead` seconds before that are there when
`follow` starts, and the rest is appended at the pace of its timestamps. With `--times 100`, the records from three minutes before the
outage on are widened to 12,000 pods by widen.py. Exits with 1 if the message comes after 17:25:44, or after 17:25:49 when widened.
"""

import argparse
import os
import re
import subprocess
import sys
import tempfile
import time
from collections import defaultdict, deque
from collections.abc import Iterable
from datetime import datetime, timedelta, timezone
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
sys.path.append(str(ROOT))

import widen  # noqa: E402

from Tests.accuracy.scoring import archives  # noqa: E402
from Tests.accuracy.scoring.replay import Record, prepare  # noqa: E402
from Tests.accuracy.scoring.truth.capture import Capture  # noqa: E402

CAPTURE = "wild/3.3.0/partial-faults"
PODS = 120
LOG_ZONE = timezone(timedelta(hours=8))
OUTAGE = datetime(2027, 1, 1, 17, 25, 19, tzinfo=LOG_ZONE).timestamp()
LIMIT_SECONDS, WIDENED_LIMIT_SECONDS = 25, 30
WIDENED_SECONDS = 180
GIVE_UP_SECONDS = 90
TICK_SECONDS = 0.05
# The first line of a critical message, unless it announces an end.
CRITICAL = re.compile(r"^(\d\d:\d\d:\d\d)\S* +CRITICAL +(?!healed|taken back|all clear)", re.M)


def clock(seconds: float) -> str:
    return datetime.fromtimestamp(seconds, LOG_ZONE).strftime("%H:%M:%S.%f")[:-5]


def records(work: Path, times: int) -> deque[Record]:
    """Creates the folders of the nodes, and returns the records that the benchmark needs, by time."""
    recorded = prepare(Capture(archives.unpack(ROOT, CAPTURE)), work)
    return deque(
        one._replace(text=widen.widened(one.text, times)) if one.seconds >= OUTAGE - WIDENED_SECONDS else one
        for one in recorded
        if one.seconds <= OUTAGE + GIVE_UP_SECONDS
    )


def append_until(pending: deque[Record], seconds: float) -> None:
    due: dict[Path, list[bytes]] = defaultdict(list)
    while pending and pending[0].seconds <= seconds:
        record = pending.popleft()
        due[record.file].append(record.text)
    for file, texts in due.items():
        with file.open("ab") as output:
            output.writelines(texts)


def has_alarm(lines: Iterable[str]) -> bool:
    """Whether there is a critical message that is dated within the outage or later."""
    return any(match[1] >= clock(OUTAGE)[:8] for match in map(CRITICAL.match, lines) if match)


def measure(tool: str, work: Path, times: int, lead_seconds: int) -> float | None:
    """The log time at which the message appeared, if it did. Copies the messages to stderr, with the time of each line."""
    pending, start = records(work, times), OUTAGE - lead_seconds
    append_until(pending, start)
    command = [tool, "follow", *map(str, sorted(work.glob("node*"))), "--lang", "en"]
    with subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE) as follower:
        assert follower.stdout
        os.set_blocking(follower.stdout.fileno(), False)
        began, rest = time.monotonic(), b""
        try:
            while (now := start + time.monotonic() - began) <= OUTAGE + GIVE_UP_SECONDS:
                if follower.poll() is not None:
                    sys.exit(f"follow ended with exit status {follower.returncode}")
                append_until(pending, now)
                complete, _, rest = (rest + (follower.stdout.read() or b"")).rpartition(b"\n")
                lines = complete.decode().splitlines()
                sys.stderr.writelines(f"{clock(now)} | {line}\n" for line in lines)
                if has_alarm(lines):
                    return now
                time.sleep(TICK_SECONDS)
        finally:
            follower.kill()
    return None


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--tool", required=True)
    parser.add_argument("--times", type=int, choices=range(1, 256), metavar="N", default=1)
    parser.add_argument("--lead", type=int, default=60, metavar="SECONDS")
    options = parser.parse_args()
    with tempfile.TemporaryDirectory(prefix="nacoscope-alarm-") as work:
        printed = measure(options.tool, Path(work), options.times, options.lead)
    limit = OUTAGE + (LIMIT_SECONDS if options.times == 1 else WIDENED_LIMIT_SECONDS)
    result = "no critical message" if printed is None else f"critical at {clock(printed)}"
    print(f"{PODS * options.times} pods: {result}, limit {clock(limit)}")
    return int(printed is None or printed > limit)


if __name__ == "__main__":
    sys.exit(main())
