"""`--since` must find in its period what the whole report has, and hide no task."""

import json
import subprocess
from collections import defaultdict
from datetime import datetime
from pathlib import Path
from tempfile import TemporaryDirectory

from . import tool
from .suite import Context, Options, Result
from .tally import Tally, over_captures
from .tool import Json

PERIOD_S = 3600
# The clocks are compared by other lines, which can move a time by milliseconds.
TOLERANCE_S = 1

# What something is, and when it began.
Item = tuple[str, float]


def score(context: Context, options: Options) -> Result:
    """Options: `captures`, each of which is repeated for `hours`."""
    total = over_captures(context, options, _score_capture)
    result = total.result(percentages=("incidents", "listings"), counts=("hidden-tasks", "status", "unnumbered"))
    result.figures |= {f"{name}-checked": total.checked[name] for name in ("incidents", "listings")}
    return result


def _score_capture(context: Context, options: Options, directory: Path) -> Tally:
    tally = Tally()
    with TemporaryDirectory(prefix="nacoscope-since-") as work:
        logs, name = Path(work, "logs"), "/".join(directory.parts[-3:])
        repeat = ["--capture", name, "--hours", str(options["hours"]), "--generate", str(logs)]
        subprocess.run([context.root / "tools/benchmarks/day.py", *repeat], check=True)
        part = _analyze(context, logs, "--since", f"{PERIOD_S}s")
        whole = _analyze(context, logs)
    begin = _seconds(whole["span"]["to"]) - PERIOD_S
    hidden = len(whole["tasks"]) - len(part["tasks"])
    tally.check("hidden-tasks", hidden == 0, f"{hidden} of {len(whole['tasks'])}")
    tally.check("status", len(part["troubles"]) <= len(whole["troubles"]), f"{part['troubles']}")
    unnumbered = [one["interval"] for one in part["incidents"] if one["number"] is None and not one["findings"]]
    tally.check("unnumbered", not unnumbered, f"incidents of nothing but wrong listings: {unnumbered[:3]}")
    _compare(tally, "incidents", _incidents(whole), _incidents(part), begin, _ongoing(whole, begin))
    _compare(tally, "listings", _wrong_listings(whole), _wrong_listings(part), begin, set())
    return tally


def _analyze(context: Context, logs: Path, *options: str) -> Json:
    return tool.report(context, logs, *options, "--threads", "1", statuses=(0, 1, 2))


def _seconds(time: str) -> float:
    return datetime.fromisoformat(time).timestamp()


def _headline(incident: Json) -> str:
    return f"{incident['severity']}: {incident['title']['en']}"


def _incidents(report: Json) -> list[Item]:
    return [
        (_headline(one), _seconds(one["interval"]["from"])) for one in report["incidents"] if one["interval"]["from"]
    ]


def _ongoing(report: Json, moment: float) -> set[str]:
    """The incidents that began earlier and last past the moment. A filter shows them from their next finding on."""
    return {
        _headline(one)
        for one in report["incidents"]
        if all(one["interval"].values())
        and _seconds(one["interval"]["from"]) < moment <= _seconds(one["interval"]["to"])
    }


def _wrong_listings(report: Json) -> list[Item]:
    keys = ("kind", "node", "mechanism", "certain", "subject")
    return [(json.dumps([row[key] for key in keys]), _seconds(row["from"])) for row in report["wrongListings"]]


def _compare(tally: Tally, measure: str, whole: list[Item], part: list[Item], begin: float, ongoing: set[str]) -> None:
    """Each item of one report that begins in the period must be in the other."""
    for own, other, label in ((whole, part, "lost"), (part, whole, "added")):
        starts = defaultdict(list)
        for what, start in other:
            starts[what].append(start)
        for what, start in own:
            if start >= begin + TOLERANCE_S:
                is_continued = label == "added" and what in ongoing
                is_there = is_continued or any(abs(start - one) <= TOLERANCE_S for one in starts[what])
                tally.check(measure, is_there, f"{label} {start - begin:.0f} s into the period: {what}")
