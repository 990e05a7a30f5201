"""`follow` gives no all-clear for what it has not read: after a restart, and while lines are late."""

import json
import re
import subprocess
from collections.abc import Iterator
from datetime import datetime, timedelta
from functools import partial
from pathlib import Path

from . import cases, prolonged, tool
from .logs import files_under, is_access_log
from .messages import SteppedFollower
from .replay import Record, prepare
from .suite import Context, Options, Result
from .truth.capture import Capture

UNKNOWN = r"the task \S+ was open at .* and may still be"
ALL_CLEAR = "All clear"
STEP_SECONDS = 15
COMES_BACK = "production/2.2.3/comes-back"
NEW_POD_REGISTERED = datetime.fromisoformat("2026-12-30T15:24:17.500+08:00")
# The cases mostly wait.
THREADS = 4


def score(context: Context, options: Options) -> Result:
    """Options: `only`."""
    checks: dict[str, cases.Check] = {
        "a task outlives deleted logs, until its instance is removed": _outlives_cleanup,
        "a task outlives --since": _outlives_since,
        "a task whose lines remain ends once": _ends_with_all_lines,
        "a closed port outlives its first lines": _port_stays_closed,
        "a registration that is not yet listed": _no_alarm_before_list,
        "late lines invent nothing": partial(_lagging_node, COMES_BACK, "node2", "15:21:30", 150),
        "late lines end nothing": partial(_lagging_node, "production/2.5.1/clicked-node-behind", "node3", "14:46:45", 105),
    }
    return cases.score({name: partial(cases.run, context, check) for name, check in checks.items()}, options, THREADS)


def _follow(context: Context, folder: Path, *words: str | Path) -> subprocess.CompletedProcess[bytes]:
    state = ("--state", folder / "state", "-o", folder / "metrics.prom")
    return tool.run(context, "follow", folder / "logs", *state, "--until-idle", "0", "--lang", "en", *words, statuses=(0, 1, 2))


def _announce(context: Context, folder: Path, fixture: str, *words: str) -> Path:
    logs = prolonged.copy_fixture(context.root, fixture, folder / "logs")
    first = _follow(context, folder, *words).stdout.decode()
    cases.require("CRITICAL" in first, "the first run announces nothing", first)
    return logs


def _is_not_cleared(context: Context, folder: Path, *words: str, says: tuple[str, ...] = ()) -> Iterator[str]:
    done = _follow(context, folder, *words)
    yield from cases.text_problems((done.stdout + done.stderr).decode(), says, never=[ALL_CLEAR, "healed", "taken back"])
    if done.returncode == 0:
        yield "exit status 0"
    if not re.search(r"^nacoscope_(open|troubles) [1-9]", (folder / "metrics.prom").read_text(), re.M):
        yield "the metrics have neither a task nor a trouble"


def _is_cleared_once(context: Context, folder: Path) -> Iterator[str]:
    done = _follow(context, folder, "--ignore-healed")
    yield from cases.text_problems((done.stdout + done.stderr).decode(), [ALL_CLEAR], never=[UNKNOWN])
    if done.returncode != 0:
        yield f"exit status {done.returncode} after the end"
    yield from cases.text_problems(_follow(context, folder).stdout.decode(), [], never=[ALL_CLEAR])


def _remove_instance(context: Context, folder: Path, hours: int) -> None:
    """Appends the fixture's deletion once more. This time the provider has stopped."""
    original = prolonged.copy_fixture(context.root, prolonged.RETURNED_FIXTURE, folder / "original")
    for file in original.rglob("*.log"):
        deletion = [text for at, text in prolonged.records(file) if "07:04:58" <= f"{at:%T}" < "07:05:00"]
        rest = [text for at, text in prolonged.records(file) if f"{at:%T}" >= "07:05:05" and "10.0.1.21" not in text]
        target = folder / "logs" / file.relative_to(original)
        with (max(files_under(target.parent)) if is_access_log(file) else target).open("a") as log:
            log.write(prolonged.shift("".join(deletion + rest), timedelta(hours=hours, seconds=22)))


