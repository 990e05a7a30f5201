"""Runs named cases that mostly wait, several at a time."""

import re
from collections.abc import Callable, Iterator, Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from pathlib import Path
from tempfile import TemporaryDirectory

from .suite import Context, Options, Result, percent
from .tool import ToolError

# Raises `Failure` if the answer is wrong.
Case = Callable[[], None]
# Yields the problems that it finds; it may write to the given directory.
Check = Callable[[Context, Path], Iterator[str]]
SHOWN_CHARACTERS = 600


class Failure(Exception):
    """The program gave a wrong answer."""


def require(condition: bool, problem: str, output: str = "") -> None:
    if not condition:
        shown = " ".join(output.split())[:SHOWN_CHARACTERS]
        raise Failure(f"{problem}\n    {shown}".rstrip())


def text_problems(output: str, says: Sequence[str], never: Sequence[str] = ()) -> list[str]:
    """The patterns ignore case, and match across wrapped lines."""
    text = " ".join(output.split())
    missing = [f"lacks /{one}/" for one in says if not re.search(one, text, re.IGNORECASE)]
    matches = (re.search(one, text, re.IGNORECASE) for one in never)
    return missing + [f"says '{match[0]}'" for match in matches if match]


def _failure(name: str, case: Case) -> str | None:
    try:
        case()
    except (Failure, ToolError) as failure:
        return f"{name}: {failure}"
    return None


def score(cases: Mapping[str, Case], options: Options, threads: int) -> Result:
    """Starts the cases in their order. The option `only` has parts of the names to run."""
    names = [name for name in cases if any(text in name for text in options.get("only", [""]))]
    with ThreadPoolExecutor(threads) as pool:
        failures = [line for line in pool.map(lambda n: _failure(n, cases[n]), names) if line]
    passed = percent(len(names) - len(failures), len(names))
    return Result({"passed": passed, "cases": len(names)}, failures)


def run(context: Context, check: Check) -> None:
    with TemporaryDirectory(prefix="nacoscope-case-") as directory:
        problems = list(check(context, Path(directory)))
    require(not problems, "\n    ".join(problems))


def score_checks(checks: Mapping[str, Check], context: Context, options: Options) -> Result:
    return score({name: partial(run, context, check) for name, check in checks.items()}, options, context.jobs)
