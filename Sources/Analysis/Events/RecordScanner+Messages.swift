// All other logs: the pattern of each message, and the event that comes of it.
extension RecordScanner {
  mutating func scanMessages(_ batch: borrowing RecordBatch, into found: inout ScannedBatch) {
    let groups = plan.groups
    unsafe groups.withUnsafeBufferPointer { groups in
      guard let groups = groups.baseAddress else { return }
      unsafe scanMessages(batch, groups, into: &found)
    }
  }

  /// `groups` are the plan's.
  private mutating func scanMessages(
    _ batch: borrowing RecordBatch, _ groups: UnsafePointer<UInt8>,
    into found: inout ScannedBatch
  ) {
    let buffer = batch.buffer.span
    for i in batch.records.indices {
      let stamp = batch.records[i].stamp
      guard stamp != Record.noStamp else {
        scanParagraph(batch.records[i], at: i, in: buffer, into: &found)
        continue
      }
      if isWaiting {
        isWaiting = false
        found.work.append(ScannedBatch.Work(.release, record: i))
      }
      sign(stamp, at: i, into: &found)
      found.last = stamp
      noteZone(batch.records[i].zoneMinutes, at: i, into: &found)
      let message = batch.records[i].message
      var pattern = matcher.match(record: message, in: buffer, kind: kind)?.rawValue ?? -1
      if pattern < 0, kind == .client { pattern = matchBehindColumns(batch.records[i], in: buffer) }
      if zone.minutes == nil, !epochs.isOver,
        pattern < 0 || !plan.entries[Int(pattern)].tellsZone,
        let likely = epochs.zone(of: batch.records[i], in: buffer)
      {
        found.work.append(ScannedBatch.Work(zone: likely, evidence: 3, record: i))
      }
      add(pattern, at: i, into: &found)
      count(pattern, at: i, into: &found)
      if pattern >= 0, plan.entries[Int(pattern)].isOfUse {
        // No overflow: there is a row for each pattern.
        let captured = unsafe Captured(matcher.groups, groups + Int(pattern) &* Captured.places)
        use(captured, plan.entries[Int(pattern)], batch.records[i], at: i, in: buffer, into: &found)
      }
      if mayTellFault(batch.records[i], pattern) {
        scanFault(batch.records[i], pattern, at: i, in: buffer, into: &found)
      } else if batch.records[i].bytes.end > batch.records[i].message.end + 4 {
        scanBehind(batch.records[i], at: i, in: buffer, into: &found)
      }
    }
  }

  /// Columns that are taken for a part of the message end within so many bytes.
  private static let longestColumns = 160

  /// The pattern of a message behind columns of an application that the reader of records does not know; -1 for none.
  ///
  /// Whatever they are, they stand in brackets, or end with a logger or a number and then ` - ` or ` : `, in some layouts on a second line.
  @inline(never)
  private mutating func matchBehindColumns(_ record: Record, in buffer: Span<UInt8>) -> Int32 {
    let (start, end) = (Int(record.message.start), Int(record.bytes.end))
    var isColumn = true
    for at in stride(from: start, to: min(end - 3, start + Self.longestColumns), by: 1) {
      let byte = buffer[at]
      let beginsWord = byte > 0x20 && (at == start || buffer[at - 1] <= 0x20)
      let isMark = beginsWord && isColumn && (byte == 0x2D || byte == 0x3A)
      if isMark || byte == 0x5D && buffer[start] == 0x5B, buffer[at + 1] == 0x20 {
        var stop = Scan.find(10, in: buffer, range: ByteRange(at, end)) ?? end
        if buffer[stop - 1] == 13 { stop -= 1 }
        if let found = matcher.match(record: ByteRange(at + 2, stop), in: buffer, kind: kind) {
          return found.rawValue
        }
      }
      // Any other line of a record is of its stack trace, or of what it quotes.
      if byte == 10, at > start + 1 { break }
      if beginsWord { isColumn = false }
      if byte.isDigit || byte == 0x2E || byte == 0x5D || byte == 0x29 { isColumn = true }
    }
    return -1
  }

