import Detectors

/// A change of an incident that users should hear of.
struct IncidentChange {
  enum Kind {
    case new
    case worse
    /// A node problem explains symptoms that were announced before.
    case cause
    /// The cause has ended and left something to do.
    case remains
    case healed
    case takenBack
  }

  var kind: Kind
  /// The finding whose title the message has.
  var lead: Report.Finding
  var severity: Report.Severity
  /// The log time at which the change happened, or else was noticed.
  var at: Int64
  var began: Int64
  var healedAt: Int64?
  /// Nil if the incident has left the report.
  var incident: LiveIncident?
  /// The number of further incidents of the same kind that the message stands for.
  var similarCount = 0

  init(_ kind: Kind, _ lead: Report.Finding, _ severity: Report.Severity, at: Int64) {
    self.kind = kind
    self.lead = lead
    self.severity = severity
    self.at = at
    began = lead.start
  }
}

extension IncidentChange {
  /// The message for an entry that has left the report; nil if it needs none.
  init?(disproved entry: ChangeTracker.Entry, in report: Report, at moment: FollowMoment) {
    guard let lead = entry.lead, entry.wasPrinted else { return nil }
    let dispositions = report.errorDecisions.filter {
      lead.isLoggedError && $0.patterns.first == lead.variant && lead.nodes.affected == [$0.node]
    }.map(\.disposition)
    self.init(.takenBack, lead, entry.severity, at: moment.newest)
    if lead.isUnresolvedIssue || dispositions.contains(.resolved) {
      guard entry.phase != .over else { return nil }
      (kind, healedAt) = (.healed, moment.newest)
    } else if dispositions.contains(.explained) {
      return nil
    }
  }
}
