import Cluster
import Detectors
import Input
import Primitives
import Testing

@testable import Diagnosis
@testable import Outputs
@testable import Samples

@Suite("Instance lists as input")
struct InstanceListTests {
  /// Tue, 14 Nov 2023 22:13:20 GMT.
  private static let changed: Int64 = 1_700_000_000_000

  private static func item(_ host: Int, enabled: Bool = true) -> String {
    """
    {"ip":"10.8.1.\(host)","port":70,"weight":1.0,"healthy":true,"enabled":\(enabled),"clusterName":"DEFAULT",\
    "serviceName":"G@@pay","metadata":{"probe":"curl -s \\"}\\""}}
    """
  }

  private static func list(_ hosts: [Int], at: Int64 = changed) -> String {
    let items = hosts.map { item($0) }.joined(separator: ",")
    return #"{"name":"G@@pay","cacheMillis":10000,"hosts":[\#(items)],"lastRefTime":\#(at)}"#
  }

  private static func curl(_ host: String, _ path: String = "v1/ns/instance/list?") -> String {
    "curl \"http://\(host):8848/nacos/\(path)serviceName=G%40%40pay&namespaceId=dev\""
  }

  private static let (short, long) = (list([1]), list([1, 2]))

  private func report(_ text: String, logged: ClusterStatus? = nil, until: Int64? = nil) throws
    -> Facts
  {
    var report = Facts()
    report.status = logged
    report = report.applying(
      [try #require(HTTPTranscript(Array(text.utf8)))], until: until)
    report.status = report.status?.selecting(StatusQuery(all: true))
    return report
  }

  /// The states of 10.8.1.2, in the order of the nodes.
  private func states(_ report: Facts) -> [ListingState] {
    let row = report.status?.instances.first { $0.subject.ip == "10.8.1.2" }
    return report.status?.nodes.compactMap { row?.nodes[$0]?.state } ?? []
  }

  private static let sessions: [(text: String, node: String)] = [
    ("$ \(curl("n1"))\r\n\(short)\r\n$ \(curl("n2"))\r\n\(long)\r\n", "n2:8848"),
    (
      "[a@n1 ~]# \(curl("localhost"))\n\(short)[a@n2 ~]# \(curl("localhost"))\n\(long)[a@n2 ~]# ",
      "n2"
    ),
    (
      "$ ssh n1 \(curl("localhost"))\n\(short)\n$ kubectl exec -n x n2 -- \(curl("localhost"))\n\(long)",
      "n2"
    ),
    ("$ for h in n1 n2; do \(curl("$h")); done\n\(short)\(long)", "n2:8848"),
    (
      "\(curl("n1"))|jq .\n\(short.replacing(",", with: ",\n  "))\n\(curl("n2")) \\\n -i\nHTTP/1.1 200 \nVary: Origin\n\n\(long)",
      "n2:8848"
    ),
    ("== n1 ==\n\(short)\n== n2 ==\n{\"code\":0,\"data\":\(long)}", "n2"),
    ("\(curl("localhost"))\n\(short)\n\(curl("localhost"))\n\(long)", "#2"),
    (short + long, "#2"),
  ]

  @Test("A difference is a task that names the node", arguments: sessions)
  func difference(text: String, node: String) throws {
    let report = try report(text)
    #expect(states(report) == [.hidden, .online])
    #expect(
      report.unresolvedIssues.map(\.nodes) == [[InputText(node)]] && report.inputProblems.isEmpty)
    #expect(report.tasks.map(\.isCertain) == [true])
    #expect(
      ToolOutputKind(head: Array(ShortAnswerText.render(Diagnosis(report)).utf8)[...]) == .report)
  }

