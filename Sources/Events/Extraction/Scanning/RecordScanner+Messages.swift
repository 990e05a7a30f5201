import Primitives

// Scanning of all logs except access logs: matches each message and drafts its event.
extension RecordScanner {
  mutating func scanMessages(_ batch: borrowing RecordBatch, into found: inout ScannedBatch) {
    let groups = plan.groups
    unsafe groups.withUnsafeBufferPointer { groups in
      guard let groups = groups.baseAddress else { return }
      unsafe scanMessages(batch, groups, into: &found)
    }
  }

  /// Matches every record of a batch; `groups` points to the plan's table of group numbers.
  private mutating func scanMessages(
    _ batch: borrowing RecordBatch, _ groups: UnsafePointer<UInt8>,
    into found: inout ScannedBatch
  ) {
    let buffer = batch.buffer.span
    var push: PushTemplate?
    var nextSkipped = 0
    for i in batch.records.indices {
      let stamp = batch.records[i].timestamp
      guard stamp != Record.noTimestamp else {
        scanParagraph(batch.records[i], at: i, in: buffer, into: &found)
        continue
      }
      if isWaiting {
        isWaiting = false
        found.work.append(ScannedBatch.WorkItem(.release, record: i))
      }
      trackTimestamp(stamp, at: i, into: &found)
      found.last = stamp
      trackZone(batch.records[i].zoneMinutes, at: i, into: &found)
      let message = batch.records[i].message
      let repeated =
        RecordExtent.holds(batch.records[i].ref) ? push?.read(message, in: buffer) : nil
      var pattern = push?.pattern ?? -1
      if repeated == nil {
        pattern = matcher.match(record: message, in: buffer, kind: kind)?.rawValue ?? -1
      }
      if pattern < 0, kind == .client { pattern = matchAfterColumns(batch.records[i], in: buffer) }
      if zone.minutes == nil, !epochs.isOver,
        pattern < 0 || !plan.entries[Int(pattern)].capturesEpoch,
        let likely = epochs.zone(of: batch.records[i], in: buffer)
      {
        found.work.append(ScannedBatch.WorkItem(zone: likely, evidence: 3, record: i))
      }
      add(pattern, at: i, into: &found)
      count(pattern, at: i, into: &found)
      if let repeated, let push {
        let place = found.drafts.extend()
        found.drafts[place] = found.drafts[push.draft]
        found.drafts[place].update(
          repeated, hasDigest: plan.entries[Int(pattern)].hasDigest, batch.records[i], in: buffer)
        found.work.append(ScannedBatch.WorkItem(.draft, record: i, place: place))
      } else if pattern >= 0, plan.entries[Int(pattern)].producesOutput {
        let draft = found.drafts.count
        // No overflow: there is a row for each pattern.
        let captured = unsafe CapturedFields(
          matcher.groups, groups + Int(pattern) &* CapturedFields.slotCount)
        queueMatch(
          captured, plan.entries[Int(pattern)], batch.records[i], at: i, in: buffer, into: &found)
        if usesPushTemplates, draft < found.drafts.count, found.drafts[draft].kind == .push {
          push =
            PushTemplate(
              pattern: pattern, draft: draft, message: message, target: captured.name, in: buffer)
            ?? push
        }
      }
      if nextSkipped < batch.skipped.count, batch.skipped[nextSkipped].record == i {
        countRepeats(batch.skipped[nextSkipped].count, of: pattern)
        nextSkipped += 1
      }
      if mayReportError(batch.records[i], pattern) {
        scanError(batch.records[i], pattern, at: i, in: buffer, into: &found)
      } else if batch.records[i].bytes.end > batch.records[i].message.end + 4 {
        scanContinuationLines(batch.records[i], at: i, in: buffer, into: &found)
      }
    }
  }

  /// The number of leading message bytes to search for the end of unrecognised layout columns.
  private static let longestColumns = 160

