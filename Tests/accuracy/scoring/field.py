"""Runs the field cases: small inputs as users bring them, and what the answer must say.

Tests/accuracy/field/README.md describes the format of a case.
"""

import json
import os
import re
import shlex
import subprocess
from collections.abc import Iterator
from dataclasses import dataclass
from datetime import datetime
from functools import partial
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any

from .growing import GrowingLogs
from .logs import epoch_ms
from .short_answer import long_tasks
from .suite import Context, Options, Result, percent
from .tool import Json
from .truth.capture import Capture

CASES = Path("Tests/accuracy/field")
TIMEOUT_SECONDS = 60
# What a reader sees without scrolling.
ANSWER_LINES = 14
TIME_TOLERANCE_SECONDS = 5
INTERNAL_ERROR_STATUS = 70

OTHER_COMMANDS = {
    "follow", "trace", "events", "explain", "patterns", "rules", "help", "verify", "diff",
    "fleet", "status", "sync", "heartbeats",
}
REPORT_KEYS = {"finds", "finds-not", "quiet", "report"}
CHECK_KEYS = {
    "run", "exit", "answer", "answer-lacks", "says", "lacks", "absent-first", *REPORT_KEYS,
}
SEVERITY_RANKS = {"info": 0, "notice": 1, "warning": 2, "critical": 3}

MISSING_LOG = re.compile(
    r"\b(no [\w-]+((,| or| and|, or) [\w-]+)* logs?"
    r"|logs? (of \S+ )?(is|are|was|were) (missing|absent|not \w+)"
    r"|(missing|without):? (the |an? |its )?([\w-]+ )?logs?)\b(?! for \d)",
    re.IGNORECASE,
)
# "1 node of Nacos 1.4.2 · 2023-02-01 02:01 – 02:05 (+08:00)"
HEADER = re.compile(r"\d+ nodes?\b|.* · ")
# "TO CHECK"
SECTION_TITLE = re.compile(r"[A-Z ]+(\(.*\))?$")


@dataclass(frozen=True)
class Command:
    """The command line of a check, which runs in the folder of its case."""

    tool: Path
    folder: Path
    words: list[str]

    @property
    def is_analysis(self) -> bool:
        return not self.words or self.words[0] not in OTHER_COMMANDS

    def run(self, report_format: str, *options: str) -> tuple[int, str, str]:
        """The exit status, stdout and stderr. The format only applies to `analyze`."""
        words, stdin = self.words, b""
        if words and words[-1].startswith("<"):
            words, stdin = words[:-1], (self.folder / words[-1][1:]).read_bytes()
        if self.is_analysis:
            arguments = words[1:] if words[:1] == ["analyze"] else words
            language = [] if "--lang" in arguments else ["--lang", "en"]
            words = ["analyze", "--format", report_format, *language, *options, *arguments]
        done = subprocess.run(
            [self.tool, *words],
            cwd=self.folder,
            env={**os.environ, "LC_ALL": "C.UTF-8", "TZ": "UTC"},
            input=stdin,
            capture_output=True,
            timeout=TIMEOUT_SECONDS,
        )
        stdout, stderr = (data.decode(errors="replace") for data in (done.stdout, done.stderr))
        return done.returncode, stdout, stderr


def _first_statement(lines: list[str]) -> str:
    if lines and HEADER.match(lines[0]):
        lines = lines[1:]
    if len(lines) > 1 and SECTION_TITLE.match(lines[0]):
        lines = lines[1:]
    return lines[0].strip() if lines else ""


def _text_failures(name: str, text: str, wanted: list[str], unwanted: list[str]) -> Iterator[str]:
    def occurs(pattern: str) -> bool:
        # Lines may be wrapped at any space.
        return re.search(pattern.replace(" ", r"\s+"), text, re.IGNORECASE) is not None

    yield from (f"{name} does not say /{pattern}/" for pattern in wanted if not occurs(pattern))
    yield from (f"{name} says /{pattern}/" for pattern in unwanted if occurs(pattern))


def _is_near(actual: str | None, expected: str) -> bool:
    if not actual:
        return False
    difference = datetime.fromisoformat(actual) - datetime.fromisoformat(expected)
    return abs(difference.total_seconds()) <= TIME_TOLERANCE_SECONDS


def _matches(finding: Json, wanted: Json) -> bool:
    if wanted.get("rules") and finding["rule"] not in wanted["rules"]:
        return False
    if SEVERITY_RANKS[finding["severity"]] < SEVERITY_RANKS[wanted.get("severity", "info")]:
        return False
    subject, interval = finding.get("subject") or {}, finding.get("interval") or {}
    address = f"{subject.get('ip')}:{subject.get('port')}"
    description = json.dumps(
        [subject, finding.get("nodes"), address, finding.get("title"), finding.get("text")],
        ensure_ascii=False,
    )
    if not re.search(rf"(?<!\w){re.escape(wanted.get('about', ''))}(?!\w|\.\d)", description):
        return False
    return all(_is_near(interval.get(end), wanted[end]) for end in ("from", "to") if end in wanted)


