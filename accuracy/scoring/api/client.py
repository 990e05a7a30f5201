"""Runs `nacoscope status` against a cluster on loopback."""

import os
import subprocess
import time
from pathlib import Path
from typing import NamedTuple

from ..tool import ToolError
from .server import PORT

TIMEOUT_SECONDS = 150


class Run(NamedTuple):
    status: int
    stdout: str
    # stdout and stderr.
    output: str
    seconds: float


def status(tool: Path, host: str, *words: str, login: tuple[str, str] | None = None) -> Run:
    # The user's own login and proxy must not be used.
    environment = {
        name: value
        for name, value in os.environ.items()
        if not name.startswith("NACOS_") and not name.lower().endswith("_proxy")
    }
    if login:
        environment["NACOS_USERNAME"], environment["NACOS_PASSWORD"] = login
    began = time.monotonic()
    try:
        done = subprocess.run(
            [tool, "status", f"nacos://{host}:{PORT}", "--lang", "en", *words],
            env=environment,
            stdin=subprocess.DEVNULL,
            capture_output=True,
            encoding="utf-8",
            timeout=TIMEOUT_SECONDS,
        )
    except subprocess.TimeoutExpired:
        raise ToolError(f"status {' '.join(words)}: no answer in {TIMEOUT_SECONDS} s") from None
    return Run(done.returncode, done.stdout, done.stdout + done.stderr, time.monotonic() - began)
