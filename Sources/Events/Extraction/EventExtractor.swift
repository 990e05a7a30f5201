package import Primitives

/// The second stage of event extraction, which interns the names that `RecordScanner` found and builds the events.
///
/// Heartbeats go into a `HeartbeatTable`; list reads are only counted.
///
///     ScannedBatch.work: draft ──────────────→ names ─┬→ Event
///                        match → its captures → names ┤
///                        request → its query → names ─┴→ Heartbeat
///
/// Events keep the order of their records. Their `written` is the record's timestamp read as UTC; `Timelines` applies
/// the zone. The output depends only on the source's records so far, never on batch boundaries.
package struct EventExtractor: ~Copyable {
  /// The kind of log being read.
  package let kind: LogKind
  /// The node that wrote the log.
  package let node: NodeID
  let plan: ExtractionPlan
  var cache = NameCache()
  var ordinals = DuplicateRecordCounter()
  var access = AccessLogState()
  var datums: [UInt64: [DatumInstanceState]] = [:]
  /// The latest instance list of each service in naming-event.log.
  var lists: [ServiceID: [AddressID]] = [:]
  /// Weight changes in naming-event.log that wait for the list line with their namespace.
  var pendingWeights: [(event: Event, address: AddressID)] = []
  /// Instances removed in naming-event.log that wait for the list line, which shows whether their address stays.
  var pendingRemovals: [InstanceID] = []
  /// The removals that no list of their service followed, by its name.
  var removalsWithoutList: [String: Set<InstanceID>] = [:]
  /// The timestamp of the last `clientStarted` event.
  var clientStart: Int64?
  /// The list of each service in an application's log.
  var consumerLists: [ServiceID: LoggedConsumerList] = [:]
  /// Hashes of the peer and version pairs that have already produced an event.
  var versions: Set<UInt64> = []
  /// The interned text of the first record in each group of similar unexplained errors.
  var firstTexts: [UInt64: NameID] = [:]
  /// Caches the interned subject and placeholder values of recent errors.
  var errorNameCache = RecordCache<(about: NameID?, told: NameID)>()
  /// Caches, by pattern, how its error uses its fields.
  var usedFields = RecordCache<FieldUsage>()
  /// Caches the failed call of recent errors; parsing each took 7 % of a run over an application log.
  var callCache = RecordCache<LoggedCall?>()
  /// The target of the failed call that the current error record reports, if any.
  var callTarget = NameID.none
  /// A reusable batch for the events of one record without a timestamp.
  private var spare: EventBatch?
  /// Events from records without a timestamp, held until the next timestamp is seen.
  private var waiting: [Event] = []
  private var lastStamp = Record.noTimestamp
  /// The number of records that each pattern has matched so far.
  package private(set) var byPattern: [PatternIndex: Int] = [:]
  /// Reusable storage for the captures of the current record, used if the scanner built no `EventDraft` for it.
  var captureStorage = CaptureStorage()
  /// A view of the current record's captures.
  var captured: CapturedFields { captureStorage.captured }

  /// An extractor for one source of `node`, which is a log of `kind`.
  package init(plan: ExtractionPlan, kind: LogKind, node: NodeID) {
    self.plan = plan
    self.kind = kind
    self.node = node
  }

  /// The number of events or requests by which prefetching runs ahead.
  private static let prefetchDistance = 32

  /// Converts a scanned batch, appending its events to `events` and its heartbeats to `routine`.
  ///
  /// `found` must be the scanner's result for `batch`; heartbeat cache hits are written into it.
  /// - Complexity: O(work items); allocates only for new names and to grow the results
  package mutating func extract(
    _ batch: borrowing RecordBatch, _ found: inout ScannedBatch, names: SymbolTable,
    routine: inout HeartbeatTable, into events: inout EventBatch, tally: inout ExtractionCounts
  ) {
    count(batch.recordCount, &found, &tally)
    let before = events.count
    var alive = 0
    let buffer = batch.buffer.span
    EventExtractor.prefetchFirst(&found, names)
    for i in 0..<found.work.count {
      let work = found.work[i]
      let place = Int(work.place)
      switch work.action {
      case .sign:
        events.append(signOfLife(batch.records[Int(work.record)]))
        alive += 1
      case .zone: emitZone(work, batch.records[Int(work.record)], in: buffer, into: &events)
      case .release:
        release(at: batch.records[Int(work.record)].timestamp, into: &events)
      case .draft:
        EventExtractor.prefetchDraft(after: place, &found, names)
        let digest = found.drafts[place].digest
        let ordinal =
          digest == 0 ? 0 : ordinals.next(stamp: found.drafts[place].written, digest: digest)
        let named = internNames(&found.drafts[place].naming, in: buffer, names: names)
        events.append(&found.drafts[place], node: node, log: kind, ordinal: ordinal, named)
      case .match:
        emit(
          found.matches[place], &found, batch.records[Int(work.record)], in: buffer, names: names,
          into: &events)
      case .fault:
        emitError(
          place, &found, batch.records[Int(work.record)], in: buffer, names: names, into: &events)
      case .stray:
        var record = batch.records[Int(work.record)]
        (record.message, record.level) = (found.ranges[place], .error)
        let made = unknownErrorEvent(because: nil, found, record, in: buffer, names)
        if record.timestamp == Record.noTimestamp {
          waiting.append(made)
        } else {
          events.append(made)
        }
      case .paragraph:
        emit(
          paragraph: batch.records[Int(work.record)], at: Int(work.record), from: place, &found,
          in: buffer, names: names)
      case .request:
        EventExtractor.prefetchHeartbeats(after: place, &found, names, &routine)
        extractRequest(
          &found, batch.records[Int(work.record)], request: place, in: buffer, names: names,
          routine: &routine, into: &events, tally: &tally)
      }
    }
    if found.last != Record.noTimestamp { lastStamp = found.last }
    tally.events += events.count - before - alive
  }

  /// Adds the scanner's counts for one batch to the running totals.
  private mutating func count(
    _ records: Int, _ found: inout ScannedBatch, _ tally: inout ExtractionCounts
  ) {
    tally.records += records
    tally.newestInBatch = found.newest
    tally.unmatchedInBatch.removeAll(keepingCapacity: true)
    for i in 0..<found.counts.count {
      let pattern = Int(found.counts[i].pattern)
      let count = Int(found.counts[i].records)
      byPattern[PatternIndex(pattern), default: 0] += count
      if plan.entries[pattern].kind == .none {
        tally.known += count
      } else {
        tally.matched += count
      }
    }
    switch kind {
    case .unknown: tally.unread += records
    // Most of an application's log is unrelated to Nacos, so it does not count as unmatched.
    case .client: tally.unread += found.unmatched.count
    default: tally.unmatched += found.unmatched.count
    }
    for i in 0..<found.unmatched.count { tally.unmatchedInBatch.append(found.unmatched[i]) }
  }

  /// Prefetches table entries for a batch's first events and heartbeats, which the main loop's lookahead never covers.
  private static func prefetchFirst(_ found: inout ScannedBatch, _ names: SymbolTable) {
    for place in 0..<min(EventExtractor.prefetchDistance, found.requests.count) {
      names.beats.prefetch(found.requests[place].beatHash)
    }
    for place in 0..<min(EventExtractor.prefetchDistance, found.drafts.count) {
      EventExtractor.prefetchNames(found.drafts[place].naming, names)
    }
  }

  /// Looks up an upcoming heartbeat in the cache and prefetches the table entries that it will need.
  @inline(__always)
  private static func prefetchHeartbeats(
    after place: Int, _ found: inout ScannedBatch, _ names: SymbolTable,
    _ routine: inout HeartbeatTable
  ) {
    found.requests.fetch(place &+ 2 &* EventExtractor.prefetchDistance)
    let near = place &+ EventExtractor.prefetchDistance / 2
    guard near < found.requests.count else { return }
    let far = place &+ EventExtractor.prefetchDistance
    if far < found.requests.count, found.requests[far].beatHash != 0 {
      names.beats.prefetch(found.requests[far].beatHash)
    }
    guard found.requests[near].beatHash != 0,
      let known = names.beats.find(found.requests[near].beatHash)
    else { return }
    found.requests[near].instance = known.instance
    found.requests[near].shape = known.shape
    names.prefetch(known.instance)
    routine.prefetch(known.instance)
  }

  /// Prefetches the symbol table entries for the names in an upcoming event.
  @inline(__always)
  private static func prefetchDraft(
    after place: Int, _ found: inout ScannedBatch, _ names: SymbolTable
  ) {
    let far = place &+ EventExtractor.prefetchDistance
    if far < found.drafts.count { prefetchNames(found.drafts[far].naming, names) }
  }

  @inline(__always)
  private static func prefetchNames(_ naming: EventDraft.NameRanges, _ names: SymbolTable) {
    if naming.nameHash != 0 { names.prefetch(name: naming.nameHash) }
    if naming.clientHash != 0 { names.prefetch(client: naming.clientHash) }
    if naming.serviceHash != 0 { names.serviceIDCache.prefetch(naming.serviceHash) }
  }

  private mutating func signOfLife(_ record: Record) -> Event {
    Event(
      written: Instant(record.timestamp), node: node, log: kind, kind: .alive, evidence: record.ref)
  }

  /// The interned ids of the names in an event.
  struct InternedNames {
    var name = NameID.none
    var peer = NameID.none
    var client = ClientID.none
    var service = ServiceID.none
    /// Flags implied by the 1.x id of the service's instance list (its datum key), such as `persistent`.
    var flags = EventFlags(rawValue: 0)
  }

  /// Interns the names of an event and returns their ids.
  @inline(__always)
  mutating func internNames(
    _ naming: inout EventDraft.NameRanges, in buffer: Span<UInt8>, names: SymbolTable
  ) -> InternedNames {
    var named = InternedNames()
    if !naming.name.isEmpty {
      named.name = names.name(
        buffer.extracting(Int(naming.name.start)..<Int(naming.name.end)), hash: naming.nameHash)
    }
    if naming.peer.exists { named.peer = EventExtractor.name(naming.peer, in: buffer, names) }
    if !naming.client.isEmpty {
      named.client = names.client(
        buffer.extracting(Int(naming.client.start)..<Int(naming.client.end)),
        hash: naming.clientHash)
    }
    if naming.serviceHash != 0 {
      named.service = cache.service(
        naming.spelled, hash: naming.serviceHash, in: buffer, names: names)
    } else if naming.service.exists {
      (named.service, named.flags) = EventExtractor.service(
        ofDatum: naming.service, named.flags, in: buffer, &cache, names)
    }
    return named
  }

  /// Ends the source, and appends the events that still lack a timestamp, giving them the last timestamp seen.
  ///
  /// If the source has no timestamps, only errors and hints about their origin are kept, since users paste bare stack
  /// traces and console output.
  package mutating func finish(into events: inout EventBatch, tally: inout ExtractionCounts) {
    if lastStamp == Record.noTimestamp {
      let hasFault = waiting.contains { $0.kind == .loggedError }
      waiting.removeAll { $0.kind != .loggedError && !(hasFault && $0.kind == .shellOnWindows) }
    }
    tally.events += waiting.count
    release(at: lastStamp == Record.noTimestamp ? SyntheticTime.order : lastStamp, into: &events)
  }

  private mutating func release(at stamp: Int64, into events: inout EventBatch) {
    for var event in waiting {
      event.written = Instant(stamp)
      event.at = event.written
      event.ordinal = ordinals.next(stamp: stamp, digest: event.digest)
      events.append(event)
    }
    waiting.removeAll()
  }

  private mutating func emitZone(
    _ work: ScannedBatch.WorkItem, _ record: Record, in buffer: Span<UInt8>,
    into events: inout EventBatch
  ) {
    var seen = event(.zoneSeen, record, in: buffer)
    seen.a = Int64(work.minutes)
    seen.b = Int64(work.evidence)
    events.append(seen)
  }

  /// Queues the events of a paragraph without a timestamp until the next timestamp; its matches start at index `first`.
  private mutating func emit(
    paragraph record: Record, at index: Int, from first: Int, _ found: inout ScannedBatch,
    in buffer: Span<UInt8>, names: SymbolTable
  ) {
    var made = spare.take() ?? EventBatch()
    made.removeAll()
    for place in found.matches(of: index, from: first) {
      if !plan.patterns[PatternIndex(Int(found.matches[place].pattern))].isReason {
        emit(found.matches[place], &found, record, in: buffer, names: names, into: &made)
      }
      guard plan.entries[Int(found.matches[place].pattern)].declaresError else { continue }
      emitError(
        found.matches[place], because: nil, found, record, in: buffer, names: names, into: &made)
    }
    waiting += made.all
    spare = consume made
  }

  /// Creates an event with the fields common to all kinds.
  ///
  /// Call it once per record, because each call advances the duplicate count behind `Event.ordinal`.
  mutating func event(_ kind: EventKind, _ record: Record, in buffer: Span<UInt8>) -> Event {
    let stamp = record.timestamp == Record.noTimestamp ? 0 : record.timestamp
    var event = Event(
      written: Instant(stamp), node: node, log: self.kind, kind: kind, evidence: record.ref)
    event.digest = Fingerprint.of(
      buffer.extracting(Int(record.bytes.start)..<Int(record.bytes.end)))
    if record.timestamp != Record.noTimestamp {
      event.ordinal = ordinals.next(stamp: stamp, digest: event.digest)
    }
    return event
  }
}
