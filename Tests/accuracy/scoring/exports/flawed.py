"""Exports that lack something say what, and give no all-clear."""

from collections.abc import Callable

from ..tool import Json
from . import forms
from .records import Record


def _without(key: str, write: Callable[[Record], Json]) -> Callable[[list[Record]], str]:
    return lambda records: forms.json_lines({k: v for k, v in write(one).items() if k != key} for one in records)


def _damaged_line(records: list[Record]) -> str:
    lines = forms.json_lines(map(forms.filebeat, records)).splitlines(keepends=True)
    return "".join([*lines[:99], lines[99][:150], "\n", *lines[100:]])


def _some_without_host(records: list[Record]) -> str:
    return forms.json_lines(forms.filebeat(one) | ({} if one.level else {"host": None}) for one in records)


def _renamed_column(records: list[Record]) -> str:
    return forms.table(map(forms.kibana, records)).replace(",message", ",payload", 1)


# The name of the file, how to write it, and what the answer must say.
FLAWED: list[tuple[str, Callable[[list[Record]], str], str]] = [
    ("newest-hits.json", lambda hits: forms.search_response(hits[:-1001:-1], len(hits)), r"only 1,?000 of the [\d,]+ hits"),
    ("uncounted-hits.json", lambda hits: forms.search_response(hits[:1000], 1000, "gte"), r"only the first 1,?000 hits"),
    ("scattered-hits.json", lambda hits: forms.search_response(forms.shuffled(hits)[::2], len(hits)), "what they lack shows nothing"),
    ("failed-shard.json", lambda hits: forms.search_response(hits, len(hits), failed_shards=1), "failed on some shards"),
    ("cut-off.json", lambda hits: forms.search_response(hits, len(hits))[:-5000], r"cut off in line \d"),
    ("damaged-line.ndjson", _damaged_line, "cut off in line 100,"),
    ("no-message.ndjson", _without("message", forms.grok), "with the field message"),
    ("no-message.csv", _renamed_column, "with the field message"),
    ("no-time.ndjson", _without("@timestamp", forms.grok), "with the field @timestamp"),
    ("no-level.ndjson", _without("level", forms.grok), "with the field level"),
    ("no-host-for-some.ndjson", _some_without_host, "with the field pod or host"),
]
