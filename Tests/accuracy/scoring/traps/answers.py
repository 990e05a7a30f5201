"""What a complete read means, and what the answer says about it."""

from ..api import mock
from ..api.mock import Answer, Node, instance
from ..api.server import Request
from ..cases import require
from .bench import (
    CANNOT_TELL, NOT_YET, OFFLINE, OTHER, PASS, SUBJECT, V1, Bench, Trap, configure, put_online, url,
)

NO_LEADER: Answer = 503, "server is DOWNnow, detailed error message: Optional[Could not find leader!]"


def _unhealthy_on_third(bench: Bench) -> mock.Cluster:
    cluster = bench.empty_cluster(V1)
    put_online(*cluster.nodes)
    cluster.nodes[2].put("orders", instance(SUBJECT, healthy=False), instance(OTHER))
    return cluster


def a_lasting_difference_in_health_on_1_counts(bench: Bench) -> None:
    run = bench.expect(NOT_YET, url(_unhealthy_on_third(bench)), says=[SUBJECT])
    require(run.seconds >= 12, f"reported it after {run.seconds:.0f} s")


def health_spreads_slowly_on_1(bench: Bench) -> None:
    """1.x sends a change of health only with its checksums, every 5 s."""
    cluster = _unhealthy_on_third(bench)
    bench.later(8, lambda: put_online(cluster.nodes[2]))
    bench.expect(PASS, url(cluster))


def settle_alone_waits(bench: Bench) -> None:
    run = bench.expect(PASS, url(bench.cluster()), *OFFLINE, "--settle", "4s")
    require(run.seconds >= 4, f"passed after {run.seconds:.0f} s")


def weight_zero_is_not_online(bench: Bench) -> None:
    cluster = bench.empty_cluster()
    cluster.put("orders", instance(SUBJECT, weight=0.0), instance(OTHER))
    bench.expect(NOT_YET, url(cluster), f"{SUBJECT}:8080", "--expect", "online")


def the_last_instance_is_mentioned(bench: Bench) -> None:
    """Consumers that ignore an empty list keep it."""
    cluster = bench.cluster()
    bench.expect(PASS, url(cluster), *OFFLINE, never=["last instance"])
    cluster.put("orders", instance(SUBJECT, enabled=False))
    bench.expect(PASS, url(cluster), *OFFLINE, says=["last instance"])


def a_service_without_a_healthy_instance(bench: Bench) -> None:
    cluster = bench.empty_cluster()
    cluster.put("orders", instance(SUBJECT, healthy=False), instance(OTHER, healthy=False))
    for command in "status", "analyze":
        bench.expect((0, 1), url(cluster), says=["orders"], never=["✓"], command=command)


def pushes_are_switched_off(bench: Bench) -> None:
    cluster = bench.cluster()
    for node in cluster.nodes:
        node.switches["pushEnabled"] = False
    bench.expect(PASS, url(cluster), "--brief", says=["push"], command="analyze")
    bench.expect(PASS, url(cluster))


def a_503_shows_its_cause(bench: Bench) -> None:
    cluster = bench.cluster()

    def refuse(node: Node, request: Request) -> Answer | None:
        return NO_LEADER if node is cluster.nodes[2] and "/ns/" in request.path else None

    configure(cluster, intercept=refuse)
    bench.expect(CANNOT_TELL, url(cluster), *OFFLINE, says=["Could not find leader"])


def release_2_0_0_is_not_supported(bench: Bench) -> None:
    """It answers the request for a page with an empty body."""
    cluster = bench.cluster(["2.0.0"] * 3)
    bench.expect(CANNOT_TELL, url(cluster), *OFFLINE, says=[r"2\.0\.0", "not supported"])


TRAPS: list[Trap] = [
    a_lasting_difference_in_health_on_1_counts,
    health_spreads_slowly_on_1,
    settle_alone_waits,
    weight_zero_is_not_online,
    the_last_instance_is_mentioned,
    a_service_without_a_healthy_instance,
    pushes_are_switched_off,
    a_503_shows_its_cause,
    release_2_0_0_is_not_supported,
]
