#!/usr/bin/env python3
"""Measures the short answer on an error storm, an application's log and many operations, beside ripgrep.

    storms.py [--tool .build/release/nacoscope] [--baseline OTHER_BUILD] [--megabytes 200] [--write docs/contributing/benchmarks.md]
    storms.py --corpus DIR [--corpus DIR …] [--baseline OTHER_BUILD]
    storms.py --generate DIR [--megabytes 200]

The storm repeats a cluster with a closed Raft port, with each warning and error logged many times. Durations and object ids
differ between the copies. In the application's log, every twentieth record is a failed call with its stack trace, and the
others are its own INFO lines. The operations are rolling deployments of twenty services at a time. All are made from fixtures,
and the same arguments give the same bytes. With --corpus, existing folders of uncompressed logs are measured instead.

Exits with 1 if a program cannot read its input, or if ten times the generated input takes more than eleven times the CPU time.
Needs python3, taskset and /usr/bin/time.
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
from functools import partial
from pathlib import Path
from typing import NamedTuple

import anchors
import measure
import repeat

FIXTURES = measure.HERE.parents[1] / "fixtures"
SCALE, MAX_GROWTH = 10, 11
STORM_WIDTH, ERROR_COPIES = 4, 20
RECORDS_PER_FAILURE, TRACE_FRAMES = 20, 60
PARALLEL_DEPLOYMENTS = 20
RECORD_START = re.compile(r"(?m)^(?=\d{4}-\d\d-\d\d[ T]\d)")
ERROR = re.compile(r"\S+ \S+ (?:WARN|ERROR) ")
VOLATILE = re.compile(r"\d+(?= nanoseconds)|(?<=\d\.)\d{9}(?=s)|(?<=\w@)[0-9a-f]{6,8}\b")

# These modules have no type annotations.
find_program: Callable[[str], str | None] = anchors.real
put: Callable[[Path, str, list[str]], None] = measure.put
log_files: Callable[[Path], list[str]] = measure.files_of
machine: Callable[[], str] = measure.machine
repeat_capture: Callable[[Path, Path, int, int], None] = repeat.repeat
# Status 2 is an error here, because a program that rejects its input would look fast.
run: Callable[[str, list[str]], tuple[float, float, float]] = partial(measure.run, max_status=1)

# Writes the given number of equally large units into a folder.
Generator = Callable[[Path, int], None]


class Sample(NamedTuple):
    wall_seconds: float
    cpu_seconds: float
    peak_mib: float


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


def write_operations(folder: Path, rounds: int) -> None:
    repeat_capture(FIXTURES / "rolling-deploy", folder, PARALLEL_DEPLOYMENTS, rounds)


CORPORA: dict[str, Generator] = {"error-storm": write_storm, "application-log": write_application, "many-operations": write_operations}


def size_mb(folder: Path) -> float:
    return sum(Path(file).stat().st_size for file in log_files(folder)) / 1e6


def units_for(generate: Generator, megabytes: float) -> int:
    with tempfile.TemporaryDirectory() as scratch:
        generate(Path(scratch), 1)
        return max(1, round(megabytes / size_mb(Path(scratch))))


def short_answer(tool: str, folder: Path) -> list[str]:
    return [tool, "analyze", str(folder), "--brief", "--threads", "1", "--fail-on", "never", "-q"]


def sample_in_turns(commands: dict[str, list[str]], rounds: int) -> dict[str, list[Sample]]:
    """Alternates the commands on one core, so that a change in the machine's speed affects all of them."""
    samples: dict[str, list[Sample]] = {name: [] for name in commands}
    for _ in range(rounds):
        for name, command in commands.items():
            samples[name].append(Sample(*run("0", command)))
    return samples


def median_seconds(samples: list[Sample]) -> float:
    return statistics.median(sample.cpu_seconds for sample in samples)


def peak_mib(samples: list[Sample]) -> float:
    return max(sample.peak_mib for sample in samples)


def time_ratios(samples: list[Sample], others: list[Sample]) -> list[float]:
    return [a.cpu_seconds / b.cpu_seconds for a, b in zip(samples, others)]


def compared_commands(folder: Path, args: argparse.Namespace) -> dict[str, list[str]]:
    commands = {"tool": short_answer(args.tool, folder)}
    if args.baseline:
        commands["baseline"] = short_answer(args.baseline, folder)
    if ripgrep := find_program("rg"):
        commands["ripgrep"] = [ripgrep, "-j1", "--no-unicode", "-a", "-c", "-f", str(measure.HERE / "twenty.txt"), *log_files(folder)]
    return commands


