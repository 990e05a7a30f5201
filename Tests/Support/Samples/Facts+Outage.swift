import Cluster
import Detectors
import Primitives

@testable import Diagnosis

extension Facts {
  /// Adds a fault that goes on, and that has cut off both instances of the service `pay`.
  mutating func addOutage() {
    var finding = Finding(rule: Rule.providersVanished.rawValue, severity: .critical)
    (finding.id, finding.healed) = ("f1", false)
    finding.instances = (1...2).map {
      .init(subject: Subject(service: "pay", ip: "10.4.5.\($0)"), period: Interval())
    }
    finding.emptyServices = [Subject(service: "pay")]
    var fault = NodeProblem(id: "d1", kind: .clientsCut, nodes: nodes.map(\.id))
    fault.findings = [finding.id]
    (findings, nodeProblems) = ([finding], [fault])
  }
}
