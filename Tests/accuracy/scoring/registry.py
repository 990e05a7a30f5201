"""The scorers, by the name that `scorer` has in thresholds.toml."""

from . import (
    agreement, all_clear, api, cited, deliveries, episodes, exports, failed_calls, falsified, field, first_screen, generated, guesses,
    habits, harm, holes, interrupted, kept, kubernetes, laws, messages, older_logs, outages, outside, pager, parts, plans, present_state,
    questions, releases, replay, report, same_answer, short_answer, since, stepped_replay, tables, traps,
    unhealthy, unread, without, wrapped,
)
from .api import followed
from .episodes import followed_messages, followed_step
from .generated import causes, pods
from .generated import habits as generated_habits
from .releases import answers
from .suite import Scorer

SCORERS: dict[str, Scorer] = {
    "report": report.score,
    "failed-calls": failed_calls.score,
    "short-answer": short_answer.score,
    "present-state": present_state.score,
    "same-answer": same_answer.score,
    "agreement": agreement.score,
    "first-screen": first_screen.score,
    "harm": harm.score,
    "questions": questions.score,
    "falsified": falsified.score,
    "pager": pager.score,
    "messages": messages.score,
    "episodes": episodes.score,
    "followed-step": followed_step.score,
    "episode-messages": followed_messages.score,
    "plans": plans.score,
    "plan-messages": plans.score_messages,
    "outages": outages.score,
    "without": without.score,
    "parts": parts.score,
    "laws": laws.score,
    "since": since.score,
    "older-logs": older_logs.score,
    "all-clear": all_clear.score,
    "unread": unread.score,
    "holes": holes.score,
    "deliveries": deliveries.score,
    "tables": tables.score,
    "cited": cited.score,
    "exports": exports.score,
    "habits": habits.score,
    "releases": releases.score,
    "release-answers": answers.score,
    "kept": kept.score,
    "generated": generated.score,
    "generated-causes": causes.score,
    "generated-pods": pods.score,
    "generated-habits": generated_habits.score,
    "guesses": guesses.score,
    "replay": replay.score,
    "stepped-replay": stepped_replay.score,
    "interrupted": interrupted.score,
    "field": field.score,
    "wrapped": wrapped.score,
    "outside": outside.score,
    "api": api.score,
    "followed-answers": followed.score,
    "traps": traps.score,
    "unhealthy": unhealthy.score,
    "kubernetes": kubernetes.score,
}
