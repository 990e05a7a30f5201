"""Compares the counts, durations and times in a Markdown report with `wrongListings`."""

import re
from collections import Counter
from itertools import pairwise
from typing import NamedTuple

from . import harm_lines, tool
from .harm_lines import KINDS, Gravity, IncidentFacts, Results, gravity, is_named, may_precede
from .listings import (
    CLOCK,
    DURATION,
    Row,
    clock,
    grouped,
    is_one_of,
    longest_ms,
    of_kind,
    offset_of,
)
from .tally import Tally

MAX_CHAPTER_LINES = 80

_KINDS = {
    "no healthy instance": "empty",
    "stopped or offline, but listed": "stale",
    "still listed after a failed request": "stale",
    "running, but missing": "missing",
}
_TABLE = re.compile(r"^\| Service \| What \|.*\n.*\n((?:\|.*\n)+)", re.M)


def texts_of(markdown: str) -> tuple[str, dict[int, str]]:
    """The opening of a report and its chapters by number, without formatting."""
    body = re.sub(r"[`*\\]", "", markdown.split("\n## Appendix")[0])
    parts = re.split(r"^## (\d+)\. ", body, flags=re.M)
    return parts[0], dict(zip(map(int, parts[1::2]), parts[2::2])) or {1: body}


def summary_of(chapter: str) -> list[str]:
    """The paragraphs and list items below "Summary"."""
    section = re.search(r"^#+ Summary\n(.*?)(?=^#|\Z)", chapter, re.M | re.S)
    return [line.removeprefix("- ") for line in section[1].split("\n") if line] if section else []


def check(tally: Tally, markdown: str, report: tool.Json) -> None:
    """Counts each statement under `chapters`."""
    opening, texts = texts_of(markdown)
    overview = {int(one[1]): one[0] for one in re.finditer(r"^\| (\d+) \|.*", opening, re.M)}
    for incident in filter(lambda one: one["number"], report["incidents"]):
        number = incident["number"]
        has_chapter = number in texts or incident["severity"] not in ("warning", "critical")
        tally.check("chapters", has_chapter, f"incident {number} has no chapter")
    for number in texts.keys() | overview.keys():
        chapter = _Chapter(IncidentFacts.of(report, number, offset_of(opening)))
        results = [*chapter.title(overview.get(number, ""))]
        results += chapter.whole(texts[number]) if number in texts else []
        for is_right, statement in results:
            tally.check("chapters", is_right, f"incident {number}: {statement}")


def _count(rows: list[Row]) -> int:
    return len(grouped(rows))


