"""Checks the answers on collections from a real Kubernetes against what its nodes answered.

Tests/accuracy/kubernetes/README.md describes the recording.
"""

import re
import tempfile
from collections.abc import Iterator
from dataclasses import dataclass
from datetime import datetime, timedelta, timezone
from functools import partial
from itertools import dropwhile
from pathlib import Path

from . import archives, cases, tool
from .cases import require
from .logs import epoch_ms, files_under, read_log, write_unless_empty
from .suite import Context, Options, Result
from .tool import Json

DATA = Path("Tests/accuracy/kubernetes")
COLLECTIONS = ("before-rollout", "after-rollout", "after-delete-and-kill")
ZONE = timezone(timedelta(hours=8))
# The poller waited for slow nodes, and peers need some seconds to miss a node.
TOLERANCE_MS = 10_000
# A shorter time without an answer was a slow node.
OUTAGE_MS = 60_000


def _moment(time: str) -> int:
    return epoch_ms(f"2027-01-01T{time}+00:00")


@dataclass(frozen=True)
class Answer:
    """What a node answered from `start` to `end`. `hosts` is None if it did not answer."""

    start: int
    end: int
    hosts: frozenset[str] | None


def _read_truth(path: Path) -> dict[str, list[Answer]]:
    changes: dict[str, list[tuple[int, frozenset[str] | None]]] = {}
    for time, node, text in re.findall(r"(?m)^(\S+) (nacos-\d) lists (.*)", path.read_text()):
        listed = frozenset(f"10.200.0.{host}" for host in re.findall(r"[=,](\d+)", text))
        hosts = None if text.startswith("no ") else listed
        own = changes.setdefault(node, [])
        if not own or own[-1][1] != hosts:
            own.append((_moment(time), hosts))
    last = _moment("23:59:59")
    return {
        node: [
            Answer(start, end, hosts)
            for (start, hosts), (end, _) in zip(own, [*own[1:], (last, None)], strict=True)
        ]
        for node, own in changes.items()
    }


def _is_outage(answer: Answer) -> bool:
    return answer.hosts is None and answer.end - answer.start >= OUTAGE_MS


