"""The files of a capture: scenario.json, truth.jsonl and the folders of logs."""

import json
from datetime import datetime
from pathlib import Path
from typing import NamedTuple
from zoneinfo import ZoneInfo

from ..archives import CaptureError
from ..tool import Json

APPLICATION_PREFIXES = ("client-", "app-")

REMOVALS = frozenset({"offline", "delete", "deregister"})
ADDITIONS = frozenset({"online", "register"})


class ClockStep(NamedTuple):
    """The clock of a node jumped ahead, and stayed there."""

    moment: int
    length_ms: int


class Capture:
    def __init__(self, directory: Path):
        self.directory = directory
        self.name = f"{directory.parent.name}/{directory.name}"
        self.scenario: Json = json.loads((directory / "scenario.json").read_bytes())
        if self.scenario.get("failed"):
            raise CaptureError(f"the recording of {self.name} failed: {self.scenario['failed']}")
        # The truth calls a node n1. Its folder, and so the report, calls it node1.
        self.node_names: dict[str, str] = self.scenario["names"]
        self.nodes = list(self.node_names.values())
        lines = (directory / "truth.jsonl").read_bytes().splitlines()
        self.rows: list[Json] = [json.loads(line) for line in lines if line.strip()]
        # Requests, faults and other things that were done.
        self.actions = [row for row in self.rows if "op" in row]
        # Changes of the list that a node returns for a service.
        self.views = [row for row in self.rows if "view" in row]

        # Whether the cluster was running before its logs begin.
        self.begins_late = any(row["op"] == "logs-begin" for row in self.actions)
        first = "logs-begin" if self.begins_late else "cluster-up"
        starts = (row["t"] for row in self.actions if row["op"] == first)
        self.start: int = next(starts, self.rows[0]["t"])
        ends = (row["t"] for row in self.actions if row["op"] in ("node-stop", "logs-end"))
        self.end: int = next((t for t in ends if t > self.start), self.rows[-1]["t"])

        self.clock_offsets_ms: dict[str, int] = {
            self.node_names[node]: 1000 * seconds
            for node, seconds in self.scenario.get("clock_offset_s", {}).items()
        }
        self.clock_steps: dict[str, ClockStep] = {}
        for node, seconds in self.scenario.get("clock_step_s", {}).items():
            moment = next(row["t"] for row in self.rows if row.get("episode") == "clock_step")
            self.clock_steps[self.node_names[node]] = ClockStep(moment, 1000 * seconds)
        # Whether nodes left for good, so that cluster.conf holds only the last of several lists.
        self.members_changed = any(row["op"] == "node-retire" for row in self.actions)
        # The nodes that were given another zone than Asia/Shanghai.
        self.unusual_zones: dict[str, str] = {
            self.node_names[node]: zone for node, zone in self.scenario.get("zones", {}).items()
        }

    def sources(self, servers_only: bool = False) -> list[Path]:
        """The folders of logs, sorted."""
        prefixes = ("node",) if servers_only else ("node", *APPLICATION_PREFIXES)
        folders = filter(Path.is_dir, self.directory.iterdir())
        return sorted(folder for folder in folders if folder.name.startswith(prefixes))

    def zone(self, source: str) -> ZoneInfo:
        """The zone in which a node or an application logs."""
        if source in self.nodes:
            return ZoneInfo(self.scenario["zone"][source.replace("node", "n")])
        return ZoneInfo(self.scenario.get("app_zones", {}).get(source, "UTC"))

    def local_time(self, source: str, moment: int) -> datetime:
        """What the clock of a node or an application read at a moment."""
        reading = moment + self.clock_offsets_ms.get(source, 0)
        if (step := self.clock_steps.get(source)) and moment >= step.moment:
            reading += step.length_ms
        return datetime.fromtimestamp(reading / 1000, self.zone(source))

    def true_time(self, source: str, reading: int) -> int:
        """The moment at which the clock of a node or an application read this, in epoch ms."""
        moment = reading - self.clock_offsets_ms.get(source, 0)
        step = self.clock_steps.get(source)
        # The clock skipped the readings within the step, so its middle separates the two sides.
        if step and moment > step.moment + step.length_ms // 2:
            return moment - step.length_ms
        return moment

    def running_nodes(self, moment: int) -> list[str]:
        """The nodes that had not been killed or retired, or had been started again."""
        last = {
            self.node_names[row["node"]]: row["op"]
            for row in self.actions
            if row["op"] in ("node-kill", "node-retire", "node-start") and row["t"] < moment
        }
        return [node for node in self.nodes if last.get(node, "node-start") == "node-start"]
