"""What each node of the grown cluster writes of every change in it: who publishes what, how that reaches the peers, and which
lists are pushed. Part of grow.py.

Each process plays the whole cluster, in the order of time, and keeps the lines of one node. The forms and delays are those of
Nacos 2.3.2: peers follow a second after the owner, a list is pushed half a second after its first change, and what changes in
between is merged into that push. A client that publishes over gRPC is a connection; one that sends heartbeats is ip:port#true.
"""
import heapq, random
from datetime import datetime

BROWSER = "Mozilla/5.0 (Windows NT 10.0; Win64; x64) AppleWebKit/537.36 -"
JAVA = "Nacos-Java-Client:v1.4.2 -"
GROUP = "DEFAULT_GROUP%40%40"


def hashed(address):
    """Source: DistroMapper.distroHash, Java's String.hashCode."""
    h = 0
    for c in address:
        h = (31 * h + ord(c)) & 0xFFFFFFFF
    h = h - (1 << 32) if h >> 31 else h
    return abs(h) % 2147483647


class Cluster:
    def __init__(self, world, writer):
        self.world, self.out, self.node = world, writer, writer.node
        self.pick = random.Random(world.args.seed * 7 + 1)     # the same in every process
        self.revision = [[1] * len(world.services) for _ in world.nodes]
        self.size = [list(world.members) for _ in world.nodes]     # what each node lists of a service, and how much of it is offline
        self.hidden = [[0] * len(world.services) for _ in world.nodes]
        self.pushing = set()                     # (node, service) of which a push is due
        self.due, self.order = [], 0

    def at(self, ms, call, *about):
        """Does something at its time: what was asked for first comes first."""
        self.order += 1
        heapq.heappush(self.due, (ms, self.order, call, about))

    def run(self, until):
        while self.due and self.due[0][0] < until:
            ms, _, call, about = heapq.heappop(self.due)
            call(ms, *about)

    def say(self, node, log, ms, text):
        if node == self.node:
            self.out.say(log, ms, text.encode())

    def service(self, node, s):
        return (f"Service{{namespace='public', group='DEFAULT_GROUP', name='{self.world.services[s]}', ephemeral=true, "
                f"revision={self.revision[node][s]}}}")

    # Who publishes what

    def publish(self, ms, owner, client, s, gone=False, hidden=False, new=False):
        """A client publishes an instance, or takes it back; `hidden`: it was taken offline before."""
        self.change(ms, owner, client, s, gone, hidden, new)
        self.at(ms + 1000 + self.pick.randrange(3, 70), self.sync, owner, client, "CHANGE",
                lambda at, peer: self.change(at, peer, client, s, gone, hidden, new))

    def change(self, ms, node, client, s, gone, hidden, new=False):
        if new:
            self.say(node, "naming-server", ms, f"INFO Client connection {client} connect")
        self.say(node, "naming-server", ms, f"INFO Client {'remove' if gone else 'change'} for service {self.service(node, s)}, {client}")
        way = -1 if gone else 1
        self.relist(ms, node, s, way, way * hidden)

    def refresh(self, ms, owner, client, s):
        """An instance is published as before, but unhealthy."""
        self.relist(ms, owner, s)

        def told(at, peer):
            self.say(peer, "naming-server", at, f"INFO Client change for service {self.service(peer, s)}, {client}")
            self.relist(at, peer, s)
        self.at(ms + 1000, self.sync, owner, client, "CHANGE", told)

    def leave(self, ms, owner, client, s=None, hidden=False):
        """A client is gone, and the instance of service `s` with it, if it still published one."""
        def gone(at, node):
            self.say(node, "naming-server", at, f"INFO Client connection {client} disconnect, remove instances and subscribers")
            if s is not None:
                self.relist(at, node, s, -1, -hidden)
        gone(ms, owner)
        if "#" not in client:
            self.say(owner, "remote-digest", ms - 2, f"INFO Connection transportTerminated,connectionId = {client} ")
            self.say(owner, "nacos", ms, f"INFO [{client}]Connection unregistered successfully. ")
            self.say(owner, "remote-digest", ms, f"INFO [{client}]client disconnected,clear config listen context")
        self.at(ms + 1000 + self.pick.randrange(3, 100), self.sync, owner, client, "DELETE", gone)

    def connect(self, ms, owner, client, s, hidden=False):
        """A new connection, which publishes an instance at once."""
        epoch, ip, port = client.split("_")
        made = datetime.fromtimestamp(self.world.start + ms // 1000, self.world.zone).strftime("%a %b %d %H:%M:%S CST %Y")
        self.say(owner, "remote-digest", ms - 150, f"INFO Connection transportReady,connectionId = {client} ")
        self.say(owner, "nacos", ms + 1, (
            f"INFO new connection registered successfully, connectionId = {client},connection=Connection{{traced=false, abilities={{}}, "
            f"metaInfo=ConnectionMeta{{connectType='GRPC', clientIp='{ip}', remoteIp='{ip}', remotePort={port}, localPort=9848, "
            f"version='Nacos-Java-Client:v2.3.2', connectionId='{client}', createTime={made}, lastActiveTime={int(epoch) + 155}, "
            f"appName='unknown', tenant='null', labels={{source=sdk, module=naming, AppName=unknown, tls.enable=false}}}}}} "))
        self.publish(ms, owner, client, s, hidden=hidden, new=True)

    def sync(self, ms, owner, client, kind, told):
        """The owner tells the peers of a client; `told(ms, peer)` is what they make of it."""
        pick, revision = self.pick, self.pick.randrange(-2**31, 2**31) if "#" in client else self.pick.randrange(1, 40)
        for peer in range(len(self.world.nodes)):
            if peer == owner:
                continue
            sent = ms + pick.randrange(0, 4)
            got = sent + pick.randrange(1, 12)
            end = got + pick.randrange(1, 14)
            key = f"DistroKey{{resourceKey='{client}', resourceType='Nacos:Naming:v2:ClientData', targetServer='{self.world.nodes[peer]}:8848'}}"
            self.say(owner, "protocol-distro", sent, f"INFO [DISTRO-START] DistroSync{kind.title()}Task for {key}")
            self.say(owner, "protocol-distro", end, f"INFO [DISTRO-END] {key} result: true")
            self.say(peer, "protocol-distro", got, f"INFO [DISTRO] Receive distro data type: {kind}, key: {key}")
            if kind == "CHANGE":
                self.say(peer, "naming-distro", got, f"INFO [Client-Add] Received distro client sync data {client}, revision={revision}")
                self.say(peer, "naming-distro", got, f"INFO [processBatchInstanceDistroData] BatchInstanceData is null , clientId is :{client}")
            else:
                self.say(peer, "naming-distro", got, f"INFO [Client-Delete] Received distro client sync data {client}")
            self.at(got + 1, told, peer)

    # Lists

    def relist(self, ms, node, s, size=0, hidden=0):
        """A node's list of a service changes. It is rebuilt and pushed to a subscriber half a second later."""
        self.revision[node][s] += 1
        self.size[node][s] += size
        self.hidden[node][s] += hidden
        if (node, s) in self.pushing:
            self.say(node, "naming-push", ms, f"INFO [PUSH] Task merge for {self.service(node, s)}")
            return
        self.pushing.add((node, s))
        cost, delay, _ = self.pick.choice(self.world.cut.push)
        cost, delay = min(cost, 60), min(max(delay, 505), 700)
        self.at(ms + delay, self.push, node, s, cost, delay + cost)

    def push(self, ms, node, s, cost, delay):
        self.pushing.discard((node, s))
        size = self.size[node][s]
        self.say(node, "naming-push", ms + cost, (
            f"INFO [PUSH-SUCC] {cost}ms, all delay time {delay}ms, SLA {delay}ms, {self.service(node, s)}, originalSize={size}, "
            f"DataSize={size - self.hidden[node][s]}, target=10.77.0.{104 + s % 40}"))

    # Requests

    def request(self, second, asked, owner, client, request, twin, took, agent, size=2):
        """A request, and its copy on the owner where another node was asked."""
        access = self.world.access
        if self.node == asked:
            self.out.line(second, access(client, request, size, took + 9, agent))
        if self.node == owner != asked:
            self.out.line(second, access(self.world.nodes[asked], twin + "&encoding=UTF-8&nofix=1", 2, took, self.world.server(asked)))

    def switch(self, second, asked, ip, s, enabled, caller="10.77.0.101"):
        """Offline or online in the console of node `asked`: the form is in no log where that node executes it itself. All nodes
        learn of it through raft."""
        name, owner = self.world.services[s], self.world.owner_of(f"{ip}:8080")
        twin = (f"PUT /nacos/v1/ns/instance?groupName=DEFAULT_GROUP&metadata=%7B%7D&port=8080&namespaceId=&clusterName=DEFAULT&ip={ip}"
                f"&ephemeral=true&weight=1&accessToken=&serviceName={GROUP}{name}&enabled={'true' if enabled else 'false'}")
        page = (f"GET /nacos/v1/ns/catalog/instances?accessToken=&serviceName={name}&clusterName=DEFAULT&groupName=DEFAULT_GROUP"
                f"&pageSize=10&pageNo=1&namespaceId=")
        self.request(second - 1, asked, asked, caller, page, "", 3, BROWSER, size=60 + 320 * min(10, self.size[asked][s]))
        self.request(second, asked, owner, caller, "PUT /nacos/v1/ns/instance?&accessToken=", twin, 31, BROWSER)
        ended = second * 1000 + self.pick.randrange(50, 950)
        for node in range(len(self.world.nodes)):
            self.at(ended + self.pick.randrange(0, 60), self.relist, node, s, 0, -1 if enabled else 1)

    def deregister(self, second, asked, ip, s, client="10.77.0.101", hidden=False, agent=JAVA):
        name, owner = self.world.services[s], self.world.owner_of(f"{ip}:8080")
        request = (f"DELETE /nacos/v1/ns/instance?app=unknown&serviceName={GROUP}{name}&namespaceId=public&port=8080&clusterName=DEFAULT"
                   f"&ip={ip}&ephemeral=true")
        twin = (f"DELETE /nacos/v1/ns/instance?app=unknown&namespaceId=public&port=8080&clusterName=DEFAULT&ip={ip}&ephemeral=true"
                f"&serviceName={GROUP}{name}")
        self.request(second, asked, owner, client, request, twin, 6, agent)
        self.at(second * 1000 + self.pick.randrange(50, 950), self.publish, owner, f"{ip}:8080#true", s, True, hidden)

    def register(self, second, asked, ip, s, client="10.77.0.101", hidden=False, new=False):
        name, owner = self.world.services[s], self.world.owner_of(f"{ip}:8080")
        rest = "groupName=DEFAULT_GROUP&weight=1.0&enable=true&healthy=true&ephemeral=true&metadata=%7B%7D"
        request = f"POST /nacos/v1/ns/instance?app=unknown&serviceName={GROUP}{name}&namespaceId=public&port=8080&clusterName=DEFAULT&ip={ip}&{rest}"
        twin = (f"POST /nacos/v1/ns/instance?app=unknown&metadata=%7B%7D&groupName=DEFAULT_GROUP&namespaceId=public&port=8080&enable=true&healthy=true"
                f"&ip={ip}&clusterName=DEFAULT&weight=1.0&ephemeral=true&serviceName={GROUP}{name}")
        self.request(second, asked, owner, client, request, twin, 8, JAVA)
        self.at(second * 1000 + self.pick.randrange(50, 950), self.publish, owner, f"{ip}:8080#true", s, False, hidden, new)
