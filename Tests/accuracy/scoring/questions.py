"""Compares the tables of `sync` and `heartbeats` with what polling each node showed."""

import re
from collections import defaultdict
from dataclasses import replace
from pathlib import Path
from typing import NamedTuple

from . import tool
from .logs import ACCESS_STAMP, access_time, epoch_ms
from .suite import Context, Options, Result
from .tally import Tally, over_captures
from .tool import Json
from .truth.capture import REMOVALS
from .truth.cluster import PROVIDER_STOPS, Operation, Truth
from .truth.listings import host

PERCENTAGES = (
    "late", "close", "on-time", "ordered", "never-right", "never-found", "beats", "silent",
    "connections-found", "connections-right",
)
THRESHOLD_MS = 4000
# Changes between these two delays may be on either side of the threshold.
ON_TIME_MS = 3000
LATE_MS = 5000
# How far a reported time may be from the true one.
SLACK_MS = 3000
# Access logs have whole seconds.
ACCESS_RESOLUTION_MS = 1000
# A shorter wrong listing or connection need not be listed.
LASTING_MS = 10_000
HEARTBEAT = re.compile(rb'"(?:PUT \S*/instance/beat|POST \S*heartBeat=true)')
REGISTRATION = re.compile(rb'"POST \S*/ns/instance\?\S* HTTP/\S*" 200 ')
# The actions after which a heartbeat no longer follows the earlier request.
NEXT_REQUESTS = REMOVALS | {"online", "register", "client-reregister"}


# The actions that replace a change, although the truth has no operation for them.
NEXT_CHANGES = (*PROVIDER_STOPS, "app-stop", "client-reregister")


class ClientRequests(NamedTuple):
    """The true times of the requests in the access logs by ip:port, without forwarded copies."""

    beats: defaultdict[str, list[int]]
    registrations: defaultdict[str, list[int]]


def score(context: Context, options: Options) -> Result:
    """Options: `captures`, `healthy`, and `only-sync`, the captures whose heartbeats are not judged.

    With `healthy`, `never-rows` counts the changes that are said to be lost.
    """
    total = over_captures(context, options, _score_capture)
    return total.result(PERCENTAGES, counts=("never-rows",))


def _score_capture(context: Context, options: Options, capture: Path) -> Tally:
    truth, tally = Truth(capture), Tally()

    def ask(command: str, *arguments: str) -> Json:
        sources = truth.sources(servers_only=True)
        return tool.cached_report(context, command, *sources, *arguments, statuses=(0, 1, 2))

    table = ask("sync", "--over", f"{THRESHOLD_MS}ms")
    if options.get("healthy"):
        tally.check("never-rows", True)
        for row in table["never"]:
            tally.check("never-rows", False, _row_name(row))
        return tally
    operations = [op for op in truth.operations if not op.has_failed and str(op.reply).endswith("ok")]
    _check_order(tally, table["delays"], ask("sync", "--over", "1s")["delays"])
    _check_delays(tally, truth, operations, table["delays"])
    _check_never(tally, truth, operations, table["never"])
    if capture.relative_to(capture.parents[2]).as_posix().startswith(tuple(options.get("only-sync", ()))):
        return tally
    removals = [operation for operation in operations if operation.is_removal]
    heartbeats = ask("heartbeats")
    requests = _client_requests(truth)
    _check_heartbeats(tally, truth, removals, requests, heartbeats["requests"])
    _check_connections(tally, truth, removals, requests, heartbeats["connections"])
    return tally


def _is_about(row: Json, operation: Operation) -> bool:
    """A row without an address may be about any instance of its service."""
    subject = row["subject"]
    return (
        subject["service"] == operation.service
        and subject["ip"] in (None, host(operation.instance))
        and abs(epoch_ms(row["at"]) - operation.began) <= SLACK_MS
    )


def _name(operation: Operation) -> str:
    return f"{operation.kind} of {operation.instance} ({operation.service}) at {operation.began}"


def _row_name(row: Json) -> str:
    subject, kind = row["subject"], row.get("change") or row["request"]
    return f"{kind} of {subject['ip']} ({subject['service']}) at {epoch_ms(row['at'])} on {row['node']}"