  /// Whether a record is looked through for what went wrong.
  @inline(__always)
  private func mayTellFault(_ record: Record, _ pattern: Int32) -> Bool {
    if record.level.rawValue >= Record.Level.error.rawValue { return true }
    // Whoever brings a few lines may have the reason in any of them.
    if isAsked { return true }
    // What nobody knows may be a warning, or say without a level that something failed.
    guard pattern >= 0 else { return record.level == .warn || record.level == .none }
    return plan.entries[Int(pattern)].isTrouble
      // Libraries write to nacos.log, and a pattern for their routine lines may also take their warnings.
      || kind == .nacos && record.level == .warn && plan.entries[Int(pattern)].isFaultAsError
      // Lines without time and level are what people paste to ask what is wrong.
      || Undated.isOrder(record.stamp) && record.level == .none
      // Applications warn of what keeps them from Nacos, or answer so without a level.
      || kind == .client && (record.level == .warn || record.level == .none)
  }

  /// Notes the pattern of a record; what it captures is to follow.
  @inline(__always)
  private mutating func add(_ pattern: Int32, at index: Int, into found: inout ScannedBatch) {
    found.matches.append(
      ScannedBatch.Match(
        record: Int32(truncatingIfNeeded: index), pattern: pattern,
        first: Int32(truncatingIfNeeded: found.ranges.count)))
  }

  /// Notes a record that tells of a fault, with the reason that any of its lines gives.
  ///
  /// Not inlined: few records are such.
  @inline(never)
  private mutating func scanFault(
    _ record: Record, _ pattern: Int32, at index: Int, in buffer: Span<UInt8>,
    into found: inout ScannedBatch
  ) {
    let place = found.matches.count - 1
    let isTrouble = pattern >= 0 && plan.entries[Int(pattern)].isTrouble
    // What it captured may stand there for its own event.
    if isTrouble, found.ranges.count == Int(found.matches[place].first) {
      capture(plan.entries[Int(pattern)], into: &found)
    }
    let lines = ByteRange(Int(record.message.start), Int(record.bytes.end))
    // A line that a pattern explains to the letter needs no looser reading.
    let isOpen = isAsked && !isTrouble && Undated.isOrder(record.stamp)
    let isTyped = isOpen && (pattern < 0 || mayBeFault(record, pattern, in: buffer))
    var reason = matcher.reason(in: lines, of: buffer, isTyped: isTyped)
    if let candidate = reason, !applies(candidate, to: record, matching: pattern, in: buffer) {
      reason = nil
      // A pasted error is quoted even if it has no level and no word for a failure.
      if isOpen, record.level == .none, !mayBeFault(record, pattern, in: buffer) {
        found.work.append(ScannedBatch.Work(.stray, record: index, place: found.ranges.count))
        found.ranges.append(record.message)
        return
      }
    }
    if let reason {
      add(reason.rawValue, at: index, into: &found)
      capture(plan.entries[Int(reason.rawValue)], into: &found)
    }
    if isTrouble || reason != nil || mayBeFault(record, pattern, in: buffer) {
      found.work.append(ScannedBatch.Work(.fault, record: index, place: place))
    } else if record.level == .info {
      scanStray(record, from: Int(record.message.end), at: index, in: buffer, into: &found)
    }
  }

  /// Whether a reason holds for the program that wrote the record.
  private func applies(
    _ reason: PatternIndex, to record: Record, matching pattern: Int32 = -1, in buffer: Span<UInt8>
  ) -> Bool {
    guard let fault = plan.patterns[reason].trouble else { return true }
    let isExcerpt = isAsked || !kind.isOfServer && Undated.isOrder(record.stamp)
    return NacosEvidence.supports(
      fault, for: record, matching: pattern < 0 ? nil : plan.patterns[PatternIndex(Int(pattern))],
      from: isExcerpt ? .excerpt : kind == .client ? .application : .server, in: buffer)
  }

