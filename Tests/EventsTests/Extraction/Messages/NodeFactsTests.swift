import Events
import Primitives
import Testing

@Suite("A node's time zone, version, start and stop are extracted from its logs")
struct NodeFactsTests {
  /// 1795387816926 is 2026-11-22T22:50:16.926Z.
  private let made = "1795387816926_10.77.0.3_55612"

  @Test("One new connection id is enough to infer the time zone")
  func strong() {
    let text =
      "2026-11-23 06:50:17,012 INFO Connection transportReady,connectionId = \(made) \n\n"
      + "2026-11-23 06:50:18,012 INFO Connection transportReady,connectionId = \(made) \n\n"
    let read = ExtractionHarness(text, .remoteDigest)
    #expect(read.kinds == [.zoneSeen])
    #expect(read.events[0].a == 480)
    #expect(read.events[0].b == 2)
    #expect(read.tally.known == 2)
  }

  @Test("Possibly older connection ids give the time zone only when two agree")
  func weak() {
    let line = "INFO Client connection \(made) connect\n\n"
    var read = ExtractionHarness("2026-11-23 06:50:17,012 \(line)", .namingServer)
    #expect(read.kinds == [.clientConnect])
    read = ExtractionHarness(
      "2026-11-23 06:50:17,012 \(line)2026-11-23 06:50:18,200 \(line)", .namingServer)
    #expect(read.kinds == [.clientConnect, .zoneSeen, .clientConnect])
    #expect(read.events[1].a == 480)
  }

  /// The zones that `connect` lines reveal, given the minute of each after 06:00 +08:00 and its connection's age in minutes.
  private func zones(_ connections: [(minute: Int, age: Int)]) -> [Int64] {
    let lines = connections.map { minute, age in
      let epoch = 1_795_384_800_000 + (minute - age) * 60_000
      return "2026-11-23 06:\(minute):00,100 INFO Client connection \(epoch)_10.0.0.1_1 connect\n"
    }
    return ExtractionHarness(lines.joined(), .namingServer).events
      .filter { $0.kind == .zoneSeen }.map(\.a)
  }

  @Test("Old connections that a node loads from its peers do not change its time zone")
  func loadedConnections() {
    #expect(zones([(10, 0), (10, 0), (40, 15), (40, 15), (41, 0), (41, 0)]) == [480])
  }

  @Test("Connections that are older than one logged before do not give the first time zone")
  func loadedConnectionsFirst() {
    #expect(zones([(40, 3), (40, 30), (40, 30), (41, 0), (41, 0)]) == [480])
  }

  @Test("An offset more than two seconds from a quarter hour is not a time zone")
  func far() {
    let text = "2026-11-23 06:50:21,012 INFO Connection transportReady,connectionId = \(made) \n\n"
    #expect(ExtractionHarness(text, .remoteDigest).events.isEmpty)
    let half = "2026-11-22 17:20:17,012 INFO Connection transportReady,connectionId = \(made) \n\n"
    #expect(ExtractionHarness(half, .remoteDigest).events.map(\.a) == [-330])
  }

  @Test("A member's connection produces one version event")
  func memberVersion() {
    let line =
      "2026-11-23 06:39:13,545 INFO new connection registered successfully, connectionId = 1795387153346_10.77.0.3_55258,connection=Connection{traced=false, abilities={}, metaInfo=ConnectionMeta{connectType='GRPC', clientIp='10.77.0.3', remoteIp='10.77.0.3', remotePort=55258, localPort=9849, version='Nacos-Java-Client:v2.3.2-OEM', connectionId='1795387153346_10.77.0.3_55258', createTime=Mon Nov 23 06:39:13 CST 2026, lastActiveTime=1795387153534, appName='-', tenant='null', labels={source=cluster, tls.enable=false}}} \n\n"
    let read = ExtractionHarness(line + line, .nacos)
    #expect(read.kinds == [.zoneSeen, .version])
    #expect(read.names.text(read.events[1].name) == "2.3.2-OEM")
    #expect(read.names.text(read.events[1].peer) == "10.77.0.3")
    #expect(read.events[1].flags == .forwarded)
    let client = line.replacing("source=cluster", with: "source=sdk, module=naming")
    #expect(ExtractionHarness(client, .nacos).kinds == [.zoneSeen])
  }

  @Test("The version in the startup banner gets the next timestamp")
  func banner() {
    let text = """

               ,--.
             ,--.'|
         ,--,:  : |                                           Nacos 2.3.2
      ,`--.'`|  ' :                       ,---.               Running in cluster mode, All function modules
      |   :  :  | |                      '   ,'\\   .--.--.    Port: 8848

      2026-11-23 06:38:28,303 INFO The server IP list of Nacos is [10.77.0.1:8848, 10.77.0.2:8848]

      2026-11-23 06:38:29,311 INFO Nacos is starting...

      2026-11-23 06:39:00,311 INFO Nacos started successfully in cluster mode. use embedded storage

      2026-11-23 06:49:00,311 WARN [WatchFileCenter] start close

      """
    let read = ExtractionHarness(text, .startOut)
    #expect(read.kinds == [.version, .nodeStarting, .stillStarting, .nodeStarted, .nodeStopping])
    #expect(read.names.text(read.events[0].name) == "2.3.2")
    #expect(read.events[0].peer.isNone)
    #expect(read.events[0].written == read.events[1].written)
    #expect(read.events[1].a == 2)
    #expect(read.tally.unmatched == 0)
  }

  @Test("Records with only a time of day match their patterns but produce no events")
  func timeOfDay() {
    let text = """
      07:30:48.931 [main] INFO  c.a.n.Naming - Client connection 10.0.1.21:8080#true connect
      \tat a.B.c(D.java:1)
      07:30:48,932 WARN Client connection 10.0.1.21:8080#true disconnect, remove instances and subscribers
      07:30:48.933 [main] INFO  c.a.n.Naming - nobody knows this

      """
    let read = ExtractionHarness(text, .namingServer)
    #expect(read.kinds.isEmpty)
    #expect(read.tally.matched == 2 && read.tally.unmatched == 1 && read.tally.records == 3)
    // With a date, the same lines produce events.
    let dated = text.replacing("07:30:48", with: "2026-11-23 07:30:48")
    #expect(ExtractionHarness(dated, .namingServer).kinds == [.clientConnect, .clientDisconnect])
  }

  @Test("The upgrade to the v2 core produces an event")
  func upgraded() {
    let read = ExtractionHarness("2026-11-23 06:50:17,012 INFO Upgrade to 2.0.X\n", .namingServer)
    #expect(read.kinds == [.upgradedToV2])
  }
}
