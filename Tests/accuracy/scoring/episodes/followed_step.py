"""Scores what `follow` prints from the step of a clock on. Nothing else goes wrong by then."""

import re

from .. import messages
from ..suite import Context, Options, Result
from ..tally import Tally
from ..truth.capture import Capture
from .causes import EARLY_MS
from .clock import RULE

# `follow` finds the logs up to this long before the step when it starts.
LEAD_IN_MS = 30_000
BEGAN = re.compile(r"began at (\d\d:\d\d:\d\d)")
ENDINGS = ("healed", "taken back")


def score(context: Context, options: Options) -> Result:
    """Options: `capture`, and `step`, the seconds of log time between two reports."""
    capture, tally = Capture(context.capture(options["capture"])), Tally()
    ((node, step),) = capture.clock_steps.items()
    output = messages.play(context, capture, options["step"], step.moment - LEAD_IN_MS)
    since = f"{capture.local_time(node, step.moment - EARLY_MS):%H:%M:%S}"
    found = []
    tally.check("clock-false", True)
    for headline in messages.HEADLINE.finditer(output):
        text, label = headline[0], headline[2]
        began = match[1] if (match := BEGAN.search(text)) else text
        if f"[{RULE}," in text and label != "healed":
            found.append(text)
        elif label not in ENDINGS and began >= since:
            tally.check("clock-false", False, text)
    is_right = len(found) == 1 and node in found[0]
    tally.check("clock-found", is_right, " | ".join(found) or "no message")
    tally.check("captures", True)
    return tally.result(percentages=("clock-found",), counts=("clock-false",))
