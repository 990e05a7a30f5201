"""The cases of the suite. Each is named `VERSION/STATE, what it judges`."""

import json
import tempfile
import time
from collections.abc import Iterator, Mapping
from contextlib import closing
from functools import partial
from pathlib import Path

from .. import archives, cases
from ..api import client, derived, replay
from ..cases import Case, Failure, require, text_problems
from ..suite import Context, Options, Result
from ..tool import Json
from . import recording
from .expected import CALM, STATES, Expected

ARCHIVES = Path("Tests/accuracy/unhealthy")
# A run through nacos:// that finds a difference waits for seconds before it reports it.
THREADS = 4
MEMBER_KEYS = {"node", "address", "version", "seenAs", "role", "term", "instances", "connections"}

JUST_RESTARTED = "large-registry-just-restarted"
# The state, the nodes that do not answer, and the least seconds that it lasts.
RESTART: list[tuple[str, set[int], int]] = [
    ("healthy", set(), 3),
    ("healthy", {3}, 5),
    (JUST_RESTARTED, set(), 5),
    ("healthy", set(), 8),
]
# `follow` lengthens its interval after a slow read.
STEP_DEADLINE_SECONDS = 60


def _json(run: client.Run) -> Json:
    try:
        answer: Json = json.loads(run.stdout)
    except ValueError:
        raise Failure(f"no JSON, and status {run.status}: {run.output[:200]!r}") from None
    return answer


def _judge(
    context: Context, expected: Expected, *sources: str, variables: Mapping[str, str] | None = None
) -> None:
    analyze = partial(client.run, context.tool, *sources, variables=variables)
    has_task = bool(_json(analyze("--format", "json")).get("tasks"))
    text = analyze("--brief").stdout
    problems = text_problems(text, expected.says, expected.never)
    if expected.has_task not in (None, has_task):
        problems.insert(0, "has a task" if has_task else "has no task")
    require(not problems, "; ".join(problems), text)


def _answers(context: Context, state: Path, expected: Expected) -> None:
    with recording.serve(context.root, state) as cluster:
        sources = [recording.source(cluster)]
        if (state.parent.name, state.name) == ("1.4.7", "member-lists-differ"):
            # No answer of node1 or node2 names node3, so only its own address leads to it.
            sources.append(recording.source(cluster, 3))
        _judge(context, expected, *sources, variables=recording.login(cluster))


def _logs(context: Context, directory: Path, expected: Expected) -> None:
    _judge(context, expected, *map(str, sorted(directory.glob("node*"))))


def _status(context: Context, cluster: replay.Cluster, *words: str) -> client.Run:
    source, login = recording.source(cluster), recording.login(cluster)
    return client.run(context.tool, "status", source, *words, variables=login)


def _roles(context: Context, state: Path) -> tuple[int, list[str]]:
    """The exit status of `status`, and the Raft roles of the three nodes."""
    with recording.serve(context.root, state) as cluster:
        run = _status(context, cluster, "--namespace", "prod", "--format", "json")
    members: list[Json] = _json(run).get("members", [])
    require(len(members) == 3, f"has {len(members)} members")
    for member in members:
        missing = sorted(MEMBER_KEYS - member.keys())
        require(not missing, f"a member lacks {', '.join(missing)}", json.dumps(member))
    return run.status, [one["role"] for one in sorted(members, key=lambda one: one["address"])]


def _third_is_outside(context: Context, state: Path) -> None:
    status, roles = _roles(context, state)
    is_only_third = [role == "outside" for role in roles] == [False, False, True]
    require(status == 1 and is_only_third, f"status {status}, and the roles {roles}")


def _one_leader(context: Context, state: Path) -> None:
    _, roles = _roles(context, state)
    require(roles.count("leader") == 1, f"has the roles {roles}")


