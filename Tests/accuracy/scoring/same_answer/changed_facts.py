"""Edits that change the facts in a known way. Each comes with a check of the new answer."""

import re
import shutil
from datetime import datetime
from pathlib import Path
from random import Random

from ..logs import ACCESS_FORMAT, ACCESS_STAMP, epoch_ms, is_access_log
from ..tool import Json
from ..truth.capture import ADDITIONS, REMOVALS, Capture
from .case import Case, Edit, claims, differences
from .editing import (
    STAMP_LENGTH,
    all_logs,
    find_log,
    format_stamp,
    insert_records,
    logs_of,
    node_folders,
    read_records,
    shift_stamps,
    twin_maker,
    write_records,
    written_at,
)

PAUSE_MS = 14_000
EPOCH_MS = re.compile(rb"(?<!\d)1[67]\d{11}(?!\d)")

# A service and an ip:port.
Instance = tuple[str, str]


def duplicate_services(directory: Path, generator: Random, case: Case) -> Edit | None:
    """As many services again, with clients of their own, do the same at the same moments."""
    make_twin = twin_maker(directory)
    if not make_twin:
        return None
    for file in all_logs(directory):
        records = []
        for record in read_records(file):
            # A record about nodes has no twin.
            twin = make_twin(record)
            records += [record] if twin == record else [record, twin]
        write_records(file, records)
    # The address of an instance decides which node owns it, so only services can be compared.
    expected = claims(case.report, services_only=True)
    return Edit(
        "every service has a twin",
        lambda report: differences(expected, claims(report, services_only=True)),
    )


def remove_dead_node(directory: Path, generator: Random, case: Case) -> Edit | None:
    """Without the logs of the node that died, the same is open and the same services were empty."""
    names = case.capture.node_names
    dead = {names[row["node"]] for row in case.capture.actions if row["op"] == "node-kill"}
    if len(dead) != 1:
        return None
    node = dead.pop()
    shutil.rmtree(directory / node)

    def harm(report: Json) -> set[str]:
        return {
            claim.removesuffix(" certain").removesuffix(" to check")
            for claim in claims(report)
            if claim.startswith(("open:", "found: service-empty"))
        }

    return Edit(f"without {node}", lambda report: differences(harm(case.report), harm(report)))


def add_pause(directory: Path, generator: Random, case: Case) -> Edit | None:
    """A node pauses soon after the last disturbance. Both must be reported."""
    earlier = case.report["disturbances"]
    if not earlier or not all(one["over"] for one in earlier):
        return None
    gap, paused = generator.choice([5, 20, 40]), generator.choice(node_folders(directory))
    began = max(epoch_ms(one["interval"]["to"]) for one in earlier) + gap * 1000
    if began + PAUSE_MS > case.ended:
        return None
    first, last = (case.local_time(paused.name, time) for time in (began, began + PAUSE_MS))
    for file in logs_of(paused):
        write_records(
            file, [one for one in read_records(file) if not first <= written_at(one) < last]
        )
    address = case.nodes[paused.name]["addresses"][0]
    line = f" ERROR failed to report new info to target node : {address}, error : \n\n".encode()
    for peer in (node for node in node_folders(directory) if node != paused):
        times = [case.local_time(peer.name, began + delay) for delay in (4000, 8000, 12_000)]
        insert_records(peer / "nacos-cluster.log", [format_stamp(time) + line for time in times])

    def other_disturbances(report: Json) -> set[str]:
        return {
            one for one in claims(report) if one.startswith("happened:") and "paused" not in one
        }

    def check(report: Json) -> list[str]:
        middle = began + PAUSE_MS // 2
        is_reported = any(
            (one["kind"], one["nodes"]) == ("paused", [paused.name])
            and epoch_ms(one["interval"]["from"]) <= middle <= epoch_ms(one["interval"]["to"])
            for one in report["disturbances"]
        )
        errors = differences(other_disturbances(case.report), other_disturbances(report))
        return errors if is_reported else [*errors, "- the pause"]

    return Edit(f"{paused.name} pauses {gap} s after the last disturbance", check)


