package import Cluster
package import Detectors
import Primitives

// Properties from the rule's descriptor. A rule unknown to this release gets neutral defaults.
extension Facts.Finding {
  /// `Rule(rawValue:)` compares the id with every rule in turn.
  private static let rulesByID = Dictionary(firstOf: Rule.allCases.map { ($0.rawValue, $0) })

  /// Nil for a rule of a later release, and for a node problem or issue as a finding.
  package var knownRule: Rule? { Self.rulesByID[rule] }
  private var descriptor: RuleDescriptor? { knownRule?.descriptor }

  /// A grouping key shared by findings that differ only in their instance or node.
  package var kind: String { "\(rule) \(variant) \(reason)" }

  /// Compares `kind` without building it.
  package func isSameKind(as other: Self) -> Bool {
    (rule, variant, reason) == (other.rule, other.variant, other.reason)
  }

  /// The sort rank among findings of equal severity; topics that readers ask about first are lowest.
  package var topic: Int { descriptor?.topic.rawValue ?? 0 }

  /// The channels whose blockage can bring about the finding; any, for a node problem or issue as a finding.
  package var needs: [NodeChannel] {
    isRaftSymptom ? [.raft] : descriptor?.needs ?? NodeChannel.allCases
  }

  /// True for a permanent limitation of the Nacos version, as opposed to the result of a request.
  package var isStanding: Bool { descriptor?.isStanding ?? false }

  /// True if the problem goes on when the logs end.
  package var isOngoing: Bool {
    if let healed { return !healed }
    return switch descriptor?.topic {
    case .nodes, .logs: true
    default: isStanding
    }
  }

  /// True if the finding is a fault only when the operator did not intend it.
  package var dependsOnIntent: Bool { descriptor?.dependsOnIntent ?? false }

  /// True if the finding is only about the logs themselves, not about the cluster.
  package var isAboutLogs: Bool { descriptor?.topic == .logs && variant.isEmpty }

  /// True if the finding affects a specific instance or service, rather than a node or its logs.
  package var isAboutInstance: Bool {
    switch descriptor?.topic {
    case .instance, .spread, .view: subject != Facts.Subject()
    case .nodes, .logs, nil: false
    }
  }

  /// True if the finding can explain why a change was late, lost or undone on a node.
  package var isReason: Bool { descriptor?.role == .reason }

  /// True if the finding says that a part of Nacos does not work.
  package var isMalfunction: Bool { descriptor?.role == .malfunction }
  /// True if a fault of a node can be the cause of this finding.
  package var mayHaveReason: Bool { descriptor?.role == .outcome }

  /// Gives an error of a stored report its disposition, which JSON expresses through `healed`, `verdict` and `severity`.
  package mutating func restoreDisposition() {
    guard isLoggedError else { return }
    disposition =
      switch (healed, verdict) {
      case (true, _): .resolved
      case (_, .proved) where severity >= .warning: .toDo
      case (_, .proved): .harmless
      default: .toCheck
      }
  }

  /// True for an ongoing fault that needs action regardless of the operator's intent.
  package var isLeftToDo: Bool { severity >= .warning && mayBeTask && !dependsOnIntent }

  /// True for a logged error that is to do or to check, and for any other finding that is ongoing.
  package var mayBeTask: Bool { disposition?.isTask ?? isOngoing }

  package var isLoggedError: Bool { matches(.loggedError) }
  package var isIgnoredList: Bool { matches(.emptyListIgnored) }
  package var isEmptyService: Bool { matches(.serviceEmpty) }

  /// True if a line states the finding outright, so that it needs no history of the cluster.
  package var isStatedByLog: Bool { matches(anyOf: .loggedError, .emptyListIgnored) }

  private var repetitions: Int64 { measured[.count] ?? 1 }

  /// True if the finding covers several periods in which a service had no instance.
  var wasEmptyAgain: Bool { isEmptyService && repetitions > 1 }

  /// True if the finding reports a service that still has no instance when the logs end.
  package var isStillEmpty: Bool { isEmptyService && isOngoing }

  /// True for an error with a known reason that was logged many times or keeps recurring.
  package var isFrequent: Bool { !reason.isEmpty && repetitions >= (isOngoing ? 3 : 10) }

  /// True for an error that is neither suppressed nor resolved, but has too few lines to count as a fault.
  package var isUnsettledError: Bool { disposition == .toCheck && severity == .notice }
}
