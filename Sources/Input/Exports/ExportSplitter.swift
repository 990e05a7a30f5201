import Primitives

/// Turns the records of exports, in any order, back into the logs of their nodes.
///
///     records ──▶ sort by offset or time of collection ──▶ date each ──▶ sort by own time ──▶ one file for each log
///
/// The first sort puts the lines of a stack trace behind their record, from which they take their time.
final class ExportSplitter {
  /// One restored log.
  struct Log {
    /// The node, or "" if no field names one.
    var node: String
    /// The path that the log had, or "" if no field names it.
    var path: Path
    var zone: Int16?
    /// The time field of one of its records, in ms.
    var collectedAt: Int64?
    var file: TemporaryFile
    var lineMap: LineMap
  }

  /// What the records of one origin have in common.
  private struct Summary {
    let origin: ExportOrigin
    var count = 0
    /// Whether some messages have their own time.
    var holdsLines = false
    /// Whether a level field accompanies such a message.
    var labelsLines = false
    /// Whether some records have a level field, and whether some messages begin with a level.
    var hasLevels = false
    var beginsWithLevel = false
    var latestTime: Int64?
    var accessZone: Int16?
    /// The UTC offset of the time field.
    var fieldZone: Int16?
    /// How many lines were how many minutes ahead of the time field, with its zone and without one.
    var zoneVotes: [Int16: Int] = [:]
    var shiftVotes: [Int16: Int] = [:]
    var collectedAt: Int64?
  }

  /// How a record is dated; stored in the low bits of the header's tag, below the level.
  private enum Dating: UInt8 {
    case whole, undated
    /// By a field in UTC, in the log's own zone, or in the zone of whoever exported it.
    case utc, local, shifted
  }

  /// How many records were later and earlier than the one before them in their log.
  private(set) var steps = (forward: 0, back: 0)
  /// Whether records were dropped because of `maxLogs`.
  private(set) var hasTooManyLogs = false
  private let directories: [String]
  private let collected: RecordSorter
  private var summaries: [Summary] = []
  private var indices: [ExportOrigin: Int] = [:]

  /// The maximum number of logs, each of which keeps a file open.
  static let maxLogs = 5_000
  /// The number of an origin's records in which other layouts are looked for.
  private static let sampleCount = 64
  private static let hourNs: Int64 = 3_600_000_000_000

  init(in directories: [String]) {
    self.directories = directories
    collected = RecordSorter(in: directories)
    collected.reversesTies = { [unowned self] in steps.back > steps.forward }
  }

  /// Adds a record; `source` is its place, as `ExportPart` reads it.
  func append(_ record: ExportRecord, source: Int, layout: LineFormat?) throws(SystemError) {
    let origin = ExportOrigin(record)
    guard let index = index(of: origin) else { return }
    let (time, level) = (record.collectedAt, record.knownLevel)
    summarize(record, time, hasLevel: level != nil, layout, in: &summaries[index])
    let digits = record.offset.lazy.filter(\.isDigit).prefix(18)
    let offset = digits.isEmpty ? nil : digits.reduce(Int64(0)) { $0 * 10 + Int64($1 & 15) }
    var major = time?.nanoseconds ?? 0
    // Offsets are exact, but begin again when a log rotates.
    if offset != nil, !origin.file.isEmpty { major /= Self.hourNs }
    var header = RecordSorter.Header(.init(group: index, major, offset ?? -1), source: source)
    let (dating, stamp) = Self.dating(of: record)
    let levelNumber = level.flatMap(LevelSpellings.levels.firstIndex).map { $0 + 1 } ?? 0
    (header.stamp, header.tag) = (stamp, UInt8(levelNumber) << 4 | dating.rawValue)
    try collected.append(header, record.bare[...])
  }

  private func index(of origin: ExportOrigin) -> Int? {
    if let index = indices[origin] { return index }
    hasTooManyLogs = summaries.count == Self.maxLogs
    guard !hasTooManyLogs else { return nil }
    indices[origin] = summaries.count
    summaries.append(Summary(origin: origin))
    return summaries.count - 1
  }

