package import Primitives

/// Members that a node dropped from its healthy list without having failed to reach them.
///
/// A node sends each change to all configured members, and logs a failure for an unhealthy one (`DistroProtocol.sync`).
/// So one that gets no changes any more was removed, which only `nacos-cluster.log` would say outright.
final class QuietDrops {
  fileprivate struct Drop {
    var node: NodeID
    var member: String
    var at: Instant
    /// The first later change that the node sent to another member.
    var syncedAt: Instant?
  }

  fileprivate var waiting: [Drop] = []
  /// The time at which each node last called a member suspicious, which leaves its list as it is.
  fileprivate var lastDoubts: [NodeID: Instant] = [:]
  /// The nodes whose configured members are inferred.
  fileprivate var inferred: Set<NodeID> = []

  var isWaiting: Bool { !waiting.isEmpty }

  /// Applies the outcome of a sync or a verification; a failure without a peer may concern any member.
  func recordSync(_ event: Event, _ names: SymbolTable) {
    let isSuccess = event.kind == .distroEnd && event.flags.contains(.ok)
    let peer = event.peer.isNone ? nil : names.text(event.peer)
    for index in waiting.indices.reversed() where waiting[index].node == event.node {
      // Changes that were already due still go to the member.
      if isSuccess, event.at - waiting[index].at <= Tolerance.usualSync { continue }
      if peer == nil || peer == waiting[index].member {
        waiting.remove(at: index)
      } else if isSuccess, waiting[index].syncedAt == nil {
        waiting[index].syncedAt = event.at
      }
    }
  }
}

extension ClusterState {
  /// Learns from a node's list of healthy members which peers have come up, and which may have been removed.
  func observeHealthyMembers(_ event: Event) {
    guard !event.flags.contains(.same) else { return quietDrops.lastDoubts[event.node] = event.at }
    let (node, healthy) = (event.node, Set(membership.list(of: event.node)))
    let before = Set(MemberList.addresses(names.text(event.other)))
    for peer in healthy.subtracting(before).compactMap(self.node(of:)) where peer != node {
      state(of: peer).namingStart.isReached = true
    }
    quietDrops.waiting.removeAll { $0.node == node && healthy.contains($0.member) }
    if quietDrops.inferred.contains(node), case let known = membership.configuredList(of: node),
      !healthy.isSubset(of: known)
    {
      inferMembers(healthy.union(known), of: node, at: event.at)
    }
    let (state, since) = (state(of: node), event.at - tolerance(at: event.at).oneFault)
    guard !coverage.has(.nacosCluster, on: node), runsNormally(node, at: event.at),
      coverage.has(state.hasV2Core ? .namingDistro : .protocolDistro, on: node),
      quietDrops.lastDoubts[node] ?? .distantPast < since,
      !failingDirections(in: since...event.at).contains(where: { $0.from == node })
    else { return }
    quietDrops.waiting += before.subtracting(healthy).sorted().map {
      QuietDrops.Drop(node: node, member: $0, at: event.at)
    }
  }

  /// Removes the dropped members to which a sync would have failed by now.
  func removeDroppedMembers() {
    let limit = now - Tolerance().reportGap
    while let index = quietDrops.waiting.firstIndex(where: { $0.syncedAt ?? .distantFuture < limit }
    ) {
      let drop = quietDrops.waiting.remove(at: index)
      let members =
        quietDrops.inferred.contains(drop.node)
        ? Set(membership.configuredList(of: drop.node))
        : membership.history.period(at: drop.at).members
      inferMembers(members.subtracting([drop.member]), of: drop.node, at: drop.at)
    }
  }

  /// True if the syncs of a node show that it no longer has the member with this address.
  package func hasRemoved(_ member: String, on node: NodeID) -> Bool {
    quietDrops.inferred.contains(node) && !membership.configuredList(of: node).contains(member)
  }

  private func inferMembers(_ members: Set<String>, of node: NodeID, at moment: Instant) {
    quietDrops.inferred.insert(node)
    membership.addConfigured(members.sorted(), of: node)
    membership.history.record(members.sorted(), of: node, at: moment)
    membership.history.resolveNodes(nodeNames)
  }
}
