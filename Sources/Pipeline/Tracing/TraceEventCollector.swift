import Cluster
import Events
import Outputs
import Primitives

/// Collects the events about one traced subject during a run.
struct TraceEventCollector: Sendable {
  let subject: TraceSubject
  var matcher: TraceMatcher
  let window: TimeWindow
  /// The maximum number of `trace` output lines kept; further ones are only counted.
  static let maxRows = 20_000
  /// The maximum number of bytes shown per record.
  static let longest = 600
  private(set) var events: [Event] = []
  private(set) var dropped = 0

  init(_ subject: TraceSubject, _ window: TimeWindow) {
    self.subject = subject
    self.window = window
    matcher = TraceMatcher(subject)
  }

  /// Stores an event if it matches the subject, and returns the service that it refers to.
  mutating func observe(_ event: Event, zoneMinutes: Int, _ names: SymbolTable) -> ServiceID? {
    guard !event.kind.isPulse, !event.hasCompanionEvent,
      window.contains(
        event.at, local: event.written.milliseconds + Int64(zoneMinutes) * 60_000),
      matcher.matches(event, zoneMinutes: zoneMinutes, names)
    else { return nil }
    if events.count < TraceEventCollector.maxRows { events.append(event) } else { dropped += 1 }
    guard subject.moment == nil else { return nil }
    return event.instance.isNone ? event.service : names.service(event.instance)
  }

  /// Returns one line of `trace` output per event, quoting the event's record.
  func rows(nodeNames: NodeTable<String>, names: SymbolTable, texts: some EvidenceLoader)
    -> [TraceRow]
  {
    // A failed call is also a logged error.
    let calls = Set(events.filter { $0.kind == .callFailed }.map(\.evidence))
    let events = events.filter { $0.kind == .callFailed || !calls.contains($0.evidence) }
    let bytes = texts.texts(events.map(\.evidence))
    let rows = zip(events, bytes).map { event, record in
      var row = TraceRow(Citation(event), record, nodeNames: nodeNames, texts: texts)
      row.says = ConsumerTraceText.of(event, names) ?? row.says
      row.mark = TraceEventCollector.mark(event)
      return row
    }
    return dropped > 0 ? rows + [.more(dropped)] : rows
  }

  /// Returns `trace` output lines for operations that concern the traced subject but whose log lines do not name it.
  ///
  /// This happens for console requests, whose bodies are not logged.
  func operationRows(_ report: Facts, beside rows: [TraceRow]) -> [TraceRow] {
    let listed = Set(rows.compactMap(\.evidence))
    let operations = report.operations.filter { subject.matches($0) }
    let cited = report.evidence.read(operations.flatMap(\.evidence))
    let places = Dictionary(firstOf: cited.map { ($0.id, $0) })
    return operations.compactMap { operation in
      // The node that executes a forwarded request may log it before the node that received it.
      let lines = operation.evidence.compactMap { places[$0] }
      guard
        let opener = lines.first(where: { $0.node == operation.requestedAt?.node }) ?? lines.first,
        !listed.contains("\(opener.file):\(opener.line)")
      else { return nil }
      var row = TraceRow()
      row.at = operation.began ?? opener.at
      row.node = opener.node
      row.written = InputText(opener.written)
      row.says = operation.traceText
      row.evidence = "\(opener.file):\(opener.line)"
      row.mark = .operation
      return row
    }
  }

  private static func mark(_ event: Event) -> TraceRow.RowMarker {
    switch event.kind {
    case .register, .deregister, .update: event.wasAccepted ? .operation : .trouble
    case .clientChange, .datumAdded, .datumEnabled, .listed: .shown
    case .datumDisabled: .hidden
    case .clientRemove, .clientDisconnect, .datumRemoved, .unlisted, .autoDelete: .gone
    case .beatRefused, .autoDeleteFailed, .distroSyncFailed, .distroSyncCancelled, .pushFailed,
      .forwardFailed, .verifyInvalid:
      .trouble
    case .consumerAdded, .consumerChanged: event.isListedHealthy ? .shown : .hidden
    case .consumerDropped: .gone
    case .callFailed, .connectionLost: .trouble
    case .distroEnd: event.flags.contains(.ok) ? .plain : .trouble
    case .push: event.publishedSize >= 0 && event.listSize < event.publishedSize ? .hidden : .plain
    default: .plain
    }
  }
}
