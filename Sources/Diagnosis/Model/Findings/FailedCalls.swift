package import Detectors
package import Primitives

extension Facts {
  /// The failed calls of one consumer to one instance during one outage.
  package struct FailedCalls: Sendable, Equatable {
    package typealias Cause = Detectors.FailedCalls.Cause

    /// A step between the end of a provider and the last call to it that took longer than usual.
    package struct Stage: Sendable, Equatable {
      package var cause: Cause
      package var milliseconds: Int64
    }

    package var consumer: InputText = ""
    package var service: InputText?
    /// The `ip:port` that was called; nil if the logs do not show it.
    package var instance: InputText?
    /// True if the errors name only the service, and the address follows from the consumer's list.
    package var isInferred = false
    package var count = 0
    package var first: Int64 = 0
    package var last: Int64 = 0
    /// The library that made the calls.
    package var client = ""
    /// How the calls failed.
    package var failure = ""
    /// When the provider stopped; nil unless a log shows it.
    package var stoppedAt: Int64?
    /// When the first node dropped the instance.
    package var nodesDroppedAt: Int64?
    /// The node from which the consumer got its list.
    package var node: InputText?
    package var nodeDroppedAt: Int64?
    /// When the consumer's Nacos client stopped listing the instance as healthy.
    package var droppedAt: Int64?
    /// The slow stages, in the order in which they happened.
    package var stages: [Stage] = []

    package var causes: [Cause] { stages.map(\.cause) }
    package func has(_ cause: Cause) -> Bool { stages.contains { $0.cause == cause } }
  }
}

extension [Facts.Finding] {
  package var callCount: Int { reduce(0) { $0 + $1.failedCallCount } }
  package var withMostCalls: Element? { self.max { $0.failedCallCount < $1.failedCallCount } }
}

extension Facts.Finding {
  fileprivate var failedCallCount: Int { calls?.count ?? 0 }
}
