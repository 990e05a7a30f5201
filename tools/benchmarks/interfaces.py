#!/usr/bin/env python3
"""Compares the cost of other commands with that of the short answer on the same logs, and exits with 1 above a limit.

    interfaces.py                     prints a markdown table
    interfaces.py --only since        only the row of `--since`
    interfaces.py --week-hours 24 --since-gb 4     smaller logs, for a quick look; `--since` then misses its limit

The commands take turns on one core, and each ratio is the median of the rounds. `verify` and `diff` read the JSON report of the
week. They run once, because their memory does not vary. day.py writes the logs, to TMPDIR, which needs 21 GB for `--since`.
"""

# mypy: allow-untyped-calls
import argparse
import math
import statistics
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

import day
import measure

MAX_TIME_RATIOS = {"trace": 1.5, "events": 3, "collect": 3}
# On 20 GB, of which `--since` reads 2 GB more than its period.
MAX_SINCE_RATIO = 1 / 5
MAX_MEMORY_RATIO = 2
# The hours from which the growth of the logs is measured.
SAMPLE_HOURS = 6
# A service that each corpus has throughout.
TRACED = {"2.5.1": "cart-query", "faults": "media-rule"}


@dataclass
class Row:
    logs: str
    command: str
    cost: str
    ratio: float
    limit: float


def run(tool: str, *arguments: str | Path) -> day.Run:
    return day.Run(*measure.run("1", [tool, *map(str, arguments)], max_status=1))


def generate(name: str, folder: Path, hours: float) -> str:
    """Writes the logs, and returns their name in the table."""
    day.generate(day.CORPORA[name], folder, hours)
    # The first two reads of a new file cost the kernel several times as much as later ones.
    for _ in range(2):
        subprocess.run(["cat", *measure.files_of(folder)], stdout=subprocess.DEVNULL, check=True)
    return f"{name}, {hours:g} h"


def time_row(logs: str, command: str, runs: list[day.Run], answers: list[day.Run], limit: float) -> Row:
    ratio = statistics.median(one.cpu_seconds / answer.cpu_seconds for one, answer in zip(runs, answers, strict=True))
    return Row(logs, command, f"{statistics.median(one.cpu_seconds for one in runs):.2f} s", ratio, limit)


def rows_of_commands(name: str, work: Path, args: argparse.Namespace) -> Iterator[Row]:
    folder = work / "logs"
    logs = generate(name, folder, day.CORPORA[name].hours)
    commands: dict[str, list[str | Path]] = {
        "--brief": [folder, "--brief", "--threads", "1"],
        "trace": ["trace", TRACED[name], folder, "--threads", "1"],
        "events": ["events", folder, "--threads", "1"],
        "collect": ["collect", folder, "-o", work / "logs.tar.gz", "--force"],
    }
    rounds = [{command: run(args.tool, *words) for command, words in commands.items()} for _ in range(args.rounds)]
    for command, limit in MAX_TIME_RATIOS.items():
        yield time_row(logs, command, [runs[command] for runs in rounds], [runs["--brief"] for runs in rounds], limit)


def row_of_since(work: Path, args: argparse.Namespace) -> Row:
    sample, folder = work / "sample", work / "logs"
    day.generate(day.CORPORA["2.5.1"], sample, SAMPLE_HOURS)
    hourly_bytes = sum(Path(file).stat().st_size for file in measure.files_of(sample)) / SAMPLE_HOURS
    generate("2.5.1", folder, math.ceil(args.since_gb * 1e9 / hourly_bytes))
    whole, recent = [], []
    for _ in range(args.rounds):
        whole.append(run(args.tool, folder, "--brief", "--threads", "1"))
        recent.append(run(args.tool, folder, "--brief", "--threads", "1", "--since", "1h"))
    return time_row(f"2.5.1, {args.since_gb:g} GB", "--since 1h", recent, whole, MAX_SINCE_RATIO)


def rows_of_week(work: Path, args: argparse.Namespace) -> Iterator[Row]:
    folder, report = work / "logs", work / "report.json"
    logs = generate("2.5.1", folder, args.week_hours)
    analysis_mib = run(args.tool, folder, "--brief", "--threads", "1").peak_mib
    run(args.tool, folder, "--threads", "1", "-o", report)
    for command, reports in {"verify": [report], "diff": [report, report]}.items():
        peak_mib = run(args.tool, command, *reports).peak_mib
        yield Row(logs, command, f"{peak_mib:.0f} MiB", peak_mib / analysis_mib, MAX_MEMORY_RATIO)


def table(rows: list[Row], rounds: int) -> list[str]:
    lines = [f"{measure.machine()}. One core, medians of {rounds} rounds.", ""]
    lines += ["| logs | command | CPU time or peak memory | ratio to `--brief` | limit |", "|---|---|---:|---:|---:|"]
    return lines + [f"| {row.logs} | `{row.command}` | {row.cost} | {row.ratio:.2f} | {row.limit:g} |" for row in rows]


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--tool", default=str(day.ROOT / ".build/release/nacoscope"))
    parser.add_argument("--rounds", type=int, default=3)
    parser.add_argument("--week-hours", type=float, default=168, metavar="HOURS")
    parser.add_argument("--since-gb", type=float, default=20, metavar="GB")
    parser.add_argument("--only", choices=["since"])
    parser.add_argument("--write", type=Path, metavar="FILE", help="put the table between this file's `interfaces` markers")
    args = parser.parse_args()
    if args.rounds < 1 or min(args.week_hours, args.since_gb) <= 0:
        parser.error("--rounds, --week-hours and --since-gb must be positive")
    rows: list[Row] = []
    if not args.only:
        for name in TRACED:
            with tempfile.TemporaryDirectory() as work:
                rows += rows_of_commands(name, Path(work), args)
        with tempfile.TemporaryDirectory() as work:
            rows += rows_of_week(Path(work), args)
    with tempfile.TemporaryDirectory() as work:
        rows.append(row_of_since(Path(work), args))
    lines = table(rows, args.rounds)
    print("\n".join(lines))
    if args.write:
        measure.put(args.write, "interfaces", lines)
    failed = [row for row in rows if row.ratio > row.limit]
    sys.exit("\n".join(f"{row.logs}: {row.command} costs {row.ratio:.2f} times the short answer, more than {row.limit:g}" for row in failed) or None)


if __name__ == "__main__":
    main()
