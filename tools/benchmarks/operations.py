"""What happens in the grown cluster besides heartbeats and reads, and when. Part of grow.py, which lists the kinds.

`plan` makes the rows from the seed and the length alone; `Operations` plays them. Rates are those of a busy cluster of 20,000
instances (`--busy` multiplies them): eight services at a time are deployed anew, half of them pod by pod through the console,
which makes a pod every two seconds; a connection breaks every second; a host that sends heartbeats dies every twenty.
"""
import random

from cluster import Cluster

SPECIAL = 24                                     # instances kept out of the blocks in any case
BEAT_S = 5
REGISTER_S = 6                                   # when the first of them register, after the first seconds
LANES, POD_S = 8, 16                             # services deployed at a time, and seconds from one pod to the next
BREAK_EVERY_S, SILENCE_EVERY_S = 1, 20
FIRST_S = 8                                      # before that, the logs begin
FLAP_COUNT, FLAP_GAP_MS = 5, 360_000             # the default limits of the rule service-flapping


def plan(world, seconds):
    """The rows of planted.json, times in seconds; what begins ends before the logs do, and short corpora hold only what fits."""
    rows, at = [], lambda share: int(seconds * share)
    if seconds >= 40:
        rows.append(dict(kind="offline", instance=0, second=at(0.25), online=at(0.25) + max(15, at(0.4)), fresh=True))
        rows.append(dict(kind="delete", instance=1, second=at(0.5), fresh=True))
    if seconds >= 120:
        rows += [dict(kind="silence", instance=2 + k, second=at(0.2) + 7 * k, fresh=True) for k in range(8)]
    if world.args.busy:
        rows += busy(world, seconds, random.Random(world.args.seed * 13 + 5))
    for row in rows:
        ip, s = world.http[row["instance"]] if "instance" in row else (world.grpc[row["client"]][0].split("_")[1], world.grpc[row["client"]][1])
        owner = world.owner_of(f"{ip}:8080")
        row.setdefault("asked", (owner + 1) % len(world.nodes))
        row.update(ip=ip, service=s, owner=owner)
    return rows


