"""Reads a JSON report in the terms of the truth."""

from ..logs import epoch_ms
from ..tool import Json
from ..truth.cluster import Truth

POSSIBLE, LIKELY = 1, 2
CONFIDENCE = {"possible": POSSIBLE, "likely": LIKELY, "proved": 3}


def confidence(verdict: str | None) -> int:
    """0 for a verdict that claims nothing."""
    return CONFIDENCE.get(verdict or "", 0)


def address(entry: Json) -> str | None:
    """The ip:port of an entry's subject, if it has both."""
    subject = entry.get("subject") or {}
    return (
        f"{subject['ip']}:{subject['port']}" if subject.get("ip") and subject.get("port") else None
    )


class Report:
    def __init__(self, answer: Json, truth: Truth):
        self.answer = answer
        # The report gives times by the clock of this node.
        clocks = (node["clock"] for node in answer["nodes"] if node.get("clock"))
        self.reference: str = next((clock["reference"] for clock in clocks), "")
        self.reference_offset_ms = truth.clock_offsets_ms.get(self.reference, 0)

    def entries(self, key: str) -> list[Json]:
        return self.answer.get(key) or []

    def span(self, interval: Json | None) -> tuple[int | None, int | None]:
        """The ends of an interval by the true clock. An unbounded end is None."""
        ends = interval or {}
        return self._true_time(ends.get("from")), self._true_time(ends.get("to"))

    def _true_time(self, text: str | None) -> int | None:
        return epoch_ms(text) - self.reference_offset_ms if text else None
