"""Compares the counts, durations and times in a Markdown report with `wrongListings`."""

import re
from collections import Counter, defaultdict
from collections.abc import Iterator
from datetime import datetime
from typing import NamedTuple

from . import tool
from .logs import epoch_ms
from .tally import Tally

# Durations are printed in whole seconds.
ROUNDING_MS = 1000
# The analysis of a cluster that was shut down ends this much earlier.
BEFORE_SHUTDOWN_MS = 15_000
# An incident with more instances must begin with totals.
MAX_STORY_INSTANCES = 2
MAX_CHAPTER_LINES = 80

DURATION = r"(?:up to |at least )?(?:(?P<min>\d+) min ?)?(?:(?P<s>\d+) s\b|(?<=min))"
_PLACE = rf"on (?P<nodes>[\w, ()]+?) for {DURATION}"
_WHO = r"(?P<count>\d+)(?: of (?P<total>\d+))? instances (?:in (?P<services>\d+) services|of [^.]*?)"
_TOTALS = {
    "stale": re.compile(rf"(?:{_WHO} )?stayed listed {_PLACE}"),
    "missing": re.compile(rf"(?:{_WHO} were|was) running, but missing {_PLACE}"),
    "empty": re.compile(rf"(?:(?P<count>\d+) services )?had no healthy instance {_PLACE}"),
}
_ONE_STALE = re.compile(r"([\w, ]+) kept listing (?!it ).*? for")
_CELL = re.compile(rf"(?:(?P<count>\d+) |(?P<addresses>[\d.:, ]+) )?{_PLACE}")
_TIME = r"\d\d:\d\d:\d\d"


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
    empty: tuple[int, int] | None


def rows_of(report: tool.Json) -> list[Row]:
    """The certain wrong listings."""
    end = epoch_ms(report["span"]["to"])
    if report.get("shutdown"):
        end = epoch_ms(report["shutdown"]) - BEFORE_SHUTDOWN_MS

    def period(interval: tool.Json) -> tuple[int, int]:
        return epoch_ms(interval["from"]), epoch_ms(interval["to"]) if interval["to"] else end

    numbers = {one["id"]: one["number"] for one in report["incidents"]}
    rows = []
    for row in filter(lambda row: row["certain"], report["wrongListings"]):
        subject = row["subject"]
        name = subject["ip"] or subject["client"] or row["operations"][0]
        instance = subject["service"], subject["namespace"], name, str(subject["port"])
        rows.append(
            Row(
                *(row["kind"], instance, subject["ip"], row["node"], *period(row)),
                *(bool(row["to"]), numbers[row["incident"]], row["subscribers"]),
                period(row["empty"]) if row["empty"] else None,
            )
        )
    return rows


def is_one_of(claim: re.Match[str], durations_ms: list[int]) -> bool:
    claimed = 1000 * (60 * int(claim["min"] or 0) + int(claim["s"] or 0))
    return any(abs(claimed - one) <= ROUNDING_MS for one in durations_ms)


def check(tally: Tally, markdown: str, report: tool.Json) -> None:
    """Counts each statement under `chapters`."""
    body = re.sub(r"[`*\\]", "", markdown.split("\n## Appendix")[0])
    parts = re.split(r"^## (\d+)\. ", body, flags=re.M)
    texts = dict(zip(map(int, parts[1::2]), parts[2::2])) or {1: body}
    overview = {int(one[1]): one[0] for one in re.finditer(r"^\| (\d+) \|.*", parts[0], re.M)}
    zone = re.search(r"\(([+-]\d\d:\d\d)\)", parts[0])
    all_rows, nodes = rows_of(report), {node["id"] for node in report["nodes"]}
    for incident in filter(lambda one: one["number"], report["incidents"]):
        number = incident["number"]
        has_chapter = number in texts or incident["severity"] not in ("warning", "critical")
        tally.check("chapters", has_chapter, f"incident {number} has no chapter")
    for number in texts.keys() | overview.keys():
        rows = [row for row in all_rows if row.number == number]
        chapter = _Chapter(rows, nodes, zone[1] if zone else "+00:00")
        results = [*chapter.title(overview.get(number, ""))]
        results += chapter.whole(texts[number]) if number in texts else []
        for is_right, statement in results:
            tally.check("chapters", is_right, f"incident {number}: {statement}")


Results = Iterator[tuple[bool, str]]


def _of_kind(rows: list[Row], kind: str) -> list[Row]:
    """For `empty`, a row for each unbroken period in which a node listed nothing of a service."""
    if kind != "empty":
        return [row for row in rows if row.kind == kind]
    merged: list[Row] = []
    parts = [
        row._replace(kind=kind, instance=row.instance[:2], ip=None, begin=begin, end=end)
        for row in rows
        for begin, end in filter(None, [row.empty])
    ]
    for row in sorted(parts, key=lambda row: (row.instance, row.node, row.begin)):
        if merged and merged[-1][:4] == row[:4] and row.begin <= merged[-1].end:
            merged[-1] = merged[-1]._replace(end=max(merged[-1].end, row.end))
        else:
            merged.append(row)
    return merged


