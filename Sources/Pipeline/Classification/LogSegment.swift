import Cluster
import Detectors
import Events
import Input
import Outputs
import Primitives

/// Where a record begins in the files of its stream.
struct LinePosition: Comparable {
  var file: UInt16
  var line: UInt32

  init(_ ref: RecordRef) { (file, line) = (ref.file, ref.line) }

  /// Numbers the files as in a stream without its first `count`.
  mutating func dropFiles(_ count: UInt16) {
    (file, line) = file < count ? (0, 0) : (file - count, line)
  }

  static func < (a: LinePosition, b: LinePosition) -> Bool { (a.file, a.line) < (b.file, b.line) }
}

/// A part of a log in which time moves forward.
///
/// A log has several segments if its clock was set back, or if files were concatenated with overlaps or in the wrong
/// order.
struct LogSegment {
  let position: LinePosition
  /// The segment's first timestamp, as written; `last` is its newest.
  let first: Int64
  private(set) var last: Int64
  private(set) var count = 1
  /// False if the segment may be just a few late records, after which the log returns to its previous time.
  private(set) var isLasting = true
  /// The most ms by which any record of the whole log is older than one before it.
  private(set) var maxDelayMs: Int64 = 0
  /// The three previous values of `last`, oldest first.
  private var recent: (Int64, Int64, Int64)

  /// The maximum number of segments; a log with more is not ordered by time at all.
  private static let maxSegments = 64
  /// The number of segments from which a few out-of-order records no longer start a new segment.
  private static let few = 8

  private init(_ record: Record) {
    position = LinePosition(record.ref)
    (first, last) = (record.timestamp, record.timestamp)
    recent = (first, first, first)
  }

  var span: ClosedRange<Int64> { first...last }

  /// Whether the segment has a record every few seconds on average.
  var isSteady: Bool { count >= 10 && last - first <= Int64(count) * 10_000 }

  /// Whether only the last few timestamps are later than the start of `next`, which marks them as outliers.
  func leaps(over next: LogSegment) -> Bool { count > 3 && recent.0 <= next.first }

  private mutating func add(_ stamp: Int64) {
    count += 1
    guard stamp > last else { return }
    recent = (recent.1, recent.2, last)
    last = stamp
  }

  /// Returns the segments of a stream in file order, or an empty list if there are too many.
  /// - Complexity: O(bytes)
  static func all(in stream: DiscoveredStream) -> [LogSegment] {
    // If lines have only a time of day, a backward step does not imply a clock change.
    guard !stream.files.contains(where: \.readOptions.isUndated) else { return [] }
    let slack = RecordScanner.maxDisorderMs
    var all: [LogSegment] = []
    var pending: LogSegment?
    var (latest, maxDelayMs) = (Int64.min, Int64(0))
    RawRecordReader.read(stream) { batch in
      for record in batch.records where record.timestamp != Record.noTimestamp {
        latest = max(latest, record.timestamp)
        maxDelayMs = max(maxDelayMs, latest - record.timestamp)
        if var open = pending, let newest = all.last?.last {
          let isBack = record.timestamp >= newest - slack
          guard isBack || record.timestamp < open.last - slack else {
            pending?.add(record.timestamp)
            continue
          }
          let hasWalked = 2 * (open.last - open.first) >= newest - open.first
          open.isLasting = open.count > 1 && (hasWalked || !isBack)
          if open.isLasting || all.count < few { all.append(open) }
          pending = nil
        }
        if all.isEmpty {
          all = [LogSegment(record)]
        } else if record.timestamp < all[all.count - 1].last - slack {
          pending = LogSegment(record)
        } else {
          all[all.count - 1].add(record.timestamp)
        }
      }
      return all.count <= maxSegments
    }
    if var open = pending {
      open.isLasting = open.count > 1
      all.append(open)
    }
    for i in all.indices { all[i].maxDelayMs = maxDelayMs }
    return all.count <= maxSegments ? all : []
  }
}

