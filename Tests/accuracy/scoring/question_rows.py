"""Matches the rows of `sync` and `heartbeats` with the operations of a capture."""

from .logs import epoch_ms
from .tool import Json
from .truth.cluster import PROVIDER_STOPS, Operation, Truth
from .truth.listings import host

# How far a reported time may be from the true one.
SLACK_MS = 3000
# A shorter wrong listing or connection need not be listed.
LASTING_MS = 10_000
# The actions that replace a change, although the truth has no operation for them.
NEXT_CHANGES = (*PROVIDER_STOPS, "app-stop", "client-reregister")


def is_about(row: Json, operation: Operation) -> bool:
    """A row without an address may be about any instance of its service."""
    subject = row["subject"]
    return (
        subject["service"] == operation.service
        and subject["ip"] in (None, host(operation.instance))
        and abs(epoch_ms(row["at"]) - operation.began) <= SLACK_MS
    )


def operation_name(operation: Operation) -> str:
    return f"{operation.kind} of {operation.instance} ({operation.service}) at {operation.began}"


def row_name(row: Json) -> str:
    subject, kind = row["subject"], row.get("change") or row["request"]
    return f"{kind} of {subject['ip']} ({subject['service']}) at {epoch_ms(row['at'])} on {row['node']}"


def was_stopped(truth: Truth, node: str, begin: int, end: int) -> bool:
    kills = (fault for fault in truth.faults if fault.kind == "kill" and node in fault.nodes)
    return any(fault.begin < end and begin < fault.end for fault in kills)


def was_answering(truth: Truth, node: str, begin: int, end: int) -> bool:
    """The lists of a node say nothing about a time in which it did not answer the poller."""
    polls = truth.polls.get(node, [])
    before = [is_answered for time, is_answered in polls if time <= begin][-1:]
    during = [is_answered for time, is_answered in polls if begin < time < end]
    return all(before + during) and not was_stopped(truth, node, begin, end)
