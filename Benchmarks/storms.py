#!/usr/bin/env python3
"""Measures the short answer on an error storm and on an application's log, beside ripgrep.

    storms.py [--tool .build/release/nacoscope] [--baseline OTHER_BUILD] [--megabytes 200] [--write docs/benchmarks.md]
    storms.py --generate DIR [--megabytes 200]

The storm repeats a cluster with a closed Raft port, with each warning and error logged many times. Durations and object ids
differ between the copies. In the application's log, every twentieth record is a failed call with its stack trace, and the
others are its own INFO lines. Both are made from fixtures, and the same arguments give the same bytes.

Exits with 1 if ten times the input takes more than eleven times the CPU time. Needs python3, taskset and /usr/bin/time.
"""
import argparse
import random
import re
import shutil
import statistics
import sys
import tempfile
from collections.abc import Callable
from datetime import datetime, timedelta
from pathlib import Path

import anchors
import measure
import repeat

FIXTURES = measure.HERE.parent / "fixtures"
SCALE, MAX_GROWTH = 10, 11
STORM_WIDTH, ERROR_COPIES = 4, 20
RECORDS_PER_FAILURE, TRACE_FRAMES = 20, 60
RECORD_START = re.compile(r"(?m)^(?=\d{4}-\d\d-\d\d[ T]\d)")
ERROR = re.compile(r"\S+ \S+ (?:WARN|ERROR) ")
VOLATILE = re.compile(r"\d+(?= nanoseconds)|(?<=\d\.)\d{9}(?=s)|(?<=\w@)[0-9a-f]{6,8}\b")

# These modules have no type annotations.
find_program: Callable[[str], str | None] = anchors.real
run: Callable[[str, list[str]], tuple[float, float, float]] = measure.run
put: Callable[[Path, str, list[str]], None] = measure.put
machine: Callable[[], str] = measure.machine
repeat_capture: Callable[[Path, Path, int, int], None] = repeat.repeat

# Writes the given number of equally large units into a folder.
Generator = Callable[[Path, int], None]


def write_storm(folder: Path, rounds: int) -> None:
    repeat_capture(FIXTURES / "clicked-node-behind-3.0.3", folder, STORM_WIDTH, rounds)
    rng = random.Random(1)
    for path in sorted(folder.rglob("*.log")):
        records = RECORD_START.split(path.read_text(encoding="latin-1"))
        with path.open("w", encoding="latin-1") as log:
            for record in records:
                if not ERROR.match(record):
                    log.write(record)
                    continue
                parts = VOLATILE.split(record)
                log.writelines(str(rng.randrange(10**5, 10**6)).join(parts) for _ in range(ERROR_COPIES))


def write_application(folder: Path, thousands: int) -> None:
    records = RECORD_START.split((FIXTURES / "failed-calls/app-web/app.log").read_text(encoding="utf-8"))
    first_failure = next(index for index, record in enumerate(records) if "RetryableException" in record)
    stamp, failure = records[first_failure].rstrip().split(" ", 1)
    # The fixture keeps only a few frames of each trace.
    frames = re.findall(r"\n\tat .*", failure)
    failure += "".join(frames[index % len(frames)] for index in range(len(frames), TRACE_FRAMES))
    now, rng = datetime.fromisoformat(stamp), random.Random(1)
    folder.mkdir(parents=True, exist_ok=True)
    with (folder / "app.log").open("w", encoding="utf-8") as log:
        log.writelines(records[:first_failure])
        for number in range(thousands * 1000):
            now += timedelta(milliseconds=10)
            text = failure if number % RECORDS_PER_FAILURE == 0 else (
                f" INFO 27770 --- [web] [nio-8080-exec-{rng.randint(1, 9)}] {'com.example.shop.CartService':40} : "
                f"cart {rng.getrandbits(32):x} now holds {rng.randint(1, 30)} items")
            log.write(f"{now.isoformat(timespec='milliseconds')} {text}\n")


CORPORA: dict[str, Generator] = {"error-storm": write_storm, "application-log": write_application}


def size_mb(folder: Path) -> float:
    return sum(path.stat().st_size for path in folder.rglob("*.log")) / 1e6


