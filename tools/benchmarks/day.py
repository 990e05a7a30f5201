#!/usr/bin/env python3
"""Generates hours of a real cluster's logs, and measures their analysis beside ripgrep.

    day.py --corpus 3.0.3 --generate OUT       only writes the logs
    day.py --capture SET/VERSION/NAME --hours 6 --generate OUT       the same for another capture
    day.py --baseline PROGRAM                  prints a markdown table, with another build in pairs
    day.py --corpus 2.5.1 --tenfold 2.5.1      also measures ten days, and exits with 1 if they take over 11 times as long

Each corpus but `wide` repeats a whole capture of Tests/accuracy/captures until the hours are covered. In each round, the pods that start
or stop get new addresses and connections. A clock that was set forward is set back in the next round. Logs rotate at midnight.
The same arguments give the same bytes.
`wide` is one capture with a hundred times its pods (widen.py). It is always compared with a tenth of that width, with the same limit.
The logs are written to TMPDIR: `wide` and a day of 3.0.3 or of five nodes need up to 3 GB, and the other corpora 0.5 GB each.
"""

# mypy: allow-untyped-calls
import argparse
import json
import re
import statistics
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from dataclasses import astuple, dataclass, field
from datetime import datetime, timedelta, timezone
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
sys.path.append(str(ROOT))

import anchors  # noqa: E402
import measure  # noqa: E402
import widen  # noqa: E402

from Tests.accuracy.scoring import archives  # noqa: E402
from Tests.accuracy.scoring.truth.capture import Capture  # noqa: E402

LOGBACK, ACCESS, GC = "%Y-%m-%d %H:%M:%S", "[%d/%b/%Y:%H:%M:%S", "[%Y-%m-%dT%H:%M:%S"
SPRING = "%Y-%m-%dT%H:%M:%S"
TIMESTAMP = r"^\[?\d{4}-\d\d-\d\d[ T]\d\d:\d\d:\d\d|\[\d\d/\w{3}/\d{4}(?::\d\d){3}"
TIMES = TIMESTAMP + r"|(?<!\d)1[78]\d{11}(?!\d)"
LOG_ZONE = timezone(timedelta(hours=8))
POD_NETWORK = "10.78."
POD_CHANGES = {"register", "deregister", "offline", "client-kill"}
MAX_TENFOLD_RATIO = 11


@dataclass
class Corpus:
    capture: str
    hours: float = 0
    width: int = 1


CORPORA = {
    "2.5.1": Corpus("production/2.5.1/healthy", 24),
    "3.0.3": Corpus("soak/3.0.3/offline-and-back", 24),
    "faults": Corpus("soak/2.5.1/an-hour", 10),
    "five-nodes": Corpus("wild/2.5.1/five-nodes", 24),
    "wide": Corpus("wild/3.3.0/partial-faults", width=100),
}


@dataclass
class Sample:
    begin: datetime
    length: timedelta
    pods: list[str]
    files: dict[Path, str]
    # For a node whose clock was set forward: a time that it skipped, and the length of the step.
    steps: dict[str, tuple[datetime, timedelta]] = field(default_factory=dict)


@dataclass
class Run:
    seconds: float
    cpu_seconds: float
    peak_mib: float


def format_of(timestamp: str) -> str:
    if "T" in timestamp:
        return GC if timestamp.startswith("[") else SPRING
    return ACCESS if "/" in timestamp else LOGBACK


def gc_log(node: Path, begin: datetime, end: datetime) -> str:
    """The lines of all GC logs of a node in the period, as one file. The JVM begins a new file at each start."""
    texts = sorted(file.read_text("latin-1") for file in node.glob("nacos_gc.log*"))
    first, last = begin.strftime(GC), end.strftime(GC)
    return "".join(line + "\n" for text in texts for line in text.splitlines() if first <= line < last)


