"""Counts right and wrong answers, and turns the counts into figures."""

import statistics
from collections import Counter
from collections.abc import Callable, Sequence
from dataclasses import dataclass, field
from functools import partial
from pathlib import Path

from .suite import Context, Options, Result, percent


@dataclass
class Tally:
    checked: Counter[str] = field(default_factory=Counter)
    right: Counter[str] = field(default_factory=Counter)
    samples: dict[str, list[int]] = field(default_factory=dict)
    details: list[str] = field(default_factory=list)

    def check(self, measure: str, is_right: bool, problem: str = "") -> None:
        """Counts one answer. `problem` is printed if the answer is wrong."""
        self.add(measure, int(is_right), 1, problem)

    def add(self, measure: str, right: int, checked: int, problem: str = "") -> None:
        self.checked[measure] += checked
        self.right[measure] += right
        if problem and right < checked:
            self.details.append(f"{measure}: {problem}")

    def sample(self, measure: str, value: int) -> None:
        self.samples.setdefault(measure, []).append(value)

    def merge(self, other: "Tally", label: str) -> None:
        self.checked.update(other.checked)
        self.right.update(other.right)
        for measure, values in other.samples.items():
            self.samples.setdefault(measure, []).extend(values)
        self.details += [f"{label}: {line}" for line in other.details]

    def result(
        self,
        percentages: Sequence[str] = (),
        counts: Sequence[str] = (),
        medians: Sequence[str] = (),
    ) -> Result:
        """Percentages are of right answers, and counts are of wrong ones."""
        figures: dict[str, float | None] = {"captures": self.checked["captures"]}
        for measure in percentages:
            figures[measure] = percent(self.right[measure], self.checked[measure])
        for measure in counts:
            checked = self.checked[measure]
            figures[measure] = checked - self.right[measure] if checked else None
        for measure in medians:
            values = self.samples.get(measure)
            figures[measure] = statistics.median(values) if values else None
        return Result(figures, self.details)


def over_captures(
    context: Context, options: Options, score: Callable[[Context, Options, Path], Tally]
) -> Tally:
    """Scores each capture of a suite, in parallel, and adds up the results."""
    captures, total = context.selected(options), Tally()
    for capture, tally in zip(captures, context.map(partial(score, context, options), captures)):
        total.merge(tally, "/".join(capture.parts[-3:]))
        total.check("captures", True)
    return total
