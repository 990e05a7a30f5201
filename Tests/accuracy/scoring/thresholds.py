"""Reads thresholds.toml, and compares figures with it."""

import tomllib
from dataclasses import dataclass
from pathlib import Path

from .suite import Options

FILE = Path("Tests/accuracy/thresholds.toml")


@dataclass(frozen=True)
class Limit:
    measure: str
    value: float
    is_maximum: bool

    def holds(self, figure: float | None) -> bool:
        if figure is None:
            return False
        return figure <= self.value if self.is_maximum else figure >= self.value

    def __str__(self) -> str:
        return f"{'<=' if self.is_maximum else '>='} {self.value:g}"


@dataclass(frozen=True)
class Suite:
    name: str
    scorer: str
    limits: list[Limit]
    is_timing_sensitive: bool
    mostly_waits: bool
    is_long: bool
    options: Options


def load(root: Path) -> dict[str, Suite]:
    """The suites by name, in the order of the file. Raises ValueError for a wrong section."""
    suites = {}
    for name, section in tomllib.loads((root / FILE).read_text(encoding="utf-8")).items():
        limits = [
            Limit(measure, float(value), is_maximum=key == "maximum")
            for key in ("minimum", "maximum")
            for measure, value in section.get(key, {}).items()
        ]
        if "scorer" not in section or not limits:
            raise ValueError(f"[{name}] needs a scorer, and a minimum or maximum")
        is_timing_sensitive = section.get("timing-sensitive", False)
        mostly_waits = section.get("mostly-waits", False)
        if mostly_waits and not is_timing_sensitive:
            raise ValueError(f"[{name}] has mostly-waits, which needs timing-sensitive")
        is_long = section.get("long", False)
        suites[name] = Suite(
            name, section["scorer"], limits, is_timing_sensitive, mostly_waits, is_long, section
        )
    return suites
