"""Checks archives, exports, remote hosts, secrets and printed commands.

No check uses the network: ssh, docker and kubectl are replaced by scripts.
"""

import subprocess
import tarfile
import tempfile
from functools import partial
from pathlib import Path

from ..suite import Context, Options, Result, percent
from . import advice, inputs, remote, secrets
from .workspace import Check, Workspace

CHECKS = [*inputs.CHECKS, *remote.CHECKS, *secrets.CHECKS, *advice.CHECKS]


def failure(context: Context, check: Check) -> str | None:
    """Runs a check in a new directory. Returns None if it passes."""
    with tempfile.TemporaryDirectory() as directory:
        workspace = Workspace(context, Path(directory))
        try:
            has_passed, observed = check(workspace)
        except subprocess.TimeoutExpired as error:
            has_passed, observed = False, f"no answer in {error.timeout:.0f} s"
        except (OSError, tarfile.TarError) as error:
            has_passed, observed = False, str(error)
    return None if has_passed else f"{check.__name__}: {observed[:300]}"


def score(context: Context, options: Options) -> Result:
    failures = [line for line in context.map(partial(failure, context), CHECKS) if line]
    passed = percent(len(CHECKS) - len(failures), len(CHECKS))
    return Result({"passed": passed, "checks": len(CHECKS)}, failures)