  /// Retries matching after skipping application layout columns that the framer did not recognise; returns the pattern
  /// index or -1.
  ///
  /// Such columns are bracketed, or end in a logger or number followed by ` - ` or ` : `, sometimes on a second line.
  @inline(never)
  private mutating func matchAfterColumns(_ record: Record, in buffer: Span<UInt8>) -> Int32 {
    let (start, end) = (Int(record.message.start), Int(record.bytes.end))
    var isColumn = true
    for at in stride(from: start, to: min(end - 3, start + Self.longestColumns), by: 1) {
      let byte = buffer[at]
      let beginsWord = byte > 0x20 && (at == start || buffer[at - 1] <= 0x20)
      let isMark = beginsWord && isColumn && (byte == 0x2D || byte == 0x3A)
      if isMark || byte == 0x5D && buffer[start] == 0x5B, buffer[at + 1] == 0x20 {
        var stop = ByteSearch.find(10, in: buffer, range: ByteRange(at, end)) ?? end
        if buffer[stop - 1] == 13 { stop -= 1 }
        if let found = matcher.match(record: ByteRange(at + 2, stop), in: buffer, kind: kind) {
          return found.rawValue
        }
      }
      // Any later line is part of a stack trace or of quoted text.
      if byte == 10, at > start + 1 { break }
      if beginsWord { isColumn = false }
      if byte.isDigit || byte == 0x2E || byte == 0x5D || byte == 0x29 { isColumn = true }
    }
    return -1
  }

  /// Whether a record should be searched for an error and its cause.
  @inline(__always)
  private func mayReportError(_ record: Record, _ pattern: Int32) -> Bool {
    if record.level.rawValue >= Record.Level.error.rawValue { return true }
    // In a short excerpt supplied by the user, any line may hold the cause.
    if isUserExcerpt { return true }
    // An unmatched line may report a failure as a warning or without a level.
    guard pattern >= 0 else { return record.level == .warn || record.level == .none }
    return plan.entries[Int(pattern)].declaresError
      // Libraries write to nacos.log, and a pattern for their routine lines may also take their warnings.
      || kind == .nacos && record.level == .warn && plan.entries[Int(pattern)].canReportError
      // Lines without time and level are what people paste to ask what is wrong.
      || SyntheticTime.isOrder(record.timestamp) && record.level == .none
      // Applications log failures to reach Nacos as warnings or without a level.
      || kind == .client && (record.level == .warn || record.level == .none)
  }

  /// Appends a match for a record; its captures, if needed, must be appended next.
  @inline(__always)
  private mutating func add(_ pattern: Int32, at index: Int, into found: inout ScannedBatch) {
    found.matches.append(
      ScannedBatch.Match(
        record: Int32(truncatingIfNeeded: index), pattern: pattern,
        first: Int32(truncatingIfNeeded: found.ranges.count)))
  }

  /// Searches all lines of a possible error record for a cause, and queues the error for the extractor.
  ///
  /// Not inlined, because few records are errors.
  @inline(never)
  private mutating func scanError(
    _ record: Record, _ pattern: Int32, at index: Int, in buffer: Span<UInt8>,
    into found: inout ScannedBatch
  ) {
    let place = found.matches.count - 1
    let isTrouble = pattern >= 0 && plan.entries[Int(pattern)].declaresError
    // The captures may already have been saved for the pattern's own event.
    if isTrouble, found.ranges.count == Int(found.matches[place].first) {
      capture(plan.entries[Int(pattern)], into: &found)
    }
    let lines = ByteRange(Int(record.message.start), Int(record.bytes.end))
    // A line that a pattern already explains needs no case-insensitive search.
    let isOpen = isUserExcerpt && !isTrouble && SyntheticTime.isOrder(record.timestamp)
    let isTyped = isOpen && (pattern < 0 || looksLikeError(record, pattern, in: buffer))
    var reason = matcher.reason(in: lines, of: buffer, isTyped: isTyped)
    if let candidate = reason, !applies(candidate, to: record, matching: pattern, in: buffer) {
      reason = nil
      // A pasted error is quoted even if it has no level and no word for a failure.
      if isOpen, record.level == .none, !looksLikeError(record, pattern, in: buffer) {
        found.work.append(ScannedBatch.WorkItem(.stray, record: index, place: found.ranges.count))
        found.ranges.append(record.message)
        return
      }
    }
    if let reason {
      add(reason.rawValue, at: index, into: &found)
      capture(plan.entries[Int(reason.rawValue)], into: &found)
    }
    if isTrouble || reason != nil || looksLikeError(record, pattern, in: buffer) {
      found.work.append(ScannedBatch.WorkItem(.fault, record: index, place: place))
    } else if record.level == .info {
      scanStray(record, from: Int(record.message.end), at: index, in: buffer, into: &found)
    }
  }

