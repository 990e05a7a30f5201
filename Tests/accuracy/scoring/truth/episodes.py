"""The episodes of a capture: maintenance and faults that follow each other."""

from typing import NamedTuple

from .capture import Capture

MARGIN_MS = 2000


class Episode(NamedTuple):
    name: str
    # The nodes at fault.
    nodes: frozenset[str]
    begin: int
    # Just before the cause went away.
    during: int
    # Just before the next episode, or the end of the logs.
    after: int


def episodes(capture: Capture) -> list[Episode]:
    rows = [row for row in capture.rows if "episode" in row]
    ends = {row["episode_end"]: row["t"] for row in capture.rows if "episode_end" in row}
    following = [row["t"] for row in rows[1:]] + [capture.end]
    return [
        Episode(
            row["episode"],
            frozenset(row["nodes"]),
            row["t"],
            ends[row["episode"]] - MARGIN_MS,
            next_begin - MARGIN_MS,
        )
        for row, next_begin in zip(rows, following)
    ]
