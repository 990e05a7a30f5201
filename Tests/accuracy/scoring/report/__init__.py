"""Scores the JSON report of `analyze` on the logs of the nodes."""

from pathlib import Path

from .. import conditions, tool
from ..suite import Context, Options, Result
from ..tally import Tally, over_captures
from ..truth.cluster import Truth
from .findings import check_findings
from .nodes import check_clocks, check_disturbances
from .operations import check_operations
from .reader import Report
from .states import check_open, check_timelines


def score(context: Context, options: Options) -> Result:
    """Options: `captures`, and `conditions` (see conditions.py)."""
    return over_captures(context, options, _score_capture).result(
        percentages=(
            *("requests", "subjects", "effects", "evaluable", "causes", "decided"),
            *("clocks", "findings", "roots", "open", "drawn", "drawn-right"),
        ),
        counts=("false", "wrong-subjects", "alarms", "invented", "open-wrong", "unknown"),
        medians=("width", "clock-width"),
    )


def _score_capture(context: Context, options: Options, capture: Path) -> Tally:
    with conditions.applied(capture, options.get("conditions", [])) as directory:
        truth = Truth(directory)
        nodes = [f"{node.name}={node}" for node in truth.sources(servers_only=True)]
        answer = tool.report(context, "analyze", *nodes, "--fail-on", "never", statuses=(0, 2))
    return check_report(truth, answer)


def check_report(truth: Truth, answer: tool.Json) -> Tally:
    tally, report = Tally(), Report(answer, truth)
    # Having none of these is an answer too, so every report counts as checked.
    for measure in ("false", "alarms", "invented", "open-wrong", "unknown"):
        tally.check(measure, True)
    for shape in report.entries("unmatched"):
        tally.check("unknown", False, f"{shape['log']} {shape['shape'][:150]}")
    check_clocks(tally, truth, report)
    check_operations(tally, truth, report)
    check_findings(tally, truth, report)
    check_disturbances(tally, truth, report)
    check_open(tally, truth, report)
    check_timelines(tally, truth, report)
    return tally
