"""Checks properties of the answers on generated logs of healthy clusters and single faults.

The generator simulates Nacos 2.5.1. Its lines and timers are those of the captures.
"""

from functools import partial
from pathlib import Path
from tempfile import TemporaryDirectory

from .. import without
from ..logs import epoch_ms
from ..pager.judge import SEVERE
from ..suite import Context, Options, Result
from ..tally import Tally
from ..tool import Json
from . import renaming
from .cases import Case, cases
from .simulation import Fault, generate

# How far a report may be off in dating a fault.
MARGIN_MS = 15_000
# No peer can confirm the fault of a single node, so a finding of any severity is enough.
SINGLE_NODE_RULES = ("node-restarted", "node-silent", "node-slow", "log-gap", "clock-step")
COUNTS = ("warnings", "missed", "renamed", "more-alarm", "unread")


def score(context: Context, options: Options) -> Result:
    """Options: `seeds`. Each gives one case for each fault and number of nodes."""
    chosen = [
        case
        for seed in options["seeds"]
        for case in cases(seed)
        if any(text in str(case) for text in options.get("only", [""]))
    ]
    total = Tally()
    for case, tally in zip(chosen, context.map(partial(_score_case, context), chosen)):
        total.merge(tally, str(case))
    figures = total.result(counts=COUNTS).figures
    return Result({"cases": len(chosen), **{one: figures[one] for one in COUNTS}}, total.details)


def _score_case(context: Context, case: Case) -> Tally:
    tally = Tally()
    with TemporaryDirectory(prefix="nacoscope-generated-") as temporary:
        directory = Path(temporary)
        fault = generate(case, directory)
        whole = without.analyse(context, directory)
        unread = [shape["shape"] for shape in whole["unmatched"]]
        if len(whole["nodes"]) != case.size:
            unread.append(f"the report has {len(whole['nodes'])} nodes")
        tally.check("unread", not unread, " | ".join(unread))
        if fault:
            problem = f"nothing about {' or '.join(sorted(fault.nodes))}"
            tally.check("missed", _is_noticed(fault, whole), problem)
        else:
            warnings = _warnings(whole)
            tally.check("warnings", not warnings, " | ".join(warnings))
        without.check(tally, "more-alarm", context, directory, whole)
        names = renaming.rename_nodes(case, directory)
        changes = list(renaming.differences(whole, without.analyse(context, directory), names))
        tally.check("renamed", not changes, "\n    ".join(("", *changes)))
    return tally


def _warnings(report: Json) -> list[str]:
    severe = [one for one in report["findings"] + report["incidents"] if one["severity"] in SEVERE]
    titles = [one["title"]["en"] for one in severe + report["disturbances"]]
    return titles + [task["text"]["en"] for task in report["tasks"]]


def _is_noticed(fault: Fault, report: Json) -> bool:
    """Whether a node problem that names a node at fault begins while the fault lasts."""
    entries = [one for one in report["disturbances"] if fault.nodes.intersection(one["nodes"])]
    if len(report["nodes"]) == 1:
        entries += [one for one in report["findings"] if one["rule"] in SINGLE_NODE_RULES]
    begins = (epoch_ms(one["interval"]["from"]) for one in entries if one["interval"]["from"])
    return any(fault.begin - MARGIN_MS <= begin <= fault.end + MARGIN_MS for begin in begins)
