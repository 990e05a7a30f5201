#!/usr/bin/env python3
"""Measures how much later `follow` reports a line over ssh than from a local disk, and what idle connections cost.

Two runs follow the same three nodes of live.py, one of them through a private sshd on 127.0.0.1. The CPU share includes
ssh, sshd and the remote shells. A real network adds its round trips. Exits with 1 if a delay exceeds 2 s, or idle connections
need more than 3 % of a core. Needs OpenSSH and BusyBox.
"""

import argparse
import os
import random
import select
import statistics
import subprocess
import sys
import tempfile
import time
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
sys.path.append(str(ROOT))

from live import Cluster  # noqa: E402

from tools.check.local_sshd import Server, descendants, serve  # noqa: E402

NODES = (1, 2, 3)
FILES_PER_NODE = 50
MAX_DELAY_SECONDS = 2
MAX_CORE_PERCENT = 3


def follow(tool: str, sources: list[str], server: Server, scratch: Path) -> subprocess.Popen[bytes]:
    return subprocess.Popen(
        [tool, "follow", *sources, "--zone", "UTC", "--lang", "en", "-q", "--only", "log-loss", "--format", "jsonl"],
        env={**server.environment, "TMPDIR": str(scratch)}, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
    )


def addresses(scratch: Path) -> list[str]:
    return [f"ssh://node{node}{scratch}/node{node}" for node in NODES]


def copy_delay(scratch: Path, node: int) -> float:
    """Returns the seconds until the local copy of a log has the lines that the node has written by now."""
    time.sleep(random.random())  # any phase of the polling
    began, size = time.monotonic(), (scratch / f"node{node}/naming-server.log").stat().st_size
    while not any(copy.stat().st_size >= size for copy in scratch.glob(f"nacoscope-mirror-*/**/node{node}/naming-server.log")):
        if time.monotonic() > began + 60:
            sys.exit(f"remote.py: the log of node{node} was not copied in a minute")
        time.sleep(0.01)
    return time.monotonic() - began


def finding_delay(cluster: Cluster, node: int, local: int, remote: int) -> float:
    """Writes a line that proves a finding, and returns how much later it appears on the descriptor `remote` than on `local`."""
    cluster.lose(node)  # type: ignore[no-untyped-call]
    waiting = {local: b"", remote: b""}
    arrived: dict[int, float] = {}
    while waiting:
        ready = select.select(list(waiting), [], [], 60)[0]
        if not ready or not (text := os.read(ready[0], 1 << 16)):
            sys.exit(f"remote.py: no finding for node{node}")
        waiting[ready[0]] += text
        if f'"affected":["node{node}"]'.encode() in waiting[ready[0]]:
            arrived[ready[0]] = time.monotonic()
            del waiting[ready[0]]
    return arrived[remote] - arrived[local]


def delays(tool: str, busybox: bool) -> list[tuple[float, float]]:
    """Returns the added delay of a line and of a finding for each node, in seconds."""
    with tempfile.TemporaryDirectory() as name, serve(Path(name) / "ssh", busybox) as server:
        scratch = Path(name)
        cluster = Cluster(scratch, 100)  # type: ignore[no-untyped-call]
        local = follow(tool, [f"{scratch}/node{node}" for node in NODES], server, scratch)
        remote = follow(tool, addresses(scratch), server, scratch)
        assert local.stdout and remote.stdout
        cluster.thread.start()
        try:
            time.sleep(6)
            return [(copy_delay(scratch, node), finding_delay(cluster, node, local.stdout.fileno(), remote.stdout.fileno())) for node in NODES]
        finally:
            cluster.stopped = True
            cluster.thread.join()


def idle_percent(tool: str, busybox: bool, seconds: float) -> float:
    with tempfile.TemporaryDirectory() as name, serve(Path(name) / "ssh", busybox) as server:
        scratch = Path(name)
        Cluster(scratch, 0)  # type: ignore[no-untyped-call]
        for node in NODES:
            # Nacos creates all its logs at startup, and most stay empty.
            for number in range(len(os.listdir(scratch / f"node{node}")), FILES_PER_NODE):
                (scratch / f"node{node}/module{number}.log").touch()
        follow(tool, addresses(scratch), server, scratch)
        time.sleep(10)
        before = sum(process.cpu_seconds for process in descendants(os.getpid()))
        time.sleep(seconds)
        if sum(process.name == "ssh" for process in server.other_processes()) != len(NODES):
            sys.exit("remote.py: not all nodes are connected")
        return 100 * (sum(process.cpu_seconds for process in descendants(os.getpid())) - before) / seconds


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--tool", default=str(ROOT / ".build/release/nacoscope"))
    parser.add_argument("--rounds", type=int, default=3)
    parser.add_argument("--idle", type=float, default=30, help="seconds over which the CPU share is measured")
    options = parser.parse_args()
    lines = [
        f"{options.rounds * len(NODES)} samples of each delay; {options.idle:.0f} s idle with {FILES_PER_NODE} files per host.\n",
        "| remote tools | line, median s | line, max s | finding, median s | finding, max s | CPU for three idle hosts, share of one core |",
        "|---|---:|---:|---:|---:|---:|",
    ]
    is_missed = False
    for tools, busybox in (("GNU", False), ("BusyBox", True)):
        copies, findings = zip(*(pair for _ in range(options.rounds) for pair in delays(options.tool, busybox)))
        percent = idle_percent(options.tool, busybox, options.idle)
        cells = " | ".join(f"{statistics.median(samples):.2f} | {max(samples):.2f}" for samples in (copies, findings))
        lines.append(f"| {tools} | {cells} | {percent:.1f} % |")
        is_missed |= max(copies + findings) > MAX_DELAY_SECONDS or percent >= MAX_CORE_PERCENT
    print("\n".join(lines))
    return int(is_missed)


if __name__ == "__main__":
    sys.exit(main())
