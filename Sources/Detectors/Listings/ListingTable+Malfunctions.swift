import Cluster
import Events
import Primitives

// The parts of Nacos that the histories show not to work.
extension ListingTable {
  /// The findings about them; `others` has the lost members.
  package func malfunctions(besides others: [Finding], _ results: [OperationResult]) -> [Finding] {
    deadConnections + failedCopies + lateSyncs(besides: others, results)
  }

  /// The findings without those about whose lines one of the `malfunctions` says more.
  package func removingRestated(_ findings: [Finding], by malfunctions: [Finding]) -> [Finding] {
    let rest =
      malfunctions.isEmpty
      ? findings : findings.borrowed.filter { !isRestated($0, by: malfunctions) }
    return mergingFailedPushes(in: rest)
  }

  /// One finding for each client that confirms no pushes, which says so if the client is known to run.
  private func mergingFailedPushes(in findings: [Finding]) -> [Finding] {
    var all = findings
    for silence in history.lives.unexplainedSilences {
      let own = all.borrowed.indices { isAboutPushes($0, in: silence) && $0.variant == .main }
      guard !own.isEmpty else { continue }
      if history.lives.dropsSilentConnections(silence.node) {
        for index in own { all[index].variant = .alive }
      }
      all.removeAll { finding in
        guard finding.isLoggedError, let line = finding.opener else { return false }
        return line.log == .namingPush && line.node == silence.node
          && (silence.began...silence.last.at).contains(line.at)
      }
    }
    return all
  }

  private func isAboutPushes(_ finding: Finding, in silence: SilentConnections.Silence) -> Bool {
    finding.rule == .pushFailed && finding.began <= silence.last.at
      && silence.began <= finding.ended
      && IPAddress.canonical(finding.key) == cluster.names.text(silence.host)
  }

  private func isRestated(_ finding: Finding, by malfunctions: [Finding]) -> Bool {
    guard finding.rule == .pushFailed || finding.isLoggedError, let line = finding.opener else {
      return false
    }
    return malfunctions.contains { one in
      if one.rule == .copyFailed { return one.evidence.contains { $0.ref == line.ref } }
      guard one.rule == .deadConnection, line.log == .namingPush,
        (one.began...one.ended).contains(line.at)
      else { return false }
      return finding.isLoggedError
        || one.instances.contains {
          cluster.names.text($0.key.host) == IPAddress.canonical(finding.key)
        }
    }
  }

  // MARK: dead connections

  /// One finding for the hosts that were silent together, except those that are known to be only subscribers.
  private var deadConnections: [Finding] {
    let each = history.lives.deadConnections.compactMap { silence -> Finding? in
      let keys = history.lives.lives(at: .host(silence.host)).filter {
        $0.stages[silence.overdue].kind == .unresponsive
      }.map(\.key)
      guard !keys.isEmpty || !history.lives.showsRegistrations(of: silence) else { return nil }
      let end = silence.end(asOf: history.moment).flatMap { $0 <= history.moment ? $0 : nil }
      var finding = Finding(
        rule: .deadConnection, severity: keys.isEmpty ? .warning : .critical, verdict: .likely,
        began: silence.began,
        ended: end ?? history.moment, healed: end != nil, affected: [silence.node],
        evidence: [silence.first, silence.disconnect ?? silence.last], opener: silence.first,
        detail: cluster.names.text(silence.host))
      var unnamed = InstanceKey(.none, client: .none, cluster.names)
      unnamed.host = silence.host
      finding.instances = (keys.isEmpty ? [unnamed] : keys).map {
        AffectedInstance(key: $0, from: silence.began, to: end)
      }
      return finding
    }
    return NodeProblemFinder.runs(of: each, maxGapMs: 0).map { run in
      var finding = Finding(joining: run)
      let hosts = run.filter { $0.healed == finding.healed }.map(\.detail)
      finding.detail = Finding.detail(naming: hosts)
      finding.measured = [
        .clients: Int64(Set(hosts).count), .silentMs: run.map { $0.ended - $0.began }.max() ?? 0,
      ]
      return finding
    }
  }

