"""Copies a capture as it would look in production. The copy keeps the truth, so it can be scored.

long-running   the logs begin 8 s before the first fault or removal
proxy          clients reach the nodes through a TCP load balancer, which hides their addresses
no-access-log  the access log is off, as in the official container image
servers-only   the logs of applications are missing
"""

import json
import re
import shutil
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from pathlib import Path
from tempfile import TemporaryDirectory

from .logs import files_under, is_access_log, read_log, write_unless_empty
from .truth.capture import REMOVALS, Capture

CONDITIONS = {"long-running", "proxy", "no-access-log", "servers-only"}
DISRUPTIONS = REMOVALS | {
    *("app-stop", "app-down", "app-unreachable", "client-kill", "beats-stop"),
    *("link", "node-pause", "node-kill", "node-restart", "node-starved"),
}
LEAD_IN_MS = 8000
CLIENT_IP = rb"10\.77\.0\.1\d\d"
PROXY_IP = b"10.77.0.9"


@contextmanager
def applied(directory: Path, conditions: Sequence[str]) -> Iterator[Path]:
    """A temporary copy of a capture under these conditions, or the capture if there are none."""
    if unknown := set(conditions) - CONDITIONS:
        raise ValueError(f"unknown conditions: {', '.join(sorted(unknown))}")
    if not conditions:
        yield directory
        return
    with TemporaryDirectory(prefix="nacoscope-conditions-") as temporary:
        target = Path(temporary, *directory.parts[-2:])
        _convert(Capture(directory), target, conditions)
        yield target


def _convert(capture: Capture, target: Path, conditions: Sequence[str]) -> None:
    target.mkdir(parents=True)
    for name in ("scenario.json", "truth.jsonl"):
        shutil.copyfile(capture.directory / name, target / name)
    begin = _late_beginning(capture) if "long-running" in conditions else None
    if begin is not None:
        with (target / "truth.jsonl").open("a") as truth:
            truth.write(json.dumps({"t": begin, "op": "logs-begin"}) + "\n")
    for source in capture.sources(servers_only="servers-only" in conditions):
        for file in files_under(source):
            if is_access_log(file) and "no-access-log" in conditions:
                continue
            if begin is not None and file.name != "cluster.conf":
                data = read_log(file).since(capture.local_time(source.name, begin))
            else:
                data = file.read_bytes()
            if "proxy" in conditions:
                data = _through_proxy(data, is_access_log(file))
            write_unless_empty(target / file.relative_to(capture.directory), data)


def _late_beginning(capture: Capture) -> int:
    up: int = next(row["t"] for row in capture.actions if row["op"] == "cluster-up")
    disruptions = (row for row in capture.actions if row["op"] in DISRUPTIONS and row["t"] > up)
    times: list[int] = [row.get("began") or row["t"] for row in disruptions]
    return min(times, default=up + 30_000) - LEAD_IN_MS


def _through_proxy(data: bytes, is_access: bool) -> bytes:
    if is_access:
        return re.sub(rb"(?m)^" + CLIENT_IP + b" ", PROXY_IP + b" ", data)
    data = re.sub(rb"(\d{13}_)" + CLIENT_IP + rb"(_\d+)", rb"\g<1>" + PROXY_IP + rb"\2", data)
    return re.sub(rb"remoteIp='" + CLIENT_IP, b"remoteIp='" + PROXY_IP, data)
