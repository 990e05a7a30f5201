"""Checks the causes of generated faults that resemble others, with all logs and with only some."""

import re
from functools import partial
from pathlib import Path
from tempfile import TemporaryDirectory

from .. import verdicts, without
from ..suite import Context, Options, Result
from ..tally import Tally
from ..tool import Json
from .cases import LOOK_ALIKES, Case, look_alikes
from .pods import UnstablePods
from .simulation import generate


def score(context: Context, options: Options) -> Result:
    """Options: `seeds`, and `logs`, the beginnings of the file names for a second run."""
    chosen = [case for seed in options["seeds"] for case in look_alikes(seed)]
    tallies = context.map(partial(_score_case, context, options), chosen)
    total = Tally()
    for case, tally in zip(chosen, tallies, strict=True):
        total.merge(tally, str(case))
    figures = total.result(percentages=("named",), counts=("wrong",)).figures
    del figures["captures"]
    return Result({"cases": len(chosen), **figures}, total.details)


def _score_case(context: Context, options: Options, case: Case) -> Tally:
    tally, cause = Tally(), LOOK_ALIKES[case.fault][1]
    with TemporaryDirectory(prefix="nacoscope-generated-") as temporary:
        directory = Path(temporary)
        # Pods that keep restarting give the syncs whose times tell the links apart.
        fault = generate(case, directory, partial(UnstablePods, judged={}))
        whole = without.analyse(context, directory)
        part = without.analyse(context, directory, without.other_files(directory, options["logs"]))
        is_gap = (
            fault is not None and len(fault.nodes) == case.size
            and _longest_push_ms(directory) < (fault.end - fault.begin) / 2
            and "No line of the logs" in verdicts.ask(context, "analyze", directory).text
        )
    named = {(one.get("cause"), frozenset(one["nodes"])) for one in whole["disturbances"]}
    titles = " | ".join(one["title"]["en"] for one in whole["disturbances"])
    # If all nodes stood still and no line shows that, their silence can only be called a gap.
    is_named = fault is not None and named == (set() if is_gap else {(cause, fault.nodes)})
    tally.check("named", is_named, titles or "nothing")
    for logs, report in (("all logs", whole), ("some logs", part)):
        wrong = [one["title"]["en"] for one in report["disturbances"] if _is_wrong(one, cause)]
        tally.check("wrong", not wrong, f"with {logs}: {' | '.join(wrong)}")
    return tally


def _longest_push_ms(directory: Path) -> int:
    texts = (log.read_text() for log in directory.glob("*/naming-push.log"))
    return max((int(ms) for text in texts for ms in re.findall(r"all delay time (\d+)ms", text)), default=0)


def _is_wrong(problem: Json, cause: str) -> bool:
    if problem["verdict"] not in without.SURE or problem["kind"] in without.UNDECIDED_KINDS:
        return False
    return cause not in without.possible_causes(problem)
