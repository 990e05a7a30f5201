"""Runs suites, and prints their table."""

import os
import sys
import time
import traceback
from concurrent.futures import ProcessPoolExecutor
from dataclasses import dataclass, replace
from multiprocessing import get_context
from typing import NamedTuple

from .archives import CaptureError
from .registry import SCORERS
from .suite import Context, Result
from .thresholds import Suite
from .tool import ToolError

# Of a failed suite, without -v.
MAX_DETAILS = 30


class Row(NamedTuple):
    suite: str
    measure: str
    value: str
    limit: str
    result: str


@dataclass(frozen=True)
class Outcome:
    suite: Suite
    # None if the scorer could not finish.
    figures: dict[str, float | None] | None
    details: list[str]
    seconds: float
    cpu_seconds: float

    def rows(self, include_unlimited: bool = False) -> list[Row]:
        name = self.suite.name
        if self.figures is None:
            return [Row(name, "(could not finish)", "-", "-", "FAILED")]
        rows = []
        for limit in self.suite.limits:
            figure = self.figures.get(limit.measure)
            result = "ok" if limit.holds(figure) else "FAILED"
            rows.append(Row(name, limit.measure, _format(figure), str(limit), result))
        if include_unlimited:
            limited = {limit.measure for limit in self.suite.limits}
            for measure, figure in self.figures.items():
                if measure not in limited:
                    rows.append(Row(name, measure, _format(figure), "-", "-"))
        return rows

    @property
    def has_failed(self) -> bool:
        return any(row.result == "FAILED" for row in self.rows())


def _format(figure: float | None) -> str:
    return "no data" if figure is None else f"{round(figure, 2):g}"


def _cpu_seconds() -> float:
    times = os.times()
    return times.user + times.system + times.children_user + times.children_system


def _run_suite(context: Context, suite: Suite) -> Outcome:
    began, cpu_before = time.monotonic(), _cpu_seconds()
    figures = None
    try:
        result: Result = SCORERS[suite.scorer](context, suite.options)
        figures, details = result.figures, result.details
    except (CaptureError, ToolError) as error:
        details = [str(error)]
    except Exception:
        details = [traceback.format_exc().rstrip()]
    seconds = time.monotonic() - began
    if sys.stderr.isatty():
        print(f"{suite.name}: {seconds:.0f} s", file=sys.stderr, flush=True)
    return Outcome(suite, figures, details, seconds, _cpu_seconds() - cpu_before)


def run(context: Context, suites: list[Suite]) -> list[Outcome]:
    """The outcomes, in the order of `suites`."""
    # These use all cores, so they run one after the other.
    outcomes = {s.name: _run_suite(context, s) for s in suites if not s.is_timing_sensitive}
    # These have deadlines, and run last. Those that mostly wait all start at once, and the others
    # get a core each.
    timed = [suite for suite in suites if suite.is_timing_sensitive]
    waiting_count = sum(suite.mostly_waits for suite in timed)
    # Not `fork`, which is unsafe once the other pool has started its threads.
    spawn = get_context("spawn")
    with (
        ProcessPoolExecutor(context.jobs, spawn) as cores,
        ProcessPoolExecutor(max(waiting_count, 1), spawn) as waiting,
    ):
        one_core = replace(context, jobs=1)
        futures = [
            (waiting if suite.mostly_waits else cores).submit(_run_suite, one_core, suite)
            for suite in timed
        ]
        outcomes |= {future.result().suite.name: future.result() for future in futures}
    return [outcomes[suite.name] for suite in suites]


def print_report(outcomes: list[Outcome], verbose: bool) -> None:
    for outcome in outcomes:
        if outcome.details and (verbose or outcome.has_failed):
            shown = outcome.details if verbose else outcome.details[:MAX_DETAILS]
            print(f"== {outcome.suite.name}", *shown, sep="\n")
            if len(shown) < len(outcome.details):
                print(f"... and {len(outcome.details) - len(shown)} more; -v prints all")
            print()

    table = [("suite", "measure", "value", "limit", "result", "seconds")]
    for outcome in outcomes:
        seconds = f"{outcome.seconds:.1f} (CPU {outcome.cpu_seconds:.1f})"
        table += [(*row, "" if i else seconds) for i, row in enumerate(outcome.rows(verbose))]
    widths = [max(map(len, column)) for column in zip(*table)]
    for line in table:
        cells = (f"{cell:{side}{width}}" for cell, side, width in zip(line, "<<><<<", widths))
        print("  ".join(cells).rstrip())

    results = [row.result for outcome in outcomes for row in outcome.rows()]
    # The end of the output must say what failed, because that is all that some CI services show.
    for row in (row for outcome in outcomes for row in outcome.rows() if row.result == "FAILED"):
        print(f"\nFAILED: {row.suite} {row.measure} is {row.value}, limit {row.limit}", end="")
    print(f"\n{results.count('ok')} passed, {results.count('FAILED')} failed")
