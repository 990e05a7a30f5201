import Detectors
import Events
import Primitives

/// Explains one record by matching it against every log it could come from.
///
/// This is a class because its members are noncopyable; it has one owner at a time.
final class RecordInterpreter {
  /// A record with its own copy of its bytes.
  struct OwnedRecord {
    var bytes: [UInt8]
    var record: Record
    /// The 0-based line at which this record begins in the pasted paragraph from which it was split.
    var line = 0
    var lineCount = 1

    subscript(range: ByteRange) -> ArraySlice<UInt8> { bytes[Int(range.start)..<Int(range.end)] }
  }

  private let plan: ExtractionPlan
  private var matcher: PatternMatcher
  private var neighbours: SimilarPatternFinder?
  /// The log that matched the previous line; tried first because consecutive lines usually share a log.
  private var latest = LogKind.namingServer
  /// Whether the user said that the record being explained comes from a Nacos server log.
  private var isFromServer = false
  private var classifiers: [LogKind: ErrorClassifier] = [:]
  private static let node = NodeID(1)

  init(_ plan: ExtractionPlan) {
    self.plan = plan
    matcher = PatternMatcher(plan.patterns)
  }

  // MARK: pieces

  /// Splits a paragraph without a timestamp into one record per line, since users paste bare messages.
  ///
  /// Continuation lines, such as a stack trace, stay with the preceding line. A record with a timestamp is not split.
  static func pieces(of record: Record, in buffer: [UInt8]) -> [OwnedRecord] {
    let bytes = Array(buffer[Int(record.bytes.start)..<Int(record.bytes.end)])
    var whole = record
    let shift = record.bytes.start
    whole.bytes = ByteRange(0, bytes.count)
    whole.message = ByteRange(Int(record.message.start - shift), Int(record.message.end - shift))
    guard record.timestamp == Record.noTimestamp else {
      return [OwnedRecord(bytes: bytes, record: whole, lineCount: Int(record.lineCount))]
    }
    var pieces: [OwnedRecord] = []
    for (number, line) in bytes.split(separator: 0x0A, omittingEmptySubsequences: false)
      .enumerated()
    {
      if let last = pieces.indices.last, line.first == 0x20 || StackTrace.continues(line) {
        pieces[last].bytes += [0x0A] + line
        pieces[last].record.bytes = ByteRange(0, pieces[last].bytes.count)
        pieces[last].lineCount += 1
      } else if line.contains(where: { $0 > 0x20 }) {
        var one = whole
        one.bytes = ByteRange(0, line.count)
        one.message = one.bytes
        pieces.append(OwnedRecord(bytes: Array(line), record: one, line: number))
      }
    }
    return pieces
  }

  // MARK: matching

  var samples: [String] {
    plan.patterns.definitions.flatMap { definition -> [String] in
      guard case .expression = definition.shape else { return [] }
      return definition.samples.map(\.line)
    }
  }

  private static let kinds = LogKind.allCases.filter { $0 != .unknown && $0 != .access }

  /// Whether a line is a bare request or matches a pattern of `log` (of any log for `unknown`).
  func knows(_ line: [UInt8], _ log: LogKind) -> Bool {
    guard let piece = RecordInterpreter.piece(line) else { return false }
    if log == .unknown, !matches(piece, latest).isEmpty { return true }
    let found = matches(piece, log)
    latest = found.first?.logs.first ?? latest
    return !found.isEmpty || !requests(piece, log).isEmpty
  }

  /// Whether a text contains a known error cause, an exception name or a Nacos failure message.
  func reportsFailure(_ text: [UInt8], isFew: Bool) -> Bool {
    if isFew, ByteSearch.find("com.alibaba.nacos.", in: text.span) != nil { return true }
    let all = ByteRange(0, text.count)
    if isFew, matcher.reason(in: all, of: text.span, isTyped: true) != nil { return true }
    if ByteSearch.find("acos", in: text.span) != nil, ErrorHeuristics.reportsFailure(text[...]) {
      return true
    }
    if ErrorHeuristics.namesException(text[...]) { return true }
    return text.split(separator: 0x0A).contains { line in
      matcher.reason(in: ByteRange(line.startIndex, line.endIndex), of: text.span)
        .flatMap { plan.patterns[$0].declaredError }.map { $0.severity > .info } ?? false
    }
  }

