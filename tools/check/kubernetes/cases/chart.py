"""The Helm chart, from its installation to the first alert."""

import re
import threading
import time
from http.server import BaseHTTPRequestHandler
from socketserver import ThreadingTCPServer
from urllib.request import urlopen

from Tests.accuracy.scoring.api.mock import EXAMPLE_IP
from Tests.accuracy.scoring.cases import require, text_problems

from .. import images
from ..isolation import NODE_IP
from ..namespace import Namespace, require_text
from ..programs import ROOT, run, wait_for
from ..recording import INCIDENT, INSTANCE, Replay
from ..standin import PASSWORD, PODS, SIDECAR, TOKEN_KEY, USERNAME, Nacos, refuse_wrong_password
from .access import require_clean_audit

# Three periods of the readiness probe.
PROBED_SECONDS = 15
# A stop counts once two reads have seen it. Reads take at most a tenth of the time, so on a saturated machine they are 20 s apart.
START_SECONDS = 45
# Longer than the minute after which a lost connection is an alert.
SLOW_START_SECONDS = 70


def _install(namespace: Namespace, *values: str, release: str = "nacoscope") -> str:
    """Returns the pod, once it runs."""
    local = f"image.repository={images.REGISTRY}/nacoscope", f"image.tag={images.TAG}"
    settings = ",".join([*local, f"exporter.image={images.EXPORTER}", *values])
    run("helm", "install", release, ROOT / "packaging/helm/nacoscope", "--namespace", namespace.name, "--set", settings)
    pod = namespace.pod_with(f"app={release}")
    wait_for(f"{pod} to run", lambda: namespace.status(pod)["phase"] == "Running")
    return pod


def _start_receiver(namespace: Namespace) -> list[str]:
    """Puts its address into the Secret `alerts`. Returns the list to which it appends each message."""
    messages: list[str] = []

    class Handler(BaseHTTPRequestHandler):
        def do_POST(self) -> None:
            messages.append(self.rfile.read(int(self.headers["Content-Length"])).decode())
            self.send_response_only(200)
            self.end_headers()

    server = namespace.resources.enter_context(ThreadingTCPServer((NODE_IP, 0), Handler))
    threading.Thread(target=server.serve_forever, daemon=True).start()
    namespace.resources.callback(server.shutdown)
    address = f"http://{NODE_IP}:{server.server_address[1]}/"
    namespace.create("v1", "Secret", "alerts", stringData={"alert.yml": f"address: '{address}'\n"})
    return messages


def wait_for_metric(namespace: Namespace, pod: str, pattern: str) -> None:
    def is_served() -> bool:
        with urlopen(f"http://{namespace.status(pod)['podIP']}:9100/metrics", timeout=30) as response:
            return not text_problems(response.read().decode(), [pattern])

    wait_for(f"/{pattern}/ in the metrics", is_served)


def chart_api(namespace: Namespace) -> None:
    nacos, alerts = Nacos(namespace), _start_receiver(namespace)
    namespace.create("v1", "Secret", "nacoscope-login", stringData={"username": USERNAME, "password": PASSWORD})
    pod = _install(namespace, "alerts.secret=alerts")
    namespace.wait_until_ready(pod)
    require(not namespace.kubectl("get", "roles", "-o", "name"), "the default installation has a Role")
    wait_for_metric(namespace, pod, r"nacoscope_readable_nodes\S* 3")
    require(not alerts, "a healthy cluster caused an alert", "".join(alerts))
    nacos.api.put_example(stale_node=3)
    wait_for("the first alert", lambda: alerts)
    require_text("the alert", alerts[0], [EXAMPLE_IP, "nacos-2"], [PASSWORD, TOKEN_KEY])
    require_text("the log", namespace.kubectl("logs", pod), ["watching", EXAMPLE_IP], [PASSWORD, TOKEN_KEY])
    for node in nacos.api.nodes:
        node.is_down = True
    wait_for("the pod to be unready without Nacos", lambda: not namespace.is_ready(pod))


def chart_before_nacos(namespace: Namespace) -> None:
    """Installed with Nacos, the chart first finds no server, and then one without its account."""

    def wait_for_log(text: str) -> None:
        def all_logs() -> str:
            has_restarted = namespace.container_status(pod, "nacoscope")["restartCount"] > 0
            previous = namespace.kubectl("logs", pod, "--previous", "--ignore-errors") if has_restarted else ""
            return previous + namespace.kubectl("logs", pod)

        wait_for(f"'{text}' in the log of {pod}", lambda: text in all_logs())

    namespace.create("v1", "Secret", "nacoscope-login", stringData={"username": USERNAME, "password": PASSWORD})
    pod = _install(namespace)
    wait_for_log("not connected")
    nacos = Nacos(namespace, version="3.0.3", has_account=False)
    wait_for_log("the login was refused")
    require(not namespace.is_ready(pod), f"{pod} is ready, although it reads nothing")
    for node in nacos.api.nodes:
        node.intercept = refuse_wrong_password
    namespace.wait_until_ready(pod)
    wait_for_metric(namespace, pod, r"nacoscope_readable_nodes\S* 3")


