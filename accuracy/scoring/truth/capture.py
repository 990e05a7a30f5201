"""The files of a capture: scenario.json, truth.jsonl and the folders of logs."""

import json
from datetime import datetime
from pathlib import Path
from zoneinfo import ZoneInfo

from ..archives import CaptureError
from ..tool import Json

APPLICATION_PREFIXES = ("client-", "app-")

REMOVALS = frozenset({"offline", "delete", "deregister"})
ADDITIONS = frozenset({"online", "register"})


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
        seconds = (moment + self.clock_offsets_ms.get(source, 0)) / 1000
        return datetime.fromtimestamp(seconds, self.zone(source))
