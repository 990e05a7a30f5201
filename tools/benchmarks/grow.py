#!/usr/bin/env python3
"""Grows a corpus of any size in the shape of a three-node Nacos 2.3.2 cluster at work, and says what it planted.

    grow.py --size 1G --out /tmp/corpus                    from the cut in tools/benchmarks/cut
    grow.py --size 256M --out D --from .build/accuracy/captures/2.3.2/healthy-load --seed 7

Written: OUT/node1 … node3 with access, naming-server, protocol-distro, naming-distro, naming-event, naming-push and the small
logs of the cut, and OUT/planted.json. About ten minutes of cluster time per GB at the default population: instances that
beat every 5 s (two of three beats are forwarded to their owner), subscribers that poll lists, and gRPC clients that come
and go, each change with its DISTRO triples and pushes. All of it is healthy but for what planted.json names:

    offline      an instance is taken offline in the console of a node that does not own it; its beats go on; later online
    delete       an instance is deleted through the open API; its next beat is answered 20404 and the client registers again
    silence      an instance stops beating; unhealthy after 15 s, removed after 30 s
    deploy       a pod is taken offline in the console, stopped, started and put online again; or only stopped and started. One
                 click in three is executed by the node that is asked, and no log says then what was clicked
    reconnect    the connection of a gRPC client breaks; it makes another one to the next node

The rates of the last three are those of a busy cluster (operations.py); `--busy 0` leaves them out, 4 plants four times as many.
Each gRPC client leaves about once a minute, so it flaps in a corpus of five minutes or more; `flapping` lists the services affected.

The same seed gives the same bytes. Times taken, answer sizes and delays are drawn from the cut's own. Needs python3 only.
"""
import argparse, json, multiprocessing, random, re, shutil
from datetime import datetime, timedelta, timezone
from pathlib import Path

from cluster import BROWSER, GROUP, JAVA, hashed
from operations import BEAT_S, SPECIAL, Operations, plan

ZONE = timezone(timedelta(hours=8))
STAMP = b"[@STAMP@--------------------]"         # as long as an access stamp: [23/Nov/2026:07:21:24 +0800] is 28
LOGS = ["naming-server", "protocol-distro", "naming-distro", "naming-event", "naming-push"]
OTHERS = ["nacos-cluster", "naming-performance", "remote-digest", "nacos"]
ACCESS_SHARE, BEAT_SHARE, LIST_SHARE = 0.60, 0.70, 0.25


def size_of(text):
    units = {"K": 1 << 10, "M": 1 << 20, "G": 1 << 30}
    return int(float(text[:-1]) * units[text[-1].upper()]) if text[-1].upper() in units else int(text)


class Cut:
    """What is taken from real logs: times, sizes, delays, and the small logs as they are."""

    def __init__(self, folder):
        self.took_direct, self.took_relayed, self.took_owner, self.push = [], [], [], []
        self.others = {}                         # (node, file) → [(ms from the first record, its stamp, bytes after it)]
        for n in range(3):
            node = folder / f"node{n + 1}"
            for f in sorted(p for p in node.rglob("*.log") if "access" in str(p.relative_to(folder))):
                for m in re.finditer(rb'instance/beat\?\S* HTTP/1\.1" 200 (\d+) (\d+) (\S+)', f.read_bytes()):
                    took = min(int(m[2]), 400)
                    (self.took_owner if m[3].startswith(b"Nacos-Server") else
                     self.took_relayed if m[1] == b"64" else self.took_direct).append(took)
            if (f := node / "naming-push.log").exists():
                self.push += [tuple(map(int, m.groups())) for m in
                              re.finditer(rb"\[PUSH-SUCC\] (\d+)ms, all delay time (\d+)ms, SLA (\d+)ms", f.read_bytes())]
            for name in OTHERS:
                if (f := node / f"{name}.log").exists():
                    self.others[n, name] = self.records(f.read_bytes())
        self.took_direct = self.took_direct or [3, 5, 8]
        self.took_owner = self.took_owner or [2, 3, 4]
        self.took_relayed = self.took_relayed or [10, 14, 20]
        self.push = self.push or [(10, 560, 565)]

    @staticmethod
    def records(data):
        out, first = [], None
        for m in re.finditer(rb"(?ms)^(\d{4}-\d\d-\d\d \d\d:\d\d:\d\d),(\d{3})(.*?\n)(?=\d{4}-\d\d-\d\d |\Z)", data):
            at = datetime.strptime(m[1].decode(), "%Y-%m-%d %H:%M:%S").replace(tzinfo=ZONE)
            at = int(at.timestamp()) * 1000 + int(m[2])
            first = at if first is None else first
            out.append((at - first, at, m[3]))
        return out


