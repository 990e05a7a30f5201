"""Writes the logs of a case. The same case always gives the same bytes."""

from collections.abc import Callable
from pathlib import Path
from random import Random
from typing import NamedTuple

from .cases import FAULTS, HEALTHY, Case
from .cluster import Cluster
from .workload import Workload
from .world import GRPC_PORT, HTTP_PORT, RAFT_PORT, START_MS, Node, Process, World

FAULT_BEGINS_MS = (70_000, 100_000)
FAULT_LASTS_MS = (45_000, 80_000)
# The logs end while the fault lasts, soon after it, or after the last copy of a client has expired.
LOGS_END_AFTER_FAULT_MS = (-2000, 60_000, 220_000)
HEALTHY_LOGS_MS = 360_000


class Fault(NamedTuple):
    nodes: frozenset[str]
    begin: int
    end: int


def generate(
    case: Case, directory: Path, start_workload: Callable[[Cluster], object] = Workload
) -> Fault | None:
    random = Random(str(case))
    world = World(case.size, random)
    cluster = Cluster(world)
    start_workload(cluster)
    fault, logs_end = None, START_MS + HEALTHY_LOGS_MS
    if case.fault != HEALTHY:
        nodes = random.sample(world.nodes, FAULTS[case.fault][0])
        begin = START_MS + random.randrange(*FAULT_BEGINS_MS)
        end = begin + random.randrange(*FAULT_LASTS_MS)
        # The logs of a single node cannot show a fault before it is over.
        endings = LOGS_END_AFTER_FAULT_MS[case.size == 1 :]
        logs_end = end + random.choice(endings)
        fault = Fault(frozenset(node.name for node in nodes), begin, end)
        world.spawn(None, _inject(cluster, case.fault, nodes, end - begin), begin - START_MS)
    world.run_until(logs_end)
    world.write(directory)
    return fault


def _inject(cluster: Cluster, kind: str, nodes: list[Node], duration_ms: int) -> Process:
    world = cluster.world
    if kind == "pause":
        nodes[0].paused_until = world.now + duration_ms
    elif kind == "kill":
        cluster.kill(nodes[0])
        yield duration_ms
        yield from cluster.restart(nodes[0])
    else:
        others = [node for node in world.nodes if node not in nodes]
        across = {frozenset((node, other)) for node in nodes for other in others}
        world.broken_links = {frozenset(nodes)} if kind == "link" else across
        all_ports = (RAFT_PORT, HTTP_PORT, GRPC_PORT)
        world.broken_ports = (RAFT_PORT,) if kind == "raft-port" else all_ports
        yield duration_ms
        world.broken_links = set()
