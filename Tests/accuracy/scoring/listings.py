"""The rows of `wrongListings`, and the durations and nodes in which texts speak of them."""

import re
from collections import Counter
from datetime import datetime
from typing import NamedTuple

from . import tool
from .logs import epoch_ms

# Durations are printed in whole seconds.
ROUNDING_MS = 1000
# The analysis of a cluster that was shut down ends this much earlier.
BEFORE_SHUTDOWN_MS = 15_000

DURATION = r"(?:up to |at least )?(?:(?P<min>\d+) min ?)?(?:(?P<s>\d+) s\b|(?<=min))"
# The same without groups, for a pattern with several durations.
LENGTH = r"(?:\d+ min \d+ s|\d+ s)\b"
CLOCK = r"\d\d:\d\d:\d\d"


class Row(NamedTuple):
    kind: str
    # The service, its namespace, and what identifies the instance.
    instance: tuple[str, ...]
    ip: str | None
    node: str
    begin: int
    end: int
    is_over: bool
    number: int | None
    subscribers: int
    # The begin and end of the part in which the node listed nothing, and whether that is over.
    empty: tuple[int, int, bool] | None
    is_cut_short: bool


def rows_of(report: tool.Json) -> list[Row]:
    """The certain wrong listings."""
    end = epoch_ms(report["span"]["to"])
    if report.get("shutdown"):
        end = epoch_ms(report["shutdown"]) - BEFORE_SHUTDOWN_MS

    def period(interval: tool.Json) -> tuple[int, int, bool]:
        to = interval["to"]
        return epoch_ms(interval["from"]), epoch_ms(to) if to else end, bool(to)

    numbers = {one["id"]: one["number"] for one in report["incidents"]}
    rows = []
    for row in filter(lambda row: row["certain"], report["wrongListings"]):
        subject = row["subject"]
        name = subject["ip"] or subject["client"] or row["operations"][0]
        instance = subject["service"], subject["namespace"], name, str(subject["port"])
        rows.append(
            Row(
                *(row["kind"], instance, subject["ip"], row["node"], *period(row)),
                *(numbers[row["incident"]], row["subscribers"]),
                period(row["empty"]) if row["empty"] else None,
                row["cutShort"],
            )
        )
    return rows


def of_kind(rows: list[Row], kind: str) -> list[Row]:
    """For `empty`, a row for each unbroken period in which a node listed nothing of a service."""
    if kind != "empty":
        return [row for row in rows if row.kind == kind]
    parts = [
        row._replace(
            kind=kind, instance=row.instance[:2], ip=None, begin=begin, end=end, is_over=is_over
        )
        for row in rows
        for begin, end, is_over in filter(None, [row.empty])
    ]
    merged: list[Row] = []
    for row in sorted(parts, key=lambda row: (row.instance, row.node, row.begin)):
        if merged and merged[-1][:4] == row[:4] and row.begin <= merged[-1].end:
            last = merged[-1]
            merged[-1] = last._replace(
                end=max(last.end, row.end),
                is_over=last.is_over and row.is_over,
                is_cut_short=last.is_cut_short or row.is_cut_short,
            )
        else:
            merged.append(row)
    return merged


def grouped(rows: list[Row], length: int | None = None) -> dict[tuple[str, ...], list[Row]]:
    """The rows of each instance or, with a length of 2, of each service."""
    groups: dict[tuple[str, ...], list[Row]] = {}
    for row in rows:
        groups.setdefault(row.instance[:length], []).append(row)
    return groups


def times_ms(rows: list[Row]) -> list[int]:
    """For each instance and node, how long the node was wrong."""
    sums: Counter[tuple[object, str]] = Counter()
    for row in rows:
        sums[row.instance, row.node] += row.end - row.begin
    return list(sums.values())


def longest_ms(rows: list[Row]) -> int:
    return max(times_ms(rows), default=0)


def milliseconds(length: str) -> int:
    """Of "2 min 03 s", "12 s", or the "5" in "5 to 12 s"."""
    *minutes, seconds = map(int, re.findall(r"\d+", length))
    return 1000 * (60 * sum(minutes) + seconds)


def is_one_of(claim: re.Match[str], durations_ms: list[int]) -> bool:
    claimed = 1000 * (60 * int(claim["min"] or 0) + int(claim["s"] or 0))
    return any(abs(claimed - one) <= ROUNDING_MS for one in durations_ms)


def offset_of(text: str) -> str:
    """The zone in which an output gives its times."""
    zone = re.search(r"\(([+-]\d\d:\d\d)\)", text)
    return zone[1] if zone else "+00:00"


def clock(time: int, offset: str) -> str:
    zone = datetime.strptime(offset, "%z").tzinfo
    return f"{datetime.fromtimestamp(time // 1000, zone):%T}"