def merge_other_capture(directory: Path, generator: Random, case: Case) -> Edit | None:
    """The services of another capture run on these nodes too. The nodes are healthy in both."""
    if not _has_healthy_nodes(case):
        return None
    siblings = generator.sample(case.siblings, len(case.siblings))
    healthy = filter(_has_healthy_nodes, (Case(case.context, one, []) for one in siblings))
    duration = case.ended - case.began
    other = next((one for one in healthy if abs(one.ended - one.began) <= duration), None)
    make_twin = twin_maker(other.capture.directory) if other else None
    if not other or not make_twin:
        return None
    # Both end together.
    seconds = (case.ended - other.ended) // 1000
    for node in node_folders(other.capture.directory):
        for file in logs_of(node):
            stem = file.name.split(".")[0]
            targets = (
                one for one in logs_of(directory / node.name) if one.name.split(".")[0] == stem
            )
            if not (target := next(targets, None)):
                continue
            twins = b"".join(twin for one in read_records(file) if (twin := make_twin(one)) != one)
            spare = directory.parent / file.name
            spare.write_bytes(EPOCH_MS.sub(lambda ms: b"%d" % (int(ms[0]) + seconds * 1000), twins))
            shift_stamps(spare, seconds)
            insert_records(target, read_records(spare))
    expected = claims(case.report, services_only=True) | claims(other.report, services_only=True)
    return Edit(
        f"together with {other.capture.name}",
        lambda report: differences(expected, claims(report, services_only=True)),
    )


def _has_healthy_nodes(case: Case) -> bool:
    has_skew = any(finding["rule"] == "clock-skew" for finding in case.report["findings"])
    return not case.report["disturbances"] and not has_skew


def repair_instance(directory: Path, generator: Random, case: Case) -> Edit | None:
    """Shortly before the end, an instance that was left open is taken offline. Its task must go."""
    candidates = [
        entry["subject"]
        for entry in case.report["open"]
        if entry["kind"] == "still-shown"
        and entry["subject"]["port"]
        and epoch_ms(entry["since"]) < case.ended - 25_000
    ]
    if not candidates or not all(one["over"] for one in case.report["disturbances"]):
        return None
    subject, time = generator.choice(candidates), case.ended - 15_000
    nodes = node_folders(directory)
    has_pushes = [
        _shorten_pushes(node, subject["service"], case.local_time(node.name, time + 700))
        for node in nodes
    ]
    if not any(has_pushes):
        return None
    node, is_click = generator.choice(nodes), generator.random() < 0.5
    _add_offline_request(node, subject, case.local_time(node.name, time), is_click)

    def check(report: Json) -> list[str]:
        # No log shows the instance of a click, so a task to check it may remain.
        return [
            f"+ task: {task['text']['en']}"
            for task in report["tasks"]
            if task["subject"]
            and all(task["subject"][key] == subject[key] for key in ("service", "ip"))
            and (task["certain"] or not is_click)
        ]

    return Edit(f"{subject['ip']} is taken offline by a {'click' if is_click else 'script'}", check)


def _shorten_pushes(node: Path, service: str, since: datetime) -> bool:
    """Adds a push with one instance less, and shortens later ones. False if there are no pushes."""

    def is_push(record: bytes) -> bool:
        return b"DataSize=" in record and f"name='{service}'".encode() in record

    def shortened(push: bytes) -> bytes:
        return re.sub(
            rb"DataSize=(\d+)", lambda size: b"DataSize=%d" % max(0, int(size[1]) - 1), push
        )

    file = find_log(node, "naming-push.log")
    records = read_records(file) if file else []
    earlier = [one for one in records if is_push(one) and written_at(one) < since]
    if file and earlier:
        edited = [shortened(r) if is_push(r) and written_at(r) >= since else r for r in records]
        write_records(file, edited)
        delay = rb"all delay time \d+ms(?: for subscriber [^,]+)?"
        push = re.sub(delay, b"all delay time 600ms", shortened(earlier[-1][STAMP_LENGTH:]))
        insert_records(file, [format_stamp(since) + push])
    return any(map(is_push, records))


