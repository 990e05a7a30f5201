import Cluster
import Events
import Primitives

// Every wrong listing belongs to a finding, through which it gets its severity, and is a task while it lasts.
extension ListingTable {
  /// For each row, the index of the finding that reports it.
  package func reporters(among findings: [Finding]) -> [Int?] {
    guard !rows.isEmpty else { return [] }
    let reporters = ListingReporters(findings, source)
    return rows.borrowed.map { reporters.index(for: $0) }
  }

  /// The findings for the rows that no other rule reports, or that go on without being a task.
  package func findings(besides others: [Finding], issues: [UnresolvedIssue]) -> [Finding] {
    let tasks = Set(issues.filter { $0.kind == .stillShown }.map { place($0.subject) })
    func isUnreported(_ row: WrongListing, by reporter: Int?) -> Bool {
      guard row.isCertain else { return false }
      guard row.to == nil else { return reporter == nil }
      if row.kind == .stale, tasks.contains(Place(service: row.key.service, host: row.key.host)) {
        return false
      }
      return reporter.map { others[$0].healed != false && !others[$0].rule.descriptor.isStanding }
        ?? true
    }
    let droppedCopies = others.borrowed.filter {
      $0.rule == .halfOpenConnection && $0.variant == .again
    }
    var episodes: [[WrongListing]] = []
    var latest: [InstanceKey: Int] = [:]
    for (row, reporter) in zip(rows, reporters(among: others))
    where isUnreported(row, by: reporter) {
      if let index = latest[row.key],
        episodes[index].reversed().contains(where: {
          $0.kind == row.kind && row.from <= ($0.to ?? row.from) + Tolerance.retryGap
        })
      {
        episodes[index].append(row)
      } else {
        latest[row.key] = episodes.count
        episodes.append([row])
      }
    }
    return episodes.map { finding($0, droppedCopies: droppedCopies) }
  }

  private func finding(_ rows: [WrongListing], droppedCopies: [Finding]) -> Finding {
    let first = rows[0]
    let byNode = Dictionary(
      rows.map { ($0.node, ($0.to ?? history.moment) - $0.from) }, uniquingKeysWith: +)
    let longest = byNode.values.max() ?? 0
    let open = rows.filter { $0.to == nil }
    // Until a retry and a verification have had their time, Nacos may still repair it.
    let isLasting = longest > Tolerance(isV1: cluster.nodes[first.node].isV1(at: first.from)).split
    var finding = Finding(
      rule: .wrongListing, severity: isLasting ? .critical : .notice, verdict: .likely,
      began: first.from, ended: rows.map { $0.to ?? history.moment }.max() ?? first.from,
      healed: open.isEmpty)
    (finding.listing, finding.subject, finding.measured) = (
      first, subject(of: first), [.lastedMs: longest]
    )
    finding.affected = open.isEmpty ? byNode.keys.sorted() : open.map(\.node).sorted()
    (finding.opener, finding.evidence) = (first.evidence.first, first.evidence)
    finding.key =
      "\(first.kind) \(cluster.names.serviceName(first.key.service)) \(cluster.names.text(first.key.host))"
    finding.variant =
      switch (first.kind, first.mechanism) {
      case (.stale, .oldConnection): .connection
      case (.stale, _): .main
      case (.missing, .droppedWhileAlive): isExpiredCopy(first, droppedCopies) ? .copy : .dropped
      case (.missing, _): .missing
      }
    return finding
  }

  /// True if a node let its copy of a connection expire while the provider stayed connected to another node.
  private func isExpiredCopy(_ row: WrongListing, _ droppedCopies: [Finding]) -> Bool {
    guard row.connection?.isReconnecting == false else { return false }
    return droppedCopies.borrowed.contains {
      $0.to == row.node && $0.began <= row.from && row.from <= $0.ended + Tolerance.listRebuild
    }
  }

  /// The instance or, if no line names its port, its provider's last connection.
  private func subject(of row: WrongListing) -> Finding.Subject {
    let key = row.key
    if let instance = cluster.names.knownInstance(key.service, key.address) {
      return Finding.Subject(service: key.service, instance: instance)
    }
    return Finding.Subject(service: key.service, client: row.connection?.last ?? key.client)
  }
}

// This rule reads the table of wrong listings, and has no detector.
extension RuleDescriptor {
  static let wrongListing = RuleDescriptor(
    .wrongListing, about: .view, severities: [.notice, .critical], detector: nil, events: [],
    role: .outcome, consequence: .ofCluster, needs: [.distro, .clients, .copies])
}
