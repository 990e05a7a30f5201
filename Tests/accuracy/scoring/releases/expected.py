"""The bugs, and the true and false statements about the captures. All are model-labelled."""

from typing import NamedTuple

OLD_MODE = "1.x mode"
MAX_TASKS = 3
# Stands for the whole capture, in place of the name of an episode.
END = "end"


class Bug(NamedTuple):
    fixed: str
    # The words for its mechanism, which a task must have on a fixed release too.
    mechanism: str = ""
    # The release from which ordinary deployments can set it off.
    routine_from: str | None = None

    def is_routine_on(self, version: str) -> bool:
        return self.routine_from is not None and self.routine_from <= version < self.fixed


BUGS = {
    "#4364": Bug("1.4.1", "does not answer, but its peers still forward"),
    "#8099": Bug("2.1.1", "late, behind the retries to node"),
    "#10056": Bug("2.3.0", routine_from="2.1.2"),
    "#10406": Bug("2.3.0"),
    # A fixed release drops a dead connection, so there the same lines are those of a live client.
    "#10773": Bug("2.3.0", "confirms no pushes"),
    "#10975": Bug("2.3.0", routine_from="2.0"),
    "#11701": Bug("2.3.1"),
}


class Statements(NamedTuple):
    says: tuple[str, ...] = ()
    never: tuple[str, ...] = ()


STATEMENTS = {
    ("1.4.0/dead-node", "node_dies"): Statements(
        says=("still forward to it", "13 services cannot register or go offline"),
        never=("node1 still list", "may still get calls", "still online on node1"),
    ),
    ("1.4.0/dead-node", END): Statements(never=("earlier logs are gone",)),
    ("2.0.3/dead-node", "offline_reconnects"): Statements(
        says=(r"LEFT TO DO .{0,200}10\.78\.35\.90", "quick reconnect"),
        never=("will go online", "TO CHECK"),
    ),
    ("2.0.3/dead-node", "node_loses_data"): Statements(never=("stopped sending data",)),
    ("2.0.3/dead-node", END): Statements(
        says=(r"20:22:5\d critical",), never=("has sent no heartbeat for",)
    ),
    ("2.0.3/repairs", "dead_node_removed"): Statements(never=("but removed nothing",)),
    ("2.2.3/dead-host", "registers_twice"): Statements(
        never=(r"10\.78\.19\.24\S* \S+ (is still|may still be) online", r"10\.30\.4\.2\b.{20}missing")
    ),
    ("2.2.3/dead-host", "persistent_survives"): Statements(
        says=(r"mq-broker.{0,200}\b3[01] s",),
        never=(r"10\.78\.61\.(90|193).{0,100}2 min", "which has not applied its removal"),
    ),
}
