"""The tables of `sync` and `heartbeats` tell the same as the report."""

from random import Random

from .. import tool, verdicts
from ..tool import Json
from .trial import HARMED_S, Trial, sample

Instance = tuple[str, str | None]


def _instance(entry: Json) -> Instance:
    return entry["subject"]["service"], entry["subject"]["ip"]


def _table(trial: Trial, command: str) -> Json:
    return tool.cached_report(trial.context, command, *trial.nodes, statuses=(0, 1, 2))


def check_late(trial: Trial, random: Random) -> None:
    """A change that a node lacked for long is a wrong listing there, and its instance gets no tick."""
    table = _table(trial, "sync")
    wrong = {(*_instance(row), row["node"]) for row in trial.whole["wrongListings"]}
    late = {
        (*_instance(row), row["node"])
        for row in table["never"] + table["delays"]
        if row["subject"]["ip"] and row["delayMs"] >= 1000 * HARMED_S
    }
    for place in sorted(late):
        trial.tally.check("late", place in wrong, f"{place} has no wrong listing")
    for ip in sample(random, {str(ip) for _, ip, _ in late}, 3):
        answer = verdicts.ask(trial.context, "analyze", *trial.nodes, "--about", ip)
        trial.tally.check("late", not answer.has_tick, f"{ip} has a tick")


def check_back(trial: Trial, random: Random) -> None:
    """All outputs agree that an instance came back, and when."""
    table = _table(trial, "heartbeats")
    rows = [row for kind in ("requests", "connections", "silentOfflines") for row in table[kind]]
    returns = [row for row in rows if row["effect"] == "came-back"]
    listed_again = {
        _instance(row)
        for row in trial.whole["wrongListings"]
        if row["mechanism"] == "came-back" and row["certain"] and row["operations"]
    }
    for instance in sorted(listed_again.intersection(map(_instance, rows)), key=str):
        trial.tally.check("back", instance in map(_instance, returns), f"{instance} did not come back in heartbeats")
    times = {(_instance(row), row["at"]): row["backAfterMs"] for row in returns}
    for finding in trial.whole["findings"]:
        request, after = (_instance(finding), finding["interval"]["from"]), finding["measured"].get("backAfterMs")
        if after is not None and request in times:
            trial.tally.check("back", after == times[request], f"{request}: after {after} and {times[request]} ms")
