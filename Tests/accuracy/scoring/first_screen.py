"""Checks that the first screen has the cause and the steps, in short sentences and true pictures."""

import json
import re
from dataclasses import replace
from pathlib import Path
from tempfile import TemporaryDirectory

from . import answer_text, chapters, page_times, tool
from .suite import Context, Options, Result
from .tally import Tally, over_captures
from .truth.capture import Capture

STATUSES = (0, 1)
COLUMNS = 80
MAX_CAUSE_LINE = 5
MAX_STEP_LINE = 20
ADVISED_TASKS = 3
MAX_WORDS = 25

MEASURES = ("cause", "first-step", "steps", "short", "plain", *page_times.MEASURES)

# The last alternative joins the count of all instances to the longest time of one.
_ENVELOPE = re.compile(
    r"some also elsewhere|one or more nodes|\bin all[,.]"
    r"|\b\d+ (?:[a-z]+ )*?(?:instances|services|more)\b.* for up to"
)


def score(context: Context, options: Options) -> Result:
    tally = over_captures(context, options, _score_capture)
    result = tally.result(MEASURES)
    result.figures["answers"] = tally.checked["cause"]
    return result


def _score_capture(context: Context, options: Options, directory: Path) -> Tally:
    tally = Tally()
    command: list[str | Path] = [f"COLUMNS={COLUMNS}", context.tool, "--lang", "en"]
    command += Capture(directory).sources()
    env = replace(context, tool=Path("/usr/bin/env"))
    with TemporaryDirectory(prefix="nacoscope-first-screen-") as temporary:
        data, page = Path(temporary, "all.json"), Path(temporary, "all.html")
        outputs = ("--brief", "-o", "-", "-o", data, "-o", page)
        answer = tool.run(env, *command, *outputs, statuses=STATUSES).stdout.decode()
        report = json.loads(data.read_bytes())
        if not any(incident["number"] for incident in report["incidents"]):
            return tally
        page_times.check(tally, page.read_text(), report)
    # `--brief` would shorten a Markdown file too, so the report takes a second run.
    markdown = tool.run(env, *command, "--format", "md", statuses=STATUSES).stdout.decode()
    check_answer(tally, answer, report)
    for number, chapter in chapters.texts_of(markdown)[1].items():
        check_summary(tally, f"chapter {number}", chapters.summary_of(chapter))
    return tally


def check_answer(tally: Tally, answer: str, report: tool.Json) -> None:
    line = answer_text.cause_line(answer)
    problem = f"it begins in line {line}" if line else "the answer has none"
    tally.check("cause", line is not None and line <= MAX_CAUSE_LINE, problem)
    if line:
        check_summary(tally, "answer", answer_text.summary(answer))

    verdict = " ".join(answer.split()).split(". ")[0]
    count = sum(map(int, re.findall(r"(\d+) (?:things? )?(?:left to do|to check)", verdict)))
    tasks = answer_text.tasks(answer)
    for place in range(min(ADVISED_TASKS, max(count, bool(report["tasks"])))):
        is_certain, first_line, text = tasks[place] if place < len(tasks) else (True, 0, "")
        step = _find_step(text, [one for one in report["tasks"] if one["certain"] == is_certain])
        problem = f"task {place + 1} has no step: {' '.join(text.split()) or 'it is not shown'}"
        tally.check("steps", step is not None, problem)
        if place == 0:
            line = None if step is None else first_line + text.count("\n", 0, step)
            # A long summary has the first step right after its cause.
            if early := re.search(r"^(?:Next step:|For now,) ", answer, re.M):
                line = 1 + answer.count("\n", 0, early.start())
            tally.check("first-step", line is not None and line <= MAX_STEP_LINE, f"line {line}")


def _find_step(text: str, tasks: list[tool.Json]) -> int | None:
    """Where the text has the whole first sentence of the advice for one of these tasks."""
    steps = {_sentences(task["advice"]["en"][0])[0] for task in tasks if task["advice"]["en"]}
    # The tasks that one fault caused are folded into one, which has a step of its own.
    if re.search(r"other\s+problems?\s+comes?\s+from", text):
        steps.add("again after the repair.")
    found = (re.search(r"\s+".join(map(re.escape, step.split())), text) for step in steps)
    return min((one.start() for one in found if one), default=None)


def _sentences(paragraph: str) -> list[str]:
    return re.split(r"(?<=\.) +", paragraph)


def check_summary(tally: Tally, name: str, paragraphs: list[str]) -> None:
    if not paragraphs:
        tally.check("short", False, f"{name} has no summary")
    for sentence in (one for paragraph in paragraphs for one in _sentences(paragraph)):
        words = len(sentence.split())
        tally.check("short", words <= MAX_WORDS, f"{name}: {words} words: {sentence}")
        tally.check("plain", not _ENVELOPE.search(sentence), f"{name}: {sentence}")
