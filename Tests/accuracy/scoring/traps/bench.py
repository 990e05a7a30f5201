"""What a case uses to set up clusters and to question them."""

import ssl
import threading
from collections.abc import Callable, Mapping, Sequence
from contextlib import ExitStack, closing
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from ..api import client, mock
from ..api.mock import instance
from ..api.server import PORT, Network
from ..cases import require, text_problems

# Instances, which nobody contacts. The checks are about the first.
SUBJECT, OTHER = mock.EXAMPLE_IP, "10.78.1.11"
OFFLINE = f"{SUBJECT}:8080", "--expect", "offline"
WAIT = "--timeout", "15s", "--settle", "3s"
LOGIN = {"NACOS_USERNAME": "u", "NACOS_PASSWORD": "p"}
V1, V2, V3 = ("1.4.7",) * 3, ("2.5.1",) * 3, ("3.0.3",) * 3

PASS, NOT_YET, CANNOT_TELL, NO_PASS = (0,), (1,), (2,), (1, 2)


@dataclass(frozen=True)
class Bench:
    tool: Path
    # Released when the case ends.
    resources: ExitStack

    def empty_cluster(
        self, versions: Sequence[str] = V2, balancer_tls: ssl.SSLContext | None = None
    ) -> mock.Cluster:
        network = self.resources.enter_context(closing(Network()))
        cluster = mock.Cluster(network, *versions, balancer_tls=balancer_tls)
        configure(cluster, is_standalone=len(versions) == 1)
        return cluster

    def cluster(self, versions: Sequence[str] = V2) -> mock.Cluster:
        """In its service `orders`, the subject is offline and another instance online."""
        cluster = self.empty_cluster(versions)
        take_offline(*cluster.nodes)
        return cluster

    def later(self, seconds: float, action: Callable[[], object]) -> None:
        timer = threading.Timer(seconds, action)
        self.resources.callback(timer.cancel)
        timer.start()

    def expect(
        self,
        statuses: Sequence[int],
        *words: str,
        says: Sequence[str] = (),
        never: Sequence[str] = (),
        variables: Mapping[str, str] | None = None,
        command: str = "status",
    ) -> client.Run:
        run = client.run(self.tool, command, *words, variables=variables)
        problems = text_problems(run.output, says, never)
        if run.status not in statuses:
            problems.insert(0, f"status {run.status}, not {' or '.join(map(str, statuses))}")
        require(not problems, f"`{command} {' '.join(words)}`: {'; '.join(problems)}", run.output)
        return run


Trap = Callable[[Bench], None]


def url(cluster: mock.Cluster, number: int = 1) -> str:
    return f"nacos://{cluster.network.host(number)}:{PORT}"


def configure(cluster: mock.Cluster, **settings: Any) -> None:
    """Sets fields of every node."""
    for node in cluster.nodes:
        for name, value in settings.items():
            if not hasattr(node, name):
                raise AttributeError(f"a node has no {name}")
            setattr(node, name, value)


def take_offline(*nodes: mock.Node, service: str = "orders") -> None:
    for node in nodes:
        node.put(service, instance(SUBJECT, enabled=False), instance(OTHER))


def put_online(*nodes: mock.Node, service: str = "orders") -> None:
    for node in nodes:
        node.put(service, instance(SUBJECT), instance(OTHER))


def add_services(cluster: mock.Cluster, count: int, instances_each: int = 1) -> None:
    for index in range(count):
        ip = f"10.79.{index // 250}.{index % 250 + 1}"
        cluster.put(f"s{index}", *(instance(ip, 8080 + n) for n in range(instances_each)))


def is_page(path: str) -> bool:
    return path.endswith(("catalog/services", "ns/service/list"))
