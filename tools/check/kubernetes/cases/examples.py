"""The plain manifests in packaging/, with only the edits that they ask of a user."""

import json
import re
import shutil
import time
from concurrent.futures import ThreadPoolExecutor

from Tests.accuracy.scoring.api import mock
from Tests.accuracy.scoring.api.server import Request
from Tests.accuracy.scoring.cases import require
from Tests.accuracy.scoring.tool import Json

from .. import api, images
from ..namespace import Namespace, require_text
from ..programs import ROOT, run, wait_for
from ..recording import HEALTHY, INCIDENT, Replay
from ..standin import PASSWORD, TOKEN_KEY, USERNAME, Nacos, refuse_wrong_password
from .access import require_clean_audit
from .chart import wait_for_metric

SETTLE_SECONDS = 3
# Long enough to tell a hook that waits for the last node from one that only sleeps.
LAG_SECONDS = 12
V1_UPDATE = "PATCH", "/nacos/v1/ns/instance"
V3_UPDATE = "PUT", "/nacos/v3/admin/ns/instance/partial"


def _manifest(name: str, replacements: dict[str, str]) -> str:
    text = (ROOT / "packaging" / name).read_text()
    for pattern, replacement in replacements.items():
        text, count = re.subn(pattern, replacement, text)
        require(count > 0, f"{name} lacks /{pattern}/")
    return text


def plain_manifest(namespace: Namespace) -> None:
    nacos = Nacos(namespace)
    local = {"nacoscope:latest": images.NACOSCOPE, r"prom/node-exporter:\S+": images.EXPORTER}
    namespace.kubectl("apply", "-f", "-", stdin=_manifest("kubernetes.yaml", local))
    state = namespace.provide_volume("nacoscope-state")
    Replay(nacos, INCIDENT).play()
    pod = namespace.pod_with("app=nacoscope")
    namespace.wait_until_ready(pod)
    wait_for_metric(namespace, pod, r'nacoscope_tasks\S*severity="critical"\S* [1-9]')
    require(any(state.iterdir()), "the volume has no state")
    require_clean_audit(namespace, "exec")


def _delete_while_a_node_lags(nacos: Nacos, update: tuple[str, str] = V1_UPDATE) -> tuple[str, Json]:
    """Returns the application's pod and its instance, once the hook has taken it offline on two of three nodes."""
    namespace = nacos.namespace
    pod = namespace.pod_with("app=orders")
    namespace.wait_until_ready(pod)
    ip = namespace.status(pod)["podIP"]
    nacos.api.put("orders", mock.instance(ip))
    offline, wanted = mock.instance(ip, enabled=False), {"serviceName": "orders", "ip": ip, "enabled": "false"}
    applied: list[Request] = []

    def take_offline(node: mock.Node, request: Request) -> mock.Answer | None:
        if (request.method, request.path) != update:
            return refuse_wrong_password(node, request)
        if TOKEN_KEY not in request.token or not wanted.items() <= request.parameters.items():
            return mock.DENIED
        for one in nacos.api.nodes[:2]:
            one.put("orders", offline)
        applied.append(request)
        return 200, "ok"

    for node in nacos.api.nodes:
        node.intercept = take_offline
    namespace.delete(f"pods/{pod}")
    wait_for("the hook's request", lambda: applied, 60)
    return pod, offline


def _failed_hooks(namespace: Namespace) -> set[str]:
    events = namespace.get("events?fieldSelector=reason=FailedPreStopHook")["items"]
    return {event["involvedObject"]["name"] for event in events}


