"""Edits the logs of captures, and checks that the answer changes only if the facts do."""

import random
import shutil
from pathlib import Path
from tempfile import TemporaryDirectory

from ..suite import Context, Options, Result
from ..tally import Tally, over_captures
from . import changed_facts, same_facts
from .case import Case, Editor, analyse
from .editing import node_folders

# The order is part of what a seed selects.
EDITORS: list[Editor] = [
    same_facts.add_harmless_lines,
    same_facts.add_client_fetches,
    same_facts.move_request_errors,
    same_facts.shift_clock,
    same_facts.log_in_utc,
    same_facts.rotate,
    same_facts.remove_unneeded_logs,
    same_facts.rename_folders,
    changed_facts.duplicate_services,
    same_facts.reveal_request_bodies,
    changed_facts.remove_dead_node,
    changed_facts.add_pause,
    changed_facts.merge_other_capture,
    changed_facts.repair_instance,
    changed_facts.end_earlier,
]


def score(context: Context, options: Options) -> Result:
    """Options: `captures`, `edits` per capture, and `seed`.

    To investigate a wrong answer: `only` names the one editor to use, and `keep` a directory in
    which the edited logs of wrong answers are stored.
    """
    return over_captures(context, options, _score_capture).result(percentages=("right",))


def _score_capture(context: Context, options: Options, directory: Path) -> Tally:
    siblings = [one for one in context.selected(options) if one.parent == directory.parent]
    case, tally = Case(context, directory, [one for one in siblings if one != directory]), Tally()
    generator = random.Random(f"{options['seed']} {case.capture.name}")
    if "only" in options:
        editors = [one for one in EDITORS if one.__name__ == options["only"]] * options["edits"]
    else:
        editors = generator.sample(EDITORS, min(options["edits"], len(EDITORS)))
    for number, editor in enumerate(editors):
        with TemporaryDirectory(prefix="nacoscope-edit-") as temporary:
            copy = Path(temporary, "logs")
            for node in node_folders(directory):
                shutil.copytree(node, copy / node.name, copy_function=shutil.copyfile)
            edit = editor(copy, generator, case)
            if edit is None:
                continue
            errors = (edit.check or case.differences)(analyse(context, copy))
            problem = "\n  ".join([f"{editor.__name__}: {edit.description}", *errors])
            tally.check("right", not errors, problem)
            if errors and "keep" in options:
                target = Path(options["keep"], f"{case.capture.name}-{number}")
                shutil.copytree(copy, target, dirs_exist_ok=True)
    return tally