/// A jump of a node's clock, caused by an adjustment or by the end of daylight saving time.
///
///     written:  … 07:30:58  07:31:00 │ 07:30:23  07:30:25 …
///     read as:  … 07:30:58  07:31:00 │ 07:31:00  07:31:02 …     as if the clock had gone on
struct ClockChange: Equatable {
  /// The range of local times that occurred twice; for a forward jump, only the last timestamp before it.
  var twice: ClosedRange<Int64>
  /// The correction added to timestamps after the jump, in ms.
  var by: Int64
  /// Whether this is a `ClockStep`; otherwise its size is estimated from the timestamps of one node.
  var isMeasured = false

  static let hour: Int64 = 3_600_000
  /// The largest backward jump, in ms, that counts as a clock adjustment rather than a time zone change.
  static let longest: Int64 = 14 * 60_000

  var endsSummerTime: Bool { by == ClockChange.hour && !isMeasured }

  /// A point at which the timestamps of one log jump backward.
  struct BackwardJump {
    var log: Int
    var before: LogSegment
    var after: LogSegment
    /// Whether the user pasted these lines, so that their order is arbitrary.
    var isPasted: Bool

    var span: ClosedRange<Int64> { min(after.first, before.last)...before.last }
    var length: Int64 { span.upperBound - span.lowerBound }

    /// Whether the jump proves a clock change: the log is written steadily on both sides and continues past its
    /// previous end.
    var provesSetting: Bool {
      !isPasted && before.isSteady && after.isSteady && before.first <= after.first
        && after.last > before.last + 10_000
    }
  }

  /// Returns the clock changes that explain the backward jumps in one node's logs.
  static func all(of jumps: [BackwardJump]) -> [ClockChange] {
    var found: [ClockChange] = []
    for jump in jumps.sorted(by: { $0.length > $1.length })
    where !jump.before.leaps(over: jump.after)
      && !found.contains(where: { $0.twice.overlaps(jump.span) })
    {
      let (from, to) = (jump.span.lowerBound, jump.span.upperBound)
      // Summer time ends at night and on the hour.
      if from / hour == to / hour, jump.length > hour * 3 / 4, (from / hour + 1) % 24 <= 4 {
        let begin = from - from % hour
        found.append(ClockChange(twice: begin...begin + hour - 1, by: hour))
        continue
      }
      guard jump.length <= longest, jump.provesSetting else { continue }
      // Each log shows slightly less than the full jump.
      let alike = jumps.filter { $0.length <= longest && $0.span.overlaps(jump.span) }
      let begin = alike.reduce(from) { min($0, $1.span.lowerBound) }
      let end = alike.reduce(to) { max($0, $1.span.upperBound) }
      found.append(ClockChange(twice: begin...end, by: end - begin))
    }
    return found
  }
}

/// Shifts the timestamps of one log as if its node's clock had never been changed.
struct ClockChangeCorrector {
  struct CorrectionStep {
    var setting: ClockChange
    /// The position of the first record after the clock change, or nil if this log shows no jump.
    var place: LinePosition?
    /// If the log shows no jump, ambiguous timestamps below this value are assumed to follow the clock change.
    var secondBefore = Int64.min

    fileprivate func hasPassed(at record: Record, after last: Int64) -> Bool {
      if let place { return LinePosition(record.ref) >= place }
      guard setting.twice.contains(record.timestamp) else {
        return record.timestamp > setting.twice.upperBound
      }
      return record.timestamp < max(secondBefore, last - maxDisorderMs(of: record))
    }

    /// How far a record may be out of order without being taken for the first after the change, in ms.
    private func maxDisorderMs(of record: Record) -> Int64 {
      guard setting.isMeasured else { return 1_000 }
      // Only access logs state a zone. They are written densely, and a slow request is far out of order.
      let limit = record.zoneMinutes == Record.noZone ? RecordScanner.maxDisorderMs : .max
      return max(1_000, min(setting.by / 2, limit))
    }
  }

