package import Detectors
import Primitives

/// A change of an incident that users should hear of.
package struct IncidentChange {
  package enum Kind {
    case new
    case worse
    /// A node problem explains symptoms that were announced before, or has turned out to be of another kind.
    case cause
    /// The cause has ended and left something to do.
    case remains
    case healed
    case takenBack

    /// The nearest change that alert queues can store.
    package var basic: FindingChange {
      switch self {
      case .new: .new
      case .worse, .cause, .remains: .worsened
      case .healed: .healed
      case .takenBack: .takenBack
      }
    }
  }

  package var kind: Kind
  /// The finding whose title the message has.
  package var lead: Facts.Finding
  package internal(set) var severity: Severity
  /// The log time at which the change happened, or else was noticed.
  package var at: Int64
  package var began: Int64
  package var healedAt: Int64?
  /// Nil if the incident has left the report.
  package var incident: LiveIncident?
  /// The number of further incidents of the same kind that the message stands for.
  package var similarCount = 0

  package init(_ kind: Kind, _ lead: Facts.Finding, _ severity: Severity, at: Int64) {
    self.kind = kind
    self.lead = lead
    self.severity = severity
    self.at = at
    began = lead.start
  }

  /// The message for an entry that has left the report; nil if it needs none.
  init?(disproved entry: ChangeTracker.Entry, by facts: Facts, at moment: FollowMoment) {
    guard let lead = entry.lead, entry.wasPrinted else { return nil }
    self.init(.takenBack, lead, entry.severity, at: moment.newest)
    // A check fails only while its instance is registered, and an error that is explained was still logged.
    if lead.isUnresolvedIssue || lead.matches(.healthCheckFailing) || facts.accounts(for: lead)
      || facts.confirms(lead)
    {
      kind = .healed
      healedAt = moment.newest
    }
  }

  /// An early warning has no advice, because its cause is not known yet.
  package var hasAdvice: Bool {
    kind.basic.hasAdvice(for: lead) && incident?.isEarlyWarning != true
  }
}

extension Facts {
  /// Whether a wrong listing shows that a finding about an instance was true, although another one has replaced it.
  func confirms(_ finding: Finding) -> Bool {
    guard finding.isAboutInstance, finding.subject.ip != nil else { return false }
    return wrongListings.borrowed.contains { row in
      row.isCertain && row.subject.ip == finding.subject.ip
        && row.subject.service == finding.subject.service
        && row.to >= finding.start && row.from <= finding.interval.to ?? .max
    }
  }
  /// Whether the errors of the same pattern on the same node are resolved or explained.
  fileprivate func accounts(for error: Finding) -> Bool {
    guard error.isLoggedError else { return false }
    return errorDecisions.contains { decision in
      guard [.resolved, .explained].contains(decision.disposition) else { return false }
      return decision.patterns.first == error.variant && error.nodes.affected == [decision.node]
    }
  }
}
