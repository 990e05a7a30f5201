"""Which nodes make up the cluster, and whether their answers prove anything."""

import json
import time

from ..api import mock
from ..api.server import BALANCER
from ..cases import require
from .bench import (
    CANNOT_TELL, NO_PASS, NOT_YET, OFFLINE, PASS, SUBJECT, V1, V2, V3, WAIT, Bench, Trap,
    add_services, configure, put_online, take_offline, url,
)

HELD_TWICE = "Not yet", "safe from"
# The last release without the list of publishers.
WITHOUT_PUBLISHERS = ("2.1.2",) * 3


def a_restart_is_not_an_offline(bench: Bench) -> None:
    cluster = bench.empty_cluster(["2.5.1"])
    put_online(*cluster.nodes)
    bench.later(2, lambda: configure(cluster, is_down=True, registry={}))
    bench.later(6, lambda: configure(cluster, is_down=False))
    bench.later(11, lambda: put_online(*cluster.nodes))
    bench.expect(NO_PASS, url(cluster), *OFFLINE, "--timeout", "20s")


def a_node_under_two_addresses(bench: Bench) -> None:
    """Nacos adds its own address to its list if `cluster.conf` spells it differently."""
    cluster = bench.cluster()
    for number, node in enumerate(cluster.nodes, 11):
        node.members.append(cluster.add_alias(node, number))
    bench.expect(PASS, url(cluster, BALANCER), *OFFLINE, "--timeout", "40s", "--settle", "8s")


def a_member_that_the_first_node_does_not_know(bench: Bench) -> None:
    cluster = bench.cluster()
    put_online(cluster.nodes[2])
    cluster.nodes[0].members = cluster.nodes[:2]
    bench.expect(NO_PASS, url(cluster), *OFFLINE, *WAIT)
    bench.expect(NO_PASS, url(cluster))


def a_member_that_leaves_during_a_check(bench: Bench) -> None:
    cluster = bench.cluster()
    put_online(*cluster.nodes)

    def remove_third() -> None:
        for node in cluster.nodes[:2]:
            node.members = cluster.nodes[:2]
            take_offline(node)

    bench.later(4, remove_third)
    bench.expect(NO_PASS, url(cluster), *OFFLINE, *WAIT)


def an_ordinary_cluster_passes_and_fails(bench: Bench) -> None:
    for versions in V1, V2, V3:
        cluster = bench.cluster(versions)
        add_services(cluster, 450)
        bench.expect(PASS, url(cluster), *OFFLINE)
        put_online(cluster.nodes[2])
        bench.expect(NOT_YET, url(cluster, BALANCER), *OFFLINE)


def a_single_server_passes(bench: Bench) -> None:
    bench.expect(PASS, url(bench.cluster(["2.5.1"]), BALANCER), *OFFLINE)


def a_cluster_node_that_knows_only_itself(bench: Bench) -> None:
    cluster = bench.cluster()
    cluster.nodes[0].members = cluster.nodes[:1]
    bench.expect(NO_PASS, url(cluster), *OFFLINE)


def two_single_servers_behind_a_balancer(bench: Bench) -> None:
    for first in range(2):
        cluster = bench.cluster(["2.5.1"] * 2)
        for node in cluster.nodes:
            node.members, node.is_standalone = [node], True
        put_online(cluster.nodes[first])
        bench.expect(NO_PASS, url(cluster, BALANCER), *OFFLINE)


def an_empty_member_proves_nothing(bench: Bench) -> None:
    cluster = bench.cluster(V3)
    add_services(cluster, 5)
    cluster.nodes[2].registry = {}
    bench.expect(NO_PASS, url(cluster), *OFFLINE)


def an_empty_member_is_one_task(bench: Bench) -> None:
    cluster = bench.cluster()
    add_services(cluster, 5)
    cluster.nodes[2].registry = {}
    run = bench.expect((0, 1, 2), url(cluster), "--format", "json", command="analyze")
    tasks = json.loads(run.stdout or "{}").get("tasks", [])
    require(len(tasks) == 1, f"has {len(tasks)} tasks", json.dumps(tasks))


def a_retired_member_can_be_excluded(bench: Bench) -> None:
    cluster = bench.cluster()
    retired = mock.Node(cluster.network.host(4), "2.5.1", is_down=True)
    configure(cluster, members=[*cluster.nodes, retired])
    bench.expect(CANNOT_TELL, url(cluster), *OFFLINE, says=[retired.address, r"\bDOWN\b"])
    bench.expect(PASS, url(cluster), *OFFLINE, "--exclude-member", retired.address)
    put_online(cluster.nodes[2])
    bench.expect(NOT_YET, url(cluster), *OFFLINE, "--exclude-member", retired.address)


def mixed_versions_behind_a_balancer(bench: Bench) -> None:
    for first in range(3):
        cluster = bench.cluster(["3.0.3", "2.5.1", "2.5.1"])
        cluster.backends = cluster.nodes[first:] + cluster.nodes[:first]
        bench.expect(PASS, url(cluster, BALANCER), *OFFLINE)


def a_member_of_unknown_version(bench: Bench) -> None:
    cluster = bench.cluster(["2.5.1", "2.5.1", "3.0.3"])
    cluster.nodes[2].announced_version = ""
    bench.expect(PASS, url(cluster), *OFFLINE)


def an_instance_that_is_held_twice(bench: Bench) -> None:
    """After a node's restart the old copy of an instance outlives its offline record."""
    for versions in V2, V3:
        cluster = bench.cluster(versions)
        configure(cluster, reconnected_epoch_seconds={SUBJECT: time.time() - 30})
        bench.expect(NOT_YET, url(cluster), *OFFLINE, says=HELD_TWICE)


def a_recent_start_without_the_list_of_publishers(bench: Bench) -> None:
    cluster = bench.cluster(WITHOUT_PUBLISHERS)
    cluster.nodes[2].started_epoch_seconds = time.time() - 100
    bench.expect(NOT_YET, url(cluster), *OFFLINE, says=HELD_TWICE)


def starts_that_leave_no_second_copy(bench: Bench) -> None:
    long_enough_ago = bench.cluster(WITHOUT_PUBLISHERS)
    long_enough_ago.nodes[2].started_epoch_seconds = time.time() - 300
    all_at_once = bench.cluster(WITHOUT_PUBLISHERS)
    configure(all_at_once, started_epoch_seconds=time.time() - 100)
    with_one_publisher = bench.cluster(V2)
    with_one_publisher.nodes[2].started_epoch_seconds = time.time() - 100
    for cluster in long_enough_ago, all_at_once, with_one_publisher:
        bench.expect(PASS, url(cluster), *OFFLINE)


TRAPS: list[Trap] = [
    a_restart_is_not_an_offline,
    a_node_under_two_addresses,
    a_member_that_the_first_node_does_not_know,
    a_member_that_leaves_during_a_check,
    an_ordinary_cluster_passes_and_fails,
    a_single_server_passes,
    a_cluster_node_that_knows_only_itself,
    two_single_servers_behind_a_balancer,
    an_empty_member_proves_nothing,
    an_empty_member_is_one_task,
    a_retired_member_can_be_excluded,
    mixed_versions_behind_a_balancer,
    a_member_of_unknown_version,
    an_instance_that_is_held_twice,
    a_recent_start_without_the_list_of_publishers,
    starts_that_leave_no_second_copy,
]
