"""The clusters and faults that are generated."""

from dataclasses import dataclass

SIZES = (1, 3, 5, 7)
HEALTHY = "healthy"
# The number of nodes that each fault is on, and the smallest cluster in which it can happen.
FAULTS = {
    "cut-off": (1, 3),
    "link": (2, 3),
    # Two nodes against the rest. Among three nodes, that is `cut-off`.
    "split": (2, 5),
    "pause": (1, 1),
    "kill": (1, 1),
    "raft-port": (1, 3),
}
# Faults that resemble others, with the number of nodes that each is on, and its cause in a report.
LOOK_ALIKES = {
    "host": (2, "host"),
    "whole-host": (3, "host"),
    "slow-start": (1, "restart"),
    "slow-link": (1, "slow-link"),
    "lossy": (1, "lossy"),
    "repeated-cuts": (1, "repeated-cuts"),
}


@dataclass(frozen=True)
class Case:
    fault: str
    size: int
    seed: int

    def __str__(self) -> str:
        return f"{self.fault}-{self.size}-{self.seed}"

    @staticmethod
    def parse(name: str) -> "Case":
        """Raises ValueError unless the name is FAULT-NODES-SEED, and the fault is possible."""
        fault, size, seed = name.rsplit("-", 2)
        case = Case(fault, int(size), int(seed))
        if case not in cases(case.seed) + look_alikes(case.seed):
            raise ValueError(name)
        return case


def cases(seed: int) -> list[Case]:
    return [Case(HEALTHY, size, seed) for size in SIZES] + [
        Case(fault, size, seed)
        for fault, (_, smallest) in FAULTS.items()
        for size in SIZES
        if size >= smallest
    ]


def look_alikes(seed: int) -> list[Case]:
    return [Case(fault, size, seed) for fault in LOOK_ALIKES for size in (3, 5)]
