import Foundation
import Primitives
import Testing

@testable import Input

@Suite("Following identifies files by content")
struct FollowTests {
  struct DrainResult {
    var text = ""
    var chunks: [(file: Int, offset: Int64, count: Int, endsFile: Bool)] = []
    var problems: [InputError.Kind] = []
  }

  func drain(_ follow: inout LogFollower, _ source: Int = 0) -> DrainResult {
    var reading = DrainResult()
    for event in follow.poll() {
      if case .problem(let problem) = event { reading.problems.append(problem.kind) }
    }
    var buffer = [UInt8](repeating: 0, count: 4096)
    while true {
      switch unsafe buffer.withUnsafeMutableBytes({
        unsafe follow.read(SourceID(UInt16(source)), into: $0)
      }) {
      case .end: return reading
      case .failed(let problem): reading.problems.append(problem.kind)
      case .chunk(let chunk):
        reading.text += String(decoding: buffer[..<chunk.count], as: UTF8.self)
        reading.chunks.append((Int(chunk.file), chunk.offset, chunk.count, chunk.endsFile))
      }
    }
  }

  let scratch = ScratchDirectory()
  var argument: SourceArgument { SourceArgument("n=\(scratch.path("n"))") }

  @Test("compressed files of two nodes that share only a prefix are compared once")
  func divergingFiles() {
    let start = (0..<200).map { serverLine($0, "same") }.joined()
    let (one, other) = (
      gzipStored(Array((start + serverLine(900, "a")).utf8)),
      gzipStored(Array((start + serverLine(900, "b")).utf8))
    )
    scratch.write("a/naming-server.log.1.gz", one)
    scratch.write("b/naming-server.log.1.gz", other)
    let arguments = ["a", "b"].map { SourceArgument("\($0)=\(scratch.path($0))") }
    var builder = SourceTreeBuilder()
    #expect(builder.build(arguments).duplicates.isEmpty)
    // A second comparison would now find a copy.
    scratch.write("b/naming-server.log.1.gz", one)
    #expect(builder.build(arguments).duplicates.isEmpty)
    var fresh = SourceTreeBuilder()
    #expect(fresh.build(arguments).duplicates.count == 1)
  }

