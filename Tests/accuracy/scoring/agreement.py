"""Compares the outputs with each other: each must give the states and times of `wrongListings`."""

import json
import re
from collections import Counter
from collections.abc import Sequence
from datetime import UTC, datetime
from pathlib import Path
from tempfile import TemporaryDirectory

from . import answer_text, chapters, harm_lines, sync_rows, tool
from .listings import DURATION, ROUNDING_MS, Row, is_one_of, of_kind, offset_of, rows_of, times_ms
from .messages import SteppedFollower
from .suite import Context, Options, Result
from .tally import Tally, over_captures
from .truth.capture import Capture

OUTPUTS = ("answer", "report", "chapters", "question", "sync", "status", "follow")
STATUSES = (0, 1, 2)
# `status` knows no later line, so it needs the time in which a fault shows.
STATUS_AFTER_MS = 20_000

_IP = r"(?P<ip>\d+\.\d+\.\d+\.\d+)"
_SAME_SENTENCE = r"(?:(?!\. |\d+\.\d+\.\d+\.\d+).)*?"
_PLACE = r"(?:on [\w, ]+?|\(\d+ on [\w, ]+\)(?: on and off)?)"
# Of a range, this takes the longest time; `harm_lines` checks both ends.
_RANGE = rf"(?:about |[\d mins]+ to )?{DURATION}"
_CLAIMS = [
    re.compile(pattern)
    for pattern in (
        rf"{_IP}\S* \((?!account){_SAME_SENTENCE}kept listing it for {DURATION}",
        rf"(?:missing|stayed listed|So \w+ \d+ more \w+) {_PLACE} for {_RANGE}",
        rf"had no healthy instance {_PLACE} for {_RANGE}",
        rf"Longest: {DURATION}",
        rf"still listed it {DURATION} later",
    )
]
_ROW = re.compile(rf"(?P<kind>Stale|Missing) on (?P<nodes>[\w, ]+?) for {DURATION}")


def score(context: Context, options: Options) -> Result:
    tally = over_captures(context, options, _score_capture)
    result = tally.result(OUTPUTS, ("contradictions",))
    # Claims are found by their wording, so a new wording must not make them vanish.
    for output in ("answer", "report", "chapters", "question", "sync"):
        result.figures[f"{output}-statements"] = tally.checked[output]
    return result


def _score_capture(context: Context, options: Options, directory: Path) -> Tally:
    sources, tally = Capture(directory).sources(servers_only=True), Tally()
    with TemporaryDirectory(prefix="nacoscope-agreement-") as temporary:
        work = Path(temporary)
        outputs = ("-o", work / "all.json", "-o", work / "all.md")
        tool.run(context, *sources, *outputs, "--lang", "en", statuses=STATUSES)
        report = json.loads((work / "all.json").read_bytes())
        rows = rows_of(report)
        chapters.check(tally, (work / "all.md").read_text(), report)
        table = tool.report(context, "sync", *sources, statuses=STATUSES)
        sync_rows.check(tally, table, report, lambda ip: tool.report(context, *sources, "--about", ip, statuses=STATUSES))
        answer = tool.run(context, *sources, "--all", "--lang", "en", statuses=STATUSES)
        _check_text(tally, "answer", _plain(answer.stdout), rows)
        _check_summary(tally, answer.stdout.decode(), report)
        delays = [row["delayMs"] for row in table["delays"] if row["delayMs"] < sync_rows.LASTING_MS]
        _check_text(tally, "report", _plain((work / "all.md").read_bytes()), rows, delays)
        _check_follow(tally, context, sources, work, rows)
    if named := [row for row in rows if row.ip]:
        worst = max(named, key=lambda row: row.end - row.begin)
        _check_question(tally, context, sources, worst, rows)
        _check_status(tally, context, sources, worst, named)
    return tally


def _plain(output: bytes) -> str:
    return " ".join(re.sub(r"[`*\\]", "", output.decode()).split())


def _durations(rows: list[Row]) -> list[int]:
    """Of each row, and the sums for one instance on one node, in an incident and in all."""
    sums: Counter[tuple[object, ...]] = Counter()
    for row in rows:
        for incident in (row.number, None):
            sums[row.kind, row.instance, row.node, incident] += row.end - row.begin
    return [row.end - row.begin for row in rows] + list(sums.values())


def _empty_durations(rows: list[Row]) -> list[int]:
    """How long each node listed nothing of a service, in each incident."""
    incidents = ([row for row in rows if row.number == one] for one in {row.number for row in rows})
    return [time for own in incidents for time in times_ms(of_kind(own, "empty"))]


