"""Scores the answers to maintenance, and to faults that are partial, overlap or lie outside Nacos.

The logs of the servers are analysed as they were just before the cause of each episode went away,
and again just before the next episode.
"""

from pathlib import Path
from tempfile import TemporaryDirectory

from .. import tool, without
from ..growing import GrowingLogs
from ..suite import Context, Options, Result
from ..tally import Tally, over_captures
from ..tool import Json
from ..truth.cluster import Truth
from ..truth.episodes import episodes
from . import causes, clock, removals, restarts

# The JVM's own lines have no time, so they cannot be added when they were written.
UNTIMED_FILES = ("start.out",)


def score(context: Context, options: Options) -> Result:
    """Options: `captures`, and `logs`, the beginnings of the only file names to give."""
    total = over_captures(context, options, _score_capture)
    result = total.result(
        percentages=("noticed", "named", "single", "cleared", "clock-found", "restarts"),
        counts=("wrong", "clock-false", "false-removals"),
    )
    result.figures["episodes"] = total.checked["single"]
    return result


def _score_capture(context: Context, options: Options, directory: Path) -> Tally:
    truth, total = Truth(directory), Tally()
    refuted: set[removals.Claim] = set()
    with TemporaryDirectory(prefix="nacoscope-episodes-") as copy:
        left_out = without.other_files(directory, options.get("logs", [""]))
        logs = GrowingLogs(truth, Path(copy), (*UNTIMED_FILES, *left_out))

        def report_at(moment: int) -> Json:
            logs.advance(moment)
            return tool.report(context, "analyze", copy, "--threads", "1", statuses=(0, 1, 2))

        for episode in episodes(truth):
            tally = Tally()
            during, after = report_at(episode.during), report_at(episode.after)
            causes.check(tally, truth, episode, during, after)
            restarts.check(tally, truth, episode, after)
            if episode.name == "clock_step":
                clock.check(tally, episode, during, after)
            removals.check(tally, truth, during, episode.during, refuted)
            removals.check(tally, truth, after, episode.after, refuted)
            total.merge(tally, episode.name)
    return total
