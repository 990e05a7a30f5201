"""Runs `nacoscope status` against a cluster on loopback."""

import os
import signal
import subprocess
import tempfile
import time
from collections.abc import Callable, Mapping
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


def _environment(variables: Mapping[str, str] | None) -> dict[str, str]:
    # The user's own login and proxy must not be used.
    environment = {
        name: value
        for name, value in os.environ.items()
        if not name.startswith("NACOS_") and not name.lower().endswith("_proxy")
    }
    return {**environment, "LC_ALL": "C.UTF-8", "TZ": "UTC", **(variables or {})}


def status(tool: Path, host: str, *words: str, login: tuple[str, str] | None = None) -> Run:
    variables = {"NACOS_USERNAME": login[0], "NACOS_PASSWORD": login[1]} if login else None
    return run(tool, "status", f"nacos://{host}:{PORT}", *words, variables=variables)


def run(tool: Path, *words: str, variables: Mapping[str, str] | None = None) -> Run:
    began = time.monotonic()
    try:
        done = subprocess.run(
            [tool, *words, "--lang", "en"],
            env=_environment(variables),
            stdin=subprocess.DEVNULL,
            capture_output=True,
            encoding="utf-8",
            timeout=TIMEOUT_SECONDS,
        )
    except subprocess.TimeoutExpired:
        raise ToolError(f"{' '.join(words)}: no answer in {TIMEOUT_SECONDS} s") from None
    return Run(done.returncode, done.stdout, done.stdout + done.stderr, time.monotonic() - began)


class Follower:
    """A running `nacoscope follow`. Closing it ends the process."""

    def __init__(self, tool: Path, *words: str, variables: Mapping[str, str] | None = None) -> None:
        self._file = tempfile.TemporaryFile()
        self._process = subprocess.Popen(
            [tool, "follow", *words, "--lang", "en"],
            env=_environment(variables),
            stdin=subprocess.DEVNULL,
            stdout=self._file,
            stderr=self._file,
        )

    @property
    def output(self) -> str:
        """stdout and stderr so far."""
        # The process shares the offset of the file, so it must not move.
        descriptor = self._file.fileno()
        return os.pread(descriptor, os.fstat(descriptor).st_size, 0).decode(errors="replace")

    def wait_until(self, condition: Callable[[], bool], seconds: float) -> bool:
        """False if the time is up, or the process has ended, before the condition holds."""
        deadline = time.monotonic() + seconds
        while not condition():
            if time.monotonic() > deadline or self._process.poll() is not None:
                return False
            time.sleep(0.2)
        return True

    def interrupt(self) -> None:
        """Ends it as a user does, so that it prints its last report."""
        self._process.send_signal(signal.SIGINT)
        self._process.wait(TIMEOUT_SECONDS)

    def close(self) -> None:
        self._process.kill()
        self._process.wait()
        self._file.close()
