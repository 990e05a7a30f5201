"""The Raft groups of Nacos: heartbeats, elections and replicated writes, as JRaft logs them."""

from collections.abc import Callable
from dataclasses import dataclass, field

from .world import RAFT_PORT, Node, Process, World

METADATA, PERSISTENT = "naming_instance_metadata", "naming_persistent_service_v2"
GROUPS = (METADATA, PERSISTENT, "naming_service_metadata", "naming_persistent_service")

HEARTBEAT_MS = 500
HEARTBEAT_TIMEOUT_MS = 2500
ELECTION_TIMEOUT_MS = 5000
# Of the errors in a row, JRaft logs the first and then every tenth.
LOGGED_ERRORS = 10

# Applies a write on a node.
Entry = Callable[[Node], None]


def _peer(node: Node) -> str:
    return f"{node.ip}:{RAFT_PORT}"


def deadline_exceeded(target: Node, seconds: str) -> str:
    return (
        f"DEADLINE_EXCEEDED: CallOptions deadline exceeded after {seconds}s. Name resolution delay "
        f"0.000000000 seconds. [closed=[], open=[[remote_addr={target.ip}/{_peer(target)}]]]"
    )


def _rpc_error(target: Node, seconds: str) -> str:
    if target.is_listening:
        return f"Status[EINTERNAL<1004>: RPC exception:{deadline_exceeded(target, seconds)}]"
    reason = f"Check connection[{_peer(target)}] fail and try to create new one"
    return f"Status[EINTERNAL<1004>: {reason}]"


@dataclass
class Replica:
    leader: Node | None
    # When it last heard its leader.
    heard: int
    term: int = 1
    applied: int = 0
    # Of a leader: when each peer last answered.
    contacts: dict[Node, int] = field(default_factory=dict)


