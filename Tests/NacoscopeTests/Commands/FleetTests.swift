import Foundation
import JSON
import Outputs
import Testing

@Suite("nacoscope fleet shows which clusters need attention")
struct FleetTests {
  /// A fixture's golden JSON report, with all times shifted later by `minutes`.
  private func report(_ fixture: String, later minutes: Int = 0) throws -> String {
    let file = Fixture(fixture).directory.appendingPathComponent("expected/report.json")
    let text = String(decoding: try Data(contentsOf: file), as: UTF8.self)
    return text.replacing(/"2026-11-22T(\d\d):(\d\d):/) { match in
      let time = (Int(match.1) ?? 0) * 60 + (Int(match.2) ?? 0) + minutes
      let (day, rest) = time.quotientAndRemainder(dividingBy: 1_440)
      let (hour, minute) = rest.quotientAndRemainder(dividingBy: 60)
      return
        "\"2026-11-\(22 + day)T\(hour < 10 ? "0" : "")\(hour):\(minute < 10 ? "0" : "")\(minute):"
    }
  }

  /// Writes the reports, keyed by relative path, to a directory and runs `nacoscope fleet` on it.
  private func fleet(
    _ reports: [String: String], _ words: [String] = [], of place: String = ""
  ) throws -> ToolRunner.ProcessResult {
    try ScratchDirectory.with { folder in
      for (path, text) in reports {
        let file = folder.appendingPathComponent(path)
        try FileManager.default.createDirectory(
          at: file.deletingLastPathComponent(), withIntermediateDirectories: true)
        try Data(text.utf8).write(to: file)
      }
      return try ToolRunner.run(["fleet", folder.path + place] + words)
    }
  }

  /// Reports of `count` healthy clusters, one hour apart, keyed by file name.
  private func calm(_ count: Int) throws -> [String: String] {
    var reports: [String: String] = [:]
    for number in 0..<count {
      reports["calm-\(number).json"] = try report("healthy-2.3.2", later: number * 60)
    }
    return reports
  }

  @Test("clusters with something left to do come first, with what to do; the others are counted")
  func answers() throws {
    var reports = try calm(3)
    reports["pay/report.json"] = try report("heartbeat-after-offline")
    let answer = try fleet(reports)
    #expect(answer.status == 1 && answer.err.isEmpty, "\(answer.err)")
    #expect(answer.out.hasPrefix("1 of 4 clusters needs attention."), "\(answer.out)")
    let task = try #require(answer.out.split(separator: "\n").first { $0.hasPrefix("- ") })
    #expect(task.hasPrefix("- pay since 06:34:32: 10.0.1.21:8080 (orders) was deleted"), "\(task)")
    #expect(task.contains("Take it offline instead") && task.contains("curl -X PATCH"))
    #expect(answer.out.contains("- 3 are healthy: calm-"))
    let chinese = try fleet(reports, ["--lang", "zh", "--fail-on", "never"])
    #expect(chinese.status == 0 && chinese.out.hasPrefix("4 个集群中有 1 个需要立即处理。"))
    let quiet = try fleet(try calm(2))
    #expect(quiet.status == 0 && quiet.out.hasPrefix("Nothing is left to do in 2 clusters."))
  }

  @Test("lines wrap on a terminal; a pipe gets one line per cluster")
  func terminal() throws {
    try ScratchDirectory.with { folder in
      let file = folder.appendingPathComponent("pay.json")
      try Data(try report("heartbeat-after-offline").utf8).write(to: file)
      let typed = try ToolRunner.run(
        "/usr/bin/python3",
        ["-c", "import pty, sys; pty.spawn(sys.argv[1:])", ToolRunner.path, "fleet", folder.path])
      let lines = typed.out.split(separator: "\r\n").filter { !$0.contains("curl") }
      #expect(lines.contains { $0.hasPrefix("  client") }, "\(typed)")
      #expect(lines.allSatisfy { $0.count < 130 }, "\(typed)")
      let piped = try ToolRunner.run(["fleet", folder.path]).out.split(separator: "\n")
      #expect(piped.contains { $0.hasPrefix("- pay since") && $0.contains("curl -X") })
    }
  }

