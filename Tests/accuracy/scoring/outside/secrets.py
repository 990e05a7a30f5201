"""Secrets reach neither the output nor the archive of `collect`."""

import re

from .workspace import CLIENT_ERROR, HEALTHY, Check, Verdict, Workspace

SECRET = re.compile(r"Zq\d+x")
MESSAGES_WITH_SECRETS = [
    '\n    Property: spring.datasource.password\n    Value: "Zq1x"',
    "\norg.yaml.snakeyaml.composer.ComposerException: found undefined alias Zq2x"
    "\n    password: *Zq2x",
    "ConfigChangeItem{key='spring.datasource.password', oldValue='Zq3x', newValue='Zq4x', "
    "type=MODIFIED}",
    "content=wx:\n  mchKey: Zq5x\n  apiV3Key: Zq6x\n  aesKey: Zq7x\n  password: >-\n    Zq8x",
    "root:Zq9x@tcp(10.0.0.1:3306)/db",
    "https://qyapi.weixin.qq.com/cgi-bin/webhook/send?key=Zq10x",
]


def collect_leaves_out_stored_configurations(workspace: Workspace) -> Verdict:
    workspace.install(HEALTHY)
    workspace.write(
        "node1/data/tenant-config-data/prod/DEFAULT_GROUP/pay.yml",
        "pay:\n  account: 4711\n  bank: shop\n",
    )
    packed = [name for name in workspace.collect("node1", "--redact") if "pay.yml" in name]
    return not packed, f"packed {packed}"


def collect_leaves_out_keys_of_a_home_directory(workspace: Workspace) -> Verdict:
    workspace.install(HEALTHY)
    workspace.write(
        "home/.ssh/id_rsa",
        "-----BEGIN RSA PRIVATE KEY-----\nbm8ga2V5\n-----END RSA PRIVATE KEY-----\n",
    )
    home = workspace.directory / "home"
    (workspace.directory / "node1").rename(home / "nacos")
    packed = [name for name in workspace.collect(f"ssh://node1{home}", "node2") if "id_rsa" in name]
    return not packed, f"packed {packed}"


def secrets_of_applications_are_removed(workspace: Workspace) -> Verdict:
    lines = (f"{CLIENT_ERROR}nacos failed {message}\n" for message in MESSAGES_WITH_SECRETS)
    workspace.write("app.log", "".join(lines))
    _, output = workspace.run("app.log")
    packed = "".join(workspace.collect("app.log", "--redact").values())
    readable = sorted(set(SECRET.findall(output + packed)))
    return not readable, f"readable: {readable}"


def explain_is_fast_on_a_line_with_many_secrets(workspace: Workspace) -> Verdict:
    instances = '{"ip":"10.0.0.1","token":"abc1","metadata":{"a":"b"}},' * 900
    line = f"{CLIENT_ERROR}nacos failed {instances}"
    status, output = workspace.run("explain", "-", stdin=line, timeout_seconds=8)
    return status in (0, 1, 2) and "abc1" not in output, output


CHECKS: list[Check] = [
    collect_leaves_out_stored_configurations,
    collect_leaves_out_keys_of_a_home_directory,
    secrets_of_applications_are_removed,
    explain_is_fast_on_a_line_with_many_secrets,
]
