"""Asks what to do during each fault of a capture, and checks the advice against the truth."""

import re
from collections.abc import Iterator
from itertools import combinations
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import NamedTuple

from . import messages, printed, tool
from .episodes import UNTIMED_FILES
from .growing import GrowingLogs
from .suite import Context, Options, Result
from .tally import Tally, over_captures
from .truth.cluster import Truth
from .truth.faults import VISIBLE_LINK_FAULT_MS, Fault

BEFORE_END_MS = 2000

_STOP_NODES = re.compile(r"(?:For now,|, then) stop (node\d+(?:(?:, | and )node\d+)*)")
_STOP_PROVIDERS = "For now, stop an ephemeral provider"
_STOP = re.compile(r"can be stopped now|\bstop \S+ (?:\(\S+\) )?in an orderly way")
_STOP_LISTED = re.compile(r"can be stopped now, in an orderly way")
_KEEP = re.compile(r"\b[Kk]eep (?:it|[\d.:]+(?: \(\S+\))?) running|Do not stop it")
_KEPT_BY_PLAN = re.compile(r"running until the repair: (.*?)\. A removal")
_RULE_OF_NODES = re.compile(r"\[(?:raft-[a-z-]+|port-closed|cut-off|member-flapping),")
_STEP_FOR_INSTANCE = re.compile(r"Next step: (?:check it in the console|repeat|take|keep)")


class Demand(NamedTuple):
    """What the answer must say, or must not, so many seconds into an episode."""

    episode: str
    seconds: int
    says: str = ""
    lacks: str = "(?!)"


# On this cluster, advice was carried out and its effect recorded.
DEMANDS = {
    "3.3.2/stopgaps": (
        Demand(
            "stop_providers_behind", 68,
            says=r"keep this persistent provider running until the repair: 10\.78\.60\.2:3307",
        ),
        Demand("stop_cut_node", 53, says=r"stop node3\b"),
        Demand("cut_while_down", 120, says="no majority", lacks=r"[Ss]top node\d"),
        Demand("wrong_identity", 167, says="identity", lacks=r"For now, wait|node2 is cut off"),
    ),
}


def score(context: Context, options: Options) -> Result:
    """Options: `captures`, and `every-fault`; if that is false, only the moments of `DEMANDS` are asked."""
    total = over_captures(context, options, _score_capture)
    result = total.result(percentages=("demands",), counts=("contradictions", "unsafe", "order"))
    result.figures["answers"] = total.checked["contradictions"]
    result.figures["stops"] = total.checked["unsafe"]
    return result


def score_messages(context: Context, options: Options) -> Result:
    """Checks that the advice of `follow` belongs to its title. Options: `capture`, and `step` in seconds."""
    output = messages.play_timed(context, Truth(context.capture(options["capture"])), options["step"])
    tally = Tally()
    for text in printed.texts(output):
        title, _, details = text.partition("\n")
        if _RULE_OF_NODES.search(title):
            tally.check("foreign", not _STEP_FOR_INSTANCE.search(details), text)
        tally.check("unnamed", not re.search(r"\b1 instance (stale|missing)", text), text)
    result = tally.result(counts=("foreign", "unnamed"))
    del result.figures["captures"]
    result.figures["about-nodes"] = tally.checked["foreign"]
    return result


def _score_capture(context: Context, options: Options, directory: Path) -> Tally:
    truth, total = Truth(directory), Tally()
    begins = {row["episode"]: row["t"] for row in truth.rows if "episode" in row}
    demands = {begins[one.episode] + 1000 * one.seconds: one for one in DEMANDS.get(truth.name, ())}
    with TemporaryDirectory(prefix="nacoscope-plans-") as copy:
        logs = GrowingLogs(truth, Path(copy), UNTIMED_FILES)
        moments = _moments(truth) if options.get("every-fault", True) else ()
        for moment in sorted({*moments, *demands}):
            logs.advance(moment)
            tally, cluster = Tally(), _Cluster(truth, moment)
            text = _answer(context, copy)
            report = tool.report(context, "analyze", copy, statuses=(0, 1, 2))
            _check_plan(tally, cluster, text, report["tasks"])
            for address in cluster.last_removed():
                _check_decision(tally, cluster, address, _answer(context, copy, "--about", address))
            if demand := demands.get(moment):
                is_met = re.search(demand.says, text) and not re.search(demand.lacks, text)
                tally.check("demands", bool(is_met), f"{demand.episode}: {text}")
            total.merge(tally, str(moment))
    return total


