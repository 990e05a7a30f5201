"""Checks that the first lines cited for a cause are a failure of that kind on those nodes."""

import re
from pathlib import Path

from . import tool
from .suite import Context, Options, Result
from .tally import Tally, over_captures
from .tool import Json
from .truth.capture import Capture

# A report shows this many lines beside a cause.
SHOWN_COUNT = 3
_REQUEST = r"failed to report|unhealthy|[Ss]ync data.* failed|DISTRO-FAILED|result: false"
_FAILURES = {
    "raft-port": r"(?:WARN|ERROR) .*(?:PreVote to|[Ff]ail to (?:issue RPC|connect)|channel init failed)",
    "heap-full": r"Full GC|Pause Full|OutOfMemoryError",
    "out-of-files": "Too many open files",
    "disk-full": "No space left",
    "database": "JDBC|Communications link failure|HikariPool",
    "name-lookup": "UnknownHostException|Unable to resolve|Failed to resolve",
    "clients-cut": "Out dated connection|disconnect",
    "member-list": "serverlist|not in conf",
    "identity": "identity not matched|[Ii]nvalid server identity|403",
    "old-mode": "upgrade check result false",
} | dict.fromkeys(
    ("cut", "split", "link", "all-links", "one-way", "lossy", "slow-link", "repeated-cuts", "sync-port"), _REQUEST
)
# These show only in the lines around a silence.
_SILENCES = {"restart", "pause", "host", "long-collection", "cpu", "lost-log", "majority-lost"}
_LOOK_ALIKE_EXCLUDED = {"raft-port", "one-way"}


def score(context: Context, options: Options) -> Result:
    """Options: `captures`."""
    total = over_captures(context, options, _score_capture)
    result = total.result(("failure", "contrast"))
    result.figures["causes"] = total.checked["failure"]
    return result


def _score_capture(context: Context, options: Options, directory: Path) -> Tally:
    tally = Tally()
    report = tool.cached_report(context, *Capture(directory).sources(servers_only=True), statuses=(0, 1, 2))
    hosts = {member["node"]: (member.get("address") or "?").partition(":")[0] for member in report["members"]}
    for problem in report["disturbances"]:
        cause = problem.get("cause")
        if not cause or problem["verdict"] == "possible":
            continue
        lines = [report["evidence"][key] for key in problem["evidence"][:SHOWN_COUNT]]
        own = [line for line in lines if _is_about(line, problem["nodes"], hosts)]
        name = f"{cause} of {problem['nodes']}: {[line['text'][:160] for line in lines]}"
        tally.check("failure", any(cause in _SILENCES or re.search(_FAILURES[cause], one["text"]) for one in own), name)
        if cause in _LOOK_ALIKE_EXCLUDED:
            tally.check("contrast", any("result: true" in one["text"] for one in own), name)
    return tally


def _is_about(line: Json, nodes: list[str], hosts: dict[str, str]) -> bool:
    return line["node"] in nodes or any(f"{hosts.get(node, '?')}:" in line["text"] for node in nodes)