  /// Returns the only log kind whose patterns match a line, or nil if none or several do.
  func onlyLog(of line: [UInt8]) -> LogKind? {
    guard let piece = RecordInterpreter.piece(line) else { return nil }
    let logs = Set(matches(piece, .unknown).flatMap { $0.logs })
    return logs.count == 1 ? logs.first : nil
  }

  /// Frames a single line as a record; nil if the line is empty.
  private static func piece(_ line: [UInt8]) -> OwnedRecord? {
    var framer = RecordFramer(
      source: SourceID(0), readSize: line.count + 1, longest: max(1, line.count))
    let count = framer.load(line[...])
    framer.cut(file: 0, offset: 0, endsFile: true)
    guard count > 0, let record = framer.batch.records.first else { return nil }
    return pieces(of: record, in: framer.batch.buffer).first
  }

  /// Returns the patterns that match a record, each with the logs in which it matches.
  private func matches(_ piece: OwnedRecord, _ log: LogKind) -> [(
    pattern: PatternIndex, logs: [LogKind]
  )] {
    if let request = request(piece) {
      return log == .unknown || log == .access ? [(request, [.access])] : []
    }
    var found: [(pattern: PatternIndex, logs: [LogKind])] = []
    for kind in log == .unknown ? RecordInterpreter.kinds : [log] where kind != .access {
      guard
        let hit = matcher.match(record: piece.record.message, in: piece.bytes.span, kind: kind)
      else { continue }
      if let known = found.firstIndex(where: { $0.pattern == hit }) {
        found[known].logs.append(kind)
      } else {
        found.append((hit, [kind]))
      }
    }
    return found
  }

  private func request(_ piece: OwnedRecord) -> PatternIndex? {
    guard piece.record.zoneMinutes != Record.noZone,
      let line = AccessLogLine(piece.bytes.span, message: piece.record.message)
    else { return nil }
    return plan.patterns.request(method: line.method, path: line.path, in: piece.bytes.span)?.index
  }

  /// Returns the bare requests that the text could describe, each with its pattern.
  private func requests(
    _ piece: OwnedRecord, _ log: LogKind
  ) -> [(pattern: PatternIndex, request: PastedRequest)] {
    guard log == .unknown || log == .access else { return [] }
    var found: [(pattern: PatternIndex, request: PastedRequest)] = []
    let candidates = PastedRequest.all(
      in: piece[piece.record.message], isWhole: piece.record.timestamp == Record.noTimestamp)
    for request in candidates {
      guard
        let hit = plan.patterns.request(
          method: request.line.method, path: request.line.path, in: request.bytes.span),
        !found.contains(where: { $0.pattern == hit.index })
      else { continue }
      found.append((hit.index, request))
    }
    return found
  }

  // MARK: explaining

  /// Explains a record with the patterns of `log`; for `unknown`, tries `hint` first and then all logs.
  func explain(_ piece: OwnedRecord, log: LogKind, hint: LogKind) -> Explanation {
    var made = Explanation(
      line: 0, lineCount: piece.lineCount, text: piece.bytes, message: piece.record.message,
      layout: LogLineLayout(ofLine: piece.bytes.span), level: piece.record.level,
      timestamp: piece.record.timestamp, zoneMinutes: piece.record.zoneMinutes)
    var tried = log != .unknown ? log : hint
    isFromServer = log.isServerLog
    var found = matches(piece, tried)
    if found.isEmpty, log == .unknown, tried != .unknown {
      tried = .unknown
      found = matches(piece, tried)
    }
    made.logs = tried == .unknown ? [] : [tried]
    made.interpretations = found.map { reading(piece, $0.pattern, $0.logs) }
    // Matches that produce events are more informative, so list them first.
    made.interpretations =
      made.interpretations.filter { !$0.events.isEmpty }
      + made.interpretations.filter(\.events.isEmpty)
    guard found.isEmpty else { return made }
    let requests = requests(piece, log)
    made.isRequest = !requests.isEmpty
    made.interpretations = requests.map { reading($0.request, $0.pattern) }
    guard requests.isEmpty else { return made }
    let classified = classify(piece, [.unknown, .access].contains(tried) ? .client : tried)
    if var reason = classified.reason {
      reason.fault = classified.unknown ?? reason.fault
      made.interpretations = [reason]
      return made
    }
    let near = nearest(piece, tried)
    if let truncated = truncated(piece, like: near) {
      made.interpretations = [truncated]
    } else {
      made.unknownError = classified.unknown
      made.nearest = near.map { .init(pattern: plan.patterns[$0.pattern], byte: $0.reach) }
    }
    return made
  }

