"""What the short answer must say about each recorded state. The expectations are model-labelled."""

from typing import NamedTuple


class Expected(NamedTuple):
    # Whether something is left to do. None allows both.
    has_task: bool | None
    says: tuple[str, ...] = ()
    never: tuple[str, ...] = ()


class Sources(NamedTuple):
    """None where a source is not judged."""

    answers: Expected | None
    logs: Expected | None = None
    logs_after_offline: Expected | None = None


THIRD = r"node3|\.1?3:[78]848"
NETWORK = r"check the (network|connections?|link)|link was broken|port \d+ is closed|was paused|cut off"
READDRESSED = r"address of \S+ changed|the old address"
BY_ITSELF = r"arrives by itself"

CALM = Expected(False)
LEFT_OUT = Expected(True, (THIRD, "raft", "restart"), (NETWORK, READDRESSED, BY_ITSELF))
LISTS_DIFFER = Expected(
    True, (THIRD, r"cluster\.conf|member list"), (NETWORK, READDRESSED, BY_ITSELF)
)
NO_LEADER = Expected(True, ("leader",), (NETWORK,))
SYNC_PORT = Expected(True, (THIRD, "9849"), (r"\.[12]:8848 and the other nodes", "was paused"))
RAFT_PORT = Expected(True, (THIRD, "7848"), (READDRESSED,))
RESTART = Expected(None, ("restart|started",), (NETWORK,))
TOO_LARGE = Expected(
    True, (THIRD, "large|size|limit"), (NETWORK, "is reachable|can reach it|--layout")
)
ONLY_PERSISTENT = Expected(None, ("persistent",), (NETWORK,))

STATES = {
    "healthy": Sources(CALM, CALM),
    "raft-port-closed": Sources(None, RAFT_PORT, RAFT_PORT),
    "raft-port-of-leader-closed": Sources(
        Expected(True, (THIRD, "raft|7848")), RAFT_PORT, RAFT_PORT
    ),
    "sync-port-closed": Sources(SYNC_PORT, SYNC_PORT, SYNC_PORT),
    "started-without-data": Sources(CALM, RESTART),
    "member-lists-differ": Sources(LISTS_DIFFER, LISTS_DIFFER, LISTS_DIFFER),
    "member-lists-differ-without-zone": Sources(None, LISTS_DIFFER),
    "member-put-back": Sources(LEFT_OUT, LEFT_OUT, LEFT_OUT),
    "member-put-back-and-restarted": Sources(CALM, RESTART),
    "new-addresses": Sources(NO_LEADER, Expected(True, ("address", "resetPeers"), (NETWORK,))),
    "new-addresses-peers-reset": Sources(CALM, CALM),
    "new-addresses-on-1.4": Sources(ONLY_PERSISTENT, ONLY_PERSISTENT),
    "large-registry": Sources(Expected(None, ("restart", r"\d Mi?B"))),
    # It is only a step of the restart that `follow` sees.
    "large-registry-just-restarted": Sources(None),
    "large-registry-restarted": Sources(Expected(True, (THIRD,), (NETWORK,)), TOO_LARGE),
    "single-server": Sources(CALM, CALM),
    "single-server-new-address": Sources(NO_LEADER, Expected(True, ("address",), (NETWORK,))),
}
