import Foundation
import Outputs
import Primitives
import TestSupport
import Testing

@testable import Input
@testable import Pipeline

@Suite("Followed streams are separated into nodes and logs")
struct FollowedStreamTests {
  /// A live run on pipes, with a clock that the test advances.
  private final class Follower {
    let pipes: [LabelledStreamTests.Pipe]
    var run: LiveRun
    private(set) var now: Int64 = 0

    /// Follows standard input, or one pipe for each of `nodes`.
    init(nodes: [String] = [], maxBytes: Int64 = 1 << 30) {
      let pipes = (0..<max(1, nodes.count)).map { _ in LabelledStreamTests.Pipe() }
      var plan = RunOptions()
      plan.sources = zip(nodes, pipes).map {
        SourceArgument(node: $0, path: "/dev/fd/\($1.reading)")
      }
      if nodes.isEmpty { plan.sources = [SourceArgument("-")] }
      plan.input.descriptor = pipes[0].reading
      plan.input.maxFollowedBytes = maxBytes
      plan.zones = ["": 0]
      self.pipes = pipes
      run = LiveRun(plan, Analysis.patterns)
    }

    func send(_ text: String = "", to pipe: Int = 0, afterMs: Int64 = 1_000) {
      pipes[pipe].write(Data(text.utf8))
      now += afterMs
      repeat { _ = run.poll(now: now) } while run.hasMore
    }

    /// Ends the run, and returns the number of matched records of each node and log.
    func finish() -> [String] {
      for pipe in pipes { pipe.end() }
      let report = run.finish(now: now)
      #expect(report.inputProblems.isEmpty && run.lateCount == 0, "\(report.inputProblems)")
      return report.nodes.flatMap { node in
        node.logs.map { "\(node.id.unredacted) \($0.log) \($0.matched)" }
      }
      .sorted()
    }
  }

  /// 2026-03-04 09:00:00 UTC, in ms.
  private static let start: Int64 = 1_772_614_800_000

  private func time(_ second: Int) -> String {
    [9, second / 60, second % 60].map { $0 < 10 ? "0\($0)" : "\($0)" }.joined(separator: ":")
  }

  private func connects(_ seconds: Range<Int>, host: Int = 1) -> String {
    seconds.map {
      "2026-03-04 \(time($0)),120 INFO Client connection 10.4.0.\(host):\(7000 + $0)#true connect\n"
    }.joined()
  }

  private func request(_ second: Int, host: Int = 1) -> String {
    "10.4.0.\(host) - - [04/Mar/2026:\(time(second)) +0000] \"GET /nacos/v1/ns/instance/list?serviceName=cart HTTP/1.1\" 200 90 1 curl -\n"
  }

  private func prefixed(_ text: String, _ prefix: String) -> String {
    text.split(separator: "\n", omittingEmptySubsequences: false).dropLast().map {
      "\(prefix)\($0)\n"
    }.joined()
  }

