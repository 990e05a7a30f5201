"""What a right answer to each episode says. The expectations are model-labelled."""

from typing import NamedTuple


class Expected(NamedTuple):
    # A pattern for the text that gives the cause. Empty for routine and maintenance.
    cause: str = ""
    # The kinds of node problem that describe the episode. Any other kind that names a cause counts
    # as wrong, so a new kind must be entered here.
    kinds: tuple[str, ...] = ()
    # The most incidents of severity warning or worse.
    incidents: int = 1
    # Whether the fault stays after the row `episode_end`.
    is_lasting: bool = False


MEMORY = r"memory|heap|garbage|\bGC\b"
# A text that matches three of these lists possibilities, and gives no cause.
UNRELATED_CAUSES = (
    *(MEMORY, r"\bCPU\b", r"resolve|DNS", r"database", r"clock", r"open .{0,12}files"),
    r"cut off|split|firewall|network",
)

EXPECTED = {
    "deploy_wave": Expected(incidents=0),
    "persistent_routine": Expected(incidents=0),
    "rolling_restart": Expected(kinds=("down", "maintenance")),
    "scale_in": Expected(kinds=("down", "maintenance")),
    "persistent_left": Expected(r"ephemeral=false|persistent"),
    "zones_split": Expected(r"cut off|partition|split", ("cut-off", "link", "split")),
    "one_link": Expected(r"reach|link", ("link",)),
    "one_way": Expected(
        r"inbound|incoming|one direction|one-way|(cannot|could not) (reach|connect)",
        ("cut-off", "link", "one-way"),
    ),
    "packet_loss": Expected(
        r"unstable|unreliable|intermittent|lossy|loses packets|packet loss|repeatedly|flapping|slow",
        ("slow", "link", "lossy"),
    ),
    "two_faults": Expected(r"7848", ("port-closed", "paused"), incidents=2),
    "majority_down": Expected(r"majority|quorum", ("down", "majority-lost")),
    "throttled": Expected(r"CPU|slow|paused", ("slow", "paused")),
    "heap_full": Expected(MEMORY, ("slow", "paused", "heap-full")),
    "out_of_files": Expected(r"open .{0,12}files|file descriptor", ("log-hole", "out-of-files")),
    "database_down": Expected(r"database", ("database",)),
    "clients_cut": Expected(
        r"9848|clients? .{0,60}(all|every|any) node|(all|every) .{0,40}clients?", ("clients-cut",)
    ),
    "names_fail": Expected(r"resolve|DNS|unknown host", ("down", "maintenance", "name-lookup")),
    "stop_providers_behind": Expected(r"7848", ("port-closed",)),
    "stop_cut_node": Expected(r"cut off|down|stopped", ("cut-off", "down")),
    "cut_while_down": Expected(r"majority|quorum", ("down", "link", "majority-lost")),
    "wrong_identity": Expected(r"identity", ("down", "misconfigured")),
    "clock_step": Expected(r"clock", ("clock-step",), is_lasting=True),
}
