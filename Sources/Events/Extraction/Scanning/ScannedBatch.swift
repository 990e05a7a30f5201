package import Primitives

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
