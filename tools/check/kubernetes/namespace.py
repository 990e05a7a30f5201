"""What a case uses to create pods and to run nacoscope. Each case has its own Kubernetes namespace."""

import os
import subprocess
import tempfile
from collections.abc import Mapping, Sequence
from contextlib import ExitStack
from pathlib import Path

from Tests.accuracy.scoring.cases import Failure, text_problems
from Tests.accuracy.scoring.tool import Json

from . import api, images
from .cluster import NODE
from .isolation import STATE
from .programs import run, wait_for

NOBODY = 65534
RESTRICTED = {
    "runAsNonRoot": True, "runAsUser": NOBODY, "allowPrivilegeEscalation": False,
    "capabilities": {"drop": ["ALL"]}, "seccompProfile": {"type": "RuntimeDefault"},
}
RBAC = "rbac.authorization.k8s.io/v1"
# Verbs by resource.
Rights = Mapping[str, Sequence[str]]
READ_LOGS: Rights = {"pods": ["get", "list"], "pods/exec": ["get", "create"], "pods/log": ["get"]}


def container(name: str, script: str) -> Json:
    return {"name": name, "image": images.SHELL, "command": ["sh", "-c", script], "securityContext": RESTRICTED}


def require_text(what: str, text: str, says: Sequence[str] = (), never: Sequence[str] = ()) -> None:
    if problems := text_problems(text, says, never):
        raise Failure(f"{what} {'; '.join(problems)}\n{text[:3000]}")


class Namespace:
    """It enforces the Pod Security Standard `restricted`."""

    def __init__(self, name: str, tool: Path, resources: ExitStack) -> None:
        self.name, self.tool = name, tool
        # Released when the case ends.
        self.resources = resources
        self.directory = Path(tempfile.mkdtemp())
        self._path = f"/api/v1/namespaces/{name}"
        labels = {"pod-security.kubernetes.io/enforce": "restricted"}
        api.request("/api/v1/namespaces", "POST", {"metadata": {"name": name, "labels": labels}})
        resources.callback(api.request, self._path, "DELETE")
        wait_for("the default service account", lambda: self.get("serviceaccounts/default"))
        self.create("v1", "ServiceAccount", "user")
        token = api.request(f"{self._path}/serviceaccounts/user/token", "POST", {"spec": {"expirationSeconds": 86400}})
        kubeconfig = STATE / f"{name}.kubeconfig"
        kubeconfig.write_text(api.kubeconfig({"token": token["status"]["token"]}))
        # For nacoscope outside the cluster. It has only the rights given to `allow`.
        self.environment = {**os.environ, "KUBECONFIG": str(kubeconfig)}

    def create(self, version: str, kind: str, name: str, **fields: object) -> None:
        prefix = self._path if version == "v1" else f"/apis/{version}/namespaces/{self.name}"
        api.request(f"{prefix}/{kind.lower()}s", "POST", {"metadata": {"name": name}, **fields})

    def get(self, path: str) -> Json:
        return api.request(f"{self._path}/{path}")

    def delete(self, path: str) -> None:
        api.request(f"{self._path}/{path}", "DELETE")

    def kubectl(self, *words: str | Path, stdin: str = "") -> str:
        return run("kubectl", "--namespace", self.name, *words, stdin=stdin)

    def allow(self, rights: Rights) -> None:
        name = "-".join(rights).replace("/", ".")
        rules = [{"apiGroups": [""], "resources": [one], "verbs": verbs} for one, verbs in rights.items()]
        self.create(RBAC, "Role", name, rules=rules)
        subjects = [{"kind": "ServiceAccount", "name": "user"}]
        self.create(RBAC, "RoleBinding", name, roleRef={"kind": "Role", "name": name}, subjects=subjects)

    def provide_volume(self, claim: str) -> Path:
        """Does the work of a storage provisioner. Returns the volume's directory."""
        directory = self.directory / claim
        directory.mkdir()
        spec = self.get(f"persistentvolumeclaims/{claim}")["spec"]
        on_node = {"key": "kubernetes.io/hostname", "operator": "In", "values": [NODE]}
        api.request("/api/v1/persistentvolumes", "POST", {
            "metadata": {"generateName": f"{claim}-"},
            "spec": {
                "capacity": spec["resources"]["requests"], "accessModes": spec["accessModes"],
                "local": {"path": str(directory)}, "claimRef": {"namespace": self.name, "name": claim},
                "nodeAffinity": {"required": {"nodeSelectorTerms": [{"matchExpressions": [on_node]}]}},
            },
        })
        return directory

    def status(self, pod: str) -> Json:
        status: Json = self.get(f"pods/{pod}").get("status", {})
        return status

    def container_status(self, pod: str, name: str) -> Json:
        status = self.status(pod)
        statuses = status.get("initContainerStatuses", []) + status.get("containerStatuses", [])
        return next((one for one in statuses if one["name"] == name), {})

    def is_ready(self, pod: str) -> bool:
        return api.has_condition(self.get(f"pods/{pod}"), "Ready")

    def wait_until_ready(self, pod: str) -> None:
        wait_for(f"{pod} to be ready", lambda: self.is_ready(pod))

    def wait_for_reason(self, pod: str, name: str, reason: str) -> None:
        def current() -> object:
            return self.container_status(pod, name).get("state", {}).get("waiting", {}).get("reason")

        wait_for(f"{reason} of {pod}", lambda: current() == reason)

    def pod_with(self, label: str) -> str:
        pods = wait_for(f"a pod with {label}", lambda: self.get(f"pods?labelSelector={label}")["items"])
        return str(pods[0]["metadata"]["name"])

    def expect(
        self, statuses: Sequence[int], *words: str | Path, says: Sequence[str] = (), never: Sequence[str] = ()
    ) -> str:
        """Runs nacoscope outside the cluster, and returns its standard output."""
        done = subprocess.run([self.tool, *words], env=self.environment, capture_output=True, text=True, timeout=240)
        command, output = f"`nacoscope {' '.join(map(str, words))}`", done.stderr + done.stdout
        if done.returncode not in statuses:
            raise Failure(f"{command} exited with {done.returncode}\n{output[:3000]}")
        require_text(command, output, says, never)
        return done.stdout

    def start(self, *words: str) -> tuple[subprocess.Popen[bytes], Path]:
        """Starts nacoscope outside the cluster, in its own process group. The file gets all of its output."""
        with tempfile.NamedTemporaryFile(dir=self.directory, delete=False) as output:
            process = subprocess.Popen(
                [self.tool, *words], env=self.environment, stdout=output, stderr=output, start_new_session=True
            )
        self.resources.callback(process.terminate)
        return process, Path(output.name)

    def describe(self) -> str:
        """For the report of a failure."""
        warnings = self.get("events?fieldSelector=type=Warning")["items"][-5:]
        lines = (f"{one['involvedObject']['name']}: {one['message']}\n" for one in warnings)
        logs = self.kubectl("logs", "--selector=app.kubernetes.io/name=nacoscope", "--ignore-errors")
        return self.kubectl("get", "pods") + "".join(lines) + logs
