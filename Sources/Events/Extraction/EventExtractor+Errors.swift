import Primitives

// Extraction of `loggedError` events, which refer to their error definitions by pattern index.
extension EventExtractor {
  /// The maximum number of bytes kept from a captured value.
  private static let longestValue = 200
  /// The maximum number of bytes quoted from a line; the cause often follows several long class names.
  private static let longestQuote = 360
  /// The number of bytes after an exception to search for a stack frame outside the JDK.
  private static let longestTrace = 8_192

  /// Emits the error event for the match at index `place`, using the next match as its reason if it is from the same
  /// record.
  mutating func emitError(
    _ place: Int, _ found: inout ScannedBatch, _ record: Record, in buffer: Span<UInt8>,
    names: SymbolTable, into events: inout EventBatch
  ) {
    if kind == .client, let call = failedCall(record, in: buffer, names: names) {
      events.append(call)
      callTarget = call.callTarget
    } else if kind == .client,
      let address = LoggedCall.attemptedAddress(
        in: buffer.extracting(Int(record.message.start)..<Int(record.bytes.end)))
    {
      callTarget = names.name(address)
    }
    defer { callTarget = .none }
    let match = found.matches[place]
    let next = place + 1
    let reason =
      next < found.matches.count && found.matches[next].record == match.record
      ? found.matches[next] : nil
    // A reason with an event is left to its rule, which needs an application's line with a time.
    if let reason, plan.entries[Int(reason.pattern)].kind != .none, kind == .client,
      !SyntheticTime.isOrder(record.timestamp)
    {
      return emit(reason, &found, record, in: buffer, names: names, into: &events)
    }
    let isTrouble = match.pattern >= 0 && plan.entries[Int(match.pattern)].declaresError
    // A reason that only explains another error is reported as part of that error.
    let needsMore = reason.map { plan.isExplaining(PatternIndex(Int($0.pattern))) } ?? true
    if match.pattern < 0, needsMore {
      events.append(unknownErrorEvent(because: reason, found, record, in: buffer, names))
    } else if isTrouble || needsMore && plan.entries[Int(match.pattern)].canReportError {
      emitError(match, because: reason, found, record, in: buffer, names: names, into: &events)
    } else if let reason {
      let isToldTwice = match.pattern >= 0 && plan.entries[Int(match.pattern)].kind != .none
      // An explanatory reason does not turn a harmless line, or one that a rule handles, into an error.
      emitError(
        reason, because: nil, hasCompanionEvent: isToldTwice,
        isError: !needsMore || record.level == .none, found, record, in: buffer, names: names,
        into: &events)
    }
  }

  /// Creates the event for an error that matches no pattern; messages that differ only in numbers and names are
  /// grouped.
  mutating func unknownErrorEvent(
    because reason: ScannedBatch.Match?, _ found: borrowing ScannedBatch, _ record: Record,
    in buffer: Span<UInt8>, _ names: SymbolTable
  ) -> Event {
    var made = errorEvent(-1, because: reason, record, in: buffer)
    var shape: [UInt8] = []
    let message = buffer.extracting(Int(record.message.start)..<Int(record.message.end))
    UnmatchedLineCounter.fold(message, redacts: true, into: &shape)
    made.other = internErrorText(
      of: record, like: Interner.hash(shape.span), reason, found, buffer, names)
    made.name = made.other
    return made
  }

  /// The maximum number of distinct error texts to store; further errors share one placeholder text.
  private var maxErrorTexts: Int { kind == .client ? 2_048 : 256 }