def lines_until(end: datetime, log: str) -> str:
    """The complete lines before the first timestamp that would overlap the next round."""
    checked = set()
    for match in re.finditer(TIMESTAMP, log, re.MULTILINE):
        if match[0] not in checked and datetime.strptime(match[0], format_of(match[0])) >= end:
            log = log[: match.start()]
            break
        checked.add(match[0])
    return log[: log.rfind("\n") + 1]


def local_time(milliseconds: int) -> datetime:
    return datetime.fromtimestamp(milliseconds // 1000, LOG_ZONE).replace(tzinfo=None)


def read_sample(capture: str) -> Sample:
    folder = archives.unpack(ROOT, capture)
    times, pods = {}, set()
    for fact in map(json.loads, (folder / "truth.jsonl").read_text().splitlines()):
        if fact.get("op") in POD_CHANGES and fact["instance"].startswith(POD_NETWORK):
            pods.add(fact["instance"].partition(":")[0])
        elif fact.get("op") in ("logs-begin", "logs-end"):
            times[fact["op"]] = local_time(fact["t"])
    begin, end = times["logs-begin"], times["logs-end"]
    steps = {
        node: (local_time(step.moment + step.length_ms // 2), timedelta(milliseconds=step.length_ms))
        for node, step in Capture(folder).clock_steps.items()
    }

    def end_of(file: Path) -> datetime:
        node = file.relative_to(folder).parts[0]
        return end + steps[node][1] if node in steps else end

    files = {}
    for file in sorted([*folder.glob("node*/conf/*"), *folder.glob("node*/**/*.log")]):
        text = file.read_bytes().decode("latin-1")
        files[file.relative_to(folder)] = lines_until(end_of(file), text) if file.suffix == ".log" else text
    for file in folder.glob("node*/nacos_gc.log"):
        files[file.relative_to(folder)] = gc_log(file.parent, begin, end_of(file))
    return Sample(begin, end - begin, sorted(pods), files, steps)


def in_round(value: str, number: int, shift: timedelta) -> str:
    """A pod's address, a time in milliseconds or a timestamp, as it is in a later round."""
    if "." in value:
        network, subnet = divmod(number, 250)
        return ".".join([str(11 + network), str(subnet), *value.split(".")[2:]])
    if value.isdigit():
        return str(int(value) + shift // timedelta(milliseconds=1))
    form = format_of(value)
    return (datetime.strptime(value, form) + shift).strftime(form)


def stepped_back(value: str, skipped: datetime, length: timedelta) -> str:
    """The timestamp of a clock that begins ahead, and is set back where that of the capture was set forward."""
    if "." in value or value.isdigit():
        return value
    form = format_of(value)
    time = datetime.strptime(value, form)
    return (time + length if time < skipped else time - length).strftime(form)


def write_settings(sample: Sample, folder: Path) -> None:
    for name, text in sample.files.items():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        if name.suffix != ".log":
            (folder / name).write_text(text, "latin-1")


def rounds_of(sample: Sample, count: int, earlier: timedelta = timedelta()) -> Iterator[tuple[datetime, dict[Path, str]]]:
    """The start of each round, and the text that it adds to each log."""
    variable = re.compile(rf"({TIMES}|(?:{'|'.join(map(re.escape, sample.pods))})(?!\d))", re.MULTILINE)
    # Fixed text and variable values alternate in each list.
    logs = {name: variable.split(text) for name, text in sample.files.items() if name.suffix == ".log"}
    values = {value for parts in logs.values() for value in parts[1::2]}
    for number in range(count):
        shift = sample.length * number - earlier
        current = {value: in_round(value, number, shift) for value in values}
        of_node = {
            node: {value: in_round(stepped_back(value, *step), number, shift) for value in values}
            for node, step in sample.steps.items()
            if number % 2
        }
        texts: dict[Path, str] = {}
        for name, parts in logs.items():
            filled = parts.copy()
            own = of_node.get(name.parts[0], current)
            filled[1::2] = [own[value] for value in parts[1::2]]
            target = name.with_name(f"access_log.{(sample.begin + shift).date()}.log") if "access" in name.name else name
            texts[target] = texts.get(target, "") + "".join(filled)
        yield sample.begin + shift, texts


def append(file: Path, text: str) -> None:
    with file.open("a", encoding="latin-1", newline="") as output:
        output.write(text)


def generate(corpus: Corpus, folder: Path, hours: float) -> None:
    if corpus.width > 1:
        return widen.generate(archives.unpack(ROOT, corpus.capture), folder, corpus.width)
    sample = read_sample(corpus.capture)
    write_settings(sample, folder)
    count = timedelta(hours=hours) // sample.length + 1
    last_day = (sample.begin + sample.length * (count - 1)).date()
    for start, texts in rounds_of(sample, count):
        for name, text in texts.items():
            is_rotated = start.date() != last_day and not name.name.startswith(("access", "nacos_gc"))
            append(folder / (name.with_name(f"{name.name}.{start.date()}.0") if is_rotated else name), text)


def analyze(tool: str, folder: Path, threads: int = 1) -> Run:
    command = [tool, str(folder), "--threads", str(threads), "--fail-on", "never"]
    return Run(*measure.run("1" if threads == 1 else "0,1", command, max_status=0))


def one_round(folder: Path, args: argparse.Namespace) -> dict[str, Run]:
    runs = {"baseline": analyze(args.baseline, folder)} if args.baseline else {}
    runs |= {"one": analyze(args.tool, folder), "two": analyze(args.tool, folder, threads=2)}
    if ripgrep := anchors.real("rg"):
        search = [ripgrep, "-j1", "--no-unicode", "-a", "-c", "-f", str(measure.HERE / "twenty.txt"), *measure.files_of(folder)]
        runs["ripgrep"] = Run(*measure.run("1", search, max_status=1))
    return runs


def table_row(name: str, folder: Path, args: argparse.Namespace) -> dict[str, str]:
    rounds = [one_round(folder, args) for _ in range(args.rounds)]

    def ratio(other: str) -> str:
        return f"{statistics.median(runs['one'].cpu_seconds / runs[other].cpu_seconds for runs in rounds):.2f}"

    row = {
        "corpus": name,
        "MB": f"{measure.megabytes(measure.files_of(folder)):.0f}",
        "one core, s": f"{statistics.median(runs['one'].cpu_seconds for runs in rounds):.2f}",
        "speed-up on two": f"{statistics.median(runs['one'].seconds / runs['two'].seconds for runs in rounds):.2f}",
        "time ratio to ripgrep": ratio("ripgrep") if "ripgrep" in rounds[0] else "not installed",
        "peak MiB": f"{max(runs['one'].peak_mib for runs in rounds):.0f}",
    }
    if args.baseline:
        row["time ratio to the baseline"] = ratio("baseline")
        row["memory ratio to the baseline"] = f"{statistics.median(runs['one'].peak_mib / runs['baseline'].peak_mib for runs in rounds):.2f}"
    return row


def tenfold_runs(tool: str, short: Path, long: Path) -> tuple[Run, Run]:
    """Runs the long corpus once, between two runs of the short one, so that a drift in the machine's speed cancels out."""
    # The first two reads of a new file cost the kernel several times as much as later ones.
    for _ in range(2):
        subprocess.run(["cat", *measure.files_of(long), *measure.files_of(short)], stdout=subprocess.DEVNULL, check=True)
    before, tenfold, after = (analyze(tool, folder) for folder in (short, long, short))
    return Run(*map(statistics.mean, zip(astuple(before), astuple(after), strict=True))), tenfold


def tenfold_ratio(tool: str, short: Path, long: Path) -> float:
    short_run, long_run = tenfold_runs(tool, short, long)
    return long_run.cpu_seconds / short_run.cpu_seconds


def measure_corpus(name: str, work: Path, args: argparse.Namespace) -> tuple[dict[str, str], float | None]:
    """The row of a corpus and, if it is measured, the time ratio of ten times the input."""
    corpus, own, other = CORPORA[name], work / "own", work / "other"
    hours = args.hours or corpus.hours
    generate(corpus, own, hours)
    if corpus.width > 1:
        row = table_row(name, own, args)
        generate(Corpus(corpus.capture, width=corpus.width // 10), other, hours)
        return row, tenfold_ratio(args.tool, other, own)
    row = table_row(f"{name}, {hours:g} h", own, args)
    if name not in args.tenfold:
        return row, None
    generate(corpus, other, hours * 10)
    return row, tenfold_ratio(args.tool, own, other)


def table(rows: list[dict[str, str]], rounds: int) -> list[str]:
    columns = list(dict.fromkeys(column for row in rows for column in row))
    lines = [f"{measure.machine()}. Medians of {rounds} rounds.", "", f"| {' | '.join(columns)} |", "|---|" + "---:|" * (len(columns) - 1)]
    return lines + [f"| {' | '.join(row.get(column, '') for column in columns)} |" for row in rows]


def parse_arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--corpus", choices=CORPORA, nargs="+", default=list(CORPORA), help="default: all")
    parser.add_argument("--generate", type=Path, metavar="DIR", help="only write the logs of one corpus, into a new directory")
    parser.add_argument("--capture", help="with --generate and --hours, repeat this capture instead of a corpus")
    parser.add_argument("--hours", type=float, help="default: 24, or 10 for faults")
    parser.add_argument("--tenfold", choices=CORPORA, nargs="+", default=[], help="also measure ten times the hours of these corpora")
    parser.add_argument("--also", nargs=2, action="append", default=[], metavar=("NAME", "DIR"), help="add a row for existing logs")
    parser.add_argument("--tool", default=str(ROOT / ".build/release/nacoscope"))
    parser.add_argument("--baseline", metavar="PROGRAM", help="another build, measured in pairs with --tool")
    parser.add_argument("--rounds", type=int, default=5)
    parser.add_argument("--write", type=Path, metavar="FILE", help="put the table between this file's `day` markers")
    args = parser.parse_args()
    if args.rounds < 1 or (args.hours is not None and args.hours <= 0):
        parser.error("--rounds and --hours must be positive")
    if not set(args.tenfold) <= set(args.corpus):
        parser.error("--tenfold names a corpus that --corpus leaves out")
    if args.capture and not (args.generate and args.hours):
        parser.error("--capture needs --generate and --hours")
    if args.generate and not args.capture and len(args.corpus) != 1:
        parser.error("--generate needs exactly one --corpus")
    if args.generate and args.generate.exists():
        parser.error(f"{args.generate} exists, and the logs would be appended to")
    return args


def main() -> None:
    args = parse_arguments()
    if args.generate:
        corpus = Corpus(args.capture) if args.capture else CORPORA[args.corpus[0]]
        generate(corpus, args.generate, args.hours or corpus.hours)
        return
    rows, failures = [], []
    for name in args.corpus:
        with tempfile.TemporaryDirectory() as work:
            row, ratio = measure_corpus(name, Path(work), args)
        if ratio is not None:
            row["time ratio of ten times the input"] = f"{ratio:.1f}"
            if ratio > MAX_TENFOLD_RATIO:
                failures.append(f"{name}: ten times the input takes {ratio:.1f} times as long, more than {MAX_TENFOLD_RATIO}")
        rows.append(row)
    rows += [table_row(name, Path(folder), args) for name, folder in args.also]
    lines = table(rows, args.rounds)
    print("\n".join(lines))
    if args.write:
        measure.put(args.write, "day", lines)
    sys.exit("\n".join(failures) or None)


if __name__ == "__main__":
    main()
