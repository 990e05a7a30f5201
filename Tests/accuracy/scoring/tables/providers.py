"""Restarts, takes offline and removes HTTP providers at random moments, and counts their heartbeats."""

from collections.abc import Iterator
from dataclasses import dataclass
from datetime import datetime, timedelta, timezone
from pathlib import Path
from random import Random

from .. import tool
from ..logs import epoch_ms
from ..suite import Context

# The size of the answer to a heartbeat whose instance is unknown; that of 2.x does not show it.
VERSIONS = {"1.4.7": 51, "2.3.2": 75}
START = datetime(2026, 6, 9, 14, 0, tzinfo=timezone(timedelta(hours=8)))
PROVIDERS, RUN_MS, BEAT_MS = 25, 1_500_000, 5000
REFUSED_SHARE = 0.05
OPERATOR = "10.0.0.9"


@dataclass
class Request:
    """An offline or removal by an operator, and the heartbeats of that process which were logged after it."""

    second: int
    count: int = 0
    refused: int = 0


class Provider:
    """One address. Times are ms after the start; a request is logged when it ends."""

    def __init__(self, ip: str, version: str, random: Random):
        self.ip, self.version, self.random = ip, version, random
        # Clients before 1.2 send their first heartbeat along with their registration.
        self.agent = random.choice(("Nacos-Java-Client:v1.1.4", "Nacos-Java-Client:v1.4.2"))
        self.lines: list[tuple[int, str]] = []
        self.requests: list[Request] = []
        self.open: Request | None = None
        self.is_registered, self.next_beat = False, 0
        now = self._start(random.randint(0, 20_000))
        while now < RUN_MS - 120_000:
            now = self._act(now)
        self._beat_until(RUN_MS)

    def _act(self, now: int) -> int:
        now = self._beat_until(now + self.random.randint(15_000, 60_000))
        action = self.random.choice(("restart", "offline", "delete"))
        if action == "restart":
            return self._restart(now)
        method, query = ("PUT", "&enabled=false") if action == "offline" else ("DELETE", "")
        self.open = Request(self._log(now, method, query=query, by=OPERATOR) // 1000)
        self.requests.append(self.open)
        self.is_registered = action == "offline"
        # The long ones outlast the ten minutes for which a request is tracked.
        longest = self.random.choice((40_000, 40_000, 120_000, 800_000))
        end = min(RUN_MS - 60_000, now + self.random.randint(20_000, longest))
        if end - now > 300_000:
            # The process stands still for a minute.
            self._beat_until(end - 120_000)
            self.next_beat += 60_000
        now = self._beat_until(end)
        ending = self.random.choice(("online", "restart", "kill") if action == "offline" else ("restart", "kill"))
        if ending == "restart":
            return self._restart(now)
        self.open = None
        if ending == "kill":
            return self._start(now + self.random.randint(8000, 40_000))
        return self._log(now, "PUT", query="&enabled=true", by=OPERATOR)

    def _restart(self, now: int) -> int:
        self.open = None
        # A heartbeat that is on its way ends after the deregistration.
        if self.random.random() < 0.3 and now % 1000 < 900:
            self._log(now - 1, "PUT", "/beat", took=60)
        self._log(now, "DELETE")
        return self._start(now + self.random.randint(2000, 40_000))

    def _start(self, now: int) -> int:
        if self.agent.endswith("1.1.4"):
            self._log(now + self.random.randint(-30, 30), "PUT", "/beat")
        self.is_registered, self.next_beat = True, now + BEAT_MS
        return self._log(now, "POST")

    def _beat_until(self, end: int) -> int:
        """Returns a time from `end` on whose second has no heartbeat, because the logs cannot order those."""
        while self.next_beat < end + 1100:
            self._beat(self.next_beat)
            end = max(end, self.next_beat + 1200)
            self.next_beat += BEAT_MS + self.random.randint(0, 40)
        return end

    def _beat(self, at: int) -> None:
        is_refused = self.random.random() < REFUSED_SHARE
        size = 75 if self.is_registered else VERSIONS[self.version]
        ended = self._log(at, "PUT", "/beat", answer="503 120" if is_refused else f"200 {size}")
        if self.open:
            self.open.count += 1
            self.open.refused += is_refused
        if not is_refused and not self.is_registered:
            self._log(ended, "POST")
            self.is_registered = True

    def _log(
        self, at: int, method: str, path: str = "", query: str = "", by: str = "", answer: str = "200 2", took: int = 0
    ) -> int:
        took = took or self.random.randint(1, 40)
        stamp = f"{START + timedelta(milliseconds=at + took):%d/%b/%Y:%T %z}"
        target = f"/nacos/v1/ns/instance{path}?serviceName=DEFAULT_GROUP%40%40orders&ip={self.ip}&port=8080{query}"
        agent = "curl/8.5.0" if by else self.agent
        self.lines.append((at + took, f'{by or self.ip} - - [{stamp}] "{method} {target} HTTP/1.1" {answer} {took} {agent} -\n'))
        return at + took


def check(version: str, seed: int, context: Context, directory: Path) -> Iterator[str]:
    random = Random(seed)
    providers = [Provider(f"10.1.0.{number + 1}", version, random) for number in range(PROVIDERS)]
    lines = sorted((line for provider in providers for line in provider.lines), key=lambda line: line[0])
    (directory / "access_log.2026-06-09.log").write_text("".join(text for _, text in lines))
    banner = f"{START - timedelta(minutes=5):%F %T},000 INFO Starting Nacos v{version} on nacos with PID 1\n"
    (directory / "nacos.log").write_text(banner)
    start_ms = int(START.timestamp() * 1000)
    rows = tool.report(context, "heartbeats", directory, statuses=(0, 1, 2))["requests"]
    for provider in providers:
        own = sorted((row for row in rows if row["subject"]["ip"] == provider.ip), key=lambda row: row["at"])
        found = [(row["count"], row["refused"]) for row in own]
        expected = [(request.count, request.refused) for request in provider.requests if request.count]
        if found != expected:
            seconds = [(epoch_ms(row["at"]) - start_ms) // 1000 for row in own]
            yield f"{provider.ip} has {found} at the seconds {seconds}, but sent {provider.requests}"