class World:
    """Who there is: the same in every process, made from the seed alone."""

    def __init__(self, args, cut):
        self.args, self.cut, self.zone = args, cut, ZONE
        pick = random.Random(args.seed)
        self.nodes = sorted(f"10.77.0.{1 + n}" for n in range(args.nodes))
        self.start = int(datetime(2026, 11, 23, 8, 0, 0, tzinfo=ZONE).timestamp())
        self.services = [f"svc-{i:03d}" for i in range(args.services)]
        beating = max(SPECIAL + 15, int(args.instances * 0.47))
        self.http = [(f"10.{20 + i // 62500}.{i // 250 % 250}.{1 + i % 250}", i % args.services) for i in range(beating)]
        self.grpc = []                           # (connection id, service, node that holds it)
        for i in range(max(30, args.instances - beating)):
            epoch = self.start * 1000 - pick.randrange(3_600_000, 86_400_000)
            ip = f"10.{60 + i // 62500}.{i // 250 % 250}.{1 + i % 250}"
            self.grpc.append((f"{epoch}_{ip}_{pick.randrange(32768, 61000)}", i % args.services, pick.randrange(args.nodes)))
        readers = max(60, args.clients - beating - len(self.grpc))
        self.readers = [(f"10.{100 + i // 62500}.{i // 250 % 250}.{1 + i % 250}", 30000 + i % 30000, i % args.services) for i in range(readers)]
        self.members = [0] * args.services       # instances per service
        for _, s in self.http:
            self.members[s] += 1
        for _, s, _ in self.grpc:
            self.members[s] += 1

    def owner_of(self, address):
        """The member responsible for ip:port."""
        return hashed(address) % len(self.nodes)

    def beat(self, i, answer=None):
        """The lines of one beat: {node: bytes}. `answer` is the size of the body where it is not the usual one."""
        ip, s = self.http[i]
        asked, owner = i % len(self.nodes), self.owner_of(f"{ip}:8080")
        pick = random.Random(i)
        name, client = GROUP + self.services[s], f"10.77.0.{101 + i % 5}"
        query = f"app=unknown&serviceName={name}&namespaceId=public&port=8080&clusterName=DEFAULT&ip={ip}"
        if asked == owner:
            took = pick.choice(self.cut.took_direct)
            return {asked: self.access(client, f"PUT /nacos/v1/ns/instance/beat?{query}", 51 if answer else 75, took, JAVA)}
        took = pick.choice(self.cut.took_owner)
        relayed = max(took + 1, pick.choice(self.cut.took_relayed))
        twin = f"app=unknown&namespaceId=public&port=8080&clusterName=DEFAULT&ip={ip}&serviceName={name}&encoding=UTF-8&nofix=1"
        return {asked: self.access(client, f"PUT /nacos/v1/ns/instance/beat?{query}", 40 if answer else 64, relayed, JAVA),
                owner: self.access(self.nodes[asked], f"PUT /nacos/v1/ns/instance/beat?{twin}", 51 if answer else 75, took, self.server(asked))}

    def access(self, client, request, size, took, agent):
        return b'%s - - %s "%s HTTP/1.1" 200 %d %d %s\n' % (client.encode(), STAMP, request.encode(), size, took, agent.encode())

    def server(self, node):
        return f"Nacos-Server:2.3.2-OEM {self.nodes[node]}:8848"


