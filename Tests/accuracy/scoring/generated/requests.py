"""Write requests to the v1 HTTP API, which a node forwards to the responsible one."""

from collections.abc import Generator

from .cluster import MONITOR_IP, Cluster
from .naming import Instance
from .raft import ELECTION_TIMEOUT_MS, METADATA, PERSISTENT, Entry, deadline_exceeded
from .world import HTTP_PORT, Node

PATH = "/nacos/v1/ns/instance"
BROWSER = "Mozilla/5.0 (Windows NT 10.0; Win64; x64) AppleWebKit/537.36"
FORWARD_TIMEOUT_MS = 2000

# A process that returns the HTTP status.
Request = Generator[int, None, int]
# The size of the response for each status.
SIZES = {200: 2, 400: 176, 500: 51}


def _responsible(cluster: Cluster, node: Node, instance: Instance) -> Node:
    """DistroMapper: Java's hash of ip:port picks one of the members that the node finds healthy."""
    code = 0
    for character in f"{instance.ip}:{instance.port}":
        code = (31 * code + ord(character)) % 2**32
    healthy = cluster.members[node].healthy
    return healthy[min(code, 2**32 - code) % len(healthy)]


def send(cluster: Cluster, method: str, instance: Instance, is_click: bool = False) -> Request:
    """PUT takes an instance offline. POST registers a persistent one, and DELETE removes it."""
    world = cluster.world
    while not (serving := list(filter(world.is_serving, world.nodes))):
        yield 1000
    node, began = world.random.choice(serving), world.now
    run, target = node.run, _responsible(cluster, node, instance)
    query = (
        f"groupName=DEFAULT_GROUP&ip={instance.ip}&port={instance.port}"
        f"&ephemeral={str(instance.service.is_ephemeral).lower()}"
        f"{'&enabled=false' if method == 'PUT' else ''}"
    )
    if target is node:
        status = yield from _execute(cluster, node, method, instance)
    else:
        name = f"DEFAULT_GROUP%40%40{instance.service.name}"
        copy = f"{method} {PATH}?{query}&serviceName={name}&encoding=UTF-8&nofix=1"
        status = yield from _forward(cluster, node, target, copy, instance)
    # The console sends its parameters in the body.
    query = "" if is_click else f"serviceName={instance.service.name}&{query}"
    yield max(2, node.paused_until - world.now)
    if node.run == run:
        agent = BROWSER if is_click else "curl/7.88.1"
        rest = f"{status} {SIZES[status]} {world.now - began} {agent} -"
        world.log_request(node, MONITOR_IP, f"{method} {PATH}?{query}", rest)
    return status


def _forward(cluster: Cluster, node: Node, target: Node, copy: str, instance: Instance) -> Request:
    world, began = cluster.world, cluster.world.now
    if not world.answers(target, node, HTTP_PORT):
        connect = f"Connect to {target.address} [/{target.ip}] failed"
        if not target.is_listening:
            exception = f"org.apache.http.conn.HttpHostConnectException: {connect}: Connection refused"
        elif world.is_serving(target):
            exception = f"org.apache.http.conn.ConnectTimeoutException: {connect}: Connect timed out"
        else:
            exception = "java.net.SocketTimeoutException: Read timed out"
        yield FORWARD_TIMEOUT_MS if target.is_listening else 2
        if world.is_serving(node):
            text = f"WARN Exception while request: http://{target.address}{PATH}, caused: {{}}"
            world.log(node, "naming-server", text, exception)
        return 500
    if _responsible(cluster, target, instance) is target:
        status = yield from _execute(cluster, target, copy.split()[0], instance)
    else:
        text = f"ERROR receive invalid redirect request from peer {node.ip}"
        world.log(target, "naming-server", text)
        status = 400
    if world.is_serving(target):
        rest = f"{status} {SIZES[status]} {world.now - began} Nacos-Server:2.5.1 {node.address}"
        world.log_request(target, node.ip, copy, rest)
    return status


def _execute(cluster: Cluster, node: Node, method: str, instance: Instance) -> Request:
    world, name = cluster.world, METADATA if method == "PUT" else PERSISTENT
    yield world.random.randint(5, 30)
    if cluster.groups[name].write(node, _entry(cluster, method, instance)):
        yield world.random.randint(5, 30)
        return 200
    reason = f"Could not find leader : {name}"
    if leader := cluster.groups[name].leader_for(node):
        reason = "UNAVAILABLE: io exception"
        if leader.is_listening:
            reason = deadline_exceeded(leader, "4.999987758")
            yield ELECTION_TIMEOUT_MS
    if world.is_serving(node):
        wrapper = "do metadata operation failed ;caused: " if method == "PUT" else ""
        world.log(
            node,
            "naming-server",
            f"ERROR got exception. caused: errCode: 500, errMsg: {wrapper}com.alibaba.nacos."
            f"consistency.exception.ConsistencyException: {reason};caused: {reason};",
        )
    return 500


def _entry(cluster: Cluster, method: str, instance: Instance) -> Entry:
    if method == "PUT":
        return lambda node: cluster.naming[node].set_offline(instance)
    return lambda node: cluster.naming[node].set_persistent(instance, method == "POST")
