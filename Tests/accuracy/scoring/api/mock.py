"""A simulated cluster, for states that were not recorded. Each node has its own registry.

It was written from the source of Nacos. Where a recording differs, the recording is right.
"""

import json
import re
import ssl
import time
from collections.abc import Callable
from dataclasses import dataclass, field
from functools import partial
from itertools import count
from typing import Any, NamedTuple

from ..tool import Json
from . import derived
from .replay import bare_page
from .server import BALANCER, PORT, Network, Request, Response

DEFAULT_GROUP = "DEFAULT_GROUP"
EXAMPLE_IP = "10.78.1.12"
# By default every node and every client has run since then.
LONG_AGO_EPOCH_SECONDS = time.time() - 3600

# A status, and a body: text, or a value to send as JSON.
Answer = tuple[int, Any]
# Instances by group and name of their service.
Services = dict[tuple[str, str], list[Json]]

DENIED: Answer = 403, {"status": 403, "error": "Forbidden", "message": "authorization failed!"}


def instance(
    ip: str,
    port: int = 8080,
    *,
    enabled: bool = True,
    healthy: bool = True,
    weight: float = 1.0,
    cluster: str = "DEFAULT",
    metadata: dict[str, str] | None = None,
) -> Json:
    return {
        "ip": ip, "port": port, "enabled": enabled, "healthy": healthy, "weight": weight,
        "clusterName": cluster, "metadata": metadata or {},
    }