  /// Returns the interned message, location and cause of an error, reusing those of the first similar record.
  ///
  /// Interned strings are never freed, and every record may contain different numbers.
  private mutating func internErrorText(
    of record: Record, like key: UInt64, _ reason: ScannedBatch.Match?,
    _ found: borrowing ScannedBatch, _ buffer: Span<UInt8>, _ names: SymbolTable
  ) -> NameID {
    var key = key ^ UInt64(truncatingIfNeeded: reason?.pattern ?? -1)
    // An application logs all its failed requests with one message.
    let ownPlace = kind == .client ? self.failureLocation(of: record, in: buffer) : nil
    if let ownPlace { key ^= Interner.hash(ownPlace.utf8.span) }
    if let known = firstTexts[key] { return known }
    guard firstTexts.count < maxErrorTexts else {
      return names.name("\(LoggedErrorFields.text)=…\n")
    }
    var text = Array("\(LoggedErrorFields.text)=\(Self.text(of: record, in: buffer))\n".utf8)
    text += (ownPlace ?? self.failureLocation(of: record, in: buffer)).utf8
    if let reason { append(reason, prefix: LoggedErrorFields.reason, found, in: buffer, to: &text) }
    let name = names.name(String(decoding: text, as: UTF8.self))
    firstTexts[key] = name
    return name
  }

  private func errorEvent(
    _ pattern: Int32, because reason: ScannedBatch.Match?, _ record: Record, in buffer: Span<UInt8>
  ) -> Event {
    var made = Event(
      written: Instant(record.timestamp == Record.noTimestamp ? 0 : record.timestamp), node: node,
      log: kind,
      kind: .loggedError, evidence: record.ref)
    made.digest = Fingerprint.of(buffer.extracting(Int(record.bytes.start)..<Int(record.bytes.end)))
    made.a = Int64(pattern)
    made.b = Int64(reason?.pattern ?? -1)
    made.c = record.level.rawValue >= Record.Level.error.rawValue ? 1 : 0
    made.d = Int32(bitPattern: callTarget.rawValue)
    return made
  }

  /// Returns the offset of the innermost exception after a record's message, or nil if there is none.
  private static func cause(in all: Span<UInt8>, after message: ByteRange) -> Int? {
    var cause: Int?
    var at = Int(message.end)
    for mark in ["Caused by: ", "nested exception is "] as [StaticString] {
      while let next = ByteSearch.find(mark, in: all, from: at) {
        at = next + mark.utf8CodeUnitCount
        cause = at
      }
    }
    if cause == nil, let exception = ByteSearch.find("Exception", in: all, from: at) {
      var start = exception
      while start > at, all[start - 1] != 10 { start -= 1 }
      // Stack frames and suppressed exceptions are not causes.
      let isLine = start == 0 || all[start - 1] == 10
      let isAside =
        ByteSearch.hasPrefix("at ", in: all, from: start)
        || ByteSearch.hasPrefix("Suppressed: ", in: all, from: start)
      if isLine, all[start] > 0x20, !isAside { cause = start }
    }
    // The JVM names the thread first.
    if let start = cause, ByteSearch.hasPrefix("Exception in thread \"", in: all, from: start) {
      return ByteSearch.find("\" ", in: all, from: start + 21).map { $0 + 2 } ?? start
    }
    return cause
  }

  /// Returns the failing code location from the start of a record's stack trace in `LoggedErrorFields` format, or "" if
  /// there is none.
  private func failureLocation(of record: Record, in buffer: Span<UInt8>) -> String {
    let all = buffer.extracting(0..<Int(record.bytes.end))
    let start = Self.cause(in: all, after: record.message) ?? Int(record.message.start)
    let trace = (start..<min(all.count, start + Self.longestTrace)).map { all[$0] }
    guard
      let place = ErrorHeuristics.failureLocation(
        in: trace[...], prefersOwn: kind == .client && !SyntheticTime.isOrder(record.timestamp))
    else { return "" }
    return "\(LoggedErrorFields.place)=\(place.name)\n"
      + (place.isInNacos ? "\(LoggedErrorFields.inNacos)=\n" : "")
  }

