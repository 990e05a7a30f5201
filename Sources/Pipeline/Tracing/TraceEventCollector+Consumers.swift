import Cluster
import Detectors
import Events
import Outputs
import Primitives

extension TraceEventCollector {
  /// Returns rows for the failed calls that concern the subject although their records do not name it.
  ///
  /// Feign's errors name only the service, and a gateway's only the address.
  func callRows(_ analyzer: Analyzer, texts: some EvidenceLoader) -> [TraceRow] {
    guard subject.moment == nil else { return [] }
    let names = analyzer.clusterState.names
    let listed = Set(events.map(\.evidence))
    var matcher = matcher
    var found: [(line: Citation, says: Message)] = []
    for calls in analyzer.standing.compactMap(\.calls)
    where !calls.instance.isNone && matcher.matches(calls.service, calls.instance, .none, names) {
      let says = ConsumerTraceText.of(calls, names)
      let zoneMs = analyzer.ahead(calls.consumer)?.zone ?? 0
      found += calls.samples.filter {
        !listed.contains($0.ref) && window.contains($0.at, local: $0.written.milliseconds + zoneMs)
      }.map { ($0, says) }
    }
    let kept = found.sorted { $0.line.at < $1.line.at }.prefix(Self.maxRows)
    let rows = zip(kept, texts.texts(kept.map(\.line.ref))).map { call, record in
      var row = TraceRow(call.line, record, nodeNames: analyzer.nodeNames, texts: texts)
      (row.says, row.mark) = (call.says, .trouble)
      return row
    }
    return found.count > rows.count ? rows + [.more(found.count - rows.count)] : rows
  }
}