  // MARK: failed copies

  private var failedCopies: [Finding] {
    let each = history.lastingCopies.map { copy, origin, end in
      Finding(
        rule: .copyFailed, severity: .critical, verdict: .likely, began: copy.line.at,
        ended: end ?? history.moment, healed: end != nil,
        subject: Finding.Subject(service: origin.service, client: copy.client),
        affected: [copy.line.node],
        evidence: [copy.line], opener: copy.line,
        key: cluster.names.text(copy.client), variant: copy.isOfBatch ? .batch : .main)
    }
    return Dictionary(grouping: each, by: \.subject).values.flatMap {
      NodeProblemFinder.runs(of: $0, maxGapMs: 0)
    }.map(Finding.init(joining:)).inOrder()
  }

  // MARK: late syncs

  /// The fewest late changes that say more about the nodes than about one client.
  private static let minLateCount = 3

  /// A finding for each delivery through Distro that took longer than a retry and a verification between sound nodes.
  private func slowDeliveries(_ results: [OperationResult]) -> [Finding] {
    // Only the absence of warnings shows that the nodes were sound.
    guard !cluster.isSearchResult else { return [] }
    let faults = cluster.servers.map { node in
      let own = history.problems.filter { $0.nodes.contains(node) && !$0.isMild }
      return PeriodSet(closed: own.compactMap { $0.blockage.window(for: [.distro, .logs]) })
    }
    var all: [Finding] = []
    func add(_ deliveries: [Delivery], from line: Citation, isOfConnection: Bool) {
      let isV1 = cluster.nodes[line.node].isV1(at: line.at)
      let due = line.at + Tolerance(isV1: isV1).split
      func isSound(_ node: NodeID) -> Bool {
        !faults[node].overlaps(from: line.at, through: due)
          && history.nodes[node].isMember(at: due) && history.nodes[node].isRunning(at: due)
      }
      // If the origin itself was late, the sync is not to blame.
      guard deliveries[line.node].lackedMs <= Tolerance.usualSync else { return }
      // From 2.0 on, a node does not send an HTTP instance for which it is not responsible.
      for delivery in deliveries where (isV1 || isOfConnection) && delivery.node != line.node {
        guard line.at + delivery.lackedMs > due, delivery.isCertain, delivery.reconnectedAt == nil,
          delivery.to != nil || delivery.isOngoing, isSound(delivery.node), isSound(line.node)
        else { continue }
        all.append(
          Finding(
            rule: .syncBehind, severity: .critical, verdict: .likely, began: line.at,
            ended: delivery.from ?? history.moment, healed: !delivery.isOngoing, from: line.node,
            affected: [line.node, delivery.node], evidence: [line] + delivery.evidence.prefix(1),
            opener: line))
      }
    }
    changes.borrowed.visit { add($0.deliveries, from: $0.line, isOfConnection: !$0.client.isNone) }
    // The earlier connection of a provider that has reconnected stays until it expires.
    for result in results
    where result.operation.via == .grpc
      && cluster.clients.reconnectTime(of: result.operation.client) == nil
    {
      add(result.deliveries, from: Citation(result.operation.opener), isOfConnection: true)
    }
    return all
  }

  private func lateSyncs(besides others: [Finding], _ results: [OperationResult]) -> [Finding] {
    NodeProblemFinder.runs(of: slowDeliveries(results), maxGapMs: Tolerance.retryGap).compactMap {
      run in
      let count = Set(run.map(\.opener)).count
      guard count >= Self.minLateCount, run.contains(where: { $0.healed == true }) else {
        return nil
      }
      var finding = Finding(joining: run)
      finding.measured = [
        .count: Int64(count), .longestMs: run.map { $0.ended - $0.began }.max() ?? 0,
      ]
      let loss = others.borrowed.first {
        $0.rule == .memberFlapping && $0.from == finding.from && !finding.affected.contains($0.to)
          && $0.began <= run[0].ended && finding.began <= $0.ended
      }
      // A member without logs may have sent the changes, and lost the receiver.
      guard let loss else {
        return cluster.coverage.unreadMemberCount(at: finding.began) == 0 ? finding : nil
      }
      (finding.variant, finding.to, finding.key) = (.retries, loss.to, loss.key)
      finding.evidence += loss.evidence.prefix(1)
      if loss.healed != true, history.moment - finding.ended <= Tolerance.retryGap {
        (finding.healed, finding.ended) = (false, history.moment)
      }
      return finding
    }
  }
}

