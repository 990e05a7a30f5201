"""A stand-in for Nacos, with the names, containers and volumes of the official Helm chart.

Each pod relays its port 8848 to a simulated node in this process, so a case can change the answers at any time.
`recording.py` writes the logs.
"""

from collections.abc import Sequence
from contextlib import closing
from pathlib import Path

from Tests.accuracy.scoring.api import mock
from Tests.accuracy.scoring.api.server import PORT, Network, Request
from Tests.accuracy.scoring.tool import Json

from . import images
from .isolation import SERVER_PREFIX
from .namespace import RESTRICTED, Namespace, container
from .programs import run, wait_for

USERNAME, PASSWORD, TOKEN_KEY = "watcher", "pw-5f1c9e27", "token-8d3b60a4"
PODS = "nacos-0", "nacos-1", "nacos-2"
LABELS = {"app.kubernetes.io/name": "nacos", "app.kubernetes.io/instance": "nacos"}
INIT_CONTAINER = "peer-finder-plugin-install"
# Like a distroless proxy, it has no shell.
SIDECAR = {"name": "istio-proxy", "image": images.PAUSE, "securityContext": RESTRICTED}

SCRIPT = f"""
if [ -e /home/nacos/data/failure ]; then cat /home/nacos/data/failure; exit 1; fi
fill_memory() {{ exec awk 'BEGIN {{ for (text = "x"; ; ) text = text text }}'; }}
trap fill_memory USR1
trap 'exit 143' TERM
nc -ll -p {PORT} -e nc "$NODES$((${{HOSTNAME##*-}} + 1))" {PORT} &
wait
"""


class NodeNetwork(Network):
    """Addresses of the Kubernetes node, which pods can reach."""

    def host(self, number: int) -> str:
        return f"{SERVER_PREFIX}{self.prefix.split('.')[2]}.{number}"


def pod_spec(sidecars: Sequence[Json] = (), node_prefix: str = SERVER_PREFIX) -> Json:
    nacos = {
        **container("nacos", SCRIPT),
        "env": [{"name": "NODES", "value": node_prefix}],
        "ports": [{"name": "http", "containerPort": PORT}],
        "resources": {"limits": {"memory": "64Mi"}},
        "volumeMounts": [{"name": name, "mountPath": f"/home/nacos/{name}"} for name in ("logs", "conf", "data")],
    }
    return {
        "terminationGracePeriodSeconds": 2,
        "initContainers": [container(INIT_CONTAINER, "true")],
        "containers": [*sidecars, nacos],
        "volumes": [{"name": name, "emptyDir": {}} for name in ("logs", "conf", "data")],
    }


def refuse_wrong_password(_: mock.Node, request: Request) -> mock.Answer | None:
    login = request.parameters.get("username"), request.parameters.get("password")
    return (403, "user not found!") if request.path.endswith("/login") and login != (USERNAME, PASSWORD) else None


def refuse_every_login(_: mock.Node, request: Request) -> mock.Answer | None:
    return (403, "user not found!") if request.path.endswith("/login") else None


class Nacos:
    """Three ready pods. Their API needs a login, and has `mock.EXAMPLE_IP` offline."""

    def __init__(
        self, namespace: Namespace, sidecars: Sequence[Json] = (), version: str = "2.5.1", has_account: bool = True
    ) -> None:
        self.namespace = namespace
        network = namespace.resources.enter_context(closing(NodeNetwork()))
        self.api = mock.Cluster(network, *[version] * len(PODS))
        self.api.put_example()
        for pod, node in zip(PODS, self.api.nodes):
            node.host = f"{pod}.nacos-hs.{namespace.name}.svc.cluster.local"
            node.address = f"{node.host}:{PORT}"
            node.requires_login, node.token_key = True, TOKEN_KEY
            node.intercept = refuse_wrong_password if has_account else refuse_every_login
        service = {"selector": LABELS, "ports": [{"name": "http", "port": PORT}]}
        namespace.create("v1", "Service", "nacos-cs", spec=service)
        namespace.create("v1", "Service", "nacos-hs", spec={**service, "clusterIP": "None"})
        namespace.create("apps/v1", "StatefulSet", "nacos", spec={
            "replicas": len(PODS), "serviceName": "nacos-hs", "podManagementPolicy": "Parallel",
            "selector": {"matchLabels": LABELS},
            "template": {"metadata": {"labels": LABELS}, "spec": pod_spec(sidecars, network.host(0)[:-1])},
        })
        for pod in PODS:
            namespace.wait_until_ready(pod)

    def home(self, pod: str) -> Path:
        """The pod's /home/nacos, as the node sees it."""
        uid = self.namespace.get(f"pods/{pod}")["metadata"]["uid"]
        return Path("/var/lib/kubelet/pods", uid, "volumes/kubernetes.io~empty-dir")

    def _container_id(self, pod: str) -> str:
        return str(self.namespace.container_status(pod, "nacos")["containerID"]).removeprefix("containerd://")

    def processes(self, pod: str) -> set[int]:
        lines = run("ctr", "--namespace=k8s.io", "tasks", "ps", self._container_id(pod)).splitlines()
        return {int(line.split()[0]) for line in lines[1:]}

    def kill(self, pod: str, signal: str = "SIGKILL") -> Json:
        """Returns how the container ended, once kubelet has started it again."""
        run("ctr", "--namespace=k8s.io", "tasks", "kill", "--signal", signal, self._container_id(pod))
        state = wait_for(f"a restart of {pod}", lambda: self.namespace.container_status(pod, "nacos")["lastState"])
        return dict(state["terminated"])

    def exceed_memory(self, pod: str) -> Json:
        return self.kill(pod, "SIGUSR1")

    def crash_repeatedly(self, pod: str, output: bytes) -> None:
        (self.home(pod) / "data/failure").write_bytes(output)
        self.kill(pod)
        self.namespace.wait_for_reason(pod, "nacos", "CrashLoopBackOff")

    def replace(self, pod: str) -> None:
        """Deletes the pod, and with it its logs."""
        path = f"pods/{pod}"
        old = self.namespace.get(path)["metadata"]["uid"]
        self.namespace.delete(path)
        wait_for(f"a new {pod}", lambda: self.namespace.get(path).get("metadata", {}).get("uid", old) != old)
        self.namespace.wait_until_ready(pod)

    def finish_job(self) -> str:
        """Runs the Job with which the official operator creates the tables. Returns its pod."""
        name = "nacos-mysql-sql-init"
        spec = {"restartPolicy": "Never", "containers": [container("mysql", "true")]}
        self.namespace.create("batch/v1", "Job", name, spec={"template": {"spec": spec}})
        pod = self.namespace.pod_with(f"job-name={name}")
        wait_for(f"{pod} to finish", lambda: self.namespace.status(pod)["phase"] == "Succeeded")
        return pod