  /// Notes the first line from `start` on that says that something failed, if somebody asks about these very lines.
  private mutating func scanStray(
    _ record: Record, from start: Int, at index: Int, in buffer: Span<UInt8>,
    into found: inout ScannedBatch
  ) {
    guard isAsked,
      let line = FailureText.lines(from: start, in: buffer.extracting(0..<Int(record.bytes.end)))
        .first(where: {
          matcher.match(record: $0, in: buffer, kind: kind).map { plan.patterns[$0].isHarmless }
            != true
        })
    else { return }
    found.work.append(ScannedBatch.Work(.stray, record: index, place: found.ranges.count))
    found.ranges.append(line)
    if record.stamp == Record.noStamp { isWaiting = true }
  }

  /// Notes what the lines behind a harmless record tell: a shell, the kernel or the JVM says there why the program ended.
  @inline(never)
  private mutating func scanBehind(
    _ record: Record, at index: Int, in buffer: Span<UInt8>, into found: inout ScannedBatch
  ) {
    // A library shows at these levels what it has tried and dealt with.
    if kind == .client, [.debug, .trace].contains(record.level) { return }
    let lines = ByteRange(Int(record.message.end), Int(record.bytes.end))
    guard let reason = matcher.reason(in: lines, of: buffer),
      applies(reason, to: record, in: buffer),
      plan.patterns[reason].trouble.map({ $0.severity > .notice }) == true
    else { return }
    add(reason.rawValue, at: index, into: &found)
    capture(plan.entries[Int(reason.rawValue)], into: &found)
    found.work.append(ScannedBatch.Work(.fault, record: index, place: found.matches.count - 1))
  }

  /// Whether a record is an error that no pattern explains, or says so in its words.
  private func mayBeFault(_ record: Record, _ pattern: Int32, in buffer: Span<UInt8>) -> Bool {
    if pattern >= 0, !plan.entries[Int(pattern)].isFaultAsError { return false }
    if record.level.rawValue >= Record.Level.error.rawValue { return true }
    // What an application warns of in its own work is no business of ours, unless somebody asks.
    if pattern < 0, kind == .client, !isAsked,
      Scan.find("nacos", in: buffer, range: record.bytes) == nil
    {
      return false
    }
    guard record.level == .warn || record.level == .none else { return false }
    var text = (Int(record.message.start)..<Int(record.bytes.end)).map { buffer[$0] }
    // Dubbo ends each warning with an "error code".
    if let footer = Scan.find(", dubbo version: ", in: text.span) {
      text.removeSubrange(footer..<(text[footer...].firstIndex(of: 10) ?? text.count))
    }
    return FailureText.tellsFailure(text[...])
  }

  /// A paragraph without a stamp (a start banner): each line may be a pattern, the first one behind its columns when it has
  /// a time of day.
  ///
  /// With a time of day alone nobody knows on which day that was: such a record becomes no event, unless it gives a grave reason.
  private mutating func scanParagraph(
    _ record: Record, at index: Int, in buffer: Span<UInt8>, into found: inout ScannedBatch
  ) {
    var start = Int(record.message.start)
    let end = Int(record.bytes.end)
    let isTimed = record.message.start > record.bytes.start
    let first = found.matches.count
    // What it counts as: the last pattern with an event, else the first one.
    var best: PatternIndex?
    var hasEvent = false
    // Spring writes only the time while a start fails before logging is set up; what logback says of itself is no such failure.
    let isStatus = isTimed && Scan.hasPrefix(" |-", in: buffer, from: Int(record.bytes.start) + 12)
    if !isStatus, let reason = matcher.reason(in: ByteRange(start, end), of: buffer),
      applies(reason, to: record, in: buffer),
      !isTimed || plan.patterns[reason].trouble?.severity == .critical
    {
      add(reason.rawValue, at: index, into: &found)
      capture(plan.entries[Int(reason.rawValue)], into: &found)
      hasEvent = true
    }
    let hasReason = hasEvent
    while start < end {
      let next = Scan.find(10, in: buffer.extracting(0..<end), from: start) ?? end
      var stop = next
      if stop > start, buffer[stop - 1] == 13 { stop -= 1 }
      let line = ByteRange(start, stop)
      start = next + 1
      guard !line.isEmpty else { continue }
      guard let pattern = matcher.match(record: line, in: buffer, kind: kind) else { continue }
      add(pattern.rawValue, at: index, into: &found)
      let entry = plan.entries[Int(pattern.rawValue)]
      if best == nil || entry.kind != .none { best = pattern }
      guard entry.kind != .none || entry.isTrouble, !isTimed else { continue }
      hasEvent = true
      capture(entry, into: &found)
    }
    count(best?.rawValue ?? -1, at: index, into: &found)
    if !isTimed, !hasReason {
      scanStray(record, from: Int(record.message.start), at: index, in: buffer, into: &found)
    }
    guard hasEvent else { return }
    isWaiting = true
    found.work.append(ScannedBatch.Work(.paragraph, record: index, place: first))
  }

