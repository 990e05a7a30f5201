"""A private sshd on 127.0.0.1, and the processes below this one, for checks and benchmarks of remote sources."""

import contextlib
import ctypes
import os
import shlex
import shutil
import signal
import socket
import subprocess
import sys
import time
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from pathlib import Path

PR_SET_CHILD_SUBREAPER = 36


@dataclass(frozen=True)
class Process:
    pid: int
    parent: int
    name: str
    is_zombie: bool
    cpu_seconds: float  # includes the children that it has waited for

    def kill(self) -> None:
        with contextlib.suppress(ProcessLookupError):
            os.kill(self.pid, signal.SIGKILL)


def descendants(root: int) -> list[Process]:
    """Returns the processes below `root`. Source of the fields: proc_pid_stat(5)."""
    children: dict[int, list[Process]] = {}
    for pid in filter(str.isdigit, os.listdir("/proc")):
        try:
            head, _, tail = Path(f"/proc/{pid}/stat").read_text(errors="replace").rpartition(") ")
        except OSError:
            continue
        fields = tail.split()
        seconds = sum(map(int, fields[11:15])) / os.sysconf("SC_CLK_TCK")
        process = Process(int(pid), int(fields[1]), head.partition("(")[2], fields[0] == "Z", seconds)
        children.setdefault(process.parent, []).append(process)
    found = children.pop(root, [])
    for process in found:
        found.extend(children.pop(process.pid, []))
    return found


def wait_until(condition: Callable[[], bool], seconds: float) -> bool:
    deadline = time.monotonic() + seconds
    while not condition():
        if time.monotonic() > deadline:
            return False
        time.sleep(0.1)
    return True


def program(name: str, package: str) -> str:
    return shutil.which(name, path=f"{os.environ['PATH']}:/usr/sbin") or sys.exit(f"{name} not found: install {package}")


@dataclass(frozen=True)
class Server:
    pid: int
    environment: dict[str, str]  # its `ssh` connects every host name to this server
    refusal: Path  # logins fail while this file exists

    def other_processes(self) -> list[Process]:
        """Returns everything that runs below this process, on either side of a connection, except the listener."""
        return [process for process in descendants(os.getpid()) if process.pid != self.pid and not process.is_zombie]


def write_script(path: Path, body: str) -> None:
    path.write_text(f"#!/bin/sh\n{body}\n")
    path.chmod(0o755)


def configure(directory: Path, busybox: bool) -> None:
    """Writes keys, both configurations, the login script and an `ssh` that reads nothing of the user's."""
    for key in ("host", "user"):
        keygen = program("ssh-keygen", "openssh-client")
        subprocess.run([keygen, "-q", "-t", "ed25519", "-N", "", "-f", directory / key], check=True)
    with socket.create_server(("127.0.0.1", 0)) as probe:
        port = probe.getsockname()[1]
    quoted = shlex.quote(str(directory))
    login = [f"[ -e {quoted}/refusal ] && exit 255", f"export TMPDIR={quoted}/home", 'cd "$HOME"']
    (directory / "home").mkdir()
    if busybox:
        (directory / "busybox").mkdir()
        subprocess.run([program("busybox", "busybox"), "--install", "-s", directory / "busybox"], check=True)
        login.append(f"PATH={quoted}/busybox")
    write_script(directory / "login", "\n".join([*login, 'exec sh -c "$SSH_ORIGINAL_COMMAND"']))
    (directory / "sshd_config").write_text(f"""\
ListenAddress 127.0.0.1:{port}
HostKey "{directory}/host"
AuthorizedKeysFile "{directory}/user.pub"
PidFile "{directory}/pid"
AuthenticationMethods publickey
DisableForwarding yes
PermitUserRC no
StrictModes no
SetEnv "HOME={directory}/home"
ForceCommand exec {quoted}/login
""")
    (directory / "known_hosts").write_text("local " + (directory / "host.pub").read_text())
    (directory / "ssh_config").write_text(f"""\
HostName 127.0.0.1
Port {port}
HostKeyAlias local
UserKnownHostsFile "{directory}/known_hosts"
IdentityFile "{directory}/user"
IdentitiesOnly yes
IdentityAgent none
KexAlgorithms curve25519-sha256
""")
    (directory / "bin").mkdir()
    write_script(directory / "bin/ssh", f'exec {shlex.quote(program("ssh", "openssh-client"))} -F {quoted}/ssh_config "$@"')


@contextlib.contextmanager
def serve(directory: Path, busybox: bool = False) -> Iterator[Server]:
    """Runs sshd with its files in a new directory. On exit, ends every process below this one."""
    # Orphans stay below this process, where they can be found.
    if ctypes.CDLL(None).prctl(PR_SET_CHILD_SUBREAPER, 1, 0, 0, 0) != 0:
        sys.exit("cannot become a subreaper")
    directory.mkdir(mode=0o700)
    configure(directory, busybox)
    if os.geteuid() == 0:
        Path("/run/sshd").mkdir(exist_ok=True)  # sshd needs it for privilege separation
    log = directory / "log"
    log.touch()
    with subprocess.Popen([program("sshd", "openssh-server"), "-D", "-f", directory / "sshd_config", "-E", log]) as sshd:
        try:
            wait_until(lambda: (directory / "pid").exists() or sshd.poll() is not None, 20)
            if subprocess.run([directory / "bin/ssh", "-n", "local", "true"], timeout=30).returncode != 0:
                sys.exit(f"cannot log in to sshd:\n{log.read_text()}")
            yield Server(sshd.pid, {**os.environ, "PATH": f"{directory}/bin:{os.environ['PATH']}"}, directory / "refusal")
        finally:
            for process in descendants(os.getpid()):
                process.kill()
