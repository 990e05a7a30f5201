import Cluster
import Detectors
import Diagnosis
import Primitives
import Scenarios
import Testing

/// The results of running all rules on a scenario.
struct ScenarioResults {
  var clusterState: ClusterState
  var operationResults: [OperationResult]
  /// The findings that do not belong to an operation.
  var standing: [Finding]
  var audit: LogAudit

  private var all: [Finding] { operationResults.flatMap(\.findings) + standing }

  /// All findings except `service-empty`, since most scenarios remove their only instance.
  var findings: [Finding] { all.filter { $0.rule != .serviceEmpty } }

  /// The findings of a rule.
  func findings(_ rule: Rule) -> [Finding] { all.filter { $0.rule == rule } }

  /// The verdict and reason of a candidate cause as text; empty if the operation has no cause analysis.
  func verdict(_ name: CandidateCause.Name, of number: Int = 0) -> String {
    guard let cause = cause(name, of: number) else { return "" }
    return "\(cause.verdict.rawValue) \(cause.because.rawValue)"
  }

  /// A cause of an operation.
  func cause(_ name: CandidateCause.Name, of number: Int = 0) -> CandidateCause? {
    guard number < operationResults.count else { return nil }
    return operationResults[number].differential.first { $0.name == name }
  }
}

extension Scenario {
  /// Runs all rules on the scenario, as a batch run does.
  func judged(to end: Double? = nil, limits: [(String, String, Int64)] = []) -> ScenarioResults {
    var detectors = DetectorSet(nodeCount: nodeCount, limits: limits)
    var audit = LogAudit(nodeCount: nodeCount)
    let clusterState = play(
      to: end,
      second: {
        detectors.advance(to: $0, $1)
        audit.advance(to: $0, $1)
      },
      observe: { event, state in
        defer { audit.observe(event, state) }
        switch state.role(of: event.node) {
        case .server: detectors.observe(event, state)
        case .application: detectors.observeApplication(event, state)
        }
      })
    detectors.finish(clusterState)
    audit.finish(clusterState)
    #expect(audit.undeclared.isEmpty, "add them to `logs` of the detector")
    let verdicts = ScenarioResults(
      clusterState: clusterState, operationResults: detectors.operations.results,
      standing: LogAssessment.standing(of: detectors, at: clusterState.now), audit: audit)
    for finding in verdicts.findings {
      let descriptor = finding.rule.descriptor
      #expect(
        descriptor.severities.contains(finding.severity), "\(finding.rule) \(finding.severity)")
      #expect(
        descriptor.variants.contains(finding.variant.rawValue),
        "\(finding.rule) '\(finding.variant)'")
    }
    return verdicts
  }
}

extension Finding {
  /// The finding's severity, verdict and variant as text.
  var grade: String {
    "\(severity.rawValue) \(verdict.rawValue)" + (variant == .main ? "" : " \(variant.rawValue)")
  }
}
