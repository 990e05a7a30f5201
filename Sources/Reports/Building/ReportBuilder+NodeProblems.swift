import Analysis
import Detectors
import Primitives

// Problems of nodes and network links.
extension ReportBuilder {
  /// The node problems in the requested time range, each with the reported findings that it caused.
  ///
  /// Problems are derived from all node and link findings, including those that filters exclude.
  func nodeProblems(_ problems: [NodeProblem], _ reportedFindings: [Finding]) -> [NodeProblem] {
    var all = problems.filter { isInSpan($0.began, $0.ended) }
    for (place, finding) in reportedFindings.enumerated() {
      if let cause = NodeProblemFinder.cause(of: finding, among: all) {
        all[cause].findings.append(place)
      }
    }
    return all
  }

  /// Converts a node problem for the report, resolving its finding indices to ids.
  func nodeProblem(_ one: NodeProblem, _ reportedFindings: [Report.Finding]) -> Report.NodeProblem {
    // Use the peer's address if its logs were not read.
    let names = nodes(one.nodes) + (one.kind == .portClosed ? one.peers : [])
    // The id must stay the same if a broken link later turns out to be an isolated node.
    let first = one.evidence.min { ($0.at, $0.digest) < ($1.at, $1.digest) }
    let (words, places) = (Wording.words(one), placeholders(one, names))
    let lacking =
      (!one.isOver && one.blocksSync ? clusterState.missingInstances(at: clusterState.closing) : [])
      .map {
        Report.MissingInstance(
          nodes: nodes($0.nodes),
          subject: subject($0.service, $0.instance, $0.client, persistent: nil))
      }
    let isPortStillClosed = one.kind == .portClosed && !one.isOver && !one.isPartlyRecovered
    let advice = isPortStillClosed ? [WordingTask.openPort.text] : words.advice
    return Report.NodeProblem(
      id: Self.id("d-", identity(first)), kind: one.kind, nodes: names,
      interval: Report.Interval(one.began, one.ended), isOver: one.isOver, verdict: one.verdict,
      title: Wording.fill(Wording.ongoingTitle(one) ?? words.title, places),
      text: Wording.fill(words.text, places),
      advice: advice.map { AdviceFormatter.fill($0, places) },
      groupTexts: (Wording.fill(words.many, places), words.manyAdvice),
      isRestart: one.kind == .down && one.isOver && one.isOrderly,
      isPortStillClosed: isPortStillClosed, isIntermittent: one.isIntermittent,
      evidence: evidence.ids(one.evidence), missingInstances: lacking,
      findings: one.findings.map { reportedFindings[$0].id })
  }

  private func placeholders(_ one: NodeProblem, _ names: [String]) -> [String: Report.Text] {
    let others = nodes(clusterState.servers.filter { !one.nodes.contains($0) })
    let peer =
      one.nodes.first { $0 != one.reporter }.flatMap { node($0) }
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
      "teller": Report.Text(node(one.reporter) ?? "–"), "peer": Report.Text(peer ?? "–"),
    ]
  }
}

extension Report {
  /// An instance that was removed is not missing on the nodes that applied the removal.
  mutating func keepOnlyWantedMissingInstances() {
    for (index, problem) in nodeProblems.enumerated() where !problem.missingInstances.isEmpty {
      let latest = operations.filter { $0.began ?? .min >= problem.interval.from ?? .min }
        .grouped(by: \.subject.instanceOnly).compactMap(\.last)
      let removed =
        unresolvedIssues.filter(\.isLag).map(\.subject)
        + latest.filter { $0.isAsked && [.deregister, .delete].contains($0.kind) }.map(\.subject)
      nodeProblems[index].missingInstances.removeAll {
        removed.contains(where: $0.subject.isSame)
      }
    }
  }
}
