"""The administrator's access to the API server. Polling with kubectl would keep a core busy."""

import json
import ssl
from functools import cache
from urllib.error import HTTPError
from urllib.request import Request, urlopen

from Tests.accuracy.scoring.cases import Failure
from Tests.accuracy.scoring.tool import Json

from .isolation import API_IP, STATE

AUDIT_LOG = STATE / "audit.jsonl"


@cache
def _tls() -> ssl.SSLContext:
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.load_verify_locations(STATE / "ca.crt")
    context.load_cert_chain(STATE / "admin.crt", STATE / "admin.key")
    return context


def request(path: str, method: str = "GET", body: Json | None = None) -> Json:
    """Returns an empty object for what does not exist."""
    data = json.dumps(body).encode() if body else None
    message = Request(f"https://{API_IP}{path}", data, {"Content-Type": "application/json"}, method=method)
    try:
        with urlopen(message, timeout=60, context=_tls()) as response:
            answer: Json = json.load(response)
            return answer
    except HTTPError as error:
        if error.code == 404 and method != "POST":
            return {}
        raise Failure(f"{method} {path}: {error.read().decode()}") from error


def has_condition(resource: Json, kind: str) -> bool:
    conditions = resource.get("status", {}).get("conditions", [])
    return any(one["type"] == kind and one["status"] == "True" for one in conditions)


def kubeconfig(user: Json) -> str:
    """For a file in `STATE`."""
    server = {"server": f"https://{API_IP}", "certificate-authority": "ca.crt"}
    return json.dumps({
        "apiVersion": "v1", "kind": "Config", "current-context": "one-node",
        "clusters": [{"name": "cluster", "cluster": server}],
        "users": [{"name": "user", "user": user}],
        "contexts": [{"name": "one-node", "context": {"cluster": "cluster", "user": "user"}}],
    })


def audit_events(namespace: str) -> list[Json]:
    """The requests of a namespace's service accounts."""
    lines = AUDIT_LOG.read_text().split("\n")[:-1]
    return [json.loads(line) for line in lines if f'"username":"system:serviceaccount:{namespace}:' in line]
