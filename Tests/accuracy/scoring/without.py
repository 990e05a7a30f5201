"""Less evidence must not raise more alarm.

The servers' logs of each capture are analysed without one node, and without one log on all nodes.
Such a run is wrong if it has
- a likely or proved finding of severity warning or worse, where the whole logs have neither that
  rule nor anything as severe within two minutes, or
- a proved kind of node problem that the whole logs do not have.
"""

from collections.abc import Iterator
from math import inf
from pathlib import Path
from tempfile import TemporaryDirectory

from . import tool
from .logs import epoch_ms, files_under
from .suite import Context, Options, Result
from .tally import Tally, over_captures
from .tool import Json

RANKS = {"info": 0, "notice": 1, "warning": 2, "critical": 3}
SURE = ("likely", "proved")
# The beginnings of the file names that are left out, one at a time.
LOGS = (
    *("naming-server", "naming-push", "naming-distro", "protocol-distro", "alipay-jraft"),
    *("nacos-cluster", "access", "plugin-control-connection", "nacos_gc", "nacos.log"),
)
# Rules about the input itself, of which less input may well have more.
INPUT_RULE_PREFIXES = ("log-", "zone-", "clock-")
# Kinds of node problem that name no cause.
UNDECIDED_KINDS = frozenset({"silent", "unreachable", "leaderless", "unidentified"})
NEAR_MS = 120_000


def score(context: Context, options: Options) -> Result:
    """Options: `captures`."""
    total = over_captures(context, options, _score_capture)
    result = total.result(counts=("wrong",))
    result.figures["runs"] = total.checked["wrong"]
    return result


def _score_capture(context: Context, options: Options, directory: Path) -> Tally:
    tally = Tally()
    check(tally, "wrong", context, directory, analyse(context, directory))
    return tally


def check(tally: Tally, measure: str, context: Context, directory: Path, whole: Json) -> None:
    """Counts a run for each omission. `whole` is the report on all logs of the directory."""
    for left_out in omissions(directory):
        claims = list(added_claims(whole, analyse(context, directory, left_out)))
        tally.check(measure, not claims, f"without {left_out}: {' | '.join(claims)}")


def _server_files(directory: Path) -> list[Path]:
    """Relative to the directory, so that the first part of each is its node."""
    nodes = sorted(directory.glob("node*"))
    return [file.relative_to(directory) for node in nodes for file in files_under(node)]


def omissions(directory: Path) -> list[str]:
    """The nodes and logs that can be left out. The only node cannot."""
    files = _server_files(directory)
    nodes = sorted({file.parts[0] for file in files})
    logs = [log for log in LOGS if any(file.name.startswith(log) for file in files)]
    return (nodes if len(nodes) > 1 else []) + logs


def analyse(context: Context, directory: Path, left_out: str | None = None) -> Json:
    """The report on the node folders of a directory, except for one of its `omissions`."""
    with TemporaryDirectory(prefix="nacoscope-without-") as copy:
        for file in _server_files(directory):
            if left_out and (file.parts[0] == left_out or file.name.startswith(left_out)):
                continue
            link = Path(copy, file)
            link.parent.mkdir(parents=True, exist_ok=True)
            link.symlink_to(directory / file)
        return tool.report(context, "analyze", copy, "--threads", "1", statuses=(0, 1, 2))


def added_claims(whole: Json, part: Json) -> Iterator[str]:
    """What the report on a part of the logs claims beyond the report on all of them."""
    periods = [(*_period(finding), finding) for finding in whole["findings"]]
    for finding in part["findings"]:
        rule, rank = finding["rule"], RANKS[finding["severity"]]
        is_alarm = rank >= RANKS["warning"] and finding["verdict"] in SURE
        if not is_alarm or rule.startswith(INPUT_RULE_PREFIXES):
            continue
        begin, end = _period(finding)
        if rule == "wrong-listing" and _has_row(whole, finding["subject"], begin, end):
            continue
        near = (one for a, b, one in periods if a - NEAR_MS <= end and begin <= b + NEAR_MS)
        if not any(one["rule"] == rule or RANKS[one["severity"]] >= rank for one in near):
            yield f"{finding['severity']} {rule}, {finding['verdict']}: {finding['title']['en']}"
    kinds = UNDECIDED_KINDS | {problem["kind"] for problem in whole["disturbances"]}
    for problem in part["disturbances"]:
        if problem["verdict"] == "proved" and problem["kind"] not in kinds:
            yield f"{problem['kind']}, proved: {problem['title']['en']}"


def _has_row(whole: Json, subject: Json, begin: float, end: float) -> bool:
    """Whether all logs show the same wrong listing, which a more specific rule may report."""
    periods = (
        _period({"interval": row})
        for row in whole["wrongListings"]
        if row["certain"] and all(row["subject"][key] == subject[key] for key in ("service", "ip"))
    )
    return any(first <= end and begin <= last for first, last in periods)


def _period(finding: Json) -> tuple[float, float]:
    interval = finding["interval"] or {}
    begin, end = interval.get("from"), interval.get("to")
    return epoch_ms(begin) if begin else -inf, epoch_ms(end) if end else inf