class Recording:
    def __init__(self, context: Context, directory: Path):
        self._context, self._directory = context, directory
        archives.extract_all(context.root / DATA / "collections.tar.xz", directory)
        self._truth = _read_truth(context.root / DATA / "truth.txt")
        self._reports = {
            name: tool.report(context, directory / name, statuses=(0, 1, 2)) for name in COLLECTIONS
        }

    def _answer(self, name: str, statuses: tuple[int, ...]) -> str:
        arguments = ("--brief", "--lang", "en")
        done = tool.run(self._context, self._directory / name, *arguments, statuses=statuses)
        return done.stdout.decode()

    def _expect(self, text: str, says: list[str], never: list[str]) -> None:
        problems = cases.text_problems(text, says, never)
        require(not problems, ", ".join(problems), text)

    def _contradictions(self, report: Json) -> Iterator[str]:
        begin, end = (epoch_ms(report["span"][key]) for key in ("from", "to"))
        for timeline in report["timelines"]:
            host = timeline["subject"]["ip"]
            for node, periods in timeline["nodes"].items():
                # A timeline is about one registration, and says nothing of an earlier one.
                own = dropwhile(lambda one: one["state"] != "shown", periods)
                for period in (one for one in own if one["state"] != "unknown"):
                    start = epoch_ms(period["from"]) if period["from"] else begin
                    stop = epoch_ms(period["to"]) if period["to"] else end
                    for answer in self._truth[node]:
                        overlap = min(stop, answer.end) - max(start, answer.start)
                        is_known = answer.hosts is not None or _is_outage(answer)
                        is_wrong = (period["state"] == "shown") != (host in (answer.hosts or ()))
                        if overlap > TOLERANCE_MS and is_known and is_wrong:
                            yield f"{host} is {period['state']} on {node} from {period['from']}"

    def listings(self, name: str) -> None:
        """Each state of an instance is the one that the node answered. A stopped node lists nothing."""
        require(bool(self._reports[name]["timelines"]), "no instance is drawn")
        wrong = list(self._contradictions(self._reports[name]))
        require(not wrong, "; ".join(wrong))

    def outages(self, name: str) -> None:
        """Each outage in the time of the logs is reported, and lasts until the node answered again."""
        report = self._reports[name]
        begin, end = (epoch_ms(report["span"][key]) for key in ("from", "to"))
        downs = [one for one in report["disturbances"] if one["kind"] == "down"]
        for node, answers in self._truth.items():
            own = [(epoch_ms(d["interval"]["to"]), d["over"]) for d in downs if d["nodes"] == [node]]
            real = [a for a in answers if _is_outage(a) and a.end > begin and a.start < end]
            # The first collection has two starts in a row, with a moment of service between them.
            last = real[-1]
            is_found = any(
                abs(to - last.end) <= TOLERANCE_MS if is_over else last.end > end
                for to, is_over in own
            )
            require(is_found, f"{node} answered again at {last.end}, but its outages end at {own}")

    def understood(self) -> None:
        for name, report in self._reports.items():
            skipped = [one for one in report["skipped"] if "manifest.json" not in str(one)]
            require(not report["unmatched"], f"{name} has unknown lines", str(report["unmatched"]))
            require(not skipped, f"{name} has skipped files", str(skipped))

    def failed_hook(self) -> None:
        says = [r"Still online: 10\.200\.0\.18", "/v3/admin/", "3 nodes were killed for lack of memory"]
        self._expect(self._answer("before-rollout", (1,)), says, ["/v1/"])

    def rollout(self) -> None:
        incidents = self._reports["after-rollout"]["incidents"]
        require([one["severity"] for one in incidents] == ["notice"], "not one notice")
        says = ["Nothing to do now", "Rolling restart: 3 of 3"]
        self._expect(self._answer("after-rollout", (0,)), says, ["start nacos-", "what deleted"])

    def second_connection(self) -> None:
        says = [r"10\.200\.0\.24", "Cause: nacos-0 was down", "nacos-1 was killed"]
        never = ["start nacos-", "applied the change", "(Raise the memory limit.*){2}"]
        self._expect(self._answer("after-delete-and-kill", (1, 2)), says, never)

    def stale_instance(self) -> None:
        """With the logs as they were while only nacos-2 listed the instance, that is a task."""
        moment = datetime.fromtimestamp(_moment("10:21:34") / 1000, ZONE)
        source, target = self._directory / "after-delete-and-kill", self._directory / "cut"
        for file in files_under(source):
            if file.name == "cluster.conf":
                write_unless_empty(target / file.relative_to(source), file.read_bytes())
            elif file.parent.name == "logs" and "gc" not in file.name:
                write_unless_empty(target / file.relative_to(source), read_log(file).until(moment))
        tasks = tool.report(self._context, target, statuses=(1,))["tasks"]
        nodes = [one["nodes"] for one in tasks if one["subject"]["ip"] == "10.200.0.24"]
        require(nodes == [["nacos-2"]], f"the tasks about 10.200.0.24 name {nodes}")


def score(context: Context, options: Options) -> Result:
    with tempfile.TemporaryDirectory(prefix="nacoscope-kubernetes-") as directory:
        recording = Recording(context, Path(directory))
        checks: dict[str, cases.Case] = {
            "understood": recording.understood,
            "failed-hook": recording.failed_hook,
            "rollout": recording.rollout,
            "second-connection": recording.second_connection,
            "stale-instance": recording.stale_instance,
        }
        for name in COLLECTIONS:
            checks[f"outages/{name}"] = partial(recording.outages, name)
        # No instance is removed in the time of the second collection.
        for name in (COLLECTIONS[0], COLLECTIONS[2]):
            checks[f"listings/{name}"] = partial(recording.listings, name)
        return cases.score(checks, options, context.jobs)