class _Chapter(NamedTuple):
    facts: IncidentFacts

    def whole(self, text: str) -> Results:
        length = text.count("\n")
        yield length <= MAX_CHAPTER_LINES, f"{length} lines"
        yield from self.title(text.split("\n")[0])
        yield from harm_lines.check(summary_of(text), self.facts)
        if not self.facts.rows:
            yield "lists wrong" not in text and "| Service |" not in text, "harm without a row"
            return
        yield from self._times(text)
        table = _TABLE.search(text)
        yield from self._table(table[1].splitlines() if table else [])

    def title(self, text: str) -> Results:
        if claim := re.search(r"(\d+) instances? affected(?:, (\d+) services? emptied)?", text):
            counts = _count(self.facts.rows), _count(of_kind(self.facts.rows, "empty"))
            yield (int(claim[1]), int(claim[2] or 0)) == counts, f"{claim[0]}, not {counts}"

    def _times(self, text: str) -> Results:
        rows, offset = self.facts.rows, self.facts.offset
        begin, end = min(row.begin for row in rows), max(row.end for row in rows)
        if still := _count([row for row in rows if not row.is_over]):
            wanted = f"lists wrong since {clock(begin, offset)}"
            yield wanted in text, f"no '{wanted}'"
        else:
            wanted = f"lists wrong {clock(begin, offset)} – {clock(end, offset)}"
            length = re.search(rf"{wanted} \({DURATION}\)", text)
            yield bool(length and is_one_of(length, [end - begin])), f"no '{wanted}' with its length"
        for claim in re.finditer(rf"The (?:last )?wrong listing ended at ({CLOCK})", text):
            yield claim[1] == clock(end, offset) and not still, claim[0]
        for claim in re.finditer(r"(\d+) instances? \w+ still listed wrongly", text):
            yield int(claim[1]) == still, claim[0]

    def _table(self, lines: list[str]) -> Results:
        rest = {kind: of_kind(self.facts.rows, kind) for kind in KINDS}
        order: list[tuple[Gravity, str]] = []
        for line in lines:
            service, what, *cells = line.strip("| ").split(" | ")
            kind = _KINDS[what]
            if others := re.fullmatch(r"the rest, in (\d+) services", service):
                own = rest[kind]
                yield int(others[1]) == len(grouped(own, 2)), f"services: {line}"
            else:
                own = [row for row in rest[kind] if is_named(row, service)]
            if not own:
                yield False, f"no wrong listing: {line}"
                continue
            rest[kind] = [row for row in rest[kind] if row not in own]
            yield from ((is_right, f"{name}: {line}") for is_right, name in self._cells(cells, own))
            services = grouped(own, 2).items()
            worst = max(gravity(rows, name[0] in self.facts.called) for name, rows in services)
            order.append((worst, f"{service}, {kind}"))
        for (first, name), (second, later) in pairwise(order):
            yield may_precede(first, second), f"order: {name} {first} comes before {later} {second}"
        left = [row for rows in rest.values() for row in rows]
        yield not left, f"the table lacks {left[:1]}"

    def _cells(self, cells: list[str], rows: list[Row]) -> Results:
        instances, nodes, longest, subscribers = cells
        groups = list(grouped(rows).values())
        if rows[0].kind == "empty":
            services = grouped(rows, 2)
            sources = [row for row in self.facts.rows if row.empty and row.instance[:2] in services]
        else:
            sources = rows
            yield _are_instances_right(instances, groups), "instances"

        # A node without a number was wrong about every instance of the row.
        named = {node: int(count) for node, count in re.findall(r"(node\d+) \((\d+)\)", nodes)}
        named = named or dict.fromkeys(self.facts.named(nodes)[0], len(groups))
        counts = Counter(node for own in groups for node in {row.node for row in own})
        more = re.search(r"(?:\+|and )(\d+)(?: more)?$", nodes)
        is_whole = len(named) + int(more[1] if more else 0) == len(counts)
        yield is_whole and named.items() <= counts.items(), "nodes"

        time = re.fullmatch(rf"{DURATION}(?P<now> so far)?", longest)
        ongoing = [row for row in rows if not row.is_over]
        may_grow = bool(ongoing) and longest_ms(ongoing) == longest_ms(rows)
        is_same_state = time and bool(time["now"]) == may_grow
        yield bool(time and is_same_state and is_one_of(time, [longest_ms(rows)])), "longest"

        counted = re.match(r"(\d+), such as", subscribers)
        hosts = int(counted[1]) if counted else len(re.findall(r"[\d.]{7,}", subscribers))
        each = [row.subscribers for row in sources]
        yield max(each) <= hosts <= sum(each), "subscribers"


def _are_instances_right(cell: str, instances: list[list[Row]]) -> bool:
    if share := re.fullmatch(r"(\d+)(?: of (\d+))?", cell):
        return int(share[1]) == len(instances) <= int(share[2] or share[1])
    cell, _, note = cell.partition(" (")
    if note and not _are_instances_right(note.rstrip(")"), instances):
        return False
    addresses = cell.split(", ")
    return len(addresses) == len(instances) and all(
        any(is_named(own[0], address) for own in instances) for address in addresses
    ) and all(any(is_named(own[0], address) for address in addresses) for own in instances)