  private func summarize(
    _ record: ExportRecord, _ time: ExportTime?, hasLevel: Bool, _ layout: LineFormat?,
    in summary: inout Summary
  ) {
    summary.count += 1
    if record.isWhole || summary.count <= Self.sampleCount && record.holdsLine(layout) {
      summary.holdsLines = true
      summary.labelsLines = summary.labelsLines || hasLevel
    }
    summary.hasLevels = summary.hasLevels || hasLevel
    if !summary.holdsLines,
      LevelSpellings.levels.contains(where: { record.message.starts(with: $0.utf8) })
    {
      summary.beginsWithLevel = true
    }
    summary.accessZone = record.ownTime?.zone ?? summary.accessZone
    summary.fieldZone = time?.zone ?? summary.fieldZone
    summary.collectedAt = time?.milliseconds ?? summary.collectedAt
    // A `T` marks the UTC time of a container runtime, in front of the line.
    if let own = record.ownTime?.stamp, record.message[10] != UInt8(ascii: "T"),
      let minutes = time?.minutes(behind: own)
    {
      if time?.zone == nil {
        summary.shiftVotes[minutes, default: 0] += 1
      } else {
        summary.zoneVotes[minutes, default: 0] += 1
      }
    }
    guard let now = time?.nanoseconds ?? record.ownTime?.stamp else { return }
    if let latest = summary.latestTime {
      steps = (steps.forward + (now > latest ? 1 : 0), steps.back + (now < latest ? 1 : 0))
    }
    summary.latestTime = now
  }

  private static func dating(of record: ExportRecord) -> (Dating, stamp: Int64) {
    if let own = record.ownTime { return (.whole, own.stamp) }
    let logged = ExportTime(record[.time])
    guard let time = logged ?? ExportTime(record[.collected]) else { return (.undated, 0) }
    return (time.zone != nil ? .utc : logged != nil ? .local : .shifted, time.milliseconds)
  }

  /// The field without which the parsed records are not whole lines, if there is one.
  var missingField: InputError.ExportField? {
    let hasLines = summaries.contains(where: \.holdsLines)
    // Beside whole lines, those of other programs and parts of stack traces need no fields.
    let parsed = summaries.filter {
      let isMainLog = Self.mainLogs.contains(LogKind.of(fileName: $0.origin.path.text))
      return !$0.holdsLines && (!hasLines || isMainLog && $0.count > Self.sampleCount)
    }
    guard !parsed.isEmpty else { return nil }
    if parsed.allSatisfy({ $0.collectedAt == nil }) { return .time }
    return parsed.contains { $0.hasLevels || $0.beginsWithLevel } ? nil : .level
  }

  private static let mainLogs: Set<LogKind> = [
    .nacos, .namingServer, .namingPush, .protocolDistro, .alipayJraft,
  ]

  // MARK: writing the logs

  /// Writes the logs; `zones` are the user's UTC offsets by node, with "" for all nodes.
  /// - Complexity: O(n log n)
  func finish(zones: [String: Int16]) throws(SystemError) -> [Log] {
    let nodes = ExportOrigin.nodeNames(of: summaries.map(\.origin))
    let paths = summaries.map(\.origin.path)
    let names = zip(nodes, paths).map { [Path($0), $1] }
    let firstOrigins = Dictionary(firstOf: zip(names, names.indices))
    let clocks = clocks(of: nodes, zones)

    let dated = RecordSorter(in: directories)
    var latest: (header: RecordSorter.Header, text: ArraySlice<UInt8>, stamp: Int64)?
    let groups = names.map { firstOrigins[$0] ?? 0 }
    try collected.drain { header, text throws(SystemError) in
      let index = Int(header.key.group)
      if latest?.header.key.group != header.key.group { latest = nil }
      // A shipper sends lines again if it is not sure that they arrived.
      let isSamePlace = header.key.minor >= 0 && latest?.header.key.minor == header.key.minor
      if isSamePlace, latest?.header.stamp == header.stamp, latest?.text == text { return }
      let line = Self.line(header, text, summaries[index], clocks[index])
      let stamp = line.stamp ?? latest?.stamp ?? .min
      latest = (header, text, stamp)
      try dated.append(.init(.init(group: groups[index], stamp), source: header.source), line.text)
    }

    let sources = try TemporaryFile(in: directories)
    var logs: [Log] = []
    var current: (index: Int, writer: SortedCopyWriter)?
    func finishLog() throws(SystemError) {
      guard let (index, writer) = current else { return }
      let (file, lineMap) = try writer.finish()
      logs.append(
        Log(
          node: nodes[index], path: paths[index], zone: clocks[index].zone,
          collectedAt: summaries[index].collectedAt, file: file, lineMap: lineMap))
    }
    var overlap = OverlapFilter()
    try dated.drain { header, text throws(SystemError) in
      if current?.index != Int(header.key.group) {
        try finishLog()
        let file = try TemporaryFile(in: directories)
        current = (Int(header.key.group), SortedCopyWriter(file, sources: sources))
      }
      if overlap.isNew(header, text) { try current?.writer.append(text, source: header.source) }
    }
    try finishLog()
    return logs
  }

