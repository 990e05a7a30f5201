"""Starts the control plane and the node. They end with the namespaces that they run in."""

import json
import subprocess
from collections.abc import Callable
from pathlib import Path

from Tests.accuracy.scoring.cases import Failure

from . import api, dns, images
from .isolation import API_IP, BRIDGE, NODE_IP, POD_RANGE, SERVER_PREFIX, SERVICE_RANGE, STATE
from .programs import DEBIAN, run, wait_for

NODE = "node"
KUBECONFIG = STATE / "kubeconfig"
CONTAINERD_SOCKET = Path("/run/containerd/containerd.sock")

CONTAINERD = f"""
version = 2
disabled_plugins = ["io.containerd.internal.v1.opt", "io.containerd.snapshotter.v1.aufs"]
[plugins."io.containerd.grpc.v1.cri"]
sandbox_image = "{images.PAUSE}"
disable_apparmor = true
restrict_oom_score_adj = true
cni = {{bin_dir = "{DEBIAN}/usr/lib/cni", conf_dir = "{STATE}/cni"}}
"""
NETWORK = {
    "cniVersion": "0.4.0", "name": "pods", "type": "bridge", "bridge": BRIDGE, "isGateway": True,
    "ipam": {
        "type": "host-local", "subnet": POD_RANGE,
        "routes": [{"dst": SERVICE_RANGE}, {"dst": f"{SERVER_PREFIX}0.0/16"}],
    },
}
KUBELET = {
    "apiVersion": "kubelet.config.k8s.io/v1beta1", "kind": "KubeletConfiguration",
    "authentication": {"x509": {"clientCAFile": "ca.crt"}},
    "tlsCertFile": "admin.crt", "tlsPrivateKeyFile": "admin.key",
    "containerRuntimeEndpoint": f"unix://{CONTAINERD_SOCKET}",
    "protectKernelDefaults": True, "makeIPTablesUtilChains": False, "oomScoreAdj": 0,
    "cgroupDriver": "cgroupfs", "failSwapOn": False, "volumePluginDir": f"{STATE}/volume-plugins",
    "resolvConf": "", "clusterDNS": [NODE_IP], "clusterDomain": "cluster.local",
    "evictionHard": {"memory.available": "50Mi"}, "volumeStatsAggPeriod": "10s",
}
# nacoscope always runs as a service account. This is the most that an audit log can hold about it.
AUDIT_POLICY = {
    "apiVersion": "audit.k8s.io/v1", "kind": "Policy", "omitStages": ["RequestReceived"],
    "rules": [{"level": "RequestResponse", "userGroups": ["system:serviceaccounts"]}],
}


def _write_configuration() -> None:
    request = "openssl", "req", "-x509", "-newkey", "rsa:2048", "-nodes", "-days", "30"
    run(*request, "-subj", "/CN=ca", "-keyout", "ca.key", "-out", "ca.crt", cwd=STATE)
    # All components share this certificate, as servers and as clients.
    run(
        *request, "-subj", "/O=system:masters/CN=admin", "-keyout", "admin.key", "-out", "admin.crt",
        "-CA", "ca.crt", "-CAkey", "ca.key", "-addext", "basicConstraints=CA:FALSE",
        "-addext", f"subjectAltName=IP:{API_IP},IP:{NODE_IP}", cwd=STATE,
    )
    KUBECONFIG.write_text(api.kubeconfig({"client-certificate": "admin.crt", "client-key": "admin.key"}))
    (STATE / "containerd.toml").write_text(CONTAINERD)
    (STATE / "cni").mkdir()
    for name, value in ("cni/pods.conf", NETWORK), ("kubelet.json", KUBELET), ("policy.json", AUDIT_POLICY):
        (STATE / name).write_text(json.dumps(value))


class _Components:
    def __init__(self) -> None:
        self._processes: dict[str, subprocess.Popen[bytes]] = {}

    def start(self, name: str, *options: str) -> None:
        with open(STATE / f"{name}.log", "wb") as log:
            self._processes[name] = subprocess.Popen([name, *options], cwd=STATE, stdout=log, stderr=log)

    def wait_for(self, what: str, is_up: Callable[[], object]) -> None:
        def poll() -> object:
            for name, process in self._processes.items():
                if process.poll() is not None:
                    raise Failure(f"{name} exited:\n{(STATE / f'{name}.log').read_text()[-2000:]}")
            try:
                return is_up()
            except (OSError, Failure):
                return False

        wait_for(what, poll)


def start() -> None:
    _write_configuration()
    components = _Components()
    components.start("etcd", "--data-dir=etcd")
    components.start("containerd", "--config=containerd.toml")
    # It listens on the address of the Service `kubernetes`, so pods reach it without kube-proxy.
    components.start(
        "kube-apiserver", "--etcd-servers=http://127.0.0.1:2379", "--secure-port=443",
        f"--advertise-address={API_IP}", f"--service-cluster-ip-range={SERVICE_RANGE}",
        "--authorization-mode=Node,RBAC", "--client-ca-file=ca.crt",
        "--tls-cert-file=admin.crt", "--tls-private-key-file=admin.key",
        "--kubelet-client-certificate=admin.crt", "--kubelet-client-key=admin.key",
        "--kubelet-preferred-address-types=InternalIP", f"--service-account-issuer=https://{API_IP}",
        "--service-account-key-file=admin.key", "--service-account-signing-key-file=admin.key",
        "--audit-policy-file=policy.json", f"--audit-log-path={api.AUDIT_LOG}",
    )
    components.wait_for("containerd", CONTAINERD_SOCKET.exists)
    images.load_basics()
    components.wait_for("the API server", lambda: api.request("/api/v1/namespaces/default/services/kubernetes"))
    controller = f"--kubeconfig={KUBECONFIG}", "--leader-elect=false", "--secure-port=0"
    components.start("kube-scheduler", *controller)
    components.start(
        "kube-controller-manager", *controller, "--root-ca-file=ca.crt",
        "--service-account-private-key-file=admin.key", f"--flex-volume-plugin-dir={STATE}/volume-plugins",
    )
    components.start(
        "kubelet", f"--kubeconfig={KUBECONFIG}", f"--config={STATE}/kubelet.json",
        f"--hostname-override={NODE}", f"--node-ip={NODE_IP}",
    )
    dns.start()
    components.wait_for("the node", lambda: api.has_condition(api.request(f"/api/v1/nodes/{NODE}"), "Ready"))
    components.wait_for("the controllers", lambda: api.request("/api/v1/namespaces/default/serviceaccounts/default"))
