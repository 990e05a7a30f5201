import Analysis
import Foundation
import ProcessSupport
import Reports
import Pipeline
import Testing

/// Checks that logs appended in time-ordered slices give the same result as the complete files.
@Suite("Following logs while they grow ends with the findings of a batch run")
struct LiveEqualsBatchTests {
  @Test(
    "for every fixture, in slices of two and of five seconds", arguments: FixtureReplayer.fixtures)
  func everyFixture(_ name: String) throws {
    let patterns = Analysis.patterns
    let growth = try FixtureReplayer(name)
    defer { growth.remove() }
    for slice in [2_000, 5_000] as [Int64] {
      let target = try growth.target()
      let plan = plan(growth, in: target)
      var run = LiveRun(plan, patterns)
      var clock: Int64 = 0
      try growth.play(into: target, slice: slice) {
        clock += 300
        _ = run.poll(now: clock)
      }
      let live = run.finish(now: clock + 300)
      #expect(run.lateCount == 0, "\(name): later than the wait: \(live.late)")

      expectSame(live, as: growth, "\(name), slices of \(slice) ms")
    }
  }

  @Test("a misnamed log is identified by its content from the first lines")
  func misnamed() throws {
    try ScratchDirectory.with { folder in
      let log = Fixture("offline-one-node-behind").directory
        .appendingPathComponent("node2/naming-server.log")
      let lines = try Data(contentsOf: log).split(separator: 10, omittingEmptySubsequences: false)
      let file = folder.appendingPathComponent("node1/nacos.log")
      try FileManager.default.createDirectory(
        at: file.deletingLastPathComponent(), withIntermediateDirectories: true)
      var plan = RunOptions()
      plan.sources = [SourceArgument(path: folder.appendingPathComponent("node1").path)]
      var run = LiveRun(plan, Analysis.patterns)
      for part in 1...4 {
        let written = lines[..<(lines.count * part / 4)]
        try Data(written.joined(separator: [10])).write(to: file)
        _ = run.poll(now: Int64(part) * 300)
      }
      let node = try #require(run.finish(now: 1_500).nodes.first)
      #expect(node.logs.map(\.log) == ["naming-server"])
      #expect(node.logs.allSatisfy { $0.matched > 0 && $0.unmatched == 0 })
    }
  }

  /// Expects the same findings and operations as in a batch run on the complete logs.
  private func expectSame(_ live: Report, as growth: FixtureReplayer, _ comment: Comment) {
    var plan = plan(growth, in: growth.plain)
    // A live run waits as if there were access logs, and the wait decides which records first bound the clocks.
    if !live.nodes.flatMap(\.logs).contains(where: { $0.log == "access" }) {
      plan.wait = TimelineOptions().wait(of: .access)
    }
    var batch = BatchRun(plan, Analysis.patterns)
    let expected = batch.run()
    #expect(essence(live) == essence(expected), comment)
    #expect(live.applications == expected.applications, comment)
    #expect(live.operations.map(\.id) == expected.operations.map(\.id), comment)
  }

  private func plan(_ growth: FixtureReplayer, in folder: URL) -> RunOptions {
    var plan = RunOptions()
    // An application is found by its logs, once it writes them.
    plan.sources = growth.nodes.map {
      SourceArgument(
        node: $0.hasPrefix("app-") ? nil : $0, path: folder.appendingPathComponent($0).path)
    }
    return plan
  }

  private func essence(_ report: Report) -> [String] {
    report.findings.map { finding in
      let measured = finding.measured.sorted { $0.key < $1.key }.map { "\($0.key)=\($0.value)" }
      let nodes = [
        finding.nodes.operated, finding.nodes.executed, finding.nodes.owner, finding.nodes.from,
        finding.nodes.to,
      ].map { $0 ?? "-" }
      return [
        finding.id, finding.rule, finding.severity.rawValue, finding.verdict.rawValue,
        finding.subject.ip ?? "-", "\(finding.subject.port ?? 0)", finding.subject.service ?? "-",
        nodes.joined(separator: "/"), finding.nodes.affected.joined(separator: ","),
        "\(finding.interval.from ?? 0)…\(finding.interval.to ?? 0)", "\(finding.healed as Any)",
        measured.joined(separator: ","),
      ].joined(separator: " ")
    }.sorted()
  }
}

