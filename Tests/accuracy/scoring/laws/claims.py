"""No all-clear, no further incident and no end of a fault without evidence."""

from pathlib import Path
from random import Random

from .. import tool, verdicts
from ..tool import Json
from .trial import HARMED_S, Trial, sample

# `--since` keeps the last half, fifth and twentieth of the logs.
SINCE_DIVISORS = (2, 5, 20)
SHORTEST_SINCE_S = 5
THREE_LOGS = ("naming-", "protocol-distro", "access")
LINK_FAULTS = ("cut", "port", "slow")
LONG_FAULT_MS = 45_000
# The logs are cut this long after a wrong listing has ended, and at least this long before its fault does.
AFTER_HARM_S, BEFORE_REPAIR_S = 8, 5


def check_tick(trial: Trial, random: Random) -> None:
    """An answer about a harmed instance has no tick."""
    for ip in sample(random, trial.harmed_ips, 6):
        _check_no_tick(trial, "tick", f"about {ip}", *trial.nodes, "--about", ip)


def check_blind(trial: Trial, random: Random) -> None:
    """An answer has no tick if the logs of one node are missing, or end halfway."""
    if len(trial.nodes) < 2:
        return
    node = random.choice(trial.nodes)
    others = [one for one in trial.nodes if one != node]
    _check_no_tick(trial, "blind", f"without {node.name}", *others)
    with trial.logs_until((trial.truth.start + trial.truth.end) // 2, [node]) as logs:
        if (half := logs / node.name).is_dir():
            _check_no_tick(trial, "blind", f"with the first half of {node.name}", *others, half)


def _check_no_tick(trial: Trial, law: str, situation: str, *arguments: str | Path) -> None:
    for command in verdicts.COMMANDS:
        answer = verdicts.ask(trial.context, command, *arguments)
        trial.tally.check(law, not answer.has_tick, f"{command} {situation}")


def check_filter(trial: Trial, random: Random) -> None:
    """A filter only selects from the incidents and wrong listings of the whole report."""
    seconds = (trial.truth.end - trial.truth.start) // 1000
    services = sample(random, {period.place.service for period in trial.harm}, 2)
    filters = [("--since", f"{max(SHORTEST_SINCE_S, seconds // one)}s") for one in SINCE_DIVISORS]
    for words in filters + [("--about", service) for service in services]:
        if filtered := trial.report(*trial.nodes, *words):
            added = additions(trial.whole, filtered)
            trial.tally.check("filter", not added, f"{' '.join(words)}: {'; '.join(added)}")


def additions(whole: Json, filtered: Json) -> list[str]:
    """What the filtered report has beyond the whole one."""
    added = [
        f"{len(filtered[key])} {key} instead of {len(whole[key])}"
        for key in ("incidents", "wrongListings")
        if len(filtered[key]) > len(whole[key])
    ]
    numbers = {one["number"] for one in filtered["incidents"]}
    unknown = numbers - {one["number"] for one in whole["incidents"]}
    return added + sorted(f"the whole report has no incident {number}" for number in unknown)


def check_over(trial: Trial, random: Random) -> None:
    """A fault of a link is not over just because its harm has ended."""
    faults = [
        (fault.begin // 1000, fault.end // 1000 - BEFORE_REPAIR_S)
        for fault in trial.truth.faults
        if fault.kind in LINK_FAULTS and fault.end - fault.begin >= LONG_FAULT_MS
    ]
    seconds = {
        min(period.end + AFTER_HARM_S, last)
        for first, last in faults
        for period in trial.harm
        if first <= period.begin <= last - HARMED_S
    }
    for second in sample(random, seconds, 4):
        with trial.logs_until(1000 * second, trial.nodes, THREE_LOGS) as logs:
            answer = trial.report(logs, "--brief")
        if answer:
            reading = trial.truth.local_time(trial.nodes[0].name, 1000 * second)
            problem = f"three logs until {reading:%T}: the state is {answer['state']}"
            trial.tally.check("over", answer["state"] not in ("over", "well"), problem)


def check_slowest(trial: Trial, random: Random) -> None:
    """A node's slowest delay is that of its worst row in `sync`, and the report has the same."""
    table = tool.cached_report(trial.context, "sync", *trial.nodes, statuses=(0, 1, 2))
    reported = {one["node"]: one for one in trial.whole["visibilityDelays"]}
    for node in table["nodes"]:
        name = node["node"]
        own = [row["delayMs"] for row in table["never"] + table["delays"] if row["node"] == name]
        other = reported.get(name, {})
        figures = {*([max(own)] if own else []), node["slowestMs"], other.get("maxMs")}
        is_same = len(figures) == 1 and node["never"] == other.get("notApplied")
        trial.tally.check("slowest", is_same, f"{name}: {node} and {other}")
