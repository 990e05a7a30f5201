"""Laws that every answer obeys, whichever command gives it and whichever logs it has.

Each measure counts violations, and `MEASURE-checked` counts the answers that were judged.
"""

from collections.abc import Callable
from pathlib import Path
from random import Random

from ..suite import Context, Options, Result
from ..tally import Tally, over_captures
from ..truth.cluster import Truth
from . import changes, claims, holes, searches
from .trial import Trial

LAWS: dict[str, Callable[[Trial, Random], None]] = {
    "tick": claims.check_tick,
    "blind": claims.check_blind,
    "filter": claims.check_filter,
    "over": claims.check_over,
    "slowest": claims.check_slowest,
    "late": changes.check_late,
    "back": changes.check_back,
    "invented": searches.check_invented,
    "hole": holes.check_hole,
    "hidden": holes.check_hidden,
}
MEASURES = (*LAWS, "invented-searches", "invented-exports")


def score(context: Context, options: Options) -> Result:
    """Options: `captures`, and `laws` to check only some."""
    total = over_captures(context, options, _score_capture)
    result = total.result(counts=MEASURES)
    result.figures |= {f"{measure}-checked": total.checked[measure] for measure in MEASURES}
    return result


def _score_capture(context: Context, options: Options, directory: Path) -> Tally:
    trial = Trial(context, Truth(directory))
    for name, check in LAWS.items():
        if name in options.get("laws", LAWS):
            check(trial, Random(f"{name} {trial.truth.name}"))
    return trial.tally