  /// The minimum fraction of a truncated record's words that must occur in the pattern's sample.
  ///
  /// Tuned by trial together with `minTruncatedBytes`: shorter fragments fit many patterns.
  private static let minSharedFraction = 0.75
  private static let minTruncatedBytes = 24

  /// Interprets a record as a match that lacks its end or, without a timestamp, its beginning; nil if no pattern fits.
  private func truncated(
    _ piece: OwnedRecord, like near: [SimilarPatternFinder.NearMatch]
  ) -> Explanation.Interpretation? {
    let message = Array(piece[piece.record.message])
    guard message.count >= RecordInterpreter.minTruncatedBytes else { return nil }
    let similar = near.filter { $0.shared >= RecordInterpreter.minSharedFraction }
    if let best = similar.first(where: { $0.reach == message.count }) {
      let pattern = plan.patterns[best.pattern]
      return Explanation.Interpretation(logs: pattern.logs, pattern: pattern, isTruncated: true)
    }
    guard piece.record.timestamp == Record.noTimestamp else { return nil }
    for index in similar.map(\.pattern) {
      let pattern = plan.patterns[index]
      guard TruncatedLineMatcher.fits(message, pattern, index, &matcher) else { continue }
      return Explanation.Interpretation(
        logs: pattern.logs, pattern: pattern, isTruncated: true, isFrontMissing: true)
    }
    return nil
  }

  /// Interprets a bare request, which produces no event because it is unknown whether, or by which node, it was
  /// answered.
  private func reading(_ request: PastedRequest, _ index: PatternIndex)
    -> Explanation.Interpretation
  {
    Explanation.Interpretation(
      logs: [.access], pattern: plan.patterns[index],
      fields: RequestFields.of(request.line, request.bytes),
      meaning: RequestMeaning.meaning(
        of: plan.kind(of: index), isAnswered: request.line.status > 0),
      does: does(index, request.line, request.bytes))
  }

  private func does(_ index: PatternIndex, _ line: AccessLogLine, _ bytes: [UInt8]) -> Bilingual? {
    let tail = RequestPatternTable.apiPath(of: line.path, in: bytes.span)
    let version = RequestPatternTable.version(at: Int(tail.start), end: Int(tail.end), bytes.span)
    let kind = plan.kind(of: index)
    let isBeat =
      kind == .register && version == 3
      && RecordInterpreter.text(line.query, bytes).split(separator: "&").contains("heartBeat=true")
    return RequestMeaning.does(isBeat ? .beat : kind, version: version)
  }

  private func reading(
    _ piece: OwnedRecord, _ index: PatternIndex, _ logs: [LogKind]
  ) -> Explanation.Interpretation {
    let definition = plan.patterns[index]
    var made = Explanation.Interpretation(logs: logs, pattern: definition)
    if case .request = definition.shape {
      if let line = AccessLogLine(piece.bytes.span, message: piece.record.message) {
        made.fields = RequestFields.of(line, piece.bytes)
        if line.status >= 400 {
          made.meaning = RequestMeaning.failed(line.status).of(plan.kind(of: index))
        } else {
          made.does = does(index, line, piece.bytes)
        }
      }
    } else if matcher.matches(index, record: piece.record.message, in: piece.bytes.span) {
      made.fields = fields(of: index, piece)
    }
    explainFault(&made, piece)
    let kind = plan.kind(of: index)
    guard kind != .none else { return made }
    (made.events, made.isRoutine) = events(piece, logs.first ?? .unknown)
    guard made.meaning == nil else { return made }
    made.meaning = EventMeaning(kind)
    if let first = made.events.first.flatMap({ EventKind(rawValue: $0.kind) }) {
      made.meaning = EventMeaning(first) ?? made.meaning
    }
    return made
  }

