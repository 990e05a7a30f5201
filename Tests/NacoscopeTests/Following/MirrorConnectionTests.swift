import Foundation
import Input
import Testing

@testable import Console
@testable import Remote

@Suite("Connections to remote nodes", .waits)
struct MirrorConnectionTests {
  private let environment = ProcessEnvironment(
    words: [], environment: { _ in nil }, out: { _ in true }, err: { _ in })

  /// A connection whose stand-in for `kubectl` runs `login` in `folder`, and then the remote script.
  private func connection(_ pod: String, in folder: URL, login: String = ":") throws
    -> MirrorConnection
  {
    let logs = folder.appendingPathComponent("logs")
    try FileManager.default.createDirectory(at: logs, withIntermediateDirectories: true)
    let connection = MirrorConnection(
      try #require(RemoteSource("k8s://prod/\(pod)\(folder.path)")),
      try LogMirror(root: Path("\(folder.path)/\(pod)"), maxBytes: 1 << 20), RemoteSettings(),
      environment)
    connection.command = {
      ["sh", "-c", #"cd "$0"; echo $$ >pid; \#(login); exec "$@""#, folder.path]
        + $0.mirrorCommand(mayAsk: $1).suffix(6)
    }
    return connection
  }

  /// Updates a connection while its clock stands at `now`.
  private func synchronize(_ connection: MirrorConnection, now: Int64 = 0) throws {
    connection.requestUpdate()
    let deadline = Date() + 120
    while connection.isAwaited {
      try #require(Date() < deadline)
      connection.poll(now: now)
      usleep(2_000)
    }
  }

  private func process(in folder: URL) throws -> pid_t {
    let text = try String(contentsOf: folder.appendingPathComponent("pid"), encoding: .utf8)
    return try #require(pid_t(text.dropLast()))
  }

  @Test("an unreachable node is retried less and less often, until it answers")
  func backOff() throws {
    try ScratchDirectory.with { folder in
      let node = try connection(
        "a", in: folder, login: "echo Welcome; [ -e up ] || { echo refused >&2; exit 255; }")
      let delays = try (0..<8).map { _ in
        try synchronize(node)
        return node.nextPoll
      }
      #expect(delays == [250, 500, 1_000, 2_000, 4_000, 8_000, 15_000, 15_000])
      #expect(node.state == .lost && node.status.reason == "refused")
      try Data().write(to: folder.appendingPathComponent("up"))
      try synchronize(node)
      #expect(node.state == .connected && node.status.reason == nil)
    }
  }

  @Test("a hung connection is ended, and counts as lost since its last update")
  func hung() throws {
    try ScratchDirectory.with { folder in
      let node = try connection("a", in: folder)
      try synchronize(node)
      let shell = try process(in: folder)
      kill(shell, SIGSTOP)
      for now: Int64 in [1_000, 11_000] { node.poll(now: now) }
      #expect(node.state == .connected)
      node.poll(now: 11_001)
      #expect(node.status.reason == "sh sent nothing for 10 s")
      #expect(node.status.since == node.completeUntil)
      #expect(kill(shell, 0) != 0)
    }
  }

  @Test("a requested update reconnects if the connection turns out to be broken")
  func broken() throws {
    try ScratchDirectory.with { folder in
      let node = try connection("a", in: folder)
      try synchronize(node)
      kill(try process(in: folder), SIGKILL)
      try Data("last".utf8).write(to: folder.appendingPathComponent("logs/nacos.log"))
      try synchronize(node)
      let copy = node.mirror.directory.appending(Path("logs/nacos.log"))
      #expect(SmallFile.bytes(of: copy) == Array("last".utf8))
    }
  }

  @Test("pods are skipped, added, given up and resumed as the pod list changes")
  func pods() throws {
    try ScratchDirectory.with { folder in
      let source = GivenSource(node: nil, location: "k8s://prod/*", typed: "")
      let address = try MirroredAddress(source, RemoteSettings(), environment)
      func list(_ names: String..., now: Int64) -> [String] {
        let pods = address.remote.pods(in: names.map { "pod/\($0)\n" }.joined())
        return address.update(pods: pods, now: now).map(\.name)
      }
      for name in list("nacos-0", "nacos-1", "late", now: 0) {
        let login =
          name == "nacos-0" ? ":" : "[ -e up ] || { echo 'ls: No such file' >&2; exit 2; }"
        address.add(try connection(name, in: folder, login: login))
      }
      #expect(address.admitNodes(among: []).isEmpty)
      for pod in address.connections { try synchronize(pod) }
      #expect(address.admitNodes(among: []).map(\.node) == ["nacos-0", "nacos-1"])
      #expect(list("nacos-0", "nacos-2", "late", now: 30_000) == ["nacos-2"])
      #expect(address.statuses.map(\.state) == [.connected, .lost])
      #expect(list("nacos-0", "late", now: 60_000) == [])
      #expect(address.statuses.map(\.node) == ["nacos-0"])
      #expect(list("nacos-0", "nacos-1", "late", now: 90_000) == [])
      #expect(address.statuses.map(\.node) == ["nacos-0", "nacos-1"])

      try Data().write(to: folder.appendingPathComponent("up"))
      let deadline = Date() + 120
      while address.connections.count < 3, Date() < deadline {
        address.pollOtherPods(now: 90_000)
        usleep(2_000)
      }
      #expect(address.admitNodes(among: []).map(\.node) == ["late"])
    }
  }
}