  private(set) var steps: [CorrectionStep]
  private var passed = 0
  /// The correction currently added to timestamps, in ms.
  private(set) var shift: Int64 = 0
  /// The correction currently added to explicit time zone offsets, in minutes.
  private var east: Int16 = 0
  private var last: Int64 = 0
  private var lastZone = Record.noZone
  /// The UTC offset before summer time ended, and the end of the hour that then repeats.
  ///
  /// A custom layout's time zone gives that hour its summer offset again, which needs no correction.
  private var repeatedHour = (zone: Record.noZone, end: Int64.min)

  init(_ steps: [CorrectionStep] = []) { self.steps = steps }

  /// Updates `shift` for the log's next record, which must have a timestamp.
  mutating func advance(to record: Record) {
    while passed < steps.count, steps[passed].hasPassed(at: record, after: last) {
      shift += steps[passed].setting.by
      if steps[passed].setting.isMeasured, record.timestamp < last {
        steps[passed].place = LinePosition(record.ref)
      }
      if steps[passed].setting.endsSummerTime {
        east += 60
        repeatedHour = (lastZone, last + ClockChange.hour)
      }
      passed += 1
    }
    last = record.timestamp
  }

  /// Corrects the timestamps of the log's next batch in place.
  mutating func correct(_ batch: inout RecordBatch) {
    guard !steps.isEmpty else { return }
    for i in batch.records.indices where batch.records[i].timestamp != Record.noTimestamp {
      advance(to: batch.records[i])
      batch.records[i].timestamp += shift
      lastZone = batch.records[i].zoneMinutes
      guard lastZone != Record.noZone else { continue }
      let isRepeated = lastZone == repeatedHour.zone && last < repeatedHour.end
      batch.records[i].zoneMinutes += isRepeated ? east - 60 : east
    }
  }
}

/// Ordering problems that a first full pass over the logs found, and that a second pass corrects.
struct FirstPassResult {
  /// Files whose timestamps jump backward.
  var unorderedFiles: Set<Path> = []
  /// The clock changes that need no backward jump to be found, by node name.
  var clockChanges: [String: [ClockChange]] = [:]

  /// The expected maximum difference between the last timestamps of the nodes, in ms.
  private static let maxEndGapMs: Int64 = 8_000

  init() {}

  /// Collects the ordering problems of a finished pass, or returns nil if there are none.
  init?(_ sources: [FileSource], _ conclusions: Analyzer) {
    // Applications start and stop independently, so a step in one of their logs does not imply a clock change.
    let clusterState = conclusions.clusterState
    let sources =
      clusterState.applications.count > 1
      ? sources.filter { clusterState.role(of: $0.run.node) == .server } : sources
    unorderedFiles = Set(
      sources.filter { $0.run.reader.scanner.wentBack }.flatMap(\.stream.files).map(\.path))
    for silence in conclusions.detectors.nodes.unnoticed {
      guard
        let setting = FirstPassResult.setting(silence.since, silence.until, sources, conclusions)
      else { continue }
      clockChanges[conclusions.nodeNames[silence.since.node]] = [setting]
    }
    if unorderedFiles.isEmpty, clockChanges.isEmpty { return nil }
  }

  /// Returns the forward clock jump that explains a gap in a node's logs that no peer noticed, or nil.
  ///
  /// A jump is assumed if the node's logs end later than all others by about the length of the gap.
  private static func setting(
    _ since: Citation, _ until: Citation, _ sources: [FileSource], _ conclusions: Analyzer
  ) -> ClockChange? {
    let (clusterState, timeline) = (conclusions.clusterState, conclusions.timeline)
    let zone = conclusions.ahead(since.node)?.zone ?? 0
    func lastTimestamp(of node: NodeID) -> Int64? {
      sources.filter { $0.run.node == node }.compactMap { timeline.newest(of: $0.run.id) }.max()
    }
    let ends = clusterState.servers.filter { $0 != since.node }.compactMap { node -> Instant? in
      guard conclusions.cutoff != nil else { return clusterState.nodes[node].lastSeen }
      // The cluster state has not seen the end of the logs.
      guard let end = lastTimestamp(of: node), end != Record.noTimestamp,
        let ahead = conclusions.ahead(node)
      else { return nil }
      return Instant(end - ahead.zone - ahead.clock)
    }
    guard let newest = lastTimestamp(of: since.node), let others = ends.max() else { return nil }
    let pause = until.written - since.written
    let lead = newest - zone - (since.written - since.at) - others.milliseconds
    guard lead > maxEndGapMs, abs(lead - pause) <= maxEndGapMs else { return nil }
    // The citation is of the first record in its second.
    let last = since.written.milliseconds + zone + 1_000
    return ClockChange(twice: last...last, by: -(pause - 1_000))
  }
}

