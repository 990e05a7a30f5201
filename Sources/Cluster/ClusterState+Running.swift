import Events
package import Primitives

// Which writers there are, whether they run normally, and when their logs end.
//
// Servers have the node ids 1 to `nodeCount`; applications have the ids after them.
extension ClusterState {
  package var applications: [NodeID] { Array(nodes.indices.dropFirst(nodeCount + 1)) }

  package func role(of node: NodeID) -> WriterRole {
    Int(node.rawValue) > nodeCount ? .application : .server
  }

  /// The writers that the report lists as nodes: the servers, or the applications if there is no server.
  package var primaryNodes: [NodeID] { nodeCount > 0 ? servers : applications }

  package func isPrimary(_ node: NodeID) -> Bool { nodeCount == 0 || role(of: node) == .server }

  /// The time that the logs of any writer have reached.
  package var latest: Instant { max(now, applicationsNow) }

  /// The time that the logs of the writers with this role have reached.
  package func now(of role: WriterRole) -> Instant { role == .server ? now : applicationsNow }

  /// Nodes that shut down within this many ms of each other belong to one shutdown of the cluster.
  private static let oneShutdown = OwnDuration.seconds(30)
  /// How long nodes and clients need to reconnect after a sleep, in ms.
  private static let wakingMs = OwnDuration.minutes(1)

  /// False while `node` starts, shuts down or wakes from a sleep.
  ///
  /// It then drops clients, misses peers and logs errors for reasons of its own, so every rule asks here first.
  package func runsNormally(_ node: NodeID, at moment: Instant) -> Bool {
    !nodes[node].isStartingOrStopping(moment) && sleep(before: moment) == nil
  }

  /// The sleep from which the servers are waking at `moment`, if any.
  ///
  /// In a cluster, a short standstill of all nodes is a fault of their host instead.
  package func sleep(before moment: Instant) -> Range<Instant>? {
    let all = logBreaks.sleeps
    let count = all.partitioningIndex { $0.upperBound > moment + Tolerance.sameMoment }
    guard let last = all[..<count].last, moment - last.upperBound <= Self.wakingMs else {
      return nil
    }
    let isLong = last.upperBound - last.lowerBound > IdlePeriods.minDurationMs
    return isLong || isSingleServer ? last : nil
  }

  /// Whether no node that was read belongs to a cluster.
  package var isStandalone: Bool { primaryNodes.allSatisfy { nodes[$0].standalone != nil } }

  /// True if nothing suggests other members; unlike `showsCluster`, it does not depend on which logs were read.
  package var isSingleServer: Bool {
    isStandalone || nodeCount == 1 && membership.maxMemberCount <= 1
  }

  /// Whether the logs come from several members of a cluster, or list several.
  package var showsCluster: Bool {
    let members = servers.count { node in
      nodes[node].standalone == nil
        && LogKind.allCases.contains { $0.isServerLog && coverage.has($0, on: node) }
    }
    return members > 1 || members == 1 && membership.maxMemberCount > 1
  }

  /// The time at which the whole cluster was shut down; nil if a node kept running or tried to restart.
  package var shutdown: Instant? { shutdown(of: primaryNodes) }

  private func shutdown(of writers: [NodeID]) -> Instant? {
    let stops = writers.compactMap { nodes[$0].failedToStart ? nil : nodes[$0].lastStop?.at }
    guard stops.count == writers.count, let last = stops.max() else { return nil }
    return stops.filter { last - $0 <= ClusterState.oneShutdown }.min()
  }

  /// Time of the last record with a known date that any of `writers` logged.
  package func lastDated(of writers: [NodeID]) -> Instant? {
    writers.compactMap { nodes[$0].lastDated }.max()
  }

  /// True if the last stop of every node was a failed start.
  package var gaveUpStarting: Bool {
    primaryNodes.allSatisfy { nodes[$0].lastStop.map(nodes[$0].failedStartStops.contains) == true }
  }

  /// True if every node has also failed an earlier start since it was last up.
  package var keptFailingToStart: Bool {
    gaveUpStarting
      && primaryNodes.allSatisfy { node in
        let up = nodes[node].started.last?.at ?? .distantPast
        let stops = nodes[node].failedStartStops.map(\.at).filter { $0 > up }
        guard let first = stops.min(), let last = stops.max() else { return false }
        return last - first > Tolerance.longestStop
      }
  }

  /// The time at which unresolved issues are assessed: the end of the input, or just before the cluster shut down.
  package var closing: Instant { closing(of: nodeCount > 0 ? .server : .application) }

  /// The end of the logs with this role, or the time just before all their writers shut down.
  package func closing(of role: WriterRole) -> Instant {
    let writers = role == .server ? servers : applications
    let stops = writers.map { nodes[$0].lastStop?.at ?? .distantFuture }
    guard let last = stops.max(), last < .distantFuture else { return now(of: role) }
    return (shutdown(of: writers) ?? last) - Tolerance.clientsLeave
  }
}
