"""Logs on other hosts, in containers and in pods are read, or the answer says how to get them."""

import re

from .workspace import HEALTHY, INEFFECTIVE_DELETE, NODES, Check, Verdict, Workspace


def access_logs_in_bin_are_fetched(workspace: Workspace) -> Verdict:
    # Tomcat writes them below the directory in which startup.sh was called.
    workspace.install(INEFFECTIVE_DELETE, access_log_folder="bin/logs")
    sources = (f"ssh://{node}{workspace.directory}/{node}/logs" for node in NODES)
    _, output = workspace.run("--brief", *sources)
    return "still online" in output, output


def stopped_container_is_read_or_explained(workspace: Workspace) -> Verdict:
    workspace.install(HEALTHY)
    _, output = workspace.run("--brief", "docker://stopped")
    return bool(re.search("1 node|docker (cp|logs)", output)), output


def crashing_pod_is_read_or_explained(workspace: Workspace) -> Verdict:
    workspace.install(HEALTHY)
    _, output = workspace.run("--brief", "k8s://prod/crashing")
    return bool(re.search("1 node|kubectl.* logs", output)), output


def operator_pod_is_not_a_missing_node(workspace: Workspace) -> Verdict:
    workspace.install(HEALTHY)
    status, output = workspace.run("--brief", "k8s://prod/node*")
    return "3 nodes" in output and (status == 0 or "label" in output), f"status {status}: {output}"


CHECKS: list[Check] = [
    access_logs_in_bin_are_fetched,
    stopped_container_is_read_or_explained,
    crashing_pod_is_read_or_explained,
    operator_pod_is_not_a_missing_node,
]
