"""Whether every namespace and every service is read, and at what cost."""

from collections import Counter

from ..api import mock
from ..api.mock import DEFAULT_GROUP, Answer, Node, instance
from ..api.server import Request
from ..cases import require
from .bench import (
    CANNOT_TELL, NO_PASS, NOT_YET, OFFLINE, PASS, SUBJECT, V1, V2, V3, WAIT, Bench, Trap,
    add_services, configure, is_page, put_online, take_offline, url,
)

# Before 2.3.0 Nacos accepts any namespace id and service name.
LENIENT = ("2.2.3",) * 3
SMALL_PAGE_SIZE = 200
MAX_ANSWER_BYTES = 64 << 20
NO_DATABASE: Answer = 500, "caused: Failed to obtain JDBC Connection;"


def _is_large_page(request: Request) -> bool:
    return is_page(request.path) and int(request.parameters["pageSize"]) > SMALL_PAGE_SIZE


def _is_namespace_list(request: Request) -> bool:
    return request.path.endswith(("console/namespaces", "namespace/list"))


def _page_requests(cluster: mock.Cluster) -> list[int]:
    """Their number for each node."""
    counts = Counter(one.node for one in cluster.exchanges if is_page(one.request.path))
    return [counts[node] for node in cluster.nodes]


def a_namespace_that_nobody_created(bench: Bench) -> None:
    for versions in V2, V3:
        cluster = bench.cluster(versions)
        cluster.put("orders", instance(SUBJECT), namespace="prod")
        bench.expect(NO_PASS, url(cluster), *OFFLINE, *WAIT)


def a_page_that_times_out_is_read_in_parts(bench: Bench) -> None:
    cluster = bench.cluster(["2.5.1"])
    add_services(cluster, 450)

    def hang(node: Node, request: Request) -> None:
        if _is_large_page(request):
            cluster.network.closed.wait()

    configure(cluster, intercept=hang)
    bench.expect(PASS, url(cluster), *OFFLINE, "--timeout", "40s")


def a_slow_database_blocks_no_deploy(bench: Bench) -> None:
    cluster = bench.cluster()

    def delay(node: Node, request: Request) -> None:
        if _is_namespace_list(request):
            cluster.network.closed.wait(11)

    configure(cluster, intercept=delay)
    bench.expect(PASS, url(cluster), *OFFLINE)


def a_database_fault_blocks_no_deploy(bench: Bench) -> None:
    cluster = bench.cluster()
    configure(cluster, intercept=lambda _, one: NO_DATABASE if _is_namespace_list(one) else None)
    bench.expect(PASS, url(cluster), *OFFLINE)


def a_database_fault_on_3_needs_the_namespace(bench: Bench) -> None:
    cluster = bench.cluster(V3)
    configure(cluster, intercept=lambda _, one: NO_DATABASE if _is_namespace_list(one) else None)
    bench.expect(PASS, url(cluster), *OFFLINE, "--only-namespace", "public")


def odd_namespace_ids(bench: Bench) -> None:
    for namespace in "prod.cn", "生产":
        cluster = bench.cluster(LENIENT)
        cluster.put("orders", instance(SUBJECT), namespace=namespace)
        bench.expect(NOT_YET, url(cluster), *OFFLINE)
        bench.expect(NOT_YET, url(cluster), *OFFLINE, "--namespace", namespace)


def only_the_given_namespaces_count(bench: Bench) -> None:
    cluster = bench.cluster()
    cluster.put("orders", instance(SUBJECT), namespace="prod")
    bench.expect(PASS, url(cluster), *OFFLINE, "--only-namespace", "public")
    bench.expect(NOT_YET, url(cluster), *OFFLINE, "--only-namespace", "prod")


def a_refused_namespace_is_named(bench: Bench) -> None:
    """From 2.3.0 on, a request with such an id gets 400."""
    cluster = bench.cluster()
    configure(cluster, created_namespaces=["dev.cn"])
    cluster.put("stock", instance("10.78.2.11"), namespace="dev.cn")
    bench.expect(CANNOT_TELL, url(cluster), *OFFLINE, says=[r"dev\.cn"])


def odd_service_names(bench: Bench) -> None:
    """A request for one service trims its name and splits it at `@@`, and so finds nothing."""
    for name in "orders ", "PAY@@orders":
        cluster = bench.empty_cluster(LENIENT)
        put_online(*cluster.nodes, service=name)
        add_services(cluster, 199)
        bench.expect(NOT_YET, url(cluster), *OFFLINE)


def an_odd_service_name_still_settles(bench: Bench) -> None:
    cluster = bench.empty_cluster(LENIENT)
    put_online(*cluster.nodes, service="orders ")
    bench.later(6, lambda: take_offline(*cluster.nodes, service="orders "))
    run = bench.expect(PASS, url(cluster), *OFFLINE, "--timeout", "40s", "--settle", "5s")
    require(run.seconds > 10, f"passed after {run.seconds:.0f} s, before it had settled")


def _check_removal_between_pages(bench: Bench, is_too_large: bool) -> None:
    """Nacos pages a live set by offset. The removal moves `stock` from page 2 to page 1."""
    cluster = bench.empty_cluster(["2.5.1"])
    cluster.put("empty")
    take_offline(*cluster.nodes)
    add_services(cluster, SMALL_PAGE_SIZE - 2)
    cluster.put("stock", instance(SUBJECT))

    def remove(node: Node, request: Request) -> Answer | None:
        if request.parameters.get("pageNo") == "2":
            node.registry["public"].pop((DEFAULT_GROUP, "empty"), None)
        if is_too_large and _is_large_page(request):
            return 200, f"[{' ' * MAX_ANSWER_BYTES}]"
        return None

    configure(cluster, intercept=remove)
    bench.expect(NOT_YET, url(cluster), *OFFLINE)


def a_service_between_two_pages(bench: Bench) -> None:
    _check_removal_between_pages(bench, is_too_large=False)


def a_service_between_two_pages_of_a_large_registry(bench: Bench) -> None:
    _check_removal_between_pages(bench, is_too_large=True)


def a_namespace_is_read_as_one_page(bench: Bench) -> None:
    for versions in V1, V2, V3:
        cluster = bench.cluster(versions)
        add_services(cluster, 450)
        bench.expect(PASS, url(cluster))
        counts = _page_requests(cluster)
        require(counts == [1, 1, 1], f"{versions[0]}: the nodes were asked for {counts} pages")


def a_large_registry_is_read_once(bench: Bench) -> None:
    cluster = bench.cluster()
    add_services(cluster, 101, instances_each=100)
    put_online(cluster.nodes[2])
    bench.later(5, lambda: take_offline(cluster.nodes[2]))
    bench.expect(PASS, url(cluster), *OFFLINE, "--timeout", "40s", "--settle", "3s")
    counts = _page_requests(cluster)
    require(counts == [1, 1, 1], f"the nodes were asked for {counts} pages")


TRAPS: list[Trap] = [
    a_namespace_that_nobody_created,
    a_page_that_times_out_is_read_in_parts,
    a_slow_database_blocks_no_deploy,
    a_database_fault_blocks_no_deploy,
    a_database_fault_on_3_needs_the_namespace,
    odd_namespace_ids,
    only_the_given_namespaces_count,
    a_refused_namespace_is_named,
    odd_service_names,
    an_odd_service_name_still_settles,
    a_service_between_two_pages,
    a_service_between_two_pages_of_a_large_registry,
    a_namespace_is_read_as_one_page,
    a_large_registry_is_read_once,
]
