"""Runs the program under test. A crash or a missing answer is an error, never an empty answer."""

import hashlib
import json
import os
import shlex
import subprocess
from pathlib import Path
from typing import Any

from .suite import Context

# A JSON object: a report, a part of one, or a row of the truth.
Json = dict[str, Any]

TIMEOUT_SECONDS = 300


class ToolError(Exception):
    """The program crashed, hung, or did not print an answer."""


def run(
    context: Context, *arguments: str | Path, statuses: tuple[int, ...], stdin: bytes | None = None,
    variables: dict[str, str] | None = None,
) -> subprocess.CompletedProcess[bytes]:
    """Runs the program, which must exit with one of `statuses`. `variables` are added to its environment."""
    command = [str(word) for word in (context.tool, *arguments)]
    try:
        done = subprocess.run(
            command,
            capture_output=True,
            input=stdin,
            stdin=subprocess.DEVNULL if stdin is None else None,
            timeout=TIMEOUT_SECONDS,
            env=os.environ | variables if variables else None,
        )
    except subprocess.TimeoutExpired:
        raise ToolError(f"{shlex.join(command)}: no answer in {TIMEOUT_SECONDS} s") from None
    if done.returncode not in statuses:
        raise _failure(done, f"exit status {done.returncode}")
    return done


def report(context: Context, *arguments: str | Path, statuses: tuple[int, ...]) -> Json:
    """The JSON answer to a command."""
    return _parse(run(context, *arguments, "--format", "json", statuses=statuses))


def report_unless_refused(
    context: Context, *arguments: str | Path, stdin: bytes | None = None
) -> Json | None:
    """Like `report`, but None if the program exits with 2 and prints no answer."""
    done = run(context, *arguments, "--format", "json", statuses=(0, 1, 2), stdin=stdin)
    return None if done.returncode == 2 and not done.stdout else _parse(done)


def _parse(done: subprocess.CompletedProcess[bytes]) -> Json:
    try:
        answer: Json = json.loads(done.stdout)
    except ValueError:
        raise _failure(done, "the output is not JSON") from None
    return answer


def cached_report(context: Context, *arguments: str | Path, statuses: tuple[int, ...]) -> Json:
    """Like `report`, but runs a command once for all suites. Only for input that never changes."""
    if context.cache is None:
        return report(context, *arguments, statuses=statuses)
    path = context.cache / hashlib.sha256(repr((arguments, statuses)).encode()).hexdigest()
    if path.exists():
        answer: Json = json.loads(path.read_bytes())
        return answer
    answer = report(context, *arguments, statuses=statuses)
    partial = path.with_suffix(f".{os.getpid()}")
    partial.write_text(json.dumps(answer))
    partial.replace(path)
    return answer


def _failure(done: subprocess.CompletedProcess[bytes], problem: str) -> ToolError:
    errors = done.stderr.decode(errors="replace")[-400:]
    return ToolError(f"{shlex.join(done.args)}: {problem}\n{errors}".rstrip())