@dataclass(eq=False)
class Node:
    """One server. Every field may be changed while it runs."""

    host: str
    version: str
    # What the member lists say about this node. The version may be empty.
    address: str = field(init=False)
    announced_version: str = field(init=False)
    members: list["Node"] = field(init=False, repr=False)
    # By namespace, as in the cache `ServiceStorage`.
    registry: dict[str, Services] = field(default_factory=dict)
    # The namespaces in the database. Clients can also register in others.
    created_namespaces: list[str] = field(default_factory=list)
    is_standalone: bool = False
    # It closes every connection without an answer.
    is_down: bool = False
    started_epoch_seconds: float = LONG_AGO_EPOCH_SECONDS
    # By IP, when a provider connected again. Its instances are held under both connections.
    reconnected_epoch_seconds: dict[str, float] = field(default_factory=dict)
    switches: Json = field(default_factory=derived.DEFAULT_SWITCHES.copy)
    requires_login: bool = False
    # The resources that the user may read, as Nacos stores them. None is ROLE_ADMIN.
    grants: list[str] | None = None
    # A token is valid on the nodes that have the same key.
    token_key: str = "k"
    token_ttl_seconds: int = 18000
    # Sees every request first, and may answer it.
    intercept: Callable[["Node", Request], Answer | None] | None = None

    def __post_init__(self) -> None:
        self.address = f"{self.host}:{PORT}"
        self.announced_version = self.version
        self.members = [self]

    def put(
        self, service: str, *instances: Json, namespace: str = "public", group: str = DEFAULT_GROUP
    ) -> None:
        """Replaces the instances of a service on this node only."""
        self.registry.setdefault(namespace, {})[group, service] = list(instances)

    def answer(self, request: Request) -> Answer | None:
        if self.is_down:
            return None
        if self.intercept and (answer := self.intercept(self, request)):
            return answer
        if not request.path.startswith("/nacos/"):
            return 404, "{}"
        path = request.path.removeprefix("/nacos")
        if path == "/v1/auth/login" or (self._is_v3 and path == "/v3/auth/user/login"):
            return 200, {"accessToken": self._token, "tokenTtl": self.token_ttl_seconds}
        if path.startswith("/v3/") != self._is_v3:
            status = 410 if self._is_v3 else 404
            return status, {"status": status}
        return (
            self._answer_without_login(path)
            or self._answer_about_naming(path, request)
            or self._answer_about_cluster(path, request.token)
            or self._answer_about_services(path, request)
        )

    @property
    def _release(self) -> tuple[int, ...]:
        return tuple(map(int, self.version.split(".")))

    @property
    def _is_v3(self) -> bool:
        return self._release >= (3,)

    @property
    def _token(self) -> str:
        return f"t.{self.token_key}"

    def _allows(self, token: str, resource: str) -> bool:
        if not self.requires_login:
            return True
        if token != self._token:
            return False
        if self.grants is None:
            return True
        # Before 3.x, the namespace `public` has an empty id.
        grants = (f"public{g}" if self._is_v3 and g.startswith(":") else g for g in self.grants)
        return any(re.fullmatch(grant.replace("*", ".*"), resource) for grant in grants)

    def _wrapped(self, data: Any) -> Answer:
        if self._is_v3:
            return 200, {"code": 0, "message": "success", "data": data}
        return 200, {"code": 200, "message": None, "data": data}

    def _wrapped_on_v3(self, data: Any) -> Answer:
        return self._wrapped(data) if self._is_v3 else (200, data)

    def _answer_without_login(self, path: str) -> Answer | None:
        if path.endswith(("server/state", "core/state")):
            mode = "standalone" if self.is_standalone else "cluster"
            state = {"version": self.version, "startup_mode": mode, "standalone_mode": mode}
            return self._wrapped_on_v3(state)
        if path.endswith("readiness"):
            return self._wrapped_on_v3("ok" if self._is_v3 else "OK")
        return None

    def _answer_about_naming(self, path: str, request: Request) -> Answer | None:
        if path.endswith(("/metrics", "/switches")):
            if self._is_v3 and not self._allows(request.token, "/v3/admin/ns/ops"):
                return DENIED
        if path.endswith("/metrics"):
            sizes = [len(hosts) for one in self.registry.values() for hosts in one.values()]
            counts = {"status": "UP", "serviceCount": len(sizes), "instanceCount": sum(sizes)}
            return self._wrapped_on_v3(counts)
        if path.endswith("/switches"):
            return self._wrapped_on_v3(self.switches)
        if path == "/v1/ns/service/names":
            if not self._allows(request.token, ":*:naming/*"):
                return DENIED
            return 200, derived.names(self._release, self._services)
        if path.endswith("/publisher/list"):
            return self._publishers(request)
        return None

    @property
    def _services(self) -> list[derived.Service]:
        return [
            derived.Service(namespace, group, name, instances)
            for namespace, services in self.registry.items()
            for (group, name), instances in services.items()
        ]

    def _publishers(self, request: Request) -> Answer:
        """As `ClientInfoControllerV2`, which came with 2.2.0."""
        if self._release < (2, 2):
            return 404, {"status": 404}
        namespace = request.parameters.get("namespaceId") or "public"
        resource = f"{namespace}:*:naming/*" if self._is_v3 else "nacos/admin"
        if not self._allows(request.token, resource):
            return DENIED
        clients = []
        for one in derived.publishers(self._services, request.parameters):
            times = LONG_AGO_EPOCH_SECONDS, self.reconnected_epoch_seconds.get(one["ip"])
            for port, connected in enumerate(filter(None, times), 50000):
                clients.append({**one, "clientId": f"{int(connected * 1000)}_{one['ip']}_{port}"})
        return 200, {"code": 0, "message": "success", "data": clients}

    def _as_member(self, asked: "Node", version: str) -> Json:
        # A node sets its own time when it starts, and that of a peer with each of its reports.
        refreshed = self.started_epoch_seconds if self is asked else time.time()
        info = {"version": version, "lastRefreshTime": int(refreshed * 1000)}
        return {
            "ip": self.host, "port": PORT, "address": self.address,
            "state": "DOWN" if self.is_down else "UP",
            "extendInfo": info if version else {},
        }

    def _answer_about_cluster(self, path: str, token: str) -> Answer | None:
        asks_for_self = path.endswith(("cluster/self", "node/self"))
        if asks_for_self or path.endswith(("cluster/nodes", "cluster/node/list")):
            resource = "/v3/admin/core/cluster" if self._is_v3 else "/v1/core/cluster"
            if self._release >= (2, 3) and not self._allows(token, resource):
                return DENIED
            if asks_for_self:
                return self._wrapped(self._as_member(self, self.version))
            members = [node._as_member(self, node.announced_version) for node in self.members]
            return self._wrapped(members)
        if path.endswith(("console/namespaces", "namespace/list")):
            if self._is_v3 and not self._allows(token, "/v3/admin/core/namespace"):
                return DENIED
            names = ["public" if self._is_v3 else "", *self.created_namespaces]
            return self._wrapped([{"namespace": name} for name in names])
        return None

    def _answer_about_services(self, path: str, request: Request) -> Answer:
        namespace = request.parameters.get("namespaceId") or "public"
        if self._release >= (2, 3) and not re.fullmatch(r"[\w-]{1,64}", namespace, re.ASCII):
            return 400, "Param 'namespaceId/tenant' is illegal"
        namespace_id = "" if namespace == "public" and not self._is_v3 else namespace
        if not self._allows(request.token, f"{namespace_id}:*:naming/*"):
            return DENIED
        services = self.registry.get(namespace, {})
        if path.endswith(("catalog/services", "service/list")):
            return self._page(services, request.parameters)
        if "serviceName" not in request.parameters:
            return 404, {"status": 404}
        return self._service(path, services, request.parameters)

    def _page(self, services: Services, parameters: dict[str, str]) -> Answer:
        if (2, 0, 0) <= self._release < (2, 0, 2):
            return 200, ""
        number, size = int(parameters["pageNo"]), int(parameters["pageSize"])
        entries = [self._entry(group, name, hosts) for (group, name), hosts in services.items()]
        if not self._is_v3:
            return 200, bare_page(entries, number, size, self._release < (2,))
        page = entries[(number - 1) * size :][:size]
        return self._wrapped({"totalCount": len(entries), "pageNumber": number, "pageItems": page})

    def _entry(self, group: str, name: str, instances: list[Json]) -> Json:
        clusters: Json = {}
        for one in instances:
            host = one
            if not self._is_v3:
                host = {key: one[key] for key in ("ip", "port", "enabled", "weight", "metadata")}
                host["valid"] = one["healthy"]
            clusters.setdefault(one["clusterName"], {"hosts": []})["hosts"].append(host)
        return {"groupName": group, "serviceName": name, "clusterMap": clusters}

    def _service(self, path: str, services: Services, parameters: dict[str, str]) -> Answer:
        group, name = parameters.get("groupName") or DEFAULT_GROUP, parameters["serviceName"]
        if not self._is_v3:
            # As `ServiceNameFilter` and `NamingUtils` do.
            name = name.strip()
            if "@@" in name:
                group, name = name.split("@@")[:2]
        instances = services.get((group, name))
        if instances is None:
            if self._is_v3 and path.endswith("ns/service"):
                return 400, {"code": 21008, "message": "service not exist"}
            return 500 if self._release < (2,) else 404, f"service {group}@@{name} is not found!"
        clusters = sorted({one["clusterName"] for one in instances})
        if path.endswith("catalog/service"):
            return 200, {"service": {"name": name}, "clusters": [{"name": c} for c in clusters]}
        if path.endswith("ns/service"):
            return self._wrapped({"clusterMap": {cluster: {} for cluster in clusters}})
        cluster = parameters.get("clusterName")
        if cluster not in clusters:
            return 404, f"cluster {cluster} is not found!"
        hosts = [one for one in instances if one["clusterName"] == cluster]
        return self._wrapped(hosts) if self._is_v3 else (200, {"list": hosts, "count": len(hosts)})


