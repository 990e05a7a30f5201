package import Cluster
import Events
package import Primitives

extension Facts {
  /// The longest delay that is not late, in ms: the given limit, or the version's normal delay and our tolerance.
  package var lateMs: Int64 {
    lateLimitMs ?? Tolerance(isV1: scope.writers.contains(where: \.isV1)).late
  }

  /// True if some node certainly lacked a change for longer than that.
  var hasLateChange: Bool {
    let limitMs = lateMs
    let isLate = { (one: Delivery) in one.isCertain && one.milliseconds > limitMs }
    return operations.borrowed.contains { $0.deliveries.contains(where: isLate) }
      || providerChanges.borrowed.contains { $0.deliveries.contains(where: isLate) }
  }

  /// What became of one change on one node.
  ///
  /// Every output takes its delays from these.
  package struct Delivery: Sendable {
    package var node: InputText = ""
    package var end = Cluster.Delivery.End.unknown
    package var reason: Cluster.Delivery.Reason?
    /// When the node's list first showed the change, if a line dates that.
    package var interval: Interval?
    /// The bounds of the delay without `downMs`; the lower one may be negative.
    ///
    /// Without an arrival it is the time for which the node lacked the change; nil if the logs do not show that.
    package var leastMs: Int64?
    package var mostMs: Int64?
    /// The time for which the node was down meanwhile.
    package var downMs: Int64 = 0
    /// True if the node lacks the change when the logs end.
    package var isOngoing = false
    /// False if the only evidence is a line that did not come.
    package var isCertain = true
    /// True if the node had not hidden or removed the instance when that was due.
    package var isOverdue = false
    package var basis: VisibilityTransition.EvidenceKind?
    /// The id of the node problem that explains a delay, and what went wrong inside Nacos.
    package var cause: String?
    package var mechanism: WrongListing.Mechanism?
    /// For a change without a request, the id of the finding that reports its harm.
    package var finding: String?
    package var evidence: [String] = []

    package var state: Cluster.Delivery.State { .init(end, reason) }

    /// The least that the delay can have been.
    package var milliseconds: Int64 { max(0, leastMs ?? 0) }

    package var isCertainlyOverdue: Bool { isOverdue && isCertain }
  }

  /// A node certainly listed an instance again after its offline or removal.
  package struct Return: Sendable {
    package let node: InputText
    /// The time from the request.
    package let afterMs: Int64
    /// How long it was back; nil if the logs do not show its end.
    package let lastedMs: Int64?
  }

  /// A registration or departure that no request accounts for.
  package struct ProviderChange: Sendable {
    package let kind: Change.Kind
    package internal(set) var subject: Subject
    package let at: Int64
    package let origin: InputText
    package internal(set) var deliveries: [Delivery]
  }
}

extension [Facts.Delivery] {
  package var longestMs: Int64 { map(\.milliseconds).max() ?? 0 }
}
