"""Gives the nodes' folders other names, and compares the reports before and after."""

import json
import re
from collections.abc import Iterator, Mapping
from pathlib import Path
from random import Random

from ..logs import epoch_ms
from ..tool import Json
from .cases import Case

TIME = re.compile(r"\d{4}-\d\d-\d\dT[\d:.]+Z")
# Times are given by the clock of the first node, and the offsets of the others are estimates.
TOLERANCE_MS = 50
# What must not depend on names. Ids and texts contain them.
COMPARED = {
    "findings": ("rule", "severity", "verdict", "subject", "nodes", "interval", "healed"),
    "disturbances": ("kind", "verdict", "nodes", "interval", "over", "candidates"),
    "incidents": ("severity", "interval"),
    "open": ("kind", "reason", "certain", "subject", "nodes", "since"),
    "tasks": ("kind", "certain", "subject", "nodes", "since"),
}


def rename_nodes(case: Case, directory: Path) -> dict[str, str]:
    """Returns the new name of each node. They sort in another order, with another node first."""
    old = sorted(folder.name for folder in directory.iterdir())
    new = [f"node-{letter}" for letter, _ in zip("abcdefghijklmnopqrstuvwxyz", old)]
    random = Random(f"{case} names")
    while len(new) > 1 and new[0] == min(new):
        random.shuffle(new)
    for before, after in zip(old, new):
        (directory / before).rename(directory / after)
    return dict(zip(old, new))


def differences(before: Json, after: Json, new_names: Mapping[str, str]) -> Iterator[str]:
    unmatched = _statements(after, {new: old for old, new in new_names.items()})
    for statement in _statements(before, {}):
        twin = next((one for one in unmatched if _is_same(statement, one)), None)
        if twin is None:
            yield f"only before: {statement}"
        else:
            unmatched.remove(twin)
    yield from (f"only after: {statement}" for statement in unmatched)


def _statements(report: Json, names: Mapping[str, str]) -> list[str]:
    return [
        f"{part} {json.dumps(_normalised({key: entry.get(key) for key in keys}, names))}"
        for part, keys in COMPARED.items()
        for entry in report[part]
    ]


def _is_same(first: str, second: str) -> bool:
    times = zip(TIME.findall(first), TIME.findall(second))
    return TIME.sub("", first) == TIME.sub("", second) and all(
        abs(epoch_ms(a) - epoch_ms(b)) <= TOLERANCE_MS for a, b in times
    )


def _normalised(value: object, names: Mapping[str, str]) -> object:
    """With the nodes under their old names, lists sorted, and without empty keys."""
    if isinstance(value, dict):
        return {key: _normalised(one, names) for key, one in value.items() if one is not None}
    if isinstance(value, list):
        return sorted((_normalised(one, names) for one in value), key=str)
    return names.get(value, value) if isinstance(value, str) else value
