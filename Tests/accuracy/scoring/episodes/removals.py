"""Judges whether the instances that a report names as taken away really were."""

import re
from collections.abc import Iterator
from typing import NamedTuple

from ..tally import Tally
from ..tool import Json
from ..truth.capture import REMOVALS, Capture

# The rules, and kinds of task and open issue, that say that somebody took their subject away.
REMOVAL_KINDS = frozenset({
    *("still-shown", "delete-had-no-effect", "heartbeat-after-offline", "offline-forgotten"),
    *("offline-inherited", "offline-lost-in-burst", "offline-record-expired"),
    *("operation-missed-target", "reregistered-after-offline"),
})
# Other kinds are about any change, and only their text says which.
REMOVAL_WORDS = re.compile(r"(was|is|had been) (taken )?offline|deregistered|the offline\b")


class Claim(NamedTuple):
    service: str
    ip: str


def check(tally: Tally, capture: Capture, report: Json, moment: int, refuted: set[Claim]) -> None:
    """`refuted` collects the false claims, so that each counts once for all reports."""
    for claim, text in _claims(report):
        if claim not in refuted and (is_true := _is_true(capture, claim, moment)) is not None:
            tally.check("false-removals", is_true, f"{claim.ip} ({claim.service}), {text}")
            if not is_true:
                refuted.add(claim)


def _claims(report: Json) -> Iterator[tuple[Claim, str]]:
    """Each instance that a finding, task or open issue names as taken away, and the text."""
    for entry in report["findings"] + report["tasks"] + report["open"]:
        subject, kind = entry["subject"] or {}, entry.get("rule") or entry["kind"]
        text = entry["text"]["en"]
        if subject.get("ip") and (kind in REMOVAL_KINDS or REMOVAL_WORDS.search(text)):
            yield Claim(subject.get("service") or "", subject["ip"]), f"{kind}: {text}"


def _is_true(capture: Capture, claim: Claim, moment: int) -> bool | None:
    """None for a service whose requests were not recorded."""
    rows = [row for row in capture.actions if "instance" in row]
    if claim.service:
        rows = [row for row in rows if row["service"] == claim.service]
    if not rows:
        return None
    return any(
        row["op"] in REMOVALS
        and row["instance"].startswith(f"{claim.ip}:")
        and (row.get("began") or row["t"]) <= moment
        for row in rows
    )
