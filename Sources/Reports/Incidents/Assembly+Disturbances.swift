import Analysis

// Problems of nodes and network links.
extension Assembly {
  /// The node problems in the requested time range, each with the reported findings that it caused.
  ///
  /// Problems are derived from all node and link findings, including those that filters exclude.
  func disturbances(_ standing: [Finding], _ told: [Finding]) -> [Disturbance] {
    var all = Disturbances.of(standing, at: world.now, world)
      .filter { isInSpan($0.began, $0.ended) }
    for (place, finding) in told.enumerated() {
      if let cause = Disturbances.cause(of: finding, among: all) {
        all[cause].findings.append(place)
      }
    }
    return all
  }

  /// Converts a node problem for the report, resolving its finding indices to ids.
  func disturbance(_ one: Disturbance, _ told: [Report.Finding]) -> Report.Disturbance {
    // Use the peer's address if its logs were not read.
    let names = nodes(one.nodes) + (one.kind == .portClosed ? one.peers : [])
    // The id must stay the same if a broken link later turns out to be an isolated node.
    let first = one.evidence.min { ($0.at, $0.digest) < ($1.at, $1.digest) }
    let (words, places) = (Wording.words(one), places(one, names))
    let lacking = (!one.isOver && one.partsData ? world.lacks(at: world.closing) : []).map {
      Report.Lack(
        nodes: nodes($0.nodes),
        subject: subject($0.service, $0.instance, $0.client, persistent: nil))
    }
    let advice = one.kind == .portClosed && !one.isOver ? [WordingTask.openPort.text] : words.advice
    return Report.Disturbance(
      id: id("d-", identity(first)), kind: one.kind.rawValue, nodes: names,
      interval: Report.Interval(one.began, one.ended), isOver: one.isOver, verdict: one.verdict,
      title: Wording.fill(Wording.ongoingTitle(one) ?? words.title, places),
      text: Wording.fill(words.text, places),
      advice: advice.map { Advice.fill($0, places) },
      ofMany: (Wording.fill(words.many, places), words.manyAdvice),
      isRestart: one.kind == .down && one.isOver && one.isOrderly,
      evidence: evidence.ids(one.evidence), lacking: lacking,
      findings: one.findings.map { told[$0].id })
  }

  private func places(_ one: Disturbance, _ names: [String]) -> [String: Report.Text] {
    let others = nodes(world.allNodes.filter { !one.nodes.contains($0) })
    let peer =
      one.nodes.first { $0 != one.teller }.flatMap { node($0) }
      ?? one.peers.first.map { String($0.prefix { $0 != ":" }) }
    // Lines without a date may follow the last one that has one.
    let end = min(one.ended.milliseconds, report.span.to ?? .max)
    return [
      "nodes": Wording.list(names),
      "others": others.isEmpty && one.peers.isEmpty
        ? Report.Text(en: "the other nodes", zh: "其他节点")
        : Wording.list(others.isEmpty ? one.peers : others),
      "port": Report.Text(String(one.port)),
      "longest": Report.Text(Wording.duration(one.longest)),
      "time": Report.Text(Wording.duration(max(0, end - one.began.milliseconds))),
      "teller": Report.Text(node(one.teller) ?? "–"), "peer": Report.Text(peer ?? "–"),
    ]
  }
}
