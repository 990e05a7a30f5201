package import Cluster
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
    package var since: Int64?
    /// Id of the unresolved operation, if any.
    package var operation: String?
    /// Id of the node problem that must be fixed first.
    package var cause: String?
    package internal(set) var observation: Observation
    package internal(set) var repair: Repair
    /// The request that fixes or settles the issue; nil if no single one does.
    @Boxed package internal(set) var request: Request?
    package var evidence: [String] = []

    /// True for a failed console action whose instance no log line names.
    package var isUnnamed: Bool { reason == .unnamed }
    /// True if some nodes have not applied a successful operation, or may not have.
    package var isLag: Bool { reason == .neverArrived }
  }
}

extension Facts.UnresolvedIssue {
  fileprivate static let idPrefix = "u-"

  /// Distinguishes the issue from the others of its run, like the id of a finding.
  package var id: String { "\(String(describing: subject)) \(reason) \(operation ?? "")" }

  /// Only a notice if it depends on the operator's intent; a script must not take a possible lag for an all-clear.
  package var severity: Severity {
    if isCertain { return .critical }
    return isLag ? .warning : .notice
  }

  /// The issue as an ongoing finding.
  package var asFinding: Facts.Finding {
    Facts.Finding(
      id: operation ?? "", rule: kind.rawValue, severity: severity, verdict: verdict,
      subject: subject, nodes: Facts.NodeRoles(affected: nodes),
      interval: Facts.Interval(from: since), healed: false, origin: .issue(self), evidence: evidence
    )
  }

  /// What shows the issue.
  package indirect enum Observation: Sendable {
    case logs(Details)
    /// Saved lists: its nodes list the instance, and the others do not or have it offline.
    case listedBySome(others: [InputText], isOffline: Bool)
    case healthDiffers(nodes: [InputText], others: [InputText])
    case weightDiffers(nodes: [InputText], others: [InputText])
    /// A list says that the protection threshold of the service is reached.
    case protected
    /// A saved list has no instance that consumers would call.
    case nothingToCall(ListReading)
    /// A pasted write that no list confirms; after a delete, the client may register again.
    case unconfirmedWrite(isAnswered: Bool, mayReturn: Bool, written: ListReading?)
    /// The members answer differently about the instance of a lag.
    case answers(Facts.Finding)
    case stored(StoredText)
  }

  package indirect enum Repair: Sendable {
    case own(Remedy)
    /// That of the difference between the answers which confirms the issue.
    case like(Facts.Finding)
    case stored(StoredText)
  }

  package enum Request: Sendable {
    case change(OfflineRequest)
    case list(ListRequest)
  }

  /// What the logs show about the request or the service.
  package struct Details: Sendable {
    package let situation: Situation
    /// The subject as the server logs name it, without a port that another source has added.
    package let loggedSubject: Facts.Subject
    /// The node that received the request, its sender, its kind and its HTTP status.
    package let node: InputText?
    package let sender: InputText?
    package let request: Operation.Kind?
    package let status: Int
    /// The instances for which a failed click may have been meant.
    package let candidates: [Facts.Subject]
    /// The number of instances that are registered but offline.
    package let hiddenCount: Int
    /// The node whose failure made the provider reconnect, if only one can have.
    package let failedNode: InputText?
    /// The namespace of the service, and the one to which its instances have moved.
    package let namespace: InputText
    package let newNamespace: InputText
    /// Nil if some members were not read.
    package let nodeCount: Int?
    package let isStandalone: Bool
  }

  /// True if a cluster has the issue on every node; a list or an answer can end it on some.
  package var isOnAllNodes: Bool {
    guard case .logs(let details) = observation else { return false }
    return nodes.count > 1 && nodes.count == details.nodeCount
  }

  /// The id under which the issue is tracked and stored.
  package var memberID: String {
    let names = [subject.namespace, subject.group, subject.service, subject.ip]
    let parts = [kind.rawValue] + names.map { $0?.unredacted ?? "" } + [operation ?? ""]
    let key = Array(parts.joined(separator: "\n").utf8)
    return Self.idPrefix + SHA256.hexadecimal(key.span).prefix(16)
  }

  /// The issue as a finding with an id of its own.
  package var asMember: Facts.Finding {
    var finding = asFinding
    finding.id = memberID
    if !isCertain { finding.verdict = .possible }
    return finding
  }
}

extension Facts.Finding {
  package var isUnresolvedIssue: Bool { id.hasPrefix(Facts.UnresolvedIssue.idPrefix) }
}
