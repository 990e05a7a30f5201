#!/usr/bin/env python3
"""Repeats captures of faults for six hours and for sixty, and exits with 1 if sixty take over 12 times the time or the memory.

    recurring.py                              the captures of CAPTURES
    recurring.py production/2.5.1/healthy     other captures of Tests/accuracy/captures

day.py writes the logs, to TMPDIR. Sixty hours of a crashing node need 7 GB.
"""

# mypy: allow-untyped-calls
import argparse
import sys
import tempfile
from pathlib import Path

import day
import measure

HOURS = 6
MAX_RATIO = 12
CAPTURES = ["production/2.2.3/comes-back", "production/2.5.1/node-crash", "production/2.5.1/node-paused", "wild/3.3.0/partial-faults"]


def runs_of(capture: str, tool: str) -> tuple[day.Run, day.Run]:
    with tempfile.TemporaryDirectory() as work:
        short, long = Path(work, "short"), Path(work, "long")
        day.generate(day.Corpus(capture), short, HOURS)
        day.generate(day.Corpus(capture), long, 10 * HOURS)
        return day.tenfold_runs(tool, short, long)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("captures", nargs="*", default=CAPTURES)
    parser.add_argument("--tool", default=str(day.ROOT / ".build/release/nacoscope"))
    parser.add_argument("--write", type=Path, metavar="FILE", help="put the table between this file's `recurring` markers")
    args = parser.parse_args()
    lines = [f"{measure.machine()}. One core.", "", "| capture | 60 h, s | 60 h, MiB | time ratio to 6 h | memory ratio to 6 h |"]
    lines.append("|---|---:|---:|---:|---:|")
    failures = []
    for capture in args.captures:
        short, long = runs_of(capture, args.tool)
        time, memory = long.cpu_seconds / short.cpu_seconds, long.peak_mib / short.peak_mib
        lines.append(f"| {capture} | {long.cpu_seconds:.1f} | {long.peak_mib:.0f} | {time:.1f} | {memory:.1f} |")
        if max(time, memory) > MAX_RATIO:
            failures.append(f"{capture}: sixty hours take over {MAX_RATIO} times the time or the memory of six")
    print("\n".join(lines))
    if args.write:
        measure.put(args.write, "recurring", lines)
    sys.exit("\n".join(failures) or None)


if __name__ == "__main__":
    main()
