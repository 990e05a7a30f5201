import Analysis
import Detectors
package import Primitives

extension Facts.Finding {
  /// Describes a lost connection to a followed node as a finding, which every kind of alert receiver understands.
  package static func lostConnection(
    to node: InputText, during interval: Facts.Interval, isOver: Bool
  ) -> Self {
    var finding = Self()
    finding.rule = "not-connected"
    finding.id = "\(finding.rule)-\(node.unredacted)-\(interval.from ?? 0)"
    finding.severity = .warning
    finding.verdict = .proved
    finding.healed = isOver
    finding.nodes.affected = [node]
    finding.interval = interval
    return finding
  }
}
