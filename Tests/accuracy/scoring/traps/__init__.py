"""Simulated clusters in which `nacos://` could pass wrongly, or refuse although all is well."""

from contextlib import ExitStack
from functools import partial

from .. import cases
from ..suite import Context, Options, Result
from . import access, answers, members, registry
from .bench import Bench, Trap

# Each case has its own addresses, and sleeps most of the time.
THREADS = 12


def _run(context: Context, trap: Trap) -> None:
    with ExitStack() as resources:
        trap(Bench(context.tool, resources))


def score(context: Context, options: Options) -> Result:
    traps = [*access.TRAPS, *members.TRAPS, *registry.TRAPS, *answers.TRAPS]
    named = {trap.__name__: partial(_run, context, trap) for trap in traps}
    return cases.score(named, options, THREADS)
