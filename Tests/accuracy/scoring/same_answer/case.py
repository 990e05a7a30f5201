"""An unedited capture with its report, and the comparison of two reports."""

import random
from collections.abc import Callable
from datetime import datetime
from pathlib import Path
from typing import NamedTuple

from .. import tool
from ..logs import epoch_ms
from ..suite import Context
from ..tool import Json
from ..truth.capture import Capture
from .editing import node_folders

# Clients are stopped some seconds before the nodes.
SHUTDOWN_MS = 25_000


class Edit(NamedTuple):
    description: str
    # Lists what is wrong in the report on the edited logs. None if the answer must stay the same.
    check: Callable[[Json], list[str]] | None = None


class Case:
    def __init__(self, context: Context, directory: Path, siblings: list[Path]):
        self.context, self.capture = context, Capture(directory)
        # The other captures of the same set and version.
        self.siblings = siblings
        self.report = analyse(context, directory, is_unedited=True)
        self.nodes: dict[str, Json] = {node["id"]: node for node in self.report["nodes"]}
        self.began = epoch_ms(self.report["span"]["from"])
        self.ended = epoch_ms(self.report["span"]["to"]) - SHUTDOWN_MS

    def clock_offset_ms(self, node: str) -> int:
        return int((self.nodes[node]["clock"] or {}).get("appliedMs", 0))

    def local_time(self, node: str, moment: int) -> datetime:
        """What the clock of a node read at a time of the report."""
        zone = datetime.strptime(self.nodes[node]["zone"][-1]["offset"], "%z").tzinfo
        seconds = (moment + self.clock_offset_ms(node)) / 1000
        return datetime.fromtimestamp(seconds, zone).replace(tzinfo=None)

    def differences(self, report: Json) -> list[str]:
        return differences(claims(self.report), claims(report))


# Edits the copy of a case's logs in a directory. Returns None if the edit does not apply to them.
Editor = Callable[[Path, random.Random, Case], Edit | None]


def analyse(context: Context, directory: Path, is_unedited: bool = False) -> Json:
    run = tool.cached_report if is_unedited else tool.report
    return run(
        context, "--fail-on", "never", "--no-redact", *node_folders(directory), statuses=(0, 2)
    )


def claims(report: Json, services_only: bool = False) -> set[str]:
    """What is open, what happened to nodes, and the warnings.

    `services_only` leaves out addresses and warnings, and treats a twin like its original.
    """
    # Nodes are numbered, because an edit may rename them.
    numbers: dict[str, str] = {node["id"]: str(i) for i, node in enumerate(report["nodes"])}

    def subject(entry: Json) -> str:
        parts = entry.get("subject") or {}
        text = " ".join(str(parts[key]) for key in ("service", "ip", "port") if parts.get(key))
        return text.split(" ")[0].removesuffix("-twin") if services_only else text

    found = set()
    for entry in report["open"]:
        certainty = "certain" if entry["certain"] else "to check"
        found.add(f"open: {entry['reason']} {subject(entry)} {certainty}")
    for entry in report["disturbances"]:
        nodes = "+".join(sorted(numbers.get(name) or name for name in entry["nodes"] or []))
        found.add(f"happened: {entry['kind']} {nodes}")
    for entry in [] if services_only else report["findings"]:
        if entry["severity"] in ("warning", "critical") and entry["rule"] != "clock-skew":
            found.add(f"found: {entry['rule']} {subject(entry)}")
    return found


def differences(before: set[str], after: set[str]) -> list[str]:
    missing, added = sorted(before - after), sorted(after - before)
    return [f"- {claim}" for claim in missing] + [f"+ {claim}" for claim in added]
