"""Compares the rows of `heartbeats` with the access logs, and with what polling each node showed."""

import re
from collections import defaultdict
from urllib.parse import unquote

from .logs import ACCESS_STAMP, access_time, epoch_ms
from .question_rows import LASTING_MS, NEXT_CHANGES, SLACK_MS, is_about, operation_name, row_name, was_stopped
from .tally import Tally
from .tool import Json
from .truth.capture import REMOVALS
from .truth.cluster import Operation, Truth
from .truth.listings import host

# Access logs have whole seconds.
ACCESS_RESOLUTION_MS = 1000
HEARTBEAT = re.compile(rb'"(?:PUT \S*/instance/beat|POST \S*heartBeat=true)')
PARAMETER = re.compile(rb"[?&](serviceName|ip|port)=([^& ]+)")
# The actions after which a heartbeat no longer follows the earlier request. A client that registers again because its
# heartbeat was refused is still the process that was told to go.
NEXT_REQUESTS = REMOVALS | {"online", "register"}
NORMAL_EFFECTS = ("stayed-offline", "still-arriving")

# The true times of the heartbeats in the access logs by service and ip:port, without forwarded copies.
Beats = defaultdict[tuple[str, str], list[int]]


def check(tally: Tally, truth: Truth, removals: list[Operation], table: Json) -> None:
    beats = _read_beats(truth)
    for operation in removals:
        requests, connections = (
            [row for row in table[kind] if is_about(row, operation) and _own_part(row, operation)]
            for kind in ("requests", "connections")
        )
        own = beats[operation.service, operation.instance]
        _check_count(tally, truth, operation, own, requests)
        is_grpc = not (own or _was_registered_by_http(truth, operation))
        _check_connection(tally, truth, operation, is_grpc, connections)
        for row in requests + connections:
            _check_effect(tally, truth, operation, row)
            _check_nodes(tally, truth, operation, row)
    polled = {service for _, service, _ in truth.changes}
    for row in table["requests"] + table["connections"]:
        if row["subject"]["service"] in polled and truth.start <= epoch_ms(row["at"]) <= truth.end:
            tally.check("asked", _was_asked(truth, row), row_name(row))


def _was_asked(truth: Truth, row: Json) -> bool:
    """Whether the row's request was made. The truth lacks those of real applications, but has their effect."""
    if any(one.is_removal and is_about(row, one) and _own_part(row, one) for one in truth.operations):
        return True
    ips = {one["ip"] for one in (row["subject"], *row["candidates"])} - {None}
    return any(
        not change.is_listed and abs(change.seen - epoch_ms(row["at"])) <= LASTING_MS
        for (_, service, instance), history in truth.changes.items()
        if service == row["subject"]["service"] and host(instance) in ips
        for change in history
    )


def _own_part(row: Json, operation: Operation) -> Json | None:
    """The row itself or, if it names only the service, the candidate that is the operation's instance.

    A row without candidates is about an instance that no line names.
    """
    if row["subject"]["ip"] or not row["candidates"]:
        return row
    ip, port = host(operation.instance), int(operation.instance.rpartition(":")[2])
    return next((one for one in row["candidates"] if one["ip"] == ip and one["port"] in (None, port)), None)


