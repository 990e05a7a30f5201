import Events
import Primitives

/// The warnings and critical findings of other rules, indexed by cited record, and by node and time.
final class OtherFindingsIndex {
  /// For each record, the highest severity of a finding that cites it.
  private var citing: [RecordRef: Severity] = [:]
  /// The findings about the health of each node.
  private var byNode: [NodeID: FindingsByTime] = [:]
  /// The `push-failed` findings of each node by subscriber, and all of them under an empty name.
  private var failedPushes: [NodeID: [String: FindingsByTime]] = [:]

  private struct FindingsByTime {
    let all: [Finding]
    let periods: PeriodIndex

    init(_ all: [Finding]) {
      self.all = all
      periods = PeriodIndex(all.borrowed.map { ($0.began, $0.ended) })
    }

    /// Whether a finding at the time of an error satisfies a condition.
    func contains(around error: Finding, where isWanted: (Finding) -> Bool) -> Bool {
      let margin = LoggedErrorRules.near
      return periods.indices(begunBy: error.ended + margin, lastingUntil: error.began - margin)
        .contains { all.borrowed.withElement(at: $0, isWanted) }
    }
  }

  init(_ findings: [Finding]) {
    var ofNodes: [NodeID: [Finding]] = [:]
    var ofPushes: [NodeID: [String: [Finding]]] = [:]
    findings.borrowed.visit { finding in
      for line in finding.evidence {
        citing[line.ref] = max(citing[line.ref] ?? .info, finding.severity)
      }
      guard finding.rule.descriptor.topic == .nodes || finding.rule == .pushFailed else { return }
      for node in Set(finding.affected + [finding.from, finding.to]) {
        guard finding.rule == .pushFailed else {
          ofNodes[node, default: []].append(finding)
          continue
        }
        for host in Set(["", finding.key]) {
          ofPushes[node, default: [:]][host, default: []].append(finding)
        }
      }
    }
    byNode = ofNodes.mapValues(FindingsByTime.init)
    failedPushes = ofPushes.mapValues { $0.mapValues(FindingsByTime.init) }
  }

  /// Whether the node has such a `push-failed` finding at the time of an error, about the subscriber that it names, if any.
  func hasPushFailure(
    on node: NodeID, around error: Finding, where isWanted: (Finding) -> Bool = { _ in true }
  ) -> Bool {
    failedPushes[node]?[error.subscriber]?.contains(around: error, where: isWanted) == true
  }

  /// True for an error that is over, and only says that a member without logs was away while the node had lost it.
  private func repeatsPastLoss(_ error: Finding, _ logged: LoggedError) -> Bool {
    guard error.healed == true, logged.suppressionConditions.contains(.disturbed),
      let node = error.affected.first
    else { return false }
    let hosts = [error.detail, error.key, logged.peer].map { $0.prefix { $0 != ":" } }
    return byNode[node]?.contains(around: error) { loss in
      loss.rule == .memberFlapping && loss.to.isNone && loss.healed == true && !loss.detail.isEmpty
        && hosts.contains(loss.detail.prefix { $0 != ":" })
        && error.began >= loss.began - LoggedErrorRules.near && error.ended <= loss.ended
    } == true
  }

  /// True if another finding covers the error: it cites the line, or its rule handles such lines for the same node
  /// and peer.
  func includeReport(of error: Finding, _ logged: LoggedError) -> Bool {
    if repeatsPastLoss(error, logged) { return true }
    // Other findings would omit the reason, but that of a member report would be advice for applications.
    guard !logged.hasReason || logged.isMemberReportWithClientReason else { return false }
    if error.evidence.contains(where: { citing[$0.ref] ?? .info >= error.severity }) {
      return true
    }
    guard let event = logged.event, let node = error.affected.first else { return false }
    func covers(_ other: Finding) -> Bool {
      other.severity >= error.severity && other.rule.descriptor.events.contains(event)
        && (error.detail.isEmpty || other.detail == error.detail
          || !error.to.isNone && [other.from, other.to].contains(error.to))
    }
    if byNode[node]?.contains(around: error, where: covers) == true { return true }
    guard Rule.pushFailed.descriptor.events.contains(event) else { return false }
    return hasPushFailure(on: node, around: error) { $0.key == error.subscriber && covers($0) }
  }
}

extension Finding {
  /// The host that an error about a push names; empty if it names none.
  fileprivate var subscriber: String { String(key.prefix { $0 != "," }) }
}
