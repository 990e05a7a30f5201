"""Compares the messages of one replay with the periods in which services were empty."""

import re

from .. import printed
from ..episodes.followed_messages import EARLY_MS
from ..episodes.incidents import Message, group
from ..headlines import BEGINNINGS
from ..printed import ENDINGS, Output
from ..tally import Tally
from ..truth.capture import Capture
from ..truth.lists import EDGE_MS
from .periods import EmptyList, clock, describe

MAX_LINES = 5


class Judge:
    def __init__(self, tally: Tally, capture: Capture, output: Output):
        self._tally, self._capture = tally, capture
        self._messages = printed.dated(capture, output)
        self._texts = printed.texts(output)

    def check_alarm(self, fault_begin: int, period: EmptyList) -> None:
        """By the deadline, an incident of this fault has been called critical and has not ended."""
        incidents, _ = group([one for one in self._messages if one.printed <= period.deadline])
        is_raised = any(
            one.headline.severity == "CRITICAL" and _is_about(one, fault_begin, period)
            for incident in incidents
            if incident.ended is None
            for one in incident.messages
        )
        about = [one for one in self._messages if _is_about(one, fault_begin, period)]
        first = next((one for one in about if one.headline.severity == "CRITICAL"), None)
        self._tally.check(
            "alarmed",
            is_raised,
            f"{describe(self._capture, period)}; no critical incident is open at "
            f"{clock(self._capture, period.deadline)}. "
            + (f"The first was {self._quote(first)}" if first else "None came"),
        )

    def check_not_healed(self, fault_begin: int, period: EmptyList) -> None:
        early = [
            self._quote(one)
            for one in self._messages
            if one.headline.label in ENDINGS
            and _is_about(one, fault_begin, period)
            and fault_begin < one.printed < period.end - EDGE_MS
        ]
        problem = f"{describe(self._capture, period)}, but {' | '.join(early)}"
        self._tally.check("kept-open", not early, problem)

    def check_ends(self) -> None:
        """After the end of an incident, no alarm begins with something that happened within it."""
        for index, end in enumerate(self._messages):
            if end.ended is None:
                continue
            alarms = [
                self._quote(one)
                for one in self._messages[index + 1 :]
                if one.headline.is_page
                and one.headline.label in BEGINNINGS
                and end.began <= one.began < end.ended
            ]
            self._tally.check("final", not alarms, f"{self._quote(end)}, then {' | '.join(alarms)}")

    def check_lengths(self) -> None:
        for message, text in zip(self._messages, self._texts, strict=True):
            count = len(printed.wrapped(text))
            self._tally.check("brief", count <= MAX_LINES, f"{count} lines: {self._quote(message)}")

    def check_quiet(self, period: EmptyList) -> None:
        """No page names a service that its owner stopped, and nothing critical begins then."""
        name = re.compile(rf"(?<![\w-]){re.escape(period.service)}(?![\w-])")
        pages = [
            self._quote(one)
            for one, text in zip(self._messages, self._texts, strict=True)
            if (one.headline.is_page and name.search(text))
            or (one.headline.severity == "CRITICAL" and abs(one.began - period.begin) <= EARLY_MS)
        ]
        self._tally.check("quiet", not pages, f"{describe(self._capture, period)}: {' | '.join(pages)}")

    def _quote(self, message: Message) -> str:
        return f"at {clock(self._capture, message.printed)}: {message.headline.line}"


def _is_about(message: Message, fault_begin: int, period: EmptyList) -> bool:
    return fault_begin - EARLY_MS <= message.began <= period.deadline
