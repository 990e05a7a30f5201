"""Compares the report's `wrongListings` with what polling each node showed."""

import re
from collections.abc import Iterator
from pathlib import Path

from . import tool, without
from .logs import epoch_ms
from .suite import Context, Options, Result
from .tally import Tally, over_captures
from .truth.cluster import Truth
from .truth.listings import RIGHT, Period, Place, host, judged_periods

SHORTEST_S = 10
SLACK_S = 5
PERCENTAGES = ("stale", "missing", "exact", "right", "owned", "explained")

Judged = dict[Place, list[Period]]


def score(context: Context, options: Options) -> Result:
    """With the option `logs`, only files that begin so are given, and `drop` is what that costs.

    With `without`, all but those are.
    """
    result = over_captures(context, options, _score_capture).result(PERCENTAGES, counts=("rows",))
    if "logs" in options:
        whole = score(context, {"captures": options["captures"]}).figures
        drops = ((whole[one] or 0) - (result.figures[one] or 0) for one in PERCENTAGES)
        result.figures["drop"] = max(drops)
    return result


def _score_capture(context: Context, options: Options, capture: Path) -> Tally:
    truth, tally = Truth(capture), Tally()
    if "logs" in options:
        report = without.analyse(context, capture, without.other_files(capture, options["logs"]))
    elif "without" in options:
        report = without.analyse(context, capture, options["without"])
    else:
        report = tool.cached_report(context, *truth.sources(servers_only=True), statuses=(0, 1, 2))
    tally.check("rows", True)
    for row in report["wrongListings"]:
        tally.check("rows", False, str(_period(row, truth.end)) if options.get("healthy") else "")
        tally.check("explained", row["mechanism"] != "unknown")
    polled = {(row["service"], host(name)) for row in truth.views for name in row["hosts"]}
    check_rows(tally, report, judged_periods(truth), truth.end, polled, _logged_addresses(truth))
    return tally


def check_rows(
    tally: Tally,
    report: tool.Json,
    judged: Judged,
    end_ms: int,
    other_instances: set[tuple[str, str]],
    logged_ips: set[str],
) -> None:
    """`other_instances` existed without being judged. A row must name any of `logged_ips`."""
    services = {place.service for place in judged}
    entries = [
        row
        for row in report["wrongListings"]
        if row["subject"]["namespace"] in ("public", None) and row["subject"]["service"] in services
    ]
    wrong = [one for own in judged.values() for one in own if one.kind != RIGHT]
    rows = list(_with_addresses([_period(row, end_ms) for row in entries], wrong, logged_ips))
    for true in sorted(one for one in wrong if one.seconds >= SHORTEST_S):
        _check_found(tally, true, rows, judged[true.place])

    existed = {place[:2] for place in judged} | other_instances
    incidents = {one["id"]: _seconds(one["interval"], end_ms) for one in report["incidents"]}
    long = [(row, entry) for row, entry in zip(rows, entries) if row.seconds >= SHORTEST_S]
    for index, (row, entry) in enumerate(long):
        if row.place[:2] not in existed:
            tally.check("right", False, f"no such instance: {row}")
        if row.place not in judged:
            continue
        earlier = (one for one, _ in long[:index] if one.place == row.place)
        is_repeated = any(_common(one, row) > SLACK_S for one in earlier)
        others = (one for one in judged[row.place] if one.kind != row.kind)
        contradicted = sum(one.overlap(row.begin, row.end) for one in others)
        is_right = 2 * contradicted < row.seconds and not is_repeated
        tally.check("right", is_right, f"{row} ({entry['mechanism']})")
        first, last = incidents.get(entry["incident"], (0, 0))
        tally.check("owned", first - SLACK_S <= row.begin and row.end <= last + SLACK_S, str(row))


def _check_found(tally: Tally, true: Period, rows: list[Period], judged: list[Period]) -> None:
    same = [row for row in rows if row.place == true.place and 2 * _common(row, true) >= true.seconds]
    tally.check(true.kind, bool(same), str(true))
    if same:
        gaps = sorted((same[0].begin, true.begin)), sorted((same[0].end, true.end))
        is_exact = all(sum(one.overlap(*gap) for one in judged) <= SLACK_S for gap in gaps)
        tally.check("exact", is_exact, f"{true}, reported as {same[0]}")


def _seconds(interval: tool.Json, end_ms: int) -> tuple[int, int]:
    begin, end = interval["from"], interval["to"]
    return (epoch_ms(begin) if begin else 0) // 1000, (epoch_ms(end) if end else end_ms) // 1000


def _period(row: tool.Json, end_ms: int) -> Period:
    place = Place(row["subject"]["service"], row["subject"]["ip"] or "", row["node"])
    return Period(*_seconds(row, end_ms), place, row["kind"])


def _common(one: Period, other: Period) -> int:
    """The common seconds of two periods of one kind, service and node."""
    is_alike = (one.kind, one.place._replace(ip="")) == (other.kind, other.place._replace(ip=""))
    return one.overlap(other.begin, other.end) if is_alike else 0


def _logged_addresses(truth: Truth) -> set[str]:
    logs = [] if truth.scenario.get("proxy") else truth.directory.glob("**/naming-[se]*.log")
    texts = (log.read_text(errors="replace") for log in logs)
    return {ip for text in texts for ip in re.findall(r"10\.\d+\.\d+\.\d+", text)}


def _with_addresses(rows: list[Period], wrong: list[Period], logged: set[str]) -> Iterator[Period]:
    """Gives each row without an IP the place of the free true row that it fits best."""
    free = [
        true
        for true in wrong
        if true.place.ip not in logged
        and not any(row.place == true.place and _common(row, true) for row in rows)
    ]
    for row in rows:
        fitting = [] if row.place.ip else [true for true in free if _common(row, true)]
        if fitting:
            best = min(fitting, key=lambda true: abs(true.begin - row.begin) + abs(true.end - row.end))
            free.remove(best)
            row = row._replace(place=best.place)
        yield row
