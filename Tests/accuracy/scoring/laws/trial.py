"""What the laws share while they check one capture."""

from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from pathlib import Path
from random import Random
from tempfile import TemporaryDirectory
from typing import TypeVar

from .. import tool
from ..logs import files_under, read_log, write_unless_empty
from ..suite import Context
from ..tally import Tally
from ..truth.cluster import Truth
from ..truth.listings import wrong_listings

# An instance that polling showed wrongly listed for this long is harmed.
HARMED_S = 20

Value = TypeVar("Value", str, int)


class Trial:
    def __init__(self, context: Context, truth: Truth):
        self.context, self.truth, self.tally = context, truth, Tally()
        self.nodes = truth.sources(servers_only=True)
        self.whole = tool.cached_report(context, *self.nodes, statuses=(0, 1, 2))
        self.harm = wrong_listings(truth, HARMED_S)
        self.harmed_ips = {period.place.ip for period in self.harm}

    def report(self, *arguments: str | Path, stdin: bytes | None = None) -> tool.Json | None:
        return tool.report_unless_refused(self.context, *arguments, "--threads", "1", stdin=stdin)

    @contextmanager
    def logs_until(
        self, moment: int, nodes: Sequence[Path], prefixes: tuple[str, ...] = ("",)
    ) -> Iterator[Path]:
        """A directory with what the nodes had logged by then, in the files that begin so."""
        with TemporaryDirectory(prefix="nacoscope-laws-") as copy:
            for node in nodes:
                reading = self.truth.local_time(node.name, moment)
                for file in files_under(node):
                    if file.name.startswith(prefixes):
                        target = copy / file.relative_to(node.parent)
                        write_unless_empty(target, read_log(file).until(reading))
            yield Path(copy)


def sample(random: Random, values: set[Value], count: int) -> list[Value]:
    return random.sample(sorted(values), min(count, len(values)))