  /// Returns the text to quote for an error: its message, plus the innermost exception that follows the quoted part.
  private static func text(of record: Record, in buffer: Span<UInt8>) -> String {
    let all = buffer.extracting(0..<Int(record.bytes.end))
    let start = Int(record.message.start)
    // An INFO message is unrelated to the failure that a shell or runtime printed after it.
    if record.level == .info, cause(in: all, after: record.message) == nil,
      let line = ErrorHeuristics.lines(from: start, in: all).first
    {
      return EventExtractor.line(at: Int(line.start), in: all)
    }
    let message = EventExtractor.line(at: start, in: all)
    let quoted = ByteRange(start, min(Int(record.message.end), start + longestQuote))
    let rest = (Int(quoted.end)..<min(Int(record.message.end), start + longestTrace)).map {
      all[$0]
    }
    let further = ErrorHeuristics.lastException(in: rest[...]).map { Int(quoted.end) + $0 }
    guard let cause = cause(in: all, after: quoted) ?? further else {
      // Some layouts put the message on a second line.
      return EventExtractor.line(at: (start..<all.count).first { all[$0] > 0x20 } ?? start, in: all)
    }
    let bare = exception(at: cause, in: all)
    // Tomcat puts the same long sentence in front of whatever a request throws.
    return message.isEmpty || message.hasPrefix("Servlet.service() for ")
      ? bare : "\(message): \(bare)"
  }

  /// The exception at `start` without the package of its class.
  private static func exception(at start: Int, in all: Span<UInt8>) -> String {
    let line = EventExtractor.line(at: start, in: all).utf8
    let name = line.prefix { $0 != UInt8(ascii: ":") && $0 != UInt8(ascii: " ") }
    let first = name.lastIndex(of: UInt8(ascii: ".")).map { line.index(after: $0) }
    return String(Substring(line[(first ?? line.startIndex)...]))
  }

  /// Returns a record's innermost exception in `LoggedErrorFields` format, reusing the first similar one; "" if there is
  /// none.
  private mutating func innermost(
    of record: Record, after told: ByteRange, in buffer: Span<UInt8>, _ names: SymbolTable
  ) -> String {
    let all = buffer.extracting(0..<Int(record.bytes.end))
    guard let cause = EventExtractor.cause(in: all, after: told) else { return "" }
    var text = EventExtractor.exception(at: cause, in: all)
    // Guava's timeout ends with a dump of the pending future, which tells a reader nothing.
    if ByteSearch.find("[status=PENDING", in: text.utf8.span) != nil,
      let end = ByteSearch.find(" for ", in: text.utf8.span)
    {
      text = String(decoding: text.utf8.prefix(end), as: UTF8.self)
    }
    // Skip the wrappers of Spring and Nacos, and short remnants of a truncated name.
    if text.utf8.count < 5 || ByteSearch.find("Error creating bean", in: text.utf8.span) != nil
      || text.hasPrefix("ErrCode:")
    {
      return ""
    }
    var shape = Array(text.utf8)
    shape.removeAll { $0.isDigit }
    let key = Interner.hash(shape.span)
    if firstTexts[key] == nil, firstTexts.count < maxErrorTexts / 2 {
      firstTexts[key] = names.name("\(LoggedErrorFields.innermost)=\(text)\n")
    }
    return firstTexts[key].map { names.text($0) } ?? ""
  }

  /// Returns up to `longestQuote` bytes of the line at `start`, without trailing whitespace or punctuation.
  private static func line(at start: Int, in all: Span<UInt8>) -> String {
    let end = ByteSearch.find(10, in: all, from: start) ?? all.count
    let isCut = end > start + longestQuote
    var stop = min(end, start + longestQuote)
    if isCut, let blank = (stop - 40..<stop).last(where: { all[$0] == 0x20 }) { stop = blank }
    while stop > start, all[stop - 1] <= 0x20 || ":;.,?".utf8.contains(all[stop - 1]) { stop -= 1 }
    let text = RecordExcerpt.text(all.extracting(start..<end), limit: stop - start).text
    return text + (isCut ? " …" : "")
  }

