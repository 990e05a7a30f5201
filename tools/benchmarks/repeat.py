#!/usr/bin/env python3
"""Grows logs from a capture: the same things happen to other services, side by side and one round after the other.

    repeat.py fixtures/rolling-deploy OUT --width 20 --rounds 100

Each copy has services, client addresses and connections of its own. A record that names none of these is of the node itself, and
stands once in each round. fixtures/rolling-deploy has six operations in a copy, one in 16 KB; grow.py plants one row in
1.3 MB. The same arguments give the same bytes. Needs python3 only.
"""
import argparse, gzip, re, shutil
from datetime import datetime, timedelta
from pathlib import Path

# How records begin, where their stamps stand, and how these are written.
DATED = re.compile(r"(?m)^(?=\d{4}-\d\d-\d\d \d)"), re.compile(r"^\d{4}-\d\d-\d\d \d\d:\d\d:\d\d"), "%Y-%m-%d %H:%M:%S"
ACCESS = re.compile(r"(?m)^"), re.compile(r"\d\d/\w{3}/\d{4}(?::\d\d){3}"), "%d/%b/%Y:%H:%M:%S"
SERVICE = r"(?:(?<=name=')|(?<=@@)|(?<=%40%40)|(?<=serviceName=))[a-z][\w-]*"
NAMED = re.compile(rf"(?P<service>{SERVICE})|(?P<epoch>(?<!\d)1[6-9]\d{{11}}(?!\d))|(?P<ip>(?<![\d.])10(?:\.\d+){{3}})")
PAUSE = timedelta(seconds=2)


def read(file):
    """The records of a log, each with its time and with the stamp cut out: (time, before, behind); and the form of the stamp."""
    data = file.read_bytes()
    text = (gzip.decompress(data) if file.suffix == ".gz" else data).decode("latin-1")
    begin, stamp, form = ACCESS if "access" in file.name else DATED
    found = ((record, stamp.search(record)) for record in begin.split(text))
    return [(datetime.strptime(at[0], form), record[:at.start()], record[at.end():]) for record, at in found if at], form


def renamed(text, copy, later, members):
    """The text as copy number `copy` writes it, `later` ms after the capture."""
    def other(found):
        if found["service"]:
            return f"{found[0]}-c{copy}"
        if found["epoch"]:
            return str(int(found[0]) + later)
        if found[0] in members:
            return found[0]
        _, second, third, fourth = found[0].split(".")
        return f"{11 + copy // 256 % 100}.{second}.{(int(third) + copy) % 256}.{fourth}"
    return NAMED.sub(other, text)


def repeat(capture, out, width, rounds):
    confs = sorted(capture.glob("*/conf/cluster.conf"))
    members = {ip for conf in confs for ip in re.findall(r"(?m)^[\d.]+", conf.read_text())}
    logs = {file: read(file) for conf in confs for file in sorted(conf.parents[1].rglob("*.log*"))}
    times = [record[0] for records, _ in logs.values() for record in records]
    period = max(times) - min(times) + PAUSE
    for conf in confs:
        shutil.copytree(conf.parent, out / conf.parent.relative_to(capture), dirs_exist_ok=True)
    # The rotated files of a log become one.
    targets = {}
    for file, (records, form) in logs.items():
        name = "access_log.log" if "access" in file.name else file.name.split(".log")[0] + ".log"
        targets.setdefault((out / file.parent.relative_to(capture) / name, form), []).extend(records)
    for (target, form), records in targets.items():
        target.parent.mkdir(parents=True, exist_ok=True)
        with target.open("w", encoding="latin-1", newline="") as log:
            for turn in range(rounds):
                later = int((period * turn).total_seconds() * 1000)
                for time, before, behind in records:
                    text = before + (time + period * turn).strftime(form) + behind
                    copies = [renamed(text, turn * width + k, later, members) for k in range(width)]
                    log.writelines(dict.fromkeys(copies))


if __name__ == "__main__":
    ap = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    ap.add_argument("capture", type=Path, help="a folder of nodes, each with conf/cluster.conf")
    ap.add_argument("out", type=Path)
    ap.add_argument("--width", type=int, default=20, help="copies side by side")
    ap.add_argument("--rounds", type=int, default=10)
    args = ap.parse_args()
    repeat(args.capture, args.out, args.width, args.rounds)