def _moments(truth: Truth) -> Iterator[int]:
    """The middle and the end of each fault, in whole seconds so that its links share them."""
    for fault in truth.faults:
        if fault.end - fault.begin >= VISIBLE_LINK_FAULT_MS and fault.begin >= truth.start:
            for moment in ((fault.begin + fault.end) // 2, fault.end - BEFORE_END_MS):
                yield moment // 1000 * 1000


def _answer(context: Context, *arguments: str) -> str:
    done = tool.run(context, "analyze", *arguments, "--format", "txt", statuses=(0, 1, 2))
    return " ".join(done.stdout.decode().split())


class _Cluster:
    """What was true at one moment."""

    def __init__(self, truth: Truth, moment: int):
        self._truth, self._moment = truth, moment
        self._faults = [one for one in truth.faults if one.begin <= moment < one.end]

    def _of_kind(self, *kinds: str) -> list[Fault]:
        return [one for one in self._faults if one.kind in kinds]

    def _running(self) -> set[str]:
        away = (one.nodes for one in self._of_kind("kill", "pause"))
        return set(self._truth.running_nodes(self._moment)).difference(*away)

    def has_majority(self, without: set[str]) -> bool:
        running, cuts = self._running() - without, {one.nodes for one in self._of_kind("cut")}
        return any(
            2 * sum(frozenset({leader, node}) not in cuts for node in running) > len(self._truth.nodes)
            for leader in running
        )

    def is_persistent(self, address: str) -> bool:
        return any(
            f"{row.get('instance')}:".startswith(f"{address}:") and row.get("ephemeral") == "false"
            for row in self._truth.actions
        )

    def carries_removals(self) -> bool:
        """Whether the removal of an ephemeral instance can travel between all running nodes."""
        cuts = {one.nodes for one in self._of_kind("cut")}
        return cuts.isdisjoint(map(frozenset, combinations(self._running(), 2)))

    def last_removed(self) -> list[str]:
        """The last two instances that somebody tried to take away during these faults."""
        begin = min((one.begin for one in self._faults), default=self._moment)
        removals = (one for one in self._truth.operations if one.is_removal)
        addresses = (one.instance for one in removals if begin <= one.ended < self._moment)
        return list(dict.fromkeys(addresses))[-2:]


def _check_plan(tally: Tally, cluster: _Cluster, text: str, tasks: list[tool.Json]) -> None:
    def hosts(step: re.Pattern[str]) -> set[str]:
        subjects = (task["subject"] or {} for task in tasks if step.search(task["text"]["en"]))
        return {subject["ip"] for subject in subjects if subject.get("ip")}

    stopped = hosts(_STOP)
    kept = hosts(_KEEP).union(re.findall(r"\d+(?:\.\d+){3}", " ".join(_KEPT_BY_PLAN.findall(text))))
    if _STOP_PROVIDERS in text:
        stopped |= {host for host in kept if not cluster.is_persistent(host)}
        tally.check("unsafe", cluster.carries_removals(), f"a removal would not arrive: {text}")
    for host in hosts(_STOP_LISTED):
        _check_stop(tally, cluster, host)
    for step in _STOP_NODES.finditer(text):
        nodes = set(re.findall(r"node\d+", step[1]))
        is_safe = cluster.has_majority(without=nodes) or not cluster.has_majority(without=set())
        tally.check("unsafe", is_safe, f"the majority would be lost: {step[0]}")
        later_test = re.search(r"\bnc -vz ", text[step.end() :])
        tally.check("order", not later_test, f"a port is tested after: {step[0]}")
        stopped |= nodes
    kept.update(re.findall(r"(?:[Ss]tart|[Kk]eep|Bring back) (node\d+)\b(?! again)", text))
    tally.check("contradictions", not stopped & kept, f"{sorted(stopped & kept)}: {text}")


def _check_decision(tally: Tally, cluster: _Cluster, address: str, text: str) -> None:
    says_stop = bool(_STOP.search(text)) or _STOP_PROVIDERS in text
    says_keep = bool(_KEEP.search(text) or _KEPT_BY_PLAN.search(text))
    tally.check("contradictions", not (says_stop and says_keep), f"{address}: {text}")
    if _STOP_LISTED.search(text):
        _check_stop(tally, cluster, address)


def _check_stop(tally: Tally, cluster: _Cluster, address: str) -> None:
    arrives = cluster.carries_removals() and not cluster.is_persistent(address)
    tally.check("unsafe", arrives, f"the removal of {address} would not arrive")
