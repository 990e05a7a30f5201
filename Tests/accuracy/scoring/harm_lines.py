"""Checks a summary's lines on the harm against the wrong listings of its incident.

A line counts the instances in up to three groups. It is right if the instances can be divided so
that all it says of a group holds for each member. How the program divided them does not matter.
"""

import re
from collections.abc import Iterator
from itertools import combinations, pairwise
from typing import NamedTuple

from . import tool
from .listings import (
    CLOCK,
    LENGTH,
    ROUNDING_MS,
    Row,
    clock,
    grouped,
    longest_ms,
    milliseconds,
    of_kind,
    rows_of,
    times_ms,
)

KINDS = ("empty", "stale", "missing")
# An incident with more instances must have a line for each kind.
MAX_STORY_INSTANCES = 2
# A single figure may stand for times that are this much shorter, as nodes usually differ by that.
USUAL_SYNC_MS = 3000
# The same for "about", "since", and the nodes of "Longest": the time that Nacos needs for a repair.
REPAIR_MS = 10_000

Results = Iterator[tuple[bool, str]]
# Whether calls failed, whether it goes on, and for how long consumers felt it.
Gravity = tuple[bool, bool, int]

_NODES = r"(?:all nodes|some nodes|node\d+(?:(?:, | and | or )node\d+)*)"
_TIME = rf"(?: (?P<broken>on and off )?for (?P<time>(?:about |[\d mins]+ to )?{LENGTH}))?"
_PREDICATES = {
    "stale": r"stayed listed|(?P<now>are|is|is stopped or offline, but) still listed",
    "missing": r"(?:were|was running, but|(?P<now>are|is running, but)) missing",
    "empty": r"(?:had|(?P<now>has|have)) no healthy instance",
}
_LINES = {
    kind: re.compile(
        rf"(?:^|(?<=\. ))(?P<who>(?:(?!\. ).)+?) (?:{predicate}) "
        rf"(?:on (?P<nodes>{_NODES})|\((?P<sides>\d+ on [^)]+)\))"
        rf"{_TIME}(?: \(since (?P<since>{CLOCK})\))?(?: after its offline or stop)?"
        r"(?:, because its \w+ failed(?: \(\d+\))?)?"
        r"(?:: (?P<names>.+?))?\.(?= |$)"
        r"(?: (?P<others>(?:So \w+ \d+ more|\d+ more \w+ \w+ affected earlier).*?)\.)?"
        rf"(?: Longest: (?P<minimum>at least )?(?P<longest>{LENGTH}) \((?P<service>.+) on (?P<where>{_NODES})\)\.)?"
    )
    for kind, predicate in _PREDICATES.items()
}
_MORE = r"(?P<count>\d+) more (?:instance|service)s?"
_OTHERS = re.compile(rf"So (?:did|was|were) {_MORE} on (?P<nodes>{_NODES}){_TIME}")
_WHO = re.compile(
    r"(?P<count>\d+) (?:services|[a-z ]+ instances|instances whose offline or removal failed)"
    r"(?: of (?P<service>.+))?"
)
_ADDRESS = re.compile(r"(?P<ip>\d+(?:\.\d+){3})(?::(?P<port>\d+))?(?: \((?P<service>.+)\))?")
_CALLS = re.compile(r"(?:At least )?\d+ calls? ")


def is_named(row: Row, name: str) -> bool:
    """Whether "orders", "orders (test)" or "10.0.0.1:80 (orders)" is the subject of a row."""
    if address := _ADDRESS.fullmatch(name):
        service = re.split(r"[ (),]+", address["service"] or row.instance[0])[0]
        port = address["port"] or row.instance[3]
        return (row.ip, row.instance[3], row.instance[0]) == (address["ip"], port, service)
    service, *qualifiers = re.split(r"[ (),]+", re.sub(r"^[Aa]n instance of ", "", name).strip(")"))
    return row.instance[:2] == (service, qualifiers[0] if qualifiers else "public")


def gravity(rows: list[Row], is_called: bool = False) -> Gravity:
    """Of rows of one kind. An empty list counts without subscribers, as consumers may poll."""
    felt = [row for row in rows if row.subscribers or row.kind == "empty"]
    return is_called, not all(row.is_over for row in rows), longest_ms(felt)


