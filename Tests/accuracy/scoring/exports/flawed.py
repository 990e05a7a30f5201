"""Exports that lack something say what, and give no all-clear."""

import json
import re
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


SLS_REFUSAL = {"errorCode": "ReadQuotaExceed", "errorMessage": "The read quota is exceeded", "requestId": "6A1"}
SEARCH_REFUSAL = {"error": {"type": "search_context_missing_exception", "reason": "No search context found"}, "status": 404}
CLS_REFUSAL = {"Response": {"Error": {"Code": "LimitExceeded", "Message": "Too many requests"}, "RequestId": "6A1"}}


def _pages(starts: Callable[[int], list[int]], has_ids: bool = True) -> Callable[[list[Record]], str]:
    """Four pages of a quarter of the hits each; `starts` gives their first hits from that size."""

    def write(hits: list[Record]) -> str:
        size = len(hits) // 4 + 1
        text = "\n".join(forms.search_response(hits[start : start + size], len(hits)) for start in starts(size))
        return text if has_ids else re.sub(r'"_id": "\w+",', "", text)

    return write


def _refused(answer: str, is_last: bool = True) -> Callable[[list[Record]], str]:
    """Pages of SLS, one on each line, with `answer` in place of the second."""

    def write(records: list[Record]) -> str:
        rows, size = list(map(forms.sls, records)), len(records) // 3
        return forms.json_lines([rows[:size]]) + answer + "\n" + forms.json_lines([] if is_last else [rows[2 * size :]])

    return write


# The name of the file, how to write it, and what the answer must say.
FLAWED: list[tuple[str, Callable[[list[Record]], str], str]] = [
    ("newest-hits.json", lambda hits: forms.search_response(hits[:-1001:-1], len(hits)), r"only 1,?000 of the [\d,]+ hits"),
    ("uncounted-hits.json", lambda hits: forms.search_response(hits[:1000], 1000, "gte"), r"only the first 1,?000 hits"),
    ("scattered-hits.json", lambda hits: forms.search_response(forms.shuffled(hits)[::2], len(hits)), "what they lack shows nothing"),
    ("failed-shard.json", lambda hits: forms.search_response(hits, len(hits), failed_shards=1), "failed on some shards"),
    ("overlapping-pages.json", _pages(lambda size: [0, size // 2, size, size + size // 2]), r"only [\d,]+ of the [\d,]+ hits"),
    ("repeated-page.json", _pages(lambda _: [0] * 4), r"only [\d,]+ of the [\d,]+ hits"),
    ("repeated-page-without-ids.json", _pages(lambda _: [0] * 4, has_ids=False), r"only [\d,]+ of the [\d,]+ hits"),
    ("refused-last-page.json", _refused(json.dumps(SLS_REFUSAL)), "an error instead of records in line 2,"),
    ("refused-middle-page.json", _refused(json.dumps(SEARCH_REFUSAL), is_last=False), "an error instead of records in line 2,"),
    ("refused-with-message.json", _refused(json.dumps(CLS_REFUSAL)), "an error instead of records in line 2,"),
    ("refused-as-text.json", _refused("too many outstanding requests"), "an error instead of records in line 2,"),
    ("cut-off.json", lambda hits: forms.search_response(hits, len(hits))[:-5000], r"cut off in line \d"),
    ("damaged-line.ndjson", _damaged_line, "cut off in line 100,"),
    ("no-message.ndjson", _without("message", forms.grok), "with the field message"),
    ("no-message.csv", _renamed_column, "with the field message"),
    ("no-time.ndjson", _without("@timestamp", forms.grok), "with the field @timestamp"),
    ("no-level.ndjson", _without("level", forms.grok), "with the field level"),
    ("no-host-for-some.ndjson", _some_without_host, "with the field pod or host"),
]
