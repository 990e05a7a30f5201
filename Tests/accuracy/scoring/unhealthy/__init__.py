"""Checks the answers on clusters whose members or Raft groups are in trouble.

Tests/accuracy/unhealthy/README.md describes the recordings.
"""

from .checks import score

__all__ = ["score"]