def _check_summary(tally: Tally, answer: str, report: tool.Json) -> None:
    """Checks the lines on the harm as in a chapter."""
    lines = answer_text.summary(answer)
    if not any(one["number"] for one in report["incidents"]):
        return
    lead = re.search(r"Incident (\d+)\. ", " ".join(lines))
    facts = harm_lines.IncidentFacts.of(report, int(lead[1]) if lead else 1, offset_of(answer))
    for is_right, statement in harm_lines.check(lines, facts):
        tally.check("answer", is_right, statement)


def _check_text(tally: Tally, output: str, text: str, rows: list[Row], short_delays: Sequence[int] = ()) -> None:
    """The table of heartbeats also states delays that are too short to be wrong listings."""
    for claim in (claim for pattern in _CLAIMS for claim in pattern.finditer(text)):
        own = [row for row in rows if row.ip == claim.groupdict().get("ip", row.ip)]
        durations = [] if claim[0].startswith("had no") else _durations(own)
        if claim[0].startswith(("had no", "So did", "Longest")):
            durations += _empty_durations(own)
        if text.endswith("It ", 0, claim.start()):
            durations += short_delays
        tally.check(output, is_one_of(claim, durations), claim[0])
    affected = {(row.number, row.instance) for row in rows}
    counts = sorted(Counter(group for group, _ in affected).values())
    for claim in re.finditer(r"(\d+) instances? affected", text):
        tally.check(output, int(claim[1]) in counts, f"{claim[0]}, not one of {counts}")
    tally.check(output, not (rows and text.startswith("✓")), "an all-clear")


def _check_question(
    tally: Tally, context: Context, sources: list[Path], worst: Row, rows: list[Row]
) -> None:
    arguments = (str(worst.ip), "--all", "--lang", "en")
    text = _plain(tool.run(context, *sources, *arguments, statuses=STATUSES).stdout)
    own = [row for row in rows if row.ip == worst.ip]
    _check_text(tally, "question", text, own)
    lines = list(_ROW.finditer(text))
    for line in lines:
        same = [row for row in own if row.kind == line["kind"].lower() and row.node in line["nodes"]]
        tally.check("question", is_one_of(line, _durations(same)), f"{worst.ip}: {line[0]}")
    is_given = any(is_one_of(line, [worst.end - worst.begin]) for line in lines)
    tally.check("question", is_given, f"no line for {worst}")


def _check_status(
    tally: Tally, context: Context, sources: list[Path], worst: Row, rows: list[Row]
) -> None:
    moment = min(worst.begin + STATUS_AFTER_MS, worst.end - ROUNDING_MS) // 1000 * 1000
    until = f"{datetime.fromtimestamp(moment // 1000, UTC):%FT%TZ}"
    service = worst.instance[0]
    status = tool.report(context, "status", service, *sources, "--until", until, statuses=STATUSES)
    for row in rows:
        if row.instance[0] != service or not row.begin + ROUNDING_MS < moment < row.end:
            continue
        states = {
            one["nodes"][row.node]["state"]
            for one in status["instances"]
            if one["namespace"] == row.instance[1] and one["address"].split(":")[0] == row.ip
        } or {"unknown"}
        wanted = {"online"} if row.kind == "stale" else {"gone", "hidden", "offline"}
        is_same = bool(states & (wanted | {"unhealthy"}))
        problem = f"at {until} {row.ip} is {row.kind} on {row.node}, but the status is {states}"
        tally.check("status", is_same, problem)
        tally.check("contradictions", is_same or "unknown" in states, problem)


def _check_follow(
    tally: Tally, context: Context, sources: list[Path], work: Path, rows: list[Row]
) -> None:
    for node in sources:
        (work / node.name).symlink_to(node)
    follower = SteppedFollower(context, work, extra=("-o", str(work / "live.json")))
    try:
        # The first report comes when all lines have been read.
        follower.await_report(1)
        follower.finish()
    finally:
        follower.kill()
    followed = rows_of(json.loads((work / "live.json").read_bytes()))
    for name, own, others in (("analyze", rows, followed), ("follow", followed, rows)):
        for row in own:
            is_found = any(
                row[:4] == one[:4]
                and max(abs(row.begin - one.begin), abs(row.end - one.end)) <= ROUNDING_MS
                for one in others
            )
            tally.check("follow", is_found, f"only {name} has {row}")
