import Analysis
import Detectors

extension Incident {
  /// The instances that were listed wrongly, dropped or could not be changed, the worst first.
  /// - Complexity: O(findings + operations)
  var hurtInstances: [Report.Subject] {
    let faults = findings.borrowed.filter {
      $0.severity >= .warning && $0.verdict >= .likely && $0.isAboutInstance
    }
    let lagging = operations.filter { $0.effects.contains { $0.lag?.isCertain == true } }
    let subjects = [
      faults.map(\.subject), lagging.map(\.subject),
      unresolvedIssues.filter(\.isCertain).map(\.subject),
    ]
    // The lines of a gRPC client do not name the port.
    return subjects.joined().filter { $0.ip != nil }.grouped { [$0.service, $0.ip] }
      .flatMap { atAddress -> [Report.Subject] in
        let withPort = atAddress.filter { $0.port != nil }.grouped(by: \.port).map { $0[0] }
        return withPort.isEmpty ? [atAddress[0]] : withPort
      }
  }

  /// The title for several instances about which the members answer differently; nil for other incidents.
  var titleOfDifferences: Message? {
    guard nodeProblems.isEmpty, findings.count > 1, findings.allSatisfy(\.isFromAnswers),
      hurtInstances.count > 1
    else { return nil }
    let common = findings[0].nodes.affected.filter { node in
      findings.allSatisfy { $0.nodes.affected.contains(node) }
    }
    return common.isEmpty
      ? WordingSummary.listsDiffer.message
      : WordingSummary.listsDifferOn(nodes: NameList(common)).message
  }

  /// The number of `hurtInstances` for the title; nil if there are none, or if the title names the only one.
  var countForTitle: Int? {
    let count = hurtInstances.count
    return count > (nodeProblems.isEmpty ? 1 : 0) ? count : nil
  }
}
