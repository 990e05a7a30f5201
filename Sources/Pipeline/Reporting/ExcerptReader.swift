import Cluster
import Events
import Explaining
import Outputs
import Primitives

/// Reads the few lines of an excerpt again, because events are not stored and many lines give none.
struct ExcerptReader {
  private static let maxBytes: Int64 = 64 * 1024
  /// Such a line belongs to the error above it.
  private static let stackFrame = "start-out.stack-frame"
  private static let registryLogs: [LogKind] = [
    .access, .namingServer, .namingDistro, .namingEvent, .namingPush, .namingRaft, .namingRt,
    .protocolDistro, .remotePush,
  ]

  private let plan: ExtractionPlan
  private let clocks: NodeClocks
  private var all: [LineSeries] = []
  private var readPatterns: Set<String> = [Self.stackFrame]
  /// The services that each connection has registered so far, by node and id.
  private var registered: [NodeID: [String: [String]]] = [:]

  init(_ plan: ExtractionPlan, _ clocks: NodeClocks) {
    self.plan = plan
    self.clocks = clocks
  }

  mutating func read(_ source: SourceProcessor, of node: InputText, _ texts: some EvidenceLoader) {
    let refs = source.coverage.files.filter { $0.counts.bytes <= Self.maxBytes }.map {
      // The last line terminator may not be in the file.
      RecordRef(
        source: source.id, file: $0.file, offset: 0,
        length: UInt32(max(0, $0.counts.bytes + $0.counts.fillerBytes - 1)),
        line: 1)
    }
    var explainer = Explainer(
      plan, log: source.kind.isServerLog ? source.kind : .unknown, hint: source.kind)
    for case let bytes? in texts.texts(refs) {
      explainer.consume(bytes) { record($0, on: source.node, named: node) }
      explainer.finish { record($0, on: source.node, named: node) }
    }
  }

  /// The series, with one without values for each pattern of `counted` whose lines could not be read again.
  func series(_ counted: [Facts.PatternSummary]) -> [LineSeries] {
    let unread = counted.filter { !readPatterns.contains($0.pattern) }
    return all
      + unread.map {
        var series = LineSeries($0.definition, Consequence(of: $0.definition))
        series.lineCount = $0.count
        return series
      }
  }

  /// Follows a connection, and returns the services that it still had if the line is its end and earlier ones named any.
  private mutating func follow(
    _ line: Explanation.Interpretation, _ values: LineValues, on node: NodeID
  ) -> [String]? {
    // The id of a connection begins with its time; that of an HTTP client is its address.
    guard let client = values.client, client.contains("_") else { return nil }
    switch line.pattern.event.flatMap(EventKind.init) {
    case .clientChange: registered[node, default: [:]][client, default: []] += values[.service]
    case .clientRemove: registered[node]?[client]?.removeAll(where: values[.service].contains)
    case .clientDisconnect: return registered[node]?.removeValue(forKey: client)
    default: break
    }
    return nil
  }

  private mutating func record(_ explanation: Explanation, on node: NodeID, named name: InputText) {
    guard let line = explanation.interpretations.first, !line.pattern.isReason,
      line.pattern.id != Self.stackFrame
    else { return }
    readPatterns.insert(line.pattern.id)
    var values = LineValues(explanation)
    // A request that is not from an access log may never have arrived.
    var consequence = explanation.isRequest ? nil : Consequence(of: line)
    if let lost = follow(line, values, on: node) {
      // The line of its deregistration has said all about a client that left in order.
      guard !lost.isEmpty else { return }
      for service in lost { values.add(.service, service) }
      consequence = .ofVanishedClient
    }
    let isKnownError = line.pattern.declaredError != nil || line.reason != nil
    let reason = (line.reason?.fault.words.title).flatMap { $0.placeholders.isEmpty ? $0 : nil }
    let known = all.firstIndex { series in
      series.pattern.id == line.pattern.id && series.consequence?.name == consequence?.name
        && series.values.states == values.states && series.isKnownError == isKnownError
        && series.reason == reason
        && LineValues.Role.allCases.allSatisfy { !$0.identifies || series.values[$0] == values[$0] }
    }
    if known == nil { all.append(LineSeries(line.pattern, consequence)) }
    let index = known ?? all.count - 1
    all[index].values.merge(values)
    all[index].lineCount += 1
    (all[index].isKnownError, all[index].reason) = (isKnownError, reason)
    all[index].nodes = (all[index].nodes + [name]).distinct
    all[index].isAboutRegistry = line.logs.contains(where: Self.registryLogs.contains)
    let local = explanation.timestamp
    guard local != Record.noTimestamp else { return }
    guard !SyntheticTime.holds(local) else { return all[index].add(times: [local]) }
    let hasZone = explanation.zoneMinutes != Record.noZone
    let zone = hasZone ? Int(explanation.zoneMinutes) : clocks.zoneMinutes(of: node)
    all[index].add(times: [
      clocks.times(ofLocal: local, zoneMinutes: zone, on: node).at.milliseconds
    ])
    if let beat = values.lastBeat { all[index].beatAgeMs = NodeClocks.leastAge(local - beat) }
  }
}
