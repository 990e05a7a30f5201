"""Compares the tables of `sync` and `heartbeats` with what polling each node showed."""

from dataclasses import replace
from pathlib import Path

from . import heartbeat_rows, tool
from .logs import epoch_ms
from .question_rows import LASTING_MS, SLACK_MS, is_about, operation_name, row_name, was_stopped
from .suite import Context, Options, Result
from .tally import Tally, over_captures
from .tool import Json
from .truth.cluster import PROVIDER_STOPS, Operation, Truth
from .truth.listings import host

PERCENTAGES = (
    "late", "close", "on-time", "ordered", "never-right", "never-found", "beats", "silent",
    "connections-found", "connections-right", "effect", "effect-known",
)
THRESHOLD_MS = 4000
# Changes between these two delays may be on either side of the threshold.
ON_TIME_MS = 3000
LATE_MS = 5000
# The actions that replace a change, although the truth has no operation for them.
NEXT_CHANGES = (*PROVIDER_STOPS, "app-stop", "client-reregister")


def score(context: Context, options: Options) -> Result:
    """Options: `captures`, and `healthy`, with which `never-rows` counts the changes that are said to be lost."""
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
            tally.check("never-rows", False, row_name(row))
        return tally
    operations = [op for op in truth.operations if not op.has_failed and str(op.reply).endswith("ok")]
    _check_order(tally, table["delays"], ask("sync", "--over", "1s")["delays"])
    _check_delays(tally, truth, operations, table["delays"])
    _check_never(tally, truth, operations, table["never"])
    heartbeat_rows.check(tally, truth, [one for one in operations if one.is_removal], ask("heartbeats"))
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
            was_running = node in truth.running_nodes(due) and not was_stopped(truth, node, operation.began, due)
            is_lasting = until - operation.ended >= LASTING_MS and was_running
            if lag is None and is_lasting and not truth.had_no_effect(operation):
                made = _as_made(truth, operation)
                is_listed = any(row["node"] == node and is_about(row, made) for row in rows)
                tally.check("never-found", is_listed, f"{operation_name(operation)} on {node}")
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
        tally.check("never-right", is_right, f"{row_name(row)} for {row['delayMs']} ms")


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