def _all_instances(context: Context, state: Path) -> None:
    """Nobody created `prod`, so it is missing from the list of namespaces."""
    first = [row for row in recording.load(state) if row["node"] == f"{replay.RECORDED_PREFIX}1"]
    recorded = {
        (service.namespace, service.name, f"{one['ip']}:{one['port']}")
        for service in derived.services(first)
        for one in service.instances
    }
    with recording.serve(context.root, state) as cluster:
        rows = _json(_status(context, cluster, "--all", "--format", "json"))["instances"]
    listed = {(row["namespace"], row["service"], row["address"]) for row in rows}
    require(listed == recorded, f"differs from the recording in {sorted(listed ^ recorded)}")


def _unlisted_namespace(context: Context, state: Path) -> None:
    """3.x has no request that names `prod`. Only the number of services shows that it exists."""
    with recording.serve(context.root, state) as cluster:
        run = _status(context, cluster)
        _judge(context, CALM, recording.source(cluster), variables=recording.login(cluster))
    require(run.status == 2, f"status {run.status}, not 2", run.output)
    require(not text_problems(run.output, ["namespace"]), "lacks /namespace/", run.output)


def _wait_for_reads(follow: client.Follower, cluster: replay.Cluster, seconds: int) -> None:
    """Waits that long, and until a whole read lies within this state: until a second one begins."""
    end, earlier = time.monotonic() + seconds, len(cluster.requests)

    def is_over() -> bool:
        targets = [request.target for request in cluster.requests[earlier:] if request.node == 1]
        reads = sum("catalog/services?" in one and "namespaceId=test" in one for one in targets)
        return reads >= 2 and time.monotonic() > end

    is_read = follow.wait_until(is_over, STEP_DEADLINE_SECONDS)
    require(is_read, f"did not read the state {cluster.state} twice", follow.output)


def _restart(context: Context, state: Path) -> None:
    """Members briefly lack Raft data during an ordinary restart, which must raise no alarm."""
    # The peers keep their small registry, because reading 12 MB would lengthen the interval.
    restarted = [
        row
        for row in recording.load(state.with_name(JUST_RESTARTED))
        if row["node"].endswith(".3") or "/core/cluster/" in row["path"]
    ]
    with recording.serve(context.root, state) as cluster:
        cluster.add_state(JUST_RESTARTED, restarted + recording.load(state))
        words = recording.source(cluster), "--interval", "1s"
        with closing(client.Follower(context.tool, *words)) as follow:
            for name, stopped, seconds in RESTART:
                cluster.state, cluster.stopped = name, stopped
                _wait_for_reads(follow, cluster, seconds)
            follow.interrupt()
            lines = [line for line in follow.output.splitlines() if "raft" in line.lower()]
    require(not lines, "speaks of Raft", " ".join(lines))


def _cases(context: Context, state: Path) -> Iterator[tuple[str, Case]]:
    answers, logs, logs_after_offline = STATES[state.name]
    version = state.parent.name
    if (version, state.name) == ("2.5.1", "healthy"):
        yield "follow during a restart", partial(_restart, context, state)
    if answers:
        yield "answers", partial(_answers, context, state, answers)
    if logs:
        yield "logs", partial(_logs, context, state, logs)
    if logs_after_offline and (state / "after").is_dir():
        yield "logs after an offline", partial(_logs, context, state / "after", logs_after_offline)
    if state.name == "member-put-back":
        yield "members", partial(_third_is_outside, context, state)
    if state.name == "healthy":
        yield "members", partial(_one_leader, context, state)
        check = _unlisted_namespace if version.startswith("3.") else _all_instances
        yield "namespaces", partial(check, context, state)


def score(context: Context, options: Options) -> Result:
    with tempfile.TemporaryDirectory(prefix="nacoscope-unhealthy-") as directory:
        for archive in (context.root / ARCHIVES).glob("*.tar.xz"):
            archives.extract_all(archive, Path(directory))
        named = {
            f"{state.parent.name}/{state.name}, {name}": case
            for state in sorted(Path(directory).glob("*/*"))
            for name, case in _cases(context, state)
        }
        return cases.score(named, options, THREADS)
