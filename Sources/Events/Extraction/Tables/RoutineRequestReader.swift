package import Primitives

/// Creates events for heartbeats, list reads and periodic peer requests, so that `explain` and `events` can show them.
///
/// `EventExtractor` only counts or stores such requests. Parsing them again here keeps its hot path short.
package struct RoutineRequestReader: ~Copyable {
  /// A separate extractor, used only to resolve HTTP query strings to services and instances.
  private var extractor: EventExtractor
  private let plan: ExtractionPlan
  private let node: NodeID
  private var line = AccessLogLine()
  /// Detects whether the log's durations are milliseconds or microseconds.
  private var unit = DurationUnitDetector()

  /// A reader of one access log of `node`.
  package init(plan: ExtractionPlan, node: NodeID) {
    self.plan = plan
    self.node = node
    extractor = EventExtractor(plan: plan, kind: .access, node: node)
  }

  /// Returns the event for a heartbeat, list read or periodic request between nodes; nil if the record is unknown or
  /// `EventExtractor` emits it itself.
  package mutating func event(_ record: Record, in buffer: Span<UInt8>, names: SymbolTable)
    -> Event?
  {
    guard record.timestamp != Record.noTimestamp, line.parse(buffer, message: record.message),
      line.method.exists
    else { return nil }
    line.parseRest(buffer)
    guard
      let (index, tail) = plan.patterns.request(method: line.method, path: line.path, in: buffer)
    else { return nil }
    let version = RequestPatternTable.version(at: Int(tail.start), end: Int(tail.end), buffer)
    if version == 3, line.status != 404 { unit.markAsV3() }
    let entry = plan.entries[Int(index.rawValue)]
    if line.status == 200 { unit.observe(line.duration, entry.kind) }
    var made = self.makeEvent(entry.kind, record, in: buffer, names: names)
    made.flags = version == 2 ? .v2 : version == 3 ? .v3 : []
    made.b = entry.b
    switch entry.kind {
    case .peerRequest:
      // The extractor already emits an event for every non-routine peer request.
      guard plan.isRoutineRequest(index) else { return nil }
      let fields = QueryFields(line.query, in: buffer)
      if fields.isServer { made.flags.insert(.forwarded) }
      if fields.source.exists, !fields.source.isEmpty {
        made.peer = EventExtractor.name(fields.source, in: buffer, names)
      }
    case .listRead where line.isFromNacoscope(buffer): return nil
    case .beat, .listRead, .register:
      let query = extractor.resolve(line.query, in: buffer, names: names)
      if entry.kind == .register {
        guard version == 3, query.isBeat else { return nil }
        made.kind = .beat
      }
      made.flags.formUnion(query.flags)
      if made.kind == .beat, line.status == 200,
        EventExtractor.isUnknownInstance(line.bytes, version)
      {
        made.flags.insert(.unknownInstance)
      }
      made.service = query.service
      made.instance = query.instance
    default: return nil
    }
    made.flags.insert(.routine)
    if RecordScanner.isFromServer(line.agent, in: buffer) { made.flags.insert(.forwarded) }
    return made
  }

  private func makeEvent(
    _ kind: EventKind, _ record: Record, in buffer: Span<UInt8>, names: SymbolTable
  ) -> Event {
    var made = Event(
      written: Instant(record.timestamp), node: node, log: .access, kind: kind, evidence: record.ref
    )
    made.took = RecordScanner.durationMs(line.duration, isMicroseconds: unit.isMicroseconds)
    made.status = line.status
    made.a = line.bytes
    made.name = EventExtractor.name(line.remote, in: buffer, names)
    made.other = EventExtractor.name(line.agent, in: buffer, names)
    made.peer = EventExtractor.name(line.requestSource, in: buffer, names)
    return made
  }
}

extension ExtractionPlan {
  /// Whether a pattern is a periodic request between Nacos servers, for which the extractor emits only one event per
  /// sender.
  package func isRoutineRequest(_ pattern: PatternIndex) -> Bool {
    let entry = entries[Int(pattern.rawValue)]
    return entry.kind == .peerRequest && (entry.b == 2 || (entry.b >= 5 && entry.b <= 7))
  }
}
