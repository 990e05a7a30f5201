"""Runs the commands whose answer begins with a verdict."""

from pathlib import Path
from typing import NamedTuple

from . import tool
from .suite import Context

TEXT_OPTIONS = {
    "analyze": ("--brief",),
    "sync": ("--format", "txt"),
    "heartbeats": ("--format", "txt"),
}
COMMANDS = tuple(TEXT_OPTIONS)


class Answer(NamedTuple):
    command: str
    status: int
    # Without stderr, so that a caveat counts only if it is part of the answer.
    text: str

    @property
    def has_tick(self) -> bool:
        return self.text.lstrip().startswith("✓")


def ask(
    context: Context, command: str, *arguments: str | Path, stdin: bytes | None = None
) -> Answer:
    """The answer as English text."""
    options = (*TEXT_OPTIONS[command], "--lang", "en", "--threads", "1")
    done = tool.run(context, command, *arguments, *options, statuses=(0, 1, 2), stdin=stdin)
    return Answer(command, done.returncode, done.stdout.decode())
