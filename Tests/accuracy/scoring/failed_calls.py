"""Scores `failedCalls` against the calls of real consumers that failed.

An episode is one consumer's failed calls to one instance. Episodes of fewer than three calls, or
wholly inside another one, may be reported but are not required.
"""

import json
from collections.abc import Iterator
from dataclasses import dataclass, field
from pathlib import Path

from . import tool
from .logs import epoch_ms
from .suite import Context, Options, Result
from .tally import Tally, over_captures
from .tool import Json
from .truth.capture import Capture
from .truth.lists import EDGE_MS

MIN_CALLS = 3
# A stage that lasts this long must be named as a cause.
STAGE_MS = 8000
# Spring Cloud LoadBalancer keeps an address for 35 s.
BALANCER_CACHE_MS = 36_000
# A call without an answer is logged up to 60 s after it began.
CALL_TIMEOUT_MS = 61_000


@dataclass
class Episode:
    # None if the service had no instance.
    instance: str | None
    begin: int
    end: int
    # When the consumer stopped listing the instance.
    dropped: int | None = None
    # The failed calls that no other episode can explain.
    calls: list[Json] = field(default_factory=list)
    required_causes: set[str] = field(default_factory=set)
    allowed_causes: set[str] = field(default_factory=set)

    def contains(self, call: Json) -> bool:
        return bool(self.begin - 1000 <= call["began"] <= self.end + 1000)

    def overlaps(self, entry: Json) -> bool:
        first, last = epoch_ms(entry["first"]), epoch_ms(entry["last"])
        return first <= self.end + CALL_TIMEOUT_MS and self.begin - EDGE_MS <= last


def score(context: Context, options: Options) -> Result:
    """Options: `captures`, and `without-providers` to leave out the logs of providers."""
    return over_captures(context, options, _score_capture).result(
        percentages=("counted", "named", "dropped", "causes"), counts=("blamed",)
    )


def _score_capture(context: Context, options: Options, directory: Path) -> Tally:
    capture = Capture(directory)
    applications = [
        name
        for name, application in capture.scenario["apps"].items()
        if application["calls"] or not options.get("without-providers")
    ]
    sources = [directory / name for name in capture.nodes + applications]
    report = tool.report(context, "analyze", *sources, "--fail-on", "never", statuses=(0, 2))
    return check_report(capture, report)


def check_report(capture: Capture, report: Json) -> Tally:
    tally = Tally()
    for consumer, application in capture.scenario["apps"].items():
        if application["calls"]:
            entries = report.get("failedCalls", [])
            own = [entry for entry in entries if entry["consumer"] == consumer and entry["count"]]
            _check_consumer(tally, capture, consumer, application["calls"], own)
    return tally


def _check_consumer(
    tally: Tally, capture: Capture, consumer: str, service: str, entries: list[Json]
) -> None:
    failed = [row for row in capture.rows if row.get("call") == consumer and row["status"] != 200]
    episodes = _episodes(capture, consumer, service, failed)
    if failed:
        count = sum(entry["count"] for entry in entries)
        is_close = abs(count - len(failed)) <= max(2, len(failed) / 20)
        tally.check(
            "counted", is_close, f"{consumer}: {len(failed)} calls failed, reported {count}"
        )
    for entry in entries:
        is_real = any(
            e.overlaps(entry) and entry["instance"] in (None, e.instance) for e in episodes
        )
        tally.check("blamed", bool(failed) and is_real, json.dumps(entry))

    for episode in (episode for episode in episodes if len(episode.calls) >= MIN_CALLS):
        # Without a drop, the logs may not show which instance it was.
        instances = {episode.instance, None} if episode.dropped is None else {episode.instance}
        matches = [
            entry
            for entry in entries
            if episode.overlaps(entry)
            and entry["service"] == service
            and entry["instance"] in instances
        ]
        label = f"{consumer} to {episode.instance}"
        tally.check("named", bool(matches), label)
        causes = {cause for entry in matches for cause in entry["causes"]}
        tally.check(
            "causes",
            bool(matches) and episode.required_causes <= causes <= episode.allowed_causes,
            f"{label}: {sorted(episode.required_causes)}, reported {sorted(causes)}",
        )
        if episode.dropped:
            times = [epoch_ms(entry["droppedAt"]) for entry in matches if entry["droppedAt"]]
            tally.check("dropped", any(abs(t - episode.dropped) <= EDGE_MS for t in times), label)


