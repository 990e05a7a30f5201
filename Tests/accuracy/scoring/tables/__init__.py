"""The tables of `sync` and `heartbeats` are true, and can be read on a terminal."""

from functools import partial

from .. import cases
from ..suite import Context, Options, Result
from . import providers, recordings

RUNS_PER_VERSION = 5


def score(context: Context, options: Options) -> Result:
    """Options: `seed`, `only`."""
    named: dict[str, cases.Check] = {case.__name__: case for case in recordings.CASES}
    for version in providers.VERSIONS:
        for seed in range(options["seed"], options["seed"] + RUNS_PER_VERSION):
            named[f"providers of {version}, seed {seed}"] = partial(providers.check, version, seed)
    return cases.score_checks(named, context, options)