  /// Whether a reason holds for the program that wrote the record.
  private func applies(
    _ reason: PatternIndex, to record: Record, matching pattern: Int32 = -1, in buffer: Span<UInt8>
  ) -> Bool {
    let isExcerpt = isUserExcerpt || !kind.isServerLog && SyntheticTime.isOrder(record.timestamp)
    let source = isExcerpt ? excerptSource : kind == .client ? .application : .server
    // Servers need no evidence, and the definitions are costly to copy.
    guard source != .server, let fault = plan.patterns[reason].declaredError else { return true }
    return NacosEvidence.supports(
      fault, for: record, matching: pattern < 0 ? nil : plan.patterns[PatternIndex(Int(pattern))],
      from: source, in: buffer)
  }

  /// Queues the first line from `start` on that has a failure word, but only if the user explicitly asked about these
  /// lines.
  private mutating func scanStray(
    _ record: Record, from start: Int, at index: Int, in buffer: Span<UInt8>,
    into found: inout ScannedBatch
  ) {
    guard isUserExcerpt,
      let line = ErrorHeuristics.lines(
        from: start, in: buffer.extracting(0..<Int(record.bytes.end))
      )
      .first(where: {
        matcher.match(record: $0, in: buffer, kind: kind).map { plan.patterns[$0].isHarmless }
          != true
      })
    else { return }
    found.work.append(ScannedBatch.WorkItem(.stray, record: index, place: found.ranges.count))
    found.ranges.append(line)
    if record.timestamp == Record.noTimestamp { isWaiting = true }
  }

  /// Searches the continuation lines of a harmless record for a known error, such as a crash message from the shell,
  /// kernel or JVM.
  @inline(never)
  private mutating func scanContinuationLines(
    _ record: Record, at index: Int, in buffer: Span<UInt8>, into found: inout ScannedBatch
  ) {
    // At these levels libraries log exceptions that they have already handled.
    if kind == .client, [.debug, .trace].contains(record.level) { return }
    let lines = ByteRange(Int(record.message.end), Int(record.bytes.end))
    guard let reason = matcher.reason(in: lines, of: buffer),
      applies(reason, to: record, in: buffer),
      plan.patterns[reason].declaredError.map({ $0.severity > .notice }) == true
    else { return }
    add(reason.rawValue, at: index, into: &found)
    capture(plan.entries[Int(reason.rawValue)], into: &found)
    found.work.append(ScannedBatch.WorkItem(.fault, record: index, place: found.matches.count - 1))
  }

  /// Whether a record's level or wording indicates an error that no other event covers.
  private func looksLikeError(_ record: Record, _ pattern: Int32, in buffer: Span<UInt8>) -> Bool {
    if pattern >= 0, !plan.entries[Int(pattern)].canReportError { return false }
    if record.level.rawValue >= Record.Level.error.rawValue { return true }
    // Ignore application warnings unrelated to Nacos, unless the user asked about these lines.
    if pattern < 0, kind == .client, !isUserExcerpt,
      ByteSearch.find("nacos", in: buffer, range: record.bytes) == nil
    {
      return false
    }
    guard record.level == .warn || record.level == .none else { return false }
    var text = (Int(record.message.start)..<Int(record.bytes.end)).map { buffer[$0] }
    // Dubbo ends each warning with an "error code".
    if let footer = ByteSearch.find(", dubbo version: ", in: text.span) {
      text.removeSubrange(footer..<(text[footer...].firstIndex(of: 10) ?? text.count))
    }
    return ErrorHeuristics.reportsFailure(text[...])
  }