  /// A node's UTC offset, and the minutes that its logs are ahead of a time field without a zone.
  private typealias Clock = (zone: Int16?, shift: Int16)

  /// The clock of each origin's node, since parsed records must get the zone of the lines that stayed whole.
  private func clocks(of nodes: [String], _ given: [String: Int16]) -> [Clock] {
    func winner(_ all: [[Int16: Int]]) -> Int16? {
      let votes = Dictionary(all.joined().map { ($0.key, $0.value) }, uniquingKeysWith: +)
      return votes.max { ($0.value, $0.key) < ($1.value, $1.key) }?.key
    }
    func zone(_ all: [Summary]) -> Int16? {
      all.lazy.compactMap(\.accessZone).first ?? winner(all.map(\.zoneVotes))
    }
    let common = (zone: zone(summaries), shift: winner(summaries.map(\.shiftVotes)))
    let byNode = Dictionary(grouping: summaries.indices) { nodes[$0] }.mapValues {
      indices -> Clock in
      let (node, own) = (nodes[indices[0]], indices.map { summaries[$0] })
      let ofField = own.contains(where: \.holdsLines) ? nil : own.lazy.compactMap(\.fieldZone).first
      return (
        zone(own) ?? given[node] ?? given[""] ?? common.zone ?? ofField,
        winner(own.map(\.shiftVotes)) ?? common.shift ?? 0
      )
    }
    return nodes.compactMap { byNode[$0] }
  }

  /// The record as Nacos wrote it, and its time unless it continues the record before it.
  private static func line(
    _ header: RecordSorter.Header, _ text: ArraySlice<UInt8>, _ summary: Summary, _ clock: Clock
  ) -> (text: ArraySlice<UInt8>, stamp: Int64?) {
    let (dating, levelNumber) = (Dating(rawValue: header.tag & 15), Int(header.tag >> 4))
    if dating == .whole { return (text, header.stamp) }
    // Some platforms give every line a level, also those of a stack trace.
    let isParsed =
      levelNumber > 0 ? !summary.labelsLines : !summary.hasLevels && !summary.holdsLines
    guard isParsed, dating != .undated, !StackTrace.continues(text) else { return (text, nil) }
    let minutes = dating == .utc ? clock.zone ?? 0 : dating == .shifted ? clock.shift : 0
    let stamp = header.stamp + Int64(minutes) * 60_000
    var line = LineTimestamp.text(of: stamp)
    if dating == .utc { line += RFC3339.offset(minutes: Int(minutes)).utf8 }
    line += levelNumber > 0 ? " \(LevelSpellings.levels[levelNumber - 1]) ".utf8 : " ".utf8
    return (ArraySlice(line + text), stamp)
  }
}

/// Drops the records that several exports have in common; repeats within one export stay.
private struct OverlapFilter {
  private var key: (group: Int32, time: Int64)?
  /// For each text of the current time, how often each export has it.
  private var counts: [UInt64: [Int: Int]] = [:]
  private static let maxTexts = 100_000

  mutating func isNew(_ header: RecordSorter.Header, _ text: ArraySlice<UInt8>) -> Bool {
    if key?.group != header.key.group || key?.time != header.key.major
      || counts.count > Self.maxTexts
    {
      (key, counts) = ((header.key.group, header.key.major), [:])
    }
    let (hash, export) = (Fingerprint.of(text.span), ExportPart.export(of: header.source))
    let written = counts[hash]?.values.max() ?? 0
    counts[hash, default: [:]][export, default: 0] += 1
    return counts[hash]?[export] ?? 0 > written
  }
}
