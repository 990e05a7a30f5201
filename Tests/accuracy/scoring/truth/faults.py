"""The faults that were injected into a cluster."""

from typing import NamedTuple

from ..tool import Json
from .capture import Capture

# The actions that begin and end a fault of one node, and its kind.
BEGINNINGS = {"disk-full": "disk", "node-pause": "pause", "node-starved": "starved"}
ENDINGS = {"disk-free": "disk", "node-resume": "pause", "node-free": "starved"}

# Shorter or milder faults may leave no trace in the logs.
VISIBLE_PAUSE_MS = 10_000
VISIBLE_LINK_FAULT_MS = 15_000
VISIBLE_DELAY_MS = 1500


class Fault(NamedTuple):
    # Of a node: pause, kill, starved, disk, misconfigured.
    # Of a link: cut, slow, port, or client if one end is not a node.
    kind: str
    nodes: frozenset[str]
    begin: int
    end: int
    # Of a kill: the node was shut down in good order.
    is_orderly: bool = False


class RootCause(NamedTuple):
    """A fault as a report should describe it. A cut is a `cut-off` of a node, or a `link`."""

    kind: str
    nodes: frozenset[str]
    begin: int
    end: int
    is_required: bool


def injected_faults(capture: Capture) -> list[Fault]:
    faults: list[Fault] = []
    links: list[Json] = []
    began: dict[tuple[str, str], int] = {}
    killed: dict[str, Json] = {}

    def add(kind: str, node: str, begin: int, end: int, is_orderly: bool = False) -> None:
        faults.append(Fault(kind, frozenset({capture.node_names[node]}), begin, end, is_orderly))

    def add_kill(stop: Json, end: int) -> None:
        add("kill", stop["node"], stop["t"], end, is_orderly=stop["op"] == "node-restart")

    for row in capture.actions:
        action, node, time = row["op"], row.get("node", ""), row["t"]
        if action == "link" and (row.get("down") or row.get("delay_ms") or row.get("loss")):
            links.append(row)
        elif action == "heal":
            faults += [_link_fault(capture, link, time) for link in links]
            links = []
        elif action in BEGINNINGS:
            began[node, BEGINNINGS[action]] = time
        elif action in ENDINGS and (node, ENDINGS[action]) in began:
            add(ENDINGS[action], node, began.pop((node, ENDINGS[action])), time)
        elif action in ("node-kill", "node-restart") and time < capture.end:
            killed[node] = row
        elif action == "node-start" and node in killed:
            add_kill(killed.pop(node), _first_answer(capture, node, time))
    for stop in killed.values():
        add_kill(stop, capture.end)
    faults += [_link_fault(capture, link, capture.end) for link in links]
    for setting in ("cluster_conf", "java_opts"):
        for node in capture.scenario.get(setting, {}):
            add("misconfigured", node, capture.start, capture.end)
    return faults


def _first_answer(capture: Capture, node: str, after: int) -> int:
    """A node that was started counts as down until it answers."""
    polls = (row for row in capture.rows if row.get("poll") == node and row["status"] == 200)
    time: int = next((row["t"] for row in polls if row["t"] > after), capture.end)
    return min(time, capture.end)


def _link_fault(capture: Capture, row: Json, end: int) -> Fault:
    ends = (row["src"], row["dst"])
    if not all(name in capture.node_names for name in ends):
        kind = "client"
    elif row.get("ports"):
        kind = "port"
    else:
        kind = "cut" if row.get("down") else "slow"
    nodes = frozenset(capture.node_names[name] for name in ends if name in capture.node_names)
    return Fault(kind, nodes, max(row["t"], capture.start), end)


def root_causes(capture: Capture, faults: list[Fault]) -> list[RootCause]:
    """Link faults that begin in the same second and end together have one cause."""
    causes = []
    links: dict[tuple[str, int, int], list[Fault]] = {}
    for fault in faults:
        if fault.kind in ("cut", "slow", "port"):
            links.setdefault((fault.kind, fault.begin // 1000, fault.end), []).append(fault)
        elif fault.kind != "client" and not (fault.kind == "kill" and fault.begin < capture.start):
            shortest = VISIBLE_PAUSE_MS if fault.kind == "pause" else 1000
            is_required = fault.kind != "starved" and fault.end - fault.begin >= shortest
            causes.append(RootCause(fault.kind, fault.nodes, fault.begin, fault.end, is_required))

    delays = {r["t"] // 1000: r.get("delay_ms", 0) for r in capture.actions if r["op"] == "link"}
    for (kind, second, end), group in links.items():
        begin = group[0].begin
        common = frozenset.intersection(*(fault.nodes for fault in group))
        is_one_node = len(group) >= len(capture.nodes) - 1 and len(common) == 1
        nodes = common if is_one_node else frozenset.union(*(fault.nodes for fault in group))
        is_required = end - begin >= VISIBLE_LINK_FAULT_MS and (
            kind != "slow" or delays.get(second, 0) >= VISIBLE_DELAY_MS
        )
        if kind == "cut":
            kind = "cut-off" if is_one_node else "link"
        causes.append(RootCause(kind, nodes, begin, end, is_required))
    return causes
