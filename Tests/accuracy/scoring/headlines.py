"""Parses the first lines of the messages that `follow` prints for people."""

import re
from typing import NamedTuple

from .tool import ToolError

# The first line of a message: its time, severity and label.
HEADLINE = re.compile(r"^\S+ +(INFO|NOTICE|WARNING|CRITICAL) +(taken back|\w+).*", re.M)
BEGINNINGS = ("new", "over")

_CLOCK = r"\d\d:\d\d:\d\d"
_PARTS = re.compile(
    rf"(?P<stamp>{_CLOCK})\.\d+ +(?P<text>(?P<severity>[A-Z]+) +"
    r"(?P<label>new|over|worse|cause|remains|taken back|healed) +"
    rf"(?:at (?P<healed>{_CLOCK}) after (?P<duration>[^:]+): )?"
    rf"(?P<title>.+?)(?: \(began at (?P<began>{_CLOCK})\))?"
    rf"(?:; healed at (?P<over>{_CLOCK}) after (?P<lasted>[^\[]+))?"
    r" \[(?P<rule>[\w-]+), [\w ]+\])"
)
_UNIT_SECONDS = {"ms": 0.001, "s": 1, "min": 60, "h": 3600}


class Headline(NamedTuple):
    line: str
    # The line without the time at its start.
    text: str
    severity: str
    label: str
    title: str
    rule: str
    # The incident's period as stated, in seconds since midnight. It may have no end yet.
    began: int
    ended: int | None

    @property
    def is_page(self) -> bool:
        return self.severity in ("WARNING", "CRITICAL")


def parse(output: str) -> list[Headline]:
    """A headline of an unknown form is an error, so that no message goes uncounted."""
    return [_headline(match[0]) for match in HEADLINE.finditer(output)]


def _headline(line: str) -> Headline:
    parts = _PARTS.fullmatch(line)
    if not parts:
        raise ToolError(f"follow printed a message of an unknown form: {line}")
    end = parts["healed"] or parts["over"]
    ended = _since_midnight(end) if end else None
    if parts["began"]:
        began = _since_midnight(parts["began"])
    elif ended is not None:
        began = ended - _seconds(parts["duration"] or parts["lasted"])
    else:
        began = _since_midnight(parts["stamp"])
    text, severity, label, title, rule = parts.group("text", "severity", "label", "title", "rule")
    return Headline(line, text, severity, label, title, rule, began, ended)


def _since_midnight(clock: str) -> int:
    hours, minutes, seconds = map(int, clock.split(":"))
    return 3600 * hours + 60 * minutes + seconds


def _seconds(duration: str) -> int:
    parts = re.findall(r"([\d.]+) (ms|s|min|h)\b", duration)
    if not parts:
        raise ToolError(f"follow printed a duration of an unknown form: {duration}")
    return round(sum(float(number) * _UNIT_SECONDS[unit] for number, unit in parts))
