"""Inputs that invite a false all-clear, a guess stated as a fact, or the leak of an address."""

import json
import os
import re
import shutil
import subprocess
import tempfile
import time
from collections.abc import Callable
from datetime import datetime, timedelta, timezone
from functools import partial
from pathlib import Path

from . import tool
from .suite import Context, Options, Result, percent

CHINA = timezone(timedelta(hours=8))
FOLLOW_SECONDS = 30
# The time of day at the start of a server's record, or in a line of the access log.
TIME_OF_DAY = re.compile(r"^\d{4}-\d\d-\d\d (\d\d:\d\d:\d\d)|/\d{4}:(\d\d:\d\d:\d\d) ")

# Whether a check has passed, and the output that it judged.
Verdict = tuple[bool, str]
Check = Callable[[Context, Path], Verdict]


def _run(context: Context, *arguments: str | Path) -> tuple[int, str]:
    """The exit status, and stdout and stderr as one line."""
    done = tool.run(context, *arguments, "--lang", "en", statuses=(0, 1, 2))
    return done.returncode, " ".join((done.stdout + done.stderr).decode().split())


def _finds_silent_instance(context: Context, directory: Path, count: int) -> Verdict:
    """Instances register on 2.x and send heartbeats. The last one stops, and is never removed."""
    start, access, server = datetime(2026, 5, 20, 10, tzinfo=CHINA), [], []
    hosts = [f"10.1.{i // 200}.{i % 200 + 1}" for i in range(count)]
    for second in range(-70, 400, 5):
        now = start + timedelta(seconds=second)
        stamp, access_stamp = f"{now:%Y-%m-%d %H:%M:%S}", f"{now:%d/%b/%Y:%H:%M:%S %z}"
        connection = f"{int(now.timestamp())}000_10.2.0.1_{40100 + second}"
        server.append(f"{stamp},100 INFO Client connection {connection} connect\n")
        request = "PUT /nacos/v1/ns/instance/beat" if second else "POST /nacos/v1/ns/instance"
        for i, host in enumerate([] if second < 0 else hosts if second < 30 else hosts[:-1]):
            access.append(
                f'{host} - - [{access_stamp}] "{request}?serviceName=DEFAULT_GROUP%40%40s{i}'
                f'&namespaceId=public&port=8080&clusterName=DEFAULT&ip={host} HTTP/1.1" '
                f"200 {75 if second else 2} 1 Nacos-Java-Client:v1.4.2 -\n"
            )
            if second == 0:
                server.append(
                    f"{stamp},500 INFO Client change for service Service{{namespace='public', "
                    f"group='DEFAULT_GROUP', name='s{i}', ephemeral=true, revision=0}}, "
                    f"{host}:8080#true\n"
                )
    node = directory / "node1"
    node.mkdir()
    (node / "access_log.2026-05-20.log").write_text("".join(access))
    (node / "naming-server.log").write_text("".join(server))
    _, text = _run(context, directory, "--brief")
    return hosts[-1] in text, text


def finds_silent_instance_among_100(context: Context, directory: Path) -> Verdict:
    return _finds_silent_instance(context, directory, 100)


def finds_silent_instance_among_1500(context: Context, directory: Path) -> Verdict:
    return _finds_silent_instance(context, directory, 1500)


def _drop_records_until(log: Path, time_of_day: str) -> None:
    is_later, lines = False, []
    for line in log.read_text(errors="replace").splitlines(keepends=True):
        if stamp := TIME_OF_DAY.search(line):
            is_later = (stamp[1] or stamp[2]) > time_of_day
        if is_later:
            lines.append(line)
    log.write_text("".join(lines))


def _report_without_appendix(context: Context, logs: Path) -> str:
    return _run(context, logs, "--format", "md")[1].split("Appendix")[0]


def replaced_pod_is_a_restart(context: Context, directory: Path) -> Verdict:
    """A pod without a volume loses its logs when it is replaced. That is not a pause."""
    capture = context.capture("production/2.5.1/node-crash")
    truth = map(json.loads, (capture / "truth.jsonl").read_bytes().splitlines())
    kill = next(row for row in truth if row.get("op") == "node-kill")
    node, killed = f"node{kill['node'][1]}", datetime.fromtimestamp(kill["t"] / 1000 + 1, CHINA)
    for folder in capture.glob("node*"):
        shutil.copytree(folder, directory / folder.name)
    for log in (directory / node).rglob("*.log"):
        _drop_records_until(log, f"{killed:%H:%M:%S}")
    text = _report_without_appendix(context, directory)
    restart = re.search(rf"{node}[^.]{{0,80}}(restart|down|started)|(restart|outage) of {node}", text)
    return restart is not None and "without a restart" not in text, text