  @Test("streams are announced once, keep their numbers after a restart, and report growth")
  func events() {
    scratch.write("n/nacos.log", "")
    scratch.write("n/naming-server.log", serverLine(1, "a"))
    scratch.write("n/sdk.log", clientLine("x"))
    var follow = LogFollower([argument])
    func outline(_ events: [FollowEvent]) -> [String] {
      events.map {
        switch $0 {
        case .newStream(let source, let node, let stream):
          "new \(source.rawValue) \(node) \(stream.name) \(stream.files.count)"
        case .grew(let source): "grew \(source.rawValue)"
        case .problem(let problem): "\(problem.kind)"
        }
      }
    }
    #expect(
      outline(follow.poll()) == [
        "new 0 n nacos 0", "new 1 n naming-server 1", "new 2 n sdk 1", "grew 1", "grew 2",
      ])
    _ = drain(&follow, 2)
    #expect(outline(follow.poll()) == ["grew 1"])
    _ = drain(&follow, 1)
    #expect(outline(follow.poll()) == [])
    scratch.write("n/a-later.log", serverLine(2, "b"))
    scratch.append("n/nacos.log", serverLine(3, "c"))
    #expect(outline(follow.poll()) == ["new 3 n a-later 1", "grew 0", "grew 3"])
    let unrecognised = follow.unrecognised
    #expect(unrecognised == [])
  }

  @Test("bytes appended to a renamed file are read, and the file ends again")
  func lateWriter() {
    scratch.write("n/x.log", serverLine(1, "a"))
    var follow = LogFollower([argument])
    _ = drain(&follow)
    scratch.rename("n/x.log", "n/x.log.1")
    scratch.write("n/x.log", serverLine(2, "b"))
    #expect(drain(&follow).chunks.map(\.endsFile) == [true, false])
    scratch.append("n/x.log.1", serverLine(3, "late"))
    let late = drain(&follow)
    #expect(late.text == serverLine(3, "late"))
    #expect(late.chunks.map(\.file) == [0, 0])
    #expect(late.chunks.map(\.endsFile) == [false, true])
    #expect(late.problems == [])
  }

  @Test("reading resumes in a file replaced by a longer version of itself")
  func mirrored() {
    let first = (0..<20).map { serverLine($0, "line \($0)") }.joined()
    scratch.write("n/x.log", first)
    var follow = LogFollower([argument])
    #expect(drain(&follow).text == first)
    // As rsync does: a new file under the old name.
    scratch.write("n/.x.log.tmp", first + serverLine(99, "more"))
    scratch.rename("n/.x.log.tmp", "n/x.log")
    let hasGrown = follow.poll().contains { if case .grew = $0 { true } else { false } }
    #expect(hasGrown)
    let reading = drain(&follow)
    #expect(reading.text == serverLine(99, "more"))
    #expect(reading.chunks.map(\.file) == [0])
  }

  @Test("logs moved to a subdirectory and compressed are not read again")
  func movedInside() {
    let first = (0..<20).map { serverLine($0, "line \($0)") }.joined()
    scratch.write("n/x.log", first)
    var follow = LogFollower([argument])
    #expect(drain(&follow).text == first)
    scratch.makeDirectory("n/old")
    scratch.rename("n/x.log", "n/old/x.log.1")
    scratch.append("n/old/x.log.1", serverLine(30, "the last before the new file"))
    scratch.write("n/x.log", serverLine(31, "a new file"))
    #expect(
      drain(&follow).text
        == serverLine(30, "the last before the new file") + serverLine(31, "a new file"))
    scratch.write("n/old/y.log", serverLine(32, "another log that lies there"))
    let streams = follow.poll().compactMap { event in
      if case .newStream(_, _, let stream) = event { stream.name } else { nil }
    }
    #expect(streams == ["y"])
  }

  @Test("a modified file is read without a full poll, unless it shrank")
  func written() {
    scratch.write("n/x.log", serverLine(1, "a"))
    scratch.write("n/y.log", serverLine(1, "b"))
    var follow = LogFollower([argument])
    _ = drain(&follow, 0)
    _ = drain(&follow, 1)
    let path = Path(scratch.path("n/y.log"))
    scratch.append("n/y.log", serverLine(2, "more"))
    let grown = follow.poll(written: [path])?.count
    #expect(grown == 1)
    let unknown = follow.poll(written: [Path(scratch.path("n/unknown.log"))])
    scratch.truncate("n/y.log")
    let shrunk = follow.poll(written: [path])
    #expect(unknown?.count == nil && shrunk?.count == nil)
  }

  @Test("a new or replaced source directory is detected without a notification")
  func otherSources() {
    var follow = LogFollower([argument])
    _ = follow.poll()
    let before = follow.haveSourcesChanged
    scratch.write("n/x.log", serverLine(1, "a"))
    let then = follow.haveSourcesChanged
    _ = follow.poll()
    let after = follow.haveSourcesChanged
    #expect([before, then, after] == [false, true, false])
  }

  @Test("network file systems are recognised by type")
  func remoteMounts() {
    let mounts = RemoteMounts(
      """
      36 35 0:52 / /logs rw,noatime shared:1 - nfs4 host:/logs rw
      37 35 8:1 / / rw - ext4 /dev/sda1 rw
      """)
    #expect(mounts.contains(device: 52) && !mounts.contains(device: 0x801))
  }

  @Test("a lock is exclusive until released")
  func lock() throws {
    let path = Path(scratch.path("x.lock"))
    do {
      let held = try FileLock(path)
      #expect(throws: SystemError(EWOULDBLOCK)) { _ = try FileLock(path) }
      _ = consume held
    }
    _ = try FileLock(path)
  }

  @Test("output that begins with the same banner at every start is read at every start")
  func banner() {
    let banner =
      "06:56:46,438 |-INFO in ch.qos.logback " + String(repeating: "=", count: 2000) + "\n"
    scratch.write("n/start.out", banner + "first\nand more\nand more\n")
    var follow = LogFollower([argument])
    _ = drain(&follow)
    scratch.truncate("n/start.out")
    scratch.append("n/start.out", banner + "second\n")
    #expect(drain(&follow).text == banner + "second\n")
    scratch.truncate("n/start.out")
    scratch.append("n/start.out", banner + "third, which is longer than what was read before\n")
    #expect(drain(&follow).text == banner + "third, which is longer than what was read before\n")
  }

  @Test("copying, truncating, renaming and deleting between two polls loses nothing")
  func whileAway() {
    let lines = (0..<9).map { serverLine($0 * 1000, "line \($0)") }
    scratch.write("n/x.log", lines[0] + lines[1])
    var follow = LogFollower([argument])
    _ = drain(&follow)
    // Between polls: a copytruncate with an unread line, a file that was never polled, and a new active file.
    scratch.append("n/x.log", lines[2])
    scratch.write("n/x.log.2", scratch.read("n/x.log"))
    scratch.write("n/x.log.1", lines[3] + lines[4])
    scratch.truncate("n/x.log")
    scratch.append("n/x.log", lines[5])
    let reading = drain(&follow)
    #expect(reading.text == lines[2] + lines[3] + lines[4] + lines[5])
    #expect(reading.problems == [])
    scratch.append("n/x.log", lines[6])
    #expect(drain(&follow).text == lines[6])
    scratch.delete("n/x.log")
    scratch.write("n/x.log", lines[7])
    #expect(drain(&follow).text == lines[7])
  }

  @Test("lines are read from a copy that was compressed before the next poll")
  func compressedCopy() {
    let lines = (0..<3).map { serverLine($0 * 1000, "line \($0)") }
    scratch.write("n/x.log", lines[0])
    var follow = LogFollower([argument])
    _ = drain(&follow)
    scratch.write("n/x.log.1.gz", gzipStored(Array((lines[0] + lines[1]).utf8)))
    scratch.truncate("n/x.log")
    scratch.append("n/x.log", lines[2])
    let reading = drain(&follow)
    #expect(reading.text == lines[1] + lines[2] && reading.problems == [])
  }

  @Test("each log that is rotated after a listing gets another listing")
  func rotatedInTurn() {
    for name in ["x", "y"] { scratch.write("n/\(name).log", serverLine(1, "old \(name)")) }
    var follow = LogFollower([argument])
    _ = follow.poll()
    var relisted: Set<Int> = []
    for name in ["x", "y"] {
      let outdated = follow.list()
      scratch.write("n/\(name).log.1", scratch.read("n/\(name).log"))
      scratch.truncate("n/\(name).log")
      scratch.append("n/\(name).log", serverLine(2, "new \(name)"))
      let isComplete = follow.update(outdated, relisted: &relisted)
      #expect(!isComplete)
    }
    let reading = drain(&follow, 1)
    #expect(reading.text == serverLine(1, "old y") + serverLine(2, "new y"))
    #expect(reading.problems == [])
  }

  @Test(
    "the same health checks in a rotated access log are no copy, unless the node is one",
    arguments: [false, true])
  func sameHealthChecks(isCopy: Bool) {
    func checks(minute: Int, from host: String) -> String {
      (10..<40).map {
        "\(host) - - [23/Nov/2026:07:\(minute):\($0) +0800] \"GET /nacos/ HTTP/1.1\" 200 2 1 curl -\n"
      }.joined()
    }
    for (node, host) in [("a", "10.0.0.1"), ("b", "10.0.0.2")] {
      let writer = isCopy ? "a" : node
      scratch.write("\(node)/naming-server.log", serverLine(1, writer) + serverLine(2, writer))
      scratch.write("\(node)/access_log.log.1", checks(minute: 10, from: "10.0.0.9"))
      scratch.write("\(node)/access_log.log", checks(minute: 11, from: host))
    }
    var builder = SourceTreeBuilder()
    let tree = builder.build(["a", "b"].map { SourceArgument(path: scratch.path($0)) })
    #expect(tree.nodes.count == (isCopy ? 1 : 2) && tree.duplicates.count == (isCopy ? 2 : 0))
  }

  @Test("a deleted file is cited by its last name, however many have followed it")
  func formerNames() {
    scratch.write("n/x.log", serverLine(0, "first"))
    var follow = LogFollower([argument])
    for day in 1...3 * TailedLog.rememberedCount {
      _ = drain(&follow)
      scratch.rename("n/x.log", "n/x.log.\(day)")
      scratch.write("n/x.log", serverLine(day, "next"))
      _ = drain(&follow)
      scratch.delete("n/x.log.\(day)")
    }
    let ref = RecordRef(source: SourceID(0), file: 0, offset: 0, length: 9, line: 1)
    let readBack = follow.readBack
    #expect(readBack.displayName(ref) == "n/x.log.1" && readBack.read(ref) == nil)
  }

  @Test("a saved list is refused as such", arguments: ["n", "n/list.txt"])
  func savedList(source: String) {
    scratch.write("n/list.txt", #"{"name":"G@@pay","cacheMillis":3000,"hosts":[]}"#)
    var follow = LogFollower([SourceArgument(path: scratch.path(source))])
    var kinds: [InputError.Kind] = []
    for case .problem(let problem) in follow.poll() { kinds.append(problem.kind) }
    kinds += follow.unrecognised.map(\.kind)
    #expect(kinds == [.listNotFollowed])
  }

  @Test("bytes that vanish before being read are reported")
  func lost() {
    scratch.write("n/x.log", (0..<40).map { serverLine($0, "a") }.joined())
    var follow = LogFollower([argument])
    _ = follow.poll()
    // Truncate without a copy: a deleted file would still be readable through its descriptor.
    scratch.truncate("n/x.log")
    scratch.append("n/x.log", serverLine(500, "b"))
    let reading = drain(&follow)
    #expect(reading.text == serverLine(500, "b"))
    #expect(reading.problems == [.lostTail(offset: 0, size: 1280)])
  }

  @Test("records can be reread after their file has moved")
  func readBack() {
    let line = serverLine(1, "to be quoted")
    scratch.write("n/x.log", line)
    var follow = LogFollower([argument])
    _ = drain(&follow)
    scratch.write("n/x.log.1", scratch.read("n/x.log"))
    scratch.truncate("n/x.log")
    scratch.append("n/x.log", serverLine(2, "another"))
    _ = drain(&follow)
    let ref = RecordRef(
      source: SourceID(0), file: 0, offset: 0, length: UInt32(line.utf8.count - 2), line: 1)
    let text = follow.readBack.read(ref) ?? []
    #expect(String(decoding: text, as: UTF8.self) + "\n\n" == line)
    let duplicates = follow.duplicates
    #expect(duplicates == [])
  }

  @Test("copies and compressed forms are counted as duplicates")
  func duplicates() {
    scratch.write("n/x.log", serverLine(1, "a"))
    scratch.write("n/x.log.bak", serverLine(1, "a"))
    scratch.write("n/x.log.bak.gz", gzipStored(Array(serverLine(1, "a").utf8)))
    var follow = LogFollower([argument])
    #expect(drain(&follow).text == serverLine(1, "a"))
    let count = follow.duplicates.count
    #expect(count == 2)
  }

  @Test("a growing gzip file is read incrementally, and a truncated one is reported")
  func growingGzip() {
    let text = (0..<4000).map { serverLine($0, "line \($0)") }.joined()
    let packed = gzipStored(Array(text.utf8))
    scratch.write("n/x.log.1.gz", Array(packed[..<100_000]))
    var follow = LogFollower([argument])
    let first = drain(&follow)
    #expect(text.hasPrefix(first.text) && first.text.count > 60_000)
    scratch.append("n/x.log.1.gz", Array(packed[100_000...]))
    #expect(first.text + drain(&follow).text == text)
    scratch.write("n/y.log.1.gz", Array(packed[..<50_000]))
    scratch.write("n/y.log", serverLine(90_000, "next"))
    let cut = drain(&follow, 1)
    #expect(
      cut.problems == [
        .truncatedGzip(offset: Int64(cut.text.utf8.count - serverLine(90_000, "next").utf8.count))
      ])
    #expect(cut.text.hasSuffix(serverLine(90_000, "next")))
  }

  @Test("a change in a watched directory ends the wait")
  func watch() {
    scratch.write("n/x.log", serverLine(1, "a"))
    var follow = LogFollower([argument])
    _ = follow.poll()
    var watch = DirectoryWatcher()
    watch.watch(follow.directories)
    let isComplete = watch.isComplete
    let before = watch.wait(milliseconds: 0) == .nothing
    scratch.append("n/x.log", serverLine(2, "b"))
    let then = watch.wait(milliseconds: 1000) == .written([Path(scratch.path("n/x.log"))])
    let after = watch.wait(milliseconds: 0) == .nothing
    #expect([isComplete, before, then, after] == [true, true, true, true])
  }
}
