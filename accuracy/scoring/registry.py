"""The scorers, by the name that `scorer` has in thresholds.toml."""

from .suite import Scorer

SCORERS: dict[str, Scorer] = {
}
