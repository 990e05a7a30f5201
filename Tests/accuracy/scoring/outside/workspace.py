"""The directory in which a check prepares its input and runs the program."""

import os
import shutil
import subprocess
import tarfile
from collections.abc import Callable
from pathlib import Path

from ..suite import Context
from ..tool import ToolError

NODES = ("node1", "node2", "node3")
HEALTHY = "captures/2.3.2/healthy-churn"
PARTITION = "captures/2.1.1/partition"
INEFFECTIVE_DELETE = "captures/2.3.2/delete-without-effect"
# The start of an error in the log of a Spring Boot application.
CLIENT_ERROR = "2026-11-23 07:12:00.123 ERROR 1 --- [main] com.alibaba.nacos.client.naming : "

# Each runs its command on this machine. A pod's /home/nacos is the directory with its name.
FAKE_PROGRAMS = {
    "ssh": 'for last; do :; done; exec sh -c "$last"',
    "docker": """case $1 in
  cp)
    for last; do :; done
    [ "$last" = - ] && exec tar -cf - -C node1 logs
    exec cp -r node1/logs "$last";;
  logs) exec cat node1/logs/nacos.log;;
esac
echo 'Error response from daemon: container 4f2a is not running' >&2; exit 1""",
    "kubectl": """case " $* " in
  *" get "*) printf 'pod/%s\\n' node1 node2 node3 node-operator-7d9f8b6c5-x2x4z; exit;;
  *" exec "*operator*)
    echo 'error: OCI runtime exec failed: exec: "sh":' \\
      'executable file not found in $PATH: unknown' >&2
    exit 1;;
  *" exec "*crashing*)
    echo 'error: unable to upgrade connection: container not found ("nacos")' >&2
    exit 1;;
  *" exec "*) ;;
  *crashing*) exec cat node1/logs/nacos.log;;
  *) exit 1;;
esac
while [ $# -gt 0 ] && [ "$1" != -- ]; do case $1 in node?) pod=$1;; esac; shift; done
shift
for word; do
  shift
  case $word in /home/nacos*) word=$PWD/$pod${word#/home/nacos};; esac
  set -- "$@" "$word"
done
exec "$@" """,
}


class Workspace:
    def __init__(self, context: Context, temporary: Path) -> None:
        self._context = context
        self.directory = temporary.resolve() / "work"
        self.directory.mkdir()
        programs = temporary / "bin"
        programs.mkdir()
        search_path = f"{programs}{os.pathsep}{os.environ['PATH']}"
        self._environment = {
            **os.environ, "PATH": search_path, "LC_ALL": "C.UTF-8", "TMPDIR": str(temporary),
        }
        for name, script in FAKE_PROGRAMS.items():
            program = programs / name
            program.write_text(f"#!/bin/sh\n{script}\n")
            program.chmod(0o755)
            # Otherwise the real program would run.
            if shutil.which(name, path=search_path) != str(program):
                raise ToolError(f"cannot run {program}: set TMPDIR to a directory that allows it")

    def write(self, name: str, text: str) -> None:
        path = self.directory / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(text, encoding="utf-8")

    def logs(self, capture: str) -> list[tuple[str, Path]]:
        """The log files of a capture, each with its node."""
        directory = self._context.capture(capture)
        return [(node, log) for node in NODES for log in sorted((directory / node).rglob("*.log"))]

    def install(
        self,
        capture: str,
        access_log_folder: str = "logs",
        edit_access_log: Callable[[str], str] | None = None,
    ) -> None:
        """Writes NODE/logs and NODE/conf for each node of a capture."""
        for node, file in self.logs(capture):
            text, folder = file.read_text("utf-8", "replace"), "logs"
            if file.name.startswith("access"):
                text = edit_access_log(text) if edit_access_log else text
                folder = access_log_folder
            self.write(f"{node}/{folder}/{file.name}", text)
        directory = self._context.capture(capture)
        for node in NODES:
            name = f"{node}/conf/cluster.conf"
            self.write(name, (directory / name).read_text("utf-8"))

    def run(self, *words: str, stdin: str = "", timeout_seconds: int = 15) -> tuple[int, str]:
        """The exit status, and stdout and stderr as one line."""
        done = subprocess.run(
            [self._context.tool, *words],
            cwd=self.directory,
            env=self._environment,
            input=stdin.encode(),
            capture_output=True,
            timeout=timeout_seconds,
        )
        output = (done.stdout + done.stderr).decode(errors="replace")
        return done.returncode, " ".join(output.split())

    def collect(self, *words: str) -> dict[str, str]:
        """The files that `nacoscope collect` packs, by name."""
        self.run("collect", *words, "-o", "out.tar.gz")
        files = {}
        with tarfile.open(self.directory / "out.tar.gz") as archive:
            for member in archive:
                if member.isfile() and (file := archive.extractfile(member)):
                    files[member.name] = file.read().decode(errors="replace")
        return files


# Whether a check has passed, and what it observed.
Verdict = tuple[bool, str]
Check = Callable[[Workspace], Verdict]
