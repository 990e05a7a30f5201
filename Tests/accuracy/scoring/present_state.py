"""Scores `status` and the short answer in the middle of an incident.

Moments are drawn 2 to 90 s after an instance was removed or stopped, up to half of them while a
node still listed it. The program gets the logs up to that moment. States that change within 2.5 s
of it, and nodes that do not answer, are not judged.
"""

import random
import re
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import NamedTuple

from . import tool
from .logs import files_under, read_log, write_unless_empty
from .suite import Context, Options, Result
from .tally import Tally, over_captures
from .truth.cluster import PROVIDER_STOPS, Operation, Truth
from .truth.lists import EDGE_MS, Lists

DELAYS_SECONDS = (2, 5, 9, 14, 20, 30, 45, 60, 90)
# A node that lists a removed instance for this long needs a task.
STALE_MS = 12_000
# `--expect offline` should pass once nobody has listed the instance for this long.
SETTLED_MS = 5000
# Clients are stopped during the last seconds of a capture.
SHUTDOWN_MS = 13_000
IS_LISTED = {"online": True, "unhealthy": True, "offline": False, "gone": False, "hidden": False}
INSTANCE_IP = re.compile(r'(?:[?&]ip=|"ip":"|\}, (?:\d{13}_)?)(\d+\.\d+\.\d+\.\d+)')
ANSWER_STATUSES = (0, 1, 2)


class Moment(NamedTuple):
    operation: Operation
    time: int


def score(context: Context, options: Options) -> Result:
    """Options: `captures`, `moments` per capture, `seed`, and `servers-only`."""
    return over_captures(context, options, _score_capture).result(
        percentages=("go", "known", "right", "held"), counts=("false-green", "false-go")
    )


def _score_capture(context: Context, options: Options, directory: Path) -> Tally:
    truth, tally = Truth(directory), Tally()
    lists, servers_only = Lists(truth), options.get("servers-only", False)
    logs = [
        (source.name, file.relative_to(directory), read_log(file))
        for source in truth.sources(servers_only)
        for file in files_under(source)
    ]
    generator = random.Random(f"{options['seed']} {truth.name}")
    for moment in _draw_moments(lists, generator, options["moments"]):
        with TemporaryDirectory(prefix="nacoscope-moment-") as temporary:
            copy = Path(temporary)
            for source, path, log in logs:
                write_unless_empty(copy / path, log.until(truth.local_time(source, moment.time)))
            operation = moment.operation
            label = (
                f"at {moment.time}, {(moment.time - operation.ended) // 1000} s after "
                f"{operation.kind} ({operation.status}) in {operation.service}"
            )
            tally.merge(Snapshot(context, lists, moment, copy, servers_only).check(), label)
    return tally


