"""When a change reached a node is recorded once, so every output has the same time for it."""

from collections.abc import Callable, Iterator
from functools import partial
from pathlib import Path
from tempfile import TemporaryDirectory

from .. import cases
from ..suite import Context, Options, Result
from . import recordings, sweep

Case = Callable[[Context, Path], Iterator[str]]


def _run(context: Context, case: Case) -> None:
    with TemporaryDirectory(prefix="nacoscope-deliveries-") as directory:
        problems = list(case(context, Path(directory)))
    cases.require(not problems, "\n    ".join(problems))


def score(context: Context, options: Options) -> Result:
    """Options: `seed`, `only`."""
    named: dict[str, Case] = {case.__name__: case for case in recordings.CASES}
    for trial in sweep.trials(options["seed"]):
        named[str(trial)] = partial(sweep.check, trial)
    runs = {name: partial(_run, context, case) for name, case in named.items()}
    return cases.score(runs, options, context.jobs)