class Exchange(NamedTuple):
    epoch_seconds: float
    # The node that answered, also if the request went through the load balancer.
    node: Node
    request: Request
    response: Response


class Cluster:
    """One node for each version, and a round-robin load balancer in front of `backends`."""

    def __init__(
        self,
        network: Network,
        *versions: str,
        balancer_tls: ssl.SSLContext | None = None,
        node_tls: ssl.SSLContext | None = None,
    ) -> None:
        self.network = network
        self.nodes = [Node(network.host(n), version) for n, version in enumerate(versions, 1)]
        self.backends = list(self.nodes)
        self.exchanges: list[Exchange] = []
        self._turns = count()
        for number, node in enumerate(self.nodes, 1):
            node.members = list(self.nodes)
            network.serve(number, partial(self._respond, node), node_tls)
        network.serve(BALANCER, self._balance, balancer_tls)

    def put(
        self, service: str, *instances: Json, namespace: str = "public", group: str = DEFAULT_GROUP
    ) -> None:
        """Replaces the instances of a service on every node. Each node gets its own copies."""
        for node in self.nodes:
            node.put(service, *map(dict, instances), namespace=namespace, group=group)

    def put_example(self, stale_node: int | None = None) -> None:
        """Registers `orders`, in which `EXAMPLE_IP` is offline, except on the stale node."""
        for number, node in enumerate(self.nodes, 1):
            example = instance(EXAMPLE_IP, enabled=number == stale_node)
            node.put("orders", instance("10.78.1.11"), example)

    def add_alias(self, node: Node, number: int) -> Node:
        """Lets a node answer at a second address. Returns the entry for member lists."""
        self.network.serve(number, partial(self._respond, node))
        return Node(self.network.host(number), node.version)

    def _balance(self, request: Request) -> Response:
        return self._respond(self.backends[next(self._turns) % len(self.backends)], request)

    def _respond(self, node: Node, request: Request) -> Response:
        response = None
        if answer := node.answer(request):
            status, body = answer
            text = body if isinstance(body, str) else json.dumps(body, separators=(",", ":"))
            response = status, text
        self.exchanges.append(Exchange(time.time(), node, request, response))
        return response
