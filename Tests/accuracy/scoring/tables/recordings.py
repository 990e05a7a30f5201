"""Fixtures and captures on which a table misled, or could not be read."""

import os
import pty
import re
import shutil
import subprocess
import termios
import unicodedata
from collections.abc import Iterator
from contextlib import suppress
from datetime import datetime, timedelta
from functools import partial
from pathlib import Path

from .. import cases, tool
from ..suite import Context

STATUSES = (0, 1, 2)
AN_HOUR, HALF_AN_HOUR = "soak/2.5.1/an-hour", "soak/1.4.7/half-an-hour"
COMES_BACK, STARVED = "production/2.2.3/comes-back", "genuine/3.1.0-SNAPSHOT/starved"
STORM, DEAD_NODE = "captures/2.3.2/mixed-storm-seed7", "releases/2.0.3/dead-node"
STAMPS = {
    rb"(?m)^\d{4}-\d\d-\d\d \d\d:\d\d:\d\d,\d{3}": "%Y-%m-%d %H:%M:%S,%f",
    rb"\d\d/\w{3}/\d{4}:\d\d:\d\d:\d\d": "%d/%b/%Y:%H:%M:%S",
}


def _nodes(context: Context, name: str) -> list[Path]:
    directory = context.root / name if name.startswith("fixtures/") else context.capture(name)
    return sorted(directory.glob("node*"))


def _ask(context: Context, command: str, name: str, *options: str) -> tuple[int, str]:
    """The exit status, and the text with single spaces."""
    done = tool.run(context, command, *_nodes(context, name), *options, "--lang", "en", statuses=STATUSES)
    return done.returncode, " ".join(done.stdout.decode().split())


def _judge(text: str, says: tuple[str, ...] = (), never: tuple[str, ...] = ()) -> Iterator[str]:
    yield from (f"{problem}: {text[:900]}" for problem in cases.text_problems(text, says, never))


def _on_terminal(context: Context, columns: int, *arguments: str | Path) -> list[str]:
    reader, terminal = pty.openpty()
    termios.tcsetwinsize(terminal, (10_000, columns))
    command = [context.tool, *arguments, "--color", "never"]
    environment = {**os.environ, "COLUMNS": str(columns), "PAGER": "cat"}
    output = b""
    with subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=terminal, stderr=subprocess.DEVNULL, env=environment):
        os.close(terminal)
        # Linux reports the end of a terminal's output as an error.
        with suppress(OSError):
            while chunk := os.read(reader, 65_536):
                output += chunk
    os.close(reader)
    return output.decode().splitlines()


def pod_from_before_the_logs(context: Context, directory: Path) -> Iterator[str]:
    _, text = _ask(context, "heartbeats", "fixtures/long-running", "--about", "10.78.31.43")
    yield from _judge(text, (r"14:47:11 offline 10\.78\.31\.43.* on node1 .*probably still runs",), ("✓",))


def heartbeats_go_on_after_the_return(context: Context, directory: Path) -> Iterator[str]:
    status, text = _ask(context, "heartbeats", COMES_BACK)
    yield from _judge(text, (r"heartbeat at 15:23:06 brought it back\. 29 heartbeats.* 15:25:27",))
    if status != 1:
        yield f"has the status {status}"
    _, answer = _ask(context, "analyze", COMES_BACK, "--brief")
    yield from _judge(answer, ("heartbeat at 15:23:06 undid.* until 15:25:27",), ("sent 1 heartbeat",))


def normal_is_one_line(context: Context, directory: Path) -> Iterator[str]:
    status, text = _ask(context, "heartbeats", "production/2.5.1/healthy")
    yield from _judge(text, (r"^✓", r"Still running while offline: 15:14:42", "which is normal"), ("stayed open for",))
    if status != 0:
        yield f"has the status {status}"
    yield from _judge(_ask(context, "heartbeats", "production/2.5.1/healthy", "--all")[1], ("stayed open for",))


def node_that_kept_it_is_named(context: Context, directory: Path) -> Iterator[str]:
    _, text = _ask(context, "heartbeats", "fixtures/offline-one-node-behind")
    yield from _judge(text, ("^● The instance stayed listed", "stayed listed on node3 for 57 s, on and off",), ("stayed offline", "normal"))


def grpc_client_comes_back(context: Context, directory: Path) -> Iterator[str]:
    table = tool.report(context, "heartbeats", *_nodes(context, "fixtures/offline-record-expired"), statuses=(1,))
    if [row["effect"] for row in table["connections"]] != ["came-back"]:
        yield f"has the connections {table['connections']}"


