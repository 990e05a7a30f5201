package import Primitives

/// A table, shared by all sources, that maps each pattern to its event kind and each capturing group to an event field.
package struct ExtractionPlan: Sendable {
  /// The extraction settings for one pattern.
  package struct PatternExtractionSettings: Sendable {
    var kind = EventKind.none
    /// The index of the pattern's first element in `steps`.
    var first: Int32 = 0
    package var count: Int32 = 0
    /// The pattern's constant for `Event.a`, or 0 if unset; `b` to `d` work the same way.
    var a: Int64 = 0
    var b: Int64 = 0
    var c: Int32 = 0
    var d: Int32 = 0
    /// A bit set of the capture slots that the pattern's groups can fill, by raw value.
    var filled: UInt32 = 0
    /// Whether an `EventDraft` can store all captures, with no two groups sharing a slot.
    var isSimple = false
    /// Whether the event gets a digest, which is needed to cite it in a finding.
    var hasDigest = true
    /// Whether a group captures an epoch time from which the time zone can be inferred.
    var capturesEpoch = false
    /// Whether the pattern declares an error definition.
    var declaresError = false
    /// Whether a matching record at error level should be reported as a logged error.
    var canReportError = false
    var isReason = false
    /// Whether a match produces an event or time zone evidence.
    var producesOutput: Bool { kind != .none || capturesEpoch }

    /// Whether the pattern has a group for any of the four capture slots.
    @inline(__always)
    func mayHave(
      _ a: CapturedFields.FieldSlot, or b: CapturedFields.FieldSlot, _ c: CapturedFields.FieldSlot,
      _ d: CapturedFields.FieldSlot
    ) -> Bool {
      let places =
        1 &<< UInt32(a.rawValue) | 1 &<< UInt32(b.rawValue) | 1 &<< UInt32(c.rawValue)
        | 1 &<< UInt32(d.rawValue)
      return filled & places != 0
    }
  }

  /// The mapping from one capturing group to the slot that it fills.
  struct CaptureGroupMapping: Sendable {
    var place: CapturedFields.FieldSlot
    var group: Int32
  }

  package let patterns: PatternSet
  /// The settings of each pattern, indexed by `PatternIndex`.
  package private(set) var entries: [PatternExtractionSettings]
  let steps: [CaptureGroupMapping]
  /// The group number for each pattern and capture slot, in one row of `CapturedFields.slotCount` entries per pattern.
  ///
  /// If several groups share a slot, the last wins; an unfilled slot has `CapturedGroup.noGroup`.
  let groups: [UInt8]
  /// Is called, on any thread, with each host that the texts of an error name.
  package var onHost: (@Sendable (String) -> Void)?

  /// Builds the plan for patterns that were read with `PatternVocabulary.events`.
  /// - Complexity: O(number of patterns)
  package init(_ patterns: PatternSet) {
    self.patterns = patterns
    var entries: [PatternExtractionSettings] = []
    var steps: [CaptureGroupMapping] = []
    var groups: [UInt8] = []
    for (index, definition) in patterns.definitions.enumerated() {
      var entry = PatternExtractionSettings()
      entry.kind = definition.event.flatMap(EventKind.init(rawValue:)) ?? .none
      entry.declaresError = definition.declaredError != nil
      entry.canReportError = definition.canReportError
      entry.isReason = definition.isReason
      entry.first = Int32(steps.count)
      for field in patterns.fields[index] {
        // With more groups than the limit, an expression matches only if PCRE2 counts fewer, so the extra ones never
        // capture.
        guard let known = EventField(rawValue: field.name), field.group <= PatternMatcher.maxGroups
        else { continue }
        steps.append(
          CaptureGroupMapping(place: CapturedFields.FieldSlot(known), group: Int32(field.group)))
        if known == .madeAt || known == .knownSince { entry.capturesEpoch = true }
      }
      entry.count = Int32(steps.count) - entry.first
      var row = [UInt8](repeating: UInt8(CapturedGroup.noGroup), count: CapturedFields.slotCount)
      var hasAlternatives = false
      for step in steps[Int(entry.first)...] {
        let place = Int(step.place.rawValue)
        if entry.filled & 1 << UInt32(place) != 0 { hasAlternatives = true }
        entry.filled |= 1 << UInt32(place)
        row[place] = UInt8(step.group)
      }
      groups += row
      entry.isSimple =
        EventDraft.supports(entry.kind) && !hasAlternatives
        && steps[Int(entry.first)...].allSatisfy { EventDraft.supports($0.place) }
      // A push without `originalSize` stores -1, not 0.
      if entry.kind == .push { entry.d = -1 }
      if entry.kind == .connectionsChecked { entry.c = -1 }
      for constant in definition.constants {
        switch constant.name {
        case "a": entry.a = constant.value
        case "b": entry.b = constant.value
        case "c": entry.c = Int32(clamping: constant.value)
        default: entry.d = Int32(clamping: constant.value)
        }
      }
      if entry.kind == .reached { entry.a = Int64(entries.count) }
      entries.append(entry)
    }
    self.entries = entries
    self.steps = steps
    // An unused extra row keeps the base address non-nil even without patterns.
    self.groups =
      groups + [UInt8](repeating: UInt8(CapturedGroup.noGroup), count: CapturedFields.slotCount)
  }

  /// Returns a plan that does not hash or number the records of `EventDraft`s whose kinds findings never cite, saving a
  /// pass over their bytes.
  /// - Complexity: O(number of patterns)
  package func skippingDigests(where isUncited: (EventKind) -> Bool) -> ExtractionPlan {
    var plan = self
    for i in plan.entries.indices where isUncited(plan.entries[i].kind) {
      plan.entries[i].hasDigest = false
    }
    return plan
  }

  /// Returns the event kind that a pattern produces, or `none` if no rule needs its lines.
  package func kind(of pattern: PatternIndex) -> EventKind { entries[Int(pattern.rawValue)].kind }

  /// Whether a reason pattern is below warning severity, and so only explains another error.
  func isExplaining(_ reason: PatternIndex) -> Bool {
    patterns[reason].declaredError.map { $0.severity < .warning } ?? false
  }

  /// Whether a pattern produces a `loggedError`, possibly in addition to its own event.
  package func declaresError(_ pattern: PatternIndex) -> Bool {
    entries[Int(pattern.rawValue)].declaresError
  }
}