def _draw_moments(lists: Lists, generator: random.Random, count: int) -> list[Moment]:
    truth = lists.truth
    operations = [one for one in truth.operations if one.is_removal]
    operations += [
        Operation.from_row(r, truth) for r in truth.actions if r["op"] in ("app-stop", "app-down")
    ]
    moments = []
    for operation in operations:
        superseded = truth.superseded_at(operation, (*PROVIDER_STOPS, "app-start"))
        for seconds in DELAYS_SECONDS:
            time = operation.ended + 1000 * seconds + generator.randrange(1000)
            if time + EDGE_MS < min(superseded, truth.end - SHUTDOWN_MS):
                moments.append(Moment(operation, time))
    generator.shuffle(moments)
    stale = [moment for moment in moments if _is_stale(lists, moment)][: count // 2]
    return stale + [moment for moment in moments if moment not in stale][: count - len(stale)]


def _is_stale(lists: Lists, moment: Moment) -> bool:
    operation, time = moment
    return time - operation.ended >= STALE_MS and any(
        lists.steady(node, operation.service, operation.instance, time - STALE_MS, time + EDGE_MS)
        for node in lists.answering(time)
    )


def _named_ips(logs: Path, service: str) -> set[str]:
    """The IPs that a request, a registration, a removal or a list names with the service."""
    name = re.compile(rf"(?:=|%40|@|'){re.escape(service)}[&' ]")
    return {
        ip
        for file in files_under(logs)
        for line in file.read_text(encoding="utf-8", errors="replace").splitlines()
        if service in line and name.search(line)
        for ip in INSTANCE_IP.findall(line)
    }


class Snapshot:
    """The logs as they were at one moment, and the questions that are asked about them."""

    def __init__(
        self, context: Context, lists: Lists, moment: Moment, logs: Path, servers_only: bool
    ):
        self.context, self.lists, self.moment, self.logs = context, lists, moment, logs
        self.service, self.instance = moment.operation.service, moment.operation.instance
        self.nodes = lists.answering(moment.time)
        self.consumers = [] if servers_only else lists.consumers(self.service)
        # Logs that begin after the registrations cannot know an instance that no line names.
        self.named_ips = _named_ips(logs, self.service) if lists.truth.begins_late else None

    def check(self) -> Tally:
        tally = Tally()
        self._check_tasks(tally)
        self._check_expectation(tally)
        self._check_states(tally)
        return tally

    def _is_named(self, instance: str) -> bool:
        return self.named_ips is None or instance.split(":")[0] in self.named_ips

    def _is_listed(self, holder: str, instance: str, for_ms: int = EDGE_MS) -> bool | None:
        time = self.moment.time
        return self.lists.steady(holder, self.service, instance, time - for_ms, time + EDGE_MS)

    def _check_tasks(self, tally: Tally) -> None:
        operation, is_named = self.moment.operation, self._is_named(self.instance)
        left_no_trace = (
            self.named_ips is not None
            and operation.has_failed
            and (operation.status == 0 or not is_named)
        )
        if _is_stale(self.lists, self.moment) and not left_no_trace:
            subject = [self.instance] if is_named else ["--service", self.service]
            answer = tool.report(
                self.context, "analyze", self.logs, *subject, "--brief", statuses=ANSWER_STATUSES
            )
            tally.check("false-green", bool(answer.get("tasks")), self.instance)

    def _check_expectation(self, tally: Tally) -> None:
        def passes() -> bool:
            arguments = (self.instance, "--service", self.service, "--expect", "offline")
            done = tool.run(self.context, "status", self.logs, *arguments, statuses=ANSWER_STATUSES)
            return done.returncode == 0

        holders = self.nodes + self.consumers
        is_gone = all(self._is_listed(one, self.instance, SETTLED_MS) is False for one in holders)
        if any(self._is_listed(holder, self.instance) for holder in holders):
            tally.check("false-go", not passes(), self.instance)
        elif is_gone and self.nodes == self.lists.truth.nodes and self._is_named(self.instance):
            tally.check("go", passes(), self.instance)

    def _check_states(self, tally: Tally) -> None:
        answer = tool.report(
            self.context, "status", self.logs, "--service", self.service, statuses=ANSWER_STATUSES
        )
        rows = {row["address"]: row for row in answer.get("instances", [])}
        holders = [("nodes", one) for one in self.nodes] + [
            ("consumers", one) for one in self.consumers
        ]
        for instance in self.lists.instances(self.service, self.moment.time):
            row = rows.get(instance) or rows.get(instance.split(":")[0], {})
            for part, holder in holders:
                real = self._is_listed(holder, instance)
                claim = IS_LISTED.get(row.get(part, {}).get(holder, {}).get("state"))
                if real is None or (claim is None and not self._is_named(instance)):
                    continue
                problem = f"{instance} on {holder}: listed is {real}, reported {claim}"
                if part == "consumers":
                    tally.check("held", claim == real, problem)
                    continue
                tally.check("known", claim is not None, problem)
                if claim is not None:
                    tally.check("right", claim == real, problem)
