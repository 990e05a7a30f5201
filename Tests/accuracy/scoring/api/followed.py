"""Serves each recorded fault of five nodes to `follow`, between two stretches of calm."""

import json
import re
import tarfile
from collections.abc import Iterator
from contextlib import closing
from functools import partial
from pathlib import Path, PurePosixPath
from typing import NamedTuple

from .. import cases, headlines
from ..headlines import BEGINNINGS, Headline
from ..suite import Context, Options, Result
from ..tool import Json
from . import derived, replay
from .client import Follower
from .server import PORT, Network

VERSION = "3.0.3"
ARCHIVE = replay.RECORDINGS / f"{VERSION}-answers.tar.xz"
VERSION_NOTICE = f"Nacos {VERSION} has known bugs"
SIZE = 5
CALM = "calm"
SERVICE_PATH = f"{derived.V3}/ns/service"
INSTANCES_PATH = f"{derived.V3}/ns/instance/list"
NO_SUCH_SERVICE = {"code": 21008, "message": "service not exist"}

START_TIMEOUT_SECONDS = 60
CALM_SECONDS = 10
# `follow` waits 30 s before a fault of the members counts.
FAULT_SECONDS = 50
# How long further messages are awaited once nothing is open.
QUIET_SECONDS = 8


class Expected(NamedTuple):
    at_fault: set[int]
    # The rule that a message must have, and its severity, if any.
    rule: str = ""
    severity: str = ""
    # The most time from the return of calm to the end of the incident.
    end_seconds: int = 120


# The expectations are model-labelled.
EXPECTED = {
    # `follow` waits until the connections of the dead nodes have expired.
    "majority_down": Expected({2, 4, 5}, "majority-lost", "CRITICAL", end_seconds=240),
    "zones_split": Expected({3, 4}, "split"),
    "one_way": Expected({4}),
    "packet_loss": Expected({5}),
    "two_faults": Expected({1}),
}

# The patterns below apply to titles in which each member has become `<N>`.
NODES = r"<\d>(?:(?:, | and |, and )<\d>)*"
# These blame a connection, which is right if either side is at fault.
CONNECTION = re.compile(
    rf"{NODES} (?:cannot|could not) (?:reach|connect to) (?:each other|{NODES})|between {NODES}"
)
# An instance's listing may name any node.
INSTANCE = re.compile(r"\d+\.\d+\.\d+\.\d+")


def score(context: Context, options: Options) -> Result:
    states = _states(context.root)
    faults = {name: partial(_case, context, states, name) for name in states if name != CALM}
    return cases.score(faults, options, threads=len(faults))


def _states(root: Path) -> dict[str, list[Json]]:
    with tarfile.open(root / ARCHIVE) as archive:
        return {
            PurePosixPath(member.name).stem: [json.loads(line) for line in file]
            for member in archive
            if (file := archive.extractfile(member))
        }


def _single_services(rows: list[Json], others: list[Json]) -> Iterator[Json]:
    """The answers about each service alone, which were recorded only within the lists.

    `follow` may also ask a node for a service that only the rows in `others` have.
    """
    by_node = {row["node"]: [one for one in rows if one["node"] == row["node"]] for row in rows}
    # `services` reads one node's rows, and each row is a whole list.
    known = {service[:3] for row in (*rows, *others) for service in derived.services([row])}
    for node, own in by_node.items():
        listed = {service[:3]: service.instances for service in derived.services(own)}
        for key in known:
            query = dict(zip(("namespaceId", "groupName", "serviceName"), key))
            asked = {"node": node, "method": "GET", "path": SERVICE_PATH, "query": query}
            if key not in listed:
                yield asked | {"status": 400, "body": json.dumps(NO_SUCH_SERVICE)}
                continue
            clusters = sorted({one["clusterName"] for one in listed[key]})
            yield asked | _success({"clusterMap": {name: {} for name in clusters}})
            for name in clusters:
                hosts = [one for one in listed[key] if one["clusterName"] == name]
                cluster = {"path": INSTANCES_PATH, "query": {**query, "clusterName": name}}
                yield asked | cluster | _success(hosts)


def _success(data: Json | list[Json]) -> Json:
    return {"status": 200, "body": json.dumps({"code": 0, "message": "success", "data": data})}