  private static func string(_ range: Range<Int>, in buffer: Span<UInt8>) -> String {
    unsafe buffer.extracting(range).withUnsafeBufferPointer {
      unsafe String(decoding: $0, as: UTF8.self)
    }
  }

  /// Emits a `loggedError` event for a match, if its pattern can report an error.
  mutating func emitError(
    _ match: ScannedBatch.Match, because reason: ScannedBatch.Match?,
    hasCompanionEvent isToldTwice: Bool = false,
    isError isFault: Bool = true, _ found: borrowing ScannedBatch, _ record: Record,
    in buffer: Span<UInt8>,
    names: SymbolTable, into events: inout EventBatch
  ) {
    let entry = plan.entries[Int(match.pattern)]
    guard entry.canReportError else { return }
    let key = entry.declaresError ? cacheKey(match, because: reason, found, record, in: buffer) : 0
    errorNameCache.prefetch(key)
    // Captures were saved only for patterns with an error definition.
    let steps = plan.steps[
      Int(entry.first)..<Int(entry.first + (entry.declaresError ? entry.count : 0))]
    captureStorage.load(steps, of: found.ranges, at: Int(match.first))
    var made = errorEvent(match.pattern, because: reason, record, in: buffer)
    if isToldTwice || entry.kind != .none && !entry.isReason { made.flags.insert(.same) }
    if !isFault { made.c = 0 }
    name(&made, in: buffer, names: names)
    guard entry.declaresError else {
      made.other = internErrorText(
        of: record, like: UInt64(match.pattern + 1) << 32, reason, found, buffer, names)
      events.append(made)
      return
    }
    let start = Int(record.message.start)
    var named = errorNameCache[key]
    if named == nil {
      let usage = fieldUsage(of: Int(match.pattern))
      var about: NameID?
      for place in usage.about where about == nil {
        about = Self.value(found.ranges[Int(match.first) + place], in: buffer).map {
          names.name($0)
        }
      }
      // A wrapper message may contain its cause later on the same line.
      let said =
        usage.isWrapper
        ? ByteRange(start, min(start + 1, Int(record.message.end))) : record.message
      var told: [UInt8] = []
      told.reserveCapacity(Self.longestValue)
      append(match, prefix: "", peer: names.text(made.peer), found, in: buffer, to: &told)
      if let reason {
        append(reason, prefix: LoggedErrorFields.reason, found, in: buffer, to: &told)
      }
      told += innermost(of: record, after: said, in: buffer, names).utf8
      named = (about, told.isEmpty ? .none : names.name(String(decoding: told, as: UTF8.self)))
      errorNameCache[key] = named
    }
    guard let named else { return }
    (made.name, made.other) = (named.about ?? made.name, named.told)
    events.append(made)
  }

  /// A hash of what the subject and the placeholder values of an error depend on.
  private mutating func cacheKey(
    _ match: ScannedBatch.Match, because reason: ScannedBatch.Match?,
    _ found: borrowing ScannedBatch, _ record: Record, in buffer: Span<UInt8>
  ) -> UInt64 {
    if reason == nil, let fields = fieldUsage(of: Int(match.pattern)).decisive {
      let trace = buffer.extracting(Int(record.message.end)..<Int(record.bytes.end))
      return fields.reduce(Interner.hash(trace) ^ UInt64(match.pattern) << 32) { key, place in
        let range = found.ranges[Int(match.first) + place]
        return key &* 31
          &+ (range.exists
            ? Interner.hash(buffer.extracting(Int(range.start)..<Int(range.end))) : 1)
      }
    }
    let start = Int(record.message.start)
    // A paragraph may hold several errors of the same pattern, so the key includes the capture offsets.
    return (0..<Int(plan.entries[Int(match.pattern)].count)).reduce(
      Interner.hash(buffer.extracting(start..<Int(record.bytes.end)))
        ^ UInt64(match.pattern) << 32 ^ UInt64((reason?.pattern ?? -1) + 1)
    ) {
      let range = found.ranges[Int(match.first) + $1]
      return $0 &* 31 &+ UInt64(truncatingIfNeeded: range.exists ? Int(range.start) - start : -1)
    }
  }