def restart_after_an_offline(context: Context, directory: Path) -> Iterator[str]:
    for name in "fixtures/offline-forgotten", "fixtures/offline-forgotten-3.1.0":
        status, text = _ask(context, "heartbeats", name)
        yield from _judge(text, ("Came back:.*Its client stopped, and it was listed again",))
        if status != 1:
            yield f"{name} has the status {status}"


def click_has_candidates(context: Context, directory: Path) -> Iterator[str]:
    _, text = _ask(context, "heartbeats", STARVED, "--about", "late-0")
    yield from _judge(text, (r"only the service\. Candidates that kept beating: 10\.0\.13\.1:8080",))


def refused_heartbeats_count(context: Context, directory: Path) -> Iterator[str]:
    _, text = _ask(context, "heartbeats", "captures/1.4.1/partition", "--all")
    yield from _judge(text, (r"10\.0\.4\.1:8080.*? 2[345] heartbeats.{0,60}? \d+ of them refused",))


def chapter_counts_as_the_command(context: Context, directory: Path) -> Iterator[str]:
    _, report = _ask(context, "analyze", HALF_AN_HOUR, "--format", "md")
    period = "--since", "18:04:40", "--until", "18:06:28"
    table = tool.report(context, "heartbeats", *_nodes(context, HALF_AN_HOUR), *period, statuses=(1,))
    # The command also has an older offline, whose heartbeats go on in the period.
    in_period = sum(request["at"] >= "2026-12-31T10:04:40" for request in table["requests"])
    chapter = next((part for part in report.split(" ## ") if re.match(r"(Incident )?1\b", part)), "")
    counts = [re.findall(r"Heartbeats followed (\d+)", chapter), [str(in_period)]]
    if not counts[0] or counts[0] != counts[1]:
        yield f"the chapter and the command count {counts}"


def sync_leads_with_the_worst(context: Context, directory: Path) -> Iterator[str]:
    _, text = _ask(context, "sync", "fixtures/clicked-node-behind")
    reason = r"Incident 1: .*7848.*, so offlines did not reach node3\. ≥ 48 s 05:04:22 offline"
    yield from _judge(text, (reason, r"node3 \d+ \S+ s \S+ s ≥ 48 s 1"))


def sync_has_one_row_for_each_change(context: Context, directory: Path) -> Iterator[str]:
    table = tool.report(context, "sync", *_nodes(context, AN_HOUR), statuses=(1,))
    _, text = _ask(context, "sync", AN_HOUR, "--all")
    rows = re.findall(r"\d\d:\d\d:\d\d (?:registration|offline|online|removal) ", text)
    if len(rows) != table["lateChanges"]:
        yield f"has {len(rows)} rows for {table['lateChanges']} changes"
    incidents = re.findall(r"Incident (\d+):", text)
    if len(incidents) < 2 or len(incidents) != len(set(incidents)):
        yield f"has the groups {incidents}"
    yield from (f"{row} went to itself" for row in table["never"] + table["delays"] if row["from"] == row["node"])


def heading_has_the_asked_period(context: Context, directory: Path) -> Iterator[str]:
    _, text = _ask(context, "sync", AN_HOUR, "--since", "17:00", "--until", "17:10")
    yield from _judge(text, ("2026-12-31 17:00 – 17:10",))


def markdown_has_the_chart(context: Context, directory: Path) -> Iterator[str]:
    _, text = _ask(context, "sync", "fixtures/long-running", "--format", "md")
    yield from _judge(text, ("```text Longest delay over time.* node1 .*█.*```", r"\| Delay \| At \|"))


def drifting_clock_is_named(context: Context, directory: Path) -> Iterator[str]:
    """The clock of node2 gains 8 s in the hour."""
    nodes = _nodes(context, AN_HOUR)
    begin = datetime(2026, 12, 31, 16, 33)

    def drifted(form: str, stamp: re.Match[bytes]) -> bytes:
        time = datetime.strptime(stamp[0].decode(), form)
        gained = (time - begin) / timedelta(hours=1) * timedelta(seconds=8)
        return (time + gained).strftime(form)[: len(stamp[0])].encode()

    shutil.copytree(nodes[1], directory / "node2", copy_function=shutil.copyfile)
    for file in (directory / "node2").rglob("*.log*"):
        for pattern, form in STAMPS.items():
            file.write_bytes(re.sub(pattern, partial(drifted, form), file.read_bytes()))
    for sources, is_named in (nodes, False), ([nodes[0], directory / "node2", nodes[2]], True):
        caveats = tool.report(context, "sync", *sources, "--lang", "en", statuses=(1,))["caveats"]
        if any(re.search("clock of .*node2", one) for one in caveats) != is_named:
            yield f"has the caveats {caveats}"


