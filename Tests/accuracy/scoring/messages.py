"""Feeds a capture to `follow` as it grew, and counts the messages for people.

The replay does not run against the clock: each step waits until `follow` has reported on the lines
of the step before. So the result is the same on a slow or busy machine.
"""

import os
import re
import signal
import subprocess
import time
from collections.abc import Collection, Iterable
from itertools import groupby
from pathlib import Path
from tempfile import TemporaryDirectory

from . import printed
from .headlines import HEADLINE as HEADLINE
from .logs import GC_STAMP, epoch_ms
from .replay import EXIT_TIMEOUT_SECONDS, Record, prepare
from .suite import Context, Options, Result
from .tool import ToolError
from .truth.capture import Capture

PROGRESS_LINE = re.compile(r"^(\S+): read up to (\S+Z)\n", re.M)
# The first report needs some lines of each node.
HEAD_START_SECONDS = 30
POLL_SECONDS = 0.01
REPEAT_REQUEST_SECONDS = 3
STEP_TIMEOUT_SECONDS = 120
# `follow` holds its report while it suspects a step of a clock, and only further lines end that.
HELD_REPORT_SECONDS = 3


def score(context: Context, options: Options) -> Result:
    """Options: `capture`, and `step`, the seconds of log time between two reports.

    pages       messages of severity warning or critical, including those that announce an end,
                but not the one with which an incident rises to critical
    taken-back  messages of any severity that retract an earlier one
    notices     messages of a lower severity
    """
    capture = Capture(context.capture(options["capture"]))
    messages = printed.dated(capture, play_timed(context, capture, options["step"]))
    pages = [one.headline for one in printed.counted_pages(messages)]
    retractions = [one.headline for one in messages if one.headline.label == "taken back"]
    return Result(
        {
            "pages": len(pages),
            "taken-back": len(retractions),
            "notices": sum(not one.headline.is_page for one in messages),
        },
        [f"pages: {one.line}" for one in pages] + [f"taken-back: {one.line}" for one in retractions],
    )


def play(context: Context, capture: Capture, step_seconds: int, begin: int | None = None) -> str:
    """What `follow` prints while the logs of the capture grow. It starts at the moment `begin`."""
    return "".join(text for _, text in play_timed(context, capture, step_seconds, begin))


