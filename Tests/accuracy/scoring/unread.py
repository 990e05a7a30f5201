"""An answer clears nothing that it has not read, and says what it lacks.

Each case edits or filters the logs of a fixture or a capture, and yields what is wrong with the answers.
"""

import re
import shutil
import subprocess
import sys
from collections.abc import Iterator, Sequence
from datetime import datetime, time
from pathlib import Path

from . import cases, tool, verdicts
from .laws.claims import THREE_LOGS, additions
from .laws.searches import Search, as_grep_prints, read_lines
from .logs import files_under
from .same_answer.editing import read_records, write_records, written_at
from .suite import Context, Options, Result
from .verdicts import Answer, ask


ANY_STATUS, NOT_AN_ERROR = (0, 1, 2), (0, 1)
TABLES = ("sync", "heartbeats")
TIME = r"\b\d\d:\d\d\b"
CONNECTION_CHECKS = "plugin-control-connection.log"
DEAD_NODE = "releases/2.0.3/dead-node"


def _fixture(context: Context, name: str) -> list[Path]:
    return sorted((context.root / "fixtures" / name).glob("node*"))


def _copy(nodes: list[Path], directory: Path) -> None:
    for node in nodes:
        shutil.copytree(node, directory / node.name, copy_function=shutil.copyfile)


def _end_logs(folder: Path, end: time) -> None:
    for file in folder.rglob("*.log"):
        write_records(file, [one for one in read_records(file) if written_at(one).time() < end])


def _sentences(text: str) -> list[str]:
    """Without the rows of tables and charts, which name every node anyway."""
    prose = "\n".join("" if re.search(r"\S {3,}\S", line) else line for line in text.splitlines())
    return [" ".join(one.split()) for one in re.split(r"(?<=\.)\s|\n\n", prose)]


def _incident_count(answer: Answer) -> int:
    count = re.search(r"(\d+) incident", answer.text.partition("\n")[0])
    return int(count[1]) if count else 0


def _judge(
    answer: Answer,
    statuses: tuple[int, ...],
    says: Sequence[str] = (),
    never: Sequence[str] = (),
    in_one_sentence: Sequence[str] = (),
) -> Iterator[str]:
    """The answer has no tick, and one of the statuses."""
    problems = cases.text_problems(answer.text, says, never)
    if answer.has_tick:
        problems.append("has a tick")
    if answer.status not in statuses:
        problems.append(f"exits with {answer.status}")
    if all(cases.text_problems(one, in_one_sentence) for one in _sentences(answer.text)):
        problems.append(f"has no sentence with /{'/ and /'.join(in_one_sentence)}/")
    if problems:
        yield f"{answer.command} {', '.join(problems)}: {' '.join(answer.text.split())[:300]}"


def member_not_read(context: Context, directory: Path) -> Iterator[str]:
    """The node that missed a removal is left out."""
    nodes = _fixture(context, "sync-missing")[:2]
    for command in verdicts.COMMANDS:
        statuses = (2,) if command in TABLES else NOT_AN_ERROR
        answer = ask(context, command, *nodes)
        yield from _judge(answer, statuses, says=[r"10\.77\.0\.3\b"], never=["all nodes applied"])


def node_logs_end_early(context: Context, directory: Path) -> Iterator[str]:
    """The logs of that node end before the changes."""
    _copy(_fixture(context, "sync-missing"), directory)
    _end_logs(directory / "node3", time(6, 21))
    for command in verdicts.COMMANDS:
        statuses = (1, 2) if command in TABLES else NOT_AN_ERROR
        answer = ask(context, command, directory)
        yield from _judge(answer, statuses, in_one_sentence=["node3", r"\blogs?\b", TIME])


def access_log_ends_early(context: Context, directory: Path) -> Iterator[str]:
    """The lost part has the deletion, and the heartbeat that undid it."""
    _copy(_fixture(context, "heartbeat-after-offline-2.3.2"), directory)
    _end_logs(directory / "node2/access", time(7, 4, 50))
    answer = ask(context, "heartbeats", directory)
    yield from _judge(answer, (2,), in_one_sentence=["node2", "access.log", TIME])


def sync_contradicts_analyze(context: Context, directory: Path) -> Iterator[str]:
    """Without its log of pushes, other logs still show that a change did not reach node3."""
    _copy(_fixture(context, "sync-missing"), directory)
    (directory / "node3/naming-push.log").unlink()
    yield from _judge(ask(context, "analyze", directory), NOT_AN_ERROR, in_one_sentence=["node3"])
    yield from _judge(ask(context, "sync", directory), (1, 2), in_one_sentence=["node3"])


def rotated_file_lost(context: Context, directory: Path) -> Iterator[str]:
    _copy(sorted(context.capture("production/2.5.1/healthy").glob("node*")), directory)
    whole = tool.report(context, directory, statuses=ANY_STATUS)
    yield from _lose_rotated_file(context, directory / "node2/naming-server.log", whole)


def rotated_file_lost_in_an_hour(context: Context, directory: Path) -> Iterator[str]:
    """The gap is long enough for instances to come and go in it, and for their records to expire."""
    generator, logs = context.root / "tools/benchmarks/day.py", directory / "logs"
    arguments = ["--corpus", "2.5.1", "--hours", "1", "--generate", str(logs)]
    subprocess.run([sys.executable, "-B", generator, *arguments], check=True, capture_output=True)
    whole = tool.report(context, logs, statuses=ANY_STATUS)
    for log in (*sorted(logs.glob("*/naming-server.log")), logs / "node1" / CONNECTION_CHECKS):
        for problem in _lose_rotated_file(context, log, whole):
            yield f"{log.relative_to(logs)}: {problem}"


