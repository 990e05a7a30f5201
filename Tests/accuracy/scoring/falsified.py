"""Falsifies the tables of `sync` and `heartbeats`, and expects a lower figure of `questions` for each."""

from collections.abc import Callable
from copy import deepcopy

from . import questions
from .questions import Tables
from .suite import Context, Options, Result
from .tally import Tally
from .tool import Json
from .truth.cluster import Truth

# An address for documentation, which no capture has.
INVENTED_IP = "192.0.2.1"


def _invent(rows: list[Json]) -> None:
    rows += [row | {"subject": row["subject"] | {"ip": INVENTED_IP}} for row in rows]


def _assign(rows: list[Json], **values: object) -> None:
    for row in rows:
        row.update(values)


def _name_other_candidates(tables: Tables, truth: Truth) -> None:
    for row in tables.heartbeats["connections"]:
        row.update(subject=row["subject"] | {"ip": None}, candidates=[{"ip": INVENTED_IP, "port": None}])


# Each with the measure that has to notice it.
FALSIFICATIONS: dict[str, tuple[str, Callable[[Tables, Truth], None]]] = {
    "invented delays": ("delays-right", lambda tables, _: _invent(tables.sync["delays"])),
    "invented requests": ("asked", lambda tables, _: _invent(tables.heartbeats["requests"])),
    "invented connections": ("asked", lambda tables, _: _invent(tables.heartbeats["connections"])),
    "only wrong candidates": ("asked", _name_other_candidates),
    "each never cut to 6 s": ("never-long", lambda tables, _: _assign(tables.sync["never"], delayMs=6000)),
    "all nodes in listedOn": ("nodes", lambda tables, truth: _assign(tables.heartbeats["requests"], listedOn=truth.nodes)),
    "openMs of 0": ("connections-long", lambda tables, _: _assign(tables.heartbeats["connections"], openMs=0)),
}


def score(context: Context, options: Options) -> Result:
    """Options: `captures`."""
    truths = [Truth(capture) for capture in context.selected(options)]
    answers = [(truth, questions.read_tables(context, truth)) for truth in truths]

    def figure(measure: str, falsify: Callable[[Tables, Truth], None]) -> float | None:
        total = Tally()
        for truth, tables in answers:
            falsified = deepcopy(tables)
            falsify(falsified, truth)
            total.merge(questions.judge(truth, falsified), truth.name)
        return total.result([measure]).figures[measure]

    tally = Tally()
    for name, (measure, falsify) in FALSIFICATIONS.items():
        before, after = figure(measure, lambda *_: None), figure(measure, falsify)
        is_noticed = before is not None and after is not None and after < before
        tally.check("noticed", is_noticed, f"{name}: `{measure}` went from {before} to {after}")
    result = tally.result(["noticed"])
    result.figures |= {"captures": len(truths), "falsifications": len(FALSIFICATIONS)}
    return result
