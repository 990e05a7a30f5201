"""A fault that began before `--since`, a fetch or the start of `follow` is found, or the answer says what it left unread."""

import json
import os
import re
from collections.abc import Callable
from dataclasses import dataclass, replace
from datetime import datetime
from functools import partial
from pathlib import Path
from tempfile import TemporaryDirectory

from . import cases, prolonged, tool
from .cases import require
from .logs import files_under
from .prolonged import RETURNED_FIXTURE, RETURNED_INSTANCE
from .suite import Context, Options, Result
from .tool import Json

# More than the six hours of a fetch and of `follow`. The logs then span 07:04 to 15:05.
HOURS = 8
UNREAD = "Older logs were not read"
LOCAL_SSH = '#!/bin/sh\nfor script; do :; done\nexec sh -c "$script"\n'


@dataclass(frozen=True)
class Setup:
    context: Context
    work: Path
    # The logs of an instance that has been wrongly online for HOURS.
    logs: Path
    # Replaces the 2 GB that are read before a period.
    lead_bytes: int | None = None

    def run(self, *words: str | Path, status: int) -> str:
        """Returns stdout and stderr with single spaces."""
        variables = {"PATH": f"{self.work / 'bin'}{os.pathsep}{os.environ['PATH']}"}
        if self.lead_bytes is not None:
            variables["NACOSCOPE_TEST_LEAD_BYTES"] = str(self.lead_bytes)
        done = tool.run(self.context, *words, "--lang", "en", statuses=(status,), variables=variables)
        return " ".join((done.stdout + done.stderr).decode().split())

    def json(self, *words: str | Path, status: int) -> Json:
        answer: Json = json.loads(self.run(*words, "--format", "json", status=status))
        return answer

    def fixture(self, name: str) -> Path:
        return prolonged.copy_fixture(self.context.root, name, self.work / name)


def _remote(logs: Path) -> list[str]:
    return [f"{node.name}=ssh://localhost{node}" for node in sorted(logs.iterdir())]


def _require_unread(text: str, begin: str) -> None:
    require(text.startswith("●") and "Nothing to do now" not in text, "an all-clear", text)
    require(f"{begin} – 15:05" in text, f"the heading does not begin at {begin}", text)
    require(text.count(UNREAD) == 1 and "--since" in text, "no line says how to read more", text)


def since_shows_what_goes_on(setup: Setup) -> None:
    for command in ("--brief", "heartbeats"):
        text = setup.run(command, setup.logs, "--since", "15m", status=1)
        require(text.startswith("●") and RETURNED_INSTANCE in text, f"{command} misses the fault", text)
        require(UNREAD not in text, f"{command} skips logs within the limit", text)
    text = setup.run("trace", RETURNED_INSTANCE, setup.logs, "--since", "15m", status=0)
    require("Still online" in text and "180 × until 15:05:15" in text, "trace misses the task or the heartbeats", text)
    delays = setup.json("sync", setup.logs, "--since", "15m", status=2)
    require(delays["changes"] == 0, "sync counts a change that arrived hours ago")


def since_shows_open_connections_only(setup: Setup) -> None:
    nodes = sorted(setup.context.capture("production/2.5.1/healthy").glob("node*"))

    def still_open(*options: str) -> list[Json]:
        return [row for row in setup.json("heartbeats", *nodes, *options, status=0)["connections"] if row["stillOpen"]]

    whole, recent = still_open(), still_open("--since", "5s")
    require(bool(whole) and recent == whole, f"{len(recent)} connections are open with --since, {len(whole)} without")


def since_shows_disagreement(setup: Setup) -> None:
    logs = setup.fixture("offline-record-expired")
    prolonged.repeat(logs, "07:20:44", "07:20:49", 1.5)
    text = setup.run("status", logs, "--since", "15m", status=1)
    require("The nodes disagree" in text, "status misses the fault", text)
    text = setup.run("--brief", logs, "--since", "15m", status=1)
    require("left to do" in text, "the answer misses the task", text)


