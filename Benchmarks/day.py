#!/usr/bin/env python3
"""Generates a day of a cluster with constant deployments, and measures `analyze` and the deploy check on it.

    day.py --generate OUT --hours 24       only writes the logs
    day.py --baseline PROGRAM --rounds 5   prints a markdown table, with another build in pairs

deployments.tar.xz has five minutes of the server logs of a real Nacos 2.5.1 cluster, which are repeated. In each round, the
pods that start or stop get new addresses and connections. Logs rotate at midnight. The same arguments give the same bytes.
"""

# mypy: allow-untyped-calls
import argparse
import json
import re
import statistics
import tarfile
import tempfile
from dataclasses import dataclass
from datetime import datetime, timedelta
from pathlib import Path

import anchors
import measure

SAMPLE = Path(__file__).resolve().parent / "deployments.tar.xz"
LOGBACK, ACCESS = "%Y-%m-%d %H:%M:%S", "[%d/%b/%Y:%H:%M:%S"
TIMES = r"^\d{4}-\d\d-\d\d \d\d:\d\d:\d\d|\[\d\d/\w{3}/\d{4}(?::\d\d){3}|(?<!\d)1[78]\d{11}(?!\d)"
# A pod of the first round that is taken offline and stopped.
GONE = "11.0.2.146:8000"


@dataclass
class Sample:
    begin: datetime
    length: timedelta
    pods: list[str]
    files: dict[Path, str]


def read_sample() -> Sample:
    with tarfile.open(SAMPLE) as archive:
        opened = {Path(member.name): archive.extractfile(member) for member in archive}
        files = {name: file.read().decode("latin-1") for name, file in opened.items() if file}
    facts = json.loads(files.pop(Path("round.json")))
    return Sample(datetime.fromisoformat(facts["begin"]), timedelta(seconds=facts["seconds"]), facts["pods"], files)


def in_round(value: str, number: int, shift: timedelta) -> str:
    """A pod's address, a time in milliseconds or a timestamp, as it is in a later round."""
    if "." in value:
        network, subnet = divmod(number, 250)
        return ".".join([str(11 + network), str(subnet), *value.split(".")[2:]])
    if value.isdigit():
        return str(int(value) + shift // timedelta(milliseconds=1))
    form = ACCESS if value.startswith("[") else LOGBACK
    return (datetime.strptime(value, form) + shift).strftime(form)


def generate(folder: Path, hours: float) -> None:
    sample = read_sample()
    variable = re.compile(rf"({TIMES}|(?:{'|'.join(map(re.escape, sample.pods))})(?!\d))", re.MULTILINE)
    # Fixed text and variable values alternate in each list.
    logs = {name: variable.split(text) for name, text in sample.files.items() if name.suffix == ".log"}
    values = {value for parts in logs.values() for value in parts[1::2]}
    for name, text in sample.files.items():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        if name not in logs:
            (folder / name).write_text(text, "latin-1")
    shifts = [sample.length * number for number in range(timedelta(hours=hours) // sample.length + 1)]
    last_day = (sample.begin + shifts[-1]).date()
    for number, shift in enumerate(shifts):
        day = (sample.begin + shift).date()
        current = {value: in_round(value, number, shift) for value in values}
        for name, parts in logs.items():
            if name.parent.name == "access":
                target = name.with_name(f"access_log.{day}.log")
            else:
                target = name if day == last_day else name.with_name(f"{name.name}.{day}.0")
            filled = parts.copy()
            filled[1::2] = [current[value] for value in parts[1::2]]
            with (folder / target).open("a", encoding="latin-1", newline="") as file:
                file.write("".join(filled))


def commands(tool: str, folder: Path) -> dict[str, list[str]]:
    return {
        "`analyze`": [tool, "analyze", str(folder)],
        "`status --expect`": [tool, "status", str(folder), GONE, "--expect", "offline"],
    }


def table(args: argparse.Namespace, work: Path) -> list[str]:
    day, tenth = work / "day", work / "tenth"
    generate(day, args.hours)
    generate(tenth, args.hours / 10)
    files = measure.files_of(day)
    jobs = {("day", name): words for name, words in commands(args.tool, day).items()}
    jobs |= {("tenth", name): words for name, words in commands(args.tool, tenth).items()}
    if args.baseline:
        jobs |= {("baseline", name): words for name, words in commands(args.baseline, day).items()}
    if ripgrep := anchors.real("rg"):
        search = [ripgrep, "-j1", "--no-unicode", "-a", "-c", "-f", str(measure.HERE / "twenty.txt"), *files]
        jobs["day", "ripgrep, 20 regexes"] = search
    rounds = [{key: measure.run("1", words, max_status=0) for key, words in jobs.items()} for _ in range(args.rounds)]

    def ratio(name: str, other: str) -> str:
        if (other, name) not in jobs:
            return ""
        return f"{statistics.median(one['day', name][1] / one[other, name][1] for one in rounds):.2f}"

    megabytes = measure.megabytes(files)
    lines = [
        f"{measure.machine()}. {args.hours:g} hours, {megabytes:.0f} MB, one core, the median CPU time of {args.rounds} rounds.",
        "",
        "| command | CPU s | MB/s | peak MiB | time ratio to a tenth of the hours |" + " time ratio to the baseline |" * bool(args.baseline),
        "|---|---:|---:|---:|---:|" + "---:|" * bool(args.baseline),
    ]
    for name in [name for kind, name in jobs if kind == "day"]:
        seconds = statistics.median(one["day", name][1] for one in rounds)
        peak = max(one["day", name][2] for one in rounds)
        cells = [name, f"{seconds:.2f}", f"{megabytes / seconds:.0f}", f"{peak:.0f}", ratio(name, "tenth")]
        lines.append("| " + " | ".join(cells + [ratio(name, "baseline")] * bool(args.baseline)) + " |")
    return lines


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--generate", type=Path, metavar="DIR", help="only write the logs, into a new directory")
    parser.add_argument("--hours", type=float, default=24)
    parser.add_argument("--tool", default=str(measure.HERE.parent / ".build/release/nacoscope"))
    parser.add_argument("--baseline", metavar="PROGRAM", help="another build, measured in pairs with --tool")
    parser.add_argument("--rounds", type=int, default=5)
    parser.add_argument("--write", type=Path, metavar="FILE", help="put the table between this file's `day` markers")
    args = parser.parse_args()
    if args.generate:
        if args.generate.exists():
            parser.error(f"{args.generate} exists, and the logs would be appended to")
        generate(args.generate, args.hours)
        return
    with tempfile.TemporaryDirectory() as work:
        lines = table(args, Path(work))
    print("\n".join(lines))
    if args.write:
        measure.put(args.write, "day", lines)


if __name__ == "__main__":
    main()
