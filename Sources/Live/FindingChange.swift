import Analysis
import Detectors
import Primitives

/// The change of a finding's state that causes it to be reported.
package enum FindingChange: String, Sendable, CaseIterable {
  case new
  case worsened = "worse"
  case healed
  /// The finding was reported, but later lines disproved it.
  case takenBack = "taken back"

  /// The change that a reader who has heard of neither needs; nil if a new finding was taken back.
  package func followed(by later: FindingChange) -> FindingChange? {
    self != .new ? later : later == .takenBack ? nil : .new
  }

  /// Whether the message includes advice; the causes of failed calls are complete only when the calls have ended.
  package func hasAdvice(for finding: Facts.Finding) -> Bool {
    self == .healed ? finding.calls != nil : self != .takenBack
  }
}

// Recognises a finding across the reports of a live run.
extension Facts.Finding {
  /// Findings this close together are near each other by default, in ms.
  static let nearMs = OwnDuration.seconds(10)

  /// Whether two findings describe the same problem, ignoring subject fields that one of them lacks.
  package func isSame(as other: Facts.Finding) -> Bool {
    func agree(_ a: InputText?, _ b: InputText?) -> Bool { a == nil || b == nil || a == b }
    guard rule == other.rule else { return false }
    return interval.from == other.interval.from
      ? agree(subject.ip, other.subject.ip) && agree(subject.service, other.subject.service)
        && (nodes.affected.isEmpty || other.nodes.affected.isEmpty
          || !Set(nodes.affected).isDisjoint(with: other.nodes.affected))
      : isAboutNodesOnly && other.isAboutNodesOnly && nodes.affected == other.nodes.affected
        && isNear(other)
  }

  /// Whether the finding concerns only nodes, not an instance or service.
  private var isAboutNodesOnly: Bool {
    subject.ip == nil && subject.service == nil && !nodes.affected.isEmpty
  }

  /// Whether two findings overlap in time or are only seconds apart.
  ///
  /// The estimated time of a node's pause shifts as more of its logs arrive.
  func isNear(_ other: Facts.Finding, withinMs maxGapMs: Int64 = Self.nearMs) -> Bool {
    guard let begin = interval.from, let otherBegin = other.interval.from else { return false }
    return begin <= (other.interval.to ?? otherBegin) + maxGapMs
      && otherBegin <= (interval.to ?? begin) + maxGapMs
  }

  /// Whether the finding ended before the logs of one of its nodes now begin, so that its absence disproves nothing.
  func precedesLogs(of scope: Facts.Scope) -> Bool {
    // Differences are forgotten a day after their end.
    if isFromAnswers { return healed == true }
    let own = scope.writers.filter { nodes.affected.contains($0.name) }
    // A report that covers only the last hours still has what is open.
    let begin = scope.isRolling && healed == false ? nil : scope.span.from
    let begins = own.map(\.begin) + [begin]
    return interval.to ?? interval.from ?? .max < begins.compactMap(\.self).max() ?? .min
  }

  /// Whether the finding is over and so old that it is news only because the run has forgotten its context.
  package func isBeforeRetention(of scope: Facts.Scope) -> Bool {
    guard scope.isRolling, healed != false, let begin = scope.span.from else { return false }
    return interval.to ?? interval.from ?? .max < begin + Retention.marginMs
  }

}
