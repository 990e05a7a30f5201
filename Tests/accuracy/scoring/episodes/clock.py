"""Judges the answers after the clock of a node has jumped. Nothing else goes wrong from then on."""

from ..tally import Tally
from ..tool import Json
from ..truth.episodes import Episode
from .causes import belongs_to

RULE = "clock-step"


def check(tally: Tally, episode: Episode, during: Json, after: Json) -> None:
    for report in (during, after):
        found = [one for one in report["findings"] if one["rule"].startswith(("clock-", "zone-"))]
        is_right = [(one["rule"], _nodes(one)) for one in found] == [(RULE, episode.nodes)]
        tally.check("clock-found", is_right, " | ".join(map(_describe, found)) or "no finding")
    tally.check("clock-false", True)
    findings = {one["id"]: one for one in during["findings"] + after["findings"]}
    for one in findings.values():
        if belongs_to(episode, one) and one["rule"] != RULE:
            tally.check("clock-false", False, _describe(one))


def _nodes(finding: Json) -> frozenset[str]:
    """In any role."""
    roles = (one for one in (finding["nodes"] or {}).values() if one)
    return frozenset(node for one in roles for node in ([one] if isinstance(one, str) else one))


def _describe(finding: Json) -> str:
    return f"{finding['severity']} {finding['rule']}: {finding['title']['en']}"
