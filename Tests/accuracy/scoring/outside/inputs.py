"""Input from other programs is read correctly or refused, and never misread silently."""

import csv
import json
import re
import zipfile
from collections.abc import Callable
from dataclasses import dataclass
from datetime import datetime

from .workspace import (
    CLIENT_ERROR, HEALTHY, INEFFECTIVE_DELETE, NODES, PARTITION, Check, Verdict, Workspace,
)

LOG_TIME = re.compile(r"\d{4}-\d\d-\d\d [\d:]{8},\d+")
ACCESS_LOG_TIME = re.compile(r"\S+ - - \[(\S+)")
CAPTURE_ZONE = "+0800"

Row = dict[str, str | int]


@dataclass
class Record:
    time: datetime
    node: str
    path: str
    text: str

    @property
    def ip(self) -> str:
        return f"10.77.0.{self.node[-1]}"


def _time_of(line: str) -> datetime | None:
    if match := LOG_TIME.match(line):
        return datetime.strptime(match[0] + CAPTURE_ZONE, "%Y-%m-%d %H:%M:%S,%f%z")
    if match := ACCESS_LOG_TIME.match(line):
        return datetime.strptime(match[1] + CAPTURE_ZONE, "%d/%b/%Y:%H:%M:%S%z")
    return None


def _records(workspace: Workspace, capture: str) -> list[Record]:
    """The records of all nodes by time, as a log collector stores them."""
    records: list[Record] = []
    for node, file in workspace.logs(capture):
        for line in file.read_text("utf-8", "replace").splitlines():
            if time := _time_of(line):
                records.append(Record(time, node, f"/home/nacos/logs/{file.name}", line))
            elif line and records:
                records[-1].text += f"\n{line}"
    return sorted(records, key=lambda record: record.time)


def _has_three_nodes(workspace: Workspace, source: str, may_refuse: bool = False) -> Verdict:
    status, output = workspace.run("--brief", source)
    return "3 nodes" in output or (may_refuse and status == 2), f"status {status}: {output}"


def _read_zip(workspace: Workspace, folder: Callable[[str], str]) -> Verdict:
    with zipfile.ZipFile(workspace.directory / "logs.zip", "w") as archive:
        for node, file in workspace.logs(PARTITION):
            archive.writestr(f"{folder(node)}/{file.name}", file.read_bytes())
    return _has_three_nodes(workspace, "logs.zip")


def _read_csv(workspace: Workspace, row: Callable[[Record], Row], may_refuse: bool) -> Verdict:
    rows = [row(record) for record in _records(workspace, PARTITION)]
    with (workspace.directory / "export.csv").open("w", newline="", encoding="utf-8") as file:
        writer = csv.DictWriter(file, list(rows[0]))
        writer.writeheader()
        writer.writerows(rows)
    return _has_three_nodes(workspace, "export.csv", may_refuse)


def _read_with_prefix(workspace: Workspace, prefix: str) -> Verdict:
    lines = (
        f"{prefix.format(node=record.node)}{line}\n"
        for record in _records(workspace, HEALTHY)
        for line in record.text.split("\n")
    )
    workspace.write("all.txt", "".join(lines))
    return _has_three_nodes(workspace, "all.txt", may_refuse=True)


def zip_with_a_chinese_folder(workspace: Workspace) -> Verdict:
    return _read_zip(workspace, lambda node: f"日志/{node}")


def zip_with_one_chinese_node(workspace: Workspace) -> Verdict:
    return _read_zip(workspace, lambda node: node.replace("node1", "node1-故障"))


def export_of_aliyun_sls_from_hosts(workspace: Workspace) -> Verdict:
    def row(record: Record) -> Row:
        return {
            "__source__": record.ip,
            "__tag__:__hostname__": record.node,
            "__tag__:__path__": record.path,
            "__time__": int(record.time.timestamp()),
            "content": record.text,
        }

    return _read_csv(workspace, row, may_refuse=False)


def export_of_tencent_cls(workspace: Workspace) -> Verdict:
    def row(record: Record) -> Row:
        return {
            "__CONTENT__": record.text,
            "__FILENAME__": record.path,
            "__HOSTNAME__": record.node,
            "__SOURCE__": record.ip,
            "__TIMESTAMP__": int(record.time.timestamp() * 1000),
        }

    return _read_csv(workspace, row, may_refuse=True)