/// Replays a fixture's records in timestamp order, as a running cluster would write them.
private final class FixtureReplayer {
  static let fixtures: [String] = {
    let names = (try? FileManager.default.contentsOfDirectory(atPath: root.path)) ?? []
    return names.filter {
      FileManager.default.fileExists(atPath: root.appendingPathComponent("\($0)/node1").path)
    }.sorted()
  }()
  private static let root = URL(fileURLWithPath: #filePath)
    .deletingLastPathComponent().deletingLastPathComponent().deletingLastPathComponent()
    .appendingPathComponent("fixtures")

  let nodes: [String]
  private let scratch: URL
  /// The fixture with its compressed files unpacked.
  let plain: URL
  private var records: [(at: Int64, file: String, bytes: Data)] = []
  private var configFiles: [String] = []
  private var shift: Int64 = 0

  init(_ name: String) throws {
    scratch = FileManager.default.temporaryDirectory
      .appendingPathComponent("nacoscope-live-\(UUID().uuidString)")
    plain = scratch.appendingPathComponent("plain")
    let source = FixtureReplayer.root.appendingPathComponent(name)
    try FileManager.default.createDirectory(at: plain, withIntermediateDirectories: true)
    nodes = try FileManager.default.contentsOfDirectory(atPath: source.path)
      .filter { $0.hasPrefix("node") || $0.hasPrefix("app-") }.sorted()
    for node in nodes {
      // A node logging in UTC has timestamps eight hours earlier than the nodes at +08:00.
      shift = FixtureReplayer.logsInUTC(source.appendingPathComponent(node)) ? 8 * 3_600_000 : 0
      try loadDirectory(source.appendingPathComponent(node), node)
    }
    records = records.enumerated().sorted {
      ($0.element.at, $0.offset) < ($1.element.at, $1.offset)
    }.map(\.element)
  }

  private func loadDirectory(_ folder: URL, _ shown: String) throws {
    for name in try FileManager.default.contentsOfDirectory(atPath: folder.path).sorted() {
      let url = folder.appendingPathComponent(name)
      if try url.resourceValues(forKeys: [.isDirectoryKey]).isDirectory == true {
        try loadDirectory(url, "\(shown)/\(name)")
        continue
      }
      var path = "\(shown)/\(name)"
      var bytes = try Data(contentsOf: url)
      if name.hasSuffix(".gz") {
        bytes = try unpack(url)
        path = String(path.dropLast(3))
      }
      let target = plain.appendingPathComponent(path)
      try FileManager.default.createDirectory(
        at: target.deletingLastPathComponent(), withIntermediateDirectories: true)
      try bytes.write(to: target)
      if shown.hasSuffix("/conf") { configFiles.append(path) } else { cut(bytes, path) }
    }
  }

  private static func logsInUTC(_ node: URL) -> Bool {
    let access = node.appendingPathComponent("access")
    let names = (try? FileManager.default.contentsOfDirectory(atPath: access.path)) ?? []
    return names.contains { name in
      let bytes = (try? Data(contentsOf: access.appendingPathComponent(name))) ?? Data()
      return String(decoding: bytes.prefix(400), as: UTF8.self).contains(" +0000]")
    }
  }

  private func unpack(_ url: URL) throws -> Data {
    let process = Process()
    process.executableURL = URL(fileURLWithPath: "/bin/gzip")
    process.arguments = ["-dc", url.path]
    let pipe = Pipe()
    process.standardOutput = pipe
    try process.runWithDeadline()
    let bytes = pipe.fileHandleForReading.readDataToEndOfFile()
    process.waitUntilExit()
    return bytes
  }

  /// Splits a log into records at timestamped lines; any leading lines join the first record.
  private func cut(_ bytes: Data, _ path: String) {
    var at: Int64?
    var held = Data()
    var waiting = Data()
    var own: [(Int64, Data)] = []
    for line in bytes.split(separator: 10, omittingEmptySubsequences: false) {
      let stamp = FixtureReplayer.timestamp(line).map { $0 + shift }
      if let stamp {
        if let at { own.append((at, held)) } else { waiting = held }
        held = Data()
        at = stamp
      }
      held += line
      held.append(10)
    }
    if bytes.last == 10 { held.removeLast() }
    own.append((at ?? 0, held))
    if !waiting.isEmpty { own[0].1 = waiting + own[0].1 }
    if at == nil { own[0].0 = records.map(\.at).min() ?? 0 }
    for (at, bytes) in own { records.append((at, path, bytes)) }
  }

  private static let months = [
    "Jan": 1, "Feb": 2, "Mar": 3, "Apr": 4, "May": 5, "Jun": 6, "Jul": 7, "Aug": 8, "Sep": 9,
    "Oct": 10, "Nov": 11, "Dec": 12,
  ]

  /// Parses the timestamp of a server or access log line into milliseconds, ignoring any zone.
  private static func timestamp(_ line: Data) -> Int64? {
    let text = String(decoding: line.prefix(200), as: UTF8.self)
    if text.count >= 23, text.dropFirst(4).first == "-",
      [" ", "T"].contains(text.dropFirst(10).first)
    {
      let digits = text.prefix(23).split(whereSeparator: { !$0.isNumber }).compactMap { Int64($0) }
      guard digits.count == 7 else { return nil }
      return milliseconds(
        digits[0], digits[1], digits[2], digits[3], digits[4], digits[5], digits[6])
    }
    guard let open = text.firstIndex(of: "["), text.contains("] \"") else { return nil }
    let parts = text[text.index(after: open)...].prefix(20)
      .split(whereSeparator: { $0 == "/" || $0 == ":" })
    guard parts.count == 6, let day = Int64(parts[0]), let month = months[String(parts[1])],
      let year = Int64(parts[2]), let hour = Int64(parts[3]), let minute = Int64(parts[4]),
      let second = Int64(parts[5])
    else { return nil }
    return milliseconds(year, Int64(month), day, hour, minute, second, 0)
  }

  private static func milliseconds(
    _ year: Int64, _ month: Int64, _ day: Int64, _ hour: Int64, _ minute: Int64, _ second: Int64,
    _ rest: Int64
  ) -> Int64 {
    let days = Int64(
      timegm(year: Int(year), month: Int(month), day: Int(day)))
    return ((days * 24 + hour) * 60 + minute) * 60_000 + second * 1_000 + rest
  }

  private static func timegm(year: Int, month: Int, day: Int) -> Int {
    var parts = DateComponents()
    parts.year = year
    parts.month = month
    parts.day = day
    var calendar = Calendar(identifier: .gregorian)
    calendar.timeZone = TimeZone(secondsFromGMT: 0) ?? .current
    return Int((calendar.date(from: parts)?.timeIntervalSince1970 ?? 0) / 86_400)
  }

  /// Creates a directory to replay into, containing only the configuration files.
  func target() throws -> URL {
    let target = scratch.appendingPathComponent(UUID().uuidString)
    for node in nodes {
      try FileManager.default.createDirectory(
        at: target.appendingPathComponent(node), withIntermediateDirectories: true)
    }
    for path in configFiles {
      let url = target.appendingPathComponent(path)
      try FileManager.default.createDirectory(
        at: url.deletingLastPathComponent(), withIntermediateDirectories: true)
      try FileManager.default.copyItem(at: plain.appendingPathComponent(path), to: url)
    }
    return target
  }

  /// Appends the records, a slice of log time at once, and calls `look` after each.
  func play(into target: URL, slice: Int64, _ look: () -> Void) throws {
    var next = 0
    while next < records.count {
      let end = records[next].at + slice
      var parts: [String: Data] = [:]
      while next < records.count, records[next].at < end {
        parts[records[next].file, default: Data()] += records[next].bytes
        next += 1
      }
      for (path, bytes) in parts {
        let url = target.appendingPathComponent(path)
        try FileManager.default.createDirectory(
          at: url.deletingLastPathComponent(), withIntermediateDirectories: true)
        if !FileManager.default.fileExists(atPath: url.path) {
          _ = FileManager.default.createFile(atPath: url.path, contents: nil)
        }
        let handle = try FileHandle(forWritingTo: url)
        try handle.seekToEnd()
        try handle.write(contentsOf: bytes)
        try handle.close()
      }
      look()
    }
    look()
  }

  func remove() { try? FileManager.default.removeItem(at: scratch) }
}