def _lose_rotated_file(context: Context, log: Path, whole: tool.Json) -> Iterator[str]:
    """Rotates a log of a healthy cluster three times, loses the second file, and restores the log."""
    records, directory = read_records(log), log.parents[1]
    first, last = written_at(records[0]), written_at(records[-1])
    files = [*(log.with_name(f"{log.name}.{last:%F}.{number}") for number in range(3)), log]
    begins = [first + (last - first) * number / len(files) for number in range(len(files))]
    for file, begin, end in zip(files, begins, [*begins[1:], datetime.max]):
        write_records(file, [one for one in records if begin <= written_at(one) < end])
    files[1].unlink()
    report = tool.report(context, directory, statuses=ANY_STATUS)
    if len(report["incidents"]) > len(whole["incidents"]):
        yield f"{len(report['incidents'])} incidents instead of {len(whole['incidents'])}"
    if any(one["severity"] == "critical" for one in report["incidents"] + report["findings"]):
        yield "something is critical"
    names = [log.parent.name, re.escape(files[1].name)]
    yield from _judge(ask(context, "analyze", directory), NOT_AN_ERROR, in_one_sentence=names)
    for file in files:
        file.unlink(missing_ok=True)
    write_records(log, records)


def since_adds_incidents(context: Context, directory: Path) -> Iterator[str]:
    nodes, since = _fixture(context, "undone-by-peer"), ("--since", "10s")
    whole = tool.report(context, *nodes, statuses=NOT_AN_ERROR)
    yield from additions(whole, tool.report(context, *nodes, *since, statuses=NOT_AN_ERROR))
    before, after = (_incident_count(ask(context, "analyze", *nodes, *one)) for one in ((), since))
    if after > before:
        yield f"the answer counts {after} incidents instead of {before}"


def search_for_an_address(context: Context, directory: Path) -> Iterator[str]:
    """Search results lack most lines, as the logs on a full disk do."""
    logs = read_lines(_fixture(context, "clicked-node-behind"))
    found = as_grep_prints(Search(r"10\.77\.0\.112").results(logs))
    yield from _judge(
        ask(context, "analyze", "-", stdin=found),
        NOT_AN_ERROR,
        says=["search results|filtered"],
        never=["disk"],
        in_one_sentence=["export", f"{TIME}.* {TIME}"],
    )


def three_logs_show_no_end(context: Context, directory: Path) -> Iterator[str]:
    """The Raft port is still closed when the logs end."""
    nodes = _fixture(context, "clicked-node-behind")
    files = [file for node in nodes for file in files_under(node) if file.name.startswith(THREE_LOGS)]
    state = tool.report(context, *files, "--brief", statuses=ANY_STATUS)["state"]
    if state in ("over", "well"):
        yield f"the state is {state}"
    yield from _judge(ask(context, "analyze", *files), ANY_STATUS, says=[r"alipay-jraft\.log"])


def harming_incident_leads(context: Context, directory: Path) -> Iterator[str]:
    """The instance had left ten minutes before node1 fell back to 1.x mode, which goes on."""
    ip = "10.78.35.90"
    question = context.capture(DEAD_NODE), "--about", ip
    report = tool.report(context, *question, statuses=NOT_AN_ERROR)
    owners = {row["incident"] for row in report["wrongListings"] if row["subject"]["ip"] == ip}
    numbers = [one["number"] for one in report["incidents"] if one["id"] in owners]
    leading = tool.report(context, *question, "--brief", statuses=NOT_AN_ERROR)["incident"]
    if leading not in numbers:
        yield f"incident {leading} leads, but the instance was harmed by {numbers}"
    answer = ask(context, "analyze", *question)
    yield from _judge(answer, NOT_AN_ERROR, never=[r"cause: node1 is in 1\.x mode"])


def tables_point_to_the_answer(context: Context, directory: Path) -> Iterator[str]:
    """Each instance was listed wrongly, in a way that the table does not show."""
    for command, ip in ("sync", "10.78.22.182"), ("heartbeats", "10.78.1.111"):
        answer = ask(context, command, context.capture(DEAD_NODE), "--about", ip)
        yield from _judge(answer, ANY_STATUS, says=[r"\banalyze\b"])


def layout_not_declared(context: Context, directory: Path) -> Iterator[str]:
    """Lines with a known message are not read without their times."""
    _copy(_fixture(context, "clicked-node-behind") + sorted((context.root / "fixtures/clicked-node-behind").glob("app-*")), directory)
    for file in [*directory.glob("node*/naming-*.log"), *directory.glob("node*/protocol-*.log")]:
        columns = r"main|\3.\2.\1 \4.\5|\6 |c.a.n.Naming|"
        file.write_text(re.sub(r"(?m)^(\d{4})-(\d\d)-(\d\d) (\S+),(\d{3}) (\w+) ", columns, file.read_text()))
    yield from _judge(ask(context, "analyze", directory), (2,), says=["--layout"], never=["caught up"])


CASES: list[cases.Check] = [
    member_not_read,
    node_logs_end_early,
    access_log_ends_early,
    sync_contradicts_analyze,
    rotated_file_lost,
    rotated_file_lost_in_an_hour,
    since_adds_incidents,
    search_for_an_address,
    three_logs_show_no_end,
    harming_incident_leads,
    tables_point_to_the_answer,
    layout_not_declared,
]


def score(context: Context, options: Options) -> Result:
    return cases.score_checks({case.__name__: case for case in CASES}, context, options)