def chart_rollout(namespace: Namespace) -> None:
    """Each pod is replaced in turn, and its peers miss it meanwhile."""
    nacos, alerts = Nacos(namespace, version="3.0.3"), _start_receiver(namespace)
    namespace.create("v1", "Secret", "nacoscope-login", stringData={"username": USERNAME, "password": PASSWORD})
    pod = _install(namespace, "alerts.secret=alerts", "extraArgs={--interval,2s}")
    namespace.wait_until_ready(pod)
    # One readable node makes the pod ready, but a member that has never answered is no restart.
    wait_for_metric(namespace, pod, r"nacoscope_readable_nodes\S* 3")
    for name, node, seconds in zip(reversed(PODS), reversed(nacos.api.nodes), (SLOW_START_SECONDS, START_SECONDS, START_SECONDS)):
        node.is_down = True
        nacos.replace(name)
        time.sleep(seconds)
        node.is_down, node.started_epoch_seconds = False, time.time()
        wait_for_metric(namespace, pod, r"nacoscope_readable_nodes\S* 3")
    # The end is announced when the copies of the last node's clients have expired.
    wait_for("the end of the rollout", lambda: "3 of 3 nodes done" in namespace.kubectl("logs", pod), 300)
    log = namespace.kubectl("logs", pod)
    require_text("the log", log, never=["WARNING", "CRITICAL", "exclude-member"])
    notices = re.findall(r"NOTICE +new +(.*)", log)
    require(sum("known bug" in title for title in notices) == 1, "the bugs of 3.0.3 are not one notice", log)
    require(len(notices) == 2, "the rollout is not one notice", log)
    require(not alerts, "the rollout caused an alert", "".join(alerts))


def chart_logs(namespace: Namespace) -> None:
    nacos, alerts = Nacos(namespace, [SIDECAR]), _start_receiver(namespace)
    own = nacos.processes("nacos-0")
    pod = _install(namespace, "alerts.secret=alerts", "api.enabled=false", "logs.enabled=true", "zone=Asia/Shanghai")
    Replay(nacos, INCIDENT).play()
    namespace.wait_until_ready(pod)
    wait_for("an alert about the instance", lambda: INSTANCE in "".join(alerts))
    nacos.exceed_memory("nacos-1")
    wait_for("an alert about the memory limit", lambda: "memory limit" in "".join(alerts))
    require_clean_audit(namespace, "exec")
    require(nacos.processes("nacos-0") > own, "follow has no process in nacos-0")
    run("helm", "uninstall", "nacoscope", "--namespace", namespace.name)
    wait_for("follow to leave nacos-0", lambda: nacos.processes("nacos-0") == own, 60)


def _require_unready(namespace: Namespace, pod: str, reason: str) -> None:
    wait_for(f"'{reason}' in the log of {pod}", lambda: reason in namespace.kubectl("logs", pod))
    for _ in range(PROBED_SECONDS):
        require(not namespace.is_ready(pod), f"{pod} is ready, although it reads nothing")
        time.sleep(1)


def chart_unready(namespace: Namespace) -> None:
    """Without the login, and without the right to exec."""
    nacos = Nacos(namespace)
    without_login = _install(namespace, release="nacoscope-api")
    allowed = _install(namespace, "api.enabled=false", "logs.enabled=true")
    Replay(nacos, INCIDENT).play()
    _require_unready(namespace, without_login, "NACOS_PASSWORD")
    role = namespace.kubectl("get", "role/nacoscope", "-o", "json")
    role = namespace.kubectl("replace", "-f", "-", "-o", "json", stdin=role.replace("pods/exec", "pods/status"))
    namespace.kubectl("delete", "pod", allowed)
    denied = namespace.pod_with("app=nacoscope")
    wait_for(f"{denied} to run", lambda: namespace.status(denied)["phase"] == "Running")
    _require_unready(namespace, denied, "pods/exec")
    namespace.kubectl("replace", "-f", "-", stdin=role.replace("pods/status", "pods/exec"))
    namespace.wait_until_ready(denied)
