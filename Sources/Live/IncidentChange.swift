package import Detectors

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
}

extension IncidentChange {
  /// The message for an entry that has left the report; nil if it needs none.
  package init?(
    disproved entry: ChangeTracker.Entry, dispositions: (Facts.Finding) -> [Disposition],
    at moment: FollowMoment
  ) {
    guard let lead = entry.lead, entry.wasPrinted else { return nil }
    let dispositions = dispositions(lead)
    self.init(.takenBack, lead, entry.severity, at: moment.newest)
    // A check fails only while its instance is registered, and an error that is explained was still logged.
    if lead.isUnresolvedIssue || lead.matches(.healthCheckFailing)
      || dispositions.contains(where: { $0 == .resolved || $0 == .explained })
    {
      (kind, healedAt) = (.healed, moment.newest)
    }
  }
}