extension ClusterHistory {
  fileprivate typealias Origin = (service: ServiceID, line: Citation)

  /// The copies that no retry repaired; a restart of the receiver ends one too.
  fileprivate var lastingCopies: [(copy: FailedChanges.Copy, origin: Origin, end: Instant?)] {
    cluster.failedChanges.copies.compactMap { copy in
      let restart = cluster.nodes[copy.line.node].restarts.first { $0.at > copy.line.at }?.at
      let end = [copy.end, restart].compactMap(\.self).min()
      guard (end ?? moment) - copy.line.at > Tolerance().lag,
        cluster.coverage.has(.namingServer, on: copy.line.node),
        let origin = lives.origin(of: copy)
      else { return nil }
      return (copy, origin, end)
    }
  }

  /// The registrations that turned an instance into a batch, and failed on the peers; no line has their addresses.
  var failedBatches: [ProviderChange] {
    lastingCopies.filter(\.copy.isOfBatch).grouped(by: \.origin.line.ref).map { all in
      let (client, origin) = (all[0].copy.client, all[0].origin)
      var key = InstanceKey(origin.service, client: client, cluster.names)
      (key.host, key.client) = (.none, client)
      var deliveries = cluster.servers.map { Delivery($0, .unknown, .noLog) }
      for (copy, _, end) in all.reversed() {
        var lack = Delivery(copy.line.node, end == nil ? .missing : .replaced, .stillShown)
        (lack.from, lack.delayLow) = (end ?? moment, (end ?? moment) - origin.line.at)
        (lack.isOngoing, lack.evidence) = (end == nil, [copy.line])
        deliveries[lack.node] = lack
      }
      let change = Change(.registration, of: key, by: origin.line, cluster)
      return ProviderChange(change, line: origin.line, client: client, deliveries)
    }
  }

  var rowsOfFailedBatches: [WrongListing] {
    failedBatches.flatMap { batch in
      batch.deliveries.filter { $0.end != .unknown }.map { lack in
        WrongListing(
          kind: .missing, key: batch.change.key, node: lack.node, from: lack.evidence[0].at,
          to: lack.isOngoing ? nil : lack.from, isCertain: true, mechanism: .copyFailed,
          origin: lack.evidence[0].at, evidence: lack.evidence)
      }
    }
  }
}

extension Finding {
  /// The most parts whose lines a joined finding cites.
  private static let maxCitedParts = 8

  /// One finding with the period, the nodes and the worst severity of several, which are in time order.
  fileprivate init(joining all: [Finding]) {
    self = all[0]
    (ended, severity) = (
      all.map(\.ended).reduce(ended, max), all.map(\.severity).reduce(severity, max)
    )
    healed = all.allSatisfy { $0.healed == true }
    affected = Set(all.flatMap(\.affected)).sorted()
    evidence = all.prefix(Self.maxCitedParts).flatMap(\.evidence)
    instances = all.flatMap(\.instances)
  }
}

extension RuleDescriptor {
  static let syncBehind = RuleDescriptor(
    .syncBehind, about: .spread, severities: [.critical], detector: nil, events: [],
    role: .malfunction, consequence: .ofNodes, needs: [.distro])
  static let deadConnection = RuleDescriptor(
    .deadConnection, about: .view, severities: [.warning, .critical], detector: nil,
    events: [.pushFailed], role: .malfunction)
  static let copyFailed = RuleDescriptor(
    .copyFailed, about: .spread, severities: [.critical], detector: nil, events: [.copyFailed],
    role: .malfunction)
}
