"""Logins, permissions, TLS, and the forms of an address."""

import re
import ssl
import subprocess
import tempfile
import time
from collections import Counter
from contextlib import closing
from pathlib import Path

from ..api import client, mock
from ..api.mock import Answer, Node
from ..api.server import BALANCER, PORT, Request
from ..cases import require
from .bench import (
    CANNOT_TELL, LOGIN, NOT_YET, OFFLINE, PASS, SUBJECT, V2, V3, Bench, Trap, configure,
    put_online, take_offline, url,
)

# The console grants only `NAMESPACE:*:*`. The id of `public` is empty.
CONSOLE_GRANT = ":*:*"
# What 3.0.3 answers to a login if another plugin, such as OIDC, does the authentication.
NO_PASSWORD_LOGIN: Answer = 200, {
    "code": 23000,
    "message": "Current Nacos auth plugin type is not `nacos` or `nacos-ldap`, don't support login API.",
    "data": None,
}


def _logins(cluster: mock.Cluster) -> list[mock.Exchange]:
    return [one for one in cluster.exchanges if one.request.path.endswith("/login")]


def one_refused_renewal(bench: Bench) -> None:
    """Nacos answers 403 while LDAP is unreachable."""
    cluster = bench.cluster()

    def refuse_the_second(node: Node, request: Request) -> Answer | None:
        is_second = request.path.endswith("/login") and len(_logins(cluster)) == 1
        return (403, "user not found") if is_second else None

    configure(cluster, requires_login=True, token_ttl_seconds=8, intercept=refuse_the_second)
    words = url(cluster), "--interval", "2s"
    with closing(client.Follower(bench.tool, *words, variables=LOGIN)) as follow:
        is_refused = follow.wait_until(lambda: len(_logins(cluster)) >= 2, 30)
        require(is_refused, "follow did not renew its token", follow.output)
        # The read that began with the old token must be over.
        time.sleep(3)
        earlier = len(follow.output)
        put_online(cluster.nodes[2])
        is_reported = follow.wait_until(lambda: SUBJECT in follow.output[earlier:], 70)
        require(is_reported, "follow missed the later difference", follow.output)


def a_login_without_a_token_is_not_repeated(bench: Bench) -> None:
    cluster = bench.cluster(V3)
    configure(
        cluster,
        requires_login=True,
        intercept=lambda _, one: NO_PASSWORD_LOGIN if one.path.endswith("/login") else None,
    )
    words = url(cluster), *OFFLINE, "--timeout", "12s"
    bench.expect(CANNOT_TELL, *words, says=["NACOS_ACCESS_TOKEN"], variables=LOGIN)
    counts = Counter((one.node, one.request.path) for one in _logins(cluster))
    require(set(counts.values()) == {1}, f"the password was sent {counts.total()} times")


def each_node_has_its_own_token_key(bench: Bench) -> None:
    cluster = bench.cluster(V3)
    for node in cluster.nodes:
        node.requires_login, node.token_key = True, node.host
    bench.expect(PASS, url(cluster), *OFFLINE, "--timeout", "8s", variables=LOGIN)


def a_token_from_the_environment(bench: Bench) -> None:
    for versions in V2, V3:
        cluster = bench.cluster(versions)
        configure(cluster, requires_login=True, token_key="right-key")
        for token, statuses in ("t.right-key", PASS), ("t.wrong-key", CANNOT_TELL):
            variables = {"NACOS_ACCESS_TOKEN": token}
            bench.expect(statuses, url(cluster), *OFFLINE, never=[token], variables=variables)
        require(not _logins(cluster), "a login was sent without a password")
        is_in_url = any("-key" in one.request.target for one in cluster.exchanges)
        require(not is_in_url, "the token was put into a URL")


def a_refusal_prints_the_grant_that_works(bench: Bench) -> None:
    for versions in V2, V3:
        cluster = bench.cluster(versions)
        configure(cluster, requires_login=True, grants=[CONSOLE_GRANT])
        grant = re.escape("resource=*&action=r")
        bench.expect(CANNOT_TELL, url(cluster), *OFFLINE, says=[grant], variables=LOGIN)
        configure(cluster, grants=["*"])
        bench.expect(PASS, url(cluster), *OFFLINE, variables=LOGIN)


def an_account_for_one_namespace(bench: Bench) -> None:
    for versions in V2, V3:
        cluster = bench.cluster(versions)
        configure(cluster, requires_login=True, grants=[CONSOLE_GRANT], created_namespaces=["test"])
        members = [word for node in cluster.nodes for word in ("--member", node.address)]
        words = url(cluster), *OFFLINE, "--only-namespace", "public", *members
        bench.expect(PASS, *words, variables=LOGIN)
        put_online(cluster.nodes[2])
        bench.expect(NOT_YET, *words, variables=LOGIN)


def tls_ends_at_the_balancer(bench: Bench) -> None:
    directory = Path(bench.resources.enter_context(tempfile.TemporaryDirectory()))
    certificate, key = directory / "certificate.pem", directory / "key.pem"
    tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    cluster = bench.empty_cluster(balancer_tls=tls)
    take_offline(*cluster.nodes)
    host = cluster.network.host(BALANCER)
    subprocess.run(
        [
            "openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256",
            "-nodes", "-subj", f"/CN={host}", "-addext", f"subjectAltName=IP:{host}",
            "-keyout", key, "-out", certificate,
        ],
        check=True,
        capture_output=True,
    )
    tls.load_cert_chain(certificate, key)
    bench.expect(
        CANNOT_TELL,
        f"nacos+https://{host}:{PORT}",
        *OFFLINE,
        says=["does not speak TLS"],
        never=["not trusted"],
        variables={"CURL_CA_BUNDLE": str(certificate)},
    )


def addresses_as_people_type_them(bench: Bench) -> None:
    cluster = bench.cluster()
    address = cluster.nodes[0].address
    sources = f"http://{address}/nacos", address
    for source in sources:
        bench.expect(PASS, source, *OFFLINE)
    put_online(cluster.nodes[2])
    for source in sources:
        bench.expect(NOT_YET, source, *OFFLINE)


TRAPS: list[Trap] = [
    one_refused_renewal,
    a_login_without_a_token_is_not_repeated,
    each_node_has_its_own_token_key,
    a_token_from_the_environment,
    a_refusal_prints_the_grant_that_works,
    an_account_for_one_namespace,
    tls_ends_at_the_balancer,
    addresses_as_people_type_them,
]
