"""Wraps each pasted input of the field cases as a terminal would, and expects the same answer."""

import re
import unicodedata
from collections.abc import Iterator
from functools import partial
from pathlib import Path
from tempfile import TemporaryDirectory

from .field import CASES, Command
from .suite import Context, Options, Result, percent

WIDTHS = (80, 100, 132)
TAB_STOP = 8
# The place of a cited line, which moves down with each row that is added.
LINE_NUMBER = re.compile(r"(?<=\.txt:)\d+|(?<=\.log:)\d+|(?<=line )\d+")


def rows(line: str, width: int) -> Iterator[str]:
    """The rows of a terminal that shows the line."""
    start = column = 0
    for index, character in enumerate(line):
        size = 2 if unicodedata.east_asian_width(character) in "WF" else 1
        if character == "\t":
            size = TAB_STOP - column % TAB_STOP
        if column + size > width:
            yield line[start:index]
            start, column = index, 0
        column += size
    yield line[start:]


def _pastes(root: Path) -> list[Path]:
    """The files directly in `in/` that are no saved answers, and that no terminal has wrapped yet."""
    cases = root / CASES
    files = {*cases.glob("pastes/*/in/*"), *cases.glob("*/*/in/*.txt")}
    return sorted(one for one in files if one.is_file() and "terminal" not in one.parts[-3])


def _answer(context: Context, name: str, text: str) -> tuple[int, str]:
    with TemporaryDirectory(prefix="nacoscope-wrapped-") as temporary:
        folder = Path(temporary, "in")
        folder.mkdir()
        (folder / name).write_bytes(text.encode(errors="surrogateescape"))
        status, stdout, _ = Command(context.tool, folder.parent, [f"in/{name}"]).run("brief")
    return status, " ".join(LINE_NUMBER.sub("N", stdout).split())


def _failures(context: Context, file: Path) -> list[str]:
    text = file.read_bytes().decode(errors="surrogateescape").replace("\r\n", "\n")
    expected = _answer(context, file.name, text)
    failures = []
    for width in WIDTHS:
        wrapped = "\n".join(row for line in text.split("\n") for row in rows(line, width))
        if _answer(context, file.name, wrapped) != expected:
            failures.append(f"{file.relative_to(context.root / CASES)}: differs at {width} columns")
    return failures


def score(context: Context, options: Options) -> Result:
    files = _pastes(context.root)
    failures = context.map(partial(_failures, context), files)
    return Result(
        {"same": percent(failures.count([]), len(files)), "pastes": len(files)},
        [line for lines in failures for line in lines],
    )