  @Test("the same fault in many clusters is one event only if it occurs within a minute")
  func events() throws {
    var reports = try calm(8)
    for number in 0..<6 { reports["hit-\(number).json"] = try report("expired-while-beating") }
    // The same fault at different times.
    for number in 1...3 {
      reports["alone-\(number).json"] = try report("expired-while-beating", later: number * 45)
    }
    let answer = try fleet(reports, ["--format", "json"])
    try JSONLinesValidator.validate(
      try JSONLine.one(answer.out), "nacoscope.fleet-1.schema.json", lines: 1)
    let document = try JSONValue(reading: answer.out)
    let events = document["events"]?.elements ?? []
    #expect(events.count == 1)
    #expect(events.first?["kinds"]?[0]?["kind"]?.string == "lossy")
    #expect(
      events.first?["clusters"]?.elements.compactMap(\.string) == (0..<6).map { "hit-\($0)" })
    let text = try fleet(reports).out
    #expect(
      text.contains("06:35:41 – 06:36:07 6 clusters (hit-0, hit-1, hit-2"), "\(text)")
    #expect(text.contains("one network problem"))
  }

  @Test("unreadable reports are named, and the others are still read")
  func broken() throws {
    let whole = try report("healthy-2.3.2")
    var reports = try calm(1)
    reports["cut.json"] = String(whole.prefix(whole.count / 2))
    reports["newer.json"] = whole.replacing("nacoscope.report/1", with: "nacoscope.report/9")
    reports["other.json"] = "{\"name\": \"package\"}\n"
    reports["list.json"] = "[1, 2]"
    reports["notes.txt"] = "no report"
    let answer = try fleet(reports)
    #expect(answer.status == 2)
    #expect(answer.out.hasPrefix("Nothing is left to do in 1 cluster."), "\(answer.out)")
    let lines = answer.out.split(separator: "\n")
    for (name, reason) in [
      ("cut", "ends"), ("newer", "newer release (nacoscope.report/9)"),
      ("other", "is not a report"),
      ("list", "an object was expected"),
    ] {
      #expect(lines.contains { $0.contains("/\(name).json") && $0.contains(reason) }, "\(name)")
      #expect(answer.err.contains("/\(name).json"))
    }
    #expect(!answer.out.contains("notes.txt"))
    let none = try fleet(["notes.txt": ""])
    #expect(none.status == 2 && none.out.contains("contains no JSON report"))
    #expect(try fleet([:], of: "/gone").status == 2)
    #expect(try ToolRunner.run(["fleet"]).status == 64)
  }

  @Test("invalid times are ignored, and clusters with the same name are distinguished")
  func odd() throws {
    let text = try report("heartbeat-after-offline")
    let times = [
      "9223372036854775807-01-01T00:00:00.000Z", "2026-11-22T22:00:00.9223372036854775807Z",
    ]
    var reports: [String: String] = [:]
    for (number, time) in times.enumerated() {
      let odd = text.replacing(/"2026-11-22T[^"]*Z"/) { _ in "\"\(time)\"" }
      reports["\(number)/pay.json"] = odd
    }
    let answer = try fleet(reports)
    #expect(answer.status == 1 && answer.out.hasPrefix("2 of 2 clusters need"), "\(answer)")
    #expect(answer.out.contains("/0/pay.json: ") || answer.out.contains("/0/pay.json 10.0.1.21"))
  }

  @Test("unreadable logs are listed with their cluster's name")
  func missing() throws {
    let trouble =
      "{\"source\": \"node2/x.gz\", \"says\": {\"en\": \"is damaged\", \"zh\": \"已损坏\"}}"
    let text = try report("healthy-2.3.2").replacing(
      "\"troubles\": []", with: "\"troubles\": [\(trouble)]")
    let answer = try fleet(["a.json": text])
    #expect(answer.out.contains("- a: node2/x.gz: is damaged."), "\(answer.out)")
    #expect(answer.out.contains("1 looks healthy, but some logs could not be read"))
  }

  @Test("a cluster of which nothing was read is not called healthy", .waits)
  func nothingRead() throws {
    var reports = try calm(1)
    try ScratchDirectory.with { folder in
      let archive = folder.appendingPathComponent("shop.tar.gz")
      try Data([0x1F, 0x8B, 0x08]).write(to: archive)
      let run = try ToolRunner.run([archive.path, "--format", "json", "--fail-on", "never"])
      #expect(run.status == 2)
      reports["shop.json"] = run.out
    }
    try MockCluster.with { cluster in
      reports["asked.json"] = try cluster.run("analyze", "--format json").out
      cluster.change { $0.intercept = { one, _ in one.query["pageNo"] == nil ? nil : (403, "") } }
      reports["denied.json"] = try cluster.run("analyze", "--format json").out
    }
    let answer = try fleet(reports, ["--fail-on", "never"])
    #expect(answer.status == 2)
    #expect(answer.out.hasPrefix("Nothing could be read of 2 of 4 clusters."), "\(answer.out)")
    #expect(answer.out.contains("state is unknown: denied, shop."), "\(answer.out)")
    #expect(answer.out.contains("2 are healthy: asked, calm-0.") && !answer.out.contains("look"))
  }

  @Test("stdin accepts a sequence of single-line and pretty-printed reports")
  func stream() throws {
    let reports = try ["heartbeat-after-offline", "healthy-2.3.2"].map { try report($0) }
    let line = try JSONLine.one(reports[0])
    let cut = String(reports[1].prefix(3_000))
    try ScratchDirectory.with { folder in
      let file = folder.appendingPathComponent("in")
      try Data((line + cut + "\n" + reports[1] + line).utf8).write(to: file)
      let answer = try ToolRunner.run(
        "/bin/sh", ["-c", "exec \"$0\" fleet --format json - < \"$1\"", ToolRunner.path, file.path])
      #expect(answer.status == 2)
      let document = try JSONValue(reading: answer.out)
      let names = document["clusters"]?.elements.compactMap { $0["name"]?.string }
      #expect(names == ["stdin:1", "stdin:4", "stdin:3"], "\(answer)")
      #expect(document["unread"]?[0]?["source"]?.string == "stdin:2")
    }
  }

  @Test("the page names every cluster, and links to the page beside its report")
  func page() throws {
    try ScratchDirectory.with { folder in
      for name in ["reports", "out"] {
        try FileManager.default.createDirectory(
          at: folder.appendingPathComponent(name), withIntermediateDirectories: true)
      }
      for name in ["a #1.json", "a #1.html", "b.json"] {
        try Data(try report("healthy-2.3.2").utf8)
          .write(to: folder.appendingPathComponent("reports/" + name))
      }
      let file = folder.path + "/out/fleet.html"
      #expect(try ToolRunner.run(["fleet", folder.path + "/reports", "-o", file]).status == 0)
      let page = try String(contentsOfFile: file, encoding: .utf8)
      #expect(page.contains("<header class=\"shown\">"))
      #expect(page.contains("<a href=\"./../reports/a%20%231.html\">a #1</a>"))
      #expect(page.contains("<td data-of=\"Cluster\">b</td>"))
    }
  }

  @Test("names stay text in every format", arguments: ["txt", "md", "html", "json"])
  func hostile(_ format: String) throws {
    let name = "\u{1B}[2J<script>alert(1)<script> [x](y)"
    let text = try report("heartbeat-after-offline")
      .replacing("10.0.1.21:8080 (orders) was", with: "<b>bold</b> was")
    let answer = try fleet([name + ".json": text], ["--format", format])
    #expect(answer.status == 1 && !answer.out.contains("\u{1B}"))
    #expect(answer.out.contains("alert(1)"))
    if format == "md" || format == "html" {
      #expect(!answer.out.contains("<script>alert") && !answer.out.contains("<b>bold"))
      #expect(!answer.out.contains(" [x](y)") || format == "html")
    }
  }

  @Test("the output may replace an earlier one and is not read as a report")
  func places() throws {
    try ScratchDirectory.with { folder in
      let file = folder.appendingPathComponent("a.json")
      try Data(try report("healthy-2.3.2").utf8).write(to: file)
      for ending in ["md", "txt", "html", "json"] {
        for language in ["en", "zh"] {
          let result = folder.path + "/fleet." + ending
          let answer = try ToolRunner.run(["fleet", folder.path, "-o", result, "--lang", language])
          #expect(answer.status == 0, "\(ending) \(answer.err)")
        }
      }
      #expect(try ToolRunner.run(["fleet", folder.path, "-o", file.path]).status == 64)
    }
  }
}
