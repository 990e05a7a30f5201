"""What a node knows about instances: its clients, their copies on the peers, and the pushes."""

from collections import Counter
from dataclasses import dataclass
from typing import NamedTuple

from .members import Members, log_connection, log_disconnection
from .world import GRPC_PORT, REQUEST_TIMEOUT_MS, Node, Process, World

PUSH_DELAY_MS = 500
SYNC_DELAY_MS = 1000
SYNC_RETRY_MS = 3000
VERIFY_INTERVAL_MS = 5000
COPY_EXPIRY_MS = 180_000


class Service(NamedTuple):
    name: str
    is_ephemeral: bool


class Instance(NamedTuple):
    service: Service
    ip: str
    port: int = 8080


@dataclass
class Copy:
    instance: Instance | None
    verified: int


class Naming:
    def __init__(self, world: World, node: Node, members: Members, everyone: dict[Node, "Naming"]):
        self._world, self._node, self._members, self._everyone = world, node, members, everyone
        # By connection: what the node's own gRPC clients publish, and copies of its peers' clients.
        self.clients: dict[str, Instance | None] = {}
        self.copies: dict[str, Copy] = {}
        self.subscriptions: dict[str, Service] = {}
        self.persistent: set[Instance] = set()
        self._offline: set[Instance] = set()
        self._revisions: Counter[Service] = Counter()
        self._due_pushes: set[Service] = set()
        self._due_syncs: set[tuple[str, Node]] = set()

    def start(self) -> None:
        self._world.spawn(self._node, self._verify(), self._world.random.randrange(5000))

    def describe(self, service: Service) -> str:
        return (
            f"Service{{namespace='public', group='DEFAULT_GROUP', name='{service.name}', "
            f"ephemeral={str(service.is_ephemeral).lower()}, revision={self._revisions[service]}}}"
        )

    def connect(self, connection: str, application: str) -> None:
        log_connection(self._world, self._node, connection, application)
        self._log("naming-server", f"INFO Client connection {connection} connect")
        self.clients[connection] = None

    def publish(self, connection: str, instance: Instance | None) -> None:
        """None deregisters the client's instance."""
        self._replace(connection, self.clients[connection], instance)
        self.clients[connection] = instance
        self._sync(connection)

    def subscribe(self, connection: str, service: Service) -> None:
        self.subscriptions[connection] = service
        self._world.spawn(self._node, self._push_first(connection, service), PUSH_DELAY_MS + 20)

    def disconnect(self, connection: str) -> None:
        log_disconnection(self._world, self._node, connection)
        self.subscriptions.pop(connection, None)
        self._log_removal(connection, self.clients.pop(connection))
        self._sync(connection)

    def set_offline(self, instance: Instance) -> None:
        self._offline.add(instance)
        self._changed(instance.service)

    def set_persistent(self, instance: Instance, is_registered: bool) -> None:
        client = f"{instance.ip}:{instance.port}#false"
        if is_registered:
            self.persistent.add(instance)
            self._log("naming-server", f"INFO Client connection {client} connect")
            self._replace(client, None, instance)
        else:
            self.persistent.discard(instance)
            self._replace(client, instance, None)
            self._log("naming-server", f"INFO Persistent client connection {client} disconnect")
        name = f"DEFAULT_GROUP@@{instance.service.name}"
        self._log(
            "protocol-raft",
            f"INFO Client {'registered' if is_registered else 'unregistered'}. "
            f"service={self.describe(instance.service)}, clientId={client}, instance=Instance{{"
            f"instanceId='{instance.ip}#{instance.port}#DEFAULT#{name}', ip='{instance.ip}', "
            f"port={instance.port}, weight=1.0, healthy=true, enabled=true, ephemeral=false, "
            f"clusterName='DEFAULT', serviceName='{name}', metadata={{}}}}",
        )

    def load_snapshot(self, peer: Node) -> None:
        text = f"INFO [DISTRO-INIT] load snapshot Nacos:Naming:v2:ClientData from {peer.address}"
        self._log("protocol-distro", text)
        for connection, instance in self._everyone[peer]._published().items():
            self._store_copy(connection, instance)
        self._log("protocol-distro", f"{text} result: true")
        self._log("protocol-distro", "INFO [DISTRO-INIT] load snapshot data success")

    def listed(self) -> set[Instance]:
        known = {*self._published().values(), *self.persistent}
        return {one for one in known if one} - self._offline

    def _log(self, log: str, text: str, exception: str = "") -> None:
        self._world.log(self._node, log, text, exception)

    def _published(self) -> dict[str, Instance | None]:
        return self.clients | {connection: one.instance for connection, one in self.copies.items()}

    def _replace(self, client: str, old: Instance | None, new: Instance | None) -> None:
        if old != new and (instance := new or old):
            text = f"for service {self.describe(instance.service)}, {client}"
            self._log("naming-server", f"INFO Client {'change' if new else 'remove'} {text}")
            self._changed(instance.service)

    def _log_removal(self, connection: str, instance: Instance | None) -> None:
        text = f"INFO Client connection {connection} disconnect, remove instances and subscribers"
        self._log("naming-server", text)
        if instance:
            self._changed(instance.service)

    def _changed(self, service: Service) -> None:
        self._revisions[service] += 1
        if service not in self._due_pushes:
            self._due_pushes.add(service)
            self._world.spawn(self._node, self._push(service))

    def _sizes(self, service: Service) -> str:
        known = {*self._published().values(), *self.persistent}
        listed = {one for one in known if one and one.service == service}
        sizes = f"originalSize={len(listed)}, DataSize={len(listed - self._offline)}"
        return f"{self.describe(service)}, {sizes}"

    def _push(self, service: Service) -> Process:
        began = self._world.now
        yield PUSH_DELAY_MS + self._world.random.randint(5, 100)
        self._due_pushes.remove(service)
        delay = self._world.now - began
        for connection in (one for one, its in self.subscriptions.items() if its == service):
            self._log(
                "naming-push",
                f"INFO [PUSH-SUCC] 4ms, all delay time {delay}ms, SLA {delay}ms, "
                f"{self._sizes(service)}, target={connection.split('_')[1]}",
            )

    def _push_first(self, connection: str, service: Service) -> Process:
        text = f"all delay time 520ms for subscriber {connection.split('_')[1]}"
        self._log("naming-push", f"INFO [PUSH-SUCC] 4ms, {text}, {self._sizes(service)}")
        yield 0

    def _sync(self, connection: str) -> None:
        delay_ms = SYNC_DELAY_MS + self._world.random.randrange(100)
        for peer in self._world.peers(self._node):
            if (connection, peer) not in self._due_syncs:
                self._due_syncs.add((connection, peer))
                self._world.spawn(self._node, self._send_until_done(connection, peer), delay_ms)

    def _send_until_done(self, connection: str, peer: Node) -> Process:
        key = _key(connection, peer.address)
        while True:
            task = "Change" if connection in self.clients else "Delete"
            self._log("protocol-distro", f"INFO [DISTRO-START] DistroSync{task}Task for {key}")
            if not self._members.is_up(peer):
                self._log_cancel("sync", peer, key)
                self._log("protocol-distro", f"INFO [DISTRO-END] {key} result: false")
            elif (delay_ms := self._world.delay_ms(peer, self._node, GRPC_PORT)) < REQUEST_TIMEOUT_MS:
                break
            else:
                yield REQUEST_TIMEOUT_MS
                self._log(
                    "protocol-distro",
                    f"WARN [DISTRO] Sync data change failed. key: {key}",
                    "java.util.concurrent.TimeoutException: Timeout after 3000 milliseconds.",
                )
            yield SYNC_RETRY_MS + self._world.random.randrange(100)
        self._due_syncs.discard((connection, peer))
        yield delay_ms + self._world.random.randint(1, 6)
        if self._world.is_serving(peer):
            self._everyone[peer]._receive(connection, self.clients)
            yield self._world.random.randint(1, 6)
            self._log("protocol-distro", f"INFO [DISTRO-END] {key} result: true")
        else:
            self._sync(connection)

    def _log_cancel(self, action: str, peer: Node, key: str) -> None:
        text = f"Cancel distro {action} caused by target server {peer.address} unhealthy, key: {key}"
        self._log("naming-distro", f"WARN [DISTRO] {text}")

    def _receive(self, connection: str, clients: dict[str, Instance | None]) -> None:
        kind = "CHANGE" if connection in clients else "DELETE"
        key = _key(connection, self._node.address)
        self._log("protocol-distro", f"INFO [DISTRO] Receive distro data type: {kind}, key: {key}")
        if connection in clients:
            self._store_copy(connection, clients[connection])
            return
        text = f"INFO [Client-Delete] Received distro client sync data {connection}"
        self._log("naming-distro", text)
        if connection in self.copies:
            self._log_removal(connection, self.copies.pop(connection).instance)

    def _store_copy(self, connection: str, instance: Instance | None) -> None:
        text = f"Received distro client sync data {connection}, revision={int(bool(instance))}"
        self._log("naming-distro", f"INFO [Client-Add] {text}")
        old = self.copies.get(connection)
        if old is None:
            self._log("naming-server", f"INFO Client connection {connection} connect")
        self._replace(connection, old.instance if old else None, instance)
        self.copies[connection] = Copy(instance, self._world.now)

    def _verify(self) -> Process:
        world = self._world
        while True:
            for peer in world.peers(self._node):
                if not self._members.is_up(peer):
                    for connection in self.clients:
                        self._log_cancel("verify", peer, _key(connection, "null"))
                elif world.answers(peer, self._node, GRPC_PORT):
                    self._verify_copies(peer)
            for connection, copy in list(self.copies.items()):
                if world.now - copy.verified > COPY_EXPIRY_MS:
                    self._log_removal(connection, self.copies.pop(connection).instance)
            yield VERIFY_INTERVAL_MS + world.random.randint(1, 5)

    def _verify_copies(self, peer: Node) -> None:
        for connection, instance in self.clients.items():
            copy = self._everyone[peer].copies.get(connection)
            if copy and copy.instance == instance:
                copy.verified = self._world.now
                continue
            text = f"INFO client {connection} is invalid, get new client from {self._node.ip}"
            self._world.log(peer, "naming-distro", text)
            text = f"INFO Target {peer.address} verify client {connection} failed, sync new client"
            self._log("naming-distro", text)
            self._world.spawn(self._node, self._send_until_done(connection, peer), 60)


def _key(connection: str, target: str) -> str:
    return (
        f"DistroKey{{resourceKey='{connection}', resourceType='Nacos:Naming:v2:ClientData', "
        f"targetServer='{target}'}}"
    )
