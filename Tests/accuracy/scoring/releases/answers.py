"""Replays what the members of the `releases` captures answered during their episodes."""

import json
import lzma
from collections.abc import Callable, Iterator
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
    "1.4.0/dead-node/node_dies": ["13 services cannot register", r"#4364, fixed in 1\.4\.1"],
    "2.0.3/dead-node/node_dies": ["arrive late", r"#8099, fixed in 2\.1\.1", r"cluster\.conf"],
    "2.0.3/repairs/node_loses_data": [r"is in 1\.x mode", "doubleWriteEnabled"],
    WITH_CONNECTIONS: ["keeps listing the instances of 8 probably dead clients", r"#10773, fixed in 2\.3\.0"],
}


def _rows(context: Context, name: str) -> list[Json]:
    if name == WITH_CONNECTIONS:
        data = lzma.decompress((context.root / replay.RECORDINGS / name).read_bytes())
    else:
        capture, episode = name.rsplit("/", 1)
        data = (context.capture(f"releases/{capture}") / f"answers/{episode}.jsonl").read_bytes()
    return [json.loads(line) for line in data.splitlines()]


@contextmanager
def _serve(
    context: Context, name: str, refused: str = "", edit: Callable[[Json], Json] | None = None
) -> Iterator[replay.Cluster]:
    """The cluster answers the path `refused` with 403. `edit` changes each list of connections."""
    rows = _rows(context, name)
    for row in rows:
        if edit and row["path"] == derived.CONNECTIONS:
            row["body"] = json.dumps(edit(json.loads(row["body"])))
    if refused:
        refusal = {"method": "GET", "path": refused, "query": {}, "status": 403, "body": ""}
        rows = [refusal | {"node": node} for node in sorted({row["node"] for row in rows})] + rows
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
    warning = r"#10975.*#11890.*#11701.*#10056.*#10773.*#15857.*Upgrade to 2\.5\.5.*#11890 is fixed only from 3\.3\.0"
    _require(run.output, ["connections of .* could not be read", warning], ["#8099", r"Upgrade to 2\.3"])


def _behind_bridge(connections: Json) -> Json:
    """Every client reports the same address, as containers on different hosts do."""
    for one in connections.values():
        if not one["metaInfo"]["clusterSource"]:
            one["metaInfo"]["clientIp"] = "172.17.0.2"
    return connections


def _reconnected(connections: Json) -> Json:
    """Every client also has a new, active connection, over which it has registered again."""
    now = max(one["metaInfo"]["lastActiveTime"] for one in connections.values())
    return connections | {
        f"{now}_{name.split('_')[1]}_50001": {"metaInfo": one["metaInfo"] | {"lastActiveTime": now}}
        for name, one in connections.items()
    }


def _silent_connections(
    context: Context, edit: Callable[[Json], Json] | None, refused: str, says: str | None
) -> None:
    with _serve(context, WITH_CONNECTIONS, refused, edit) as cluster:
        run = _run(context, cluster, "status")
    require((run.status == 0) == (says is None), f"status {run.status}", run.output)
    _require(run.output, [says] if says else [], ["✓"] if says else ["probably dead"])


def score(context: Context, options: Options) -> Result:
    named: dict[str, cases.Case] = {
        f"{name}, {command}": partial(check, context, name)
        for command, check in (("follow", _follow), ("status", _status))
        for name in FAULTS
    }
    named["1.x mode after its repair"] = partial(_repaired, context)
    named["connections are refused"] = partial(_refused, context)
    dead_instance = r"10\.78\.\S+ is probably dead, but is listed"
    for name, (edit, refused, says) in {
        "behind a bridge": (_behind_bridge, "", dead_instance),
        "behind a bridge, unnamed": (_behind_bridge, derived.PUBLISHED, r"probably dead.*172\.17\.0\.2"),
        "known by their hosts": (None, derived.PUBLISHED, dead_instance),
        "replaced by active ones": (_reconnected, "", None),
    }.items():
        named[f"silent connections {name}"] = partial(_silent_connections, context, edit, refused, says)
    return cases.score(named, options, THREADS)