def may_precede(first: Gravity, second: Gravity) -> bool:
    return (first[0], first[1], first[2] + ROUNDING_MS) >= second


class _Group(NamedTuple):
    """What a line says of each of `size` instances."""

    size: int
    nodes: str = "some nodes"
    goes_on: bool = False
    time: str | None = None
    is_broken: bool = False
    since: str | None = None


class IncidentFacts(NamedTuple):
    """What the JSON report says of one incident."""

    rows: list[Row]
    nodes: set[str]
    # The services to which calls failed.
    called: set[str]
    offset: str

    @classmethod
    def of(cls, report: tool.Json, number: int, offset: str) -> "IncidentFacts":
        parts = [one for one in report["incidents"] if one["number"] == number]
        findings = {finding for one in parts for finding in one["findings"]}
        return cls(
            [row for row in rows_of(report) if row.number == number],
            {node["id"] for node in report["nodes"]},
            {one["service"] for one in report["failedCalls"] if one["finding"] in findings},
            offset,
        )

    def named(self, nodes: str) -> tuple[set[str], bool]:
        """The nodes of a phrase, and whether it speaks of each of them."""
        names = set(re.findall(r"node\d+", nodes)) or self.nodes
        return names, " or " not in nodes and nodes != "some nodes"


def check(lines: list[str], facts: IncidentFacts) -> Results:
    """Checks each line on wrong listings, that no kind lacks one, and the order of the lines."""
    order: list[tuple[Gravity, str]] = []
    found = []
    is_story = len(grouped(facts.rows)) <= MAX_STORY_INSTANCES
    for line in lines:
        if _CALLS.match(line):
            order.append(((True, True, 0), "calls"))
        for kind, pattern in _LINES.items():
            if claim := pattern.search(line):
                rows = of_kind(facts.rows, kind)
                if claim.start() and is_story:
                    # Within a story, a sentence is only about the instance that it names.
                    rows = [row for row in rows if is_named(row, claim["who"])] or rows
                else:
                    found.append(kind)
                    order.append((gravity(rows), kind))
                for is_right, what in _line(claim, rows, facts):
                    yield is_right, f"{what}: {line[claim.start() :]}"
    if not is_story:
        for kind in KINDS:
            wanted = int(bool(of_kind(facts.rows, kind)))
            yield found.count(kind) == wanted, f"{found.count(kind)} lines for {kind}: {lines}"
    for (first, name), (second, later) in pairwise(order):
        yield may_precede(first, second), f"order: {name} {first} comes before {later} {second}"


def _line(claim: re.Match[str], rows: list[Row], facts: IncidentFacts) -> Results:
    instances = list(grouped(rows).values())
    who = _WHO.fullmatch(claim["who"])
    count = int(who["count"]) if who else 1
    sides = re.findall(rf"(\d+) on ({_NODES})", claim["sides"] or f"{count} on {claim['nodes']}")
    state = bool(claim["now"]), claim["time"], bool(claim["broken"]), claim["since"]
    main = [_Group(int(size), nodes, *state) for size, nodes in sides]
    others = _others(claim["others"])
    groups = main + others
    total = sum(group.size for group in groups)
    is_sum = sum(group.size for group in main) == count and total == len(instances)
    is_whole = not re.match(r" (?:Longest|So |\d+ more)", claim.string[claim.end() :])
    yield is_sum and is_whole, f"the counts, of {len(instances)}"
    ongoing = sum(not all(row.is_over for row in own) for own in instances)
    yield ongoing == (count if claim["now"] else 0), f"the tense, with {ongoing} ongoing"
    untimed = [group._replace(time=None, since=None) for group in groups]
    yield _can_divide(instances, untimed, facts), "the nodes"
    if untimed != groups:
        yield _can_divide(instances, groups, facts), "the times"
    members = [own for own in instances if any(_fits(own, group, facts) for group in main)]
    certain = [own for own in members if not any(_fits(own, one, facts) for one in others)]
    if names := claim["names"] or (who["service"] if who else claim["who"]):
        yield _are_names_right(names, certain, members), "the names"
    if claim["longest"]:
        yield _is_longest(claim, instances, facts), f"the longest, {longest_ms(rows)} ms"
    elif not claim["now"]:
        # Without "Longest", the first sentence has the longest time.
        highest = _bounds(claim["time"])[1] if claim["time"] else None
        is_right = highest is not None and abs(highest - longest_ms(rows)) <= ROUNDING_MS
        yield is_right, f"the longest, {longest_ms(rows)} ms"


