"""Adds an instance to a healthy cluster, and delays one of its changes on node3."""

import gzip
import json
import shutil
from collections import defaultdict
from collections.abc import Iterator
from datetime import datetime, timedelta, timezone
from pathlib import Path
from random import Random
from typing import NamedTuple

from .. import tool
from ..same_answer.editing import insert_records
from ..suite import Context

NODES = ("node1", "node2", "node3")
SERVICE, IP = "swept", "10.9.9.9"
ZONE = timezone(timedelta(hours=8))
# The fixtures have about a minute of logs from these times on.
STARTS = {
    "1.4.1": datetime(2026, 11, 23, 6, 53, 56, tzinfo=ZONE),
    "2.3.2": datetime(2026, 11, 23, 6, 21, 2, tzinfo=ZONE),
}
# The row that each kind of change gets.
HTTP_KINDS = {
    "registration": "registration", "offline": "offline", "online": "online", "removal": "removal",
    "expiry": "removal",
}
GRPC_KINDS = {"grpc-registration": "registration", "grpc-removal": "removal", "disconnect": "removal"}
# One delay is drawn between each two of these, in ms; the limits of both versions lie between 2.5 and 6 s.
DELAY_BOUNDS = (0, 1000, 2500, 3500, 4500, 6000, 10_000, 15_000)
PEER_MS, PUSH_MS, BEAT_MS, EXPIRY_MS = 300, 550, 5000, 31_000
# Access logs have whole seconds.
MAX_WIDTH_MS = 1200


class Trial(NamedTuple):
    version: str
    kind: str
    delay_ms: int
    # The part of a second at which the change is made.
    phase_ms: int
    over_ms: int


def trials(seed: int) -> Iterator[Trial]:
    random = Random(seed)
    for version in STARTS:
        for kind in HTTP_KINDS if version.startswith("1.") else HTTP_KINDS | GRPC_KINDS:
            for least, most in zip(DELAY_BOUNDS, DELAY_BOUNDS[1:], strict=False):
                delay = random.randint(least, most)
                over = max(2000, delay + random.randint(-1500, 1500))
                yield Trial(version, kind, delay, random.randint(50, 950), over)


class Logs:
    """The lines about the instance, by node and log. Times are ms after the start."""

    def __init__(self, trial: Trial):
        self.start, self.is_v1 = STARTS[trial.version], trial.version.startswith("1.")
        self.is_grpc = trial.kind in GRPC_KINDS
        connection = f"{int(self.start.timestamp() * 1000)}_{IP}_40000"
        self.client = connection if self.is_grpc else f"{IP}:8080#true"
        self.service = f"Service{{namespace='public', group='DEFAULT_GROUP', name='{SERVICE}', ephemeral=true, revision=1}}"
        self.lines: defaultdict[tuple[str, str], list[tuple[int, str]]] = defaultdict(list)

    def log(self, node: str, name: str, at: int, text: str) -> None:
        stamp = f"{self.start + timedelta(milliseconds=at):%F %T,%f}"[:-3]
        self.lines[node, name].append((at, f"{stamp} INFO {text}\n"))

    def request(self, at: int, method: str, path: str = "", query: str = "") -> None:
        stamp = f"{self.start + timedelta(milliseconds=at + 5):%d/%b/%Y:%T %z}"
        target = f"/nacos/v1/ns/instance{path}?serviceName=DEFAULT_GROUP%40%40{SERVICE}&ip={IP}&port=8080{query}"
        line = f'{IP} - - [{stamp}] "{method} {target} HTTP/1.1" 200 2 10 Nacos-Java-Client:v1.4.2 -\n'
        self.lines["node1", "access_log"].append((at, line))

    def change(self, kind: str, at: int, delay_ms: int = PEER_MS) -> None:
        """node1 makes the change, and its peers follow."""
        if not self.is_grpc and kind != "expiry":
            method = {"registration": "POST", "removal": "DELETE"}.get(kind, "PUT")
            self.request(at, method, query={"offline": "&enabled=false", "online": "&enabled=true"}.get(kind, ""))
        for node, delay in zip(NODES, (0, PEER_MS, delay_ms), strict=True):
            (self.datum if self.is_v1 else self._client)(node, kind, at + delay)

    def datum(self, node: str, kind: str, at: int) -> None:
        def instance(ip: str, is_enabled: bool) -> dict[str, object]:
            return {
                "instanceId": f"{ip}#8080#DEFAULT#DEFAULT_GROUP@@{SERVICE}", "ip": ip, "port": 8080, "weight": 1.0,
                "healthy": True, "enabled": is_enabled, "ephemeral": True, "clusterName": "DEFAULT",
                "serviceName": f"DEFAULT_GROUP@@{SERVICE}",
            }

        held = [instance("10.9.9.1", True)]
        if kind in ("registration", "offline", "online"):
            held.append(instance(IP, kind != "offline"))
        key = f"com.alibaba.nacos.naming.iplist.ephemeral.public##DEFAULT_GROUP@@{SERVICE}"
        value = json.dumps({"instanceList": held}, separators=(",", ":"))
        self.log(node, "naming-server", at, f"[NACOS-RAFT] datum is changed, key: {key}, value: {value}")

    def _client(self, node: str, kind: str, at: int) -> None:
        if kind == "registration":
            if node != "node1":
                self.log(node, "naming-distro", at, f"[Client-Add] Received distro client sync data {self.client}")
            self.log(node, "naming-server", at, f"Client connection {self.client} connect")
            self.log(node, "naming-server", at, f"Client change for service {self.service}, {self.client}")
        elif kind == "disconnect":
            text = f"Client connection {self.client} disconnect, remove instances and subscribers"
            self.log(node, "naming-server", at, text)
        elif kind in ("removal", "expiry"):
            self.log(node, "naming-server", at, f"Client remove for service {self.service}, {self.client}")
        held, listed = kind in ("registration", "offline", "online"), kind in ("registration", "online")
        sizes = f"originalSize={int(held)}, DataSize={int(listed)}"
        text = f"[PUSH-SUCC] 5ms, all delay time 555ms, SLA 555ms, {self.service}, {sizes}, target=10.9.9.8"
        self.log(node, "naming-push", at + PUSH_MS + 5, text)

    def write(self, directory: Path) -> None:
        for packed in list(directory.rglob("*.gz")):
            packed.with_suffix("").write_bytes(gzip.decompress(packed.read_bytes()))
            packed.unlink()
        for (node, name), lines in self.lines.items():
            file = next((directory / node).rglob(f"{name}*"))
            insert_records(file, [text.encode() for _, text in sorted(lines, key=lambda line: line[0])])