  /// Leaves what a match captured for the steps of its pattern's plan.
  private mutating func capture(_ entry: ExtractionPlan.Entry, into found: inout ScannedBatch) {
    for i in Int(entry.first)..<Int(entry.first &+ entry.count) {
      found.ranges.append(matcher.group(Int(plan.steps[i].group)))
    }
  }

  /// Drafts the event of a match, or leaves what it captured to who makes it; and notes what it tells of the zone.
  private mutating func use(
    _ captured: Captured, _ entry: ExtractionPlan.Entry, _ record: Record, at index: Int,
    in buffer: Span<UInt8>,
    into found: inout ScannedBatch
  ) {
    if entry.tellsZone { watchZone(captured, record, at: index, in: buffer, into: &found) }
    guard entry.kind != .none else { return }
    if entry.isSimple {
      let place = found.drafts.extend()
      if found.drafts[place].take(captured, entry, record, in: buffer) {
        found.work.append(ScannedBatch.Work(.draft, record: index, place: place))
        return
      }
      found.drafts.removeLast()
    } else if entry.kind == .requestChecked {
      permissions.ask(record, in: buffer)
      return
    } else if entry.kind == .changeChecked, !permissions.isOfChange(record) {
      return
    }
    capture(entry, into: &found)
    let match = found.matches.count &- 1
    found.work.append(ScannedBatch.Work(.match, record: index, place: match))
  }

  private mutating func watchZone(
    _ captured: Captured, _ record: Record, at index: Int, in buffer: Span<UInt8>,
    into found: inout ScannedBatch
  ) {
    let isWeak = !captured.madeAt.exists
    guard record.stamp != Record.noStamp,
      let epoch = captured.number(isWeak ? .knownSince : .madeAt, in: buffer),
      zone.compared(stamp: record.stamp, epoch: epoch, isWeak: isWeak)
    else { return }
    found.work.append(ScannedBatch.Work(zone: zone.minutes ?? 0, evidence: 2, record: index))
  }
}

// Access logs: lines taken apart, and what their requests are.
extension RecordScanner {
  mutating func scanRequests(_ batch: borrowing RecordBatch, into found: inout ScannedBatch) {
    let buffer = batch.buffer.span
    var line = AccessLine()
    for i in batch.records.indices {
      sign(batch.records[i].stamp, at: i, into: &found)
      let place = found.requests.extend()
      var pattern: Int32 = -1
      if batch.records[i].stamp != Record.noStamp,
        let head = line.parse(
          buffer, message: batch.records[i].message, hostCount: batch.records[i].hostCount,
          heads: &heads)
      {
        pattern = read(&line, head, &found.requests[place], in: buffer)
        noteZone(batch.records[i].zoneMinutes, at: i, into: &found)
      } else {
        found.requests[place] = ScannedBatch.Request()
      }
      count(pattern, at: i, into: &found)
      if found.requests[place].isOfUse {
        found.work.append(ScannedBatch.Work(.request, record: i, place: place))
      } else {
        found.requests.removeLast()
      }
    }
  }