  /// Matches each line of a paragraph that has no timestamp, such as a startup banner.
  ///
  /// If the first line has a time of day, its columns are skipped. Its date is unknown, so it produces an event only
  /// for a critical reason.
  private mutating func scanParagraph(
    _ record: Record, at index: Int, in buffer: Span<UInt8>, into found: inout ScannedBatch
  ) {
    var start = Int(record.message.start)
    let end = Int(record.bytes.end)
    let isTimed = record.message.start > record.bytes.start
    let first = found.matches.count
    // The record is counted under the last pattern with an event, or else the first pattern.
    var best: PatternIndex?
    var hasEvent = false
    // Spring logs only a time of day if startup fails before logging is set up. So do logback's status lines, which are
    // not failures.
    let isStatus =
      isTimed && ByteSearch.hasPrefix(" |-", in: buffer, from: Int(record.bytes.start) + 12)
    if !isStatus, let reason = matcher.reason(in: ByteRange(start, end), of: buffer),
      applies(reason, to: record, in: buffer),
      !isTimed || plan.patterns[reason].declaredError?.severity == .critical
    {
      add(reason.rawValue, at: index, into: &found)
      capture(plan.entries[Int(reason.rawValue)], into: &found)
      hasEvent = true
    }
    let hasReason = hasEvent
    while start < end {
      let next = ByteSearch.find(10, in: buffer.extracting(0..<end), from: start) ?? end
      var stop = next
      if stop > start, buffer[stop - 1] == 13 { stop -= 1 }
      let line = ByteRange(start, stop)
      start = next + 1
      guard !line.isEmpty else { continue }
      guard let pattern = matcher.match(record: line, in: buffer, kind: kind) else { continue }
      add(pattern.rawValue, at: index, into: &found)
      let entry = plan.entries[Int(pattern.rawValue)]
      if best == nil || entry.kind != .none { best = pattern }
      guard entry.kind != .none || entry.declaresError, !isTimed else { continue }
      hasEvent = true
      capture(entry, into: &found)
    }
    count(best?.rawValue ?? -1, at: index, into: &found)
    if !isTimed, !hasReason {
      scanStray(record, from: Int(record.message.start), at: index, in: buffer, into: &found)
    }
    guard hasEvent else { return }
    isWaiting = true
    found.work.append(ScannedBatch.WorkItem(.paragraph, record: index, place: first))
  }

  /// Saves the last match's captures for the extractor, one range for each group that fills an event field.
  private mutating func capture(
    _ entry: ExtractionPlan.PatternExtractionSettings, into found: inout ScannedBatch
  ) {
    for i in Int(entry.first)..<Int(entry.first &+ entry.count) {
      found.ranges.append(matcher.group(Int(plan.steps[i].group)))
    }
  }

  /// Queues a match for the extractor, as a partly built event if possible or else as raw captures, and records any
  /// time zone evidence.
  private mutating func queueMatch(
    _ captured: CapturedFields, _ entry: ExtractionPlan.PatternExtractionSettings, _ record: Record,
    at index: Int,
    in buffer: Span<UInt8>,
    into found: inout ScannedBatch
  ) {
    if entry.capturesEpoch { watchZone(captured, record, at: index, in: buffer, into: &found) }
    guard entry.kind != .none else { return }
    if entry.isSimple {
      let place = found.drafts.extend()
      if found.drafts[place].fill(captured, entry, record, in: buffer) {
        found.work.append(ScannedBatch.WorkItem(.draft, record: index, place: place))
        return
      }
      found.drafts.removeLast()
    } else if entry.kind == .requestChecked {
      permissions.recordRequest(record, in: buffer)
      return
    } else if entry.kind == .changeChecked, !permissions.belongsToUpdate(record) {
      return
    }
    capture(entry, into: &found)
    let match = found.matches.count &- 1
    found.work.append(ScannedBatch.WorkItem(.match, record: index, place: match))
  }

