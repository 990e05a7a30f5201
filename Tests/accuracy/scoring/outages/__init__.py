"""Scores whether the alarm is raised while a fault leaves a service without instances.

Only the minutes around such a fault are replayed, in steps of which one ends at the deadline.
"""

from itertools import groupby
from pathlib import Path
from tempfile import TemporaryDirectory

from .. import messages, tool
from ..episodes import UNTIMED_FILES
from ..growing import GrowingLogs
from ..habits.runs import runs_of
from ..suite import Context, Options, Result
from ..tally import Tally, over_captures
from ..truth.capture import Capture
from ..truth.episodes import episodes
from .judge import Judge
from .periods import EmptyList, describe, empty_lists, first_sizes, has_provider

# How long `follow` has been running when a fault begins.
LEAD_IN_MS = 60_000


def score(context: Context, options: Options) -> Result:
    """Options: `captures`, `step`, the seconds of log time between two reports, and:

    episodes  names of episodes that are replayed although they empty no service
    stopped   captures of habits without a fault, in which owners stop their services
    """
    total = over_captures(context, options, _score_faults)
    stopped = over_captures(context, {**options, "captures": options["stopped"]}, _score_stops)
    total.merge(stopped, "stopped")
    result = total.result(("alarmed", "exits", "kept-open", "final", "brief", "quiet"))
    result.figures |= {
        "outages": total.checked["outages"],
        "periods": total.checked["alarmed"],
        "stops": total.checked["quiet"],
    }
    return result


def _score_faults(context: Context, options: Options, directory: Path) -> Tally:
    capture, tally = Capture(directory), Tally()
    periods = [one for one in empty_lists(capture) if has_provider(capture, one.service, one.deadline)]
    sizes = first_sizes(capture) if periods else {}
    shown = [one for one in periods if sizes.get(one.service, capture.end) <= one.deadline]
    begins: list[int] = [capture.start, *(row["t"] for row in capture.rows if "episode" in row)]

    def fault_begin(period: EmptyList) -> int:
        return max(one for one in begins if one <= period.begin)

    for begin, group in groupby(periods, fault_begin):
        own = list(group)
        due = [one for one in own if one in shown]
        last = max(one.end for one in own)
        end = next((one for one in begins if one > last), capture.end)
        judge = _replay(context, options, tally, capture, begin, (due or own)[0].deadline, end)
        if due:
            tally.check("outages", True)
        for period in due:
            judge.check_alarm(begin, period)
        for period in own:
            judge.check_not_healed(begin, period)
    if any(row.get("episode") in options["episodes"] for row in capture.rows):
        for one in episodes(capture):
            if one.name in options["episodes"]:
                _replay(context, options, tally, capture, one.begin, one.begin, one.after)
    if shown:
        _check_exits(context, tally, capture, shown)
    return tally


def _replay(
    context: Context,
    options: Options,
    tally: Tally,
    capture: Capture,
    fault_begin: int,
    step_end: int,
    end: int,
) -> Judge:
    """Replays a fault so that a step ends at `step_end`, and checks what holds for any message."""
    begin = fault_begin - LEAD_IN_MS
    begin += (step_end - begin) % (1000 * options["step"])
    output = messages.play_timed(context, capture, options["step"], begin, UNTIMED_FILES, end=end)
    judge = Judge(tally, capture, output)
    judge.check_ends()
    judge.check_lengths()
    return judge


def _check_exits(context: Context, tally: Tally, capture: Capture, periods: list[EmptyList]) -> None:
    """Of the periods that begin in one second, the first stands for all."""
    with TemporaryDirectory(prefix="nacoscope-outages-") as copy:
        logs = GrowingLogs(capture, Path(copy), UNTIMED_FILES)
        for _, group in groupby(periods, lambda one: one.begin // 1000):
            period = next(group)
            logs.advance(period.deadline)
            arguments = ("analyze", copy, "--threads", "1", "--fail-on", "critical", "--ignore-healed")
            status = tool.run(context, *arguments, statuses=(0, 1, 2)).returncode
            tally.check("exits", status == 1, f"{describe(capture, period)}; exit status {status}")


def _score_stops(context: Context, options: Options, directory: Path) -> Tally:
    capture, tally = Capture(directory), Tally()
    # In a calm run the lists were right, so an empty one is what the owner wanted.
    calm = {
        service
        for service, run in runs_of(capture).items()
        if run.is_calm and not run.has_refusal and not run.undoes_a_removal
    }
    output = messages.play_timed(context, capture, options["step"], omitted_files=UNTIMED_FILES)
    judge = Judge(tally, capture, output)
    judge.check_lengths()
    first = {one.service: one for one in reversed(empty_lists(capture)) if one.service in calm}
    for period in sorted(first.values()):
        judge.check_quiet(period)
    return tally
