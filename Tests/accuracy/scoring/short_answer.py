"""Scores the short answer: does it name what hurt users, and does it begin with that?

The kinds of harm are:

lag      a node listed an instance as healthy for 15 s after another had applied its removal
stale    an application kept an instance for 15 s after every node had dropped it
ignored  a removal was answered with ok, and every node still listed the instance 15 s later
return   every node listed a removed instance again, although nobody had put it online
calls    five or more calls of one consumer failed
"""

import re
from collections import Counter
from collections.abc import Iterator
from pathlib import Path
from typing import NamedTuple

from . import tool
from .suite import Context, Options, Result
from .tally import Tally, over_captures
from .truth.cluster import Operation, Truth
from .truth.lists import Lists

HARMFUL_MS = 15_000
HARMFUL_CALLS = 5
LEAD_CHARACTERS = 300
# Of several services with the same harm, the answer need not name more.
ENOUGH_SERVICES = 3
TASK_WORDS = 60
HEALTHY_SCENARIOS = ("prod-healthy", "good-deploy")
PLACEHOLDER = re.compile(r"\bHOST\b|\bPORT\b|[=<]IP\b")


class Harm(NamedTuple):
    kind: str
    service: str
    # The lagging node or the consumer, if the harm is limited to one.
    where: str = ""


def score(context: Context, options: Options) -> Result:
    """Options: `captures`."""
    return over_captures(context, options, _score_capture).result(
        percentages=("named", "leads"), counts=("noise", "placeholders", "long-tasks")
    )


def _score_capture(context: Context, options: Options, directory: Path) -> Tally:
    truth = Truth(directory)
    answer = tool.cached_report(context, "analyze", *truth.sources(), "--brief", statuses=(0, 1, 2))
    return check_answer(truth, answer)


def check_answer(truth: Truth, answer: tool.Json) -> Tally:
    tally, harms = Tally(), _harms(truth)
    summary, tasks = answer.get("summary") or "", answer.get("tasks", [])
    texts = [summary] + [entry["text"] for entry in tasks + answer.get("causes", [])]

    def is_named(harm: Harm) -> bool:
        return any(_mentions(text, harm.service) and _mentions(text, harm.where) for text in texts)

    alike: Counter[tuple[str, str]] = Counter()
    for harm in sorted(harms, key=is_named, reverse=True):
        alike[harm.kind, harm.where] += 1
        if alike[harm.kind, harm.where] <= ENOUGH_SERVICES:
            tally.check("named", is_named(harm), " ".join(harm))
    if harms:
        services = {harm.service for harm in harms} | {
            one.service
            for one in truth.operations
            if truth.lags(one) or one.is_removal and truth.returns(one)
        }
        lead = summary[:LEAD_CHARACTERS]
        tally.check("leads", any(_mentions(lead, one) for one in services), lead or "no summary")
    elif truth.scenario["scenario"] in HEALTHY_SCENARIOS:
        tally.check("noise", not tasks, tasks[0]["text"] if tasks else "")
    for text in texts:
        tally.check("placeholders", not PLACEHOLDER.search(text), text)
    tally.check("long-tasks", True)
    for text in long_tasks(answer):
        tally.check("long-tasks", False, text)
    return tally


def long_tasks(answer: tool.Json) -> list[str]:
    """The tasks of a short answer that have too many words, without their commands."""
    return [one["text"] for one in answer.get("tasks", []) if len(one["text"].split()) > TASK_WORDS]


def _mentions(text: str, name: str) -> bool:
    return not name or re.search(rf"(?<![\w-]){re.escape(name)}(?![\w-])", text) is not None


def _harms(truth: Truth) -> list[Harm]:
    lists = Lists(truth)
    harms: list[Harm] = []
    for operation in truth.operations:
        if operation.is_removal and not operation.has_failed:
            harms += _harms_of_removal(truth, lists, operation)
    failed = Counter(
        row["call"]
        for row in truth.rows
        if "call" in row and row["status"] != 200 and row["t"] > truth.start
    )
    for consumer, count in failed.items():
        if count >= HARMFUL_CALLS:
            harms.append(Harm("calls", truth.scenario["apps"][consumer]["calls"], consumer))
    return list(dict.fromkeys(harms))


def _harms_of_removal(truth: Truth, lists: Lists, operation: Operation) -> Iterator[Harm]:
    service, superseded = operation.service, truth.superseded_at(operation)

    def keeps(holder: str, until: int) -> bool:
        return bool(lists.steady(holder, service, operation.instance, operation.ended, until))

    applied = [one.seen for one in truth.effects(operation).values() if one.state == "applied"]
    if applied and (until := min(applied) + HARMFUL_MS) < superseded:
        for node in lists.answering(min(applied)):
            if node in lists.answering(until) and keeps(node, until):
                yield Harm("lag", service, node)
        if len(applied) == len(truth.nodes) and (until := max(applied) + HARMFUL_MS) < truth.end:
            for consumer in lists.consumers(service):
                if consumer.startswith("app-") and keeps(consumer, until):
                    yield Harm("stale", service, consumer)
    until = operation.ended + HARMFUL_MS
    if operation.reply.endswith("ok") and until < superseded:
        if all(keeps(node, until) for node in lists.answering(until)):
            yield Harm("ignored", service)
    if len(truth.returns(operation)) == len(truth.nodes):
        yield Harm("return", service)
