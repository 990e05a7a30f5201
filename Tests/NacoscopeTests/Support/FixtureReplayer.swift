import Foundation
import TestSupport

/// Replays a fixture's records in timestamp order, as a running cluster would write them.
final class FixtureReplayer {
  static let fixtures: [String] = {
    let names = (try? FileManager.default.contentsOfDirectory(atPath: root.path)) ?? []
    return names.filter {
      FileManager.default.fileExists(atPath: root.appendingPathComponent("\($0)/node1").path)
    }.sorted()
  }()
  private static let root = URL(fileURLWithPath: #filePath)
    .deletingLastPathComponent().deletingLastPathComponent().deletingLastPathComponent()
    .deletingLastPathComponent().appendingPathComponent("fixtures")

  let nodes: [String]
  private let scratch: URL
  /// The fixture with its compressed files unpacked.
  let plain: URL
  private var records: [(at: Int64, file: String, bytes: Data)] = []
  private var configFiles: [String] = []
  private var shift: Int64 = 0

  /// `delays` holds the ms by which the records of a node are written after their timestamps.
  init(_ name: String, delays: [String: Int64] = [:]) throws {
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
      shift += delays[node] ?? 0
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
    if bytes.isEmpty || bytes.last == 10 { held.removeLast() }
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
      daysSince1970(year: Int(year), month: Int(month), day: Int(day)))
    return ((days * 24 + hour) * 60 + minute) * 60_000 + second * 1_000 + rest
  }

  private static func daysSince1970(year: Int, month: Int, day: Int) -> Int {
    var date = unsafe tm()
    unsafe date.tm_year = Int32(year - 1_900)
    unsafe date.tm_mon = Int32(month - 1)
    unsafe date.tm_mday = Int32(day)
    return unsafe timegm(&date) / 86_400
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

  /// The time from the first record to the last, in ms.
  var durationMs: Int64 { (records.last?.at ?? 0) - (records.first?.at ?? 0) }

  /// Appends the records, a slice of log time at once, and passes the elapsed log time to `poll` after each.
  ///
  /// While `isWithheld` is true for a file and that time, its records are kept for a later slice.
  func play(
    into target: URL, slice: Int64, isWithheld: (String, Int64) -> Bool = { _, _ in false },
    _ poll: (Int64) -> Void
  ) throws {
    var parts: [String: Data] = [:]
    var next = 0
    while next < records.count {
      let end = records[next].at + slice
      while next < records.count, records[next].at < end {
        parts[records[next].file, default: Data()] += records[next].bytes
        next += 1
      }
      let elapsed = records[next - 1].at - records[0].at
      for (path, bytes) in parts where !isWithheld(path, elapsed) {
        parts[path] = nil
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
      poll(elapsed)
    }
    poll(durationMs)
  }

  func remove() { try? FileManager.default.removeItem(at: scratch) }
}
