import Analysis
import Explaining
import Outputs
import Primitives

/// Reads the few lines of an excerpt again, because events are not stored and many lines give none.
struct ExcerptReader {
  private static let maxBytes: Int64 = 64 * 1024
  private static let registryLogs: [LogKind] = [
    .access, .namingServer, .namingDistro, .namingEvent, .namingPush, .namingRaft, .namingRt,
    .protocolDistro, .remotePush,
  ]

  private let plan: ExtractionPlan
  private let clocks: NodeClocks
  private var all: [LineSeries] = []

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
    let unread = counted.filter { summary in !all.contains { $0.pattern.id == summary.pattern } }
    return all
      + unread.map {
        var series = LineSeries($0.definition, Consequence(of: $0.definition))
        series.lineCount = $0.count
        return series
      }
  }

  private mutating func record(_ explanation: Explanation, on node: NodeID, named name: InputText) {
    guard let line = explanation.interpretations.first, !line.pattern.isReason else { return }
    let values = LineValues(explanation)
    // A request that is not from an access log may never have arrived.
    let consequence = explanation.isRequest ? nil : Consequence(of: line)
    let isKnownError = line.pattern.declaredError != nil || line.reason != nil
    let known = all.firstIndex { series in
      series.pattern.id == line.pattern.id && series.consequence?.name == consequence?.name
        && series.values.states == values.states && series.isKnownError == isKnownError
        && LineValues.Role.allCases.allSatisfy { !$0.identifies || series.values[$0] == values[$0] }
    }
    if known == nil { all.append(LineSeries(line.pattern, consequence)) }
    let index = known ?? all.count - 1
    all[index].values.merge(values)
    all[index].lineCount += 1
    all[index].isKnownError = isKnownError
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
