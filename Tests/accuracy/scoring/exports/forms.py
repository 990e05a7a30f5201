"""Imitations of what each log platform exports."""

import csv
import io
import json
from collections import defaultdict
from collections.abc import Callable, Iterable
from datetime import UTC
from pathlib import Path
from random import Random
from typing import Any

from ..tool import Json
from .records import Record

PAGE_SIZE = 5_000


def json_lines(values: Iterable[Any]) -> str:
    return "".join(json.dumps(value, ensure_ascii=False) + "\n" for value in values)


def table(rows: Iterable[Json]) -> str:
    rows, text = list(rows), io.StringIO()
    writer = csv.DictWriter(text, list(rows[0]))
    writer.writeheader()
    writer.writerows(rows)
    return text.getvalue()


def shuffled(records: Iterable[Record]) -> list[Record]:
    records = list(records)
    Random(158).shuffle(records)
    return records


def by_shard(records: list[Record]) -> list[Record]:
    """A scroll without `sort` returns one shard after the other."""
    chance = Random(1)
    return sorted(records, key=lambda _: chance.randrange(3))


def single_lines(records: list[Record]) -> list[Record]:
    return [line for record in records for line in record.lines()]


def filebeat(record: Record) -> Json:
    log = {"offset": record.offset, "file": {"path": record.path}}
    return {"@timestamp": record.utc, "log": log, "message": record.text, "host": {"name": record.node}}


def grok(record: Record) -> Json:
    return filebeat(record) | {"message": record.message} | ({"level": record.level} if record.level else {})


def pod_on_one_host(record: Record) -> Json:
    pod = {"namespace": "registry", "pod": {"name": record.node}, "container": {"name": "nacos"}}
    return filebeat(record) | {"host": {"name": "worker-7"}, "kubernetes": pod}


def container_on_each_host(record: Record) -> Json:
    return filebeat(record) | {"container": {"name": "nacos"}}


def directory_on_one_host(record: Record) -> Json:
    path = f"/opt/{record.node}/logs/{Path(record.path).name}"
    return {"timestamp": record.utc, "file": path, "host": "worker-7", "message": record.text}


def hit(record: Record) -> Json:
    return {"_index": "filebeat-8", "_id": f"{record.node}{record.nanoseconds}x{record.offset}", "_score": None, "_source": filebeat(record)}


def search_response(records: Iterable[Record], total: int, relation: str = "eq", failed_shards: int = 0) -> str:
    hits = {"total": {"value": total, "relation": relation}, "max_score": None, "hits": list(map(hit, records))}
    shards = {"total": 3, "successful": 3 - failed_shards, "failed": failed_shards}
    return json.dumps({"took": 12, "timed_out": False, "_shards": shards, "hits": hits}, indent=2)


def scroll_pages(records: list[Record]) -> list[str]:
    hits = shuffled(records)
    return [search_response(hits[start : start + PAGE_SIZE], len(hits)) for start in range(0, len(hits), PAGE_SIZE)]


def overlapping_pages(records: list[Record]) -> str:
    """Every page begins with the last hits of the one before, as with a search from the last time on."""
    starts = range(0, len(records), PAGE_SIZE - 500)
    return "\n".join(search_response(records[start : start + PAGE_SIZE], len(records)) for start in starts)


def without_file(record: Record) -> Json:
    return {"date": record.time.timestamp(), "log": record.text, "hostname": record.node}


def syslog(records: list[Record]) -> str:
    return "".join(f"{line.time.isoformat()} {line.node} nacos {line.text}\n" for line in single_lines(records))


def query_range(records: list[Record]) -> str:
    streams = defaultdict(list)
    for line in reversed(single_lines(records)):
        streams[line.node, line.path].append([str(line.nanoseconds), line.text])
    result = [
        {"stream": {"filename": path, "host": node, "job": "nacos"}, "values": values}
        for (node, path), values in streams.items()
    ]
    proxy = [[str(records[0].nanoseconds), f"upstream check {number} passed"] for number in range(2_000)]
    result.insert(0, {"stream": {"filename": "/var/log/proxy.log", "host": "gateway"}, "values": proxy})
    return json.dumps({"status": "success", "data": {"resultType": "streams", "result": result}})


def logcli(line: Record) -> Json:
    return {"labels": {"filename": line.path, "instance": line.node}, "line": line.text, "timestamp": line.time.isoformat()}


