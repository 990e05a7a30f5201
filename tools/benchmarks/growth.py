#!/usr/bin/env python3
"""How the cost of an analysis grows with everything that logs grow in: a table, and exit 1 where it grows faster than the job.

    growth.py [--only services,files] [--tool .build/release/nacoscope] [--rounds 3]

Each row is a small healthy cluster of its own (grow.py, repeat.py) in which one thing is there once, four times and ten times as often as
usual. The job is in proportion to that, so each further one must cost the same: what one more costs between four and ten times
is divided by what it costs between one and four. A linear program has 1 there, a quadratic one 2.8, a cubic one 7. Above
`LIMIT` a row is named and the status is 1; so it is where a run takes longer than `--seconds`. Start-up cancels out, and what
lies no further above a straight line than machines vary is on it. Peak memory is held to the same, or to stand still where
nothing has to be kept.

One core and one thread; the least CPU time of the rounds. Needs python3, taskset and /usr/bin/time.
"""
import argparse, re, subprocess, sys, tempfile, time
from pathlib import Path
from types import SimpleNamespace

from grow import Cut, World, grow
from measure import HERE, files_of, machine, megabytes, nodes_of, run
from operations import SPECIAL, Operations
from repeat import repeat

TIMES = (1, 4, 10)
LIMIT, NOISE_S, NOISE_MIB = 1.6, 0.05, 8
SECONDS, CHANGES = 120, 4                        # of cluster time, and clients that go each second, in a usual cluster
DATED = re.compile(rb"(?m)^\d{4}-\d\d-\d\d ")


