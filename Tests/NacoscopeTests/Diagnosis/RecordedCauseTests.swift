import Cluster
import Detectors
import Primitives
import Testing

@testable import Outputs

@Suite("The causes of recorded faults, and what is said if a cause is unknown")
struct RecordedCauseTests {
  struct Case: Sendable, CustomStringConvertible {
    var description: String
    var recording: Recording
    /// The title that each cause must have.
    var titles: [NodeCause: String]
  }

  private static func unhealthy(_ name: String) -> Recording {
    .packed(archive: "unhealthy/2.5.1", directory: "2.5.1/\(name)/after")
  }

  private static func allLinks(checksIdentity: Bool) -> Recording {
    var logs = WrittenCluster()
    for node in 1...3 {
      for peer in 1...3 where peer != node { logs.fail(node, peer, 200...450) }
      logs.add(
        "INFO All Nacos server upgrade to upper 3.x, enabled inner api auth identity check",
        to: "nacos-cluster", of: node, at: checksIdentity ? [198] : [])
    }
    return logs.recording
  }

  /// A node that stands still from 12:03:20 to 12:03:50, which its peers notice.
  private static var paused: WrittenCluster {
    var logs = WrittenCluster()
    logs.pauses[2] = 201..<230
    for node in [1, 3] { logs.fail(node, 2, (203 + node)...229) }
    return logs
  }

  private static var pausedHost: Recording {
    var logs = WrittenCluster()
    for node in [2, 3] {
      logs.pauses[node] = 201..<240
      logs.fail(1, node, (203 + node)...239)
    }
    return logs.recording
  }

  /// The reports from and to the third node fail in these periods; its syncs take `duration` s at these seconds.
  private static func unreliable(
    failing periods: [ClosedRange<Int>], syncs: [Int], duration: Int
  ) -> Recording {
    var logs = WrittenCluster()
    for (from, to) in [(1, 3), (3, 1), (2, 3), (3, 2)] {
      for period in periods {
        logs.fail(from, to, period)
        logs.sync(from, to, at: [period.upperBound], succeeds: false)
      }
      logs.sync(from, to, at: syncs, duration: duration)
    }
    return logs.recording
  }

  private static func collection(cpuSeconds: Int) -> Recording {
    var logs = paused
    logs.collect(
      on: 2, in: "nacos_gc.log", until: "12:03:50", seconds: 29, cpuSeconds: cpuSeconds,
      leavingMB: 300)
    return logs.recording
  }

  private static var fullDisk: Recording {
    var logs = WrittenCluster()
    logs.add("INFO Nacos started successfully in cluster mode.", to: "nacos", of: 3, at: [6])
    logs.add(
      "ERROR request failed\njava.io.IOException: No space left on device", to: "nacos", of: 3,
      at: stride(from: 420, through: 445, by: 5))
    return logs.recording
  }

  static let cases = [
    Case(
      description: "partial faults", recording: .capture("wild", "3.3.0", "partial-faults"),
      titles: [
        .lossy: "The network of node3 was unreliable, and lost messages",
        .database: "node1, node2 and node3 could not reach the database",
        .oneWay: "node1 and node3 could not connect to node2, although it reached them",
        .cpu: "node2 probably got too little CPU",
        .raftPort: "Port 7848 was closed between node3 and the other nodes",
        .pause: "node2 was paused", .clientsCut: "The clients could not reach any node",
        .outOfFiles: "node3 could not open any more files or connections",
        .heapFull: "The heap of node2 was full",
      ]),
    Case(
      description: "five nodes", recording: .capture("wild", "2.5.1", "five-nodes"),
      titles: [
        .split: "node2 and node4 were cut off from the majority",
        .link: "node1 and node2 could not reach each other", .restart: "node5 was restarted",
        .nameLookup: "node1 could not resolve the names of its peers",
        .majorityLost: "The majority was down (node1, node3 and node4), so no offline worked",
      ]),
    Case(
      description: "1.x mode", recording: .capture("releases", "2.0.3", "repairs"),
      titles: [.oldMode: "1.x mode"]),
    Case(
      description: "partition", recording: .capture("genuine", "3.0.3", "partition"),
      titles: [.cut: "was cut off from"]),
    Case(
      description: "lost log", recording: .capture("genuine", "2.5.1", "disk-full"),
      titles: [.lostLog: "log"]),
    Case(
      description: "sync port", recording: .capture("genuine", "2.5.1", "grpc-port"),
      titles: [.syncPort: "Port 9849"]),
    Case(
      description: "member put back", recording: unhealthy("member-put-back"),
      titles: [.outsideGroup: "node3 is not in its raft groups"]),
    Case(
      description: "new addresses", recording: unhealthy("new-addresses"),
      titles: [.changedAddress: "The addresses of node1, node2 and node3 changed"]),
    Case(
      description: "member lists", recording: unhealthy("member-lists-differ"),
      titles: [.memberList: "node3 did not match the cluster"]),
    Case(
      description: "full disk", recording: fullDisk,
      titles: [.diskFull: "The disk of 10.0.0.3 is full"]),
    Case(
      description: "all links", recording: allLinks(checksIdentity: false),
      titles: [.allLinks: "each other"]),
    Case(
      description: "identity", recording: allLinks(checksIdentity: true),
      titles: [.identity: "refuse each other"]),
    Case(
      description: "shared host", recording: pausedHost,
      titles: [.host: "10.0.0.2 and 10.0.0.3 were paused together"]),
    Case(
      description: "slow link",
      recording: unreliable(failing: [200...300], syncs: [210, 230, 250, 270], duration: 2),
      titles: [.slowLink: "The network of 10.0.0.3 was slow"]),
    Case(
      description: "repeated cuts",
      recording: unreliable(
        failing: [150...170, 200...220, 250...270, 300...320],
        syncs: [180, 185, 190, 230, 235, 240, 280, 285, 290], duration: 0),
      titles: [.repeatedCuts: "The network of 10.0.0.3 was cut repeatedly"]),
    Case(
      description: "long collection", recording: collection(cpuSeconds: 50),
      titles: [.longCollection: "10.0.0.2 was paused by garbage collection"]),
  ]

