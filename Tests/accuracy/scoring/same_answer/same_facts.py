"""Edits after which the answer must be the same."""

import re
from pathlib import Path
from random import Random

from ..logs import ACCESS_STAMP, access_time, is_access_log
from ..tool import Json
from .case import Case, Edit
from .editing import (
    RECORD_START,
    STAMP_LENGTH,
    all_logs,
    find_log,
    logs_of,
    node_folders,
    read_records,
    shift_stamps,
    write_records,
)

HARMLESS_LINES = [
    b"INFO [capacityManagement] start correct usage",
    b"WARN clearHistoryConfig get scheduled",
    b"INFO dump all config-info...",
]
CLIENT_SYNC = re.compile(
    rb"(\S+ \S+) INFO \[Client-Add\] Received distro client sync data (\d{13}_\S+?),"
)
REQUEST_ERROR = re.compile(rb"\S+ \S+ ERROR (?:got exception|.*do metadata operation failed)")
PUT_WITHOUT_QUERY = re.compile(rb'\[(.{20}) (.{5})\] "PUT (/\S*ns/instance)\?? HTTP')


def add_harmless_lines(directory: Path, generator: Random, case: Case) -> Edit | None:
    for file in filter(None, (find_log(node, "nacos.log") for node in node_folders(directory))):
        records = read_records(file)
        for _ in range(5):
            index = generator.randrange(1, len(records) + 1)
            previous, line = records[index - 1], b""
            if RECORD_START.match(previous):
                line = b"%s %s\n\n" % (previous[:STAMP_LENGTH], generator.choice(HARMLESS_LINES))
            records.insert(index, line)
        write_records(file, records)
    return Edit("harmless lines")


def add_client_fetches(directory: Path, generator: Random, case: Case) -> Edit | None:
    """A node that first hears of a client through a verification fetches it, and logs that."""
    count = 0
    for file in filter(None, (find_log(n, "naming-distro.log") for n in node_folders(directory))):
        records, clients = [], set()
        for record in read_records(file):
            if (sync := CLIENT_SYNC.match(record)) and sync[2] not in clients:
                clients.add(sync[2])
                line = b"%s INFO client %s is invalid, get new client from 10.77.0.1\n\n"
                records.append(line % (sync[1], sync[2]))
            records.append(record)
        write_records(file, records)
        count += len(clients)
    return Edit(f"{count} clients are fetched") if count else None


def move_request_errors(directory: Path, generator: Random, case: Case) -> Edit | None:
    """3.x writes the errors of requests to nacos.log, earlier versions to naming-server.log."""
    count = 0
    for node in node_folders(directory):
        source, target = find_log(node, "naming-server.log"), find_log(node, "nacos.log")
        if not source or not target:
            continue
        records = read_records(source)
        errors = list(filter(REQUEST_ERROR.match, records))
        if not errors:
            continue
        count += len(errors)
        write_records(source, [record for record in records if not REQUEST_ERROR.match(record)])
        merged = read_records(target) + errors
        merged.sort(key=lambda record: record[:STAMP_LENGTH] if RECORD_START.match(record) else b"")
        write_records(target, merged)
    return Edit(f"{count} errors of requests are in nacos.log") if count else None


def shift_clock(directory: Path, generator: Random, case: Case) -> Edit | None:
    node, seconds = generator.choice(node_folders(directory)), generator.choice([-7, -2, 3, 11])
    for file in logs_of(node):
        shift_stamps(file, seconds)
    return Edit(f"the clock of {node.name} is {seconds:+} s off")


def log_in_utc(directory: Path, generator: Random, case: Case) -> Edit | None:
    node = generator.choice(node_folders(directory))
    stamps = filter(None, (ACCESS_STAMP.search(file.read_bytes()) for file in logs_of(node)))
    offset = next(filter(None, (access_time(one[1], one[2]).utcoffset() for one in stamps)), None)
    if offset is None:
        return None
    for file in logs_of(node):
        shift_stamps(file, -int(offset.total_seconds()), b"+0000")
    return Edit(f"{node.name} logs in UTC")


def rotate(directory: Path, generator: Random, case: Case) -> Edit | None:
    for file in all_logs(directory):
        if file.suffix != ".log" or is_access_log(file):
            continue
        records = read_records(file)
        if len(records) >= 4:
            cut = generator.randrange(1, len(records) - 1)
            write_records(file.with_name(f"{file.name}.2020-01-01.0"), records[:cut])
            write_records(file, records[cut:])
    return Edit("the logs are rotated")


def remove_unneeded_logs(directory: Path, generator: Random, case: Case) -> Edit | None:
    for file in all_logs(directory):
        if file.name in ("naming-performance.log", "remote-digest.log"):
            file.unlink()
    return Edit("logs that no rule needs are missing")


def rename_folders(directory: Path, generator: Random, case: Case) -> Edit | None:
    for number, node in enumerate(node_folders(directory)):
        node.rename(directory / f"logs-{chr(ord('a') + number)}")
    return Edit("the folders have other names")


def reveal_request_bodies(directory: Path, generator: Random, case: Case) -> Edit | None:
    """The console sends its parameters in the body. This puts them into the access log."""
    count = 0
    for row in case.capture.actions:
        is_click = row.get("via") == "console" and row["op"] in ("offline", "online")
        if is_click and row.get("status") == 200:
            node = case.capture.node_names[row["node"]]
            files = filter(is_access_log, logs_of(directory / node))
            count += sum(_reveal_body(file, row) for file in files)
    return Edit(f"{count} requests of the console show their parameters") if count else None


def _reveal_body(file: Path, click: Json) -> bool:
    ip, port = click["instance"].rsplit(":", 1)
    query = (
        f"?serviceName={click['group']}%40%40{click['service']}&ip={ip}&port={port}"
        f"&namespaceId={click['namespace']}&enabled={str(click['op'] == 'online').lower()}"
    )
    lines = read_records(file)
    for index, line in enumerate(lines):
        request = PUT_WITHOUT_QUERY.search(line)
        if not request:
            continue
        time = access_time(request[1], request[2]).timestamp() * 1000
        if click["began"] - 1000 <= time <= click["t"] + 1000:
            end = request.end(3)
            lines[index] = line[:end] + query.encode() + line[end:].lstrip(b"?")
            write_records(file, lines)
            return True
    return False
