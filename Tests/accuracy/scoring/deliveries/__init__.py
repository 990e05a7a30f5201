"""When a change reached a node is recorded once, so every output has the same time for it."""

from functools import partial

from .. import cases
from ..suite import Context, Options, Result
from . import recordings, sweep


def score(context: Context, options: Options) -> Result:
    """Options: `seed`, `only`."""
    named: dict[str, cases.Check] = {case.__name__: case for case in recordings.CASES}
    for trial in sweep.trials(options["seed"]):
        named[str(trial)] = partial(sweep.check, trial)
    return cases.score_checks(named, context, options)