def _value_at(report: Json, path: str) -> Any:
    value: Any = report
    try:
        for step in path.split("."):
            value = value[int(step)] if isinstance(value, list) else (value or {}).get(step)
    except (IndexError, ValueError, AttributeError):
        return None
    return value


def _report_failures(output: str, check: Json) -> Iterator[str]:
    try:
        report = json.loads(output)
    except ValueError:
        report = {}
    if not report.get("nodes"):
        yield "nothing was read"
        return
    findings = report["findings"]
    summary = ", ".join(sorted({f"{f['rule']} {f['severity']}" for f in findings})) or "none"
    if "finds" in check and not any(_matches(f, check["finds"]) for f in findings):
        yield f"no finding like {json.dumps(check['finds'])}; found: {summary}"
    if "finds-not" in check and any(_matches(f, check["finds-not"]) for f in findings):
        yield f"a finding like {json.dumps(check['finds-not'])}; found: {summary}"
    if "quiet" in check:
        if any(SEVERITY_RANKS[f["severity"]] > SEVERITY_RANKS[check["quiet"]] for f in findings):
            yield f"a finding is more severe than {check['quiet']}; found: {summary}"
    for path, expected in check.get("report", {}).items():
        if (actual := _value_at(report, path)) != expected:
            yield f"{path} is {json.dumps(actual)}, not {json.dumps(expected)}"


def _check_failures(command: Command, check: Json) -> Iterator[str]:
    # A misspelt key would otherwise check nothing.
    yield from (f"unknown key {key}" for key in sorted(check.keys() - CHECK_KEYS))

    status, stdout, _ = command.run("brief")
    if status < 0 or status == INTERNAL_ERROR_STATUS:
        yield f"crashed with exit status {status}"
    expected = check.get("exit", status)
    if status not in (expected if isinstance(expected, list) else [expected]):
        yield f"exit status {status}, not {expected}"

    lines = [line for line in stdout.splitlines() if line.strip()][:ANSWER_LINES]
    first = _first_statement(lines)
    if command.is_analysis and not check.get("absent-first") and MISSING_LOG.search(first):
        yield f"the answer begins with a missing log: {first}"
    yield from _text_failures(
        "the answer", "\n".join(lines), check.get("answer", []), check.get("answer-lacks", [])
    )
    if command.is_analysis:
        answer = command.run("json", "--brief")[1]
        yield from (f"too long: {text}" for text in long_tasks(json.loads(answer or "{}")))
    if "says" in check or "lacks" in check:
        _, stdout, stderr = command.run("md")
        yield from _text_failures(
            "the output", stdout + stderr, check.get("says", []), check.get("lacks", [])
        )
    if check.keys() & REPORT_KEYS:
        yield from _report_failures(command.run("json")[1], check)


def case_failures(context: Context, folder: Path) -> list[str]:
    """One line for each expectation of the case that is not met."""
    case = json.loads((folder / "case.json").read_bytes())
    logs = context.capture(case["capture"]) if "capture" in case else None
    if not logs or "cut" not in case:
        return _failures(context, folder, case, logs)
    with TemporaryDirectory(prefix="nacoscope-field-") as temporary:
        GrowingLogs(Capture(logs), Path(temporary)).advance(epoch_ms(case["cut"]))
        return _failures(context, folder, case, Path(temporary))


def _failures(context: Context, folder: Path, case: Json, logs: Path | None) -> list[str]:
    name = f"{folder.parent.name}/{folder.name}"
    if not case["checks"]:
        return [f"{name}: the case has no checks"]
    failures = []
    for check in case["checks"]:
        words = check["run"]
        if logs:
            # Relative, so that the location of the clone cannot match a pattern.
            capture = os.path.relpath(logs.resolve(), folder.resolve())
            words = [word.replace("{capture}", capture) for word in words]
        try:
            problems = list(_check_failures(Command(context.tool, folder, words), check))
        except subprocess.TimeoutExpired:
            problems = [f"no answer in {TIMEOUT_SECONDS} s"]
        failures += [f"{name}: `{shlex.join(words)}`: {problem}" for problem in problems]
    return failures


def score(context: Context, options: Options) -> Result:
    """Options: `group`, the only group to run, or `except-group`."""
    files = (context.root / CASES).glob(f"{options.get('group', '*')}/*/case.json")
    folders = sorted(one.parent for one in files if one.parts[-3] != options.get("except-group"))
    failures = context.map(partial(case_failures, context), folders)
    return Result(
        {"passed": percent(failures.count([]), len(folders)), "cases": len(folders)},
        [line for lines in failures for line in lines],
    )
