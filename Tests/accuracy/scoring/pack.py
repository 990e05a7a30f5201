"""Stores captures as archives: python3 -m Tests.accuracy.scoring.pack SET VERSION/NAME…"""

import argparse
from pathlib import Path

from . import archives


def main() -> None:
    parser = argparse.ArgumentParser(prog="python3 -m Tests.accuracy.scoring.pack")
    parser.add_argument("set", help="the folder in Tests/accuracy/captures")
    parser.add_argument("directories", nargs="+", type=Path, metavar="VERSION/NAME")
    arguments = parser.parse_args()
    root = Path(__file__).resolve().parents[3]
    for directory in arguments.directories:
        try:
            archive = archives.pack(root, arguments.set, directory.resolve())
        except archives.CaptureError as error:
            parser.error(str(error))
        print(f"{archive.relative_to(root)}: {archive.stat().st_size} bytes")


if __name__ == "__main__":
    main()
