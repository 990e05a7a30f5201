"""What `status nacos://…` must answer for the recorded clusters, and for the simulated one."""

import json
import threading
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from functools import partial
from pathlib import Path
from typing import NamedTuple

from ..suite import Context, Options, Result, percent
from ..tool import Json
from . import client, mock, replay
from .client import Run
from .server import BALANCER, Network

ONLINE = "10.78.1.11:8080"
# Online in `agree`. In `behind` it is offline, except on node 3.
STALE = "10.78.1.12:8080"
OFFLINE = "10.78.1.13:8080"
UNHEALTHY = "10.78.5.12:8080"
UNKNOWN = "10.78.1.99:8080"
WRONG_PASSWORD = "not-the-password"

# The state `agree`, by namespace, group, service and address.
REGISTRY = {
    ("public", "DEFAULT_GROUP", "orders", ONLINE): "online",
    ("public", "DEFAULT_GROUP", "orders", STALE): "online",
    ("public", "DEFAULT_GROUP", "orders", OFFLINE): "offline",
    ("public", "DEFAULT_GROUP", "stock", STALE): "online",
    ("public", "DEFAULT_GROUP", "web", "10.78.3.11:8080"): "online",
    ("public", "DEFAULT_GROUP", "web", "10.78.3.12:8080"): "online",
    ("public", "DEFAULT_GROUP", "reports", "10.78.5.11:8080"): "unhealthy",
    ("public", "DEFAULT_GROUP", "reports", UNHEALTHY): "unhealthy",
    ("public", "PAY", "ledger", "10.78.4.11:9000"): "online",
    ("test", "DEFAULT_GROUP", "orders", "10.78.2.11:8080"): "online",
}


class Check(NamedTuple):
    name: str
    has_passed: bool
    run: Run


class Scenario:
    """Runs the program against one replayed cluster, and stores everything that it printed."""

    def __init__(self, tool: Path, cluster: replay.Cluster) -> None:
        self.tool = tool
        self.cluster = cluster
        self.password: str | None = cluster.password
        self.runs: list[Run] = []

    def host(self, number: int) -> str:
        return self.cluster.network.host(number)

    def status(self, state: str, *words: str, entry: int = 1) -> Run:
        self.cluster.state = state
        login = None
        if self.cluster.has_login and self.password:
            login = replay.USERNAME, self.password
        self.runs.append(client.status(self.tool, self.host(entry), *words, login=login))
        return self.runs[-1]

    def expect_offline(self, state: str, address: str, *words: str, entry: int = 1) -> Run:
        question = address, "--service", "orders", "--expect", "offline"
        return self.status(state, *question, *words, entry=entry)

    def list_all(self) -> tuple[Run, list[Json]]:
        run = self.status("agree", "--all", "--format", "json")
        return run, json.loads(run.stdout)["instances"] if run.stdout.startswith("{") else []


def _listing(scenario: Scenario) -> Iterator[Check]:
    cluster = scenario.cluster
    run, rows = scenario.list_all()
    states = {
        (row["namespace"], row["group"], row["service"], row["address"]): [
            cell["state"] for cell in row["nodes"].values()
        ]
        for row in rows
    }
    expected = {key: [state] * 3 for key, state in REGISTRY.items()}
    yield Check("every instance has its state on three nodes", states == expected, run)
    yield Check("a list takes at most 40 requests", bool(rows) and len(cluster.requests) <= 40, run)

    cluster.extra_services = 1200
    run, rows = scenario.list_all()
    services = {(row["namespace"], row["service"]) for row in rows}
    recorded = {(namespace, service) for namespace, _, service, _ in REGISTRY}
    # Both namespaces get the extra services.
    is_complete = len(services) == len(recorded) + 2 * cluster.extra_services
    yield Check("no page of a long list is missed", is_complete, run)
    cluster.extra_services = 0

    run = scenario.status("behind", entry=BALANCER)
    is_shown = run.status == 1 and STALE in run.stdout and scenario.host(3) in run.stdout
    yield Check("a disagreement and its node are shown through a load balancer", is_shown, run)


def _expectations(scenario: Scenario) -> Iterator[Check]:
    run = scenario.expect_offline("agree", OFFLINE)
    yield Check("an instance that is offline on every node passes", run.status == 0, run)
    run = scenario.expect_offline("agree", ONLINE)
    yield Check("an online instance does not pass as offline", run.status == 1, run)
    run = scenario.expect_offline("agree", UNKNOWN)
    yield Check("an unknown address gives no verdict", run.status == 2, run)
    run = scenario.status("agree", ONLINE, "--expect", "online")
    yield Check("--expect online passes", run.status == 0, run)
    run = scenario.status("agree", UNHEALTHY, "--expect", "online")
    yield Check("--expect online fails for an unhealthy instance", run.status == 1, run)
    for entry, way in ((1, "a node"), (BALANCER, "the load balancer")):
        run = scenario.expect_offline("behind", STALE, entry=entry)
        is_named = run.status == 1 and scenario.host(3) in run.output
        yield Check(f"the node that still lists it is named, through {way}", is_named, run)
    run = scenario.expect_offline("offline", STALE)
    is_named = run.status == 0 and "stock" in run.output
    yield Check("another service with that address is named", is_named, run)
    run = scenario.status("offline", STALE, "--expect", "offline")
    yield Check("without --service, the other service counts", run.status == 1, run)