def _count(rows: list[Row]) -> int:
    return len({row.instance for row in rows})


class _Chapter(NamedTuple):
    rows: list[Row]
    nodes: set[str]
    offset: str

    def whole(self, text: str) -> Results:
        length = text.split("\n## Tasks outside")[0].count("\n")
        yield length <= MAX_CHAPTER_LINES, f"{length} lines"
        yield from self.title(text.split("\n")[0])
        if not self.rows:
            yield "lists wrong" not in text and "| Service |" not in text, "harm without a row"
            return
        yield from self._times(text)
        if _count(self.rows) > MAX_STORY_INSTANCES:
            yield from self._summary(text.split("# Summary\n")[1].split("\n")[0])
        yield from self._table(text.split("# Impact\n")[1].split("\n\n")[0])

    def title(self, text: str) -> Results:
        if claim := re.search(r"(\d+) instances? affected(?:, (\d+) services? emptied)?", text):
            counts = _count(self.rows), _count(_of_kind(self.rows, "empty"))
            yield (int(claim[1]), int(claim[2] or 0)) == counts, f"{claim[0]}, not {counts}"

    def _clock(self, time: int) -> str:
        zone = datetime.strptime(self.offset, "%z").tzinfo
        return f"{datetime.fromtimestamp(time // 1000, zone):%T}"

    def _times(self, text: str) -> Results:
        begin, end = min(row.begin for row in self.rows), max(row.end for row in self.rows)
        if still := _count([row for row in self.rows if not row.is_over]):
            wanted = f"lists wrong since {self._clock(begin)}"
            yield wanted in text, f"no '{wanted}'"
        else:
            wanted = f"lists wrong {self._clock(begin)} – {self._clock(end)}"
            length = re.search(rf"{wanted} \({DURATION}\)", text)
            yield bool(length and is_one_of(length, [end - begin])), f"no '{wanted}' with its length"
        for claim in re.finditer(rf"last wrong listing of this incident ended at ({_TIME})", text):
            yield claim[1] == self._clock(end) and not still, claim[0]
        for claim in re.finditer(r"(\d+) instances? \w+ still listed wrongly", text):
            yield int(claim[1]) == still, claim[0]

    def _summary(self, text: str) -> Results:
        text = _ONE_STALE.sub(r"stayed listed on \1 for", text)
        for kind, pattern in _TOTALS.items():
            claim = pattern.search(text)
            yield self._fits(claim, _of_kind(self.rows, kind)), f"{kind}: {claim[0] if claim else text}"

    def _table(self, text: str) -> Results:
        head, _, *lines = (line.strip("| ").split(" | ") for line in text.split("\n"))
        rest = self.rows
        for line in lines:
            cells = {title.split()[0].lower(): cell for title, cell in zip(head, line)}
            if others := re.fullmatch(r"(\d+) more services", line[0]):
                own = rest
                yield int(others[1]) == len({row.instance[:2] for row in own}), line[0]
            else:
                name, *qualifiers = re.split(r"[ (),]+", line[0])
                own = [row for row in rest if row.instance[0] == name]
                space = next((row.instance[1] for row in own if row.instance[1] in qualifiers), "public")
                own = [row for row in own if row.instance[1] == space]
            rest = [row for row in rest if row not in own]
            yield int(cells["affected"].split()[0]) == _count(own), f"affected: {line}"
            for kind in _TOTALS:
                yield self._fits(_CELL.match(cells.get(kind, "")), _of_kind(own, kind)), f"{kind}: {line}"
            counted = re.match(r"(\d+), such as", cells["subscribers"])
            hosts = int(counted[1]) if counted else len(re.findall(r"[\d.]{7,}", cells["subscribers"]))
            each = [row.subscribers for row in own]
            yield max(each, default=0) <= hosts <= sum(each), f"subscribers: {line}"
        yield not rest, f"the table lacks {rest[:1]}"

    def _fits(self, claim: re.Match[str] | None, rows: list[Row]) -> bool:
        """Whether a total has the count, the nodes and the longest time of these rows."""
        if not claim or not rows:
            return not claim and not rows
        groups = claim.groupdict()
        times: Counter[tuple[object, str]] = Counter()
        nodes: defaultdict[object, set[str]] = defaultdict(set)
        for row in rows:
            times[row.instance, row.node] += row.end - row.begin
            nodes[row.instance].add(row.node)
        named = set(re.findall(r"\w+", claim["nodes"])) & self.nodes or self.nodes
        places = list(nodes.values())
        if "one or more" in claim["nodes"]:
            places = [set.union(*places)]
        elif "elsewhere" in claim["nodes"]:
            places = [set.intersection(*places)]
        addresses = re.findall(r"[\d.]{7,}", groups.get("addresses") or "")
        services = len({row.instance[:2] for row in rows})
        return (
            int(claim["count"] or len(addresses) or 1) == len(nodes)
            and len(nodes) <= int(groups.get("total") or len(nodes))
            and int(groups.get("services") or services) == services
            and set(addresses) <= {row.ip for row in rows}
            and all(place == named for place in places)
            and is_one_of(claim, [max(times.values())])
        )
