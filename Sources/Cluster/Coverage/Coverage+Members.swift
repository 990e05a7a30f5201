import Events
package import Primitives

// Members whose logs are not among the input, begin late, or have stopped arriving. Their silence is no evidence.
extension Coverage {
  /// Returns `moment`, or the earlier time from which the node's logs are unavailable.
  package func observedTime(of node: NodeID, at moment: Instant) -> Instant {
    min(moment, cluster.disconnectedSince[node] ?? moment)
  }

  package func isDisconnected(_ node: NodeID, at moment: Instant) -> Bool {
    observedTime(of: node, at: moment) < moment
  }

  /// The number of members that may have received a request at `moment` that no available log shows.
  package func unreadMemberCount(at moment: Instant) -> Int {
    let members =
      cluster.membership.history.hasChanged
      ? cluster.membership.memberCount(at: moment) : cluster.membership.maxMemberCount
    return max(0, members - cluster.membership.readMemberCount(at: moment))
      + cluster.disconnectedSince.count { cluster.role(of: $0.key) == .server && $0.value < moment }
  }

  /// The nodes that may hold clients of which they have logged no registration.
  var nodesWithUnloggedClients: [NodeID] {
    servers.filter { nodes[$0].firstSeen != nil && !showsAllRegistrations(on: $0, at: now) }
  }

  var hasAllAccessLogs: Bool { hasAccessLogs && unreadMemberCount(at: now) == 0 }

  /// True if an expiry at this time would be in the logs, so that an instance that left without one was asked to.
  package func showsExpiries(at moment: Instant) -> Bool {
    servers.allSatisfy {
      nodes[$0].standalone != nil && showsDatums(on: $0, at: moment)
        && shows(.namingServer, on: $0, at: moment, proof: .start).isComplete
    }
  }
}