def play_timed(
    context: Context,
    capture: Capture,
    step_seconds: int,
    begin: int | None = None,
    omitted_files: Collection[str] = (),
    extra: Iterable[str] = (),
    end: int | None = None,
) -> list[tuple[int, str]]:
    """Like `play`, in pieces of whole lines, each with the true time at which its step ended.

    The logs stop growing at the moment `end`.
    """
    with TemporaryDirectory(prefix="nacoscope-messages-") as temporary:
        work = Path(temporary)
        records = [one for one in prepare(capture, work) if one.file.name not in omitted_files]
        if end:
            records = [one for one in records if one.seconds < end / 1000]
        start = begin / 1000 if begin else capture.start / 1000 + HEAD_START_SECONDS
        steps = groupby(records, lambda one: max(-1, (one.seconds - start) // step_seconds))
        newest = _append(next(steps)[1], capture.clock_steps)
        follower = SteppedFollower(context, work, capture.clock_steps, extra)
        try:
            follower.await_report(newest)
            pieces = [(round(1000 * start), follower.new_lines())]
            for step, due in steps:
                follower.feed(due)
                moment = round(1000 * (start + (step + 1) * step_seconds))
                pieces.append((moment, follower.new_lines()))
            follower.finish()
            return [*pieces, (pieces[-1][0], follower.new_lines())]
        finally:
            follower.kill()


class SteppedFollower:
    """A run of `follow` on the node folders in `work`, which prints how far it has read.

    The times of the nodes in `ahead` do not show that, because their clocks jump. Without `-o` in
    `extra`, `follow` builds a report only when it notices a change, as it does for most users.
    """

    def __init__(
        self, context: Context, work: Path, ahead: Collection[str] = (), extra: Iterable[str] = ()
    ):
        self._ahead = ahead
        self._output, self._errors = work / "follow.out", work / "follow.err"
        self._returned_bytes = 0
        self._parsed_error_bytes = 0
        self._newest_seconds: dict[str, int] = {}
        command = [
            *(str(context.tool), "follow"),
            *(f"{node.name}={node}" for node in sorted(work.glob("node*"))),
            *("-v", "--lang", "en", "--fail-on", "never"),
            *extra,
        ]
        with self._output.open("wb") as output, self._errors.open("wb") as errors:
            self._process = subprocess.Popen(
                command, stdin=subprocess.DEVNULL, stdout=output, stderr=errors
            )

    def feed(self, records: Iterable[Record]) -> None:
        """Appends the records while the program is stopped, so that it finds them all at once."""
        self._process.send_signal(signal.SIGSTOP)
        os.waitid(os.P_PID, self._process.pid, os.WSTOPPED | os.WEXITED | os.WNOWAIT)
        newest = _append(records, self._ahead)
        # SIGHUP asks for a report now; otherwise their rate depends on the time that they take.
        self._process.send_signal(signal.SIGHUP)
        self._process.send_signal(signal.SIGCONT)
        self.await_report(newest, may_be_held=bool(self._ahead))

    def await_report(self, newest: int, may_be_held: bool = False) -> None:
        began = requested = time.monotonic()
        while self._newest_read() < newest:
            now = time.monotonic()
            if self._process.poll() is not None or now - began > STEP_TIMEOUT_SECONDS:
                raise self._failure(f"did not report on the lines up to {newest}")
            if may_be_held and now - began > HELD_REPORT_SECONDS:
                return
            # A request can be answered just before the new lines are noticed. Until the program has
            # printed its progress, it may have no handler for the signal.
            if now - requested > REPEAT_REQUEST_SECONDS and self._newest_seconds:
                self._process.send_signal(signal.SIGHUP)
                requested = now
            time.sleep(POLL_SECONDS)

    def new_lines(self) -> str:
        """The complete lines that were printed since the last call."""
        data = self._output.read_bytes()[self._returned_bytes :]
        lines = data[: data.rfind(b"\n") + 1]
        self._returned_bytes += len(lines)
        return lines.decode()

    def finish(self) -> None:
        self._process.terminate()
        if self._process.wait(EXIT_TIMEOUT_SECONDS) != 0:
            raise self._failure("failed")

    def kill(self) -> None:
        self._process.kill()
        self._process.wait()

    def _newest_read(self) -> int:
        with self._errors.open("rb") as errors:
            errors.seek(self._parsed_error_bytes)
            data = errors.read()
        lines = data[: data.rfind(b"\n") + 1]
        self._parsed_error_bytes += len(lines)
        for node, stamp in PROGRESS_LINE.findall(lines.decode(errors="replace")):
            self._newest_seconds[node] = epoch_ms(stamp) // 1000
        times = (second for node, second in self._newest_seconds.items() if node not in self._ahead)
        return max(times, default=0)

    def _failure(self, problem: str) -> ToolError:
        errors = self._errors.read_text(encoding="utf-8", errors="replace")[-500:]
        return ToolError(f"follow {problem} (exit status {self._process.returncode}): {errors}")


def _append(records: Iterable[Record], ahead: Collection[str]) -> int:
    """Appends records, which are in time order, and returns the second of the last to wait for."""
    parts: dict[Path, list[bytes]] = {}
    newest = 0.0
    for record in records:
        parts.setdefault(record.file, []).append(record.text)
        # The program need not read GC logs.
        if not GC_STAMP.match(record.text) and not any(one in record.file.parts for one in ahead):
            newest = record.seconds
    # `follow` takes the last record of a file as complete once the file has been idle for a moment.
    idle_since = time.time() - 1
    for file, texts in parts.items():
        with file.open("ab") as output:
            output.writelines(texts)
        os.utime(file, (idle_since, idle_since))
    return int(newest)
