"""The messages that `follow` printed in a stepped replay: their true times and their text."""

import re
import textwrap

from . import headlines
from .episodes.incidents import Message, group
from .truth.capture import Capture

# Pieces of whole lines, each with the true time at which its step ended.
Output = list[tuple[int, str]]

ENDINGS = ("healed", "over")
COLUMNS = 80
INDENT = "  "

_MESSAGE = re.compile(headlines.HEADLINE.pattern + r"(?:\n[ \t].*)*", re.M)


def dated(capture: Capture, output: Output) -> list[Message]:
    """Messages give times of day in the zone of the logs. No capture spans midnight."""
    start = capture.local_time(capture.nodes[0], capture.start)
    midnight = 1000 * int(start.replace(hour=0, minute=0, second=0).timestamp())
    return [
        Message(
            one,
            moment,
            midnight + 1000 * one.began,
            None if one.ended is None else midnight + 1000 * one.ended,
        )
        for moment, text in output
        for one in headlines.parse(text)
    ]


def texts(output: Output) -> list[str]:
    """Each message with its detail lines, in the order of `dated`."""
    return [match[0] for match in _MESSAGE.finditer("".join(text for _, text in output))]


def wrapped(text: str) -> list[str]:
    """The lines that a message takes in a terminal. In a file it is not wrapped."""
    return [
        line
        for index, paragraph in enumerate(text.splitlines())
        for line in textwrap.wrap(
            paragraph.strip(),
            COLUMNS,
            initial_indent=INDENT if index else "",
            subsequent_indent=INDENT,
            break_on_hyphens=False,
        )
    ]


def counted_pages(messages: list[Message]) -> list[Message]:
    """The warning and critical messages, except the one with which an incident rises to critical.

    An end always counts, because it would have been printed without the rise too.
    """
    pages = [one for one in messages if one.headline.is_page]
    for incident in group(messages)[0]:
        first = next((one for one in incident.messages if one.headline.severity == "CRITICAL"), None)
        is_rise = first is not incident.messages[0]
        if first and is_rise and first.headline.label not in (*ENDINGS, "taken back"):
            pages.remove(first)
    return pages