/// Extraction statistics for one source; the matched, known, unmatched and unread counts add up to `records`.
package struct ExtractionCounts: Sendable {
  /// The total number of records.
  package var records = 0
  /// The number of records that matched a pattern with an event.
  package var matched = 0
  /// The number of records that matched a pattern without an event.
  package var known = 0
  /// The number of server log records that matched no pattern.
  package var unmatched = 0
  /// The number of ignored records: unmatched application lines, and all lines of unknown logs.
  package var unread = 0
  /// The number of heartbeats seen.
  package var beats = 0
  /// The number of events produced, including time zone and version events.
  package var events = 0
  /// The indices of the last batch's unmatched records.
  package var unmatchedInBatch: [Int32] = []
  /// The latest timestamp in the last batch, or `Record.noTimestamp` if it had none.
  package var newestInBatch = Record.noTimestamp

  package init() {}
}

/// Runs `RecordScanner` and `EventExtractor` in sequence, for callers that read a single source.
package struct SingleSourceExtractor: ~Copyable {
  private var scanner: RecordScanner
  private var found = ScannedBatch()
  private var extractor: EventExtractor
  private var made = EventBatch()

  /// An extractor for one source of `node`, which is a log of `kind`.
  package init(plan: ExtractionPlan, kind: LogKind, node: NodeID) {
    scanner = RecordScanner(plan: plan, kind: kind)
    extractor = EventExtractor(plan: plan, kind: kind, node: node)
  }

  /// The number of expressions tried and of records looked up so far.
  package var dispatch: (tries: Int, asked: Int) { scanner.dispatch }

  /// The number of records that each pattern has matched so far.
  package var byPattern: [PatternIndex: Int] { extractor.byPattern }

  /// Scans a batch, appending its events to `events` and its heartbeats to `routine`.
  package mutating func extract(
    _ batch: borrowing RecordBatch, names: SymbolTable, routine: inout HeartbeatTable,
    into events: inout [Event], tally: inout ExtractionCounts
  ) {
    scanner.scan(batch, into: &found)
    made.removeAll()
    extractor.extract(batch, &found, names: names, routine: &routine, into: &made, tally: &tally)
    events += made.all
  }

  /// Ends the source and appends the events still waiting for a timestamp.
  package mutating func finish(into events: inout [Event], tally: inout ExtractionCounts) {
    made.removeAll()
    extractor.finish(into: &made, tally: &tally)
    events += made.all
  }
}
