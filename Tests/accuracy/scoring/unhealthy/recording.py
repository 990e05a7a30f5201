"""Serves the recorded answers of a state, `VERSION/NAME/api.jsonl`."""

import json
import re
from collections.abc import Iterator
from contextlib import closing, contextmanager
from pathlib import Path

from ..api import derived, replay
from ..api.server import PORT, Network
from ..tool import Json


def single_services(rows: list[Json], prefix: str = "") -> Iterator[Json]:
    """The answers about each service with a prefix alone. They were recorded only within the page."""
    for node in sorted({row["node"] for row in rows}):
        answered = {"node": node, "method": "GET", "status": 200}
        for service in derived.services([row for row in rows if row["node"] == node]):
            if not service.name.startswith(prefix):
                continue
            query = {
                "namespaceId": service.namespace,
                "groupName": service.group,
                "serviceName": service.name,
            }
            hosts = [{**one, "healthy": one["valid"], "ephemeral": True} for one in service.instances]
            yield answered | {
                "path": "/nacos/v1/ns/catalog/service",
                "query": query,
                "body": json.dumps(
                    {"service": {"name": service.name}, "clusters": [{"name": "DEFAULT"}]}
                ),
            }
            yield answered | {
                "path": "/nacos/v1/ns/catalog/instances",
                "query": {**query, "clusterName": "DEFAULT", "pageNo": "1"},
                "body": json.dumps({"list": hosts, "count": len(hosts)}),
            }


def load(state: Path) -> list[Json]:
    """Nodes that have moved to .11 to .13 get .1 to .3, and their old addresses .21 to .23."""
    text = (state / "api.jsonl").read_text(encoding="utf-8")
    prefix = replay.RECORDED_PREFIX
    if json.loads((state / "facts.json").read_bytes())["nodes"]["node1"] != f"{prefix}1":
        address = re.escape(prefix) + r"(1?)([123])\b"
        text = re.sub(address, lambda match: f"{prefix}{'' if match[1] else '2'}{match[2]}", text)
    rows = [json.loads(line) for line in text.splitlines()]
    return [*rows, *single_services(rows, "dubbo-")]


@contextmanager
def serve(root: Path, state: Path) -> Iterator[replay.Cluster]:
    with closing(Network()) as network:
        cluster = replay.Cluster(network, root, state.parent.name)
        cluster.add_state(state.name, load(state))
        cluster.state = state.name
        yield cluster


def source(cluster: replay.Cluster, node: int = 1) -> str:
    return f"nacos://{cluster.network.host(node)}:{PORT}"


def login(cluster: replay.Cluster) -> dict[str, str]:
    return {"NACOS_USERNAME": replay.USERNAME, "NACOS_PASSWORD": cluster.password}