def _add_offline_request(node: Path, subject: Json, time: datetime, is_click: bool) -> None:
    query = (
        f"serviceName={subject['group']}%40%40{subject['service']}&ip={subject['ip']}"
        f"&port={subject['port']}&namespaceId={subject['namespace']}&enabled=false"
    )
    query, agent = ("", "Mozilla/5.0") if is_click else (query, "curl/8.5.0")
    file = next(filter(is_access_log, logs_of(node)))
    zone = next(ACCESS_STAMP.finditer(file.read_bytes()))[2].decode()
    request = f'"PUT /nacos/v1/ns/instance?{query} HTTP/1.1"'
    line = f"10.0.99.1 - - [{time:{ACCESS_FORMAT}} {zone}] {request} 200 2 12 {agent} -\n"
    insert_records(file, [line.encode()])


def end_earlier(directory: Path, generator: Random, case: Case) -> Edit | None:
    """The logs end earlier. Only removed instances that a node still lists need a task."""
    capture = case.capture
    writes = [r for r in capture.actions if r["op"] in REMOVALS | ADDITIONS and "instance" in r]
    times = [row["t"] for row in writes if row["op"] in REMOVALS and row["t"] + 15_000 < case.ended]
    if not times:
        return None
    end = min(case.ended, generator.choice(times) + generator.randrange(15_000, 70_000))
    # Most nodes have the true clock.
    true_offset = sorted(map(case.clock_offset_ms, case.nodes))[len(case.nodes) // 2]
    for node in node_folders(directory):
        local_end = case.local_time(node.name, end - true_offset)
        for file in logs_of(node):
            write_records(file, [one for one in read_records(file) if written_at(one) <= local_end])

    last = {(r["service"], r["instance"]): r for r in writes if r.get("began", r["t"]) <= end}
    # What changes in the last seconds may be reported either way.
    lists = [_listed_anywhere(capture, end - before) for before in (12_000, 8000, 4000, 0)]
    required = [
        instance
        for instance, row in sorted(last.items())
        if all(instance in one for one in lists)
        and row["op"] in REMOVALS
        and end - row["t"] > 12_000
    ]
    allowed = [
        instance
        for instance, row in last.items()
        if any(instance in one for one in lists)
        and (row["op"] in REMOVALS or end - row["t"] < 2000)
    ]
    changed = [instance for instance, row in last.items() if row["op"] != "register"]

    def check(report: Json) -> list[str]:
        tasks = [task for task in report["tasks"] if task["subject"] and task["subject"]["ip"]]
        missing = [one for one in required if not any(_is_about(task, [one]) for task in tasks)]
        return [f"- open: {' '.join(instance)}" for instance in missing] + [
            f"+ task: {task['text']['en']}"
            for task in tasks
            if task["certain"] and _is_about(task, changed) and not _is_about(task, allowed)
        ]

    return Edit(f"the logs end at {case.local_time(next(iter(case.nodes)), end):%H:%M:%S}", check)


def _listed_anywhere(capture: Capture, moment: int) -> set[Instance]:
    """The instances that a running node listed."""
    lists = {(r["view"], r["service"]): r["hosts"] for r in capture.views if r["t"] <= moment}
    is_down = {
        row["node"]: row["op"] != "node-start"
        for row in capture.actions
        if row["op"] in ("node-kill", "node-restart", "node-start") and row["t"] <= moment
    }
    return {
        (service, host)
        for (node, service), hosts in lists.items()
        if not is_down.get(node)
        for host in hosts
    }


def _is_about(task: Json, instances: list[Instance]) -> bool:
    subject = task["subject"]
    return any(
        service == subject["service"] and address.startswith(f"{subject['ip']}:")
        for service, address in instances
    )
