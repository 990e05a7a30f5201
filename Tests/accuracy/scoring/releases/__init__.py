"""Judges whether a bug of Nacos is named where one struck, and only there.

The logs are analysed as they were just before each episode ended. A capture's scenario.json says
under `bugs` which episode had which, and under `possible_bugs` what may be named too.
"""

import re
import shutil
from pathlib import Path
from tempfile import TemporaryDirectory

from .. import tool
from ..episodes import UNTIMED_FILES
from ..episodes.causes import belongs_to
from ..growing import GrowingLogs
from ..logs import files_under
from ..suite import Context, Options, Result
from ..tally import Tally, over_captures
from ..tool import Json
from ..truth.cluster import Truth
from ..truth.episodes import Episode, episodes
from .expected import BUGS, END, MAX_TASKS, OLD_MODE, STATEMENTS

STATUSES = (0, 1, 2)


def score(context: Context, options: Options) -> Result:
    """Options: `captures`."""
    total = over_captures(context, options, _score_capture)
    result = total.result(("explained", "brief", "observed", "statements"), counts=("invented",))
    result.figures["episodes"] = total.checked["explained"]
    return result


def _score_capture(context: Context, options: Options, directory: Path) -> Tally:
    truth, total = Truth(directory), Tally()
    with TemporaryDirectory(prefix="nacoscope-releases-") as name:
        copy = Path(name)
        logs = GrowingLogs(truth, copy, UNTIMED_FILES)
        for episode in episodes(truth):
            logs.advance(episode.during)
            total.merge(_judge(context, truth, episode, copy), episode.name)
    _check_statements(context, total, truth, END, *truth.sources(servers_only=True))
    return total


def _judge(context: Context, truth: Truth, episode: Episode, logs: Path) -> Tally:
    tally, version = Tally(), truth.scenario["version"]
    report = tool.report(context, "analyze", logs, "--threads", "1", statuses=STATUSES)
    tasks, titles = _tasks(episode, report), _titles(episode, report)
    said, bug = " | ".join(titles + tasks), truth.scenario["bugs"].get(episode.name)
    if bug == OLD_MODE:
        is_titled = any(title.startswith("critical") and OLD_MODE in title for title in titles)
        tally.check("explained", is_titled and "doubleWriteEnabled" in " ".join(tasks), said)
    elif bug:
        tally.check("explained", any(bug in one and BUGS[bug].fixed in one for one in tasks), said)
    allowed = bug, truth.scenario["possible_bugs"].get(episode.name)
    for number, other in BUGS.items():
        if number not in allowed and not other.is_routine_on(version):
            tally.check("invented", not re.search(rf"{number}\b", said), f"{number}: {said}")
    if bug:
        answer = tool.run(context, "--brief", logs, statuses=STATUSES).stdout.decode()
        tally.check("brief", 1 <= _task_count(answer) <= MAX_TASKS, answer)
    if bug in BUGS and BUGS[bug].mechanism:
        fixed = " | ".join(_tasks(episode, _on_release(context, logs, version, BUGS[bug].fixed)))
        tally.check("observed", BUGS[bug].mechanism in fixed and bug not in fixed, fixed)
    _check_statements(context, tally, truth, episode.name, logs)
    return tally


def _tasks(episode: Episode, report: Json) -> list[str]:
    own = (task for task in report["tasks"] if belongs_to(episode, task))
    return [" ".join([task["text"]["en"], *task["advice"]["en"]]) for task in own]


def _titles(episode: Episode, report: Json) -> list[str]:
    own = (one for one in report["incidents"] if belongs_to(episode, one))
    return [f"{one['severity']}: {one['title']['en']}" for one in own]


def _task_count(answer: str) -> int:
    """The tasks in the first line of a short answer, including those of earlier episodes."""
    counts = re.findall(r"(\d+) (?:things? )?(?:left to do|to check)", answer.splitlines()[0])
    return sum(map(int, counts))


def _on_release(context: Context, logs: Path, version: str, release: str) -> Json:
    """The report on the same logs, had they named another release."""
    logged = re.compile(rb"(?<![\d.])" + re.escape(version).encode() + rb"(?!\.?\d)")
    with TemporaryDirectory(prefix="nacoscope-releases-") as copy:
        shutil.copytree(logs, copy, dirs_exist_ok=True)
        for file in files_under(Path(copy)):
            file.write_bytes(logged.sub(release.encode(), file.read_bytes()))
        return tool.report(context, "analyze", copy, "--threads", "1", statuses=STATUSES)


def _check_statements(
    context: Context, tally: Tally, truth: Truth, moment: str, *logs: Path
) -> None:
    statements = STATEMENTS.get(("/".join(truth.directory.parts[-2:]), moment))
    if statements is None:
        return
    forms = ("--brief", "--all"), ("--format", "markdown", "--appendix")
    runs = (tool.run(context, "analyze", *logs, *form, statuses=STATUSES) for form in forms)
    text = " ".join(word for run in runs for word in run.stdout.decode().split())
    for pattern in statements.says:
        tally.check("statements", bool(re.search(pattern, text)), f"lacks /{pattern}/")
    for pattern in statements.never:
        found = re.search(pattern, text)
        tally.check("statements", not found, f"says {found and found[0]}")