def _read_beats(truth: Truth) -> Beats:
    beats: Beats = defaultdict(list)
    for node in truth.nodes:
        for log in (truth.directory / node).glob("**/access_log*"):
            for line in log.read_bytes().splitlines():
                if b"Nacos-Server" in line or not HEARTBEAT.search(line):
                    continue
                stamp = ACCESS_STAMP.search(line)
                values = {name.decode(): unquote(value) for name, value in PARAMETER.findall(line)}
                if stamp and len(values) == 3:
                    second = int(access_time(stamp[1], stamp[2]).timestamp()) * 1000
                    key = values["serviceName"].rpartition("@@")[2], f"{values['ip']}:{values['port']}"
                    beats[key].append(truth.true_time(node, second + ACCESS_RESOLUTION_MS // 2))
    return beats


def _next_request(truth: Truth, operation: Operation) -> int:
    later = (
        row["t"]
        for row in truth.actions_on[operation.service, operation.instance]
        if row["op"] in NEXT_REQUESTS
        and row.get("status") in (200, None)
        and row["t"] > operation.ended
    )
    return min(later, default=truth.end)


def _check_count(tally: Tally, truth: Truth, operation: Operation, beats: list[int], rows: list[Json]) -> None:
    end = _next_request(truth, operation)
    own = [beat for beat in beats if beat <= end]
    counts = [part["count"] for row in rows if (part := _own_part(row, operation)) and part["count"]]
    after = [beat for beat in own if beat > operation.ended + ACCESS_RESOLUTION_MS]
    # A heartbeat in the second of the next request may have come after it.
    if any(beat <= end - ACCESS_RESOLUTION_MS for beat in after):
        is_right = any(abs(reported - len(after)) <= 1 for reported in counts)
        tally.check("beats", is_right, f"{operation_name(operation)}: {len(after)}, reported as {counts}")
    elif not any(beat > operation.began - ACCESS_RESOLUTION_MS for beat in own):
        tally.check("silent", not counts, operation_name(operation))


def _check_connection(tally: Tally, truth: Truth, operation: Operation, is_grpc: bool, rows: list[Json]) -> None:
    lasted = truth.superseded_at(operation) - operation.began
    if is_grpc and operation.kind == "offline" and lasted >= LASTING_MS:
        tally.check("connections-found", bool(rows), f"{operation_name(operation)}: {lasted} ms")
    for row in rows:
        # A node may notice late that a client is gone, but the next request ends the time.
        longest = truth.superseded_at(operation, stops=()) - operation.began
        is_right = is_grpc and row["openMs"] <= longest + SLACK_MS
        tally.check("connections-right", is_right, f"{row_name(row)}: {row['openMs']} of {longest} ms")
        # The truth knows how long a client ran only if an action on its instance follows.
        stop = truth.superseded_at(operation, stops=NEXT_CHANGES)
        if is_right and operation.began + LASTING_MS <= stop < truth.end:
            open_ms, ran = (_own_part(row, operation) or row)["openMs"] or 0, stop - operation.began
            tally.check("connections-long", open_ms >= ran - SLACK_MS, f"{row_name(row)}: {open_ms} of {ran} ms")


def _was_registered_by_http(truth: Truth, operation: Operation) -> bool:
    return any(
        (other.kind, other.service, other.instance) == ("register", operation.service, operation.instance)
        and other.status is not None
        for other in truth.operations
    )


def _check_effect(tally: Tally, truth: Truth, operation: Operation, row: Json) -> None:
    """A row is right if it says that the instance came back, names the nodes that kept it, or calls it normal."""
    if not any(truth.history(node, operation.service, operation.instance) for node in truth.nodes):
        return
    tally.check("effect-known", row["effect"] != "unknown", operation_name(operation))
    if row["effect"] == "unknown":
        return
    end = min(_next_request(truth, operation), truth.superseded_at(operation))
    returned = {node for node, time in truth.returns(operation).items() if time < end}
    due = operation.began + LASTING_MS
    kept = {
        node
        for node, effect in truth.effects(operation).items()
        if (effect.state == "not-applied" or effect.earliest > due)
        and due <= end
        and node in truth.running_nodes(due)
        and not was_stopped(truth, node, operation.began, due)
    }
    # A shorter delay need not be named.
    may_be_late = truth.was_slow(operation) or any(
        effect.state == "not-applied" for effect in truth.effects(operation).values()
    )
    named = set(row["listedOn"])
    match row["effect"]:
        case "came-back":
            is_right = bool(_returns(truth, operation))
        case "stayed-listed" | "never-left":
            is_right = may_be_late and kept | returned <= named and returned <= kept
        case effect:
            is_right = effect in NORMAL_EFFECTS and not kept and not returned
    truly = f"returned on {sorted(returned)}, kept by {sorted(kept)}"
    tally.check("effect", is_right, f"{operation_name(operation)}: {row['effect']} {sorted(named)}; {truly}")


def _returns(truth: Truth, operation: Operation) -> set[str]:
    """The nodes that listed the instance again. An offline still holds after the removal that follows it."""
    end = truth.superseded_at(operation, stops=())
    following = (
        one
        for one in truth.operations
        if one.is_removal and (one.service, one.instance, one.began) == (operation.service, operation.instance, end)
    )
    return {*truth.returns(operation), *(node for one in following for node in _listing_after(truth, one))}


def _listing_after(truth: Truth, removal: Operation) -> list[str]:
    end = truth.superseded_at(removal, stops=())
    return [
        node
        for node in truth.nodes
        for change in truth.history(node, removal.service, removal.instance)
        if change.is_listed and removal.began < change.seen <= end
    ]


def _check_nodes(tally: Tally, truth: Truth, operation: Operation, row: Json) -> None:
    """Each node that a row names was slow, kept the instance, or listed it again."""
    for node in row["listedOn"]:
        if truth.history(node, operation.service, operation.instance):
            effect = truth.effects(operation)[node]
            was_prompt = effect.state == "applied" and effect.seen - operation.began <= SLACK_MS
            is_right = not was_prompt or node in _returns(truth, operation)
            tally.check("nodes", is_right, f"{operation_name(operation)} on {node}")
