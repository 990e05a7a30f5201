import Foundation
import Testing

@testable import Input

@Suite("Mirroring remote logs")
struct LogMirrorTests {
  private let log = "logs/nacos.log"

  private func lines(_ numbers: Range<Int>) -> String {
    numbers.map { serverLine($0, "line \(10_000 + $0)") }.joined()
  }

  @Test(
    "the tailer reads every line once and in order, under random rotation and disconnects",
    arguments: MirrorHarness.Tools.installed, [1, 2] as [UInt64])
  func randomRotation(_ tools: MirrorHarness.Tools, seed: UInt64) throws {
    let harness = try MirrorHarness(tools)
    let remote = harness.remote
    let variant = MirrorHarness.Tools.allCases.firstIndex(of: tools) ?? 0
    var random = SeededGenerator(seed * 3 + UInt64(variant))
    var (written, rotations, changes) = (0, 0, 0)
    func change() {
      let count = Int.random(in: 1...30, using: &random)
      remote.append(log, lines(written..<written + count))
      written += count
      changes += 1
      let rotated = "\(log).2026-11-23.\(changes)"
      switch Int.random(in: 0..<10, using: &random) {
      case 0: remote.rename(log, rotated)
      case 1:
        remote.write(rotated, remote.read(log))
        remote.truncate(log)
      case 2:
        remote.write(rotated + ".gz", gzipStored(remote.read(log)))
        remote.delete(log)
      case 3:
        for i in (0..<rotations).reversed() { remote.rename("\(log).\(i + 1)", "\(log).\(i + 2)") }
        remote.rename(log, "\(log).1")
        rotations += 1
      default: break
      }
    }
    while changes < 24 {
      change()
      try harness.update { _ in
        switch Int.random(in: 0..<30, using: &random) {
        case 0..<4 where changes < 24: change()
        case 4: harness.disconnect()
        case 5..<10: harness.tail()
        default: break
        }
      }
      harness.tail()
    }
    try harness.updateAndTail()
    #expect(harness.tailed == ["nacos": lines(0..<written)])
    harness.restartTailer()
    #expect(harness.tailed == ["nacos": lines(0..<written)])
  }

  @Test(
    "the files of an archive are copied, under any name", arguments: MirrorHarness.Tools.installed)
  func selection(_ tools: MirrorHarness.Tools) throws {
    let harness = try MirrorHarness(tools)
    let wanted = [
      log: "a\nnacoscope-end 0123456789abcdef 0\n\0b", "logs/empty.log": "",
      "logs/-x  '$(touch pwned)' \\n* 日志 ": "c", "bin/logs/access_log.2026-11-23.log": "d",
      "conf/cluster.conf": "10.0.0.1:8848\n",
    ]
    for (name, text) in wanted { harness.remote.write(name, text) }
    for name in ["logs/data/a.log", "logs/.ssh/key", "logs/a.properties", "logs/a\nlist 1"] {
      harness.remote.write(name, "secret")
    }
    try harness.update()
    #expect(harness.copies == wanted)
    #expect(harness.mirror.problems == LogMirror.Problems())
    #expect(!FileManager.default.fileExists(atPath: harness.remote.path("pwned")))
    var requests: [String] = []
    try harness.update { requests.append($0) }
    #expect(requests == ["list 360"])
  }

  @Test("a copy has the age of its remote file, even if the remote clock is wrong")
  func age() throws {
    let harness = try MirrorHarness()
    try harness.install("date", "echo $(($(/bin/date +%s) + 7200))")
    harness.remote.write(log, lines(0..<1))
    try harness.update()
    let status = try SystemCalls.status(of: harness.mirror.directory.appending(Path(log)))
    #expect((7_000..<8_000).contains(Int64(time(nil)) - status.modified / 1_000_000_000))
  }

  @Test("a replaced pod keeps its unread lines, also where its files begin alike")
  func replacedPod() throws {
    let harness = try MirrorHarness()
    let banner = String(repeating: "Nacos\n", count: 300)
    for (start, member) in [(0, "10.0.0.1"), (50, "10.0.0.2")] {
      harness.remote.write(log, lines(start..<2 * start + 50))
      harness.remote.write("logs/start.out", banner + member)
      harness.remote.write("conf/cluster.conf", member)
      try harness.update()
      harness.disconnect()
    }
    harness.tail()
    #expect(harness.tailed["nacos"] == lines(0..<150))
    #expect(harness.copies["logs/start.out"] == banner + "10.0.0.2")
    #expect(harness.copies.filter { $0.key.hasPrefix("conf") }.map(\.value) == ["10.0.0.2"])
  }

  @Test("a slow copy and a slow compression repeat nothing")
  func slowRotation() throws {
    let harness = try MirrorHarness()
    let remote = harness.remote
    let packed = gzipStored(Array(lines(0..<60).utf8))
    let steps: [() -> Void] = [
      { remote.write(log, lines(0..<70)) }, { remote.write(log + ".1", lines(0..<30)) },
      { remote.append(log + ".1", lines(30..<60)) }, { remote.write(log, lines(70..<200)) },
      { remote.write(log + ".1.gz", Array(packed[..<10])) },
      { remote.append(log + ".1.gz", Array(packed[10..<1_500])) },
      { remote.append(log + ".1.gz", Array(packed[1_500...])) }, { remote.delete(log + ".1") },
    ]
    for step in steps {
      step()
      try harness.updateAndTail()
    }
    #expect(harness.tailed == ["nacos": lines(0..<200)])
    #expect(harness.copies.keys.sorted() == [log, log + ".1.gz"])
  }

