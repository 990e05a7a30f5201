#!/usr/bin/env python3
"""Measures an analysis of 20 and of 200 consumers that each subscribe to 50 services.

    consumers.py [--tool .build/release/nacoscope] [--rounds 5]
    consumers.py --generate DIR [--consumers 20]

Three nodes serve 50 services of four providers each. One provider of each service is replaced, and every consumer logs both
list changes. Each consumer also keeps calling five of the stopped providers, as with a load balancer's cache.

Exits with 1 if ten times as many consumers take more than eleven times the CPU time or more than 300 MiB, or if a report does
not have exactly the planted failed calls. Needs python3, taskset and /usr/bin/time.
"""
import argparse
import json
import subprocess
import sys
import tempfile
from collections import defaultdict
from collections.abc import Callable
from datetime import datetime, timedelta, timezone
from pathlib import Path

import measure

SIZES = (20, 200)
MAX_RATIO, MAX_MIB = 11, 300
NODES, SERVICES, PROVIDERS, CALLS = 3, 50, 4, 10
START = datetime(2026, 11, 23, 7, tzinfo=timezone(timedelta(hours=8)))
END_MS = 720_000

# measure.py has no type annotations.
run: Callable[[str, list[str]], tuple[float, float, float]] = measure.run
machine: Callable[[], str] = measure.machine

# The records of each file, with their time in ms after START.
Logs = defaultdict[str, list[tuple[int, str]]]
# Consumer, service, instance and number of calls.
Outage = tuple[str, str, str, int]


def provider_ip(service: int, provider: int) -> str:
    return f"10.1.{service}.{provider + 1}"


def stop_ms(service: int) -> int:
    return 60_000 + service * 10_000


def connection_id(at_ms: int, ip: str) -> str:
    return f"{int(START.timestamp()) * 1000 + at_ms}_{ip}_40000"


def add_servers(logs: Logs) -> None:
    for node in range(NODES):
        log = logs[f"node{node + 1}/naming-server.log"]
        for service in range(SERVICES):
            name = f"Service{{namespace='public', group='DEFAULT_GROUP', name='service-{service}', ephemeral=true, revision=1}}"
            delay = 10 if node == service % NODES else 1_000
            for provider in range(PROVIDERS + 1):
                at = service * 100 + provider if provider < PROVIDERS else stop_ms(service) + 40_000
                client = connection_id(at, provider_ip(service, provider))
                log.append((at + delay, f"INFO Client connection {client} connect"))
                log.append((at + delay + 5, f"INFO Client change for service {name}, {client}"))
                if provider == 0:
                    log.append((stop_ms(service) + delay, f"INFO Client connection {client} disconnect, remove instances and subscribers"))
        log.append((END_MS, f"INFO Client connection {connection_id(END_MS - 10, f'10.3.0.{node + 1}')} connect"))


def list_record(change: str, service: int, providers: range) -> str:
    name = f"DEFAULT_GROUP@@service-{service}"
    instances = [
        {"instanceId": f"{ip}#8080#DEFAULT#{name}", "ip": ip, "port": 8080, "weight": 1.0, "healthy": True, "enabled": True,
         "ephemeral": True, "clusterName": "DEFAULT", "serviceName": name, "metadata": {"preserved.register.source": "SPRING_CLOUD"}}
        for ip in (provider_ip(service, provider) for provider in providers)
    ]
    return f"INFO [main :c.a.n.c.naming] {change}({len(instances)}) service: {name} -> {json.dumps(instances, separators=(',', ':'))}"


def failure_record(service: int) -> str:
    return (
        "ERROR 1 --- [nio-8080-exec-1] o.a.c.c.C.[.[.[/].[dispatcherServlet]    : Servlet.service() for servlet [dispatcherServlet] in "
        "context with path [] threw exception [Request processing failed; nested exception is feign.RetryableException: Connection "
        f"refused executing GET http://service-{service}/items] with root cause\n\njava.net.ConnectException: Connection refused"
        + "\n\tat java.base/sun.nio.ch.Net.pollConnect(Native Method) ~[na:na]" * 40
    )


