import Cluster
package import Events
package import Primitives

/// The failed calls of one consumer to one instance during one outage, and where the time went.
package struct FailedCalls: Sendable {
  /// A stage between the end of a provider and the last call to it.
  package enum Cause: String, CaseIterable, Sendable {
    /// The provider was dead and no node knew yet.
    case notNoticed = "not-noticed"
    /// Some nodes had dropped the instance, but not the consumer's node.
    case nodeBehind = "node-behind"
    /// The consumer had no connection to Nacos.
    case consumerDisconnected = "consumer-disconnected"
    /// The Nacos client had the right list, but the load balancer used an older one.
    case balancerCache = "balancer-cache"
    /// No node dropped the instance.
    case stillRegistered = "still-registered"
    /// The consumer's list had no usable instance.
    case noInstance = "no-instance"
  }

  /// A log that was not read and would show more.
  package enum MissingLog: String, CaseIterable, Sendable {
    /// The logs of the Nacos servers, which show when the nodes dropped the instance.
    case servers
    /// The provider's log, which shows when it stopped.
    case provider
    /// The consumer's naming.log, which shows its lists.
    case consumerLists = "consumer-lists"
  }

  package var consumer: NodeID
  package var service = ServiceID.none
  /// The called instance; none if the list was empty or several instances fit.
  package var instance = InstanceID.none
  /// The `ip:port` of `instance`, or empty.
  package var address = ""
  /// Whether the instance comes from the consumer's list, because the errors name only the service.
  package var isInferred = false
  package var count: Int
  /// The times at which the first and the last failure were logged.
  package var first: Instant
  package var last: Instant
  /// The first failed call of each second, thinned out in a long outage.
  package var samples: [Citation] = []
  package var client = CallClient.unknown
  /// Whether the errors show that Ribbon chose the instance.
  package var usesRibbon = false
  /// The most frequent failure.
  package var failure = CallFailure.refused
  /// When the provider stopped answering.
  package var stoppedAt: Instant?
  /// Whether a line shows the stop; otherwise `stoppedAt` is estimated from the first failed call.
  package var isStopLogged = false
  /// When the first node dropped the instance.
  package var nodesDroppedAt: Instant?
  /// The node that the consumer used, and when that node dropped the instance.
  package var node = NodeID.none
  package var nodeDroppedAt: Instant?
  /// When the consumer's Nacos client stopped listing the instance as usable, or its list became empty.
  package var droppedAt: Instant?
  /// The stages that took longer than usual, in time order; empty if the logs show none.
  package var stages: [(cause: Cause, milliseconds: Int64)] = []
  /// Whether other consumers of the service failed at that time; nil if no other consumer's log was read.
  package var othersFailed: Bool?
  /// Whether the servers' version keeps a silent gRPC client registered.
  package var serversDoNotProbe = false
  package var missingLogs: [MissingLog] = []
  /// The services and addresses as the errors name them.
  var loggedTargets: Set<NameID> = []
}
