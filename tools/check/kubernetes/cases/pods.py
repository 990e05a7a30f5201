"""What `k8s://` says about pods that are replaced, killed, crashing or unusual."""

from datetime import datetime
from pathlib import Path

from Tests.accuracy.scoring.cases import require

from ..namespace import READ_LOGS, Namespace, container, require_text
from ..programs import ROOT, run, wait_for
from ..recording import HEALTHY, INCIDENT, INCIDENT_ANSWER, INSTANCE, ZONE, Replay, time_of, written_now
from ..standin import INIT_CONTAINER, SIDECAR, Nacos, pod_spec

FAILED_START = ROOT / "Tests/accuracy/field/starts-and-stops/public-key-retrieval-is-not-allowed/in/logs/nacos.log"
ALL_CLEAR = "Nothing went wrong", "Nothing to do", "All nodes were healthy", "show no fault"
PAUSE = "pause of the Nacos process", "without a restart"
# After the kill in `node-crash`, node1 is up again in 84 s.
RECOVERY_SECONDS = 95


def _play_until_the_kill(nacos: Nacos) -> tuple[Replay, float]:
    directory = nacos.namespace.directory
    run("tar", "xf", ROOT / "Tests/accuracy/captures/production/2.5.1-node-crash.tar.xz", "-C", directory)
    recording = directory / "2.5.1/node-crash"
    killed = time_of(recording, "node-kill")
    replay = Replay(nacos, recording, start=killed - 30)
    replay.play(until=killed)
    return replay, killed


def _clock(timestamp: str) -> str:
    return f"{datetime.fromisoformat(timestamp).astimezone(ZONE):%H:%M:%S}"


def _live_and_collected(namespace: Namespace, source: str, statuses: list[int]) -> tuple[str, Path]:
    archive = namespace.directory / "logs.tar.gz"
    namespace.expect(statuses, "collect", source, "-o", archive)
    return source, archive


def replaced_pod(namespace: Namespace) -> None:
    namespace.allow(READ_LOGS)
    nacos, source = Nacos(namespace), f"k8s://{namespace.name}/nacos-*"
    _, followed = namespace.start("follow", source)
    replay, killed = _play_until_the_kill(nacos)
    nacos.replace("nacos-0")
    replay.play(until=killed + RECOVERY_SECONDS)
    created = _clock(namespace.get("pods/nacos-0")["metadata"]["creationTimestamp"])
    says = "nacos-0 was down while its pod was replaced", created
    namespace.expect([0, 1], source, says=says, never=[*PAUSE, "nacos-[12] was down", "memory limit"])
    never = "Defaulted container", "exited with 0"
    require_text("follow", followed.read_text(), ["watching 3 nodes", "nacos-0: connected again", says[0]], never)


def out_of_memory(namespace: Namespace) -> None:
    namespace.allow(READ_LOGS)
    nacos, source = Nacos(namespace), f"k8s://{namespace.name}/nacos-*"
    _, followed = namespace.start("follow", source)
    replay, killed = _play_until_the_kill(nacos)
    end = nacos.exceed_memory("nacos-0")
    require(end["reason"] == "OOMKilled", f"the runtime reported no kill for memory: {end}")
    replay.play(until=killed + RECOVERY_SECONDS)
    cause = "nacos-0 was killed for exceeding its memory limit"
    for one in _live_and_collected(namespace, source, [0]):
        namespace.expect([0, 1], one, says=[f"{cause} at {_clock(end['finishedAt'])}"], never=PAUSE)
    require_text("follow", followed.read_text(), [cause])


def crash_loop(namespace: Namespace) -> None:
    """The reason is only in the container's output. Without the right to read that, the status remains."""
    namespace.allow({"pods": READ_LOGS["pods"], "pods/exec": READ_LOGS["pods/exec"]})
    nacos, source = Nacos(namespace), f"k8s://{namespace.name}/nacos-*"
    Replay(nacos, HEALTHY).play(until=time_of(HEALTHY, "offline") + 5)
    nacos.crash_repeatedly("nacos-1", written_now(FAILED_START))
    crash = r"nacos-1 [^.]*exit code 1\b"
    namespace.expect([1, 2], source, "--appendix", says=[crash, INSTANCE], never=[*ALL_CLEAR, "public key", "memory limit"])
    namespace.allow({"pods/log": ["get"]})
    for one in _live_and_collected(namespace, source, [0, 2]):
        namespace.expect([1, 2], one, says=[crash, "needs its public key"], never=ALL_CLEAR)
    namespace.expect([1, 2], "status", source, INSTANCE, "--expect", "offline", says=["nacos-1"])


def not_running(namespace: Namespace) -> None:
    """A pod that waits in its init container, one that fits on no node, and an evicted one."""
    namespace.allow(READ_LOGS)
    waiting, pending, evicted = pod_spec(), pod_spec(), pod_spec()
    waiting["initContainers"] = [container(INIT_CONTAINER, "sleep 1d")]
    pending["containers"][0]["resources"] = {"requests": {"memory": "900Ti"}}
    evicted["containers"][0]["command"][-1] = "head -c 2000000 /dev/zero >/home/nacos/logs/full; sleep 1d"
    evicted["volumes"][0]["emptyDir"] = {"sizeLimit": "1Mi"}
    for number, spec in enumerate((waiting, pending, evicted)):
        namespace.create("v1", "Pod", f"nacos-{number}", spec=spec)
    wait_for("the eviction", lambda: namespace.status("nacos-2").get("reason") == "Evicted")
    for number, reason in enumerate((INIT_CONTAINER, "Insufficient memory", "evicted")):
        never = *ALL_CLEAR, "container not found", "does not have a host assigned"
        namespace.expect([1, 2], f"k8s://{namespace.name}/nacos-{number}", says=[reason], never=never)


def sidecar_first(namespace: Namespace) -> None:
    namespace.allow(READ_LOGS)
    Replay(Nacos(namespace, [SIDECAR, container("log-agent", "sleep 1d")]), INCIDENT).play()
    prefix = f"k8s://{namespace.name}"
    for target in "nacos-*", "app.kubernetes.io/name=nacos", "sts/nacos":
        namespace.expect([1], f"{prefix}/{target}", says=INCIDENT_ANSWER)
    source = f"{prefix}/sts/nacos"
    namespace.expect([1], source, "--container=nacos", "--context=one-node", says=[*INCIDENT_ANSWER, "one-node"])
    namespace.expect([2], source, "--container=log-agent", says=["log-agent"], never=ALL_CLEAR)
    namespace.expect([2], source, "--context=unknown", says=["context.{0,40}unknown"], never=ALL_CLEAR)


def finished_job(namespace: Namespace) -> None:
    namespace.allow(READ_LOGS)
    nacos, source = Nacos(namespace), f"k8s://{namespace.name}/nacos-*"
    nacos.finish_job()
    replay, check = Replay(nacos, HEALTHY), ("status", source, INSTANCE, "--expect", "offline")
    replay.play(until=time_of(HEALTHY, "offline") - 5)
    namespace.expect([1], *check)
    replay.play(until=time_of(HEALTHY, "online") - 2)
    namespace.expect([0], *check)
    namespace.expect([0], source, says=["3 nodes of Nacos", "Nothing went wrong"])