def add_consumer(logs: Logs, number: int) -> list[Outage]:
    name, ip, node = f"consumer-{number}", f"10.2.{number // 250}.{number % 250 + 1}", number % NODES + 1
    start = 10_000 + number * 50
    client = connection_id(start, ip)
    logs[f"node{node}/naming-server.log"].append((start + 10, f"INFO Client connection {client} connect"))
    logs[f"{name}/config.log"].append((start, "INFO [main :c.a.n.c.u.ParamUtil] [settings] [req-serv] nacos-server port:8848"))
    logs[f"{name}/remote.log"].append((start + 20, (
        f"INFO [main :c.a.n.c.r.client] [4a5ba3d1-85e6-4037-b3a3-{number:012}] Success to connect to server "
        f"[10.0.0.{node}:8848] on start up, connectionId = {client}")))
    console, naming = logs[f"{name}/app.log"], logs[f"{name}/naming.log"]
    console.append((start + 50, (
        " INFO 1 --- [           main] c.a.c.n.registry.NacosServiceRegistry    : "
        f"nacos registry, DEFAULT_GROUP {name} {ip}:8080 register finished")))
    outages = []
    for service in range(SERVICES):
        stop = stop_ms(service) + number % 200
        for at, change, changed, current in [
            (start + 100 + service * 10, "init new ips", range(PROVIDERS), range(PROVIDERS)),
            (stop + 1_500, "removed ips", range(1), range(1, PROVIDERS)),
            (stop + 41_500, "new ips", range(PROVIDERS, PROVIDERS + 1), range(1, PROVIDERS + 1)),
        ]:
            naming += [(at, list_record(change, service, changed)), (at + 2, list_record("current ips:", service, current))]
        if service % 10 == number % 10:
            console += [(stop + 500 + call * 2_000, failure_record(service)) for call in range(CALLS)]
            outages.append((name, f"service-{service}", f"{provider_ip(service, 0)}:8080", CALLS))
    return outages


def generate(folder: Path, consumers: int) -> list[Outage]:
    """Writes the logs and returns the planted outages."""
    logs: Logs = defaultdict(list)
    add_servers(logs)
    outages = [outage for number in range(consumers) for outage in add_consumer(logs, number)]
    for name, records in logs.items():
        path = folder / name
        path.parent.mkdir(parents=True, exist_ok=True)
        separator = "," if name.startswith("node") else "."
        path.write_text("".join(
            f"{START + timedelta(milliseconds=at):%Y-%m-%d %H:%M:%S}{separator}{at % 1000:03} {text}\n" for at, text in sorted(records)))
    return outages


def reported(command: list[str]) -> list[Outage]:
    report = json.loads(subprocess.run(command, stdout=subprocess.PIPE, check=True, timeout=600).stdout)
    return [(calls["consumer"], calls["service"] or "", calls["instance"] or "", calls["count"]) for calls in report["failedCalls"]]


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--tool", default=str(measure.HERE.parents[1] / ".build/release/nacoscope"))
    parser.add_argument("--rounds", type=int, default=5)
    parser.add_argument("--generate", type=Path, metavar="DIR", help="only write the logs")
    parser.add_argument("--consumers", type=int, default=SIZES[0], help="the number of consumers for --generate")
    args = parser.parse_args()
    if args.generate:
        generate(args.generate, args.consumers)
        return

    failures, commands, megabytes = [], [], []
    with tempfile.TemporaryDirectory() as scratch:
        for size in SIZES:
            folder = Path(scratch) / str(size)
            planted = generate(folder, size)
            megabytes.append(sum(path.stat().st_size for path in folder.rglob("*.log")) / 1e6)
            commands.append([args.tool, "analyze", str(folder), "--threads", "1", "--fail-on", "never", "--format", "json", "-q"])
            if sorted(reported(commands[-1])) != sorted(planted):
                failures.append(f"the report on {size} consumers does not have the {len(planted)} planted outages")
        # The sizes take turns, so that a change in the machine's speed affects both.
        rounds = [[run("0", command) for command in commands] for _ in range(args.rounds)]

    seconds = [min(cpu for _, cpu, _ in runs) for runs in zip(*rounds)]
    peaks = [max(mib for _, _, mib in runs) for runs in zip(*rounds)]
    lines = [f"{machine()}. One core, the minimum CPU time of {args.rounds} rounds.", "",
             "| consumers | MB | CPU s | ratio | peak MiB |", "|---:|---:|---:|---:|---:|"]
    lines += [f"| {size} | {mb:.0f} | {cpu:.2f} | {cpu / seconds[0]:.1f} | {peak:.0f} |"
              for size, mb, cpu, peak in zip(SIZES, megabytes, seconds, peaks)]
    print("\n".join(lines))
    if seconds[1] > MAX_RATIO * seconds[0]:
        failures.append(f"{SIZES[1]} consumers take more than {MAX_RATIO} times as long as {SIZES[0]}")
    if peaks[1] > MAX_MIB:
        failures.append(f"{SIZES[1]} consumers need more than {MAX_MIB} MiB")
    sys.exit("\n".join(failures) or None)


if __name__ == "__main__":
    main()