def _require_hook_to_wait(nacos: Nacos, update: tuple[str, str]) -> None:
    """Deploys the example, and deletes its pod."""
    namespace = nacos.namespace
    namespace.create("v1", "Secret", "orders-nacos", stringData={"username": USERNAME, "password": PASSWORD})
    namespace.kubectl("apply", "-f", "-", stdin=_manifest("kubernetes-prestop.yaml", {
        "nacoscope:latest": images.NACOSCOPE, "orders:latest": images.APPLICATION,
        r'(?<=SETTLE_SECONDS, value: ")\d+': str(SETTLE_SECONDS),
    }))
    pod, offline = _delete_while_a_node_lags(nacos, update)
    first_log = ThreadPoolExecutor(1).submit(namespace.kubectl, "logs", "--follow", pod)
    time.sleep(LAG_SECONDS)
    state = namespace.container_status(pod, "orders").get("state", {})
    require("running" in state, "the application stopped while a node still listed it")
    nacos.api.put("orders", offline)
    wait_for(f"the end of {pod}", lambda: not namespace.status(pod))
    require(not _failed_hooks(namespace), "the hook failed, although all nodes agreed", first_log.result())


def hook_v3(namespace: Namespace) -> None:
    """The example names no API, and Nacos has only that of 3.x."""
    _require_hook_to_wait(Nacos(namespace, version="3.0.3"), V3_UPDATE)


def hook(namespace: Namespace) -> None:
    nacos = Nacos(namespace)
    _require_hook_to_wait(nacos, V1_UPDATE)

    # This time the node never catches up. The hook fails, and the pod is deleted all the same.
    pod, _ = _delete_while_a_node_lags(nacos)
    log = namespace.kubectl("logs", "--follow", pod)
    require_text("the application's log", log, ["nacos-2"], [PASSWORD, TOKEN_KEY])
    wait_for(f"the end of {pod}", lambda: not namespace.status(pod))
    require(_failed_hooks(namespace) == {pod}, "the failed hook left no event")


def _run_job(namespace: Namespace, manifest: str, step: str) -> Json:
    created = json.loads(namespace.kubectl("create", "-l", f"step={step}", "-f", "-", "-o", "json", stdin=manifest))

    def finished() -> Json | None:
        job = api.request(f"/apis/batch/v1/namespaces/{namespace.name}/jobs/{created['metadata']['name']}")
        return job["status"] if api.has_condition(job, "Complete") or api.has_condition(job, "Failed") else None

    return wait_for(f"the Job '{step}'", finished, 300)


def many_clusters(namespace: Namespace) -> None:
    """A healthy directory, an archive with an incident, and an archive of which nothing can be read."""
    claim = {"accessModes": ["ReadWriteMany"], "resources": {"requests": {"storage": "1Gi"}}}
    for name in "nacos-logs", "nacos-reports":
        namespace.create("v1", "PersistentVolumeClaim", name, spec=claim)
    logs, reports = namespace.provide_volume("nacos-logs"), namespace.provide_volume("nacos-reports")
    nodes = "node1", "node2", "node3"
    for node in nodes:
        shutil.copytree(HEALTHY / node, logs / "mail" / node)
    run("tar", "czf", logs / "shop.tar.gz", "-C", INCIDENT, *nodes)
    (logs / "damaged.tar.gz").write_bytes((logs / "shop.tar.gz").read_bytes()[:60])
    namespace.create("v1", "ConfigMap", "nacos-clusters", data={"names": "mail\nshop.tar.gz\ndamaged.tar.gz\n"})
    edits = {"nacoscope-shell:latest": images.NACOSCOPE_SHELL, r"completions: \d+": "completions: 3"}
    manifest = _manifest("kubernetes-many-clusters.yaml", edits)
    status = _run_job(namespace, manifest, "analyze")
    indexes = status.get("completedIndexes"), status.get("failedIndexes")
    require(indexes == ("0,1", "2"), f"the completed and the failed indexes are {indexes}")
    require_text("shop.json", (reports / "shop.json").read_text(), [r"10\.0\.1\.21"], ["Read-only"])
    _run_job(namespace, manifest, "answer")
    answer = namespace.kubectl("logs", "--tail=-1", "-l", "step=answer")
    require_text("the answer", answer, [r"shop since \S+ 10\.0\.1\.21", "unknown: damaged", "1 is healthy: mail"])