def tables_fit_the_terminal(context: Context, directory: Path) -> Iterator[str]:
    for name in "wild/2.5.1/five-nodes", HALF_AN_HOUR, STARVED:
        for command in "sync", "heartbeats":
            for language, columns in ("en", 80), ("zh", 80), ("en", 100):
                lines = _on_terminal(context, columns, command, *_nodes(context, name), "--all", "--lang", language)
                if len(lines) < 5:
                    yield f"{command} of {name} prints {lines}"
                for line in lines:
                    if sum(1 + (unicodedata.east_asian_width(letter) in "WF") for letter in line) > columns:
                        yield f"{command} of {name} is wider than {columns}: {line}"


def undone_deletion_is_a_task(context: Context, directory: Path) -> Iterator[str]:
    _, text = _ask(context, "heartbeats", STORM, "--about", "10.0.9.8")
    yield from _judge(text, ("The heartbeat at 07:35:01 brought it back. 12 heartbeats",), ("No heartbeat",))
    _, text = _ask(context, "analyze", STORM, "--about", "10.0.9.8", "--brief")
    yield from _judge(text, ("^● 1 thing left to do",), ("mechanism is not known",))


def return_has_an_end(context: Context, directory: Path) -> Iterator[str]:
    status, text = _ask(context, "heartbeats", DEAD_NODE, "--about", "10.78.9.189")
    yield from _judge(text, ("Came back:.*It was back for 105 s",), ("stayed offline",))
    if status != 1:
        yield f"has the status {status}"


def late_registration_is_harm(context: Context, directory: Path) -> Iterator[str]:
    _, text = _ask(context, "sync", DEAD_NODE, "--about", "10.78.7.157")
    yield from _judge(text, (r"node1, still missing; node2 \(40 s\)",))
    _, text = _ask(context, "analyze", DEAD_NODE, "--about", "10.78.7.157", "--brief")
    yield from _judge(text, ("Missing on node2 for 40 s",))


def late_change_has_no_tick(context: Context, directory: Path) -> Iterator[str]:
    _, text = _ask(context, "analyze", HALF_AN_HOUR, "--about", "10.78.11.25", "--brief")
    yield from _judge(text, ("Sync was late",), ("✓",))


def registration_never_left_its_node(context: Context, directory: Path) -> Iterator[str]:
    _, text = _ask(context, "sync", "releases/2.2.3/dead-host", "--about", "stock-api")
    yield from _judge(text, (r"20:22:50 registration \? \(stock-api\) node2, node3, never arrived",))
    _, text = _ask(context, "sync", "genuine/3.1.0-SNAPSHOT/raft-port")
    yield from _judge(text, (r"registration 10\.88\.0\.6:8080 \(bg-service-2\) node1, node2, still missing",))


def new_subscriber_shows_no_return(context: Context, directory: Path) -> Iterator[str]:
    _, text = _ask(context, "heartbeats", "releases/2.0.3/repairs", "--about", "10.78.5.116")
    yield from _judge(text, (r"offline 10\.78\.5\.116",), ("[Cc]ame back",))
    _, text = _ask(context, "sync", "releases/2.1.0/dead-node", "--about", "10.78.10.49")
    yield from _judge(text, ("none was over 3 s late.*do not show when it was applied",))


def nameless_requests_get_their_services(context: Context, directory: Path) -> Iterator[str]:
    _, text = _ask(context, "heartbeats", "habits/3.0.3/habits", "--all")
    rows = ("20:15:50 .{,40}promo-sync", "20:15:51 .{,40}stock-web", "20:27:24 .{,40}search-rule", "20:27:25 .{,40}bill-api")
    yield from _judge(text, rows, (r"20:15:5\d .{,40}mail-gw",))


def starved_node_has_no_upper_bound(context: Context, directory: Path) -> Iterator[str]:
    _, text = _ask(context, "sync", "wild/3.3.0/partial-faults", "--about", "10.78.37.109")
    yield from _judge(text, (r"node2 \(≥ 11 s\)",))


CASES = [
    undone_deletion_is_a_task,
    return_has_an_end,
    late_registration_is_harm,
    late_change_has_no_tick,
    registration_never_left_its_node,
    new_subscriber_shows_no_return,
    nameless_requests_get_their_services,
    starved_node_has_no_upper_bound,
    pod_from_before_the_logs,
    heartbeats_go_on_after_the_return,
    normal_is_one_line,
    node_that_kept_it_is_named,
    grpc_client_comes_back,
    restart_after_an_offline,
    click_has_candidates,
    refused_heartbeats_count,
    chapter_counts_as_the_command,
    sync_leads_with_the_worst,
    sync_has_one_row_for_each_change,
    heading_has_the_asked_period,
    markdown_has_the_chart,
    drifting_clock_is_named,
    tables_fit_the_terminal,
]
