import Analysis
import Primitives

/// The findings of other rules, indexed by cited record and by node.
struct OtherFindingsIndex {
  /// For each record, the highest severity of a finding that cites it.
  private var citing: [RecordRef: Severity] = [:]
  private var byNode: [NodeID: [Finding]] = [:]

  init(_ findings: [Finding]) {
    for finding in findings where finding.severity >= .warning {
      for line in finding.evidence {
        citing[line.ref] = max(citing[line.ref] ?? .info, finding.severity)
      }
      guard finding.rule.descriptor.topic == .nodes || finding.rule == .pushFailed else { continue }
      for node in Set(finding.affected + [finding.from, finding.to]) {
        byNode[node, default: []].append(finding)
      }
    }
  }

  /// The `push-failed` findings of the node at the time of an error, about the subscriber that it names, if any.
  func pushFailures(on node: NodeID, around error: Finding) -> [Finding] {
    let host = error.key.prefix { $0 != "," }
    return byNode[node, default: []].filter {
      $0.rule == .pushFailed && (host.isEmpty || host == $0.key)
        && $0.began - LoggedErrorRules.near <= error.ended
        && error.began - LoggedErrorRules.near <= $0.ended
    }
  }

  /// True if another finding covers the error: it cites the line, or its rule handles such lines for the same node
  /// and peer.
  func includeReport(of error: Finding, _ logged: LoggedError) -> Bool {
    // Other findings would omit the reason, but that of a member report would be advice for applications.
    guard !logged.hasReason || logged.isMemberReportWithClientReason else { return false }
    if error.evidence.contains(where: { citing[$0.ref] ?? .info >= error.severity }) {
      return true
    }
    guard let event = logged.event, let node = error.affected.first else { return false }
    return byNode[node]?.contains { other in
      other.severity >= error.severity && other.rule.descriptor.events.contains(event)
        && other.began - LoggedErrorRules.near <= error.ended
        && error.began - LoggedErrorRules.near <= other.ended
        && (other.rule != .pushFailed || error.key.prefix { $0 != "," } == other.key)
        && (error.detail.isEmpty || other.detail == error.detail
          || !error.to.isNone && [other.from, other.to].contains(error.to))
    } ?? false
  }
}
