"""Finds, downloads and runs the programs that make up the cluster. Nothing is installed."""

import os
import shutil
import subprocess
import tempfile
import time
from collections.abc import Callable
from pathlib import Path
from typing import TypeVar

from Tests.accuracy.scoring.cases import Failure

ROOT = Path(__file__).resolve().parents[3]
CACHE = ROOT / ".build/kubernetes"
DEBIAN, CONDA = CACHE / "debian", CACHE / "conda"

SYSTEM_PROGRAMS = "apt-get", "curl", "dpkg", "ip", "ldd", "mount", "nsenter", "openssl", "setpriv", "unshare"
DEBIAN_PACKAGES = (
    "busybox-static", "containerd", "containernetworking-plugins", "prometheus-node-exporter", "runc",
)
KUBERNETES_PROGRAMS = (
    "etcd", "helm", "kube-apiserver", "kube-controller-manager", "kube-scheduler", "kubectl", "kubelet",
)
CONDA_PACKAGES = "etcd", "kubernetes-client=1.34", "kubernetes-helm", "kubernetes-server=1.34"

Value = TypeVar("Value")


def run(*command: str | Path, stdin: str = "", cwd: Path | None = None, seconds: float = 240) -> str:
    """Returns the output of a command that must succeed."""
    done = subprocess.run(command, input=stdin, cwd=cwd, capture_output=True, text=True, timeout=seconds)
    if done.returncode != 0:
        raise Failure(f"`{' '.join(map(str, command))}` exited with {done.returncode}: {done.stderr}")
    return done.stdout


def wait_for(what: str, poll: Callable[[], Value | None], seconds: float = 180) -> Value:
    """Returns the first result of `poll` that is true."""
    deadline = time.monotonic() + seconds
    while not (value := poll()):
        if time.monotonic() > deadline:
            raise Failure(f"waited {seconds:.0f} s in vain for {what}")
        time.sleep(0.5)
    return value


def locate(name: str) -> Path:
    if found := shutil.which(name):
        return Path(found)
    raise Failure(f"{name} is not in PATH")


def fetch() -> str:
    """Fills the cache, and returns a PATH that has every program."""
    for name in SYSTEM_PROGRAMS:
        locate(name)
    CACHE.mkdir(parents=True, exist_ok=True)
    if not DEBIAN.exists():
        _unpack_debian_packages()
    path = os.environ["PATH"]
    # All from one place: a lone kubectl in PATH may be too old for the server.
    if missing := [name for name in KUBERNETES_PROGRAMS if not shutil.which(name)]:
        path = f"{CONDA}/bin:{path}"
        if not all((CONDA / "bin" / name).exists() for name in KUBERNETES_PROGRAMS):
            if not shutil.which("micromamba"):
                raise Failure(f"put {', '.join(missing)} into PATH, or micromamba, which downloads them")
            _install_conda_packages()
    return f"{DEBIAN}/usr/bin:{DEBIAN}/usr/sbin:{DEBIAN}/bin:{path}"


def _unpack_debian_packages() -> None:
    print(f"unpacking {', '.join(DEBIAN_PACKAGES)}", flush=True)
    with tempfile.TemporaryDirectory(dir=CACHE) as name:
        downloads = Path(name)
        run("apt-get", "download", *DEBIAN_PACKAGES, cwd=downloads, seconds=1800)
        for package in downloads.glob("*.deb"):
            run("dpkg", "-x", package, downloads / "files")
        (downloads / "files").rename(DEBIAN)


def _install_conda_packages() -> None:
    print(f"downloading {', '.join(CONDA_PACKAGES)}", flush=True)
    shutil.rmtree(CONDA, ignore_errors=True)
    # micromamba also writes a list of its environments to the home directory.
    with tempfile.TemporaryDirectory(dir=CACHE) as home:
        run(
            "env", f"HOME={home}", "micromamba", "create", "--yes", "--root-prefix", f"{home}/root",
            "--prefix", CONDA, "--override-channels", "--channel", "conda-forge", *CONDA_PACKAGES,
            seconds=1800,
        )
