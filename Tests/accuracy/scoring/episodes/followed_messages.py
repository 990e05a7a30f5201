"""Scores the messages for people that `follow` prints during the episodes of a capture."""

from collections import Counter
from pathlib import Path

from .. import messages
from ..headlines import BEGINNINGS
from ..pager.troubles import DIFFER_MS
from ..printed import counted_pages, dated
from ..suite import Context, Options, Result
from ..tally import Tally, over_captures
from ..truth.cluster import Truth
from ..truth.episodes import Episode, episodes
from ..truth.listings import Period, wrong_listings
from . import UNTIMED_FILES
from .incidents import Incident, Message, group

COUNTS = ("pages", "repeats", "reopened", "late", "maintenance")
# From a wrong listing to the first warning or critical message.
DEADLINE_MS = 45_000
# A message may date an incident this much before the episode that caused it.
EARLY_MS = 30_000
MAINTENANCE_RULES = ("maintenance", "down")


def score(context: Context, options: Options) -> Result:
    """Options: `captures`, and `step`, the seconds of log time between two reports."""
    total = over_captures(context, options, _score_capture)
    result = total.result(counts=COUNTS)
    page_counts = total.samples.get("most", [])
    result.figures |= {"episodes": len(page_counts), "most": max(page_counts, default=None)}
    # A failed suite shows only its first details, and the list of pages is the longest.
    result.details.sort(key=lambda line: ": pages: " in line)
    return result


def _score_capture(context: Context, options: Options, directory: Path) -> Tally:
    truth = Truth(directory)
    output = messages.play_timed(context, truth, options["step"], omitted_files=UNTIMED_FILES)
    return judge(truth, output)


def judge(truth: Truth, output: list[tuple[int, str]]) -> Tally:
    tally, all_episodes = Tally(), episodes(truth)
    # Having none of these is an answer too.
    for measure in ("pages", "repeats", "reopened"):
        tally.check(measure, True)
    printed = dated(truth, output)
    counted = counted_pages(printed)
    incidents, reopened = group(printed)
    for text, count in Counter(one.headline.text for one in printed).items():
        tally.add("repeats", 1, count, f"{count} times: {text}")
    for message in reopened:
        tally.check("reopened", False, message.headline.line)

    def episode_at(moment: int) -> Episode:
        begun = (one for one in reversed(all_episodes) if one.begin <= moment)
        return next(begun, all_episodes[0])

    listings = wrong_listings(truth, DIFFER_MS // 1000 + 1)
    for episode in all_episodes:
        own = [one for one in printed if episode_at(_attributed_at(one)) == episode]
        pages = [one for one in own if one.headline.is_page]
        own_counted = [one for one in pages if one in counted]
        tally.sample("most", len(own_counted))
        tally.details.append(f"most: {episode.name} has {len(own_counted)}")
        for page in own_counted:
            tally.check("pages", False, f"{episode.name}: {page.headline.line}")
        harm = (one for one in listings if episode_at(1000 * one.begin + DIFFER_MS) == episode)
        if first_harm := next(harm, None):
            _check_deadline(tally, truth, episode, first_harm, pages)
        if episode.name == "scale_in":
            _check_scale_in(tally, own, first_harm)
        if episode.name == "rolling_restart":
            _check_restart(tally, episode, [one for one in incidents if one.messages[0] in own])
    return tally


def _attributed_at(message: Message) -> int:
    if message.headline.label in ("healed", "taken back"):
        return min(message.began + EARLY_MS, message.printed)
    return message.printed


def _check_deadline(
    tally: Tally, truth: Truth, episode: Episode, harm: Period, pages: list[Message]
) -> None:
    def clock(moment: int) -> str:
        return f"{truth.local_time(truth.nodes[0], moment):%H:%M:%S}"

    deadline = 1000 * harm.begin + DEADLINE_MS
    first = f"came at {clock(pages[0].printed)}" if pages else "never came"
    tally.check(
        "late",
        bool(pages) and pages[0].printed <= deadline,
        f"{episode.name}: {harm}; "
        f"the first warning was due at {clock(deadline)} and {first}",
    )


def _check_scale_in(tally: Tally, own: list[Message], harm: Period | None) -> None:
    beginnings = [one.headline for one in own if one.headline.label in BEGINNINGS]
    notice_count = sum(
        one.severity == "NOTICE" and one.rule in MAINTENANCE_RULES for one in beginnings
    )
    # Only its harm may raise that notice.
    early = [one for one in own if one.headline.is_page and (not harm or one.printed < 1000 * harm.begin)]
    page_count = len(early) + sum(one.is_page for one in beginnings)
    tally.check(
        "maintenance",
        notice_count == 1 and page_count == 0,
        f"scale_in: {notice_count} notices of it, {page_count} pages before or beside it",
    )


def _check_restart(tally: Tally, episode: Episode, incidents: list[Incident]) -> None:
    def is_maintenance(incident: Incident) -> bool:
        return any(one.headline.rule in MAINTENANCE_RULES for one in incident.messages)

    # Whatever else pages while the nodes restart is a consequence of that.
    about = [
        one
        for one in incidents
        if is_maintenance(one)
        or (one.began <= episode.during and any(m.headline.is_page for m in one.messages))
    ]
    ended_count = sum(one.messages[-1].headline.label in ("healed", "over") for one in about)
    tally.check(
        "maintenance",
        len(about) == ended_count == 1 and is_maintenance(about[0]),
        f"rolling_restart: {len(about)} incidents, of which {ended_count} ended: "
        + " | ".join(one.messages[0].headline.line for one in about),
    )
