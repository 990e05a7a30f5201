import Analysis
import Primitives
import Outputs
import Testing

@Suite("A report holds input only as InputText")
struct ReportFieldTests {
  /// The fields that hold ids, hashes, timestamps or the tool's own words.
  ///
  /// Outputs do not redact a `String`.
  private static let trusted = """
    Cause.evidence ErrorDecision.patterns ErrorDecision.rule Evidence.id Evidence.sha256 Evidence.written
    FailedCalls.client FailedCalls.failure Finding.evidence Finding.id Finding.reason Finding.references Finding.rule
    Finding.titleFields Finding.variant LogCoverage.log NodeEffect.basis NodeEffect.evidence NodeProblem.evidence
    NodeProblem.findings NodeProblem.id NodeProblem.wording Operation.evidence Operation.id PropagationLag.cause Report.filters
    Report.harmless Report.meanings Report.omittedCounts SyncStatistics.kind ToolInfo.name ToolInfo.patterns
    ToolInfo.pcre2 ToolInfo.version UnevaluatedRule.rule UnresolvedIssue.cause UnresolvedIssue.evidence
    UnresolvedIssue.operation VisibilityPeriod.evidence WrongListing.cause WrongListing.evidence WrongListing.finding WrongListing.operations Zone.offset
    """

  /// Adds each field whose type has a `String`, as `Type.field`, and descends into the others.
  private func addStringFields(of value: Any, to found: inout Set<String>) {
    guard !(value is InputText || value is Message || value is Facts.Citations) else { return }
    let mirror = Mirror(reflecting: value)
    for (label, child) in mirror.children.prefix(mirror.displayStyle == .collection ? 3 : .max) {
      if mirror.displayStyle == .struct, let label, "\(type(of: child))".contains("String") {
        found.insert("\(mirror.subjectType).\(label)")
      }
      addStringFields(of: child, to: &found)
    }
  }

  @Test func stringFields() {
    var found: Set<String> = []
    for name in ["long-running", "failed-calls", "offline-one-node-behind", "log-missing"] {
      let report = Fixture(name).report
      addStringFields(of: (report, report.evidence.read(["e1"])), to: &found)
    }
    let optionalParts: [Any] = [
      ClusterStatus(), ClusterStatus.Row(), ClusterStatus.Cell(state: .gone), Facts.SkippedInput(),
      Facts.LateRecordSummary(), Facts.InputProblem("", Message()),
    ]
    for part in optionalParts { addStringFields(of: part, to: &found) }
    #expect(found.sorted() == Self.trusted.split(whereSeparator: \.isWhitespace).map(String.init))
  }
}
