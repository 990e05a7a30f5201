"""Starts a one-node Kubernetes in namespaces of its own, runs the cases, and removes it. Needs root."""

import argparse
import os
import signal
import subprocess
import sys
import time
import traceback
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack
from pathlib import Path
from textwrap import indent

from Tests.accuracy.scoring.cases import Failure

from . import cluster, images, isolation, programs
from .cases import CASES
from .namespace import Namespace


def parse_arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(prog="python3 -m tools.check.kubernetes", description=__doc__)
    parser.add_argument("cases", nargs="*", metavar="CASE", help=f"default: all of {', '.join(CASES)}")
    parser.add_argument("--tool", type=Path, default=programs.ROOT / ".build/release/nacoscope", metavar="PATH")
    parser.add_argument("--jobs", type=int, default=3, help="cases at a time (default: 3)")
    parser.add_argument("--keep", action="store_true", help="keep the cluster and the cases' pods until Ctrl-C")
    parser.add_argument("--isolated", action="store_true", help=argparse.SUPPRESS)
    arguments = parser.parse_intermixed_args()
    if unknown := [name for name in arguments.cases if name not in CASES]:
        parser.error(f"no case is named {', '.join(unknown)}; --help lists them")
    if not (arguments.tool.is_file() and os.access(arguments.tool, os.X_OK)):
        parser.error(f"{arguments.tool} is not a program; run `make build`, or give --tool")
    if arguments.jobs < 1:
        parser.error("--jobs must be at least 1")
    if os.geteuid() != 0:
        parser.error("kubelet and containerd need root")
    return arguments


def run_case(name: str, tool: Path, keep: bool) -> bool:
    started, problem = time.monotonic(), ""
    with ExitStack() as resources:
        namespace = Namespace(name, tool, resources)
        try:
            CASES[name](namespace)
        except Exception as error:
            reason = str(error) if isinstance(error, Failure) else traceback.format_exc()
            problem = indent(f"\n{reason}\n{namespace.describe()}", "    ")
        print(f"{'FAILED' if problem else 'ok':6} {name} ({time.monotonic() - started:.0f} s){problem}", flush=True)
        if keep:
            resources.pop_all()
    return not problem


def check(arguments: argparse.Namespace) -> int:
    started = time.monotonic()
    # The pods do not run as root, and read files that the cases write.
    os.umask(0o022)
    outer_pid = isolation.prepare_namespaces()
    cluster.start()
    images.load_program(arguments.tool)
    print(f"{programs.run('kubelet', '--version').strip()} is up ({time.monotonic() - started:.0f} s)", flush=True)
    names = [name for name in CASES if name in (arguments.cases or CASES)]
    with ThreadPoolExecutor(arguments.jobs) as pool:
        results = list(pool.map(lambda name: run_case(name, arguments.tool, arguments.keep), names))
    print(f"{sum(results)} of {len(results)} cases passed in {time.monotonic() - started:.0f} s", flush=True)
    if arguments.keep:
        enter = f"nsenter --target {outer_pid} --mount --net --pid --wd"
        variables = f"KUBECONFIG={cluster.KUBECONFIG} TMPDIR={os.environ['TMPDIR']} HOME={isolation.STATE}"
        kubectl = programs.locate("kubectl")
        print(f"Ctrl-C removes the cluster. Until then:\n  {enter} env {variables} {kubectl} get pods -A", flush=True)
        signal.pause()
    return 0 if all(results) else 1


def main() -> int:
    arguments = parse_arguments()
    if arguments.isolated:
        return check(arguments)
    # The user's kubeconfig, logins and proxies stay outside.
    environment = {
        "PATH": programs.fetch(), "HOME": str(isolation.STATE), "TMPDIR": str(isolation.STATE / "tmp"),
        "KUBECONFIG": str(cluster.KUBECONFIG), "LANG": "C.UTF-8",
    }
    options = *sys.argv[1:], "--isolated", f"--tool={arguments.tool.resolve()}"
    return isolation.run_isolated([sys.executable, "-m", "tools.check.kubernetes", *options], environment)


if __name__ == "__main__":
    try:
        sys.exit(main())
    except (Failure, OSError, subprocess.SubprocessError) as error:
        sys.exit(f"check-kubernetes: {error}")
    except KeyboardInterrupt:
        sys.exit(128 + signal.SIGINT)
