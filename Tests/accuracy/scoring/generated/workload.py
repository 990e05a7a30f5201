"""Providers and consumers, and deployments that replace their instances all the time."""

from dataclasses import dataclass
from functools import partial
from itertools import count

from .cluster import Cluster
from .naming import Copy, Instance, Service
from .raft import PERSISTENT
from .requests import send
from .world import Node, Process

SERVICES = (
    *(Service(name, is_ephemeral=True) for name in ("orders", "stock", "billing")),
    Service("db-proxy", is_ephemeral=False),
)
INSTANCES_PER_SERVICE = 4
# A client leaves a node that has not answered its health checks for this long.
CLIENT_TIMEOUT_MS = 15_000
RETRY_MS = 10_000


@dataclass
class Client:
    """The gRPC client of a provider or a consumer."""

    ip: str
    instance: Instance | None = None
    subscription: Service | None = None
    node: Node | None = None
    connection: str = ""
    has_stopped: bool = False


class Workload:
    """The first instances and subscribers are older than the logs."""

    def __init__(self, cluster: Cluster):
        self._cluster, self._world = cluster, cluster.world
        self._ips = (f"10.78.{number // 200}.{number % 200 + 1}" for number in count())
        self._providers: dict[Instance, Client] = {}
        world = self._world
        for service in SERVICES:
            instances = [Instance(service, next(self._ips)) for _ in range(INSTANCES_PER_SERVICE)]
            for instance in instances:
                if service.is_ephemeral:
                    client = self._providers[instance] = Client(instance.ip, instance)
                    self._add_old_client(client, world.random.choice(world.nodes))
                else:
                    entry = partial(self._add_old_persistent, instance)
                    cluster.groups[PERSISTENT].write(world.nodes[0], entry)
            for node in world.nodes:
                self._add_old_client(Client(next(self._ips), subscription=service), node)
            world.spawn(None, self._deploy(instances), world.random.randrange(5000, 30_000))

    def _add_old_persistent(self, instance: Instance, node: Node) -> None:
        self._cluster.naming[node].persistent.add(instance)

    def _add_old_client(self, client: Client, node: Node) -> None:
        world, naming = self._world, self._cluster.naming
        client.node, client.connection = node, world.connection_id(client.ip, 3_600_000)
        naming[node].clients[client.connection] = client.instance
        if client.subscription:
            naming[node].subscriptions[client.connection] = client.subscription
        for peer in world.peers(node):
            naming[peer].copies[client.connection] = Copy(client.instance, world.now)
        world.spawn(None, self._stay_connected(client), world.random.randrange(1000))

    def _is_connected(self, client: Client) -> bool:
        node = client.node
        if node is None or not self._world.is_serving(node):
            return False
        return client.connection in self._cluster.naming[node].clients

    def _stay_connected(self, client: Client) -> Process:
        world, answered = self._world, self._world.now
        while not client.has_stopped:
            is_waiting = client.node is not None and client.node.paused_until > world.now
            if self._is_connected(client):
                answered = world.now
            elif not is_waiting or world.now - answered > CLIENT_TIMEOUT_MS:
                if client.node and is_waiting:
                    world.spawn(client.node, self._close(client.node, client.connection))
                client.node = None
                yield from self._connect(client)
            yield 1000

    def _close(self, node: Node, connection: str) -> Process:
        yield self._world.random.randint(1, 300)
        self._cluster.naming[node].disconnect(connection)

    def _connect(self, client: Client) -> Process:
        world = self._world
        if not (serving := list(filter(world.is_serving, world.nodes))):
            return
        client.node, client.connection = world.random.choice(serving), world.connection_id(client.ip)
        naming = self._cluster.naming[client.node]
        naming.connect(client.connection, client.instance.service.name if client.instance else "shop")
        yield world.random.randint(100, 300)
        while client.node.paused_until > world.now:
            yield 100
        if self._is_connected(client) and client.instance:
            naming.publish(client.connection, client.instance)
        if self._is_connected(client) and client.subscription:
            naming.subscribe(client.connection, client.subscription)

    def _deploy(self, instances: list[Instance]) -> Process:
        """Adds an instance, and then takes the oldest offline and removes it."""
        random, service = self._world.random, instances[0].service
        while True:
            instances.append(Instance(service, next(self._ips)))
            yield from self._register(instances[-1])
            yield random.randrange(5000, 12_000)
            old = instances.pop(0)
            is_click = service.is_ephemeral and random.random() < 0.5
            yield from self._request("PUT", old, is_click)
            yield random.randrange(12_000, 20_000)
            yield from self._remove(old)
            yield random.randrange(8000, 20_000)

    def _request(self, method: str, instance: Instance, is_click: bool = False) -> Process:
        while (yield from send(self._cluster, method, instance, is_click)) != 200:
            yield RETRY_MS

    def _register(self, instance: Instance) -> Process:
        if instance.service.is_ephemeral:
            client = self._providers[instance] = Client(instance.ip, instance)
            self._world.spawn(None, self._stay_connected(client))
        else:
            yield from self._request("POST", instance)

    def _remove(self, instance: Instance) -> Process:
        if not instance.service.is_ephemeral:
            yield from self._request("DELETE", instance)
            return
        client = self._providers.pop(instance)
        while client.node is None or not self._is_connected(client):
            yield 1000
        client.has_stopped = True
        self._cluster.naming[client.node].publish(client.connection, None)
        self._world.spawn(client.node, self._close(client.node, client.connection))
