package import Cluster
import Events
import Primitives

/// Applies limits to deliveries: `sync-delay`, `sync-missing` and `split-view`.
package struct DeliveryRules: Sendable {
  /// How long nodes may disagree beyond the protocol's delay before a split view is reported, in ms.
  ///
  /// Allows one retry and one verification (docs/contributing/nacos.md, Delays).
  var splitLimitV1 = Tolerance(isV1: true).split
  var splitLimit = Tolerance().split
  /// The longest delay that is not reported, in ms; nil for what the timers of the version allow.
  package private(set) var givenLateLimit: Int64?

  var lateLimit: Int64 {
    get { givenLateLimit ?? Tolerance().late }
    set { givenLateLimit = newValue }
  }

  private static let rules: [Rule] = [.syncDelay, .syncMissing, .splitView]

  package init() {}

  /// The result with the deliveries and returns that a report has completed, and with what follows from them.
  package func completing(_ results: [OperationResult], from table: ListingTable)
    -> [OperationResult]
  {
    guard !table.deliveries.isEmpty || !table.returns.isEmpty else { return results }
    return results.map { first in
      let result = table.returns[first.operation.id].map(first.dated) ?? first
      guard let deliveries = table.deliveries[result.operation.id] else { return result }
      let (operation, cluster) = (result.operation, table.cluster)
      let causes = result.differential.map { cause in
        guard cause.name == .sync else { return cause }
        let found = self.cause(of: operation, deliveries, cluster)
        if (found?.because, found?.node) == (cause.because, cause.node),
          found?.number == cause.number
        {
          return cause
        }
        let isRefuted = [.lateOnNode, .neverOnNode, .leftAnotherWay].contains(cause.because)
        return found
          ?? (isRefuted ? CandidateCause(.sync, .notEvaluable, .noEvidenceAnywhere) : cause)
      }
      let kept = result.findings.filter { !Self.rules.contains($0.rule) }.map { $0.with(causes) }
      let late = findings(of: operation, deliveries, cluster).map {
        $0.about(operation, deliveries, causes, cluster)
      }
      return result.with(deliveries: deliveries, differential: causes, findings: kept + late)
    }
  }

  /// The findings about the deliveries of a request.
  func findings(of operation: Operation, _ deliveries: [Delivery], _ cluster: ClusterState)
    -> [Finding]
  {
    guard
      deliveries.borrowed.contains(where: {
        $0.lackedMs > min(lateLimit, splitLimit) || $0.end == .missing
      }), operation.wasAccepted, let change = Change(operation, cluster)
    else { return [] }
    let each = cluster.isStandalone ? [] : findings(of: change, deliveries, cluster)
    return each + [split(change, deliveries, cluster)].compactMap(\.self)
  }

  /// The findings about a registration or departure without a request.
  package func findings(of one: ProviderChange, _ cluster: ClusterState) -> [Finding] {
    findings(of: one.change, one.deliveries.filter(\.isCertain), cluster).map { found in
      var finding = found
      let key = one.change.key
      let instance = cluster.names.knownInstance(key.service, key.address) ?? .none
      finding.subject = Finding.Subject(
        service: key.service, instance: instance, client: one.client)
      (finding.opener, finding.evidence) = (one.line, [one.line] + finding.evidence)
      (finding.key, finding.channel, finding.variant) = (
        cluster.names.text(key.host), .distro, .provider
      )
      return finding
    }
  }

  /// The cause `sync` if a node was late or never showed the request.
  func cause(of operation: Operation, _ deliveries: [Delivery], _ cluster: ClusterState)
    -> CandidateCause?
  {
    let all = findings(of: operation, deliveries, cluster)
    let late = all.filter { $0.rule == .syncDelay }
    if let worst = late.max(by: { $0.measured[.delayMs] ?? 0 < $1.measured[.delayMs] ?? 0 }) {
      return CandidateCause(
        .sync, min(worst.verdict, operation.identified), .lateOnNode, node: worst.to,
        number: worst.measured[.delayMs] ?? 0, evidence: worst.evidence)
    }
    let never = all.filter { $0.rule == .syncMissing }
    guard let first = never.first(where: { $0.healed == false }) ?? never.first else { return nil }
    let hasLeft = deliveries.contains { $0.node == first.to && $0.reason == .left }
    return CandidateCause(
      .sync, min(.likely, operation.identified), hasLeft ? .leftAnotherWay : .neverOnNode,
      node: first.to, evidence: first.evidence)
  }

  private func findings(of change: Change, _ deliveries: [Delivery], _ cluster: ClusterState)
    -> [Finding]
  {
    let began = change.made.lowerBound
    let tolerance = Tolerance(isV1: cluster.nodes[change.origin].isV1(at: began))
    let limit = givenLateLimit ?? tolerance.late
    return deliveries.filter { $0.isOwed && !$0.isPresumed }.compactMap { delivery in
      let lackedMs = delivery.lackedMs
      var finding = Finding(
        rule: .syncMissing, severity: .critical, verdict: .likely, began: began,
        ended: max(began, delivery.to ?? delivery.from ?? began), healed: !delivery.isOngoing,
        from: change.origin, to: delivery.node, affected: [delivery.node],
        evidence: delivery.evidence,
        variant: change.channel == .distro ? .distro : .raft)
      if delivery.reconnectedAt != nil { finding.variant = .reconnect }
      if delivery.end.isNever(after: lackedMs, over: limit) { return finding }
      guard delivery.end.isLate(after: lackedMs, over: limit) else { return nil }
      (finding.rule, finding.measured) = (.syncDelay, [.delayMs: lackedMs])
      finding.measured[.delayAtMostMs] = delivery.delayHigh
      if lackedMs < tolerance.split { finding.severity = .warning }
      if delivery.to != nil { finding.verdict = .proved }
      return finding
    }
  }

  /// The finding for nodes that showed different states for longer than one sync retry and one verification.
  private func split(_ change: Change, _ deliveries: [Delivery], _ cluster: ClusterState)
    -> Finding?
  {
    let isV1 = cluster.nodes[change.origin].isV1(at: change.made.lowerBound)
    guard let first = deliveries.compactMap(\.to).min() else { return nil }
    let behind = deliveries.filter { delivery in
      let differedMs = (delivery.from ?? first) - first - delivery.downMs
      return !delivery.isPresumed && differedMs > (isV1 ? splitLimitV1 : splitLimit)
    }
    guard let until = behind.compactMap(\.from).max() else { return nil }
    let applied = deliveries.filter { $0.to != nil }
    return Finding(
      rule: .splitView, severity: .critical, verdict: .likely, began: first, ended: until,
      healed: !behind.contains(where: \.isOngoing), affected: behind.map(\.node),
      measured: [.differedMs: until - first],
      evidence: behind.flatMap(\.evidence) + applied.flatMap(\.evidence).prefix(2))
  }
}

