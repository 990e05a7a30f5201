package import Cluster
package import Detectors
package import Primitives

extension Facts {
  package struct Finding: Sendable {
    package var id = ""
    /// The id of a `Rule`, also of a later release, or the kind of the node problem or issue that this stands for.
    package var rule = ""
    /// Selects one of the rule's message variants.
    package var variant = ""
    /// The pattern that says why an error was logged.
    package var reason = ""
    /// The action that a logged error needs; nil for other findings.
    package internal(set) var disposition: Disposition?
    package internal(set) var severity = Severity.info
    package internal(set) var verdict = Certainty.possible
    package var subject = Subject()
    package var nodes = NodeRoles()
    package var interval = Interval()
    package var healed: Bool?
    package var measured: [Measure: Int64] = [:]
    package internal(set) var origin = Origin.none
    package var alternatives: [Cause] = []
    package var evidence: [String] = []
    package var references: [String] = []
    /// True for a logged error that may be a bug although its advice does not say so.
    package var mayBeBug = false
    /// True if the logs do not show whether the problem has ended.
    package var mayBeOver = false
    /// True for an error last logged long before the logs end (`LoggedError.isOld`).
    package var isOld = false
    /// True for a logged error about Nacos or an instance.
    package var isAboutNacos = false
    /// The remote host or service that an application cannot reach (`LoggedError.lost`).
    package var lost: InputText?
    /// The IP that a `push-failed` finding could not reach.
    package var subscriber: InputText?
    /// The IP whose instances left together.
    package var lostHost: InputText?
    /// The details of a `failed-calls` finding.
    @Boxed package var calls: FailedCalls?
    /// The request that the advice asks for.
    @Boxed package var request: OfflineRequest?
    /// The start of the last occurrence of a recurring error.
    package var recurredAt: Int64?
    /// True if answers of the members show it, so that it can end without a log line.
    package var restsOnAnswers = false
    /// Set if a known bug of Nacos explains it.
    @Boxed package var bug: KnownBug?

    /// The instances of a finding about many.
    package var instances: [AffectedInstance] = []
    /// The services that have no healthy instance without them.
    package var emptyServices: [Subject] = []

    /// True once `brief` has dropped the details, so that only the title can be worded.
    package private(set) var isBrief = false

    package var isAboutCalls: Bool { _calls.isSet }

    /// A copy with only the parts that a retraction needs.
    package var brief: Self {
      var brief = self
      brief.isBrief = true
      brief.evidence = []
      brief.alternatives = []
      brief.references = []
      return brief
    }
  }

  /// One of the instances of a finding about many.
  package struct AffectedInstance: Sendable {
    /// Has no service if no line names what its client had registered.
    package var subject: Subject
    /// Without an end if it is not over.
    package var period: Interval
  }

  package struct NodeRoles: Sendable {
    package var operated: InputText?
    package var executed: InputText?
    package var owner: InputText?
    package var from: InputText?
    package var to: InputText?
    package var affected: [InputText] = []
  }
}

extension Facts.Finding {
  /// A finding that no rule has made, by which a live run tracks or sends something else.
  package static func marker(
    id: String = "", rule: String = "", severity: Severity = .info,
    subject: Facts.Subject = .init(), nodes: [InputText] = [], interval: Facts.Interval = .init(),
    healed: Bool? = nil
  ) -> Self {
    Self(
      id: id, rule: rule, severity: severity, subject: subject,
      nodes: .init(affected: nodes), interval: interval, healed: healed)
  }

  /// Describes a lost connection to a followed node as a finding, which every kind of alert receiver understands.
  package static func lostConnection(
    to node: InputText, during interval: Facts.Interval, isOver: Bool
  ) -> Self {
    let rule = "not-connected"
    return Self(
      id: "\(rule)-\(node.unredacted)-\(interval.start)", rule: rule, severity: .warning,
      verdict: .proved, nodes: .init(affected: [node]), interval: interval, healed: isOver)
  }

  /// The same trouble under the id and with the severity of the incident that it leads.
  package func representing(incident id: String, severity: Severity) -> Self {
    var finding = self
    finding.id = id
    finding.severity = severity
    return finding
  }
}