  private mutating func watchZone(
    _ captured: CapturedFields, _ record: Record, at index: Int, in buffer: Span<UInt8>,
    into found: inout ScannedBatch
  ) {
    let isWeak = !captured[.madeAt].exists
    guard record.timestamp != Record.noTimestamp,
      let epoch = captured.number(isWeak ? .knownSince : .madeAt, in: buffer),
      zone.infer(stamp: record.timestamp, epoch: epoch, isWeak: isWeak)
    else { return }
    found.work.append(ScannedBatch.WorkItem(zone: zone.minutes ?? 0, evidence: 2, record: index))
  }
}

// Scanning of access logs: parses each line and classifies its request.
extension RecordScanner {
  mutating func scanRequests(_ batch: borrowing RecordBatch, into found: inout ScannedBatch) {
    let buffer = batch.buffer.span
    var line = AccessLogLine()
    for i in batch.records.indices {
      trackTimestamp(batch.records[i].timestamp, at: i, into: &found)
      let place = found.requests.extend()
      var pattern: Int32 = -1
      if batch.records[i].timestamp != Record.noTimestamp,
        let head = line.parse(
          buffer, message: batch.records[i].message, hostCount: batch.records[i].hostCount,
          heads: &heads)
      {
        pattern = read(&line, head, &found.requests[place], in: buffer)
        trackZone(batch.records[i].zoneMinutes, at: i, into: &found)
        if found.requests[place].classification.kind == .listRead, line.status == 200,
          !found.requests[place].isForwarded,
          pollers.picks(line.subscriber(buffer), at: batch.records[i].timestamp, in: buffer)
        {
          found.requests[place].classification.kind = .listPolled
        }
      } else {
        found.requests[place] = ScannedBatch.Request()
      }
      count(pattern, at: i, into: &found)
      if found.requests[place].producesOutput {
        found.work.append(ScannedBatch.WorkItem(.request, record: i, place: place))
      } else {
        found.requests.removeLast()
      }
    }
  }

  /// Finishes parsing an access line after its status and overwrites the reused `request`; returns the pattern index or
  /// -1.
  @inline(__always)
  private mutating func read(
    _ line: inout AccessLogLine, _ head: Int, _ request: inout ScannedBatch.Request,
    in buffer: Span<UInt8>
  ) -> Int32 {
    request.beatHash = 0
    request.instance = .none
    request.isForwarded = false
    request.isNewAgent = false
    if RecordScanner.mayBeBeat(line.method, in: buffer) {
      request.beatHash = HeartbeatCache.hash(line.method, line.query, in: buffer) ?? 0
    }
    var pattern: Int32
    if heads.isClassified(head) {
      pattern = requests[head].pattern
      request.classification = requests[head].what
    } else {
      pattern = classify(line, head, &request, in: buffer)
    }
    let tail = line.parseRest(buffer, tails: &tails)
    switch tails.tag(tail) {
    case RecordScanner.fromServer: request.isForwarded = true
    case RecordScanner.fromOther: break
    default: pattern = readAgent(&request, line, pattern: pattern, tail: tail, in: buffer)
    }
    if pattern < 0 { request.beatHash = 0 }
    // A 3.x client also probes the paths of older servers, which answer 404.
    if request.classification.version == 3, line.status != 404 { unit.markAsV3() }
    if line.status == 200 { unit.observe(line.duration, request.classification.kind) }
    request.query = line.query
    request.status = line.status
    request.bytes = line.bytes
    request.durationMs = RecordScanner.durationMs(
      line.duration, isMicroseconds: unit.isMicroseconds)
    return pattern
  }

