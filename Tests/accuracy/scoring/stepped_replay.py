"""Feeds a capture to `follow` in steps, and compares its last report with that of `analyze`.

Each step waits for the program, so the result does not depend on the speed of the machine.
"""

import json
import shutil
from pathlib import Path
from tempfile import TemporaryDirectory

from . import messages, tool
from .replay import COMPARED_KEYS, Follower
from .suite import Context, Options, Result
from .tally import Tally, over_captures
from .tool import Json
from .truth.capture import Capture

# The lists that must be equal, with the keys that are compared.
LISTS = {
    "findings": ("id", *COMPARED_KEYS),
    "disturbances": ("id", "kind", "cause", "candidates", "verdict", "nodes", "interval", "over"),
    "incidents": ("id", "number", "severity", "title", "interval", "findings"),
    "wrongListings": ("kind", "subject", "node", "from", "to", "mechanism", "certain"),
}


def score(context: Context, options: Options) -> Result:
    """Options: `captures`, and `step`, the seconds of log time between two reports."""
    total = over_captures(context, options, _score_capture)
    percentages = ("nodes-analyze", "nodes-follow", "nodes-late-follow")
    return total.result(percentages=percentages, counts=("differences",))


def _score_capture(context: Context, options: Options, directory: Path) -> Tally:
    capture, tally = Capture(directory), Tally()
    nodes = [f"{node.name}={node}" for node in capture.sources(servers_only=True)]
    reports = {
        "analyze": tool.report(context, "analyze", *nodes, "--fail-on", "never", statuses=(0, 2)),
        "follow": _follow_in_steps(context, capture, options["step"]),
        "late-follow": _follow_complete_logs(context, capture),
    }
    for command, report in reports.items():
        reported = {node["id"] for node in report["nodes"]}
        for node in capture.nodes:
            tally.check(f"nodes-{command}", node in reported, f"{node} is left out")
    for name in LISTS:
        batch, live = (_entries(reports[command], name) for command in ("analyze", "follow"))
        for entry in sorted(batch | live):
            only = "analyze" if entry in batch else "follow"
            is_shared = entry in batch and entry in live
            tally.check("differences", is_shared, f"{name}, only in {only}: {entry}")
    return tally


def _entries(report: Json, name: str) -> set[str]:
    return {
        json.dumps({key: one.get(key) for key in LISTS[name]}, ensure_ascii=False)
        for one in report[name]
    }


def _follow_in_steps(context: Context, capture: Capture, step_seconds: int) -> Json:
    with TemporaryDirectory(prefix="nacoscope-replay-") as temporary:
        output = Path(temporary, "live.json")
        messages.play_timed(context, capture, step_seconds, extra=("-o", str(output)))
        report: Json = json.loads(output.read_bytes())
        return report


def _follow_complete_logs(context: Context, capture: Capture) -> Json:
    with TemporaryDirectory(prefix="nacoscope-replay-") as temporary:
        for node in capture.sources(servers_only=True):
            shutil.copytree(node, Path(temporary, node.name))
        follower = Follower(context, Path(temporary))
        try:
            return follower.finish()
        finally:
            follower.kill()
