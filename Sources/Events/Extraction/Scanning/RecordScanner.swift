package import Primitives

/// The first stage of event extraction, which matches records against patterns.
///
/// It needs only one source's bytes, so it can run ahead of `EventExtractor`, which uses the shared symbol table.
///
///     RecordBatch → AccessLogLine, hashes ────┬→ counts, signs of life, zones ┐
///                 → PatternMatcher, captures ─┴→ requests, drafts of events ──┴→ ScannedBatch.work → EventExtractor
///
/// The output depends only on the source's records so far, never on batch boundaries.
package struct RecordScanner: ~Copyable {
  /// The kind of log being scanned.
  package let kind: LogKind
  let plan: ExtractionPlan
  var matcher: PatternMatcher
  var zone = TimeZoneTracker()
  var epochs = TimeZoneGuesser()
  var permissions = PermissionCheckTracker()
  /// The hashed user agents and senders of recent forwarded requests, used to avoid parsing a peer's version
  /// repeatedly.
  var agents = RecentUserAgents()
  var pollers = RecentPollers()
  /// A cache of recent access line endings (user agent and sender), each tagged with whether a Nacos server sent the
  /// request.
  var tails = UserAgentCache()
  /// A cache of recent request methods and paths; `requests` holds the classification for each slot.
  var heads = RequestPrefixCache()
  var requests = ContiguousArray(repeating: CachedRequest(), count: RequestPrefixCache.slotCount)
  /// Detects the unit of the access log's duration field (`%D`).
  var unit = DurationUnitDetector()
  /// Whether to emit an `alive` event for the first record of each second.
  private let signsOfLife: Bool
  private var aliveSecond = Int64.min
  /// The earliest timestamp that starts a new second.
  private var nextSecond = Int64.min
  /// Whether the timestamps ever jumped backwards by more than `maxDisorderMs`.
  package private(set) var wentBack = false
  /// The maximum time in ms by which lines from concurrent threads can be out of order.
  package static var maxDisorderMs: Int64 { 4_000 }
  /// Whether the user explicitly asked about these lines, so that application errors unrelated to Nacos also count.
  package let isUserExcerpt: Bool
  /// The origin to assume for an excerpt.
  package var excerptSource = NacosEvidence.Source.excerpt
  /// Whether events without a timestamp are waiting for the next timestamped record.
  var isWaiting = false
  /// Whether a `PushTemplate` may replace the matcher; a user's pattern could depend on a push's delays or target.
  let usesPushTemplates: Bool
  /// The current batch's record count per pattern; all zero between batches.
  private var counts = ReusableBuffer<Int32>()
  /// The tag in `tails` for a Nacos server's user agent that was already reported; `fromOther` marks non-server agents.
  static let fromServer: UInt8 = 2
  static let fromOther: UInt8 = 1

  /// Creates a scanner for one log of `kind`; `signsOfLife` enables the `alive` events used to detect silent nodes.
  package init(
    plan: ExtractionPlan, kind: LogKind, signsOfLife: Bool = false, isUserExcerpt: Bool = false
  ) {
    self.plan = plan
    self.kind = kind
    self.signsOfLife = signsOfLife
    self.isUserExcerpt = isUserExcerpt
    usesPushTemplates =
      kind == .namingPush
      && plan.patterns.definitions.allSatisfy { $0.isBuiltIn || !$0.logs.contains(kind) }
    matcher = PatternMatcher(plan.patterns)
    for _ in 0..<plan.patterns.count { counts.append(0) }
  }

  /// The number of expressions tried and of records looked up so far.
  package var dispatch: (tries: Int, asked: Int) { (matcher.tries, matcher.lookupCount) }

  /// Scans `batch`, replacing the contents of `found` with the results.
  /// - Complexity: O(bytes of the batch)
  package mutating func scan(_ batch: borrowing RecordBatch, into found: inout ScannedBatch) {
    found.removeAll()
    switch kind {
    case .unknown:
      for i in batch.records.indices {
        trackTimestamp(batch.records[i].timestamp, at: i, into: &found)
      }
    // `CollectorLogParser` reads a whole GC log; the patterns only explain a few lines of one.
    case .jvm where !isUserExcerpt: break
    case .access: scanRequests(batch, into: &found)
    default: scanMessages(batch, into: &found)
    }
    for i in 0..<found.counts.count {
      found.counts[i].records = counts[Int(found.counts[i].pattern)]
      counts[Int(found.counts[i].pattern)] = 0
    }
  }

  /// Returns a debug message that repeats at the end of a scanned batch, if further repeats need only be counted.
  package mutating func skippableMessage(
    _ batch: borrowing RecordBatch, _ found: borrowing ScannedBatch
  ) -> ByteRange? {
    guard let last = batch.records.last, last.level == .debug, last.timestamp != Record.noTimestamp,
      last.lineCount == 1,
      batch.records.dropLast().last?.message.count == last.message.count,
      kind.isServerLog, !isUserExcerpt, epochs.isOver || zone.minutes != nil,
      found.matches.count > 0,
      let pattern = found.pattern(of: found.matches.count - 1)
    else { return nil }
    let entry = plan.entries[Int(pattern.rawValue)]
    let isOnlyCounted = entry.kind == .none || entry.kind == .requestChecked
    return isOnlyCounted && !entry.capturesEpoch && !entry.declaresError ? last.message : nil
  }

  /// Counts the skipped repeats of the record that was just scanned.
  mutating func countRepeats(_ count: Int, of pattern: Int32) {
    guard pattern >= 0 else { return }
    counts[Int(pattern)] += Int32(count)
    if plan.entries[Int(pattern)].kind == .requestChecked { permissions.recordRepeats(count) }
  }

  /// Counts a record under its pattern, or as unmatched if `pattern` is negative.
  @inline(__always)
  mutating func count(_ pattern: Int32, at index: Int, into found: inout ScannedBatch) {
    guard pattern >= 0 else {
      found.unmatched.append(Int32(truncatingIfNeeded: index))
      return
    }
    if counts[Int(pattern)] == 0 {
      found.counts.append(ScannedBatch.PatternCount(pattern: pattern, records: 0))
    }
    counts[Int(pattern)] &+= 1
  }

  /// Tracks a record's timestamp, and queues an `alive` event if it starts a new second.
  @inline(__always)
  mutating func trackTimestamp(_ stamp: Int64, at index: Int, into found: inout ScannedBatch) {
    guard stamp != Record.noTimestamp else { return }
    if stamp > found.newest { found.newest = stamp }
    // Comparing with the start of the next second avoids a division for most records.
    guard signsOfLife, stamp >= nextSecond else {
      if stamp &+ RecordScanner.maxDisorderMs &+ 1_000 < nextSecond { wentBack = true }
      return
    }
    let second = stamp / 1_000
    guard second > aliveSecond else { return }
    aliveSecond = second
    nextSecond = second * 1_000 + (second >= 0 ? 1_000 : 1)
    found.work.append(ScannedBatch.WorkItem(.sign, record: index))
  }

  /// Queues a time zone event if a timestamp has an explicit UTC offset that differs from the known one.
  @inline(__always)
  mutating func trackZone(_ minutes: Int16, at index: Int, into found: inout ScannedBatch) {
    guard minutes != Record.noZone, zone.update(minutes) else { return }
    found.work.append(ScannedBatch.WorkItem(zone: minutes, evidence: 1, record: index))
  }
}
