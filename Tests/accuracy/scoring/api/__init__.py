"""Checks `status nacos://…` against clusters on loopback. See Tests/accuracy/api/README.md."""

from .checks import score

__all__ = ["score"]
