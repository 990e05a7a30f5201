package import Events
package import Primitives

/// Classifies single records with the scanner and extractor that read a paste, so that `explain` agrees with the report.
package final class ErrorClassifier {
  package struct Classification {
    /// The reason that a line of the record names, with its captured fields.
    package var reason: (pattern: PatternIndex, fields: [(name: String, range: ByteRange)])?
    /// The report's texts and their placeholder values, if no pattern defines the error.
    package var unknown: (definition: ErrorDefinition, fields: [String: String])?
  }

  private let plan: ExtractionPlan
  private let log: LogKind
  private var scanner: RecordScanner

  /// Creates a classifier for records of a log other than the access log.
  package init(plan: ExtractionPlan, log: LogKind) {
    self.plan = plan
    self.log = log
    scanner = RecordScanner(plan: plan, kind: log, isUserExcerpt: true)
  }

  /// Classifies a record in `bytes`; `isFromServer` is true if the user said that a Nacos server wrote it.
  package func classify(_ record: Record, in bytes: [UInt8], isFromServer: Bool) -> Classification {
    var record = record
    if record.timestamp == Record.noTimestamp { record.timestamp = SyntheticTime.order }
    var batch = RecordBatch()
    batch.buffer = bytes
    batch.records = [record]
    var found = ScannedBatch()
    scanner.excerptSource = isFromServer ? .server : .excerpt
    scanner.scan(batch, into: &found)
    var result = Classification()
    // The first match is that of the message.
    if found.matches.count > 1 {
      let match = found.matches[1]
      var fields: [(name: String, range: ByteRange)] = []
      let captured = plan.patterns.fields[Int(match.pattern)].prefix(
        Int(plan.entries[Int(match.pattern)].count))
      for (index, field) in captured.enumerated() {
        let range = found.ranges[Int(match.first) + index]
        if range.exists { fields.append((field.name, range)) }
      }
      result.reason = (PatternIndex(Int(match.pattern)), fields)
    }
    result.unknown = unknownError(batch, &found).map { ($0.asDefinition, $0.placeholders) }
    return result
  }

  private func unknownError(_ batch: borrowing RecordBatch, _ found: inout ScannedBatch)
    -> LoggedError?
  {
    guard
      (0..<found.work.count).contains(where: { [.fault, .stray].contains(found.work[$0].action) })
    else { return nil }
    // A new extractor, because it reuses the text of the first similar error.
    let (node, names) = (NodeID(1), SymbolTable())
    var extractor = EventExtractor(plan: plan, kind: log, node: node)
    var heartbeats = HeartbeatTable(source: SourceID(0), node: node)
    var events = EventBatch()
    var counts = ExtractionCounts()
    extractor.extract(
      batch, &found, names: names, routine: &heartbeats, into: &events, tally: &counts)
    guard let event = events.all.first(where: { $0.kind == .loggedError }), !event.other.isNone
    else { return nil }
    let pattern = event.errorPattern < 0 ? nil : plan.patterns[PatternIndex(event.errorPattern)]
    guard pattern?.declaredError == nil else { return nil }
    let fields = LoggedErrorFields.read(event, names)
    let reason = event.reasonPattern.map { plan.patterns[PatternIndex($0)] }
      .flatMap { $0.isRefuted(by: fields, in: log, at: event.written) ? nil : $0 }
    var error = LoggedError(
      pattern, pattern?.effectiveError ?? .unknown, because: reason, fields: fields)
    // A single record does not show which node wrote it.
    error.isPasted = true
    return error.hasReason ? nil : error
  }
}

extension LoggedError {
  fileprivate var asDefinition: ErrorDefinition {
    let words = words
    var definition = ErrorDefinition()
    definition.words = .init(
      title: words.title, cause: words.text, remedy: Bilingual(sentences: words.advice))
    return definition
  }
}

extension PatternDefinition {
  /// True for a fallback reason, which guesses from the message, if the stack trace shows a programming error or the
  /// application's own code.
  func isRefuted(by fields: [String: String], in log: LogKind, at time: Instant) -> Bool {
    guard declaredError?.isWrapper == true, declaredError?.severity == .notice,
      !Excerpt.isPasted(at: time)
    else { return false }
    return log.isServerLog
      ? fields[LoggedErrorFields.text].map { ErrorHeuristics.Family(of: $0) == .bug } == true
      : fields[LoggedErrorFields.place] != nil && fields[LoggedErrorFields.inNacos] == nil
  }
}
