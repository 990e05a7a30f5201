#!/usr/bin/env python3
"""Measures the short answer on a log platform's export in random order, and on a tenth of it.

    exports.py [--tool .build/release/nacoscope] [--megabytes 1000] [--write docs/contributing/benchmarks.md]

The export repeats a healthy fixture, ten times as wide, as Filebeat's records. The same arguments give the same bytes.
Exits with 1 if it takes more than 400 MiB, or if ten times the input takes more than twelve times the CPU time.
Needs python3, taskset and /usr/bin/time.
"""
import argparse
import json
import random
import re
import sys
import tempfile
from collections.abc import Callable, Iterator
from functools import partial
from pathlib import Path

import measure
import repeat

FIXTURE = measure.HERE.parents[1] / "fixtures" / "healthy-2.3.2"
SCALE, MAX_GROWTH, MAX_MIB = 10, 12, 400
SAMPLE_COPIES, WIDTH = 20, 10
RECORD = re.compile(r"(?m)^(?=\d{4}-\d\d-\d\d \d|\S+ - - \[)")

# These modules have no type annotations.
put: Callable[[Path, str, list[str]], None] = measure.put
repeat_capture: Callable[[Path, Path, int, int], None] = repeat.repeat
run: Callable[[str, list[str]], tuple[float, float, float]] = partial(measure.run, max_status=1)


def records(logs: Path) -> Iterator[str]:
    for file in sorted(path for path in logs.glob("node*/**/*.log*") if path.is_file()):
        offset, host = 0, {"name": file.relative_to(logs).parts[0]}
        for text in filter(None, RECORD.split(file.read_text(errors="replace"))):
            log = {"offset": offset, "file": {"path": f"/home/nacos/logs/{file.name}"}}
            yield json.dumps({"log": log, "message": text.rstrip("\n"), "host": host}) + "\n"
            offset += len(text)


def write_export(target: Path, copies: int) -> float:
    """Returns the size in MB."""
    with tempfile.TemporaryDirectory() as logs:
        repeat_capture(FIXTURE, Path(logs, "logs"), WIDTH, copies)
        lines = list(records(Path(logs, "logs")))
    random.Random(1).shuffle(lines)
    with target.open("w") as file:
        file.writelines(lines)
    return target.stat().st_size / 1e6


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--tool", default=".build/release/nacoscope")
    parser.add_argument("--megabytes", type=float, default=1000)
    parser.add_argument("--write", type=Path)
    args = parser.parse_args()
    lines = ["| export, MB | CPU s | peak MiB |", "|---:|---:|---:|"]
    samples = []
    with tempfile.TemporaryDirectory() as folder:
        export = Path(folder, "export.ndjson")
        copies = int(args.megabytes / SCALE * SAMPLE_COPIES / write_export(export, SAMPLE_COPIES)) + 1
        for count in copies, copies * SCALE:
            megabytes = write_export(export, count)
            _, seconds, mib = min(run("0", [args.tool, str(export), "--brief"]) for _ in range(3))
            samples.append((seconds, mib))
            lines.append(f"| {megabytes:,.0f} | {seconds:.1f} | {mib:.0f} |")
    print("\n".join(lines))
    if args.write:
        put(args.write, "exports", lines)
    (short, _), (long, peak) = samples
    if long > MAX_GROWTH * short or peak > MAX_MIB:
        sys.exit(f"{SCALE} times the export took {long / short:.1f} times as long, and {peak:.0f} MiB")


if __name__ == "__main__":
    main()