def busy(world, seconds, pick):
    rate = world.args.busy
    pods = {}
    for i in range(SPECIAL, len(world.http)):
        pods.setdefault(world.http[i][1], []).append(("instance", i))
    for i, (_, s, _) in enumerate(world.grpc):
        pods.setdefault(s, []).append(("client", i))
    services = sorted(pods)
    pick.shuffle(services)
    lanes, free = max(1, round(LANES * rate)), iter(services)
    for lane in range(lanes):
        second, waiting = FIRST_S + lane * POD_S // lanes, []
        while second + POD_S + 3 <= seconds:
            if not waiting and (waiting := list(pods.get(next(free, None), ()))):
                pick.shuffle(waiting)
            if not waiting:
                break
            key, number = waiting.pop()
            row = dict(kind="deploy", **{key: number}, second=second, killed=lane % 4 == 0, asked=lane // 2 % len(world.nodes), caller=f"10.77.0.{110 + lane % 100}")
            if lane % 2 == 0:                    # offline before, online after
                row.update(offline=second, online=second + 14)
            yield row
            second += POD_S
    rest = [pod for s in free for pod in pods[s]]
    pick.shuffle(rest)
    hosts, clients = ([number for key, number in rest if key == kind] for kind in ("instance", "client"))
    for k in range(int((seconds - 40 - FIRST_S) * rate / SILENCE_EVERY_S)):
        if hosts:
            yield dict(kind="silence", instance=hosts.pop(), second=FIRST_S + int(k * SILENCE_EVERY_S / rate))
    for k in range(int((seconds - 10 - FIRST_S) * rate / BREAK_EVERY_S)):
        if clients:
            yield dict(kind="reconnect", client=clients.pop(), second=FIRST_S + int(k * BREAK_EVERY_S / rate))


class Operations(Cluster):
    def __init__(self, world, writer, seconds, planted):
        super().__init__(world, writer)
        self.seconds, self.planted = seconds, planted
        self.apart = sorted({*range(SPECIAL), *(row["instance"] for row in self.planted if "instance" in row)})
        self.busy = {row["client"] for row in self.planted if "client" in row}
        self.quiet = set()                       # instances that send no heartbeats
        self.phases = [[i for i in self.apart if i // 3 % BEAT_S == phase] for phase in range(BEAT_S)]
        self.beats, self.unknown = {}, {}        # the lines of a heartbeat; rows whose next heartbeat is answered 20404
        self.away, self.back, self.turns = set(), {}, []
        self.departures: dict[int, tuple[int, int]] = {}    # client → (departures in a row, ms of the last)
        self.flapping: set[str] = set()          # services with a client that left FLAP_COUNT times in a row
        for row in self.planted:
            getattr(self, "play_" + row["kind"])(row, row["second"])

    def later(self, second, call, *about):
        """Calls `call(second, …)` when the seconds before are written."""
        self.at(second * 1000, lambda _: call(second, *about))

    # Clients that come and go

    def begin(self, changes):
        """Some clients are away when the logs begin, so that from the first second as many return as leave."""
        for _ in range(changes * 14):
            i = self.pick.randrange(len(self.world.grpc))
            if i not in self.away and i not in self.busy:
                self.away.add(i)
                self.relisted(self.world.grpc[i][1])
                self.back.setdefault(self.pick.randrange(0, 21), []).append(i)
        for row in self.planted:
            if row.get("fresh"):                 # registers before our eyes
                self.relisted(row["service"])

    def relisted(self, s):
        for node in range(len(self.world.nodes)):
            self.size[node][s] -= 1

    def churn(self, second, changes):
        """gRPC clients deregister, and register again 8 to 20 s later."""
        pick, world = self.pick, self.world
        for i in self.back.pop(second, ()) if second + 4 <= self.seconds else ():
            client, s, owner = world.grpc[i]
            ms = second * 1000 + pick.randrange(1000)
            self.at(ms, self.publish, owner, client, s)
            # It may leave again once the peers have it; the two syncs could otherwise arrive in the wrong order.
            self.at(ms + 1200, lambda _, returned: self.away.discard(returned), i)
        for _ in range(changes):
            if not self.turns:                   # nobody leaves again before all others did
                self.turns = pick.sample(range(len(world.grpc)), len(world.grpc))
            i = self.turns.pop()
            if i in self.away or i in self.busy or second + 4 > self.seconds:     # what begins ends
                continue
            client, s, owner = world.grpc[i]
            self.away.add(i)
            self.back.setdefault(second + pick.randrange(8, 21), []).append(i)
            ms = second * 1000 + pick.randrange(1000)
            self.at(ms, self.publish, owner, client, s, True)
            self.count_departure(i, s, ms)

    def count_departure(self, client: int, service: int, ms: int) -> None:
        count, last_ms = self.departures.get(client, (0, ms))
        count = count + 1 if ms - last_ms <= FLAP_GAP_MS else 1
        self.departures[client] = (count, ms)
        if count >= FLAP_COUNT:
            self.flapping.add(self.world.services[service])

    # Heartbeats of the instances that are in no block

    def beat(self, second):
        for i in self.phases[second % BEAT_S]:
            if i in self.quiet:
                continue
            missing = self.unknown.pop(i, None)
            lines = self.world.beat(i, answer=True) if missing else self.beats.get(i) or self.beats.setdefault(i, self.world.beat(i))
            if self.node in lines:
                self.out.line(second, lines[self.node])
            if missing:
                missing["again"] = second
                self.register(second, self.spoken(i), missing["ip"], missing["service"])

    def starts(self, row):
        if row.get("fresh"):
            self.quiet.add(row["instance"])
            self.later(REGISTER_S, self.start, row, False, True)

    def start(self, second, row, hidden=False, new=False):
        self.quiet.discard(row["instance"])
        self.register(second, self.spoken(row["instance"]), row["ip"], row["service"], hidden=hidden, new=new)

    def stop(self, second, row, hidden):
        self.quiet.add(row["instance"])
        self.deregister(second, self.spoken(row["instance"]), row["ip"], row["service"], hidden=hidden)

    def spoken(self, i):
        return i % len(self.world.nodes)

    # What is planted

    def click(self, row, second, enabled):
        """An operator reads the page, and clicks a second later."""
        self.later(second - 1, lambda at: self.switch(at + 1, row["asked"], row["ip"], row["service"], enabled, row.get("caller", "10.77.0.101")))

    def play_offline(self, row, second):
        self.starts(row)
        self.click(row, second, enabled=False)
        self.click(row, row["online"], enabled=True)

    def play_delete(self, row, second):
        """Through the open API, while the heartbeats go on."""
        self.starts(row)
        self.unknown_from(row, second)
        self.later(second, self.deregister, row["asked"], row["ip"], row["service"], "10.77.0.101", False, "curl/7.88.1 -")

    def unknown_from(self, row, second):
        self.at(second * 1000 + 999, lambda _: self.unknown.update({row["instance"]: row}))

    def play_silence(self, row, second):
        self.starts(row)
        i, ip, s, owner = row["instance"], row["ip"], row["service"], row["owner"]
        last = second - 1 - (second - 1 - i // 3 % BEAT_S) % BEAT_S
        row["last"] = last
        self.later(second, lambda _: self.quiet.add(i))
        if last + 40 > self.seconds:
            return
        name, beat, client = self.world.services[s], (self.world.start + last) * 1000 + 500, f"{ip}:8080#true"

        def unhealthy(ms):
            self.say(owner, "naming-event", ms, (
                f"INFO {{POS}} {{IP-DISABLED}} valid: {ip}:8080@DEFAULT@{name}, region: unknown, msg: client last beat: {beat}"))
            self.refresh(ms, owner, client, s)

        def removed(ms):
            self.say(owner, "naming-server", ms, (
                f'INFO [AUTO-DELETE-IP] service: {self.service(owner, s)}, ip: {{"ip":"{ip}","port":8080,"healthy":false,"cluster":"DEFAULT",'
                f'"extendDatum":{{"customInstanceId":"{ip}#8080#DEFAULT#DEFAULT_GROUP@@{name}"}},"lastHeartBeatTime":{beat},'
                f'"metadataId":"{ip}:8080:DEFAULT"}}'))
            self.publish(ms, owner, client, s, gone=True)
        self.at((last + 17) * 1000 + 120, unhealthy)
        self.at((last + 32) * 1000 + 130, removed)
        self.at((last + 36) * 1000 + 950, self.leave, owner, client)

    def play_deploy(self, row, second):
        """A pod is stopped, 4 s after it was taken offline where that is done, and started again 5 s later under the same address:
        offline until it is put online."""
        hidden = "offline" in row
        if hidden:
            self.click(row, row["offline"], enabled=False)
            self.click(row, row["online"], enabled=True)
        stopped, started = second + 4, second + 9
        row.update(stopped=stopped, started=started)
        if "instance" in row:
            self.later(stopped, self.stop, row, hidden)
            self.later(started, self.start, row, hidden)
            return
        client, s, node = self.world.grpc[row["client"]]
        if row["killed"]:                        # the kernel closes its connection
            self.at(stopped * 1000 + 200, self.leave, node, client, s, hidden)
        else:
            self.at(stopped * 1000 + 200, self.publish, node, client, s, True, hidden)
            self.at(stopped * 1000 + 2600, self.leave, node, client)
        self.connect_again(row, client, s, (node + 1) % len(self.world.nodes), started * 1000 + 400, hidden)

    def play_reconnect(self, row, second):
        """A connection breaks; the client makes another one to the next node."""
        client, s, node = self.world.grpc[row["client"]]
        broken = second * 1000 + row["client"] % 900
        self.at(broken, self.leave, node, client, s)
        self.connect_again(row, client, s, (node + 1) % len(self.world.nodes), broken + 2500 + row["client"] % 900, False)

    def connect_again(self, row, client, s, node, ms, hidden):
        _, ip, port = client.split("_")
        other = f"{self.world.start * 1000 + ms - 155}_{ip}_{32768 + (int(port) + 7) % 28000}"
        self.at(ms, self.connect, node, other, s, hidden)
