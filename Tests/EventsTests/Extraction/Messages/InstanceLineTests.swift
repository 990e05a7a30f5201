import Events
import Primitives
import Testing

@Suite("Instance details are extracted from 1.x lines and requests")
struct InstanceLineTests {
  @Test("Lists in naming-event.log produce events for added and removed instances")
  func lists() {
    let text = """
      2023-06-12 09:20:11,420 INFO [IP-UPDATED] namespace: dev, service: G@@pay, ips: 10.0.4.11:9001_true,

      2023-06-12 09:20:14,903 INFO [IP-UPDATED] namespace: dev, service: G@@pay, ips: 10.0.4.11:9001_true,10.0.4.12:9001_false,

      2023-06-12 09:40:52,118 INFO G@@pay {SYNC} {IP-DEAD} cluster: DEFAULT, dead ips size: 2, content: [10.0.4.12:9001:unknown:DEFAULT_1.0_true_false_DEFAULT, 10.0.4.11:9001:unknown:DEFAULT_1.0_true_false_DEFAULT]

      2023-06-12 09:40:52,118 INFO [IP-UPDATED] namespace: dev, service: G@@pay, ips: 10.0.4.11:9001_true,

      2023-06-12 09:41:07,551 INFO [IP-UPDATED] namespace: dev, service: G@@pay, ips:\u{20}


      """
    let read = ExtractionHarness(text, .namingEvent)
    // 10.0.4.11 is listed again after its removal, because it has a twin at the same address.
    #expect(
      read.kinds == [.listed, .listed, .unlisted, .unlisted, .listed, .unlisted, .unlisted])
    #expect(read.events.map(\.b) == [1, 0, 1, 1, 0, 0, 0])
    #expect(
      read.events.map { read.instance($0).prefix(9).suffix(2) } == [
        "11", "12", "12", "11", "11", "12", "11",
      ])
    #expect(read.service(read.events[0]) == "dev##G@@pay")
    #expect(read.service(read.events[2]) == "public##G@@pay")
  }

  @Test("A removal event has the last heartbeat time and the cause of a failure")
  func removal() {
    let instance =
      #"{"ip":"10.0.0.75","port":8080,"serviceName":"G@@pay","metadata":{},"lastBeat":1636705452710}"#
    let text = """
      2021-11-12 16:43:32,405 INFO [AUTO-DELETE-IP] service: G@@pay, ip: \(instance)

      2021-11-12 16:43:32,406 ERROR [IP-DEAD] failed to delete ip automatically, ip: \(instance), error: {}

      java.lang.IllegalStateException: Request cannot be executed; I/O reactor status: STOPPED
      \tat org.apache.http.util.Asserts.check(Asserts.java:46)
      2021-11-12 16:43:37,406 ERROR [IP-DEAD] failed to delete ip automatically, ip: \(instance), caused timeout, resp code: 500


      """
    let read = ExtractionHarness(text, .namingServer)
    #expect(
      read.kinds == [
        .autoDelete, .autoDeleteFailed, .loggedError, .autoDeleteFailed, .loggedError,
      ])
    let removals = read.events.filter { $0.kind != .loggedError }
    #expect(removals[0].a == 1_636_705_452_710)
    #expect(removals.map(\.b) == [0, 1, 0])
    #expect(removals.allSatisfy { read.service($0) == "public##G@@pay" })
  }

  @Test("A weight change in a datum line includes the previous weight")
  func weight() {
    func line(_ second: Int, _ weight: String) -> String {
      "2022-05-23 22:38:1\(second),667 INFO [NACOS-RAFT] datum is changed, key: com.alibaba.nacos.naming.iplist.ephemeral.public##G@@pay, value: {\"instanceList\":[{\"ip\":\"10.0.0.11\",\"port\":8081,\"weight\":\(weight),\"healthy\":true,\"enabled\":true}]}\n\n"
    }
    let read = ExtractionHarness(line(1, "1.0") + line(2, "0.05") + line(3, "0.05"), .namingServer)
    #expect(read.kinds == [.datumAdded, .datumWeight, .datumSame])
    #expect(read.events[1].weight?.text == "0.05" && read.events[1].formerWeight?.text == "1.0")
    #expect(read.events[2].weight == nil)
  }

  @Test("A weight change in naming-event.log gets its namespace from the list after it")
  func weightInEventLog() {
    let text = """
      2023-06-12 09:20:11,420 INFO G@@pay {SYNC} {IP-UPDATED} 10.0.4.11:9001:unknown:az_1_2.5_true_false_az_1->10.0.4.11:9001:unknown:az_1_0.0_true_false_az_1
      2023-06-12 09:20:11,420 INFO [IP-UPDATED] namespace: dev, service: G@@pay, ips: 10.0.4.11:9001_true,

      """
    let read = ExtractionHarness(text, .namingEvent)
    #expect(read.kinds == [.datumWeight, .listed])
    #expect(read.service(read.events[0]) == "dev##G@@pay")
    #expect(read.events[0].weight?.text == "0.0" && read.events[0].formerWeight?.text == "2.5")
  }

  private func line(_ request: String, _ rest: String, second: Int = 0) -> String {
    "10.0.2.92 - - [15/Dec/2020:18:33:0\(second) +0800] \"\(request) HTTP/1.1\" \(rest)\n"
  }

  @Test("Only a rejected heartbeat produces an event")
  func refused() throws {
    let beat = "PUT /nacos/v1/ns/instance/beat?serviceName=orders&ip=10.0.2.88&port=8056"
    let read = ExtractionHarness(
      line(beat, "200 75 3 Nacos-Java-Client:v1.4.2 -")
        + line(beat, "403 307 5 Nacos-Java-Client:v1.4.2 -", second: 5), .access)
    let refused = read.events.filter { $0.kind == .beatRefused }
    let one = try #require(refused.first)
    #expect(refused.count == 1 && one.status == 403 && read.instance(one) == "10.0.2.88:8056")
    #expect(read.names.text(one.name) == "10.0.2.92" && read.tally.beats == 2)
  }

  @Test("Only PATCH keeps the values that it does not name")
  func partial() {
    let query = "serviceName=orders&ip=10.0.2.88&port=8056&weight=0.5"
    let read = ExtractionHarness(
      [
        "PUT /nacos/v1/ns/instance", "PATCH /nacos/v1/ns/instance",
        "PUT /nacos/v3/admin/ns/instance/partial",
      ]
      .map { line("\($0)?\(query)", "200 2 3 curl/8.0.0 -") }.joined(), .access)
    let updates = read.events.filter { $0.kind == .update }
    #expect(updates.map(\.isPartial) == [false, true, false])
    #expect(updates.allSatisfy { $0.weight?.text == "0.5" })
  }

  @Test("Microseconds are detected from a 3.x path or agent, or from consistently large durations")
  func microseconds() {
    func took(_ before: String, _ times: [Int], agent: String = "curl/8.0.0") -> UInt32? {
      let path = "PUT /nacos/v1/ns/instance?serviceName=orders&ip=10.0.2.88&port=8056&enabled=false"
      let lines = before + times.map { line(path, "200 2 \($0) \(agent) -") }.joined()
      return ExtractionHarness(lines, .access).events.last { $0.kind == .update }?.took
    }
    #expect(took("", [7_320, 1_830, 1_830, 1_830, 1_830, 78_573]) == 79)
    #expect(took("", [730, 450, 380, 310, 12, 2_000]) == 2_000)
    #expect(took("", [1_830, 2_000]) == 2_000)
    // As milliseconds this exceeds the timeouts between servers; a later small value overrides the guess.
    #expect(took("", [78_573]) == 79)
    #expect(took("", [78_573, 12, 2_000]) == 2_000)
    // A configuration long poll legitimately takes 30 s.
    let poll = "POST /nacos/v1/cs/configs/listener"
    #expect(took(line(poll, "200 0 29502 x -"), [2_000]) == 2_000)
    #expect(took("", [1_830, 2_000], agent: "Nacos-Server:v3.1.0") == 2)
    #expect(took(line("GET /nacos/v3/admin/core/state", "200 2 900 x -"), [2_000]) == 2)
  }
}
