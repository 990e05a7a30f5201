"""Compares the bars, tiles and table of the page with the incidents' times in the JSON report."""

import re

from . import tool
from .listings import LENGTH, ROUNDING_MS, clock, milliseconds, offset_of
from .logs import epoch_ms
from .tally import Tally

MEASURES = ("bars", "labels", "tiles", "table")

# In percent of the axis: the least width of a bar, and the error that rounded positions cause.
MIN_WIDTH = 0.5
PRECISION = 0.1
DAY_MS = 86_400_000

Period = tuple[int, int]

_TICK = re.compile(r'<text text-anchor="\w+" x="([\d.]+)%" y="12">([\d:]+)</text>')
_TRACK = re.compile(
    r'</p><span>[^<]*</span><svg height="16" role="img" '
    r'aria-label="([^"]*)">(.*?)</svg>'
)
_BAR = re.compile(r'class="trouble" x="([\d.]+)%" y="2" width="([\d.]+)%"[^>]*><title>([^<]*)')
_TILE = re.compile(r"<dt>([^<]*)</dt><dd>([^<]*)</dd>")
_TABLE_ROW = re.compile(r'<td data-of="No\.">(\d+)</td><td data-of="When">([^<]*)</td>')


def check(tally: Tally, page: str, report: tool.Json) -> None:
    periods: dict[int, Period] = {}
    for incident in filter(lambda one: one["number"], report["incidents"]):
        # Incidents that a report tells as one have the same number.
        begin, end = (epoch_ms(incident["interval"][key]) for key in ("from", "to"))
        known = periods.get(incident["number"], (begin, end))
        periods[incident["number"]] = min(begin, known[0]), max(end, known[1])
    page = page[page.index("<main>") :]
    offset, last = offset_of(page), epoch_ms(report.get("shutdown") or report["span"]["to"])

    def check_time(measure: str, number: int, text: str | None) -> None:
        begin, end = periods[number]
        right = [f"{clock(begin, offset)} – {clock(end, offset)}"]
        right += [clock(begin, offset)] if end - begin < ROUNDING_MS else []
        right += [f"since {clock(begin, offset)}"] if end >= last - ROUNDING_MS else []
        tally.check(measure, text in right, f"incident {number}: {text}, not {right[0]}")

    if len(periods) > 1:
        cells = {int(number): text for number, text in _TABLE_ROW.findall(page)}
        for number in periods:
            check_time("table", number, cells.get(number))
    _check_tiles(tally, page, sorted(periods.values()))

    axis = re.search(r'<svg class="axis">.*?</svg>', page)
    if not axis:
        # One incident without any instance or request has no picture.
        tally.check("bars", len(periods) == 1, "the page has no picture")
        return
    drawn: dict[int, tuple[float, float]] = {}
    for label, shapes in _TRACK.findall(page):
        bars = _BAR.findall(shapes)
        for x, width, title in bars:
            numbered = re.match(r"(\d+)\. ", title)
            number = int(numbered[1]) if numbered else min(periods)
            if numbered or len(periods) == 1:
                drawn[number] = float(x), float(width)
                if len(bars) == 1:
                    check_time("labels", number, label)
    for number, period in periods.items():
        *wanted, second = _extent(period, _TICK.findall(axis[0]), offset)
        bar, margin = drawn.get(number), PRECISION + second
        is_right = bar and all(abs(a - b) <= margin for a, b in zip(bar, wanted, strict=True))
        problem = f"incident {number}: x and width are {bar}, not ({wanted[0]:.2f}, {wanted[1]:.2f})"
        tally.check("bars", bool(is_right), problem)


def _check_tiles(tally: Tally, page: str, periods: list[Period]) -> None:
    tiles = _TILE.findall(page)
    tally.check("tiles", bool(tiles) and tiles[0][1] != "?", f"the first is {tiles[:1]}")
    total, reached = 0, 0
    for begin, end in periods:
        total += max(0, end - max(begin, reached))
        reached = max(reached, end)
    shown = [value for _, value in tiles if re.fullmatch(LENGTH, value)]
    claimed = milliseconds(shown[0]) if shown else 0
    tally.check("tiles", abs(claimed - total) <= ROUNDING_MS, f"duration {shown}, not {total} ms")


def _extent(period: Period, ticks: list[tuple[str, str]], offset: str) -> tuple[float, ...]:
    """The position and width of a bar, and the width of a second, by the labels of the axis."""

    def time_of_day(text: str) -> int:
        hours, minutes, seconds = map(int, f"{text}:00".split(":")[:3])
        return 1000 * (3600 * hours + 60 * minutes + seconds)

    (left, first), (right, last) = ((float(x), time_of_day(at)) for x, at in (ticks[0], ticks[-1]))
    scale = (right - left) / ((last - first) % DAY_MS)

    def position(time: int) -> float:
        local = time_of_day(clock(time, offset)) + time % 1000
        since_first = (local - first + DAY_MS // 2) % DAY_MS - DAY_MS // 2
        return min(100, max(0, left + since_first * scale))

    begin, end = map(position, period)
    width = max(MIN_WIDTH, end - begin)
    return min(begin, 100 - width), width, scale * ROUNDING_MS