def _logs(trial: Trial) -> Logs:
    logs, kind = Logs(trial), trial.kind.removeprefix("grpc-")
    if logs.is_v1:
        for node in NODES:
            logs.datum(node, "removal", 0)
    at = trial.phase_ms + {"registration": 2000, "expiry": 3000 + EXPIRY_MS}.get(kind, 25_000)
    if kind != "registration":
        logs.change("registration", 2000)
    if kind == "online":
        logs.change("offline", 12_500)
    logs.change(kind, at, trial.delay_ms)
    last_beat = {"removal": at, "expiry": 3001}.get(kind, 55_000)
    for beat in () if logs.is_grpc else range(3000, last_beat, BEAT_MS):
        logs.request(beat, "PUT", "/beat")
    return logs


def check(trial: Trial, context: Context, directory: Path) -> Iterator[str]:
    for node in NODES:
        fixture = context.root / "fixtures" / f"healthy-{trial.version}" / node
        shutil.copytree(fixture, directory / node, copy_function=shutil.copyfile)
    logs = _logs(trial)
    logs.write(directory)
    change = (HTTP_KINDS | GRPC_KINDS)[trial.kind]

    def rows(over_ms: int) -> list[tool.Json]:
        table = tool.report(context, "sync", directory, "--over", f"{over_ms}ms", statuses=(0, 1))
        return [
            row
            for row in table["never"] + table["delays"]
            if (row["subject"]["ip"], row["node"], row["change"]) == (IP, "node3", change)
        ]

    true_ms, found = trial.delay_ms + (0 if logs.is_v1 else PUSH_MS), rows(1)
    if not found:
        if true_ms > MAX_WIDTH_MS:
            yield "has no row"
        return
    if len(found) > 1 or found[0]["from"] != "node1":
        yield f"has the rows {found}"
    least, most = found[0]["delayMs"], found[0]["atMostMs"]
    if most is None or not least <= true_ms <= most <= least + MAX_WIDTH_MS:
        yield f"took {true_ms} ms, but has the bounds {least} and {most}"
    if rows(trial.over_ms) != (found if least > trial.over_ms else []):
        yield f"has the lower bound {least}, but the wrong rows over {trial.over_ms}"