  /// Takes a line that was parsed up to its status for a request, in place: what stood there is of an earlier batch; the pattern
  /// of the request, -1 when it has none.
  @inline(__always)
  private mutating func read(
    _ line: inout AccessLine, _ head: Int, _ request: inout ScannedBatch.Request,
    in buffer: Span<UInt8>
  ) -> Int32 {
    request.beatHash = 0
    request.instance = .none
    request.isForwarded = false
    request.isNewAgent = false
    if RecordScanner.mayBeBeat(line.method, in: buffer) {
      request.beatHash = BeatMemo.hash(line.method, line.query, in: buffer) ?? 0
    }
    let pattern: Int32
    if heads.isNoted(head) {
      pattern = requests[head].pattern
      request.what = requests[head].what
    } else {
      pattern = learn(line, head, &request, in: buffer)
    }
    let tail = line.parseRest(buffer, tails: &tails)
    switch tails.note(tail) {
    case RecordScanner.fromServer: request.isForwarded = true
    case RecordScanner.fromOther: break
    default: readAgent(&request, line, tail: tail, in: buffer)
    }
    if pattern < 0 { request.beatHash = 0 }
    // A 3.x client also probes the paths of older servers, which answer 404.
    if request.what.version == 3, line.status != 404 { unit.isOfV3() }
    if line.status == 200 { unit.note(line.duration, request.what.kind) }
    request.query = line.query
    request.status = line.status
    request.bytes = line.bytes
    request.took = RecordScanner.took(line.duration, isMicroseconds: unit.isMicroseconds)
    return pattern
  }

  /// The pattern of a request of a kind not seen lately, and what it says; -1 when it has none.
  ///
  /// Not inlined: a log holds few kinds of requests.
  @inline(never)
  private mutating func learn(
    _ line: AccessLine, _ head: Int, _ request: inout ScannedBatch.Request,
    in buffer: Span<UInt8>
  ) -> Int32 {
    request.what = RequestMeaning(kind: .none, version: 0, flags: [], b: 0)
    guard line.path.exists, line.method.exists else {
      return plan.patterns.request(method: .none, path: .none, in: buffer)?.0.rawValue ?? -1
    }
    guard
      let (index, tail) = plan.patterns.request(method: line.method, path: line.path, in: buffer)
    else { return -1 }
    let entry = plan.entries[Int(index.rawValue)]
    let version = RequestTable.version(at: Int(tail.start), end: Int(tail.end), buffer)
    var flags: EventFlags = version == 2 ? .v2 : version == 3 ? .v3 : []
    if version == 3, Scan.hasPrefix("/v3/console/", in: buffer, from: Int(tail.start)) {
      flags.insert(.console)
    }
    request.what = RequestMeaning(
      kind: entry.kind, version: version, flags: flags, b: Int32(clamping: entry.b))
    if head >= 0 {
      requests[head] = KnownRequest(pattern: index.rawValue, what: request.what)
      heads.note(head)
    }
    return index.rawValue
  }

  /// How long the request took, in ms, rounded up: it may have begun that long before its end.
  static func took(_ duration: Int64, isMicroseconds: Bool) -> UInt32 {
    let duration = max(0, duration)
    return UInt32(clamping: isMicroseconds ? (duration &+ 999) / 1000 : duration)
  }

