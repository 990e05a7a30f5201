import Foundation
import JSON
import Outputs
import TestSupport
import Testing

@Suite("follow --alert sends reported findings to receivers", .waits)
struct AlertTests {
  private static let fixture = Fixture("offline-one-node-behind").directory.path
  private static let words = ["follow", "--until-idle", "0", "--fail-on", "never", fixture]

  /// A mock HTTP receiver whose behaviour depends on the path.
  ///
  /// It logs the path, `Content-Type` and body of each request to a file.
  private static let server = """
    import http.server, json, socket, sys, threading, time
    class Receiver(http.server.BaseHTTPRequestHandler):
        def do_POST(self):
            body = self.rfile.read(int(self.headers['Content-Length'])).decode()
            with lock, open(sys.argv[1], 'a') as log:
                log.write(json.dumps([self.path, self.headers['Content-Type'], body]) + '\\n')
            if 'slow' in self.path: time.sleep(30)
            status = 403 if 'refuses' in self.path else 302 if 'elsewhere' in self.path else 200
            answer = b'{"errcode":310000,"errmsg":"SECRET"}' if 'errcode' in self.path else b'{"errcode":0}'
            self.send_response(status)
            if status == 302: self.send_header('Location', '/followed')
            self.send_header('Content-Length', str(len(answer)))
            self.end_headers()
            self.wfile.write(answer)
        def log_message(self, *words): pass
    lock = threading.Lock()
    server = http.server.ThreadingHTTPServer(('127.0.0.1', 0), Receiver)
    server.daemon_threads = True
    closed = socket.socket()
    closed.bind(('127.0.0.1', 0))
    print(f'{server.server_port} {closed.getsockname()[1]}', flush=True)
    server.serve_forever()
    """

  /// Starts the mock receiver and passes `body` its port, a closed port and a reader of the requests received.
  private func withReceiver(
    _ body: (
      _ folder: URL, _ ports: (open: Int, closed: Int), _ sent: () throws -> [JSONValue]
    ) throws -> Void
  ) throws {
    try ScratchDirectory.with { folder in
      let log = folder.appendingPathComponent("sent")
      try Data().write(to: log)
      let process = Process()
      process.executableURL = URL(fileURLWithPath: "/usr/bin/python3")
      process.arguments = ["-c", Self.server, log.path]
      let out = Pipe()
      process.standardOutput = out
      try process.runWithDeadline()
      defer {
        // Child processes inherit a blocked SIGTERM from the test threads.
        kill(process.processIdentifier, SIGKILL)
        process.waitUntilExit()
      }
      let line = String(decoding: out.fileHandleForReading.availableData, as: UTF8.self)
      let ports = line.split { !$0.isNumber }.compactMap { Int($0) }
      try #require(ports.count == 2)
      try body(folder, (ports[0], ports[1])) {
        try String(contentsOf: log, encoding: .utf8).split(separator: "\n").map {
          try JSONValue(reading: String($0))
        }
      }
    }
  }

  @Test("a command receives all findings as one batch of JSON lines")
  func command() throws {
    try ScratchDirectory.with { folder in
      let file = folder.appendingPathComponent("got").path
      let printed = try ToolRunner.run(Self.words + ["--format", "jsonl"])
      let answer = try ToolRunner.run(
        Self.words + ["--alert", "exec:echo digest >> '\(file)'; cat >> '\(file)'"])
      #expect(answer.status == 0 && answer.err.isEmpty, "\(answer.err)")
      let got = try String(contentsOfFile: file, encoding: .utf8).split(separator: "\n")
      #expect(got.first == "digest" && got.count(where: { $0 == "digest" }) == 1)
      let severe = printed.out.split(separator: "\n").filter {
        $0.contains("\"severity\":\"warning\"") || $0.contains("\"severity\":\"critical\"")
      }
      #expect(!severe.isEmpty && Set(got.dropFirst()) == Set(severe))
    }
  }

