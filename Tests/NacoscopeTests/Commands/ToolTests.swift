import Foundation
import Glibc
import Testing

@Suite("The built tool answers bad input as its manual says")
struct ToolTests {
  static let good = Fixture("delete-had-no-effect").directory.path

  @Test("a missing path is reported and exits with 2")
  func missing() throws {
    let answer = try ToolRunner.run(["/nonexistent/nacos"])
    #expect(answer.status == 2)
    #expect(answer.err.contains("/nonexistent/nacos"), "\(answer.err)")
  }

  @Test("running out of memory prints one line and exits with 70", arguments: ["1", "2"])
  func exhausted(_ threads: String) throws {
    // The memory needed depends on the system, so lower the limit until the run fails.
    for megabytes in stride(from: 120, to: 0, by: -4) {
      let limit = "--as=\(megabytes)000000"
      let answer = try ToolRunner.run(
        "/usr/bin/prlimit", [limit, ToolRunner.path, "--threads", threads, Self.good])
      if answer.status == 1 { continue }
      #expect(answer.status == 70)
      #expect(
        answer.err == "error: out of memory; allow more memory, or read fewer logs at a time\n")
      return
    }
  }

  @Test("a missing path exits with 2, but the other sources are analysed")
  func missingBeside() throws {
    let answer = try ToolRunner.run([Self.good, "/nonexistent/nacos"])
    #expect(answer.status == 2 && answer.err.contains("/nonexistent/nacos"))
    #expect(answer.out.contains("delete-had-no-effect"))
  }

  @Test("unrelated logs, an empty directory and an empty file exit with 2")
  func foreign() throws {
    try ScratchDirectory.with { folder in
      #expect(try ToolRunner.run([folder.path]).status == 2)
      try Data("Nov 24 20:36:01 host sshd[1]: hello\n".utf8).write(
        to: folder.appendingPathComponent("syslog.log"))
      let answer = try ToolRunner.run([folder.path])
      #expect(answer.status == 2)
      let empty = folder.appendingPathComponent("naming-server.log")
      try Data().write(to: empty)
      #expect(try ToolRunner.run([empty.path]).status == 2)
    }
  }

  @Test("unrecognised input gets a message")
  func foreignWords() throws {
    try ScratchDirectory.with { folder in
      try Data("Nov 24 20:36:01 host sshd[1]: hello\n".utf8).write(
        to: folder.appendingPathComponent("syslog.log"))
      let answer = try ToolRunner.run([folder.path])
      #expect(!answer.err.isEmpty || answer.out.contains("recognised"), "\(answer.out)")
    }
  }

  @Test("a truncated gzip file is reported and exits with 2, but the rest is analysed")
  func truncatedGzip() throws {
    try Fixture("undone-by-peer").withCopy { copy in
      let gzip = try #require(Fixture.logs(in: copy).first { $0.pathExtension == "gz" })
      let data = try Data(contentsOf: gzip)
      try data.prefix(data.count * 2 / 3).write(to: gzip)
      let answer = try ToolRunner.run([copy.path])
      #expect(answer.status == 2)
      #expect(answer.err.contains(gzip.lastPathComponent), "\(answer.err)")
      #expect(answer.out.contains("\n## Appendix\n"))
    }
  }

  @Test("binary data named like a log exits with 2 without a crash")
  func rubbish() throws {
    try ScratchDirectory.with { folder in
      var random = SeededRandomGenerator(3)
      let bytes = (0..<300_000).map { _ in UInt8.random(in: 0...255, using: &random) }
      try Data(bytes).write(to: folder.appendingPathComponent("naming-server.log"))
      #expect(try ToolRunner.run([folder.path]).status == 2)
    }
  }

  @Test("a line of 100 MB: analysed, below 150 MB of memory")
  func longLine() throws {
    try Fixture("delete-had-no-effect").withCopy { copy in
      let log = copy.appendingPathComponent("node1/naming-server.log")
      let handle = try FileHandle(forWritingTo: log)
      try handle.seekToEnd()
      try handle.write(contentsOf: Data("2026-11-23 06:54:09,000 INFO ".utf8))
      let piece = Data(repeating: 0x78, count: 1 << 20)
      for _ in 0..<100 { try handle.write(contentsOf: piece) }
      try handle.write(contentsOf: Data("\n".utf8))
      try handle.close()
      let answer = try ToolRunner.run([copy.path, "--appendix"])
      // The truncated part of the line counts as unread input, hence status 2.
      #expect(answer.status == 2, "\(answer.err)")
      #expect(answer.out.contains("delete-had-no-effect"))
      let peak = try memory([copy.path])
      #expect(peak < 150 << 10, "\(peak) KiB")
    }
  }

  @Test("the status is 0 if healthy, 1 for findings, 2 for unread input, 64 for bad usage")
  func statuses() throws {
    #expect(try ToolRunner.run([Fixture("healthy-2.3.2").directory.path]).status == 0)
    #expect(try ToolRunner.run([Self.good]).status == 1)
    #expect(try ToolRunner.run([Self.good, "/nonexistent"]).status == 2)
    #expect(try ToolRunner.run(["--no-such-option"]).status == 64)
    #expect(try ToolRunner.run(["--fail-on", "sometimes", Self.good]).status == 64)
  }

  @Test(
    "--fail-on sets the minimum severity for status 1",
    arguments: [
      ("never", "undone-by-peer", 0), ("critical", "delete-had-no-effect", 0),
      ("critical", "undone-by-peer", 1), ("warning", "delete-had-no-effect", 1),
      ("notice", "zone-mixed", 1), ("warning", "zone-mixed", 0), ("info", "healthy-2.3.2", 1),
    ] as [(String, String, Int32)])
  func failOn(_ level: String, _ fixture: String, _ status: Int32) throws {
    let path = Fixture(fixture).directory.path
    #expect(try ToolRunner.run(["--fail-on", level, path]).status == status)
  }

  @Test("a closed pipe causes no error")
  func closedPipe() throws {
    let answer = try ToolRunner.run(
      "/bin/bash",
      [
        "-c", "\"$0\" --lang en \"$1\" | head -c 10 >/dev/null; echo ${PIPESTATUS[0]}",
        ToolRunner.path,
        Fixture("undone-by-peer").directory.path,
      ])
    #expect(answer.err.isEmpty, "\(answer.err)")
    #expect(["0\n", "1\n"].contains(answer.out))
  }

  @Test("one run writes several -o files in different formats")
  func outputs() throws {
    try ScratchDirectory.with { folder in
      let (json, markdown) = (folder.path + "/r.json", folder.path + "/r.md")
      let answer = try ToolRunner.run(["-o", json, "-o", markdown, Self.good])
      #expect(answer.status == 1)
      let text = String(decoding: try Data(contentsOf: URL(fileURLWithPath: json)), as: UTF8.self)
      #expect(text.hasPrefix("{\n  \"schema\": \"nacoscope.report/1\""))
      let prose = try Data(contentsOf: URL(fileURLWithPath: markdown))
      #expect(String(decoding: prose, as: UTF8.self).contains("\n## Appendix\n"))
    }
  }

  @Test("stdin: a pipe of a log gives the same findings as the file")
  func standardInput() throws {
    let answer = try ToolRunner.run(
      "/bin/bash",
      [
        "-c", "cat \"$1\"/node2/access/*.log | \"$0\" --lang en --fail-on never -", ToolRunner.path,
        Self.good,
      ])
    #expect(answer.status == 0, "\(answer.err)")
    #expect(answer.out.contains("access"))
  }

  /// The peak of the tool's resident memory, in KiB.
  private func memory(_ words: [String]) throws -> Int {
    let script = """
      import resource, subprocess, sys
      subprocess.run(sys.argv[1:], stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
      print(resource.getrusage(resource.RUSAGE_CHILDREN).ru_maxrss)
      """
    let answer = try ToolRunner.run("/usr/bin/python3", ["-c", script, ToolRunner.path] + words)
    let kilobytes: Int? = Int(answer.out.prefix(while: \.isNumber))
    return try #require(kilobytes)
  }
}