class Group:
    def __init__(self, world: World, name: str):
        self._world, self._name = world, name
        self._entries: list[Entry] = []
        self._quorum = len(world.nodes) // 2 + 1
        self._conf = ",".join(map(_peer, world.nodes))
        leader = world.random.choice(world.nodes)
        self._replicas = {node: Replica(leader, world.now) for node in world.nodes}
        self._lead(leader)

    def start(self, node: Node) -> None:
        self._world.spawn(node, self._watch_leader(node), self._world.random.randrange(5000))

    def restart(self, node: Node) -> None:
        """The node keeps its term, and applies all entries again."""
        old = self._replicas[node]
        self._replicas[node] = Replica(None, self._world.now, old.term)
        self._world.log(node, "protocol-raft", f"INFO create raft group : {self._name}")
        last = f"lastLogId=LogId [index={old.applied + old.term}, term={old.term}]"
        self._log(node, "INFO", f"init, term={old.term}, {last}, conf={self._conf}, oldConf=.")
        # The only member of a group elects itself at once.
        if not self._world.peers(node):
            self._elect(node, [])
        self.start(node)

    def leader_for(self, node: Node) -> Node | None:
        return self._replicas[node].leader

    def write(self, node: Node, entry: Entry) -> bool:
        """Whether the write, which a node sends to its leader, is committed."""
        leader = self.leader_for(node)
        if leader is None or self.leader_for(leader) is not leader or not self._answers(leader, node):
            return False
        reached = [one for one in self._world.nodes if self._answers(one, leader)]
        if len(reached) < self._quorum:
            return False
        self._entries.append(entry)
        # Followers learn of the commit with the next heartbeat.
        self._apply(leader)
        return True

    def _answers(self, target: Node, sender: Node) -> bool:
        return self._world.answers(target, sender, RAFT_PORT)

    def _log(self, node: Node, level: str, text: str) -> None:
        self._world.log(node, "alipay-jraft", f"{level} Node <{self._name}/{_peer(node)}> {text}")

    def _apply(self, node: Node) -> None:
        replica = self._replicas[node]
        for entry in self._entries[replica.applied :]:
            entry(node)
        replica.applied = len(self._entries)

    def _follow(self, node: Node, leader: Node, term: int) -> None:
        replica = self._replicas[node]
        if (replica.leader, replica.term) != (leader, term):
            replica.leader, replica.term = leader, term
            self._world.log(
                node,
                "protocol-raft",
                f"INFO This Raft event changes : RaftEvent{{groupId='{self._name}', "
                f"leader='{_peer(leader)}', term={term}, "
                f"raftClusterInfo=[{self._conf.replace(',', ', ')}]}}",
            )
        replica.heard = self._world.now
        self._apply(node)

    def _lead(self, node: Node) -> None:
        world, replica = self._world, self._replicas[node]
        replica.contacts = dict.fromkeys(world.peers(node), world.now)
        for peer in replica.contacts:
            world.spawn(node, self._replicate(node, peer), world.random.randint(5, 100))
        world.spawn(node, self._watch_quorum(node))

    def _leads(self, node: Node, term: int) -> bool:
        return self._replicas[node].leader is node and self._replicas[node].term == term

    def _replicate(self, node: Node, peer: Node) -> Process:
        term, errors = self._replicas[node].term, 0
        while self._leads(node, term):
            if not self._answers(peer, node):
                if peer.is_listening:
                    yield HEARTBEAT_TIMEOUT_MS
                if errors % LOGGED_ERRORS == 0 and self._leads(node, term):
                    text = (
                        f"WARN Fail to issue RPC to {_peer(peer)}, consecutiveErrorTimes={errors + 1}"
                        f", error={_rpc_error(peer, '2.499979608')}, groupId={self._name}"
                    )
                    self._world.log(node, "alipay-jraft", text)
                errors += 1
            elif self._replicas[peer].term <= term:
                errors, self._replicas[node].contacts[peer] = 0, self._world.now
                self._follow(peer, node, term)
            yield HEARTBEAT_MS

    def _watch_quorum(self, node: Node) -> Process:
        world, replica = self._world, self._replicas[node]
        term = replica.term
        while self._leads(node, term):
            dead = [p for p, at in replica.contacts.items() if world.now - at > ELECTION_TIMEOUT_MS]
            if len(world.nodes) - len(dead) < self._quorum:
                replica.leader, replica.heard = None, world.now
                text = f"term={term}, deadNodes={','.join(map(_peer, dead))}, conf={self._conf}."
                self._log(node, "WARN", f"steps down when alive nodes don't satisfy quorum, {text}")
                text = f"Majority of the group dies: {len(dead)}/{len(world.nodes)}"
                text = f"INFO onLeaderStop: status=Status[ERAFTTIMEDOUT<10001>: {text}]."
                world.log(node, "alipay-jraft", text)
            yield ELECTION_TIMEOUT_MS // 2

    def _has_leader(self, node: Node) -> bool:
        replica = self._replicas[node]
        is_recent = self._world.now - replica.heard < ELECTION_TIMEOUT_MS
        return replica.leader is node or (replica.leader is not None and is_recent)

    def _watch_leader(self, node: Node) -> Process:
        world, replica = self._world, self._replicas[node]
        while True:
            if not self._has_leader(node):
                if replica.leader:
                    lost, replica.leader = _peer(replica.leader), None
                    world.log(
                        node,
                        "alipay-jraft",
                        f"INFO onStopFollowing: LeaderChangeContext [leaderId={lost}, "
                        f"term={replica.term}, status=Status[ERAFTTIMEDOUT<10001>: "
                        f"Lost connection from leader {lost}.]].",
                    )
                if world.now - replica.heard >= ELECTION_TIMEOUT_MS:
                    self._stand_for_election(node)
            yield ELECTION_TIMEOUT_MS + world.random.randrange(1000)

    def _stand_for_election(self, node: Node) -> None:
        world, replica = self._world, self._replicas[node]
        self._log(node, "INFO", f"term {replica.term} start preVote.")
        voters = [peer for peer in world.peers(node) if self._ask_for_vote(node, peer)]
        if len(voters) + 1 >= self._quorum:
            self._elect(node, voters)

    def _elect(self, node: Node, voters: list[Node]) -> None:
        world, replica = self._world, self._replicas[node]
        self._log(node, "INFO", f"start vote and grant vote self, term={replica.term}.")
        term = max(self._replicas[one].term for one in (node, *voters)) + 1
        self._log(node, "INFO", f"become leader of group, term={term}, conf={self._conf}, oldConf=.")
        world.log(node, "alipay-jraft", f"INFO onLeaderStart: term={term}.")
        for one in (node, *voters):
            self._follow(one, node, term)
        self._lead(node)

    def _ask_for_vote(self, node: Node, peer: Node) -> bool:
        if not self._answers(peer, node):
            delay_ms = ELECTION_TIMEOUT_MS if peer.is_listening else 2
            self._world.spawn(node, self._fail_vote(node, peer), delay_ms)
            return False
        own, other = self._replicas[node], self._replicas[peer]
        request = f"PreVoteRequest from {_peer(node)}, term={own.term + 1}, currTerm={other.term}"
        if other.leader and self._has_leader(peer):
            is_granted, reason = False, f"the leader {_peer(other.leader)}'s lease is still valid"
            self._log(peer, "INFO", f"ignore {request}, because {reason}.")
        else:
            is_granted = (own.term, own.applied) >= (other.term, other.applied)
            self._log(
                peer,
                "INFO",
                f"received {request}, granted={str(is_granted).lower()}, "
                f"requestLastLogId=LogId [index={own.applied + own.term}, term={own.term}], "
                f"lastLogId=LogId [index={other.applied + other.term}, term={other.term}].",
            )
        text = f"from {_peer(peer)}, term={other.term}, granted={str(is_granted).lower()}."
        self._log(node, "INFO", f"received PreVoteResponse {text}")
        return is_granted

    def _fail_vote(self, node: Node, peer: Node) -> Process:
        self._log(node, "WARN", f"PreVote to {_peer(peer)} error: {_rpc_error(peer, '4.999996257')}.")
        yield 0