  @Test("each web receiver gets its format, and each delivery failure is reported once")
  func web() throws {
    try withReceiver { folder, ports, sent in
      let file = folder.appendingPathComponent("ding.yml")
      let text = """
        preset: dingtalk
        address: 'http://127.0.0.1:\(ports.open)/errcode?access_token=SECRETTOKEN'
        secret: SECRETKEY
        language: zh
        """
      try Data(text.utf8).write(to: file)
      let base = "http://127.0.0.1:\(ports.open)"
      let answer = try ToolRunner.run(
        Self.words + [
          "--alert", base + "/lines?key=SECRET", "--alert", base + "/refuses/SECRET",
          "--alert", base + "/elsewhere/SECRET", "--alert", "@" + file.path,
          "--alert", base + "/api/v2/alerts",
        ])
      #expect(answer.status == 0)
      let errors = answer.err.split(separator: "\n")
      #expect(errors.count == 3 && !answer.err.contains("SECRET"), "\(answer.err)")
      #expect(errors.contains { $0.contains("127.0.0.1") && $0.contains("403") })
      #expect(errors.contains { $0.contains("redirect (302)") })
      #expect(errors.contains { $0.contains("ding.yml") && $0.contains("310000") })
      var bodies: [String: (type: String, body: String)] = [:]
      for request in try sent() {
        let path = try #require(request[0]?.string)
        let name = String(path.dropFirst().prefix { $0 != "/" && $0 != "?" })
        #expect(bodies[name] == nil, "\(name) was sent twice")
        bodies[name] = (request[1]?.string ?? "", request[2]?.string ?? "")
        if name == "errcode" { #expect(path.contains("&timestamp=") && path.contains("&sign=")) }
      }
      #expect(Set(bodies.keys) == ["lines", "refuses", "elsewhere", "errcode", "api"])
      let lines = try #require(bodies["lines"])
      #expect(lines.type.hasPrefix("application/x-ndjson"))
      let count = lines.body.split(separator: "\n").count
      try JSONLinesValidator.validate(lines.body, "nacoscope.change-1.schema.json", lines: count)
      let ding = try JSONValue(reading: try #require(bodies["errcode"]).body)
      #expect(ding["markdown"]?["text"]?.string?.contains("严重") == true)
      // In the time of the nodes, which is +08:00.
      #expect(ding["markdown"]?["text"]?.string?.contains(/\s0[67]:\d\d:\d\d[^Z]/) == true)
      let alerts = try JSONValue(reading: try #require(bodies["api"]).body).elements
      #expect(alerts.count == count && alerts.allSatisfy { $0["labels"]?["alertname"] != nil })
    }
  }

  @Test("alerts include the name from --cluster")
  func cluster() throws {
    try withReceiver { folder, ports, sent in
      let file = folder.appendingPathComponent("cluster.yml")
      let nodes = (1...3).map { "{name: node\($0), sources: '\(Self.fixture)/node\($0)'}" }
      try Data("name: pay-eu\nnodes: [\(nodes.joined(separator: ", "))]\n".utf8).write(to: file)
      let answer = try ToolRunner.run([
        "follow", "--until-idle", "0", "--fail-on", "never", "--cluster", file.path,
        "--alert", "http://127.0.0.1:\(ports.open)/api/v2/alerts",
      ])
      #expect(answer.status == 0 && answer.err.isEmpty, "\(answer.err)")
      let body = try #require(try sent().first?[2]?.string)
      let alerts = try JSONValue(reading: body).elements
      #expect(!alerts.isEmpty)
      #expect(alerts.allSatisfy { $0["labels"]?["cluster"]?.string == "pay-eu" })
    }
  }

  @Test(
    "with --state, the next run delivers the alerts that an unreachable receiver missed",
    .fullRunOnly)
  func state() throws {
    try withReceiver { folder, ports, sent in
      let file = folder.appendingPathComponent("hook.yml")
      let state = folder.appendingPathComponent("state")
      func write(_ path: String, _ port: Int) throws {
        try Data("address: 'http://127.0.0.1:\(port)/\(path)'\nseverity: info\n".utf8).write(
          to: file)
      }
      try write("dead", ports.closed)
      let words = Self.words + ["--state", state.path, "--alert", "@" + file.path]
      let first = try ToolRunner.run(words)
      #expect(first.status == 0 && first.err.contains("cannot connect"), "\(first.err)")
      #expect(first.out.contains("CRITICAL"))
      let kept = try Data(contentsOf: state.appendingPathComponent("nacoscope.alerts"))
      #expect(kept.firstRange(of: Data("127.0.0.1:".utf8)) == nil)
      try write("alive", ports.open)
      let second = try ToolRunner.run(words)
      #expect(second.status == 0 && second.err.isEmpty && second.out.isEmpty, "\(second.err)")
      #expect(try sent().count == 1)
      let body = try #require(try sent().first?[2]?.string)
      #expect(body.split(separator: "\n").count == 3)
      // A third run has nothing to send.
      _ = try ToolRunner.run(words)
      #expect(try sent().count == 1)
    }
  }

  @Test("SIGHUP reloads a receiver's file, and pending alerts go to the new address")
  func hangup() throws {
    try withReceiver { folder, ports, sent in
      let file = folder.appendingPathComponent("hook.yml")
      func write(_ address: String) throws {
        try Data("address: \(address)\n".utf8).write(to: file)
      }
      try write("'http://127.0.0.1:\(ports.closed)/'")
      try RunningTool.with(["follow", Self.fixture, "--alert", "@" + file.path]) { tool in
        func wasPrinted(_ words: String) throws -> Bool {
          try tool.errorLines().contains { $0.contains(words) }
        }
        try tool.wait { try wasPrinted("cannot connect") }
        try write("'http://127.0.0.1:\(ports.open)/'")
        tool.signal(SIGHUP)
        try tool.wait { try !sent().isEmpty }
        #expect(try sent().count == 1)
        #expect(try wasPrinted("hook.yml was read again"))
        try write("nowhere")
        tool.signal(SIGHUP)
        try tool.wait { try wasPrinted("alerts keep their old settings") }
        #expect(try wasPrinted("hook.yml:1:10: "))
      }
    }
  }

  @Test("a slow receiver does not delay stdout")
  func slow() throws {
    try withReceiver { folder, ports, sent in
      let process = Process()
      process.executableURL = URL(fileURLWithPath: ToolRunner.path)
      let out = folder.appendingPathComponent("out")
      try Data().write(to: out)
      process.arguments = [
        "follow", Self.fixture, "--format", "jsonl",
        "--alert", "http://127.0.0.1:\(ports.open)/slow?key=SECRET",
      ]
      process.standardOutput = try FileHandle(forWritingTo: out)
      process.standardError = FileHandle.nullDevice
      try process.runWithDeadline()
      let began = Date()
      while try sent().isEmpty, began.timeIntervalSinceNow > -20 { usleep(20_000) }
      #expect(try sent().count == 1)
      // The key must not appear in the command line of nacoscope or curl.
      let own = "/proc/\(process.processIdentifier)"
      let children = try String(
        contentsOfFile: own + "/task/\(process.processIdentifier)/children", encoding: .utf8)
      let lists = [own] + children.split(separator: " ").map { "/proc/\($0)" }
      let words = try lists.map { try String(contentsOfFile: $0 + "/cmdline", encoding: .utf8) }
      #expect(words.count == 2 && words[1].hasPrefix("curl\0-q\0--config\0-\0"))
      #expect(
        words[0].contains("http://127.0.0.1:\(ports.open)***") && !words[0].contains("SECRET"))
      #expect(try Data(contentsOf: out).count > 0)
      process.terminate()
      process.waitUntilExit()
      #expect(process.terminationStatus == 0 && began.timeIntervalSinceNow > -25)
    }
  }

  @Test("an invalid receiver is rejected at startup without revealing its address")
  func refused() throws {
    try withReceiver { folder, ports, sent in
      let file = folder.appendingPathComponent("a.yml")
      let address = "127.0.0.1:\(ports.open)/SECRET"
      try Data("preset: dingding\naddress: 'http://\(address)'\n".utf8).write(to: file)
      for (word, says) in [
        (address, "https://"), ("http://\(address) x", "a space"), ("exec:", "has no command"),
        ("@" + file.path, "a.yml:1:9: 'preset' must be one of dingtalk"),
        (file.path, "for a file, write @FILE"), ("@/nowhere/x.yml", "cannot be read"),
      ] {
        let answer = try ToolRunner.run(Self.words + ["--alert", word])
        #expect(answer.status == 64 && answer.out.isEmpty, "\(word)")
        #expect(answer.err.contains(says) && !answer.err.contains("SECRET"), "\(answer.err)")
      }
      #expect(try sent().isEmpty)
    }
  }
}