def logcli_by_node(records: list[Record]) -> list[str]:
    """logcli leaves out the labels that all lines have."""
    nodes = sorted({record.node for record in records})
    own = ([line for line in single_lines(records) if line.node == node] for node in nodes)
    return [json_lines(logcli(line) | {"labels": {"filename": line.path}} for line in lines) for lines in own]


def _attributes(values: dict[str, str]) -> list[Json]:
    return [{"key": key, "value": {"stringValue": value}} for key, value in values.items()]


def opentelemetry(record: Record, is_parsed: bool = False) -> Json:
    entry: Json = {
        "timeUnixNano": str(record.nanoseconds) if is_parsed else "0",
        "observedTimeUnixNano": str(record.nanoseconds + (700_000_000 if is_parsed else 0)),
        "severityText": record.level if is_parsed and record.level else "",
        "body": {"stringValue": record.message if is_parsed else record.text},
        "attributes": _attributes({"log.file.name": Path(record.path).name}),
    }
    names = {"host.name": "worker-7", "k8s.pod.name": record.node} if is_parsed else {"host.name": record.node}
    scopes = [{"scope": {}, "logRecords": [entry]}]
    return {"resourceLogs": [{"resource": {"attributes": _attributes(names)}, "scopeLogs": scopes}]}


def kibana(record: Record, is_parsed: bool = False) -> Json:
    """The time is in the zone of the browser, which is not that of the servers."""
    time = record.time.astimezone(UTC)
    return {
        "@timestamp": f"{time:%b} {time.day}, {time:%Y @ %H:%M:%S}.{time.microsecond // 1000:03}",
        "host.name": "worker-7",
        "kubernetes.labels.app_kubernetes_io/name": "nacos",
        "kubernetes.pod.name": record.node,
        "log.file.path": record.path,
        "log.level": (record.level if is_parsed else None) or "-",
        "log.offset": f"{record.offset:,}",
        "message": record.message if is_parsed else record.text,
    }


def sls(record: Record, is_parsed: bool = False) -> Json:
    row = {
        "__source__": "172.16.0.7",
        "__tag__:__hostname__": "worker-7",
        "__tag__:__path__": record.path,
        "__tag__:_pod_name_": record.node,
        "__time__": str(int(record.time.timestamp())),
    }
    if not is_parsed:
        return row | {"content": record.text}
    if not record.level:
        return row | {"time": "", "level": "", "message": "", "content": record.text}
    return row | {"time": record.text[:23], "level": record.level, "message": record.message, "content": ""}


# Each gives the text of one file, or those of several pages.
FORMS: dict[str, Callable[[list[Record]], str | list[str]]] = {
    "filebeat.ndjson": lambda records: json_lines(map(filebeat, records)),
    "filebeat-single-lines-unsorted.ndjson": lambda records: json_lines(map(filebeat, shuffled(single_lines(records)))),
    "pods-on-one-host.ndjson": lambda records: json_lines(map(pod_on_one_host, records)),
    "containers-of-one-name.ndjson": lambda records: json_lines(map(container_on_each_host, records)),
    "vector-directories-on-one-host.ndjson": lambda records: json_lines(map(directory_on_one_host, records)),
    "elasticdump-by-shard.ndjson": lambda records: json_lines(map(hit, by_shard(records))),
    "logstash-grok.ndjson": lambda records: json_lines(map(grok, records)),
    "search-response.json": lambda records: search_response(reversed(records), len(records)),
    "scroll-pages.json": scroll_pages,
    "scroll-in-one-file.json": lambda records: "\n".join(scroll_pages(records)),
    "overlapping-pages.json": overlapping_pages,
    "loki-query-range.json": query_range,
    "logcli-instance-label.jsonl": lambda records: json_lines(map(logcli, reversed(single_lines(records)))),
    "logcli-by-node.jsonl": logcli_by_node,
    "opentelemetry.jsonl": lambda records: json_lines(map(opentelemetry, records)),
    "opentelemetry-parsed-pods.jsonl": lambda records: json_lines(opentelemetry(one, True) for one in records),
    "kibana-unsorted.csv": lambda records: table(map(kibana, shuffled(records))),
    "kibana-parsed.csv": lambda records: table(kibana(one, True) for one in reversed(records)),
    "sls-unsorted.csv": lambda records: table(map(sls, shuffled(records))),
    "sls-parsed.csv": lambda records: table(sls(one, True) for one in shuffled(records)),
    "sls-get-log-all.json": lambda records: json.dumps(list(map(sls, records))),
}