  @Test("the files in the output of tail are restored exactly, wherever a read ends")
  func restoresFiles() {
    let (access, server) = (request(1) + request(2), connects(1..<2) + "\n")
    let stream = Array(
      """
      tail: cannot open 'a/remote.log' for reading: No such file or directory
      ==> a/access_log.log <==
      \(access.prefix(150))
      ==> a/empty.log <==

      ==> b/naming-server.log <==
      \(server)tail: 'a/nacos.log' has been replaced;  following new file

      ==> a/access_log.log <==
      \(access.dropFirst(150))
      """.utf8)
    for cut in stream.indices {
      var splitter = StreamSplitter { _, _ in .unknown }
      var files: [String: String] = [:]
      for piece in splitter.append(Array(stream[..<cut])) + splitter.append(Array(stream[cut...]))
        + splitter.flush(isAtEnd: true)
      {
        files[piece.part.file, default: ""] += String(decoding: piece.bytes, as: UTF8.self)
      }
      #expect(
        files == ["a/access_log.log": access, "a/empty.log": "", "b/naming-server.log": server])
    }
  }

  @Test(
    "each pod is a node with several logs",
    arguments: ["[pod/POD/nacos] ", "POD nacos ", "POD  | "], [false, true])
  func pods(prefix: String, hasHeaders: Bool) {
    let follower = Follower()
    func header(_ file: String) -> String {
      hasHeaders ? "\n==> /home/nacos/logs/\(file) <==\n" : ""
    }
    for second in 0..<4 {
      for pod in 1...2 {
        let text =
          header("naming-server.log") + connects(second..<second + 1, host: pod)
          + header("access_log.log") + request(second, host: pod)
        follower.send(prefixed(text, prefix.replacing("POD", with: "reg-\(pod)")), afterMs: 500)
      }
    }
    #expect(
      follower.finish() == [
        "reg-1 access 4", "reg-1 naming-server 4", "reg-2 access 4", "reg-2 naming-server 4",
      ])
  }

  @Test("nothing is judged until the backlog of the last node has arrived")
  func backlog() {
    let follower = Follower()
    for (host, node) in ["east", "west"].enumerated() {
      follower.send("\n==> /mnt/\(node)/logs/naming-server.log <==\n", afterMs: 0)
      for minute in 0..<8 {
        follower.send(connects(60 * minute..<60 * minute + 5, host: host))
        #expect(follower.run.judgedCount == 0)
      }
    }
    follower.send(afterMs: 2_000)
    #expect(follower.run.judgedCount > 0)
    #expect(follower.finish() == ["east naming-server 40", "west naming-server 40"])
  }

  @Test("a node that appears later gives the first one its name")
  func lateNode() {
    let follower = Follower()
    follower.send("Authorized users only\n==> east/naming-server.log <==\n" + connects(0..<50))
    follower.send(afterMs: 5_000)
    #expect(follower.run.report().nodes.map(\.id) == ["nacos"])
    follower.send("\n==> west/naming-server.log <==\n" + connects(0..<55, host: 2))
    follower.send(afterMs: 5_000)
    #expect(follower.finish() == ["east naming-server 50", "west naming-server 55"])
  }

  @Test("a pipe that breaks off leaves its node disconnected, also after a restart")
  func lostPipe() {
    let follower = Follower(nodes: ["east", "west"])
    for second in 0..<12 {
      if second < 6 {
        follower.send(
          "\n==> /opt/nacos-2/logs/naming-server.log <==\n"
            + connects(second..<second + 1, host: 2), to: 1, afterMs: 0)
      }
      if second == 6 { follower.pipes[1].end() }
      follower.send(connects(second..<second + 1))
    }
    follower.run.restart()
    follower.send()
    #expect(follower.run.nodesOfLostStreams.map(\.node) == ["west"])
    #expect(Array(follower.run.analyzer.clusterState.disconnectedSince.keys) == [NodeID(2)])
    #expect(follower.run.report().nodes.map(\.id) == ["east", "west"])
    follower.pipes[0].end()
  }

  @Test("old lines do not show the present just because they arrived now")
  func oldContent() {
    let follower = Follower(nodes: ["east"])
    func outdated(afterMs: Int64) -> [String] {
      follower.run.servers(notWrittenFor: 120_000, wall: Self.start + afterMs)
    }
    follower.send(connects(0..<30))
    follower.send(afterMs: 3_000)
    #expect(outdated(afterMs: 60_000) == [] && outdated(afterMs: 3_600_000) == ["east"])
    follower.send(connects(33..<34))
    #expect(outdated(afterMs: 3_600_000) == [])
    #expect(follower.finish() == ["east naming-server 31"])
  }

  @Test(
    "an endless stream stays within its disk limit and loses no line",
    arguments: Sweep.cases(["", "[pod/a/nacos] "], every: 2))
  func boundedSpool(prefix: String) {
    let follower = Follower(maxBytes: 32_000)
    for second in stride(from: 0, to: 900, by: 30) {
      follower.send(
        prefixed(connects(second..<second + 30), prefix), afterMs: second < 450 ? 100 : 30_000)
      let segments = follower.run.plan.streams.all[0].spool.parts.values.flatMap(\.segments)
      #expect(segments.reduce(0) { $0 + $1.file.size } <= 32_000)
    }
    #expect(follower.finish() == ["nacos naming-server 900"])
  }

  @Test(
    "follow reports the same findings from tail as from the files",
    arguments: Sweep.cases(
      [
        #"tail -n +1 $(logs node?) | run -"#,
        #"run node1=<(tail -n +1 $(logs node1)) node2=<(tail -n +1 $(logs node2)) node3=<(tail -n +1 $(logs node3))"#,
      ], every: 2))
  func commandLine(command: String) throws {
    try Fixture("undone-by-peer").withCopy { logs in
      func findings(_ command: String) throws -> Set<Substring> {
        let script = """
          cd "$1"; rm -rf node?/conf; gunzip -qr node?
          logs() { find "$@" -type f; }
          run() { timeout 120 "$0" follow --format jsonl --fail-on never "$@"; }
          \(command)
          """
        let result = try ToolRunner.run("/bin/bash", ["-c", script, ToolRunner.path, logs.path])
        #expect(result.status == 0, "\(result.err)")
        return Set(result.out.matches(of: /"id":"(f-\w+)"/).map(\.1))
      }
      let expected = try findings("run node? --until-idle 0")
      #expect(try findings(command) == expected && !expected.isEmpty)
    }
  }
}