def _was_stopped(truth: Truth, node: str, begin: int, end: int) -> bool:
    kills = (fault for fault in truth.faults if fault.kind == "kill" and node in fault.nodes)
    return any(fault.begin < end and begin < fault.end for fault in kills)


def _check_order(tally: Tally, rows: list[Json], rows_over_one_second: list[Json]) -> None:
    delays = [row["delayMs"] for row in rows]
    is_right = (
        delays == sorted(delays, reverse=True)
        and all(delay > THRESHOLD_MS for delay in delays)
        and rows == rows_over_one_second[: len(rows)]
    )
    tally.check("ordered", is_right, "the order or the threshold")


def _as_made(truth: Truth, operation: Operation) -> Operation:
    """A registration begins when some node has it: the client's call includes finding a node."""
    applied = [effect for effect in truth.effects(operation).values() if effect.state == "applied"]
    if operation.kind != "register" or not applied:
        return operation
    return replace(operation, began=min(applied, key=lambda effect: effect.seen).earliest)


def _check_delays(tally: Tally, truth: Truth, operations: list[Operation], rows: list[Json]) -> None:
    for operation in operations:
        made = _as_made(truth, operation)
        for node, effect in truth.effects(operation).items():
            is_exact = effect.seen - effect.earliest <= SLACK_MS and not effect.may_be_expiry
            # If an offline has hidden the instance already, the list cannot show when its removal arrives.
            was_listed = truth.is_listed(node, operation.service, operation.instance, operation.began)
            if effect.state != "applied" or not is_exact or was_listed != operation.is_removal:
                continue
            least, most = effect.earliest - made.began, effect.seen - made.began
            found = [row for row in rows if row["node"] == node and _is_about(row, made)]
            what = f"{_name(made)} on {node}: {least} to {most} ms"
            if most <= ON_TIME_MS:
                tally.check("on-time", not any(row["subject"]["ip"] for row in found), what)
            elif least >= LATE_MS and not _was_stopped(truth, node, operation.began, effect.seen):
                tally.check("late", bool(found), what)
                if delays := [row["delayMs"] for row in found]:
                    is_close = any(least - SLACK_MS <= delay <= most + SLACK_MS for delay in delays)
                    tally.check("close", is_close, f"{what}, reported as {delays}")


def _check_never(tally: Tally, truth: Truth, operations: list[Operation], rows: list[Json]) -> None:
    """A request that no node applied had no effect, which is no matter of sync."""
    for operation in operations:
        until = truth.superseded_at(operation)
        for node, lag in truth.lags(operation).items():
            due = operation.began + LASTING_MS
            was_running = node in truth.running_nodes(due) and not _was_stopped(truth, node, operation.began, due)
            is_lasting = until - operation.ended >= LASTING_MS and was_running
            if lag is None and is_lasting and not truth.had_no_effect(operation):
                made = _as_made(truth, operation)
                is_listed = any(row["node"] == node and _is_about(row, made) for row in rows)
                tally.check("never-found", is_listed, f"{_name(operation)} on {node}")
    for row in rows:
        subject, begin = row["subject"], epoch_ms(row["at"])
        is_wanted = row["change"] in ("registration", "online")
        histories = [
            truth.history(row["node"], service, instance)
            for service, instance in {key[1:] for key in truth.changes}
            if service == subject["service"] and subject["ip"] in (None, host(instance))
        ]
        if not histories:
            continue
        # The node must have lacked the change for as long as the row says.
        first, last = begin + SLACK_MS, begin + row["delayMs"] - SLACK_MS
        is_confirmed = any(
            next((one.is_listed for one in reversed(history) if one.seen <= first), False) != is_wanted
            and not any(first < change.seen < last for change in history)
            for history in histories
        )
        is_right = is_confirmed and not _was_shown(truth, operations, row)
        tally.check("never-right", is_right, f"{_row_name(row)} for {row['delayMs']} ms")


