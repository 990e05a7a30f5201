"""What each node and each consumer listed over time, including the health of instances."""

from .capture import APPLICATION_PREFIXES
from .cluster import Truth

# How far the time of a change may be off, because lists were polled.
EDGE_MS = 2500
# The recorder cut the text of a client's event at this length.
MAX_EVENT_LENGTH = 500


class Lists:
    def __init__(self, truth: Truth):
        self.truth = truth
        # By node or consumer, and service: the time of each list, and its instances with health.
        self._history: dict[tuple[str, str], list[tuple[int, dict[str, bool]]]] = {}
        for row in truth.rows:
            if "view" in row:
                key, hosts = (truth.node_names[row["view"]], row["service"]), row["hosts"]
            elif "held" in row:
                key, hosts = (row["held"], row["service"]), row["hosts"]
            elif "client_event" in row and len(row["text"]) < MAX_EVENT_LENGTH:
                _, _, service, *words = row["text"].split()
                key = (f"client-{row['client_event']}", service)
                hosts = {word.split("(")[0]: "(" not in word for word in words}
            else:
                continue
            self._history.setdefault(key, []).append((row["t"], hosts))

    def steady(self, holder: str, service: str, instance: str, begin: int, end: int) -> bool | None:
        """True if it was listed as healthy throughout, False if it was never listed, else None."""
        lists = self._history.get((holder, service), [])
        before = [hosts for time, hosts in lists if time <= begin][-1:]
        if not before:
            return None
        during = [hosts for time, hosts in lists if begin < time <= end]
        states = {hosts.get(instance) for hosts in before + during}
        if states == {True}:
            return True
        return False if states == {None} else None

    def answering(self, moment: int) -> list[str]:
        """The nodes that could answer and write logs."""
        silent = {
            node
            for fault in self.truth.faults
            if fault.kind in ("pause", "kill", "starved", "disk")
            and fault.begin - EDGE_MS <= moment <= fault.end + 2 * EDGE_MS
            for node in fault.nodes
        }
        return [node for node in self.truth.nodes if node not in silent]

    def consumers(self, service: str) -> list[str]:
        """The subscribers whose logs are in the capture."""
        return [
            holder
            for holder, subscribed in self._history
            if subscribed == service
            and holder.startswith(APPLICATION_PREFIXES)
            and (self.truth.directory / holder).is_dir()
        ]

    def instances(self, service: str, moment: int) -> list[str]:
        """Every instance that a node had listed by then."""
        nodes = self.truth.nodes
        lists = (entry for node in nodes for entry in self._history.get((node, service), []))
        return sorted({one for time, hosts in lists if time < moment - EDGE_MS for one in hosts})