extension OperationResult {
  /// The result with these returns, also in the findings that date them.
  fileprivate func dated(by returns: [Return]) -> OperationResult {
    var findings = findings
    for index in findings.indices where findings[index].measured[.backAfterMs] != nil {
      findings[index].measured[.backAfterMs] = returns.afterMs
      let nodes = findings[index].affected + returns.filter(\.isListed).map(\.node)
      findings[index].affected = Set(nodes).sorted()
    }
    return with(returns: returns, findings: findings)
  }
}

extension Finding {
  /// The finding with the fields that all findings of an operation share.
  func about(
    _ operation: Operation, _ deliveries: [Delivery], _ causes: [CandidateCause],
    _ cluster: ClusterState
  ) -> Finding {
    var finding = with(causes)
    let node = operation.span?.node ?? .none
    finding.subject = Finding.Subject(operation)
    if rule.descriptor.consequence == .ofNodes {
      finding.channel = cluster.requests.channel(of: operation)
    }
    finding.operated = operation.requested?.node ?? .none
    // A successful request that was not forwarded ran on the receiving node.
    finding.executed = operation.executed?.node ?? (operation.wasAccepted ? node : .none)
    if cluster.requests.isExecutedByOwner(operation) == true { finding.owner = node }
    // A finding is no more certain than the identification of its instance.
    finding.verdict = min(verdict, operation.identified)
    let late =
      rule.descriptor.role == .outcome ? deliveries.filter { affected.contains($0.node) } : []
    if !late.isEmpty, late.allSatisfy(\.isDoubtful) {
      finding.verdict = min(finding.verdict, .possible)
    }
    finding.evidence.insert(Citation(operation.opener), at: 0)
    finding.opener = Citation(operation.opener)
    if !operation.instance.isNone {
      finding.key = cluster.names.text(cluster.names.address(operation.instance))
    } else if !operation.client.isNone {
      finding.key = cluster.names.text(operation.client)
    }
    return finding
  }

  /// The finding with the other causes as its alternatives.
  fileprivate func with(_ causes: [CandidateCause]) -> Finding {
    var finding = self
    let isOfSync = rule == .syncDelay || rule == .syncMissing
    finding.alternatives = causes.filter {
      $0.name.rawValue != rule.rawValue && !(isOfSync && $0.name == .sync)
    }
    return finding
  }
}
