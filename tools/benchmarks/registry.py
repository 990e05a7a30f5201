#!/usr/bin/env python3
"""Measures `status nacos://…` against three mock members that list 20,000 instances each.

The members listen on free ports of 127.0.0.1 and answer like Nacos 2.x, from pages that are serialised in advance. In the
first run they agree; in the second, one still lists an instance that is offline on the others. Exits with 1 if an answer is
wrong, or if the first run takes more than 5 s or 200 MiB. Needs curl and /usr/bin/time.
"""

import argparse
import json
import random
import subprocess
import sys
import tempfile
import threading
import time
from dataclasses import dataclass
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from typing import Any
from urllib.parse import parse_qsl, urlsplit

ROOT = Path(__file__).resolve().parents[2]
INSTANCE_COUNT = 20_000
SERVICE_COUNT = 2_000
GROUP = "DEFAULT_GROUP"
# APIQuestion.pageSize. The members refuse any other size, because they have no such pages.
PAGE_SIZE = 200
MAX_SECONDS = 5
MAX_MIB = 200

Host = dict[str, Any]
Services = dict[str, list[Host]]


def generate() -> Services:
    """Returns services of uneven sizes, whose instances have the metadata of Spring Cloud or Dubbo in Kubernetes."""
    chance = random.Random(1)
    teams = ("orders", "payment", "stock", "search", "member")
    names = [f"{teams[number % len(teams)]}-service-{number}" for number in range(SERVICE_COUNT)]
    weights = [1 / (20 + rank) for rank in range(SERVICE_COUNT)]
    services: Services = {name: [] for name in names}
    for number, name in enumerate(names + chance.choices(names, weights, k=INSTANCE_COUNT - SERVICE_COUNT)):
        metadata = {
            "version": f"2.{number % 20}.0", "zone": f"cn-hangzhou-{'hij'[number % 3]}", "env": "production",
            "pod": f"{name}-{chance.getrandbits(40):010x}-{chance.getrandbits(20):05x}",
        }
        if number % 4:
            metadata |= {"preserved.register.source": "SPRING_CLOUD", "management.port": "8081"}
        else:
            metadata |= {
                "dubbo.endpoints": '[{"port":8080,"protocol":"tri"}]', "dubbo.metadata.storage-type": "local",
                "dubbo.metadata.revision": f"{chance.getrandbits(128):032x}",
                "dubbo.metadata-service.url-params": '{"connections":"1","version":"1.0.0","dubbo":"2.0.2","side":"provider"}',
            }
        ip = f"10.20.{number // 250}.{number % 250 + 1}"
        services[name].append({"valid": True, "metadata": metadata, "port": 8080, "ip": ip, "weight": 1.0, "enabled": True})
    return services


def encode(value: object) -> bytes:
    return json.dumps(value, separators=(",", ":")).encode()


class Registry:
    """What one member lists."""

    def __init__(self, services: Services) -> None:
        self.services = services
        items = [
            {
                "namespace": None, "serviceName": name, "groupName": GROUP, "metadata": {}, "protectThreshold": 0.0,
                "clusterMap": {"DEFAULT": {"clusterName": None, "healthChecker": None, "metadata": None, "hosts": hosts}},
            }
            for name, hosts in services.items()
        ]
        self.pages = [encode(items[first:first + PAGE_SIZE]) for first in range(0, len(items), PAGE_SIZE)]

    def answer(self, path: str, query: dict[str, str], members: list[str]) -> bytes | None:
        """Returns None for a request that 2.x or this mock does not know."""
        match path.removeprefix("/nacos/v1/"):
            case "core/cluster/nodes":
                nodes = [{"address": address, "state": "UP", "extendInfo": {"version": "2.5.1"}} for address in members]
                return encode({"code": 200, "data": nodes})
            case "console/namespaces":
                return encode({"code": 200, "data": [{"namespace": "", "namespaceShowName": "public"}]})
            case "ns/catalog/services" if query["pageSize"] == str(PAGE_SIZE):
                # 2.x answers page 0 with page 1.
                index = max(int(query["pageNo"]) - 1, 0)
                return self.pages[index] if index < len(self.pages) else b"[]"
            case "ns/catalog/service":
                return encode({"service": {"name": query["serviceName"], "groupName": GROUP}, "clusters": [{"name": "DEFAULT"}]})
            case "ns/catalog/instances":
                hosts = [
                    {"healthy" if key == "valid" else key: value for key, value in host.items()}
                    for host in self.services[query["serviceName"]]
                ]
                return encode({"list": hosts, "count": len(hosts)})
        return None


