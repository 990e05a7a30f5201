"""Judges whether the answers to an episode notice it, give its cause, and end with it."""

import re

from ..logs import epoch_ms
from ..pager.judge import SEVERE, STANDING_RISKS
from ..tally import Tally
from ..tool import Json
from ..truth.cluster import Truth
from ..truth.episodes import Episode
from ..without import SURE, UNDECIDED_KINDS
from .expected import EXPECTED, UNRELATED_CAUSES

# A report may date something this much before the episode that caused it.
EARLY_MS = 15_000
# A task about an instance is right if a node still listed it this long before.
LISTED_BEFORE_MS = 10_000


def belongs_to(episode: Episode, entry: Json) -> bool:
    """Whether a task, finding, incident or node problem began with the episode or later."""
    begin = entry["since"] if "since" in entry else (entry["interval"] or {}).get("from")
    return begin is not None and epoch_ms(begin) >= episode.begin - EARLY_MS


def check(tally: Tally, truth: Truth, episode: Episode, during: Json, after: Json) -> None:
    expected = EXPECTED[episode.name]
    left = [task for task in _tasks(episode, after) if not _is_due(truth, task, episode.after)]
    titles = _titles(episode, after)
    first = _titles(episode, during) + [task["text"]["en"] for task in _tasks(episode, during)]
    second = titles + [task["text"]["en"] for task in left]
    if expected.cause:
        tally.check("noticed", bool(first), "no task and no warning")
        is_named = _names_cause(episode, first) and _names_cause(episode, second)
        tally.check("named", is_named, " | ".join(first[:3] + second[:2]) or "nothing")
    tally.check("single", len(titles) <= expected.incidents, " | ".join(titles))
    if not expected.is_lasting:
        tally.check("cleared", not left, " | ".join(task["text"]["en"] for task in left))
    problems = {
        (one["kind"], *one["nodes"], "candidates" in one): one
        for one in during["disturbances"] + after["disturbances"]
        if belongs_to(episode, one) and one["verdict"] in SURE
    }
    for one in problems.values():
        tally.check("wrong", _fits(episode, one), f"{one['verdict']}: {one['title']['en']}")


def _titles(episode: Episode, report: Json) -> list[str]:
    severe = (one for one in report["incidents"] if one["severity"] in SEVERE)
    return [one["title"]["en"] for one in severe if belongs_to(episode, one)]


def _tasks(episode: Episode, report: Json) -> list[Json]:
    tasks = (task for task in report["tasks"] if task["kind"] not in STANDING_RISKS)
    return [task for task in tasks if belongs_to(episode, task)]


def _is_due(truth: Truth, task: Json, moment: int) -> bool:
    """Whether a task rightly outlasts the fault: a failed click, or a removal that is not shown."""
    if "click" in task["text"]["en"]:
        return True
    host, moment = f"{(task['subject'] or {}).get('ip')}:", moment - LISTED_BEFORE_MS
    done = [one for one in truth.operations if one.instance.startswith(host) and one.ended < moment]
    return (
        bool(done)
        and done[-1].is_removal
        and truth.is_listed_anywhere(done[-1].service, done[-1].instance, moment)
    )


def _names_cause(episode: Episode, texts: list[str]) -> bool:
    causes = [
        text
        for text in texts
        if re.search(EXPECTED[episode.name].cause, text, re.IGNORECASE)
        and sum(bool(re.search(words, text, re.IGNORECASE)) for words in UNRELATED_CAUSES) < 3
    ]
    if not causes or not episode.nodes:
        return bool(causes)
    return bool(_named(episode.nodes, causes)) and _named(episode.nodes, texts) == episode.nodes


def _named(nodes: frozenset[str], texts: list[str]) -> frozenset[str]:
    return nodes.intersection(re.findall(r"node\d+", " ".join(texts)))


def _fits(episode: Episode, problem: Json) -> bool:
    """Whether a node problem is of a kind that happened, and on nodes that were at fault."""
    kind, blamed = problem["kind"], set(problem["nodes"])
    is_expected = kind in EXPECTED[episode.name].kinds
    is_undecided = kind in UNDECIDED_KINDS or len(problem.get("candidates", [])) in (2, 3)
    if is_expected and not episode.nodes:
        return True
    if kind == "link" or len(blamed) > 1:
        return (is_expected or is_undecided) and bool(blamed & episode.nodes)
    return (is_expected or is_undecided) and blamed <= episode.nodes