def _others(sentence: str | None) -> list[_Group]:
    if not sentence:
        return []
    if more := _OTHERS.fullmatch(sentence):
        return [_Group(int(more["count"]), more["nodes"], False, more["time"], bool(more["broken"]))]
    earlier = re.fullmatch(rf"{_MORE} (?:was|were) affected earlier", sentence)
    return [_Group(int(earlier["count"]))] if earlier else []


def _bounds(time: str) -> tuple[int, int]:
    shortest, _, longest = time.rpartition(" to ")
    highest = milliseconds(longest)
    if shortest:
        return milliseconds(shortest), highest
    return highest - (REPAIR_MS if time.startswith("about") else USUAL_SYNC_MS), highest


def _fits(own: list[Row], group: _Group, facts: IncidentFacts) -> bool:
    """Whether all that is said of a group is true of the instance with these rows."""
    if group.goes_on == all(row.is_over for row in own):
        return False
    own = [row for row in own if row.is_over != group.goes_on]
    wrong = {row.node for row in own}
    nodes, is_each = facts.named(group.nodes)
    if not (nodes <= wrong if is_each else wrong <= nodes):
        return False
    own = [row for row in own if row.node in nodes]
    if group.since:
        return all(
            any(
                clock(row.begin - earlier, facts.offset) == group.since
                for earlier in range(0, REPAIR_MS + 2 * ROUNDING_MS, ROUNDING_MS)
            )
            for row in own
        )
    if not group.time:
        return True
    lowest, highest = _bounds(group.time)
    times = times_ms(own)
    if not group.is_broken:
        # Without "on and off", the time must also be true of each period.
        times += [row.end - row.begin for row in own]
    return all(lowest - ROUNDING_MS <= time <= highest + ROUNDING_MS for time in times)


def _can_divide(instances: list[list[Row]], groups: list[_Group], facts: IncidentFacts) -> bool:
    """By Hall's theorem: no choice of groups may be smaller than the instances that need it."""
    choices = [
        {index for index, group in enumerate(groups) if _fits(own, group, facts)}
        for own in instances
    ]
    for index, group in enumerate(groups):
        fitting = [own for own, choice in zip(instances, choices, strict=True) if index in choice]
        wrong = {row.node for own in fitting for row in own}
        if not set(re.findall(r"node\d+", group.nodes)) <= wrong:
            return False
    return all(
        sum(choice <= set(some) for choice in choices) <= sum(groups[index].size for index in some)
        for length in range(len(groups) + 1)
        for some in combinations(range(len(groups)), length)
    )


def _are_names_right(text: str, certain: list[list[Row]], members: list[list[Row]]) -> bool:
    """`members` may be among those that the first sentence counts, and `certain` must be."""
    more = re.search(r" and (\d+) more(?: services?)?$", text)
    names = re.split(r", (?![^()]*\))", text[: more.start()] if more else text)
    length = None if _ADDRESS.fullmatch(names[0]) else 2
    least, most = (len({own[0].instance[:length] for own in one}) for one in (certain, members))
    return least <= len(set(names)) + int(more[1] if more else 0) <= most and all(
        any(is_named(own[0], name) for own in members) for name in names
    )


def _is_longest(claim: re.Match[str], instances: list[list[Row]], facts: IncidentFacts) -> bool:
    claimed = milliseconds(claim["longest"])
    nodes, is_each = facts.named(claim["where"])

    def is_meant(own: list[Row]) -> bool:
        times = [longest_ms([row for row in own if row.node == node]) for node in nodes]
        return (
            is_named(own[0], claim["service"])
            and abs(max(times) - claimed) <= ROUNDING_MS
            and bool(claim["minimum"]) == any(row.is_cut_short for row in own)
            and min(times) >= max(1, max(times) - REPAIR_MS)
        )

    is_most = max(map(longest_ms, instances), default=0) <= claimed + ROUNDING_MS
    return is_each and is_most and any(map(is_meant, instances))
