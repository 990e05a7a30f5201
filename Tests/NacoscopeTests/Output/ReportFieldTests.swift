import Cluster
import Events
import Outputs
import Primitives
import Testing

@testable import Diagnosis

@Suite("A report holds input only as InputText")
struct ReportFieldTests {
  /// The fields that hold ids, hashes, timestamps or the tool's own words.
  ///
  /// Outputs do not redact a `String`.
  private static let trusted = """
    Cause.evidence ErrorDecision.patterns ErrorDecision.rule Evidence.id Evidence.sha256 Evidence.written
    Facts.filters Facts.omittedCounts FailedCalls.client FailedCalls.failure Finding.evidence Finding.id Finding.reason
    Finding.references Finding.rule Finding.variant Heartbeats.evidence LogCoverage.log
    NodeClock.zoneNames Delivery.cause Delivery.evidence Delivery.finding NodeProblem.evidence NodeProblem.findings NodeProblem.id Operation.evidence Operation.id
    SyncStatistics.kind ToolInfo.name ToolInfo.patterns ToolInfo.pcre2 ToolInfo.version
    UnevaluatedRule.rule UnresolvedIssue.cause UnresolvedIssue.evidence UnresolvedIssue.operation
    VisibilityPeriod.evidence WrongListing.cause WrongListing.evidence WrongListing.finding WrongListing.operations
    Zone.offset
    """

  /// The fields of the analysis that reach an output only as the arguments of a message, which are redacted.
  private static let arguments =
    "NodeProblem.decidingLog NodeProblem.groups NodeProblem.move NodeProblem.peers"

  /// Adds each field whose type has a `String`, as `Type.field`, and descends into the others.
  private func addStringFields(of value: Any, to found: inout Set<String>) {
    guard !(value is InputText || value is Facts.Citations) else { return }
    // These are texts of the tool or of a pattern file.
    guard !(value is Bilingual || value is PatternDefinition) else { return }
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
      Facts.LateRecordSummary(), Facts.InputProblem("", .unused),
    ]
    for part in optionalParts { addStringFields(of: part, to: &found) }
    let expected = "\(Self.trusted) \(Self.arguments)".split(whereSeparator: \.isWhitespace)
    #expect(found.sorted() == expected.map(String.init).sorted())
  }
}