  @Test("every cause has a recording")
  func complete() {
    #expect(Set(Self.cases.flatMap(\.titles.keys)) == Set(NodeCause.allCases))
  }

  @Test("a cause is named, and without its row no other takes its place", arguments: cases)
  func recorded(_ recorded: Case) throws {
    let (report, problems) = try recorded.recording.analysed()
    let known = problems(NodeCause.allCases)
    func overlap(_ a: NodeProblem, _ b: NodeProblem) -> Bool {
      a.began <= b.ended && b.began <= a.ended && a.nodes.contains(where: b.nodes.contains)
    }
    for (cause, title) in recorded.titles {
      let titles = report.nodeProblems.filter { $0.cause == cause }.map(\.title.en)
      #expect(titles.contains { $0.contains(title) }, "\(cause): \(titles)")

      let without = problems(NodeCause.allCases.filter { $0 != cause })
      for one in without where one.cause != nil && one.candidates.isEmpty && one.verdict >= .likely
      {
        let wasKnown = known.contains { $0.cause == one.cause && overlap($0, one) }
        #expect(wasKnown && one.cause != cause, "without \(cause): \(one.kind) \(one.nodes)")
      }
      for one in known where one.cause == cause {
        let isDoubted = without.contains {
          overlap($0, one) && ($0.kind == .unidentified || $0.candidates.count > 1)
        }
        #expect(isDoubted, "without \(cause), nothing is said about \(one.nodes)")
      }
    }
  }

  @Test("the first node of an upgrade, whose peers lack its Raft groups, has no closed port")
  func upgrade() throws {
    let report = try Recording.capture("genuine", "1.4.7", "upgrade").analysed().report
    #expect(report.nodeProblems.map(\.cause) == [.restart, .restart, .restart])
  }

  @Test("a collection that waited for the CPU is not the cause of a pause")
  func starvedCollection() throws {
    let report = try Self.collection(cpuSeconds: 1).analysed().report
    #expect(report.nodeProblems.count == 1 && report.nodeProblems[0].cause != .longCollection)
  }

  @Test(
    "rotated GC logs are read in any order",
    arguments: [["nacos_gc.log.0.current", "nacos_gc.log.9"], ["nacos_gc.log", "nacos_gc.log.3"]])
  func rotated(files: [String]) throws {
    var logs = Self.paused
    for (file, time) in zip(files, ["12:03:50", "12:03:35"]) {
      logs.collect(on: 2, in: file, until: time, seconds: 14, cpuSeconds: 25, leavingMB: 990)
    }
    let report = try logs.recording.analysed().report
    #expect(report.nodeProblems.map(\.cause) == [.heapFull])
  }

  @Test("signs that no single cause explains are not identified, and the answer says what to check")
  func unidentified() throws {
    var logs = WrittenCluster()
    for (from, to) in [(1, 2), (2, 1), (1, 3), (3, 1)] { logs.fail(from, to, 200...300) }
    logs.add(
      "ERROR request failed\njava.lang.OutOfMemoryError: Java heap space", to: "nacos", of: 1,
      at: [195])
    logs.add(
      "ERROR Socket accept failed\njava.io.IOException: Too many open files", to: "nacos", of: 1,
      at: [196])
    let one = try #require(try logs.recording.analysed().report.nodeProblems.first)
    #expect(
      one.title.en == "10.0.0.1 had trouble: cause not identified" && one.verdict == .possible)
    #expect(one.text.en.contains("memory ran out; no more files could be opened"))
    #expect(one.text.en.contains("rules out") && one.text.en.contains("one node being cut off"))
    #expect(one.advice.count == 2)
  }

  @Test("the report has the collections and stalls of each node, and who reached whom")
  func shown() throws {
    var logs = Self.paused
    logs.collect(
      on: 2, in: "nacos_gc.log", until: "12:03:50", seconds: 29, cpuSeconds: 50, leavingMB: 300)
    for peer in [1, 2] {
      logs.fail(3, peer, 330...400)
      logs.fail(peer, 3, 331...400)
    }
    let report = try logs.recording.analysed().report
    #expect(report.nodes.map { $0.activity.map(\.kind) } == [[], [.collection], []])
    #expect(
      report.nodes.map { $0.longestRecentStallMs.map { $0 >= 29_000 } } == [false, true, false])
    let failing = report.nodeProblems.last?.reach.filter { $0.distro == .fails }
    #expect(
      failing?.count == 4 && failing?.allSatisfy { [$0.from, $0.to].contains("10.0.0.3") } == true)
    #expect(MarkdownReport.render(Diagnosis(report)).contains("| 10.0.0.3 | FAILS | FAILS | – |"))
  }
}