  @Test("a transfer that was cut off resumes at its offset")
  func resuming() throws {
    let harness = try MirrorHarness()
    let text = String(repeating: lines(0..<100), count: 700)
    harness.remote.write(log, text)
    try harness.update { _ in
      if harness.mirror.statistics.receivedBytes > 1 << 20 { harness.disconnect() }
    }
    #expect(harness.copies.isEmpty)
    try harness.update { #expect(!$0.hasPrefix("read 0 ")) }
    let isEqual = harness.copies == [log: text]
    #expect(isEqual)
  }

  @Test("at the size limit the oldest lines go, and are not fetched again")
  func limit() throws {
    let harness = try MirrorHarness(maxBytes: 20_000)
    for i in 0..<25 {
      harness.remote.append(log, lines(i * 50..<i * 50 + 50))
      if i == 20 { harness.remote.rename(log, log + ".1") }
      if i % 8 == 7 { harness.disconnect() }
      try harness.updateAndTail()
      #expect(harness.copies.values.joined().utf8.count <= 20_000)
    }
    #expect(harness.tailed == ["nacos": lines(0..<1_250)])
    #expect(harness.mirror.statistics.lostBytes == 0)
    harness.restartTailer()
    let kept = try #require(harness.tailed["nacos"])
    #expect(kept.hasPrefix("2026") && kept.count > 4_000 && lines(0..<1_250).hasSuffix(kept))
  }

  @Test("unread lines that exceed the limit are counted as lost")
  func overflow() throws {
    let harness = try MirrorHarness(maxBytes: 20_000)
    let old = harness.remote.write(log + ".1", lines(0..<300))
    try FileManager.default.setAttributes([.modificationDate: Date() - 600], ofItemAtPath: old)
    harness.remote.write(log, lines(300..<600))
    try harness.updateAndTail()
    #expect(harness.tailed == ["nacos": lines(300..<600)])
    #expect(harness.mirror.statistics.lostBytes == lines(0..<300).utf8.count)
  }

  @Test("a copy that a cleaner of temporary files deleted continues")
  func deletedCopy() throws {
    let harness = try MirrorHarness()
    for i in 0..<3 {
      if i == 2 { harness.remote.rename(log, log + ".1") }
      harness.remote.append(log, lines(i * 40..<i * 40 + 40))
      try harness.updateAndTail()
      SystemCalls.remove(harness.mirror.directory.appending(Path(log)))
    }
    #expect(harness.tailed == ["nacos": lines(0..<120)])
  }

  @Test("an unreadable file is named until it can be read")
  func unreadable() throws {
    let harness = try MirrorHarness()
    try harness.install("dd", #"[ -e allowed ] && exec /bin/dd "$@""#)
    harness.remote.write(log, "a")
    try harness.update()
    #expect(harness.mirror.problems.unreadableFiles == [log])
    harness.remote.write("allowed", "")
    try harness.update()
    #expect(harness.mirror.problems.unreadableFiles == [] && harness.copies == [log: "a"])
  }

  @Test(
    "a listing without a usable file is an error",
    arguments: [
      "1:1 5 0 ./../x", "1:1 5 0 ./logs/../../x", "1:1 5 0 /x", "1:1 5 0 ./", "1:1 -5 0 ./x",
      "1:1 5 nan ./x", "find: ./logs: Permission denied",
    ])
  func unusableListing(_ line: String) throws {
    let harness = try MirrorHarness()
    try harness.install("find", "echo '\(line)'")
    #expect(throws: MirrorError.notListed(line)) { try harness.update() }
  }

  @Test("replies are found at every cut, and have a size limit")
  func framing() throws {
    let banner = Array("Welcome\nnacoscope-end x 1\n".utf8)
    for cut in 0..<64 {
      let shell = RemoteShell()
      var replies: [RemoteShell.Reply] = []
      shell.greet { replies.append($0) }
      let key = Array(shell.outgoing.dropLast())
      let bytes = banner + Array("\nnacoscope-end ".utf8) + key + Array(" 7\n".utf8)
      try shell.receive(Array(bytes.prefix(cut)))
      try shell.receive(Array(bytes.dropFirst(cut)))
      #expect(replies.map(\.bytes) == [banner] && replies.map(\.status) == [7])
    }
    let endless = [UInt8](repeating: 0, count: RemoteShell.maxReplyBytes + 1)
    #expect(throws: MirrorError.invalidReply) { try RemoteShell().receive(endless) }
  }

  @Test("a private directory removes itself and those of killed runs, but no others")
  func privateDirectory() throws {
    let scratch = ScratchDirectory()
    for name in ["m-killed/lock", "m-killed/0/a.log", "m-notes/a", "other/lock"] {
      scratch.write(name, "")
    }
    scratch.link("m-link", to: "other")
    do {
      let both = try (0..<2).map { _ in try PrivateDirectory(prefix: "m-", in: [scratch.root]) }
      for directory in both {
        let attributes = try FileManager.default.attributesOfItem(atPath: directory.path.text)
        #expect(attributes[.posixPermissions] as? Int == 0o700)
      }
    }
    #expect(SmallFile.names(in: Path(scratch.root))?.map(\.text) == ["m-link", "m-notes", "other"])
  }
}