def _case(context: Context, states: dict[str, list[Json]], name: str) -> None:
    with closing(Network()) as network:
        cluster = replay.Cluster(network, context.root, VERSION, size=SIZE)
        for state, other in ((CALM, name), (name, CALM)):
            rows = states[state]
            cluster.add_state(state, [*rows, *_single_services(rows, states[other])])
        cluster.enter(CALM)
        login = {"NACOS_USERNAME": replay.USERNAME, "NACOS_PASSWORD": cluster.password}
        words = f"nacos://{network.host(1)}:{PORT}", "--interval", "1s"
        with closing(Follower(context.tool, *words, variables=login)) as follower:
            messages = _play(cluster, follower, name)
    problems = [f"no recording for {one}" for one in sorted(set(cluster.unrecorded))[:3]]
    problems += _problems(EXPECTED[name], messages, network.prefix)
    cases.require(not problems, "\n    ".join(["; ".join(problems), *(m.line for m in messages)]))


def _play(cluster: replay.Cluster, follower: Follower, fault: str) -> list[Headline]:
    def messages() -> list[Headline]:
        found = headlines.parse(follower.output.rpartition("\n")[0])
        return [one for one in found if not one.title.startswith(VERSION_NOTICE)]

    def has_asked_all() -> bool:
        return {request.node for request in cluster.requests} == set(cluster.nodes)

    def is_closed() -> bool:
        labels = [one.label for one in messages()]
        return labels.count("new") <= labels.count("healed") + labels.count("taken back")

    def stay(seconds: int) -> None:
        count = len(cluster.requests)
        follower.wait_until(lambda: False, seconds)
        cases.require(len(cluster.requests) > count, "follow stopped polling", follower.output)

    has_started = follower.wait_until(has_asked_all, START_TIMEOUT_SECONDS)
    cases.require(has_started, "follow did not ask every node", follower.output)
    stay(CALM_SECONDS)
    cases.require(not messages(), "a message before the fault", follower.output)
    cluster.enter(fault)
    stay(FAULT_SECONDS)
    cluster.enter(CALM)
    # An incident can also begin when the calm returns.
    stay(QUIET_SECONDS)
    if messages() and follower.wait_until(is_closed, EXPECTED[fault].end_seconds):
        stay(QUIET_SECONDS)
    return messages()


def _problems(expected: Expected, messages: list[Headline], prefix: str) -> Iterator[str]:
    labels = [one.label for one in messages]
    begun = sum(label in BEGINNINGS for label in labels)
    ended = labels.count("healed") + labels.count("over")
    if begun > 1:
        yield f"{begun} incidents"
    if ended != begun:
        yield f"{begun} began and {ended} ended"
    elif labels and labels[-1] not in ("healed", "over"):
        yield "a message after the end"
    if "taken back" in labels:
        yield "an incident was taken back"

    member = re.compile(rf"{re.escape(prefix)}(\d)\b(?::{PORT})?")
    titles = [member.sub(r"<\1>", one.title) for one in messages]
    if well := {node for title in titles for node in _blamed(title, expected.at_fault)}:
        yield f"blames nodes that were well: {sorted(well)}"
    is_named = any(
        one.rule == expected.rule
        and expected.severity in ("", one.severity)
        and (one.rule != "split" or _subject(title) == expected.at_fault)
        for one, title in zip(messages, titles)
    )
    if expected.rule and not is_named:
        yield f"not named as {expected.severity} {expected.rule}".replace("  ", " ")


def _blamed(title: str, at_fault: set[int]) -> set[int]:
    """The nodes that were well and that a title has as its subject."""
    # What follows the semicolon is the harm.
    statement = title.partition(";")[0]
    if INSTANCE.search(statement):
        return set()
    if match := CONNECTION.search(statement):
        ends = _numbers(match[0])
        return set() if ends & at_fault else ends
    return _subject(statement) - at_fault


def _subject(title: str) -> set[int]:
    """The first list of nodes in a title."""
    match = re.search(NODES, title)
    return _numbers(match[0]) if match else set()


def _numbers(text: str) -> set[int]:
    return {int(digit) for digit in re.findall(r"<(\d)>", text)}