  /// Classifies a request whose method and path are not cached, and returns its pattern index or -1.
  ///
  /// Not inlined, because a log has few distinct requests.
  @inline(never)
  private mutating func classify(
    _ line: AccessLogLine, _ head: Int, _ request: inout ScannedBatch.Request,
    in buffer: Span<UInt8>
  ) -> Int32 {
    request.classification = RequestClassification(kind: .none, version: 0, flags: [], b: 0)
    guard line.path.exists, line.method.exists else {
      return plan.patterns.request(method: .none, path: .none, in: buffer)?.0.rawValue ?? -1
    }
    guard
      let (index, tail) = plan.patterns.request(method: line.method, path: line.path, in: buffer)
    else { return -1 }
    let entry = plan.entries[Int(index.rawValue)]
    let version = RequestPatternTable.version(at: Int(tail.start), end: Int(tail.end), buffer)
    var flags: EventFlags = version == 2 ? .v2 : version == 3 ? .v3 : []
    if version == 3, ByteSearch.hasPrefix("/v3/console/", in: buffer, from: Int(tail.start)) {
      flags.insert(.console)
    }
    request.classification = RequestClassification(
      kind: entry.kind, version: version, flags: flags, b: Int32(clamping: entry.b))
    if head >= 0 {
      requests[head] = CachedRequest(pattern: index.rawValue, what: request.classification)
      heads.markClassified(head)
    }
    return index.rawValue
  }

  /// Converts a logged request duration to ms, rounding up so that it bounds the request's start.
  static func durationMs(_ duration: Int64, isMicroseconds: Bool) -> UInt32 {
    let duration = max(0, duration)
    return UInt32(clamping: isMicroseconds ? (duration &+ 999) / 1000 : duration)
  }

  /// Marks a request as forwarded if its user agent is a Nacos server, and flags an agent not seen recently.
  ///
  /// Not inlined, because the result is cached for nearly every line.
  /// - Returns: `pattern`, or that of `/`, which gives no event, if the request is a read by a `nacos://` source.
  @inline(never)
  private mutating func readAgent(
    _ request: inout ScannedBatch.Request, _ line: AccessLogLine, pattern: Int32, tail: Int,
    in buffer: Span<UInt8>
  ) -> Int32 {
    if line.isFromNacoscope(buffer) {
      // Anybody can send this user agent, so it must not hide a write.
      guard [.catalogRead, .listRead].contains(request.classification.kind) else { return pattern }
      request.classification.kind = .none
      let root = ByteRange(Int(line.path.start), Int(line.path.start) + 1)
      return plan.patterns.request(method: line.method, path: root, in: buffer)?.0.rawValue
        ?? pattern
    }
    guard RecordScanner.isFromServer(line.agent, in: buffer) else {
      tails.setTag(tail, RecordScanner.fromOther)
      return pattern
    }
    request.isForwarded = true
    request.isNewAgent = agents.isNew(RecordScanner.key(line.agent, line.sender, in: buffer))
    if request.isNewAgent,
      RecordScanner.version(line.agent, in: buffer)?.has(.microseconds) == true
    {
      unit.markAsV3()
    }
    // Without a Request-Source the cached suffix does not identify the sender.
    if line.requestSource.exists { tails.setTag(tail, RecordScanner.fromServer) }
    return pattern
  }

  /// Whether the method could be a heartbeat's: `PUT` (v1, v2) or `POST` (v3).
  private static func mayBeBeat(_ method: ByteRange, in buffer: Span<UInt8>) -> Bool {
    method.count >= 3 && buffer[Int(method.start)] == UInt8(ascii: "P")
  }

