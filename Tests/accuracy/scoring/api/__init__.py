"""Checks `status nacos://…` against clusters on loopback. See accuracy/api/README.md."""

from .checks import score

__all__ = ["score"]