  /// Fills an error event's peer, client, service and instance from the current captures.
  private mutating func name(_ event: inout Event, in buffer: Span<UInt8>, names: SymbolTable) {
    var naming = EventDraft.NameRanges()
    naming.fill(captured, in: buffer)
    naming.name = .none
    let named = internNames(&naming, in: buffer, names: names)
    event.peer = named.peer
    event.client = named.client
    event.service = named.service
    let address = address(in: buffer, names)
    if !address.isNone { event.instance = names.instance(event.service, address) }
    if captured[.json].exists {
      // Use a copy, because the JSON also sets fields that mean something else in an error event.
      var whole = event
      fillInstanceJSON(&whole, in: buffer, names: names)
      (event.service, event.instance) = (whole.service, whole.instance)
    }
  }

  /// Returns the text of a capture, or nil if its group did not match.
  private static func value(_ range: ByteRange, in buffer: Span<UInt8>) -> String? {
    guard range.exists else { return nil }
    let end = min(Int(range.end), Int(range.start) + longestValue)
    let value = string(Int(range.start)..<end, in: buffer)
    // A message copied from source code still contains its `{}` placeholders.
    return value == "{}" ? "…" : value
  }

  /// Appends the captures that the texts of a match's error use, in `LoggedErrorFields` format.
  private mutating func append(
    _ match: ScannedBatch.Match, prefix: String, peer: String? = nil,
    _ found: borrowing ScannedBatch, in buffer: Span<UInt8>, to text: inout [UInt8]
  ) {
    for field in fieldUsage(of: Int(match.pattern)).written {
      guard let value = Self.value(found.ranges[Int(match.first) + field.place], in: buffer),
        field.isInText || AdviceAddress.isGRPC((field.name, value))
      else { continue }
      if field.isHost { plan.onHost?(value) }
      text += prefix.utf8
      text += field.name.utf8
      if value != peer || field.name != EventField.peer.rawValue {
        text.append(UInt8(ascii: "="))
        text += value.utf8
      }
      text.append(0x0A)
    }
  }

  /// How the error of a pattern uses its fields; it uses none if the captures are not saved.
  final class FieldUsage: Sendable {
    let isWrapper: Bool
    /// The positions of the fields that can name the error's subject.
    let about: [Int]
    /// The fields that the texts use, and the one that can name the protocol.
    let written: [(place: Int, name: String, isInText: Bool, isHost: Bool)]
    /// The positions of both; nil if the rest of the message can tell two errors apart too.
    let decisive: [Int]?

    init(of error: ErrorDefinition?, fields names: [String]) {
      isWrapper = error?.isWrapper == true
      about = names.indices.filter { names[$0] == error?.about }
      let hosts: [EventField?] =
        [.peer, .target, .ip, .address] + (error?.namesHost == true ? [.name] : [])
      written = names.enumerated().map { place, name in
        let isInText = error?.hasPlaceholder(name) == true || name == AdviceAddress.field
        return (place, name, isInText, hosts.contains(EventField(rawValue: name)))
      }.filter { $0.isInText || $0.name == AdviceAddress.protocolField }
      decisive = isWrapper ? nil : about + written.map(\.place)
    }
  }

  private mutating func fieldUsage(of pattern: Int) -> FieldUsage {
    if let known = usedFields[UInt64(pattern)] { return known }
    let (fields, error) = (
      plan.patterns.fields[pattern], plan.patterns[PatternIndex(pattern)].declaredError
    )
    let areSaved = error != nil && fields.count == Int(plan.entries[pattern].count)
    let usage = FieldUsage(of: error, fields: areSaved ? fields.map(\.name) : [])
    usedFields[UInt64(pattern)] = usage
    return usage
  }
}