  /// Whether a server sent the request, and one that was not told lately.
  ///
  /// Not inlined: nearly every line has a tail of which it is noted.
  @inline(never)
  private mutating func readAgent(
    _ request: inout ScannedBatch.Request, _ line: AccessLine, tail: Int,
    in buffer: Span<UInt8>
  ) {
    guard RecordScanner.isFromServer(line.agent, in: buffer) else {
      tails.setNote(tail, RecordScanner.fromOther)
      return
    }
    request.isForwarded = true
    request.isNewAgent = agents.isNew(RecordScanner.key(line.agent, line.sender, in: buffer))
    if request.isNewAgent,
      RecordScanner.version(line.agent, in: buffer)?.has(.microseconds) == true
    {
      unit.isOfV3()
    }
    // Without a source the sender is in no tail.
    if line.requestSource.exists { tails.setNote(tail, RecordScanner.fromServer) }
  }

  /// Heartbeats are sent by `PUT` (v1, v2) and `POST` (v3).
  private static func mayBeBeat(_ method: ByteRange, in buffer: Span<UInt8>) -> Bool {
    method.count >= 3 && buffer[Int(method.start)] == UInt8(ascii: "P")
  }

  /// Whether the agent names a Nacos server (`contains`: until 1.4.1 both agents could stand there).
  ///
  /// Static like others here: a borrowing method called from a mutating one copies the whole value (Swift 6.3; 3 % of the
  /// instructions of a whole analysis).
  static func isFromServer(_ agent: ByteRange, in buffer: Span<UInt8>) -> Bool {
    guard agent.count >= 13 else { return false }
    // `memmem` prepares itself anew at each call; nearly no agent has a capital S at all.
    return unsafe buffer.withUnsafeBytes { raw in
      guard let base = raw.baseAddress else { return false }
      let end = Int(agent.end)
      if unsafe Scan.has("Nacos-Server", in: base, at: Int(agent.start), to: end) { return true }
      var at = unsafe Scan.near(UInt8(ascii: "S"), in: base, from: Int(agent.start) &+ 6, to: end)
      while at < end {
        if unsafe Scan.has("Nacos-Server", in: base, at: at &- 6, to: end) { return true }
        at = unsafe Scan.near(UInt8(ascii: "S"), in: base, from: at &+ 1, to: end)
      }
      return false
    }
  }

  /// The version that the agent of a server names.
  static func version(_ agent: ByteRange, in buffer: Span<UInt8>) -> ServerVersion? {
    written(agent, in: buffer).flatMap {
      ServerVersion(buffer.extracting(Int($0.start)..<Int($0.end)))
    }
  }

  /// Where an agent names the version of a server: `2.3.2-OEM` of `…Nacos-Server:v2.3.2-OEM`.
  static func written(_ agent: ByteRange, in buffer: Span<UInt8>) -> ByteRange? {
    let head: StaticString = "Nacos-Server:"
    guard agent.exists,
      let at = Scan.find(head, in: buffer.extracting(0..<Int(agent.end)), from: Int(agent.start))
    else { return nil }
    var start = at + head.utf8CodeUnitCount
    if start < Int(agent.end), buffer[start] == UInt8(ascii: "v") { start += 1 }
    var end = start
    while end < Int(agent.end), buffer[end] != UInt8(ascii: ","), buffer[end] != 32 { end += 1 }
    return end > start ? ByteRange(start, end) : nil
  }

  /// A hash of an agent and who sent it.
  static func key(_ agent: ByteRange, _ who: ByteRange, in buffer: Span<UInt8>) -> UInt64 {
    // A source stands behind its agent: both are hashed at once.
    who.start > agent.end
      ? Interner.hash(buffer.extracting(Int(agent.start)..<Int(who.end)))
      : Interner.hash(buffer.extracting(Int(agent.start)..<Int(agent.end)))
        ^ Interner.hash(buffer.extracting(Int(who.start)..<Int(who.end))) &* 31
  }
}

/// What requests of one head were taken for.
struct KnownRequest: BitwiseCopyable, Sendable {
  var pattern: Int32 = -1
  var what = RequestMeaning(kind: .none, version: 0, flags: [], b: 0)
}

extension AccessLine {
  /// Who forwarded the request: its Request-Source, else the remote address.
  var sender: ByteRange { requestSource.exists ? requestSource : remote }
}
