@testable import Live
@testable import Outputs

extension FollowMessage {
  /// The message about a finding that stands alone.
  init(_ finding: Facts.Finding, _ kind: IncidentChange.Kind = .new, of report: Facts = Facts()) {
    let source = Source(Diagnosis(report))
    source.citedIDs = finding.evidence
    let change = IncidentChange(kind, finding, finding.severity, at: finding.start)
    self.init(.incident(change, id: finding.id), at: change.at, source)
  }
}