def _episodes(capture: Capture, consumer: str, service: str, failed: list[Json]) -> list[Episode]:
    lists = [row for row in capture.rows if row.get("held") == consumer]
    episodes = []
    for instance, begin, end in _outages(capture, consumer):
        dropped = _dropped_at(lists, instance, end)
        if dropped:
            end = min(end, dropped + BALANCER_CACHE_MS)
        if begin < end:
            episodes.append(Episode(instance, begin, end, dropped))
    for call in failed:
        candidates = [episode for episode in episodes if episode.contains(call)]
        if len(candidates) == 1:
            candidates[0].calls.append(call)
    for episode in episodes:
        _set_causes(capture, episode, service)

    for row, end in zip(lists, [row["t"] for row in lists[1:]] + [capture.end]):
        if not any(row["hosts"].values()):
            empty = Episode(None, row["t"], end)
            empty.required_causes = empty.allowed_causes = {"no-instance"}
            unexplained = (call for call in failed if not any(e.contains(call) for e in episodes))
            empty.calls = list(filter(empty.contains, unexplained))
            episodes.append(empty)
    return episodes


def _outages(capture: Capture, consumer: str) -> Iterator[tuple[str, int, int]]:
    """Each instance that could not answer this consumer, with the period."""
    for row in (row for row in capture.actions if row["t"] < capture.end):
        later = (one for one in capture.actions if one["t"] > row["t"])
        if row["op"] == "app-unreachable" and row["consumer"] == consumer:
            ends = (one["t"] for one in later if one["op"] == "heal")
        elif row["op"] in ("app-stop", "client-kill") and "app" in row:
            ends = (
                one["t"] for one in later if one["op"] == "app-start" and one["app"] == row["app"]
            )
        else:
            continue
        yield row["instance"], row["t"], next(ends, capture.end)


def _dropped_at(lists: list[Json], instance: str | None, before: int) -> int | None:
    """When the lists last stopped showing the instance as healthy. None if they still did."""
    dropped, was_listed = None, False
    for row in (row for row in lists if row["t"] < before):
        is_listed = bool(row["hosts"].get(instance))
        if is_listed:
            dropped = None
        elif was_listed:
            dropped = row["t"]
        was_listed = is_listed
    return dropped


def _set_causes(capture: Capture, episode: Episode, service: str) -> None:
    """Splits an episode into stages: until a node, the consumer and its balancer had dropped it."""
    dropped = episode.dropped
    if dropped is None:
        episode.required_causes = {"still-registered"}
        episode.allowed_causes = {"still-registered", "not-noticed"}
        return
    node_drops = []
    for node in capture.node_names:
        lists = [row for row in capture.views if row["view"] == node and row["service"] == service]
        if time := _dropped_at(lists, episode.instance, dropped + EDGE_MS):
            node_drops.append(time)
    first_drop = min([dropped, *node_drops])
    did_all_drop = len(node_drops) == len(capture.nodes)
    was_disconnected = did_all_drop and dropped - max(node_drops) >= STAGE_MS
    quick_failures = [call["began"] for call in episode.calls if call["t"] - call["began"] < 2000]
    stages_ms = {
        "not-noticed": first_drop - episode.begin,
        "consumer-disconnected" if was_disconnected else "node-behind": dropped - first_drop,
        "balancer-cache": max(quick_failures, default=0) - dropped,
    }
    episode.required_causes = {name for name, ms in stages_ms.items() if ms >= STAGE_MS}
    episode.allowed_causes = {name for name, ms in stages_ms.items() if ms >= EDGE_MS}
    # The logs do not show whether a call that timed out began before the drop.
    if any(call["t"] > dropped for call in episode.calls):
        episode.allowed_causes.add("balancer-cache")