class Member(ThreadingHTTPServer):
    def __init__(self, registry: Registry, members: list[str]) -> None:
        """Starts to serve, and appends its own address to `members`."""
        super().__init__(("127.0.0.1", 0), Handler)
        self.registry, self.members = registry, members
        members.append(f"127.0.0.1:{self.server_port}")
        threading.Thread(target=self.serve_forever, daemon=True).start()


class Handler(BaseHTTPRequestHandler):
    server: Member

    def do_GET(self) -> None:
        url = urlsplit(self.path)
        body = self.server.registry.answer(url.path, dict(parse_qsl(url.query)), self.server.members)
        if body is None:
            self.send_error(404)
            return
        self.send_response(200)
        self.send_header("Content-Type", "application/json")
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def log_message(self, format: str, *args: Any) -> None:
        pass


@dataclass
class Cost:
    seconds: float
    mib: float


def measure(tool: str, address: str, disputed: list[str]) -> Cost:
    """Runs `status` once, and exits unless it counts every instance and finds exactly the `disputed` addresses."""
    with tempfile.NamedTemporaryFile("r") as peak:
        command = [tool, "status", f"nacos://{address}", "--format", "json"]
        began = time.perf_counter()
        result = subprocess.run(
            ["/usr/bin/time", "-q", "-f", "%M", "-o", peak.name, "timeout", "300", *command],
            stdin=subprocess.DEVNULL, capture_output=True, text=True, check=False,
        )
        cost = Cost(time.perf_counter() - began, int(peak.read().split()[-1]) / 1024)
    if result.returncode != (1 if disputed else 0):
        sys.exit(f"registry.py: unexpected exit status {result.returncode}: {result.stderr[:500]}{result.stdout[:500]}")
    status = json.loads(result.stdout)
    count = len(status["instances"]) + status["others"]
    found = [row["address"] for row in status["instances"] if row["disagreement"]]
    if (count, found) != (INSTANCE_COUNT, disputed):
        sys.exit(f"registry.py: {count} instances with {found} disputed, instead of {INSTANCE_COUNT} with {disputed}")
    return cost


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--tool", default=str(ROOT / ".build/release/nacoscope"))
    args = parser.parse_args()

    services = generate()
    online = Registry(services)
    addresses: list[str] = []
    members = [Member(online, addresses) for _ in range(3)]
    agreeing = measure(args.tool, addresses[0], disputed=[])
    summary = f"With agreeing nodes, `status` takes {agreeing.seconds:.2f} s and {agreeing.mib:.0f} MiB."
    print(summary, flush=True)

    name, (host, *others) = next(iter(services.items()))
    members[0].registry = members[1].registry = Registry(services | {name: [host | {"enabled": False}, *others]})
    differing = measure(args.tool, addresses[0], disputed=[f"{host['ip']}:{host['port']}"])
    print(f"With one disagreement, it takes {differing.seconds:.2f} s, including the wait of 3 s, and {differing.mib:.0f} MiB.")

    if agreeing.seconds > MAX_SECONDS or agreeing.mib > MAX_MIB:
        sys.exit(f"registry.py: the run with agreeing nodes exceeds {MAX_SECONDS} s or {MAX_MIB} MiB")


if __name__ == "__main__":
    main()
