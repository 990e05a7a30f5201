"""The rights that nacoscope needs, and the traces that it leaves in a cluster."""

import os
import signal
from contextlib import suppress
from pathlib import Path

from Tests.accuracy.scoring.api.mock import EXAMPLE_IP
from Tests.accuracy.scoring.cases import require

from .. import api
from ..namespace import READ_LOGS, Namespace, require_text
from ..programs import wait_for
from ..recording import INCIDENT, INCIDENT_ANSWER, INSTANCE, Replay
from ..standin import PASSWORD, PODS, TOKEN_KEY, USERNAME, Nacos
from .pods import ALL_CLEAR


def require_clean_audit(namespace: Namespace, subresource: str) -> None:
    """The audit log shows this kind of access to every pod, no 403 from Kubernetes, and no change."""
    events = api.audit_events(namespace.name)
    reached = set()
    for event in events:
        target, request = event.get("objectRef", {}), f"{event['verb']} {event['requestURI']}"
        # nacoscope sends the password only after Nacos has answered 403, and the pod proxy passes that status on.
        is_allowed = event["annotations"]["authorization.k8s.io/decision"] == "allow"
        is_from_nacos = is_allowed and target.get("subresource") == "proxy"
        require(is_from_nacos or event["responseStatus"]["code"] != 403, "the audit log has a 403", request)
        if target.get("subresource") == subresource:
            reached.add(target["name"].split(":")[0])
        else:
            require(event["verb"] in ("get", "list"), "nacoscope did more than read", request)
    require(reached == set(PODS), f"the audit log has pods/{subresource} for {sorted(reached)}")


def denied_exec(namespace: Namespace) -> None:
    namespace.allow({"pods": ["get"]})
    Replay(Nacos(namespace), INCIDENT).play()
    named = [f"k8s://{namespace.name}/{pod}" for pod in PODS]
    namespace.expect([2], *named, says=["forbidden", "pods/exec"], never=ALL_CLEAR)
    namespace.expect([2], "status", *named, INSTANCE, "--expect", "offline", says=["pods/exec"])
    namespace.expect([2], f"k8s://{namespace.name}/nacos-*", says=["cannot list"], never=ALL_CLEAR)
    namespace.allow({"pods/exec": READ_LOGS["pods/exec"]})
    namespace.expect([1], *named, says=INCIDENT_ANSWER)


def pod_proxy(namespace: Namespace) -> None:
    namespace.allow({"pods": ["get", "list"], "pods/proxy": ["get", "create"]})
    nacos, secrets = Nacos(namespace), (PASSWORD, TOKEN_KEY)
    offline = f"{EXAMPLE_IP}:8080", "--expect", "offline"
    check = "status", f"nacos+k8s://{namespace.name}/sts/nacos", *offline
    namespace.environment |= {"NACOS_USERNAME": USERNAME, "NACOS_PASSWORD": PASSWORD}
    namespace.expect([0], *check, never=secrets)
    nacos.api.put_example(stale_node=3)
    namespace.expect([1], *check, says=["nacos-2"], never=secrets)
    # The stale node must not be overlooked when only another one is named.
    namespace.expect([1, 2], "status", f"nacos+k8s://{namespace.name}/nacos-0", *offline, says=["nacos-2"])
    with_token = {one.node for one in nacos.api.exchanges if TOKEN_KEY in one.request.token}
    require(len(with_token) == len(PODS), f"the token reached {len(with_token)} nodes")
    require_clean_audit(namespace, "proxy")
    nacos.api.put_example()
    nacos.api.nodes[2].is_down = True
    namespace.expect([1, 2], *check, says=["nacos-2"], never=secrets)
    nacos.api.nodes[2].is_down = False
    namespace.environment["NACOS_PASSWORD"] = f"not-{PASSWORD}"
    namespace.expect([2], *check, says=["login|password"], never=secrets)
    require_text("the audit log", api.AUDIT_LOG.read_text(), ["/proxy/nacos/v1/auth/login"], secrets)


def _opens(pid: int, name: str) -> bool:
    with suppress(OSError):
        return any(link.readlink().name == name for link in Path(f"/proc/{pid}/fd").iterdir())
    return False


def interrupted_fetch(namespace: Namespace) -> None:
    """containerd 1.6 does not end an exec whose client has left."""
    namespace.allow(READ_LOGS)
    nacos, source = Nacos(namespace), f"k8s://{namespace.name}/nacos-0"
    own = nacos.processes("nacos-0")
    # About 200 MB that take gzip several seconds.
    lines = "".join(f"2026-01-01 00:00:00,000 INFO {os.urandom(84).hex()}\n" for _ in range(1000))
    (nacos.home("nacos-0") / "logs/naming-server.log").write_text(lines * 1000)
    for number in signal.SIGINT, signal.SIGKILL:
        process, output = namespace.start(source)
        wait_for("the fetch", lambda: any(_opens(pid, "naming-server.log") for pid in nacos.processes("nacos-0")))
        os.killpg(process.pid, number)
        require(process.wait(30) in (-number, 128 + number), "the fetch was not interrupted", output.read_text())
        wait_for(f"the fetch to leave the pod after {number.name}", lambda: nacos.processes("nacos-0") == own, 30)
