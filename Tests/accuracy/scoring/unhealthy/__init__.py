"""Checks the answers on clusters whose members or Raft groups are in trouble.

accuracy/unhealthy/README.md describes the recordings.
"""

from .checks import score

__all__ = ["score"]
