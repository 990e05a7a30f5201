"""Compares the tables of `sync` and `heartbeats` with what polling each node showed."""

from dataclasses import replace
from pathlib import Path
from typing import NamedTuple

from . import heartbeat_rows, tool
from .logs import epoch_ms
from .question_rows import (
    LASTING_MS, NEXT_CHANGES, SLACK_MS, is_about, operation_name, row_name, was_answering, was_stopped,
)
from .suite import Context, Options, Result
from .tally import Tally, over_captures
from .tool import Json
from .truth.cluster import Operation, Truth
from .truth.listings import host

PERCENTAGES = (
    "late", "close", "on-time", "ordered", "delays-right", "never-right", "never-found", "never-long", "asked",
    "beats", "silent", "connections-found", "connections-right", "connections-long", "effect", "effect-known", "nodes",
)
THRESHOLD_MS = 4000
# Changes between these two delays may be on either side of the threshold.
ON_TIME_MS = 3000
LATE_MS = 5000


class Tables(NamedTuple):
    sync: Json
    sync_over_one_second: Json
    heartbeats: Json


def score(context: Context, options: Options) -> Result:
    """Options: `captures`, and `healthy`, with which `never-rows` counts the changes that are said to be lost."""
    total = over_captures(context, options, _score_capture)
    return total.result(PERCENTAGES, counts=("never-rows",))


def _score_capture(context: Context, options: Options, capture: Path) -> Tally:
    truth, tally = Truth(capture), Tally()
    if not options.get("healthy"):
        return judge(truth, read_tables(context, truth))
    tally.check("never-rows", True)
    for row in _ask(context, truth, "sync", "--over", f"{THRESHOLD_MS}ms")["never"]:
        tally.check("never-rows", False, row_name(row))
    return tally


def _ask(context: Context, truth: Truth, command: str, *arguments: str) -> Json:
    return tool.cached_report(context, command, *truth.sources(servers_only=True), *arguments, statuses=(0, 1, 2))


def read_tables(context: Context, truth: Truth) -> Tables:
    return Tables(
        _ask(context, truth, "sync", "--over", f"{THRESHOLD_MS}ms"),
        _ask(context, truth, "sync", "--over", "1s"),
        _ask(context, truth, "heartbeats"),
    )


def judge(truth: Truth, tables: Tables) -> Tally:
    tally = Tally()
    operations = [op for op in truth.operations if not op.has_failed and str(op.reply).endswith("ok")]
    _check_order(tally, tables.sync["delays"], tables.sync_over_one_second["delays"])
    _check_delays(tally, truth, operations, tables.sync["delays"])
    _check_never(tally, truth, operations, tables.sync["never"])
    for measure, rows in (("delays-right", tables.sync["delays"]), ("never-right", tables.sync["never"])):
        for row in rows:
            if _is_polled(truth, row):
                is_refuted = measure == "never-right" and _was_shown(truth, operations, row)
                tally.check(measure, _was_lacking(truth, row) and not is_refuted, f"{row_name(row)} for {row['delayMs']} ms")
    heartbeat_rows.check(tally, truth, [one for one in operations if one.is_removal], tables.heartbeats)
    return tally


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
            found = [row for row in rows if row["node"] == node and is_about(row, made)]
            what = f"{operation_name(made)} on {node}: {least} to {most} ms"
            if most <= ON_TIME_MS:
                tally.check("on-time", not any(row["subject"]["ip"] for row in found), what)
            elif least >= LATE_MS and not was_stopped(truth, node, operation.began, effect.seen):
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
            was_running = node in truth.running_nodes(due) and was_answering(truth, node, operation.began, due)
            is_lasting = until - operation.ended >= LASTING_MS and was_running
            if lag is None and is_lasting and not truth.had_no_effect(operation):
                made = _as_made(truth, operation)
                delays = [row["delayMs"] for row in rows if row["node"] == node and is_about(row, made)]
                what = f"{operation_name(operation)} on {node}"
                tally.check("never-found", bool(delays), what)
                if delays and was_answering(truth, node, due, until):
                    lasted = until - operation.began
                    tally.check("never-long", 2 * max(delays) >= lasted, f"{what}: {lasted} ms, reported as {delays}")


def _is_polled(truth: Truth, row: Json) -> bool:
    """Whether the poller asked for the row's service, and its node answered."""
    begin = epoch_ms(row["at"])
    is_asked = any(service == row["subject"]["service"] for _, service, _ in truth.changes)
    return is_asked and was_answering(truth, row["node"], begin, begin + row["delayMs"])


def _was_lacking(truth: Truth, row: Json) -> bool:
    """Whether the node's list lacked the change for as long as the row says."""
    subject, begin = row["subject"], epoch_ms(row["at"])
    is_wanted = row["change"] in ("registration", "online")
    first, last = begin + SLACK_MS, begin + row["delayMs"] - SLACK_MS
    # The server logs the host of a connection, whatever address its client has registered.
    is_any = subject["ip"] is None or any(
        one.get("habit") == "other_address" and (one["service"], one["host"]) == (subject["service"], subject["ip"])
        for one in truth.rows
    )
    histories = (
        truth.history(row["node"], service, instance)
        for service, instance in {key[1:] for key in truth.changes}
        if service == subject["service"] and (is_any or subject["ip"] == host(instance))
    )
    return any(
        next((one.is_listed for one in reversed(history) if one.seen <= first), False) != is_wanted
        and not any(first < change.seen < last for change in history)
        for history in histories
    )


def _was_shown(truth: Truth, operations: list[Operation], row: Json) -> bool:
    """Whether the node showed the row's change before the next one, such as an expiry there."""
    is_removal = row["change"] in ("offline", "removal")
    own = [
        operation
        for operation in operations
        if row["subject"]["ip"] and operation.is_removal == is_removal
        and is_about(row, _as_made(truth, operation))
    ]
    return bool(own) and all(
        (effect := truth.effects(operation)[row["node"]]).state == "applied"
        and not effect.may_be_expiry
        and effect.seen <= truth.superseded_at(operation, stops=NEXT_CHANGES)
        for operation in own
    )
