"""Checks that an incident which has ended is still reported when the logs grow."""

from pathlib import Path
from tempfile import TemporaryDirectory

from . import tool
from .episodes import UNTIMED_FILES
from .growing import GrowingLogs
from .logs import epoch_ms
from .pager.judge import SEVERE
from .suite import Context, Options, Result
from .tally import Tally, over_captures
from .tool import Json
from .truth.capture import Capture

# An incident that goes on ends with the last line, which is never older than this.
QUIET_MS = 15_000


def score(context: Context, options: Options) -> Result:
    """Options: `captures`, and the number of equal `parts` in which each grows."""
    total = over_captures(context, options, _score_capture)
    result = total.result(counts=("lost",))
    result.figures["incidents"] = total.checked["lost"]
    return result


def _score_capture(context: Context, options: Options, directory: Path) -> Tally:
    capture, tally = Capture(directory), Tally()
    ended: list[Json] = []
    with TemporaryDirectory(prefix="nacoscope-kept-") as copy:
        logs = GrowingLogs(capture, Path(copy), UNTIMED_FILES)
        for part in range(1, options["parts"] + 1):
            moment = capture.start + (capture.end - capture.start) * part // options["parts"]
            logs.advance(moment)
            report = tool.report(context, "analyze", copy, "--threads", "1", statuses=(0, 1, 2))
            severe = [one for one in report["incidents"] if one["severity"] in SEVERE]
            reported = {member for one in severe for member in _members(one)}
            for one in ended:
                is_kept = not reported.isdisjoint(_members(one))
                tally.check("lost", is_kept, f"{one['interval']['from']} {one['title']['en']}")
            ended = [one for one in severe if _has_ended(one, moment)]
    return tally


def _has_ended(incident: Json, moment: int) -> bool:
    end = incident["interval"]["to"]
    return end is not None and epoch_ms(end) < moment - QUIET_MS


def _members(incident: Json) -> list[str]:
    return [incident["id"], *incident["findings"]]