def _waiting(scenario: Scenario) -> Iterator[Check]:
    catch_up = threading.Timer(4, setattr, (scenario.cluster, "state", "offline"))
    catch_up.start()
    run = scenario.expect_offline("behind", STALE, "--timeout", "40s")
    catch_up.cancel()
    yield Check("--timeout waits for the last node", run.status == 0 and 4 < run.seconds < 12, run)
    run = scenario.expect_offline("offline", STALE, "--timeout", "40s", "--settle", "4s")
    yield Check("--settle waits", run.status == 0 and 4 < run.seconds < 12, run)


def _failing_members(scenario: Scenario) -> Iterator[Check]:
    cluster = scenario.cluster
    run = scenario.expect_offline("node-down", STALE)
    is_named = run.status == 2 and scenario.host(replay.STOPPED_NODE) in run.output
    yield Check("a member that is down is named", is_named, run)

    cluster.hanging = {3}
    run = scenario.expect_offline("offline", STALE)
    is_in_time = run.status == 2 and run.seconds < 20
    yield Check("a member that hangs ends the check within 20 s", is_in_time, run)
    cluster.hanging = set()

    with closing(Network()) as unreachable:
        cluster.member_prefix = unreachable.prefix
        run = scenario.expect_offline("offline", STALE, entry=BALANCER)
    is_named = run.status == 2 and unreachable.prefix in run.output
    yield Check("unreachable members give no pass", is_named, run)
    cluster.member_prefix = cluster.network.prefix


def _logins(scenario: Scenario) -> Iterator[Check]:
    cluster = scenario.cluster
    if not cluster.has_login:
        return
    scenario.password = None
    run = scenario.expect_offline("offline", STALE)
    is_named = run.status == 2 and "NACOS_PASSWORD" in run.output
    yield Check("without a login, the variables are named", is_named, run)

    scenario.password, earlier = WRONG_PASSWORD, len(cluster.requests)
    run = scenario.expect_offline("offline", STALE, "--timeout", "10s")
    attempts = sum(request.method == "POST" for request in cluster.requests[earlier:])
    is_limited = run.status == 2 and 0 < attempts <= 3
    yield Check("a wrong password is tried at most three times", is_limited, run)
    scenario.password = cluster.password

    texts = [one.output for one in scenario.runs] + [one.target for one in cluster.requests]
    secrets = WRONG_PASSWORD, replay.TOKEN, "password="
    has_leaked = any(secret in text for secret in secrets for text in texts)
    yield Check("no secret is printed or put into a URL", attempts > 0 and not has_leaked, run)


def _requests(scenario: Scenario) -> Iterator[Check]:
    cluster = scenario.cluster
    unwanted = [
        f"{request.method} {request.target}"
        for request in cluster.requests
        if request.method != "GET" and not request.target.endswith("/login")
    ] + cluster.unrecorded
    name = ", not ".join(["only recorded, read-only requests are sent", *unwanted[:2]])
    yield Check(name, bool(cluster.requests) and not unwanted, scenario.runs[-1])


def _check_recording(context: Context, version: str) -> list[Check]:
    # `_listing` counts requests from the start, and the last two review all earlier runs.
    steps = _listing, _expectations, _waiting, _failing_members, _logins, _requests
    with closing(Network()) as network:
        scenario = Scenario(context.tool, replay.Cluster(network, context.root, version))
        return [check for step in steps for check in step(scenario)]


def _check_mock(context: Context, version: str) -> list[Check]:
    """The simulated cluster must lead to the same verdicts as the recording of its version."""
    with closing(Network()) as network:
        cluster = mock.Cluster(network, version, version, version)
        question = f"{mock.EXAMPLE_IP}:8080", "--service", "orders", "--expect", "offline"
        cluster.put_example()
        agreeing = client.status(context.tool, network.host(1), *question)
        cluster.put_example(stale_node=3)
        stale = client.status(context.tool, network.host(1), *question)
    is_named = stale.status == 1 and network.host(3) in stale.output
    return [
        Check("mock: an offline on every node passes", agreeing.status == 0, agreeing),
        Check("mock: the node that still lists it is named", is_named, stale),
    ]


def score(context: Context, options: Options) -> Result:
    versions = replay.versions(context.root)
    result = Result()
    # The checks mostly wait, and each cluster has its own addresses.
    with ThreadPoolExecutor(max(len(versions), 1)) as pool:
        recorded = list(pool.map(partial(_check_recording, context), versions))
        simulated = list(pool.map(partial(_check_mock, context), versions))
    for measure, groups in (("passed", recorded), ("mock-passed", simulated)):
        verdicts = [check.has_passed for checks in groups for check in checks]
        result.figures[measure] = percent(sum(verdicts), len(verdicts))
        result.details += [
            f"{version}: {name}: status {run.status}, {run.seconds:.0f} s: {run.output[:160]!r}"
            for version, checks in zip(versions, groups)
            for name, has_passed, run in checks
            if not has_passed
        ]
    result.figures["checks"] = sum(map(len, recorded))
    return result
