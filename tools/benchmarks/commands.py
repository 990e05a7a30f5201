#!/usr/bin/env python3
"""Measures `status` against the short answer on a corpus, and `fleet` on copies of a fixture's report.

    commands.py CORPUS [--reports 2000] [--rounds 3] [--tool .build/release/nacoscope]

Needs python3, taskset and /usr/bin/time.
"""
import argparse
import shutil
import subprocess
import tempfile
from pathlib import Path

from measure import FIXTURE, HERE
from storms import machine, median_seconds, peak_mib, sample_in_turns, short_answer, size_mb


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("corpus", type=Path)
    parser.add_argument("--tool", default=str(HERE.parents[1] / ".build/release/nacoscope"))
    parser.add_argument("--reports", type=int, default=2000, help="the number of reports for `fleet`")
    parser.add_argument("--rounds", type=int, default=3)
    args = parser.parse_args()
    if args.reports < 1 or args.rounds < 1:
        parser.error("--reports and --rounds must be at least 1")
    if not shutil.which(args.tool):
        parser.error(f"{args.tool} is not an executable file")
    if not (megabytes := size_mb(args.corpus)):
        parser.error(f"{args.corpus} is not a folder with logs")

    report = subprocess.check_output([args.tool, "analyze", str(FIXTURE), "--format", "json", "--fail-on", "never", "-q"], timeout=600)
    with tempfile.TemporaryDirectory() as reports:
        for number in range(args.reports):
            Path(reports, f"cluster-{number}.json").write_bytes(report)
        results = sample_in_turns({
            f"`analyze --brief`, {megabytes:.0f} MB of logs": short_answer(args.tool, args.corpus),
            "`status`, the same logs": [args.tool, "status", str(args.corpus), "--threads", "1", "-q"],
            f"`fleet`, {args.reports:,} reports of {len(report) / 1000:.0f} KB": [args.tool, "fleet", reports, "-q"],
        }, args.rounds)
    lines = [f"{machine()}. One core, the median CPU time of {args.rounds} rounds.", "", "| command | CPU s | peak MiB |", "|---|---:|---:|"]
    lines += [f"| {name} | {median_seconds(samples):.2f} | {peak_mib(samples):.0f} |" for name, samples in results.items()]
    print("\n".join(lines))


if __name__ == "__main__":
    main()