def blocks(world, node, apart):
    """Access lines of each second, made once: beats by their second of five, but for the instances `apart`, lists by their second
    of a longer round, the rest."""
    beats = [[] for _ in range(BEAT_S)]
    per_second = 0
    for i in range(SPECIAL, len(world.http)):
        if i in apart:
            continue
        for where, line in world.beat(i).items():
            if where == node:
                beats[i // 3 % BEAT_S].append(line)
                per_second += 1 / BEAT_S
    pick = random.Random(world.args.seed * 31 + node)
    for lines in beats:
        pick.shuffle(lines)
    mine = world.readers[node::len(world.nodes)]
    rate = max(1, round(per_second * LIST_SHARE / BEAT_SHARE))
    round_s = max(10, len(mine) // rate)
    lists = [[] for _ in range(round_s)]
    for i, (ip, port, s) in enumerate(mine):
        query = (f"app=unknown&healthyOnly=false&namespaceId=public&clientIP={ip}&serviceName={GROUP}{world.services[s]}"
                 f"&udpPort={port}&clusters=")
        lists[i % round_s].append(world.access(ip, f"GET /nacos/v1/ns/instance/list?{query}", 140 + 345 * world.members[s],
                                               pick.choice(world.cut.took_direct), JAVA))
    rest = [[] for _ in range(7)]
    for i in range(max(1, round(per_second * (1 - BEAT_SHARE - LIST_SHARE) / BEAT_SHARE)) * len(rest)):
        s = pick.randrange(len(world.services))
        request, size, agent = pick.choice([
            (f"GET /nacos/v1/ns/catalog/instances?accessToken=&serviceName={world.services[s]}&clusterName=DEFAULT&groupName=DEFAULT_GROUP"
             f"&pageSize=10&pageNo=1&namespaceId=", 60 + 320 * min(10, world.members[s]), BROWSER),
            ("GET /nacos/v1/ns/catalog/services?hasIpCount=true&withInstances=false&pageNo=1&pageSize=10&namespaceId=", 1288, BROWSER),
            ("GET /nacos/v1/ns/service/list?pageNo=1&pageSize=500&namespaceId=public", 14 + 10 * len(world.services), "curl/7.88.1 -"),
            ("GET /nacos/actuator/prometheus", 41000 + pick.randrange(900), "Prometheus/2.45.0 -"),
        ])
        rest[i % len(rest)].append(world.access(f"10.9.9.{1 + i % 9}", request, size, pick.choice(world.cut.took_direct), agent))
    return [[b"".join(x) for x in group] for group in (beats, lists, rest)]


class Writer:
    """The files of one node, in the order of their stamps. Lines may be told ahead of their time."""

    def __init__(self, world, node, folder):
        self.world, self.node = world, node
        folder.mkdir(parents=True, exist_ok=True)
        (folder / "access").mkdir(exist_ok=True)
        self.files = {log: open(folder / f"{log}.log", "wb", 1 << 20) for log in LOGS}
        self.access = open(folder / "access" / "access_log.2026-11-23.log", "wb", 1 << 20)
        self.waiting = {}                        # second → {log: [(ms, order, bytes)]}
        self.single = {}                         # second → [access lines]
        self.aside = {}                          # log of the cut → [(ms, order, text)]: what belongs between its lines
        self.order = 0

    def say(self, log, ms, message):
        """One dated record, `ms` from the start."""
        self.order += 1
        if log not in self.files:
            self.aside.setdefault(log, []).append((ms, self.order, message))
            return
        self.waiting.setdefault(ms // 1000, {}).setdefault(log, []).append((ms, self.order, message))

    def line(self, second, data):
        self.single.setdefault(second, []).append(data)

    def flush(self, second, *groups):
        at = datetime.fromtimestamp(self.world.start + second, ZONE)
        stamp = at.strftime("[%d/%b/%Y:%H:%M:%S +0800]").encode()
        for data in (*groups, *self.single.pop(second, ())):
            self.access.write(data.replace(STAMP, stamp))
        day = at.strftime("%Y-%m-%d %H:%M:%S,").encode()
        for log, rows in self.waiting.pop(second, {}).items():
            rows.sort()
            self.files[log].write(b"".join(b"%s%03d %s\n\n" % (day, ms % 1000, text) for ms, _, text in rows))

    def close(self):
        for f in (*self.files.values(), self.access):
            f.close()


def play(world, node, folder, seconds, changes, planted, kind=Operations):
    """Writes one node's logs; answers (access bytes, other bytes, planted rows, flapping services)."""
    writer = Writer(world, node, folder)
    cluster = kind(world, writer, seconds, planted)
    beats, lists, rest = blocks(world, node, set(cluster.apart))
    cluster.begin(changes)
    for second in range(seconds):
        cluster.churn(second, changes)
        cluster.beat(second)
        cluster.run((second + 1) * 1000)
        writer.flush(second, beats[second % len(beats)], lists[second % len(lists)], rest[second % len(rest)])
    cluster.run((seconds + 4) * 1000)            # what is under way
    for second in sorted(writer.waiting):
        writer.flush(second)
    writer.close()
    replay(world, node, folder, seconds, writer.aside)
    used = lambda p: p.stat().st_size if p.exists() else 0
    return used(folder / "access" / "access_log.2026-11-23.log"), sum(used(folder / f"{log}.log") for log in LOGS), cluster.planted, cluster.flapping


def replay(world, node, folder, seconds, aside):
    """The small logs of the cut, again and again with new stamps, and with connections made as long before them as in the cut:
    a connection that is told an hour after it was made would tell another zone. `aside` stands between them."""
    for name in OTHERS:
        rows, records = sorted(aside.get(name, ())), world.cut.others.get((node, name), ())
        lines = [(ms, order, b" " + text + b"\n\n") for ms, order, text in rows if ms < seconds * 1000]
        at, length = 0, records[-1][0] + 5000 if records else seconds * 1000
        while records and at < seconds * 1000:
            for offset, was, text in records:
                ms = at + offset
                if ms >= seconds * 1000:
                    break
                later = world.start * 1000 + ms - was
                text = re.sub(rb"\b\d{13}(?=_)", lambda m: b"%d" % (int(m[0]) + later), text)
                lines.append((ms, 0, text.replace(b"membercount=3", b"membercount=%d" % len(world.nodes))))
            at += length
        if lines:
            lines.sort(key=lambda row: row[:2])
            with open(folder / f"{name}.log", "wb") as f:
                for ms, _, text in lines:
                    f.write(datetime.fromtimestamp(world.start + ms // 1000, ZONE).strftime("%Y-%m-%d %H:%M:%S,").encode() + b"%03d" % (ms % 1000) + text)


def scale(world, folder, size):
    """How many seconds and how many changes a second make `size` bytes with the wanted share of access lines."""
    trial = folder / ".trial"
    seconds, changes = 34, 30
    access, other, *_ = play(world, 0, trial, seconds, changes, plan(world, seconds))
    shutil.rmtree(trial)
    changes = max(1, round(changes * access / max(1, other) * (1 - ACCESS_SHARE) / ACCESS_SHARE))
    per_second = access / seconds * len(world.nodes)
    return max(30, round(size / (per_second / ACCESS_SHARE))), changes


def grow(world, out, seconds, changes, planted=None, kind=Operations):
    """Writes the logs of all nodes and planted.json; answers what there is, in one line."""
    planted = plan(world, seconds) if planted is None else planted
    nodes = range(len(world.nodes))
    with multiprocessing.Pool(2) as pool:
        done = pool.starmap(play, [(world, n, out / f"node{n + 1}", seconds, changes, planted, kind) for n in nodes])
    total = sum(p.stat().st_size for n in nodes for p in (out / f"node{n + 1}").rglob("*") if p.is_file())
    (out / "planted.json").write_text(json.dumps(dict(
        seed=world.args.seed, instances=world.args.instances, seconds=seconds, changesPerSecond=changes, bytes=total,
        accessBytes=sum(access for access, *_ in done), flapping=sorted(done[0][3]),
        planted=[told(world, row) for row in done[0][2]]), indent=1) + "\n")
    return (f"{total / 1e6:.0f} MB, {seconds} s of cluster time, access {100 * sum(access for access, *_ in done) / total:.0f} %, "
            f"{len(planted)} planted")


def told(world, row):
    """What planted.json says of it, times in epoch milliseconds."""
    clock = lambda second: (world.start + second) * 1000
    told = dict(kind=row["kind"], at=clock(row["second"]), service=world.services[row["service"]], instance=f"{row['ip']}:8080",
                protocol="http" if "instance" in row else "grpc", asked=f"node{row['asked'] + 1}", owner=f"node{row['owner'] + 1}")
    told.update({key: clock(row[key]) for key in ("offline", "online", "stopped", "started", "again", "last") if key in row})
    if "instance" in row:                        # the node that its client speaks to
        told["through"] = f"node{row['instance'] % len(world.nodes) + 1}"
    if "caller" in row:
        told["by"] = row["caller"]
    return told


def main():
    ap = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    ap.add_argument("--out", type=Path, required=True)
    ap.add_argument("--size", type=size_of, default=size_of("256M"))
    ap.add_argument("--from", dest="cut", type=Path, default=Path(__file__).parent / "cut")
    ap.add_argument("--seed", type=int, default=1)
    ap.add_argument("--instances", type=int, default=20_000)
    ap.add_argument("--services", type=int, default=400)
    ap.add_argument("--clients", type=int, default=80_000)
    ap.add_argument("--nodes", type=int, default=3)
    ap.add_argument("--busy", type=float, default=1, metavar="N", help="N times the deploys, broken connections and silent hosts")
    args = ap.parse_args()
    world = World(args, Cut(args.cut))
    args.out.mkdir(parents=True, exist_ok=True)
    print(grow(world, args.out, *scale(world, args.out, args.size)))


if __name__ == "__main__":
    main()
