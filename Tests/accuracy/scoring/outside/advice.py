"""The commands that an answer prints are safe to paste, and the server accepts them."""

import re

from .workspace import CLIENT_ERROR, INEFFECTIVE_DELETE, NODES, Check, Verdict, Workspace

UNQUOTED_SUBSTITUTION = re.compile(r"(?:curl|mkdir)(?: -\w+| \d+)* [^\s'\\]*\$\(id\)\S*")


def _printed_request_has(workspace: Workspace, pattern: str) -> Verdict:
    """An answer may also print no request at all."""
    status, output = workspace.run("--brief", *NODES)
    is_complete = "curl" not in output or bool(re.search(pattern, output))
    return status < 2 and is_complete, output[max(0, output.find("curl")) :]


def offline_request_keeps_the_weight_on_2x(workspace: Workspace) -> Verdict:
    # Nacos resets the weight to 1 if a request leaves it out.
    workspace.install(
        "captures/2.0.3/console-offline-grpc",
        edit_access_log=lambda text: text.replace("&weight=1&", "&weight=50&"),
    )
    return _printed_request_has(workspace, "weight")


def offline_request_names_the_weight_on_3x(workspace: Workspace) -> Verdict:
    workspace.install("captures/3.1.0/console-offline-grpc")
    return _printed_request_has(workspace, "weight")


def offline_request_has_a_login_where_all_log_in(workspace: Workspace) -> Verdict:
    def add_token(text: str) -> str:
        with_token = r"\g<0>accessToken=eyJhbGciOiJIUzI1NiJ9.abc.def&"
        return re.sub(r" /nacos/v1/ns/[a-z/]+\?", with_token, text)

    workspace.install(INEFFECTIVE_DELETE, edit_access_log=add_token)
    return _printed_request_has(workspace, "accessToken|log ?in")


def offline_request_has_the_context_path(workspace: Workspace) -> Verdict:
    workspace.install(
        INEFFECTIVE_DELETE,
        edit_access_log=lambda text: text.replace(" /nacos/v1/", " /registry/v1/"),
    )
    return _printed_request_has(workspace, "/registry/v1/")


def log_text_does_not_become_shell_code(workspace: Workspace) -> Verdict:
    lines = [
        CLIENT_ERROR + "[NacosClientAuthServiceImpl] login http request failed url: "
        "http://$(id):8848/nacos/v1/auth/users/login, params: {username=app}, "
        "bodyMap: {password=x}, errorMsg: Connection refused (Connection refused)",
        'docker: Error response from daemon: invalid mount config for type "bind": '
        "bind source path does not exist: /data/$(id)/conf",
    ]
    commands = []
    for line in lines:
        _, output = workspace.run("--brief", "-", stdin=f"{line}\n")
        commands += UNQUOTED_SUBSTITUTION.findall(output)
    return not commands, f"printed {commands}"


CHECKS: list[Check] = [
    offline_request_keeps_the_weight_on_2x,
    offline_request_names_the_weight_on_3x,
    offline_request_has_a_login_where_all_log_in,
    offline_request_has_the_context_path,
    log_text_does_not_become_shell_code,
]
