package import Analysis
package import Detectors
package import Primitives

extension Facts {
  /// Something that is left to do, or to be checked, when the logs end.
  package struct UnresolvedIssue: Sendable {
    package var kind = Detectors.UnresolvedIssue.Kind.stillShown
    package var reason = Detectors.UnresolvedIssue.Reason.unknown
    /// True if action is definitely needed, false if that depends on the operator's intent.
    package internal(set) var isCertain = false
    /// No surer than the identification of its instance.
    package internal(set) var verdict = Certainty.proved
    package var subject = Subject()
    /// The nodes that still list the instance, or that have no instance of the service.
    package var nodes: [InputText] = []
    /// The time at which the issue began, in ms since the epoch.
    package var since: Int64?
    /// Id of the unresolved operation, if any.
    package var operation: String?
    /// Id of the node problem that must be fixed first.
    package var cause: String?
    package var text = Message()
    package var advice: [Message] = []
    /// A shell command that fixes the issue, or nil if no single request does.
    package var command: InputText?
    package var evidence: [String] = []

    package init(
      kind: Detectors.UnresolvedIssue.Kind = .stillShown,
      reason: Detectors.UnresolvedIssue.Reason = .unknown, isCertain: Bool = false,
      verdict: Certainty = .proved, subject: Subject = Subject(), nodes: [InputText] = [],
      since: Int64? = nil, operation: String? = nil, cause: String? = nil,
      text: Message = Message(), advice: [Message] = [], command: InputText? = nil,
      evidence: [String] = []
    ) {
      (self.kind, self.reason, self.isCertain) = (kind, reason, isCertain)
      (self.verdict, self.subject, self.nodes) = (verdict, subject, nodes)
      (self.since, self.operation, self.cause) = (since, operation, cause)
      (self.text, self.advice, self.command) = (text, advice, command)
      self.evidence = evidence
    }

    /// True for a failed console action whose instance no log line names.
    package var isUnnamed: Bool { reason == .unnamed }
    /// True if some nodes have not applied a successful operation, or may not have.
    package var isLag: Bool { reason == .neverArrived }
  }
}

extension Facts.UnresolvedIssue {
  /// Tells the issue from the others of its report, like the id of a finding.
  package var id: String { "\(String(describing: subject)) \(reason) \(operation ?? "")" }

  /// Only a notice if it depends on the operator's intent; a script must not take a possible lag for an all-clear.
  package var severity: Severity { isCertain ? .critical : isLag ? .warning : .notice }

  /// The issue as an ongoing finding.
  package var asFinding: Facts.Finding {
    Facts.Finding(
      id: operation ?? "", rule: kind.rawValue,
      severity: severity, verdict: verdict,
      subject: subject, nodes: Facts.NodeRoles(affected: nodes),
      interval: Facts.Interval(from: since), healed: false, title: text, advice: advice,
      evidence: evidence)
  }
}