def units_for(generate: Generator, megabytes: float) -> int:
    with tempfile.TemporaryDirectory() as scratch:
        generate(Path(scratch), 1)
        return max(1, round(megabytes / size_mb(Path(scratch))))


def short_answer(tool: str, folder: Path) -> list[str]:
    return [tool, "analyze", str(folder), "--brief", "--threads", "1", "--fail-on", "never", "-q"]


def measure_corpus(generate: Generator, args: argparse.Namespace) -> tuple[dict[str, str], float]:
    """Returns the table cells by column, and the factor by which CPU time grows with ten times the input."""
    with tempfile.TemporaryDirectory() as scratch:
        small, large = Path(scratch, "small"), Path(scratch, "large")
        units = units_for(generate, args.megabytes / SCALE)
        generate(small, units)
        generate(large, units * SCALE)
        megabytes = size_mb(large)
        commands = {"small": short_answer(args.tool, small), "large": short_answer(args.tool, large)}
        if args.baseline:
            commands["baseline"] = short_answer(args.baseline, large)
        if ripgrep := find_program("rg"):
            commands["ripgrep"] = [ripgrep, "-j1", "--no-ignore", "--no-unicode", "-a", "-c", "-f", str(measure.HERE / "twenty.txt"), str(large)]
        # The commands take turns, so that a change in the machine's speed affects all of them.
        rounds = [{name: run("0", command) for name, command in commands.items()} for _ in range(args.rounds)]
    seconds = {name: [results[name][1] for results in rounds] for name in commands}

    def speed(name: str) -> str:
        return f"{megabytes / statistics.median(seconds[name]):.0f}" if name in seconds else "not installed"

    def ratio(name: str, other: str) -> float:
        return statistics.median(a / b for a, b in zip(seconds[name], seconds[other]))

    growth = ratio("large", "small")
    cells = {"MB": f"{megabytes:.0f}", "MB/s": speed("large"), "ripgrep MB/s": speed("ripgrep"),
             "peak MiB": f"{max(results['large'][2] for results in rounds):.0f}", "time ratio to a tenth of the input": f"{growth:.1f}"}
    if args.baseline:
        cells |= {"baseline MB/s": speed("baseline"), "speed-up": f"{ratio('baseline', 'large'):.2f}"}
    return cells, growth


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--tool", default=str(measure.HERE.parent / ".build/release/nacoscope"))
    parser.add_argument("--baseline", metavar="PROGRAM", help="another build, measured in pairs with --tool")
    parser.add_argument("--megabytes", type=int, default=200, help="the approximate size of each corpus")
    parser.add_argument("--rounds", type=int, default=5)
    parser.add_argument("--write", type=Path, metavar="FILE", help="put the table between the markers of this file")
    parser.add_argument("--generate", type=Path, metavar="DIR", help="only write the corpora, into subfolders of DIR")
    args = parser.parse_args()
    if args.megabytes < 1 or args.rounds < 1:
        parser.error("--megabytes and --rounds must be at least 1")
    if args.generate:
        for name, generate in CORPORA.items():
            generate(args.generate / name, units_for(generate, args.megabytes))
        return
    for program in filter(None, [args.tool, args.baseline]):
        if not shutil.which(program):
            parser.error(f"{program} is not an executable file")

    lines, failures = [f"{machine()}. One core, the median CPU time of {args.rounds} rounds.", ""], []
    for index, (name, generate) in enumerate(CORPORA.items()):
        cells, growth = measure_corpus(generate, args)
        if index == 0:
            lines += [f"| corpus | {' | '.join(cells)} |", "|---|" + "---:|" * len(cells)]
        lines.append(f"| {name} | {' | '.join(cells.values())} |")
        if growth > MAX_GROWTH:
            failures.append(f"{name}: {SCALE} times the input takes {growth:.1f} times as long, more than {MAX_GROWTH}")
    print("\n".join(lines))
    if args.write:
        put(args.write, "storms", lines)
    sys.exit("\n".join(failures) or None)


if __name__ == "__main__":
    main()
