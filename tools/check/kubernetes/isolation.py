"""Keeps the cluster apart from the machine, and checks that the machine stayed as it was.

The cluster has its own namespaces and keeps its files in memory. So when its first process ends, the kernel
removes its processes, mounts, files and interfaces. Only its cgroups have to be removed here.
"""

import json
import os
import shlex
import signal
import subprocess
from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from pathlib import Path
from typing import NamedTuple

from Tests.accuracy.scoring.cases import Failure, require

from .programs import ROOT, run, wait_for

STATE = Path("/run/cluster")
BRIDGE = "pods0"
API_IP, SERVICE_RANGE = "10.96.0.1", "10.96.0.0/24"
NODE_IP, POD_RANGE = "10.200.0.1", "10.200.0.0/24"
# Addresses of the node, for the servers of the check.
SERVER_PREFIX = "10.201."

CGROUP_PREFIX = "nacoscope-check-"
# kubelet sets these for the whole machine, unless it reads these values.
KUBELET_SYSCTLS = {
    "vm/overcommit_memory": 1, "vm/panic_on_oom": 0, "kernel/panic": 10, "kernel/panic_on_oops": 1,
    "kernel/keys/root_maxkeys": 1000000, "kernel/keys/root_maxbytes": 25000000,
}
# Writable, but not settings.
CHANGING_SYSCTLS = "ns_last_pid", "stat_refresh", "perf_event_max_sample_rate"
# Where the components write by default.
DEFAULT_PATHS = (
    "/etc/cni", "/opt/cni", "/opt/containerd", "/run/containerd", "/run/kubernetes", "/usr/libexec/kubernetes",
    "/var/lib/cni", "/var/lib/containerd", "/var/lib/kubelet", "/var/log/containers", "/var/log/pods",
    "~/.kube", "~/.cache/helm", str(STATE),
)


class Hierarchy(NamedTuple):
    mount: Path
    # Empty for cgroup v2.
    controllers: str
    own_cgroup: Path

    @property
    def is_only_one(self) -> bool:
        return self.mount == Path("/sys/fs/cgroup")

    @property
    def parent(self) -> Path:
        """Where the cluster's cgroup goes: as near to ours as possible, so that our limits apply to it."""
        if not self.is_only_one:
            return self.own_cgroup
        # In v2, a cgroup that has processes cannot pass controllers on.
        for group in self.own_cgroup, *self.own_cgroup.parents:
            control = group / "cgroup.subtree_control"
            if control.exists() and {"cpu", "cpuset", "memory", "pids"} <= set(control.read_text().split()):
                return group
        raise Failure("no cgroup above this process delegates cpu, cpuset, memory and pids")


def _hierarchies() -> Iterator[Hierarchy]:
    mounts = [line.split() for line in Path("/proc/mounts").read_text().splitlines()]
    for line in Path("/proc/self/cgroup").read_text().splitlines():
        _, controllers, own = line.split(":", 2)
        for _, mount, kind, options, *_ in mounts:
            is_v1 = kind == "cgroup" and controllers.split(",")[0] in options.split(",")
            if is_v1 or (kind == "cgroup2" and not controllers):
                yield Hierarchy(Path(mount), controllers, Path(mount + own))
                break


def _machine_state() -> set[str]:
    state = {f"path {name}" for name in DEFAULT_PATHS if Path(name).expanduser().exists()}
    for file in Path("/proc/sys").rglob("*"):
        with suppress(OSError):
            if file.is_file() and file.stat().st_mode & 0o200 and file.name not in CHANGING_SYSCTLS:
                state.add(f"{file} = {file.read_text().strip()}")
    state.update(f"mount {line}" for line in Path("/proc/mounts").read_text().splitlines())
    state.update(f"address {line}" for line in run("ip", "-brief", "address").splitlines())
    state.update(f"route {line}" for line in run("ip", "route").splitlines())
    for hierarchy in _hierarchies():
        groups = hierarchy.mount / "kubepods", hierarchy.mount / "k8s.io", _cgroup(hierarchy)
        state.update(f"cgroup {group}" for group in groups if group.exists())
    return state


def _cgroup(hierarchy: Hierarchy) -> Path:
    return hierarchy.parent / f"{CGROUP_PREFIX}{os.getpid()}"


def _remove_cgroup(group: Path) -> bool:
    """The kernel refuses while a process is in it, so success also proves that none is left."""
    for directory, _, _ in os.walk(group, topdown=False):
        with suppress(OSError):
            os.rmdir(directory)
    return not group.exists()


def _create_cgroup(group: Path) -> None:
    # A run that got SIGKILL left its empty cgroups.
    for old in group.parent.glob(f"{CGROUP_PREFIX}*"):
        if not Path("/proc", old.name.removeprefix(CGROUP_PREFIX)).exists():
            _remove_cgroup(old)
    group.mkdir()
    for name in "cpuset.cpus", "cpuset.mems":
        if (group / name).exists() and (group.parent / name).exists():
            (group / name).write_text((group.parent / name).read_text())