def table_row(folder: Path, samples: dict[str, list[Sample]]) -> dict[str, str]:
    megabytes, tool = size_mb(folder), samples["tool"]

    def speed(name: str) -> str:
        return f"{megabytes / median_seconds(samples[name]):.0f}" if name in samples else "not installed"

    row = {"corpus": folder.absolute().name, "MB": f"{megabytes:.0f}", "MB/s": speed("tool"), "ripgrep MB/s": speed("ripgrep"),
           "peak MiB": f"{peak_mib(tool):.0f}"}
    if baseline := samples.get("baseline"):
        ratios = time_ratios(baseline, tool)
        row |= {"baseline MB/s": speed("baseline"), "baseline peak MiB": f"{peak_mib(baseline):.0f}",
                "speed-up": f"{statistics.median(ratios):.2f} ({min(ratios):.2f}–{max(ratios):.2f})",
                "memory ratio": f"{peak_mib(tool) / peak_mib(baseline):.2f}"}
    return row


def measure_existing(folder: Path, args: argparse.Namespace) -> dict[str, str]:
    run("0", ["wc", "-l", *log_files(folder)])  # warms the page cache
    return table_row(folder, sample_in_turns(compared_commands(folder, args), args.rounds))


def measure_generated(name: str, args: argparse.Namespace) -> tuple[dict[str, str], float]:
    """Returns the table row, and the factor by which CPU time grows with ten times the input."""
    generate = CORPORA[name]
    with tempfile.TemporaryDirectory() as scratch:
        small, large = Path(scratch, "small"), Path(scratch, name)
        units = units_for(generate, args.megabytes / SCALE)
        generate(small, units)
        generate(large, units * SCALE)
        samples = sample_in_turns({"small": short_answer(args.tool, small)} | compared_commands(large, args), args.rounds)
        growth = statistics.median(time_ratios(samples["tool"], samples["small"]))
        return table_row(large, samples) | {"time ratio to a tenth of the input": f"{growth:.1f}"}, growth


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--tool", default=str(measure.HERE.parents[1] / ".build/release/nacoscope"))
    parser.add_argument("--baseline", metavar="PROGRAM", help="another build, measured in pairs with --tool")
    parser.add_argument("--megabytes", type=int, default=200, help="the approximate size of each corpus")
    parser.add_argument("--rounds", type=int, default=5)
    parser.add_argument("--write", type=Path, metavar="FILE", help="put the table between this file's `storms` markers")
    mode = parser.add_mutually_exclusive_group()
    mode.add_argument("--corpus", type=Path, action="append", default=[], metavar="DIR", help="measure this folder; may be repeated")
    mode.add_argument("--generate", type=Path, metavar="DIR", help="only write the corpora, into subfolders of DIR")
    args = parser.parse_args()
    if args.megabytes < 1 or args.rounds < 1:
        parser.error("--megabytes and --rounds must be at least 1")
    if args.corpus and args.write:
        parser.error("--write cannot be used with --corpus: the page has no table of your own folders")
    if args.generate:
        for name, generate in CORPORA.items():
            generate(args.generate / name, units_for(generate, args.megabytes))
        return
    for program in filter(None, [args.tool, args.baseline]):
        if not shutil.which(program):
            parser.error(f"{program} is not an executable file")
    for folder in args.corpus:
        if not size_mb(folder):
            parser.error(f"{folder} is not a folder with logs")

    rows, failures = [measure_existing(folder, args) for folder in args.corpus], []
    if not args.corpus:
        for name in CORPORA:
            row, growth = measure_generated(name, args)
            rows.append(row)
            if growth > MAX_GROWTH:
                failures.append(f"{name}: {SCALE} times the input takes {growth:.1f} times as long, more than {MAX_GROWTH}")
    lines = [f"{machine()}. One core, the median CPU time of {args.rounds} rounds.", "",
             f"| {' | '.join(rows[0])} |", "|---|" + "---:|" * (len(rows[0]) - 1)]
    lines += [f"| {' | '.join(row.values())} |" for row in rows]
    print("\n".join(lines))
    if args.write:
        put(args.write, "storms", lines)
    sys.exit("\n".join(failures) or None)


if __name__ == "__main__":
    main()