def _outlives_cleanup(context: Context, folder: Path) -> Iterator[str]:
    logs = _announce(context, folder, prolonged.RETURNED_FIXTURE)
    prolonged.keep_beating(logs, 1)
    for file in list(logs.rglob("access_log.*-07.log")):
        file.unlink()
    for _ in range(2):
        yield from _is_not_cleared(context, folder, says=(f"{prolonged.RETURNED_INSTANCE} .*{UNKNOWN}",))
    _remove_instance(context, folder, hours=1)
    yield from _is_cleared_once(context, folder)


def _outlives_since(context: Context, folder: Path) -> Iterator[str]:
    prolonged.keep_beating(_announce(context, folder, prolonged.RETURNED_FIXTURE, "--since", "15m"), 2)
    yield from _is_not_cleared(context, folder, "--since", "15m")


def _ends_with_all_lines(context: Context, folder: Path) -> Iterator[str]:
    prolonged.keep_beating(_announce(context, folder, prolonged.RETURNED_FIXTURE), 1)
    _remove_instance(context, folder, hours=1)
    yield from _is_cleared_once(context, folder)


def _port_stays_closed(context: Context, folder: Path) -> Iterator[str]:
    logs = _announce(context, folder, "clicked-node-behind")
    prolonged.repeat(logs, "05:04:35", "05:05:05", 0.2)
    for file in logs.rglob("*.log"):
        prolonged.remove(file, "00", "05:10:00")
    yield from _is_not_cleared(context, folder)


def _no_alarm_before_list(context: Context, folder: Path) -> Iterator[str]:
    """A report can fall between a new pod's registration and its first list, long after its offline state expired."""
    for one in prepare(Capture(context.capture(COMES_BACK)), folder):
        if one.seconds < NEW_POD_REGISTERED.timestamp():
            with one.file.open("ab") as log:
                log.write(one.text)
    findings = tool.report(context, folder, statuses=(1,))["findings"]
    yield from (one["title"]["en"] for one in findings if one["rule"] == "offline-record-expired")


def _lagging_node(name: str, node: str, since: str, seconds: int, context: Context, folder: Path) -> Iterator[str]:
    """The files of `node` stop at a time of day, and catch up after so many seconds."""
    capture = Capture(context.capture(name))
    records = prepare(capture, folder)
    begin = next(one.seconds for one in records if re.match(rb"\S+ " + since[:7].encode(), one.text) and one.text[11:19].decode() >= since)
    end = begin + seconds

    def due(first: float, last: float, is_late: bool) -> list[Record]:
        return [one for one in records if first <= one.seconds < last and (node in one.file.parts) == is_late]

    for one in records:
        if one.seconds < begin:
            with one.file.open("ab") as log:
                log.write(one.text)
    follower = SteppedFollower(context, folder, extra=("-o", str(folder / "live.json")))
    try:
        follower.await_report(int(begin) - STEP_SECONDS)
        follower.new_lines()
        for moment in range(0, seconds, STEP_SECONDS):
            follower.feed(due(begin + moment, begin + moment + STEP_SECONDS, is_late=False))
        meanwhile = follower.new_lines()
        follower.feed(due(begin, end, is_late=True))
        follower.feed(one for one in records if one.seconds >= end)
        follower.finish()
    finally:
        follower.kill()
    nodes = [f"{one.name}={one}" for one in sorted(folder.glob("node*"))]
    batch, live = tool.report(context, *nodes, statuses=(0, 1)), json.loads((folder / "live.json").read_bytes())
    yield from cases.text_problems(meanwhile, [], never=[ALL_CLEAR, r"(CRITICAL|WARNING) +(healed|taken back)"])
    true_rules = {one["rule"] for one in batch["findings"]} | {one["kind"] for one in batch["disturbances"]}
    alarms = re.findall(r"(?:CRITICAL|WARNING) [^[]*\[([\w-]+),", meanwhile)
    yield from (f"an alarm of the rule {rule}" for rule in alarms if rule not in true_rules)
    for key in "findings", "disturbances", "incidents":
        if [one["id"] for one in live[key]] != [one["id"] for one in batch[key]]:
            yield f"the final report has other {key} than analyze"
