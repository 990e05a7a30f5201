"""Replays what the nodes of a real cluster answered."""

import json
import re
from functools import partial
from pathlib import Path
from typing import NamedTuple

from ..tool import Json
from . import derived
from .server import BALANCER, Network, Request, Response

RECORDINGS = Path("Tests/accuracy/api")
STATES = ("agree", "behind", "offline", "node-down")
USERNAME = "nacos"
# The recordings have this in place of the real token.
TOKEN = "recorded.access.token"
RECORDED_PREFIX = "10.77.0."
# In the state `node-down`.
STOPPED_NODE = 2


class ReceivedRequest(NamedTuple):
    node: int
    method: str
    target: str


def versions(root: Path) -> list[str]:
    return sorted(path.parent.name for path in (root / RECORDINGS).glob("*/agree.jsonl"))


def _selection(path: str, parameters: dict[str, str]) -> tuple[str, ...]:
    """What chooses an answer, with the defaults and spellings that Nacos accepts."""
    group, service = parameters.get("groupName", ""), parameters.get("serviceName", "")
    if "@@" in service:
        group, service = service.split("@@", 1)
    return (
        path,
        parameters.get("namespaceId") or "public",
        group or "DEFAULT_GROUP",
        service,
        parameters.get("clusterName", ""),
        parameters.get("withInstances") or "false",
    )


class Cluster:
    """The nodes and a load balancer. The settings may be changed while they run."""

    def __init__(
        self, network: Network, root: Path, version: str, state: str = "agree", size: int = 3
    ) -> None:
        self.network = network
        self.nodes = range(1, size + 1)
        self.version = version
        self._rows: dict[str, list[Json]] = {}
        for name in STATES:
            lines = (root / RECORDINGS / version / f"{name}.jsonl").read_bytes().splitlines()
            self._rows[name] = [json.loads(line) for line in lines]
        self.has_login = any(row.get("token") for row in self._rows["agree"])
        # Nacos has had no default password since 2.4.
        self.password = "nacos" if tuple(map(int, version.split("."))) < (2, 4) else "lab"

        self.state = state
        # Nodes that accept a request and never answer.
        self.hanging: set[int] = set()
        # Nodes that close every connection, as `STOPPED_NODE` does in `node-down`.
        self.stopped: set[int] = set()
        # Each namespace repeats its last service this often under other names.
        self.extra_services = 0
        # The addresses that the nodes give for each other.
        self.member_prefix = network.prefix

        self.requests: list[ReceivedRequest] = []
        self.unrecorded: list[str] = []
        for number in (*self.nodes, BALANCER):
            network.serve(number, partial(self._respond, number))

    def add_state(self, name: str, rows: list[Json]) -> None:
        """Adds another recording of this version. Logins and refusals still come from `agree`."""
        self._rows[name] = rows

    def enter(self, state: str) -> None:
        """Changes the state. Nodes whose rows in it have the status 0 refuse connections."""
        refused = {row["node"] for row in self._rows[state] if row["status"] == 0}
        before = self.stopped
        after = {number for number in self.nodes if f"{RECORDED_PREFIX}{number}" in refused}
        # No request may reach a row without an answer while the state changes.
        self.stopped = before | after
        self.state = state
        self.stopped = after
        for number in after - before:
            self.network.stop(number)
        for number in before - after:
            self.network.serve(number, partial(self._respond, number))

    def _respond(self, node: int, request: Request) -> Response:
        stopped = {STOPPED_NODE} if self.state == "node-down" else self.stopped
        if node == BALANCER:
            running = [number for number in self.nodes if number not in stopped]
            node = running[len(self.requests) % len(running)]
        self.requests.append(ReceivedRequest(node, request.method, request.target))
        if node in self.hanging:
            self.network.closed.wait()
            return None
        if node in stopped:
            return None
        row = self._login_row(request) if request.method == "POST" else self._row(node, request)
        if row is None:
            self.unrecorded.append(f"{request.method} {request.target}")
            return 501, "no such request was recorded"
        body = row["body"]
        if row["status"] == 200 and "pageNo" in row["query"]:
            body = self._page(body, request.parameters)
        member = re.escape(RECORDED_PREFIX) + rf"(?=[1-{len(self.nodes)}]\b)"
        return row["status"], re.sub(member, self.member_prefix, body)

    def _login_row(self, request: Request) -> Json | None:
        given = request.parameters.get("username"), request.parameters.get("password")
        password = "right" if given == (USERNAME, self.password) else "wrong"
        path = request.path.replace("/users/login", "/login")
        rows = self._rows["agree"]
        return next((r for r in rows if r["path"] == path and r.get("password") == password), None)

    def _row(self, node: int, request: Request) -> Json | None:
        if self.has_login and request.token != TOKEN:
            anonymous = (row for row in self._rows["agree"] if row.get("token") == "none")
            path = derived.SAME_LOGIN.get(request.path, request.path)
            refusal = next((row for row in anonymous if row["path"] == path), None)
            if refusal and refusal["status"] in (401, 403):
                return refusal
        wanted = f"{RECORDED_PREFIX}{node}", request.method
        selection = _selection(request.path, request.parameters)
        rows = [
            row
            for row in self._rows[self.state]
            if (row["node"], row["method"]) == wanted and "token" not in row
        ]
        # No list of publishers was recorded with an address.
        if not (request.path in derived.PUBLISHERS and "ip" in request.parameters):
            for row in rows:
                if _selection(row["path"], row["query"]) == selection:
                    return row
        return derived.row(self.version, rows, request)

    def _page(self, body: str, parameters: dict[str, str]) -> str:
        """Cuts a page from a list that was recorded whole, as this version of Nacos does."""
        number, size = int(parameters.get("pageNo", 1)), int(parameters.get("pageSize", 20))
        whole = json.loads(body)
        holder: Json = {"list": whole} if isinstance(whole, list) else whole.get("data", whole)
        key = next(k for k in ("pageItems", "serviceList", "list", "subscribers") if k in holder)
        items = holder[key]
        if items and "clusterMap" in items[-1]:
            names = (f"copy-{index}" for index in range(self.extra_services))
            items = items + [{**items[-1], "serviceName": name} for name in names]
        if isinstance(whole, list):
            return json.dumps(bare_page(items, number, size, self.version.startswith("1.")))
        if key == "pageItems":
            page_count = (len(items) + size - 1) // size
            holder.update(totalCount=len(items), pageNumber=number, pagesAvailable=page_count)
        holder[key] = items[(number - 1) * size :][:size]
        return json.dumps(whole)


def bare_page(items: list[Json], number: int, size: int, is_version_1: bool) -> list[Json]:
    """A page of `catalog/services?withInstances=true`, which has no total.

    A short list is returned for every page number. 1.x numbers its pages from 0.
    """
    if len(items) < size or (is_version_1 and len(items) == size):
        return items
    index = number if is_version_1 else number - 1
    return items[max(index, 0) * size :][:size]