def since_beyond_the_limit(setup: Setup) -> None:
    small = replace(setup, lead_bytes=0)
    period: tuple[str | Path, ...] = (setup.logs, "--since", "15m")
    for command in ("--brief", "heartbeats", "status"):
        _require_unread(small.run(command, *period, status=0), "13:50")
    require(small.json(*period, "--brief", status=0)["state"] == "unknown", "the state is not unknown")
    report = setup.work / "cut.json"
    small.run(*period, "-o", report, status=0)
    require(setup.json("fleet", report, status=0)["clusters"][0]["state"] != "well", "fleet has the state well")

    hint = re.search(r"--since '([^']+)'", small.run("--brief", *period, status=0))
    text = small.run("--brief", setup.logs, "--since", hint[1] if hint else "15m", status=1)
    require(RETURNED_INSTANCE in text and UNREAD not in text, "the suggested option does not read everything", text)


def lead_has_the_size_of_the_limit(setup: Setup) -> None:
    limit = sum(file.stat().st_size for file in files_under(setup.logs)) // 2
    report = replace(setup, lead_bytes=limit).json(setup.logs, "--since", "15m", status=0)
    begin, end = (datetime.fromisoformat(time) for time in (report["readFrom"], report["span"]["to"]))
    hours = (end - begin).total_seconds() / 3600
    require(abs(hours - (HOURS / 2 + 0.25)) < 0.1, f"half of the bytes and 15 minutes took {hours:.2f} hours")
    for node in report["nodes"]:
        access = next(log for log in node["logs"] if log["log"] == "access")
        late = (datetime.fromisoformat(access["span"]["from"]) - begin).total_seconds()
        require(0 <= late <= 15, f"the access log of {node['id']} begins {late} s after the others")


def fetch_names_what_it_left(setup: Setup) -> None:
    for command in ("--brief", "heartbeats"):
        _require_unread(setup.run(command, *_remote(setup.logs), status=0), "09:05")
    text = setup.run("follow", *_remote(setup.logs), "--until-idle", "0", status=0)
    require(text.count(UNREAD) == 1, "follow does not say what it left", text)


def whole_fetch_gives_the_all_clear(setup: Setup) -> None:
    text = setup.run("--brief", *_remote(setup.fixture("healthy-2.3.2")), status=0)
    require(text.startswith("✓"), "no all-clear although every log was fetched", text)


def late_follow_reports_the_task(setup: Setup) -> None:
    for options in ((), ("--since", "15m")):
        text = setup.run("follow", setup.logs, "--until-idle", "0", *options, status=1)
        require("CRITICAL" in text and RETURNED_INSTANCE in text, f"follow {options} misses the task", text)


def follow_beyond_the_limit(setup: Setup) -> None:
    metrics = setup.work / "nacos.prom"
    text = replace(setup, lead_bytes=0).run("follow", setup.logs, "--until-idle", "0", "-o", metrics, status=0)
    require(text.count(UNREAD) == 1 and "09:05" in text, "follow does not say where it began", text)
    found = re.search(r"^nacoscope_read_from_timestamp_seconds (\d+)", metrics.read_text(), re.M)
    expected = datetime.fromisoformat("2026-11-23T09:05:20+08:00").timestamp()
    require(found is not None and abs(int(found[1]) - expected) <= 15, "the metrics lack the start of reading")


def status_fails_beside_a_closed_port(setup: Setup) -> None:
    logs = setup.fixture("clicked-node-behind")
    prolonged.repeat(logs, "05:04:35", "05:05:05", 0.5)
    for file in logs.rglob("*.log"):
        prolonged.remove(file, "00", "05:20:00")
    text = setup.run("status", logs, status=1)
    require("7848" in text, "the closed port is not named", text)


CASES: tuple[Callable[[Setup], None], ...] = (
    since_shows_what_goes_on, since_shows_open_connections_only, since_shows_disagreement,
    since_beyond_the_limit, lead_has_the_size_of_the_limit,
    fetch_names_what_it_left, whole_fetch_gives_the_all_clear, late_follow_reports_the_task, follow_beyond_the_limit,
    status_fails_beside_a_closed_port,
)


def score(context: Context, options: Options) -> Result:
    with TemporaryDirectory(prefix="nacoscope-older-") as directory:
        work = Path(directory)
        ssh = work / "bin/ssh"
        ssh.parent.mkdir()
        ssh.write_text(LOCAL_SSH)
        ssh.chmod(0o755)
        setup = Setup(context, work, prolonged.copy_fixture(context.root, RETURNED_FIXTURE, work / "logs"))
        prolonged.keep_beating(setup.logs, HOURS)
        return cases.score({case.__name__: partial(case, setup) for case in CASES}, options, context.jobs)
