import Analysis
import Detectors
package import Primitives

extension Facts {
  /// The filters other than `--about`.
  package var otherFilters: [Filter] { filters.filter { $0.option != "--about" } }

  /// True if members were asked, and none or not all of them answered.
  var lacksAnswers: Bool {
    guard let registry else { return false }
    return registry.members.isEmpty || !registry.silentNodes.isEmpty
  }

  package var areMembersWell: Bool {
    members.allSatisfy(\.isWell)
      && nodeProblems.allSatisfy { $0.isOver || $0.kind == .logHole }
  }

  /// The nodes that logged nothing about an offline, but whose state is inferred from the nodes that they were in sync with.
  package func inferredNodes(of operation: Operation) -> [InputText] {
    let silent = operation.effects.filter { $0.state == .notEvaluable && $0.lag == nil }
    let applied = operation.effects.filter { $0.state == .applied && $0.lag == nil }
    guard !silent.isEmpty, let moment = applied.compactMap(\.interval?.to).max(),
      let timeline = timelines.borrowed.first(where: {
        $0.subject.isSame(as: operation.subject)
      })
    else { return [] }
    return timeline.nodes.filter { history in
      silent.contains { $0.node == history.node }
        && history.periods.last { $0.from ?? .min <= moment }?.state == .offline
    }.map(\.node)
  }

  /// The histories of the instances that the incident's operations and findings are about, the main one first.
  package func instanceHistories(of incident: Incident) -> [Timeline] {
    let all = timelines
    var remaining = Dictionary(grouping: all.indices) { all[$0].subject.ip }
    let subjects = incident.operations.map(\.guess.subject) + incident.subjects
    return (subjects + incident.findings.map(\.subject)).compactMap { subject in
      let matches =
        remaining[subject.ip]?.filter {
          all[$0].subject.service == subject.service && all[$0].subject.isSame(as: subject)
        } ?? []
      // A history without a port is a second view of the same instance.
      guard let best = matches.first(where: { all[$0].subject.port != nil }) ?? matches.first else {
        return nil
      }
      remaining[subject.ip]?.removeAll {
        all[$0].subject.service == subject.service && all[$0].subject.isSame(as: all[best].subject)
      }
      return all[best]
    }
  }

  /// The indices of the findings that no node problem caused, and of all failed calls and results of operations.
  package var independentFindings: [Int] {
    let listed = consequenceIDs
    return findings.borrowed.indices {
      !listed.contains($0.id) || $0.isOperationResult || $0.calls != nil
    }
  }
}

extension Facts.Finding {
  /// True if the finding reports a bad result of a requested operation.
  fileprivate var isOperationResult: Bool {
    severity >= .warning && subject != Facts.Subject()
      && (nodes.operated != nil || nodes.executed != nil)
  }
}

extension Facts.Operation {
  /// True for a successful update to weight 0, which operators use instead of an offline.
  package var setsZeroWeight: Bool { kind == .update && weight?.to == 0 && status ?? 200 < 400 }
}