  private static let forms: [(path: String, body: String, state: ListingState)] = [
    ("v1/ns/catalog/instances?", #"{"list":[\#(item(2, enabled: false))],"count":9}"#, .offline),
    ("v1/ns/catalog/instances?", #"{"list":[\#(item(1))],"count":1}"#, .gone),
    ("v1/ns/catalog/instances?", #"{"list":[\#(item(1))],"count":2}"#, .unknown),
    ("v3/admin/ns/instance/list?", #"{"code":0,"data":[]}"#, .gone),
    ("v3/admin/ns/instance/list?clusterName=east&", #"{"code":0,"data":[]}"#, .unknown),
    ("v3/admin/ns/instance/list?clusterName=DEFAULT&", #"{"code":0,"data":[]}"#, .gone),
    ("v3/client/ns/instance/list?", #"{"code":0,"data":[\#(item(1))]}"#, .hidden),
    ("v1/ns/instance/list?healthyOnly=true&", short, .unknown),
    ("v1/ns/instance/list?namespaceId=test&", short, .unknown),
  ]

  @Test("Only a complete list shows that an instance is absent", arguments: forms)
  func absence(path: String, body: String, state: ListingState) throws {
    let report = try report("\(Self.curl("n1", path))\n\(body)\n\(Self.curl("n2"))\n\(Self.long)")
    #expect(states(report) == [state, .online])
    #expect(!ShortAnswerText.render(Diagnosis(report)).contains("the same instances"))
  }

  @Test(
    "A v3 list for no named Nacos cluster says nothing about an instance outside DEFAULT",
    arguments: ["v3/client/ns/instance/list?", "v3/admin/ns/instance/list?"])
  func onlyDefault(path: String) throws {
    let other = Self.long.replacing("DEFAULT", with: "east")
    let body = #"{"code":0,"data":[]}"#
    let unnamed = try report("\(Self.curl("n1", path))\n\(body)\n\(Self.curl("n2"))\n\(other)")
    #expect(states(unnamed) == [.unknown, .online])
    let named = try report(
      "\(Self.curl("n1", path + "clusterName=east&"))\n\(body)\n\(Self.curl("n2"))\n\(other)")
    #expect(states(named).map(\.isListed) == [false, true])
  }

  private static let failures: [(body: String, advice: String)] = [
    (item(2), "/v1/ns/instance/list?namespaceId=dev"), (String(long.dropLast(70)), "cut off"),
    (#"{"status":410,"error":"Gone"}"#, "/v3/client/ns/instance/list?namespaceId=dev&groupName=G"),
    ("HTTP/1.1 403\n\nuser not found!", "accessToken"),
    ("curl: (7) Failed to connect", "reachable"),
    ("", "reachable"),
  ]

  @Test(
    "An unusable response names the right request, and prevents an all-clear", arguments: failures)
  func unusable(body: String, advice: String) throws {
    let others = "$ \(Self.curl("n2"))\n\(Self.long)\n$ \(Self.curl("n3"))\n\(Self.long)"
    #expect(ShortAnswerText.render(Diagnosis(try report(others))).contains("the same instances"))
    let report = try report("$ \(Self.curl("n1"))\n\(body)\n\(others)")
    #expect(states(report) == [.unknown, .online, .online])
    #expect(report.inputProblems.map { $0.message.en.contains(advice) } == [true])
    #expect(!ShortAnswerText.render(Diagnosis(report)).contains("the same instances"))
  }

  @Test("A list overrides the logs only if it is newer than their last change")
  func besideLogs() throws {
    var row = ClusterStatus.Row()
    row.subject = Facts.Subject(namespace: "dev", group: "G", service: "pay", ip: "10.8.1.2")
    row.nodes = ["n1:8848": .init(state: .offline, since: Self.changed, isInferred: true)]
    var logged = ClusterStatus()
    (logged.nodes, logged.instances, logged.at) = (["n1:8848"], [row], Self.changed + 60_000)
    func merged(_ body: String, until: Int64? = nil) throws -> [ListingState] {
      states(try report("\(Self.curl("n1"))\n\(body)", logged: logged, until: until))
    }
    let (later, undated) = (
      Self.list([2], at: Self.changed + 9_000), #"{"data":[\#(Self.item(2))]}"#
    )
    #expect(try merged(Self.list([2], at: Self.changed - 1)) == [.offline])
    #expect(try merged(Self.list([2], at: Self.changed + 100)) == [.unknown])
    #expect(try merged(later) == [.online])
    #expect(try merged(later, until: Self.changed + 5_000) == [.offline])
    #expect(try merged(undated) == [.unknown])
    #expect(
      try merged("HTTP/1.1 200\nDate: Tue, 14 Nov 2023 22:13:30 GMT\n\n" + undated) == [.online])
  }

  @Test("A saved v3 list settles an unknown state, unless a write may have followed it")
  func unknownState() throws {
    var row = ClusterStatus.Row()
    row.subject = Facts.Subject(group: "G", service: "pay", ip: "10.8.1.2")
    var logged = ClusterStatus()
    logged.instances = [row]
    let saved = #"{"code":0,"data":[\#(Self.item(1))]}"#
    // Without its command, the list may be that of another Nacos cluster.
    #expect(states(try report(saved, logged: logged)) == [.unknown])
    logged.instances[0].subject.cluster = "DEFAULT"
    #expect(states(try report(saved, logged: logged)) == [.hidden])

    var clicked = Facts()
    clicked.status = logged
    let later = Facts.Interval(from: Self.changed + 5_000, to: Self.changed + 5_100)
    clicked.operations = [.init(kind: .write, requestedAt: .init(node: "n1", interval: later))]
    clicked = clicked.applying(
      [try #require(HTTPTranscript(Array(Self.short.utf8)))], until: nil)
    #expect(states(clicked) == [.unknown])

    logged.instances[0].lastChange = .init(at: Self.changed, kind: .online)
    #expect(states(try report(saved, logged: logged)) == [.unknown])
  }

  @Test("Lists name the instance of a logged lag instead of adding a second task")
  func loggedLag() throws {
    var report = Facts()
    let service = Facts.Subject(group: "G", service: "pay")
    report.unresolvedIssues = [
      .init(.changeNotSeen, reason: .neverArrived, subject: service, nodes: ["#2"])
    ]
    report = report.applying(
      [try #require(HTTPTranscript(Array((Self.short + Self.long).utf8)))], until: nil)
    #expect(report.unresolvedIssues.map(\.subject.address) == ["10.8.1.2:70"])
  }

  @Test("A DELETE that was answered ok is to check until a list confirms it")
  func delete() throws {
    let paste =
      "a@b:~$ \(Self.curl("n1", "v1/ns/instance?ip=10.8.1.2&port=70&")) -XDELETE\noka@b:~$ "
    #expect(try report(paste).tasks.map(\.isCertain) == [false])
    #expect(try report("\(paste)\(Self.curl("n1"))\n\(Self.long)").tasks.count == 1)
    #expect(try report("\(paste)\(Self.curl("n1"))\n\(Self.short)").tasks.isEmpty)
  }

  @Test("Scripts, other JSON and lists that an application logged are not transcripts")
  func otherText() {
    for text in [
      Self.curl("n1"), #"{"hosts":["a"]}"#, "2023-11-14 22:13:20,000 INFO got\n\(Self.long)",
    ] {
      #expect(HTTPTranscript(Array(text.utf8)) == nil)
    }
  }

  @Test(
    "The list command follows the context path and login, and has no shell syntax from the input")
  func command() {
    let command = ListRequest(
      Facts.Subject(service: "a'b"), addresses: ["$(id)", "n1"],
      api: NodeAPI(contextPath: "/disco", needsLogin: true)
    ).command.unredacted
    #expect(
      command.hasPrefix(
        "curl -si 'http://n1:8848/disco/v1/ns/instance/list?serviceName=a%27b&accessToken=***'"))
  }
}
