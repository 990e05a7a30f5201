import Analysis
import Primitives

/// The warnings and critical findings of other rules, indexed by cited record, and by node and time.
final class OtherFindingsIndex {
  /// For each record, the highest severity of a finding that cites it.
  private var citing: [RecordRef: Severity] = [:]
  private var byNode: [NodeID: (findings: [Finding], periods: PeriodIndex)] = [:]

  init(_ findings: [Finding]) {
    var lists: [NodeID: [Finding]] = [:]
    for finding in findings {
      for line in finding.evidence {
        citing[line.ref] = max(citing[line.ref] ?? .info, finding.severity)
      }
      guard finding.rule.descriptor.topic == .nodes || finding.rule == .pushFailed else { continue }
      for node in Set(finding.affected + [finding.from, finding.to]) {
        lists[node, default: []].append(finding)
      }
    }
    byNode = lists.mapValues { ($0, PeriodIndex($0.map { ($0.began, $0.ended) })) }
  }

  /// The node's findings at the time of an error that satisfy a condition.
  private func findings(on node: NodeID, around error: Finding, where isWanted: (Finding) -> Bool)
    -> [Finding]
  {
    guard let (all, periods) = byNode[node] else { return [] }
    let margin = LoggedErrorRules.near
    return periods.overlapping(from: error.began - margin, to: error.ended + margin)
      .filter { all.borrowed.withElement(at: $0, isWanted) }.map { all[$0] }
  }

  /// The `push-failed` findings of the node at the time of an error, about the subscriber that it names, if any.
  func pushFailures(on node: NodeID, around error: Finding) -> [Finding] {
    let host = error.key.prefix { $0 != "," }
    return findings(on: node, around: error) {
      $0.rule == .pushFailed && (host.isEmpty || host == $0.key)
    }
  }

  /// True for an error that is over, and only says that a member without logs was away while the node had lost it.
  private func repeatsPastLoss(_ error: Finding, _ logged: LoggedError) -> Bool {
    guard error.healed == true, logged.suppressionConditions.contains(.disturbed),
      let node = error.affected.first
    else { return false }
    let hosts = [error.detail, error.key, logged.peer].map { $0.prefix { $0 != ":" } }
    return !findings(on: node, around: error) { loss in
      loss.rule == .memberFlapping && loss.to.isNone && loss.healed == true && !loss.detail.isEmpty
        && hosts.contains(loss.detail.prefix { $0 != ":" })
        && error.began >= loss.began - LoggedErrorRules.near && error.ended <= loss.ended
    }.isEmpty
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
    return !findings(on: node, around: error) { other in
      other.severity >= error.severity && other.rule.descriptor.events.contains(event)
        && (other.rule != .pushFailed || error.key.prefix { $0 != "," } == other.key)
        && (error.detail.isEmpty || other.detail == error.detail
          || !error.to.isNone && [other.from, other.to].contains(error.to))
    }.isEmpty
  }
}
