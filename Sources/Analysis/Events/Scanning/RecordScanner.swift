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
    case .access: scanRequests(batch, into: &found)
    default: scanMessages(batch, into: &found)
    }
    for i in 0..<found.counts.count {
      found.counts[i].records = counts[Int(found.counts[i].pattern)]
      counts[Int(found.counts[i].pattern)] = 0
    }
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

/// The output of `RecordScanner` for one batch: matches, captures, requests and a work list for `EventExtractor`.
///
/// Ranges point into the batch's buffer. The value is reused to avoid allocations.
package struct ScannedBatch: ~Copyable, Sendable {
  /// The result of matching one record, or one line of a paragraph without a timestamp; not used for access logs.
  package struct Match: BitwiseCopyable, Sendable {
    /// The record's index in the batch.
    var record: Int32
    /// The pattern's index, or -1 if none matched.
    package var pattern: Int32
    /// The index of the match's first capture in `ranges`; valid only if a work item refers to the match.
    package var first: Int32
  }

  /// The fields of an access log request that the extractor usually needs.
  ///
  /// The other fields are rarely used, so the line is parsed again when they are.
  struct Request: BitwiseCopyable, Sendable {
    /// The `HeartbeatCache.hash` of a possible heartbeat, or 0 for other requests.
    var beatHash: UInt64 = 0
    /// The instance found for `beatHash` in the heartbeat cache; `none` until a lookup succeeds.
    var instance = InstanceID.none
    var shape = HeartbeatCache.HeartbeatAttributes(flags: [], cluster: .none)
    /// The raw query string, or `none` if there is none.
    var query = ByteRange.none
    /// The request's classification by method and path.
    var classification = RequestClassification(kind: .none, version: 0, flags: [], b: 0)
    /// The response size in bytes, or -1 if it was not logged.
    var bytes: Int64 = -1
    /// The request's duration in ms, rounded up so that it bounds the request's start.
    var durationMs: UInt32 = 0
    /// HTTP status.
    var status: UInt16 = 0
    /// Whether the user agent is a Nacos server.
    var isForwarded = false
    /// Whether the request comes from a Nacos server whose user agent and address were not seen recently.
    var isNewAgent = false

    /// Whether the request may produce an event or a heartbeat.
    @inline(__always)
    var producesOutput: Bool {
      isNewAgent || beatHash != 0
        || (classification.kind != .none && classification.kind != .listRead)
    }
  }

  /// An action that `EventExtractor` must perform for one record.
  package struct WorkItem: BitwiseCopyable, Sendable {
    package enum ActionKind: UInt8, BitwiseCopyable, Sendable {
      /// Emit an `alive` event for the first record of a second.
      case sign
      /// Emit an event for a newly detected time zone.
      case zone
      /// Emit the events that were waiting for a timestamp, using this record's.
      case release
      /// Intern the names of the partly built event at index `place` of `drafts`, and emit it.
      case draft
      /// Build events from the captures of the match at index `place`.
      case match
      /// Emit an error event for the match at index `place`; the match of its reason, if any, comes next.
      case fault
      /// Emit an error event for a failure line without its own timestamp, whose range is at index `place`.
      case stray
      /// Build the events of a paragraph whose first match is at index `place`.
      case paragraph
      /// Process the access log request at index `place`.
      case request
    }
    /// The record's index in the batch.
    var record: Int32
    var place: Int32 = 0
    package var action: ActionKind
    /// The source of a time zone: 1 for an explicit offset, 2 for a captured epoch value, 3 for a guess.
    var evidence: UInt8 = 0
    /// The detected time zone, in minutes east of UTC.
    var minutes: Int16 = 0

    @inline(__always)
    init(_ what: ActionKind, record: Int, place: Int = 0) {
      self.record = Int32(truncatingIfNeeded: record)
      self.place = Int32(truncatingIfNeeded: place)
      self.action = what
    }

    @inline(__always)
    init(zone minutes: Int16, evidence: UInt8, record: Int) {
      self.init(.zone, record: record)
      self.minutes = minutes
      self.evidence = evidence
    }
  }

  /// The number of records in a batch that matched one pattern.
  struct PatternCount: BitwiseCopyable, Sendable {
    var pattern: Int32
    var records: Int32
  }

  /// The match results in file order.
  ///
  /// A timestamped record has one result, plus a second if it names an error's reason. Other records have one result
  /// per matching line.
  package var matches = ReusableBuffer<Match>()
  package var ranges = ReusableBuffer<ByteRange>()
  var drafts = ReusableBuffer<EventDraft>()
  /// The requests that may produce an event or heartbeat, in file order.
  var requests = ReusableBuffer<Request>()
  /// The actions for the extractor, in file order.
  package var work = ReusableBuffer<WorkItem>()
  var counts = ReusableBuffer<PatternCount>()
  /// The indices of the records that matched no pattern.
  var unmatched = ReusableBuffer<Int32>()
  /// The latest timestamp in the batch, or `Record.noTimestamp` if there is none.
  var newest = Record.noTimestamp
  /// The timestamp of the last timestamped record; not set for access logs.
  var last = Record.noTimestamp

  package init() {}

  /// Returns the indices of a record's matches, given that they start at `next`.
  ///
  /// A timestamped record has one or two; other records have one per matching line.
  package func matches(of record: Int, from next: Int) -> Range<Int> {
    var end = next
    while end < matches.count, Int(matches[end].record) == record { end += 1 }
    return next..<end
  }

  /// The pattern of a match; nil when none matched.
  package func pattern(of match: Int) -> PatternIndex? {
    let number = matches[match].pattern
    return number < 0 ? nil : PatternIndex(Int(number))
  }

  mutating func removeAll() {
    matches.removeAll()
    ranges.removeAll()
    drafts.removeAll()
    requests.removeAll()
    work.removeAll()
    counts.removeAll()
    unmatched.removeAll()
    newest = Record.noTimestamp
    last = Record.noTimestamp
  }
}
