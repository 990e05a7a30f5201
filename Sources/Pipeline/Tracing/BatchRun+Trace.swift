import Cluster
import Events
import Input
package import Outputs
import Primitives

// The rows of `trace`.
extension BatchRun {
  /// Returns the log lines and operations about the traced subject in time order, and its visibility on each node.
  ///
  /// For a node, those are the lines that it and its peers logged about each other. Falls back to substring matches if
  /// no name matches exactly. Both lists are empty if nothing is traced.
  package func traced(_ report: Facts) -> (rows: [TraceRow], timelines: [Facts.Timeline]) {
    let state = analyzer.clusterState
    if let node = state.servers.first(where: { nodeNames[$0] == subject?.text }) {
      let rows = searchedRows(excluding: []) { mentions(of: node, in: $0) }
      if !rows.isEmpty { return (rows, []) }
    }
    for (traceIndex, trace) in analyzer.traces.enumerated() {
      let rows = rows(of: trace, report)
      guard !rows.isEmpty else { continue }
      return (rows, report.timelines.filter { $0.trace.map { $0 <= traceIndex } ?? false })
    }
    return ([], [])
  }

  /// The lines in which a node names its peers, or they name it.
  ///
  /// The log is read again, because the addresses of the nodes are known only at the end.
  private func mentions(of node: NodeID, in source: FileSource) -> [TraceMentions.Mention] {
    let (state, writer) = (analyzer.clusterState, source.run.node)
    let named = writer == node ? state.servers.filter { $0 != node } : [node]
    let addresses = named.flatMap(state.nodeNames.addresses(of:)).flatMap { member in
      [MemberPort.main, .raft, .sync].compactMap { TraceSubject($0.address(of: member)) }
    }
    guard state.servers.contains(writer), !addresses.isEmpty, source.run.reader.mentions != nil
    else { return [] }
    var mentions = TraceMentions(of: addresses)
    RawRecordReader.read(source.stream) { batch in
      mentions.record(batch)
      return true
    }
    return mentions.all.filter(\.isExact)
  }

  private func rows(of trace: TraceEventCollector, _ report: Facts) -> [TraceRow] {
    let texts = texts()
    let written = BatchRun.merged(
      trace.rows(nodeNames: nodeNames, names: analyzer.clusterState.names, texts: texts),
      trace.callRows(analyzer, texts: texts))
    let workedOut = trace.operationRows(report, beside: written)
      .sorted { ($0.at ?? Int64.min) < ($1.at ?? Int64.min) }
    let listed = Set(written.compactMap(\.record))
    let others = searchedRows(excluding: listed) { source in
      source.run.reader.mentions?.all.filter { $0.isExact || trace.subject.isPart } ?? []
    }
    var rows = BatchRun.merged(BatchRun.merged(written, workedOut), others)
    if let end = analyzer.lastAt { rows.removeAll { !plan.window.contains($0.at, end: end) } }
    return rows
  }

  /// Merges two sorted lists of `trace` output lines by time; a line without a time stays after its predecessor.
  private static func merged(
    _ rows: [TraceRow], _ others: [TraceRow]
  ) -> [TraceRow] {
    guard !others.isEmpty else { return rows }
    var all: [TraceRow] = []
    all.reserveCapacity(rows.count + others.count)
    var remaining = others[...]
    for row in rows {
      while let next = remaining.first, let at = row.at, at > next.at ?? Int64.min {
        all.append(remaining.removeFirst())
      }
      all.append(row)
    }
    all += remaining
    return all
  }

  /// Returns the rows for the mentions in each source, sorted by time and node.
  ///
  /// The `listed` records are skipped.
  private func searchedRows(
    excluding listed: Set<RecordRef>, _ mentions: (FileSource) -> [TraceMentions.Mention]
  ) -> [TraceRow] {
    // A series of similar lines that began earlier is shown from its first line in the period.
    let window = analyzer.lastAt.map(\.milliseconds).map {
      TimeWindow(since: plan.since?.settled($0), until: plan.until?.settled($0))
    }
    var search = TraceSearch(window: window ?? plan.window, listed: listed)
    for source in sources {
      var row = TraceRow()
      row.node = InputText(nodeNames[source.run.node])
      row.log = InputText(source.run.kind.name)
      search.add(
        mentions(source), in: source.stream, row,
        zoneMinutes: analyzer.timeline.zones(of: source.run.node).last?.minutes ?? 0,
        ahead: Int64(analyzer.timeline.latestClock(of: source.run.node)?.applied ?? 0),
        clock: ClockChangeCorrector(source.run.reader.clock.steps.filter(\.setting.isMeasured)))
    }
    return search.sorted()
  }
}
