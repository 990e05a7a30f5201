"""Complete logs of a healthy cluster get a tick, so that never giving one does not satisfy `laws`."""

from pathlib import Path
from tempfile import TemporaryDirectory

from . import verdicts
from .cases import text_problems
from .generated.cases import Case
from .generated.simulation import generate
from .suite import Context, Options, Result
from .tally import Tally, over_captures
from .truth.capture import Capture

# A single node has no peer that its changes could reach.
NOTHING_TO_MEASURE = r"nothing to (measure|compare)|(only one|a single) node"


def score(context: Context, options: Options) -> Result:
    """Options: `captures`, and `generated`, names of cases of that suite."""
    total = over_captures(context, options, _score_capture)
    for name in options["generated"]:
        with TemporaryDirectory(prefix="nacoscope-all-clear-") as directory:
            generate(Case.parse(name), Path(directory))
            total.merge(_check(context, sorted(Path(directory).iterdir())), name)
    result = total.result(percentages=("clear",))
    result.figures["answers"] = total.checked["clear"]
    return result


def _score_capture(context: Context, options: Options, directory: Path) -> Tally:
    return _check(context, Capture(directory).sources(servers_only=True))


def _check(context: Context, nodes: list[Path]) -> Tally:
    tally = Tally()
    for command in verdicts.COMMANDS:
        answer = verdicts.ask(context, command, *nodes)
        is_clear = answer.has_tick and answer.status == 0
        if command == "sync" and len(nodes) == 1 and answer.status != 1:
            is_clear = is_clear or not text_problems(answer.text, [NOTHING_TO_MEASURE])
        beginning = " ".join(answer.text.split())[:200]
        tally.check("clear", is_clear, f"{command} exits with {answer.status}: {beginning}")
    return tally
