"""A part of the logs must not show a wrong listing that polling refutes, nor move a right clock.

A certain row of 10 s or more is false if the truth contradicts at least half of it. `kept` counts
those of which the truth confirms more than half, so that silence does not pass.
"""

import re
from collections.abc import Iterator
from pathlib import Path
from tempfile import TemporaryDirectory

from .. import tool
from ..harm import SHORTEST_S
from ..logs import epoch_ms
from ..suite import Context, Options, Result
from ..tally import Tally, over_captures
from ..tool import Json
from ..truth.cluster import Truth
from ..truth.listings import Period, Place, judged_periods
from ..without import zone_ms
from .cuts import Part, parts_of

ZONE, ZONE_MS = "Asia/Shanghai", 8 * 3_600_000
MOVED_S = 3
SERVER_STAMP = re.compile(r"\d{4}-\d\d-\d\d \d\d:\d\d:\d\d")


def score(context: Context, options: Options) -> Result:
    """Options: `captures`. Only those whose nodes have right clocks in the usual zone are judged."""
    total = over_captures(context, options, _score_capture)
    result = total.result(counts=("false", "moved"))
    result.figures |= {"parts": total.checked["false"], "kept": total.right["kept"]}
    return result


def _score_capture(context: Context, options: Options, directory: Path) -> Tally:
    truth, tally = Truth(directory), Tally()
    if set(truth.scenario["zone"].values()) != {ZONE} or truth.clock_offsets_ms or truth.clock_steps:
        return tally
    judged = judged_periods(truth)
    for part in parts_of(truth):
        report = _analyse(context, part)
        false = []
        for row, mechanism in _rows(report):
            overlaps = [(one.kind, one.overlap(row.begin, row.end)) for one in judged.get(row.place, [])]
            confirmed = sum(seconds for kind, seconds in overlaps if kind == row.kind)
            contradicted = sum(seconds for kind, seconds in overlaps if kind != row.kind)
            tally.check("kept", 2 * confirmed > row.seconds)
            if 2 * contradicted >= row.seconds:
                false.append(f"{row} ({mechanism})")
        problem = f"{part.name}: {len(false)} such as {false[0]}" if false else ""
        tally.check("false", not false, problem)
        moved_s = _largest_move_s(report)
        tally.check("moved", moved_s <= MOVED_S, f"{part.name}: a line is moved by {moved_s} s")
    return tally


def _analyse(context: Context, part: Part) -> Json:
    with TemporaryDirectory(prefix="nacoscope-parts-") as copy:
        part.write(Path(copy))
        nodes = sorted(Path(copy).iterdir())
        return tool.report(context, *nodes, "--threads", "1", statuses=(0, 1, 2))


def _rows(report: Json) -> Iterator[tuple[Period, str]]:
    """The certain rows that polling can judge, in true seconds, with their mechanisms."""
    # A part may not show its time zone.
    shift_ms = zone_ms(report) - ZONE_MS
    for entry in report["wrongListings"]:
        subject, mechanism = entry["subject"], entry["mechanism"]
        times = (entry[end] or report["span"][end] for end in ("from", "to"))
        begin, end = ((epoch_ms(time) + shift_ms) // 1000 for time in times)
        is_polled = subject["namespace"] in ("public", None) and mechanism != "request-failed"
        if entry["certain"] and is_polled and end - begin >= SHORTEST_S:
            place = Place(subject["service"], subject["ip"] or "", entry["node"])
            yield Period(begin, end, place, entry["kind"]), mechanism


def _largest_move_s(report: Json) -> int:
    """How far the time that the report gives to a cited line is from the one written in it."""
    offset_ms = zone_ms(report)
    moves = (
        (epoch_ms(line["at"]) + offset_ms) // 1000 - epoch_ms(stamp[0] + "Z") // 1000
        for line in report["evidence"].values()
        if line["at"] and (stamp := SERVER_STAMP.match(line["written"] or ""))
    )
    return max(map(abs, moves), default=0)