extension NodeConfiguration {
  /// Adjusts the configured time zone changes to timestamps that were shifted as if daylight saving time had not ended.
  mutating func adjustZoneChanges(_ setting: ClockChange) {
    guard setting.endsSummerTime else { return }
    let end = setting.twice.upperBound + 1
    zoneChanges = zoneChanges.filter { abs($0.raw - end) > ClockChange.hour }.map {
      $0.raw < end ? $0 : UTCOffsetChange(raw: $0.raw + setting.by, minutes: $0.minutes + 60)
    }
  }
}

/// Reports clock changes.
extension FactsCollector {
  /// Returns a node's clock changes, each with its time on the reference clock.
  private func settings(of node: NodeID) -> [(setting: ClockChange, at: Instant)] {
    let timeline = analyzer.timeline
    var ahead = Int64(timeline.zones(of: node).first?.minutes ?? 0) * 60_000
    ahead += Int64(timeline.latestClock(of: node)?.applied ?? 0)
    let steps = sources.first { $0.run.node == node }?.run.reader.clock.steps ?? []
    return steps.map { step in
      defer { ahead -= step.setting.by }
      return (step.setting, Instant(step.setting.twice.upperBound + 1 - ahead))
    }
  }

  func clockFindings() -> [Finding] {
    analyzer.clusterState.primaryNodes.flatMap { node in
      measuredSteps(of: node)
        + settings(of: node).filter { !$0.setting.endsSummerTime && !$0.setting.isMeasured }.map {
          LogQualityRules.clock(of: node, wasSetBy: -$0.setting.by, at: $0.at)
        }
    }
  }

  private func measuredSteps(of node: NodeID) -> [Finding] {
    guard let ahead = analyzer.ahead(node) else { return [] }
    var offset = ahead.clock
    return analyzer.timeline.clockSteps(of: node).map { step in
      defer { offset += step.sizeMs }
      let lines = analyzer.timeline.lines(around: step, of: node).map { line in
        var citation = Citation(line)
        citation.written = line.written - ahead.zone
        citation.at = citation.written - ahead.clock
        return citation
      }
      return LogQualityRules.finding(
        of: step, on: node, at: Instant(step.before - ahead.zone - ahead.clock),
        formerOffset: offset,
        lines: lines)
    }.filter { $0.ended >= analyzer.retention.horizon }
  }

  /// Restores the time zones that the node really used, since its logs were read as if daylight saving time had not
  /// ended.
  func withWinterTime(_ zones: [Facts.Zone], of node: NodeID) -> [Facts.Zone] {
    var zones = zones
    for (setting, at) in settings(of: node) where setting.endsSummerTime {
      guard let last = zones.lastIndex(where: { $0.from ?? .min < at.milliseconds }) else {
        continue
      }
      zones.insert(zones[last], at: last + 1)
      zones[last + 1].from = at.milliseconds
      for i in zones.indices[(last + 1)...] {
        zones[i].offset = RFC3339.offset(minutes: (zones[i].minutes ?? 0) - 60)
      }
    }
    return zones
  }

  /// True if the finding cites a timestamp that a clock change made ambiguous.
  func hasGuessedTime(_ finding: Finding) -> Bool {
    finding.evidence.contains { line in
      let steps = sources.first { $0.run.id == line.ref.source }?.run.reader.clock.steps ?? []
      guard !steps.isEmpty else { return false }
      return zip(steps, settings(of: line.node)).contains { step, one in
        step.place == nil && !step.setting.endsSummerTime && line.at <= one.at
          && line.at > one.at - step.setting.by
      }
    }
  }
}
