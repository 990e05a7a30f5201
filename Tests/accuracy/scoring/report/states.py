"""Checks which instances the report says were listed: at the end (`open`), and in `timelines`."""

from ..tally import Tally
from ..tool import Json
from ..truth.cluster import Truth
from .expectations import FOREVER
from .reader import Report, address

# A service and an instance, or None for the service as a whole.
Subject = tuple[str, str | None]
# From, to, and whether the instance was listed.
Span = tuple[int, int, bool]


def check_open(tally: Tally, truth: Truth, report: Report) -> None:
    real = truth.left_open()
    reported = {_subject(one, real): one.get("certain", True) for one in report.entries("open")}
    for service, instance in real:
        problem = f"not reported: {service} {instance or 'has no instance'}"
        tally.check("open", (service, instance) in reported, problem)
    for subject, is_certain in reported.items():
        if is_certain and subject not in real:
            problem = f"is not open: {subject[0]} {subject[1]}"
            tally.check("open-wrong", not _is_contradicted(truth, subject), problem)


def _subject(entry: Json, real: list[Subject]) -> Subject:
    """Where the logs give no port or no address, an entry stands for a matching instance."""
    subject = entry.get("subject") or {}
    service, ip = subject.get("service", ""), subject.get("ip")
    if address(entry) or "empty" in entry.get("kind", "empty"):
        return service, address(entry)
    for real_service, instance in real:
        if real_service == service and instance and (not ip or instance.startswith(f"{ip}:")):
            return service, instance
    return service, None


def _is_contradicted(truth: Truth, subject: Subject) -> bool:
    """Whether no node lists the instance at the end, or the service is empty on no node."""
    service, instance = subject
    if instance is not None:
        return not truth.is_listed_anywhere(service, instance, truth.end)
    instances = {one for _, its_service, one in truth.changes if its_service == service}
    return all(
        any(truth.is_listed(node, service, one, truth.end) for one in instances)
        for node in truth.running_nodes(truth.end)
    )


def check_timelines(tally: Tally, truth: Truth, report: Report) -> None:
    reported = _read_timelines(report)
    removed = {(one.service, one.instance) for one in truth.operations if one.is_removal}
    for service, instance in sorted(removed):
        for node in truth.nodes:
            spans = reported.get((node, service, instance), [])
            # No line has the port of a gRPC client, and logs without the registration often lack it too.
            ip = instance.split(":")[0]
            at_host = {one for _, its, one in truth.changes if its == service and one.startswith(f"{ip}:")}
            if not spans and (truth.begins_late or len(at_host) == 1):
                spans = reported.get((node, service, ip), [])
            seconds = _judged_seconds(truth, node, service, instance)
            drawn = right = 0
            for time in seconds:
                claim = next((is_listed for a, b, is_listed in spans if a <= time < b), None)
                if claim is not None:
                    drawn += 1
                    right += claim == truth.is_listed(node, service, instance, time)
            tally.add("drawn", drawn, len(seconds))
            problem = f"wrong for {drawn - right} s: {service} {instance} on {node}"
            tally.add("drawn-right", right, drawn, problem)


def _read_timelines(report: Report) -> dict[tuple[str, str, str], list[Span]]:
    timelines: dict[tuple[str, str, str], list[Span]] = {}
    for timeline in report.entries("timelines"):
        service = timeline["subject"]["service"]
        instance = address(timeline) or timeline["subject"].get("ip")
        for node, entries in timeline["nodes"].items():
            spans = timelines[node, service, instance] = []
            for entry in entries:
                if entry["state"] in ("shown", "hidden"):
                    begin, end = report.span(entry)
                    spans.append((begin or 0, end or FOREVER, entry["state"] == "shown"))
    return timelines


def _judged_seconds(truth: Truth, node: str, service: str, instance: str) -> list[int]:
    """Every second, except next to a change and while the node could not answer."""
    skipped = [(c.earliest - 1500, c.seen + 1500) for c in truth.history(node, service, instance)]
    skipped += [
        (fault.begin - 2000, fault.end + 2000)
        for fault in truth.faults
        if fault.kind in ("kill", "pause") and node in fault.nodes
    ]
    seconds = list(range(truth.start, truth.end, 1000))
    for begin, end in skipped:
        seconds = [time for time in seconds if not begin <= time <= end]
    return seconds
