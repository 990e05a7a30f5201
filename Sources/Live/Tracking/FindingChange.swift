import Detectors
import Events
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
    switch (self, later) {
    case (.new, .takenBack): nil
    case (.new, _): .new
    default: later
    }
  }

  /// Whether the message includes advice; the causes of failed calls are complete only when the calls have ended.
  package func hasAdvice(for finding: Facts.Finding) -> Bool {
    switch self {
    case .new, .worsened: true
    case .healed: finding.isAboutCalls
    case .takenBack: false
    }
  }
}

// Recognises a finding across the reports of a live run.
extension Facts.Finding {
  /// Findings this close together are near each other by default, in ms.
  static let nearMs = OwnDuration.seconds(10)

  /// Whether two findings describe the same problem, ignoring subject fields that one of them lacks.
  package func isSame(as other: Facts.Finding) -> Bool {
    func agree(_ field: (Facts.Subject) -> InputText?) -> Bool {
      if let own = field(subject), let theirs = field(other.subject) { own == theirs } else { true }
    }
    guard rule == other.rule else { return false }
    guard interval.from == other.interval.from else {
      return isAbout(sameNodesAs: other) && isNear(other)
    }
    guard agree(\.ip), agree(\.service) else { return false }
    if nodes.affected.isEmpty || other.nodes.affected.isEmpty { return true }
    return nodes.affected.contains(where: other.nodes.affected.contains)
  }

  /// Whether both findings concern the same nodes, and no instance or service.
  private func isAbout(sameNodesAs other: Facts.Finding) -> Bool {
    guard !subject.isNamed, !other.subject.isNamed, !nodes.affected.isEmpty else { return false }
    return nodes.affected == other.nodes.affected
  }

  /// Whether two findings overlap in time or are only seconds apart.
  ///
  /// The estimated time of a node's pause shifts as more of its logs arrive.
  func isNear(_ other: Facts.Finding, withinMs maxGapMs: Int64 = Self.nearMs) -> Bool {
    guard let begin = interval.from, let otherBegin = other.interval.from else { return false }
    return begin <= other.end + maxGapMs && otherBegin <= end + maxGapMs
  }

  /// Whether the finding ended before the logs of one of its nodes now begin, so that its absence disproves nothing.
  func precedesLogs(of scope: Facts.Scope) -> Bool {
    // Differences are forgotten a day after their end.
    if isFromAnswers { return healed == true }
    let own = scope.writers.filter { nodes.affected.contains($0.name) }
    if own.map(\.begin).contains(where: precedes) { return true }
    // A report that covers only the last hours still has what is open.
    if scope.isRolling, healed == false { return false }
    return precedes(scope.span.from)
  }

  /// Whether the finding is over and so old that it is news only because the run has forgotten its context.
  package func isBeforeRetention(of scope: Facts.Scope) -> Bool {
    guard scope.isRolling, healed != false, let begin = scope.span.from else { return false }
    return precedes(begin + Retention.marginMs)
  }

  /// The end so far or, without one, the start.
  var lastKnownTime: Int64? { interval.to ?? interval.from }

  private func precedes(_ time: Int64?) -> Bool {
    if let lastKnownTime, let time { lastKnownTime < time } else { false }
  }
}