def export_without_hosts_is_not_one_node(workspace: Workspace) -> Verdict:
    def row(record: Record) -> Row:
        kibana_time = record.time.strftime("%b %d, %Y @ %H:%M:%S.%f")[:-3]
        return {"@timestamp": kibana_time, "message": record.text}

    has_passed, output = _read_csv(workspace, row, may_refuse=True)
    return has_passed or "several nodes" in output or "more than one node" in output, output


def prefix_of_kubetail(workspace: Workspace) -> Verdict:
    return _read_with_prefix(workspace, "[{node}] ")


def prefix_of_pdsh(workspace: Workspace) -> Verdict:
    return _read_with_prefix(workspace, "{node}: ")


def prefix_of_docker_swarm(workspace: Workspace) -> Verdict:
    return _read_with_prefix(workspace, "nacos_nacos.1.x8y7z6w5v4u3@{node}    | ")


def answer_of_elasticsearch(workspace: Workspace) -> Verdict:
    hits = [
        {"_source": {"host": {"name": record.node}, "message": record.text}}
        for record in _records(workspace, HEALTHY)
    ]
    workspace.write("hits.json", json.dumps({"hits": {"hits": hits}}, indent=2))
    return _has_three_nodes(workspace, "hits.json", may_refuse=True)


def downloads_numbered_by_a_browser(workspace: Workspace) -> Verdict:
    for node, file in workspace.logs(PARTITION):
        number = NODES.index(node)
        name = f"{file.stem} ({number}).log" if number else file.name
        workspace.write(f"downloads/{name}", file.read_text("utf-8", "replace"))
    return _has_three_nodes(workspace, "downloads", may_refuse=True)


def missing_access_logs_are_mentioned(workspace: Workspace) -> Verdict:
    workspace.install(INEFFECTIVE_DELETE, access_log_folder="elsewhere")
    _, output = workspace.run("--brief", *(f"{node}/logs" for node in NODES))
    return bool(re.search("still online|access.log", output, re.IGNORECASE)), output


def start_out_linked_to_stderr_is_no_failure(workspace: Workspace) -> Verdict:
    # The official image has this link.
    workspace.install(HEALTHY)
    (workspace.directory / "node1/logs/start.out").symlink_to("/dev/stderr")
    status, output = workspace.run("--brief", *NODES)
    return status == 0, f"status {status}: {output}"


def paste_with_no_break_spaces(workspace: Workspace) -> Verdict:
    copied_line = (
        CLIENT_ERROR.replace(" : ", "    : ")
        + "Server check fail, please check server 10.0.0.1 ,port 9848 is available , error ={}\n"
    )
    paste = (
        "2026-11-23 07:11:58.123 ERROR 1 --- [main] c.a.c.n.registry.NacosServiceRegistry    : "
        "nacos registry, orders register failed...\n"
        "com.alibaba.nacos.api.exception.NacosException: "
        "Client not connected, current status:STARTING\n"
        + copied_line.replace(" ", "\N{NO-BREAK SPACE}")
        + "java.util.concurrent.TimeoutException: Waited 3000 milliseconds\n"
    )
    _, output = workspace.run("--brief", "-", stdin=paste)
    _, expected = workspace.run("--brief", "-", stdin=paste.replace("\N{NO-BREAK SPACE}", " "))
    return output == expected, output


def mcp_knows_revision_2026_07_28(workspace: Workspace) -> Verdict:
    meta = {
        "io.modelcontextprotocol/protocolVersion": "2026-07-28",
        "io.modelcontextprotocol/clientCapabilities": {},
    }
    request = {"jsonrpc": "2.0", "id": 1, "method": "server/discover", "params": {"_meta": meta}}
    _, output = workspace.run("mcp", ".", stdin=json.dumps(request) + "\n")
    return "supportedVersions" in output and "2026-07-28" in output, output


CHECKS: list[Check] = [
    zip_with_a_chinese_folder,
    zip_with_one_chinese_node,
    export_of_aliyun_sls_from_hosts,
    export_of_tencent_cls,
    export_without_hosts_is_not_one_node,
    prefix_of_kubetail,
    prefix_of_pdsh,
    prefix_of_docker_swarm,
    answer_of_elasticsearch,
    downloads_numbered_by_a_browser,
    missing_access_logs_are_mentioned,
    start_out_linked_to_stderr_is_no_failure,
    paste_with_no_break_spaces,
    mcp_knows_revision_2026_07_28,
]