def run_isolated(command: Sequence[str], environment: Mapping[str, str]) -> int:
    """Runs a command in new namespaces and cgroups, removes them, and returns its status."""
    before = _machine_state()
    groups = [_cgroup(hierarchy) for hierarchy in _hierarchies()]
    # In v2, the cgroup that kubelet sees as the root must have no processes.
    leaves = [shlex.quote(f"{_cgroup(one)}/node") for one in _hierarchies() if not one.controllers]
    leave_root = "".join(f"mkdir {leaf}; echo 0 >{leaf}/cgroup.procs;" for leaf in leaves)
    signals: list[int] = []
    for number in signal.SIGINT, signal.SIGTERM, signal.SIGHUP:
        signal.signal(number, lambda received, _: signals.append(received))

    def join_cgroups() -> None:
        for group in groups:
            (group / "cgroup.procs").write_text("0")

    try:
        for group in groups:
            _create_cgroup(group)
        process = subprocess.Popen(
            [
                "setpriv", "--pdeathsig=KILL",
                "unshare", "--cgroup", "sh", "-ec", f'{leave_root} exec "$@"', "sh",
                "unshare", "--net", "--mount", "--pid", "--uts", "--ipc", "--kill-child",
                # As PID 1, the shell reaps the orphans of the container runtime.
                "bash", "-c", '"$@"; exit', "bash", *command,
            ],
            cwd=ROOT, env=environment, stdin=subprocess.DEVNULL, preexec_fn=join_cgroups, start_new_session=True,
        )
        while process.poll() is None:
            if signals:
                process.kill()
            with suppress(subprocess.TimeoutExpired):
                process.wait(0.5)
    finally:
        wait_for("the cluster's processes to end", lambda: all([_remove_cgroup(group) for group in groups]), 60)
    after = _machine_state()
    changes = [f"{'before' if line in before else 'after'}: {line}" for line in sorted(before ^ after)]
    require(not changes, "\n    ".join(["the machine changed during the check", *changes]))
    print(f"the cluster is gone; {len(after)} sysctls, mounts, addresses and routes are as before")
    return 128 + signals[0] if signals else process.returncode


def prepare_namespaces() -> int:
    """Sets up the namespaces of `run_isolated` from within. Returns our process id on the machine."""
    outer_pid = int(os.readlink("/proc/self"))
    require(os.getppid() == 1 and outer_pid != os.getpid(), "this process has no namespaces of its own")
    _mount_files()
    _create_network()
    return outer_pid


def _mount_files() -> None:
    hierarchies = list(_hierarchies())
    run("mount", "-n", "-t", "proc", "proc", "/proc")
    run("mount", "-n", "-t", "sysfs", "-o", "ro", "sysfs", "/sys")
    for directory in "/run", "/var/lib", "/var/log", "/sys/fs/cgroup":
        run("mount", "-n", "-t", "tmpfs", "-o", "mode=755", "tmpfs", directory)
    (STATE / "tmp").mkdir(parents=True)
    for hierarchy in hierarchies:
        _mount_cgroups(hierarchy)
    private_files = {Path("/proc/sys", name): str(value) for name, value in KUBELET_SYSCTLS.items()}
    # Like a laptop, the node does not know the cluster's names.
    private_files[Path("/etc/resolv.conf")] = "nameserver 127.0.0.1"
    for file, text in private_files.items():
        if file.exists():
            (STATE / file.name).write_text(f"{text}\n")
            run("mount", "--bind", STATE / file.name, file)
    # With `bind`, this applies only to this namespace's view of the file system.
    run("mount", "--options-mode=ignore", "-o", "remount,bind,ro", "/")
    run("mount", "--make-rshared", "/")


def _mount_cgroups(hierarchy: Hierarchy) -> None:
    """A new mount shows the cluster's cgroup as the root, so kubelet cannot reach any other."""
    mount = hierarchy.mount
    mount.mkdir(exist_ok=True)
    kind = ["cgroup", "-o", hierarchy.controllers] if hierarchy.controllers else ["cgroup2"]
    run("mount", "-t", *kind, "cgroup", mount)


def _create_network() -> None:
    run("ip", "-batch", "-", stdin="\n".join([
        "link set lo up",
        # Without an address of its own, a bridge takes that of a pod, and changes it when the pod goes.
        f"link add {BRIDGE} address 02:00:00:00:00:01 type bridge",
        f"address add {NODE_IP}/24 dev {BRIDGE}",
        f"address add {API_IP}/32 dev lo",
        f"route add local {SERVER_PREFIX}0.0/16 dev lo",
        f"link set {BRIDGE} up\n",
    ]))
    routes = [route["dst"] for route in json.loads(run("ip", "-json", "route"))]
    require(routes == [POD_RANGE], f"the cluster has a route out: {routes}")