class Odd(Operations):
    """Rows that only this table plants."""

    def play_unknown(self, row, second):
        """Lines that no pattern knows, each of another shape."""
        for k in range(row["first"], row["first"] + row["many"]):
            self.at(second * 1000 + k * 997 % 1000, lambda ms, k=k: self.say(
                k % 3, "naming-server", ms, f"WARN plugin {word(k)} of tenant {word(k * 7919 % 26**4)} refused the change of {word(k // 3)}"))

    def play_long(self, row, second):
        """One record of so many bytes."""
        text = '"ip":"10.0.1.21",' * (row["bytes"] // 17)
        self.at(second * 1000, lambda ms: self.say(1, "naming-server", ms, f"WARN cannot handle {{{text}}}"))


def word(k):
    letters = ""
    while True:
        letters += chr(97 + k % 26)
        k //= 26
        if not k:
            return letters


def rows_of(world, kind, many, first=10, last=SECONDS, **more):
    """`many` rows of that kind, spread over the time, each of another host."""
    return [dict(kind=kind, instance=SPECIAL + k, second=first + k * (last - first) // many, **more) for k in range(many)]


def clicks(world, many, hidden):
    """Offlines in the console, half of them of its own node; later online."""
    rows = rows_of(world, "offline", many, last=SECONDS - 30)
    for row in rows:
        owner = world.owner_of(f"{world.http[row['instance']][0]}:8080")
        row.update(online=row["second"] + 20, asked=owner if hidden else (owner + 1) % len(world.nodes))
    return rows


def split(folder, many):
    """Each log but the shortest in `many` rotated files, cut between records."""
    for file in [f for f in folder.rglob("*.log") if f.stat().st_size > 1 << 16]:
        data, at = file.read_bytes(), 0
        access = "access" in file.name
        for k in range(many - 1):
            end = len(data) * (k + 1) // many
            end = data.index(b"\n", end) + 1 if access else DATED.search(data, end).start()
            name = f"access_log.2026-11-23-{k:03}.log" if access else f"{file.name}.2026-11-23.{k}"
            (file.parent / name).write_bytes(data[at:end])
            at = end
        file.write_bytes(data[at:])


# What grows: how many there are usually, the unit, whether memory may grow with it, and what is other than usual at `n` of them.
# `plant` makes the planted rows, `after` changes the logs; with `copies` the logs are so many of a capture, side by side and in a row.
ROWS = {
    "bytes": (120, "s of the same cluster", False, lambda n: dict(seconds=n)),
    "instances": (3000, "", True, lambda n: dict(instances=n, clients=4 * n, seconds=60)),
    "services": (1000, "", True, lambda n: dict(services=n, instances=12_000, seconds=60)),
    "clients": (1000, "new connections", True, lambda n: dict(instances=20000, plant=lambda world: [
        dict(kind="reconnect", client=k, second=10 + k * 100 // n) for k in range(n)])),
    "nodes": (5, "", True, lambda n: dict(nodes=n, seconds=40)),
    "files": (10, "of each log", False, lambda n: dict(after=lambda folder: split(folder, n))),
    "operations with a body": (100, "offlines and as many onlines", True, lambda n: dict(instances=6000, plant=lambda world: clicks(world, n, hidden=False))),
    "operations without a body": (20, "offlines and as many onlines", True, lambda n: dict(instances=6000, plant=lambda world: clicks(world, n, hidden=True))),
    "deployments at once": (10, "copies of a capture, 60 operations each", True, lambda n: dict(copies=(n, 10))),
    "deployments in a row": (20, "rounds of a capture, 60 operations each", True, lambda n: dict(copies=(10, n))),
    "findings": (100, "hosts that die", True, lambda n: dict(instances=6000, plant=lambda world: rows_of(world, "silence", n, last=SECONDS - 45))),
    "unknown shapes": (10_000, "lines", True, lambda n: dict(plant=lambda world: [
        dict(kind="unknown", instance=0, second=10 + k, first=k * n // 100, many=n // 100) for k in range(100)])),
    "length of a line": (5, "MB", False, lambda n: dict(plant=lambda world: [dict(kind="long", instance=0, second=60, bytes=n * 1_000_000)])),
}


def made(cut, folder, seconds=SECONDS, plant=None, after=None, copies=None, **more):
    if copies:
        return repeat(HERE.parents[1] / "fixtures/rolling-deploy", folder, *copies)
    args = SimpleNamespace(**{**dict(seed=3, instances=2000, services=100, clients=8000, nodes=3, busy=0), **more})
    world = World(args, cut)
    planted = plant(world) if plant else []
    for row in planted:
        ip, s = world.http[row["instance"]] if "instance" in row else (world.grpc[row["client"]][0].split("_")[1], world.grpc[row["client"]][1])
        row.update(ip=ip, service=s, owner=world.owner_of(f"{ip}:8080"))
        row.setdefault("asked", 0)
    grow(world, folder, seconds, CHANGES, planted, Odd)
    if after:
        after(folder)


def further(values, noise):
    """What one more costs between four and ten times, divided by what it costs between one and four; None where the last value lies
    no further above the straight line through the first two than `noise` and a tenth of itself."""
    first, middle, last = values
    early, late = max(0, middle - first) / (TIMES[1] - TIMES[0]), (last - middle) / (TIMES[2] - TIMES[1])
    if (late - early) * (TIMES[2] - TIMES[1]) <= noise + last / 10:
        return None
    return late / max(early, noise / (TIMES[1] - TIMES[0]))


def measured(commands, rounds, limit, taken=()):
    """(elapsed s, CPU s, peak MiB) of each command, the least of the rounds and of what was `taken` before; the commands take turns.
    None for one that takes too long, and for those behind it."""
    taken = list(taken) or [(float("inf"),) * 3] * len(commands)
    for _ in range(rounds):
        for place, command in enumerate(commands):
            try:
                taken[place] = tuple(map(min, taken[place], run("1", command, limit)))
            except subprocess.TimeoutExpired:
                return taken[:place] + [None] * (len(commands) - place)
    return taken


def judged(taken, keeps):
    """What is wrong with the figures of a row, and what each further one costs, in words."""
    _, effort, memory = zip(*taken)
    rate, faults = further(effort, NOISE_S), []
    ratio = f"{rate:.1f} times as high" if rate else "constant"
    if rate and rate > LIMIT:
        faults.append(f"the CPU time per added item is {ratio}")
    if (further(memory, NOISE_MIB) or 0) > LIMIT if keeps else memory[2] - memory[0] > NOISE_MIB + memory[0] / 4:
        faults.append(f"memory grows from {memory[0]:.0f} to {memory[2]:.0f} MiB")
    return faults, ratio


def main():
    ap = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    ap.add_argument("--tool", default=str(HERE.parents[1] / ".build/release/nacoscope"))
    ap.add_argument("--only", default="", help="names of rows, with commas between them")
    ap.add_argument("--rounds", type=int, default=3)
    ap.add_argument("--seconds", type=float, default=30, help="how long a run may take")
    args = ap.parse_args()
    only = [name.strip() for name in args.only.split(",") if name.strip()] or list(ROWS)
    if strange := [name for name in only if name not in ROWS]:
        sys.exit(f"no such row: {', '.join(strange)}; there are {', '.join(ROWS)}")
    lines, faults, began = [], [], time.perf_counter()

    def say(text):
        lines.append(text)
        print(text, flush=True)

    say(f"{machine()}. One core, one thread, the minimum of {args.rounds} rounds.\n")
    say("| dimension | sizes | MB | s | CPU s | peak MiB | CPU ratio, largest to smallest | cost per added item |")
    say("|---|---|---:|---:|---:|---:|---:|---:|")
    cut = Cut(HERE / "cut")
    for name in only:
        usual, unit, keeps, more = ROWS[name]
        with tempfile.TemporaryDirectory() as scratch:
            folders = [Path(scratch) / str(times) for times in TIMES]
            for times, folder in zip(TIMES, folders):
                folder.mkdir()
                made(cut, folder, **more(usual * times))
            sizes = [megabytes(files_of(folder)) for folder in folders]
            commands = [[args.tool, "analyze", *nodes_of(folder), "--threads", "1", "--fail-on", "never", "--format", "json", "-q"]
                        for folder in folders]
            taken = measured(commands, args.rounds, args.seconds)
            if None not in taken and judged(taken, keeps)[0]:     # a busy machine, perhaps
                taken = measured(commands, 2 * args.rounds, args.seconds, taken)
        show = lambda column, form: " / ".join(form.format(row[column]) if row else f"> {args.seconds:.0f}" if column < 2 else "" for row in taken)
        if None in taken:
            ratio, whole = "", ""
            faults.append(f"{name}: more than {args.seconds:.0f} s")
        else:
            wrong, ratio = judged(taken, keeps)
            whole = f"{taken[2][1] / taken[0][1]:.1f}"
            faults += [f"{name}: {fault}" for fault in wrong]
        counts = " / ".join(f"{usual * times:,}" for times in TIMES) + (f" {unit}" if unit else "")
        say(f"| {name} | {counts} | {' / '.join(f'{size:.0f}' for size in sizes)} | {show(0, '{:.2f}')} | {show(1, '{:.2f}')} | {show(2, '{:.0f}')} "
            f"| {whole} | {ratio} |")
    say("")
    say("Over the limit: " + "; ".join(faults) + "." if faults else "Time and memory grow at most linearly in every dimension.")
    print(f"\n{time.perf_counter() - began:.0f} s", file=sys.stderr)
    sys.exit(1 if faults else 0)


if __name__ == "__main__":
    main()
