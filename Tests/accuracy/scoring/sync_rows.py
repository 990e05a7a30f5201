"""Compares each row of `sync` with the wrong listings of the same instance and node."""

from collections.abc import Callable
from typing import NamedTuple

from .listings import BEFORE_SHUTDOWN_MS
from .logs import epoch_ms
from .tally import Tally
from .tool import Json

# A shorter delay or wrong listing can lie below the other's threshold.
LASTING_MS = 10_000
# A request is logged to the second, and a wrong listing begins when it has ended.
SLACK_MS = 3000
# A node gives nobody a list during these, so it can be late without a wrong listing.
ABSENCES = ("down", "paused", "unreachable", "heap-full")
# A provider counts as running until every node may have expired it: 30 s without a heartbeat, checked every 5 s.
EXPIRY_MS = 35_000
MISSED = ("offline-not-received", "removal-not-received", "registration-not-received")


class Period(NamedTuple):
    begin: int
    end: int

    def overlaps(self, other: "Period") -> bool:
        return self.begin < other.end and other.begin < self.end


def check(tally: Tally, table: Json, report: Json, about: Callable[[str], Json]) -> None:
    """`about` gives the report about an address, which has its chart."""
    last = epoch_ms(report["span"]["to"])
    if report.get("shutdown"):
        last = epoch_ms(report["shutdown"]) - BEFORE_SHUTDOWN_MS

    def period(interval: Json) -> Period:
        return Period(epoch_ms(interval["from"]), epoch_ms(interval["to"]) if interval["to"] else last)

    def is_absent(node: str, during: Period) -> bool:
        return any(
            one["kind"] in ABSENCES and node in one["nodes"] and period(one["interval"]).overlaps(during)
            for one in report["disturbances"]
        )

    def judge(is_right: bool, problem: str) -> None:
        tally.check("sync", is_right, problem)
        tally.check("contradictions", is_right, problem)

    rows = table["never"] + table["delays"]
    for row in rows:
        at = epoch_ms(row["at"])
        lack, name = Period(at, at + row["delayMs"]), f"{_place(row)} at {row['at']}"
        if is_absent(row["node"], Period(at, lack.end + SLACK_MS)):
            continue
        own = [
            period(listing)
            for listing in report["wrongListings"]
            if _is_same(row, listing) and period(listing).overlaps(lack)
        ]
        if row["delayMs"] >= LASTING_MS:
            is_agreed = (
                any(one.end >= lack.end - SLACK_MS for one in own)
                or _may_be_early_expiry(row, report)
                or row["atMostMs"] is not None and _is_not_charted(row, lack.end - SLACK_MS, about)
            )
            judge(is_agreed, f"{name} took {row['delayMs']} ms, but its wrong listings are {own}")
        if row["atMostMs"] is not None:
            has_ended = all(one.end <= at + row["atMostMs"] + SLACK_MS for one in own)
            judge(has_ended, f"{name} took at most {row['atMostMs']} ms, but its wrong listings are {own}")
    for listing in report["wrongListings"]:
        wrong = period(listing)
        if listing["certain"] and listing["mechanism"] in MISSED and wrong.end - wrong.begin >= LASTING_MS:
            is_listed = any(_is_same(row, listing) and epoch_ms(row["at"]) < wrong.end for row in rows)
            judge(is_listed, f"{_place(listing)}: {listing['mechanism']} at {listing['from']} has no row")


def _may_be_early_expiry(row: Json, report: Json) -> bool:
    """One node can expire an instance before the others have to."""
    if row["change"] != "removal" or row["delayMs"] > EXPIRY_MS or row["subject"]["client"]:
        return False
    return not any(one["subject"]["ip"] == row["subject"]["ip"] for one in report["operations"])


def _is_not_charted(row: Json, moment: int, about: Callable[[str], Json]) -> bool:
    """Whether the node's chart lacks the change at `moment`.

    A line can date an arrival although none shows what the node held before, which a wrong listing needs.
    """
    subject = row["subject"]
    charts = about(subject["ip"])["timelines"] if subject["ip"] else []
    states = [
        [one["state"] for one in chart["nodes"][row["node"]] if not one["from"] or epoch_ms(one["from"]) <= moment]
        for chart in charts
        if all(chart["subject"][key] == subject[key] for key in ("namespace", "service", "ip"))
    ]
    lacking = "shown" if row["change"] in ("offline", "removal") else "hidden"
    return any(own[-1] in ("unknown", lacking) for own in states if own)


def _place(row: Json) -> tuple[str, str | None, str]:
    return row["subject"]["service"], row["subject"]["ip"], row["node"]


def _is_same(row: Json, listing: Json) -> bool:
    hides = row["change"] in ("offline", "removal")
    return _place(row) == _place(listing) and hides == (listing["kind"] == "stale")
