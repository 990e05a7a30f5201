"""Replays what the members of the `releases` captures answered during their episodes."""

import json
import lzma
from collections.abc import Iterator
from contextlib import closing, contextmanager
from functools import partial

from .. import cases
from ..api import client, derived, replay
from ..api.server import Network
from ..cases import require, text_problems
from ..suite import Context, Options, Result
from ..tool import Json
from ..unhealthy.recording import login, single_services, source

# The only recording with the connections of each member.
WITH_CONNECTIONS = "2.2.1-host-dies.jsonl.xz"
DEADLINE_SECONDS = 120
THREADS = 4
FAULTS = {
    "1.4.0/dead-node/node_dies": ["stays responsible", "13 services", r"#4510, fixed in 1\.4\.1"],
    "2.0.3/dead-node/node_dies": ["arrive late", r"#8099, fixed in 2\.1\.1", r"cluster\.conf"],
    "2.0.3/repairs/node_loses_data": [r"is in 1\.x mode", "doubleWriteEnabled"],
    WITH_CONNECTIONS: ["8 clients are probably dead", r"#10773, fixed in 2\.3\.0"],
}


def _rows(context: Context, name: str) -> list[Json]:
    if name == WITH_CONNECTIONS:
        data = lzma.decompress((context.root / replay.RECORDINGS / name).read_bytes())
    else:
        capture, episode = name.rsplit("/", 1)
        data = (context.capture(f"releases/{capture}") / f"answers/{episode}.jsonl").read_bytes()
    return [json.loads(line) for line in data.splitlines()]


@contextmanager
def _serve(context: Context, name: str, refused: str = "") -> Iterator[replay.Cluster]:
    """The cluster answers the path `refused` with 403."""
    rows = [row | {"status": 403} if row["path"] == refused else row for row in _rows(context, name)]
    with closing(Network()) as network:
        cluster = replay.Cluster(network, context.root, "1.4.7" if name < "2" else "2.2.3")
        cluster.add_state(name, [*rows, *single_services(rows)])
        cluster.enter(name)
        yield cluster


def _run(context: Context, cluster: replay.Cluster, command: str) -> client.Run:
    return client.run(context.tool, command, source(cluster, 2), variables=login(cluster))


def _require(output: str, says: list[str], never: list[str]) -> None:
    problems = text_problems(output, says, never)
    require(not problems, "; ".join(problems), output)


def _status(context: Context, name: str) -> None:
    with _serve(context, name) as cluster:
        run = _run(context, cluster, "status")
    require(run.status != 0, "status 0", run.output)
    _require(run.output, FAULTS[name], ["✓", "maxinbound"])
    has_asked = any(derived.CONNECTIONS in request.target for request in cluster.requests)
    require(has_asked == (name == WITH_CONNECTIONS), f"asked for connections: {has_asked}")


def _follow(context: Context, name: str) -> None:
    with _serve(context, name) as cluster:
        follow = client.Follower(context.tool, source(cluster, 2), variables=login(cluster))
        with closing(follow):
            follow.wait_until(lambda: not text_problems(follow.output, FAULTS[name]), DEADLINE_SECONDS)
            _require(follow.output, FAULTS[name], [])


def _repaired(context: Context) -> None:
    """The member still says that it is not ready, but double writing has ended."""
    with _serve(context, "2.0.3/repairs/dead_node_removed") as cluster:
        _require(_run(context, cluster, "status").output, [r"2\.0\.3"], [r"1\.x mode"])


def _refused(context: Context) -> None:
    """The warning about the version is all that remains, and is no task."""
    with _serve(context, WITH_CONNECTIONS, refused=derived.CONNECTIONS) as cluster:
        run = _run(context, cluster, "status")
    require(run.status == 0, f"status {run.status}", run.output)
    warning = r"#10975.*#11701.*#10056.*#10773.*Upgrade to 2\.3\.1.*quick reconnect"
    _require(run.output, ["connections of .* could not be read", warning], ["#11890", "#15857"])


def score(context: Context, options: Options) -> Result:
    named: dict[str, cases.Case] = {
        f"{name}, {command}": partial(check, context, name)
        for command, check in (("follow", _follow), ("status", _status))
        for name in FAULTS
    }
    named["1.x mode after its repair"] = partial(_repaired, context)
    named["connections are refused"] = partial(_refused, context)
    return cases.score(named, options, THREADS)