  /// Whether a user agent contains `Nacos-Server`; until 1.4.1 it could follow the client's agent.
  ///
  /// Static, like its neighbours, because calling a borrowing method from a mutating one copies the whole value (Swift
  /// 6.3; 3 % of a run's instructions).
  static func isFromServer(_ agent: ByteRange, in buffer: Span<UInt8>) -> Bool {
    guard agent.count >= 13 else { return false }
    // Search for the rare capital S instead of calling `memmem`, which has a setup cost on every call.
    return unsafe buffer.withUnsafeBytes { raw in
      guard let base = raw.baseAddress else { return false }
      let end = Int(agent.end)
      if unsafe ByteSearch.has("Nacos-Server", in: base, at: Int(agent.start), to: end) {
        return true
      }
      var at = unsafe ByteSearch.near(
        UInt8(ascii: "S"), in: base, from: Int(agent.start) &+ 6, to: end)
      while at < end {
        if unsafe ByteSearch.has("Nacos-Server", in: base, at: at &- 6, to: end) { return true }
        at = unsafe ByteSearch.near(UInt8(ascii: "S"), in: base, from: at &+ 1, to: end)
      }
      return false
    }
  }

  /// Parses the Nacos version in a server's user agent.
  static func version(_ agent: ByteRange, in buffer: Span<UInt8>) -> ServerVersion? {
    versionRange(agent, in: buffer).flatMap {
      ServerVersion(buffer.extracting(Int($0.start)..<Int($0.end)))
    }
  }

  /// Returns the range of the version in a server's user agent, such as `2.3.2-OEM` in `Nacos-Server:v2.3.2-OEM`.
  static func versionRange(_ agent: ByteRange, in buffer: Span<UInt8>) -> ByteRange? {
    let head: StaticString = "Nacos-Server:"
    guard agent.exists,
      let at = ByteSearch.find(
        head, in: buffer.extracting(0..<Int(agent.end)), from: Int(agent.start))
    else { return nil }
    var start = at + head.utf8CodeUnitCount
    if start < Int(agent.end), buffer[start] == UInt8(ascii: "v") { start += 1 }
    var end = start
    while end < Int(agent.end), buffer[end] != UInt8(ascii: ","), buffer[end] != 32 { end += 1 }
    return end > start ? ByteRange(start, end) : nil
  }

  /// Hashes a user agent together with the sender's address.
  static func key(_ agent: ByteRange, _ who: ByteRange, in buffer: Span<UInt8>) -> UInt64 {
    // A Request-Source directly follows the agent, so hash both at once.
    who.start > agent.end
      ? Interner.hash(buffer.extracting(Int(agent.start)..<Int(who.end)))
      : Interner.hash(buffer.extracting(Int(agent.start)..<Int(agent.end)))
        ^ Interner.hash(buffer.extracting(Int(who.start)..<Int(who.end))) &* 31
  }
}

/// The cached pattern and classification for one request method and path.
struct CachedRequest: BitwiseCopyable, Sendable {
  var pattern: Int32 = -1
  var what = RequestClassification(kind: .none, version: 0, flags: [], b: 0)
}

extension AccessLogLine {
  /// The address of the forwarding node: the Request-Source header, or else the remote address.
  var sender: ByteRange { requestSource.exists ? requestSource : remote }

  /// The address to which a client that asks for a list wants its pushes; from a container it is not that of the request.
  func subscriber(_ buffer: Span<UInt8>) -> ByteRange {
    let key: StaticString = "clientIP="
    guard query.exists, let found = ByteSearch.find(key, in: buffer, range: query) else {
      return sender
    }
    let rest = ByteRange(found + key.utf8CodeUnitCount, Int(query.end))
    let end = ByteSearch.find(UInt8(ascii: "&"), in: buffer, range: rest) ?? Int(rest.end)
    return end > Int(rest.start) ? ByteRange(Int(rest.start), end) : sender
  }

  func isFromNacoscope(_ buffer: Span<UInt8>) -> Bool {
    agent.exists && ByteSearch.hasPrefix("nacoscope", in: buffer, from: Int(agent.start))
  }
}
