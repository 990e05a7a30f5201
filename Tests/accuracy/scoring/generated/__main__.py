"""Writes the logs of one case of the suite `generated`."""

import argparse
from datetime import datetime
from pathlib import Path

from .cases import FAULTS, HEALTHY, LOOK_ALIKES, SIZES, Case
from .renaming import rename_nodes
from .simulation import generate
from .world import ZONE


def main() -> None:
    parser = argparse.ArgumentParser(prog="python3 -m Tests.accuracy.scoring.generated", description=__doc__)
    faults = ", ".join((HEALTHY, *FAULTS, *LOOK_ALIKES))
    parser.add_argument(
        "case",
        type=Case.parse,
        metavar="FAULT-NODES-SEED",
        help=f"for example link-5-1. Faults: {faults}. Nodes: {', '.join(map(str, SIZES))}",
    )
    parser.add_argument("directory", type=Path, help="must not exist yet")
    parser.add_argument("--renamed", action="store_true", help="give the nodes their other names")
    arguments = parser.parse_args()
    if arguments.directory.exists():
        parser.error(f"{arguments.directory} exists")
    if fault := generate(arguments.case, arguments.directory):
        begin, end = (datetime.fromtimestamp(ms / 1000, ZONE) for ms in (fault.begin, fault.end))
        print(f"The fault is on {' and '.join(sorted(fault.nodes))}, {begin:%T} to {end:%T}.")
    if arguments.renamed:
        for old, new in rename_nodes(arguments.case, arguments.directory).items():
            print(f"{old} is now {new}.")


if __name__ == "__main__":
    main()