def _was_shown(truth: Truth, operations: list[Operation], row: Json) -> bool:
    """Whether the node showed the row's change before the next one, such as an expiry there."""
    is_removal = row["change"] in ("offline", "removal")
    own = [
        operation
        for operation in operations
        if row["subject"]["ip"] and operation.is_removal == is_removal
        and _is_about(row, _as_made(truth, operation))
    ]
    return bool(own) and all(
        (effect := truth.effects(operation)[row["node"]]).state == "applied"
        and not effect.may_be_expiry
        and effect.seen <= truth.superseded_at(operation, stops=NEXT_CHANGES)
        for operation in own
    )


def _client_requests(truth: Truth) -> ClientRequests:
    requests = ClientRequests(defaultdict(list), defaultdict(list))
    for node in truth.nodes:
        for log in (truth.directory / node).glob("**/access_log*"):
            for line in log.read_bytes().splitlines():
                is_beat = HEARTBEAT.search(line)
                if b"Nacos-Server" in line or not (is_beat or REGISTRATION.search(line)):
                    continue
                stamp = ACCESS_STAMP.search(line)
                ip, port = re.search(rb"[?&]ip=([\d.]+)", line), re.search(rb"[?&]port=(\d+)", line)
                if stamp and ip and port:
                    second = int(access_time(stamp[1], stamp[2]).timestamp()) * 1000
                    times = requests.beats if is_beat else requests.registrations
                    times[f"{ip[1].decode()}:{port[1].decode()}"].append(
                        truth.true_time(node, second + ACCESS_RESOLUTION_MS // 2)
                    )
    return requests


def _next_request(truth: Truth, operation: Operation) -> int:
    later = (
        row["t"]
        for row in truth.actions
        if (row.get("service"), row.get("instance")) == (operation.service, operation.instance)
        and row["op"] in NEXT_REQUESTS
        and row["t"] > operation.ended
    )
    return min(later, default=truth.end)


def _check_heartbeats(
    tally: Tally, truth: Truth, removals: list[Operation], requests: ClientRequests, rows: list[Json]
) -> None:
    for operation in removals:
        # The truth has no row for a Java client that registers again by itself.
        again = (at for at in requests.registrations[operation.instance] if at > operation.ended)
        end = min([_next_request(truth, operation), *again])
        own = [beat for beat in requests.beats[operation.instance] if beat <= end]
        counts = [row["count"] for row in rows if row["subject"]["ip"] and _is_about(row, operation)]
        after = [beat for beat in own if beat > operation.ended + ACCESS_RESOLUTION_MS]
        # A heartbeat in the second of the next request may have come after it.
        if any(beat <= end - ACCESS_RESOLUTION_MS for beat in after):
            is_right = any(abs(reported - len(after)) <= 1 for reported in counts)
            tally.check("beats", is_right, f"{_name(operation)}: {len(after)}, reported as {counts}")
        elif not any(beat > operation.began - ACCESS_RESOLUTION_MS for beat in own):
            tally.check("silent", not counts, _name(operation))


def _check_connections(
    tally: Tally, truth: Truth, removals: list[Operation], requests: ClientRequests, rows: list[Json]
) -> None:
    for operation in removals:
        found = [row for row in rows if _is_about(row, operation)]
        is_grpc = not (requests.beats[operation.instance] or _was_registered_by_http(truth, operation))
        lasted = truth.superseded_at(operation) - operation.began
        if is_grpc and operation.kind == "offline" and lasted >= LASTING_MS:
            tally.check("connections-found", bool(found), f"{_name(operation)}: {lasted} ms")
        for row in found:
            # A node may notice late that a client is gone, but the next request ends the time.
            longest = truth.superseded_at(operation, stops=()) - operation.began
            is_right = is_grpc and row["openMs"] <= longest + SLACK_MS
            tally.check("connections-right", is_right, f"{_row_name(row)}: {row['openMs']} of {longest} ms")


def _was_registered_by_http(truth: Truth, operation: Operation) -> bool:
    return any(
        (other.kind, other.service, other.instance) == ("register", operation.service, operation.instance)
        and other.status is not None
        for other in truth.operations
    )
