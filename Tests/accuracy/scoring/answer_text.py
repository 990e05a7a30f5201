"""Finds the cause, the summary and the tasks in the text of a short answer."""

import re
from itertools import takewhile

_CAUSE = re.compile(
    r"Cause:|(?:Probable|Possible)\s+cause:"
    r"|cause\s+(?:is\s+)?not\s+(?:identified|shown)|not\s+show\s+the\s+cause"
)
_HEADING = re.compile(r"[A-Z][A-Z ]+")
_HARM_LABEL = re.compile(r"  (?:Calls|Empty|Stale|Missing|Dropped)  +")
_TASK_HEADINGS = {"LEFT TO DO": True, "TO CHECK": False}


def cause_line(answer: str) -> int | None:
    """The number of the line in which the cause begins, from 1."""
    cause = _CAUSE.search(answer)
    return answer.count("\n", 0, cause.start()) + 1 if cause else None


def summary(answer: str) -> list[str]:
    """The unwrapped paragraphs between the line on the logs and the first heading or blank line."""
    lines = answer.split("\n")
    header = next((index for index, line in enumerate(lines) if re.search(r"\d:\d\d\)", line)), 0)
    lines = [line for line in lines[header + 1 :] if not line.startswith("shut down ")]
    text = "\n".join(takewhile(lambda line: not _HEADING.fullmatch(line), lines)).lstrip("\n")
    cause = _CAUSE.search(text)
    end = text.find("\n\n", cause.end() if cause else 0)
    paragraphs, was_indented = [""], False
    for line in (text[:end] if end > 0 else text).split("\n"):
        label = _HARM_LABEL.match(line)
        if label or was_indented and not line.startswith(" "):
            paragraphs.append("")
        paragraphs[-1] += " " + line[label.end() if label else 0 :].strip()
        was_indented = line.startswith(" ")
    return [paragraph.strip() for paragraph in paragraphs if paragraph.strip()]


def tasks(answer: str) -> list[tuple[bool, int, str]]:
    """For each task: whether it is certain, the number of its first line, and its wrapped text."""
    entries: list[tuple[bool, int, str]] = []
    is_certain, is_open = None, False
    for number, line in enumerate(answer.split("\n"), 1):
        if not line.startswith("  "):
            is_certain, is_open = _TASK_HEADINGS.get(line), False
        elif is_certain is not None and line.startswith("    "):
            if is_open:
                entries[-1] = (is_certain, entries[-1][1], entries[-1][2] + "\n" + line)
        elif is_certain is not None:
            # Commands and notes have the indentation of a task, but no time.
            is_open = bool(re.match(r"  (?:since )?\d\d:\d\d", line))
            entries += [(is_certain, number, line)] if is_open else []
    return entries
