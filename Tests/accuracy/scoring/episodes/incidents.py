"""Groups the messages of `follow` into incidents. Messages have no id, so their times decide."""

from dataclasses import dataclass
from typing import NamedTuple

from ..headlines import BEGINNINGS, Headline

# The stated beginning of an incident can shift by this much when its cause is found.
SHIFT_MS = 90_000


class Message(NamedTuple):
    """A headline with true times."""

    headline: Headline
    printed: int
    began: int
    ended: int | None


@dataclass
class Incident:
    messages: list[Message]
    # As last stated.
    began: int
    rule: str
    ended: int | None = None


def group(messages: list[Message]) -> tuple[list[Incident], list[Message]]:
    """The incidents, and the messages that are about one that had ended."""
    incidents: list[Incident] = []
    reopened = []
    for message in messages:
        label, rule = message.headline.label, message.headline.rule
        if label in BEGINNINGS:
            if any(_lies_in_ended(message, one) for one in incidents):
                reopened.append(message)
            incidents.append(Incident([message], message.began, rule, message.ended))
        elif incident := _open_incident(message, incidents):
            incident.messages.append(message)
            # `remains` has the rule and the beginning of what remains.
            if label != "remains":
                incident.began, incident.rule = message.began, rule
            if label in ("healed", "taken back"):
                incident.ended = message.ended or message.printed
        else:
            reopened.append(message)
    return incidents, reopened


def _lies_in_ended(message: Message, incident: Incident) -> bool:
    return (
        incident.ended is not None
        and incident.rule == message.headline.rule
        and incident.began <= message.began < incident.ended
    )


def _open_incident(message: Message, incidents: list[Incident]) -> Incident | None:
    """Of the open incidents that a message can belong to, the one that fits best."""
    is_remainder = message.headline.label == "remains"
    candidates = (
        one
        for one in incidents
        if one.ended is None
        and one.began <= message.began + SHIFT_MS
        and (is_remainder or message.began <= one.began + SHIFT_MS)
    )
    return min(
        candidates,
        key=lambda one: (one.rule != message.headline.rule, abs(one.began - message.began)),
        default=None,
    )
