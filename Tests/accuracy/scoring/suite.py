"""What a scorer is given, and what it returns."""

from collections.abc import Callable, Mapping, Sequence
from concurrent.futures import ProcessPoolExecutor
from dataclasses import dataclass, field
from pathlib import Path
from random import Random
from typing import Any, TypeVar

from . import archives

Item = TypeVar("Item")
Value = TypeVar("Value")

# A suite's section of thresholds.toml.
Options = Mapping[str, Any]


@dataclass(frozen=True)
class Context:
    """The program under test and the data to test it with. All paths are absolute."""

    tool: Path
    root: Path
    jobs: int = 1
    # Where the suites of one run share the output of identical commands. None turns that off.
    cache: Path | None = None

    def capture(self, name: str) -> Path:
        """The directory of `SET/VERSION/NAME`, unpacked on demand. Scorers must not change it."""
        return archives.unpack(self.root, name)

    def selected(self, options: Options) -> list[Path]:
        """The sets and single captures that a suite lists under `captures`.

        With `share` and `seed`, each is taken by that chance, whatever other captures there are.
        """
        return [
            self.capture(name)
            for name in self._names(options["captures"])
            if any(text in name for text in options.get("only", [""]))
            and Random(f"{options.get('seed')} {name}").random() < options.get("share", 1)
        ]

    def _names(self, entries: Sequence[str]) -> list[str]:
        groups = ([one] if "/" in one else archives.names(self.root, one) for one in entries)
        return [name for group in groups for name in group]

    def map(self, function: Callable[[Item], Value], items: Sequence[Item]) -> list[Value]:
        """Like `map`, in up to `jobs` processes. The function and its values must be picklable."""
        if self.jobs == 1 or len(items) < 2:
            return [function(item) for item in items]
        with ProcessPoolExecutor(self.jobs) as pool:
            return list(pool.map(function, items))


@dataclass
class Result:
    """The figures of a suite by measure, and a line for each wrong answer.

    A figure is None if there was nothing to measure, which fails any threshold.
    A scorer that cannot finish raises an exception, which fails its suite.
    """

    figures: dict[str, float | None] = field(default_factory=dict)
    details: list[str] = field(default_factory=list)


Scorer = Callable[[Context, Options], Result]


def percent(part: int, whole: int) -> float | None:
    return 100 * part / whole if whole else None