  /// Returns the cause that a line of the record names, and the report's description of an error without a definition.
  private func classify(_ piece: OwnedRecord, _ log: LogKind) -> (
    reason: Explanation.Interpretation?, unknown: Explanation.MatchedError?
  ) {
    let classifier = classifiers[log] ?? ErrorClassifier(plan: plan, log: log)
    classifiers[log] = classifier
    let result = classifier.classify(piece.record, in: piece.bytes, isFromServer: isFromServer)
    let reason = result.reason.map { index, captures in
      let pattern = plan.patterns[index]
      let fields = captures.map { Explanation.Field(name: $0.name, value: Array(piece[$0.range])) }
      return Explanation.Interpretation(
        logs: [], pattern: pattern,
        fault: pattern.declaredError.map { .init(fault: $0, fields: fields) }, fields: fields)
    }
    // Next to a reason, the description adds only the failing method.
    guard let (definition, values) = result.unknown,
      reason == nil || values[LoggedErrorFields.place] != nil
    else { return (reason, nil) }
    let fields = values.map { Explanation.Field(name: $0.key, value: Array($0.value.utf8)) }
    return (reason, Explanation.MatchedError(fault: definition, fields: fields))
  }

  /// Returns the captures of the last match as named fields.
  private func fields(of pattern: PatternIndex, _ piece: OwnedRecord) -> [Explanation.Field] {
    plan.patterns.fields[Int(pattern.rawValue)].compactMap { field in
      let range = matcher.group(field.group)
      return range.exists ? Explanation.Field(name: field.name, value: Array(piece[range])) : nil
    }
  }

  /// Adds the record's error definition to an interpretation, and its cause if a line names one.
  private func explainFault(_ made: inout Explanation.Interpretation, _ piece: OwnedRecord) {
    guard let log = made.logs.first, log != .access else { return }
    let (reason, unknown) = classify(piece, log)
    made.fault = made.pattern.declaredError.map { .init(fault: $0, fields: made.fields) } ?? unknown
    // The description of an unknown error includes its reason.
    made.reason = unknown == nil ? reason?.fault : nil
  }

  /// Extracts a record's events, including routine ones that are normally only counted.
  private func events(_ piece: OwnedRecord, _ log: LogKind) -> ([ResolvedEvent], isRoutine: Bool) {
    let names = SymbolTable()
    var record = piece.record
    // Supply a timestamp, or the extractor would hold the event back until it sees one.
    if record.timestamp == Record.noTimestamp { record.timestamp = 0 }
    if log == .access {
      var routine = RoutineRequestReader(plan: plan, node: RecordInterpreter.node)
      if let event = routine.event(record, in: piece.bytes.span, names: names) {
        return ([ResolvedEvent(event, names)], true)
      }
    }
    var batch = RecordBatch()
    batch.buffer = piece.bytes
    batch.records = [record]
    var events: [Event] = []
    var tally = ExtractionCounts()
    var table = HeartbeatTable(source: SourceID(0), node: RecordInterpreter.node)
    var extractor = SingleSourceExtractor(plan: plan, kind: log, node: RecordInterpreter.node)
    extractor.extract(batch, names: names, routine: &table, into: &events, tally: &tally)
    extractor.finish(into: &events, tally: &tally)
    return (
      events.filter { $0.kind != .zoneSeen && $0.kind != .loggedError }.map {
        ResolvedEvent($0, names)
      }, false
    )
  }

  // MARK: near matches

  private func nearest(_ piece: OwnedRecord, _ log: LogKind) -> [SimilarPatternFinder.NearMatch] {
    if neighbours == nil { neighbours = SimilarPatternFinder(plan.patterns) }
    let message = piece.record.message
    let bytes = piece.bytes.span
    if piece.record.zoneMinutes != Record.noZone,
      let line = AccessLogLine(bytes, message: message), line.path.exists
    {
      let tail = RequestPatternTable.apiPath(of: line.path, in: bytes)
      let method = RecordInterpreter.text(line.method, piece.bytes)
      let path = RecordInterpreter.text(tail, piece.bytes)
      var near = neighbours?.requests(like: method, path) ?? []
      for index in near.indices { near[index].reach += Int(tail.start - message.start) }
      return near
    }
    let wanted = plan.patterns.definitions.indices
      .filter {
        let definition = plan.patterns.definitions[$0]
        return !definition.isReason && (log == .unknown || definition.logs.contains(log))
      }
      .map { PatternIndex($0) }
    let span = bytes.extracting(Int(message.start)..<Int(message.end))
    return neighbours?.nearest(to: span, among: wanted) ?? []
  }

  private static func text(_ range: ByteRange, _ bytes: [UInt8]) -> String {
    guard range.exists else { return "" }
    return String(decoding: bytes[Int(range.start)..<Int(range.end)], as: UTF8.self)
  }
}
