"""Scores nacoscope as a pager: does it wake somebody soon when users are hurt, and never otherwise?

The logs of the servers are analysed as they were at regular moments. A moment is calm if there was
no trouble (see troubles.py) in the minute before it.
"""

import tempfile
from functools import partial
from pathlib import Path

from .. import tool
from ..growing import GrowingLogs
from ..suite import Context, Options, Result
from ..tally import Tally
from ..truth.capture import Capture
from ..truth.cluster import Truth
from .judge import COUNTS, Judge

FIRST_MOMENT_MS = 30_000

# The parts of reports that are judged, by moment.
Answers = dict[int, tool.Json]


def score(context: Context, options: Options) -> Result:
    """Options: `captures`, and `every-seconds`, the time between two analyses."""
    captures, total = context.selected(options), Tally()
    # Recordings differ much in length, so each job analyses a share of the moments of each.
    shares = [(capture, job) for capture in captures for job in range(context.jobs)]
    answers: dict[Path, Answers] = {capture: {} for capture in captures}
    analyse = partial(_analyse, context, options["every-seconds"] * 1000)
    for (capture, _), share in zip(shares, context.map(analyse, shares)):
        answers[capture] |= share
    for capture in captures:
        truth = Truth(capture)
        judge = Judge(truth)
        for moment, answer in sorted(answers[capture].items()):
            judge.check_moment(moment, answer)
        judge.check_last_report(answers[capture][truth.end])
        total.merge(judge.tally, "/".join(capture.parts[-3:]))
        total.check("captures", True)
    result = total.result(percentages=("quiet", "paged"), counts=COUNTS)
    wake_ups = ("false-tasks", "lingering", "false-pages")
    result.figures["needless"] = sum(total.checked[one] - total.right[one] for one in wake_ups)
    return result


def _analyse(context: Context, every_ms: int, share: tuple[Path, int]) -> Answers:
    capture, answers = Capture(share[0]), Answers()
    moments = [*range(capture.start + FIRST_MOMENT_MS, capture.end - 1000, every_ms), capture.end]
    with tempfile.TemporaryDirectory(prefix="nacoscope-pager-") as directory:
        logs = GrowingLogs(capture, Path(directory))
        for moment in moments[share[1] :: context.jobs]:
            logs.advance(moment)
            report = tool.report(
                context, "analyze", directory, "--threads", "1", statuses=(0, 1, 2)
            )
            keys = ("incidents", "tasks", *(["findings"] if moment == capture.end else []))
            answers[moment] = {key: report[key] for key in keys}
    return answers