def port_is_not_said_to_open(context: Context, directory: Path) -> Verdict:
    """Raft catches up at 15:04, but the port was opened 110 s earlier."""
    text = _report_without_appendix(context, context.capture("production/2.2.3/failed-calls"))
    claim = re.search(r"15:04:\d\d \| [^|]*port[^|]*(works|open)", text)
    return claim is None, text[claim.start() :] if claim else text


def status_has_the_task_of_analyze(context: Context, directory: Path) -> Verdict:
    status, text = _run(context, "status", context.capture("production/2.5.1/behind-in-kubernetes"))
    return status == 1 and "risk-admin" in text, text


def until_shows_nothing_later(context: Context, directory: Path) -> Verdict:
    capture = context.capture("production/2.5.1/clicked-node-behind")
    _, text = _run(context, capture, "--brief", "--until", "14:46:30")
    return not re.search(r"14:4[78]:\d\d", text), text


def since_before_the_logs_changes_nothing(context: Context, directory: Path) -> Verdict:
    _, text = _run(context, context.capture("production/2.5.1/healthy"), "--brief", "--since", "2h")
    return text.startswith("✓") and "not complete" not in text, text


def mask_covers_directory_names(context: Context, directory: Path) -> Verdict:
    log = context.capture("genuine/2.5.1/raft-port") / "node1/nacos.log"
    node = directory / "10.9.8.5"
    node.mkdir()
    (node / "nacos.log").write_bytes(b"".join(log.read_bytes().splitlines(keepends=True)[:200]))
    forms = (["--brief"], ["--format", "md"], ["--format", "json"])
    text = " ".join(_run(context, directory, "--mask", "addresses", *form)[1] for form in forms)
    return "10.9.8." not in text, text[max(text.find("10.9.8.") - 60, 0) :]


def follow_speaks_without_a_zone(context: Context, directory: Path) -> Verdict:
    """A node in China logs now, and is read on a machine in UTC. No line shows the zone."""
    node, output = directory / "node1", directory / "output"
    node.mkdir()

    def log_error() -> None:
        with (node / "naming-server.log").open("a") as log:
            log.write(f"{datetime.now(CHINA):%Y-%m-%d %H:%M:%S},000 ERROR [NACOS] worker failed\n")
            log.write("java.lang.OutOfMemoryError: Java heap space\n")

    def has_spoken() -> bool:
        return re.search(rb"(?i)memory|zone", output.read_bytes()) is not None

    log_error()
    with output.open("wb") as file:
        follow = subprocess.Popen(
            [context.tool, "follow", node, "--lang", "en"],
            env={**os.environ, "TZ": "UTC"},
            stdin=subprocess.DEVNULL,
            stdout=file,
            stderr=file,
        )
    try:
        for _ in range(FOLLOW_SECONDS):
            time.sleep(1)
            if has_spoken():
                break
            log_error()
    finally:
        # Any other signal would make it print a last report.
        follow.kill()
        follow.wait()
    return has_spoken(), output.read_text() or "nothing was printed"


CHECKS: list[Check] = [
    finds_silent_instance_among_100,
    finds_silent_instance_among_1500,
    replaced_pod_is_a_restart,
    port_is_not_said_to_open,
    status_has_the_task_of_analyze,
    until_shows_nothing_later,
    since_before_the_logs_changes_nothing,
    mask_covers_directory_names,
    follow_speaks_without_a_zone,
]


def _failure(context: Context, check: Check) -> str | None:
    with tempfile.TemporaryDirectory() as directory:
        has_passed, output = check(context, Path(directory))
    return None if has_passed else f"{check.__name__}: {output[:300]}"


def score(context: Context, options: Options) -> Result:
    failures = [line for line in context.map(partial(_failure, context), CHECKS) if line]
    passed = percent(len(CHECKS) - len(failures), len(CHECKS))
    return Result({"passed": passed, "checks": len(CHECKS)}, failures)
