import Events
package import Primitives

/// Members that a node dropped from its healthy list without having failed to reach them.
///
/// A node sends each change to all configured members, and logs a failure for an unhealthy one (`DistroProtocol.sync`).
/// So one that gets no changes any more was removed, which only `nacos-cluster.log` would say outright.
package final class QuietDrops {
  private struct Drop {
    var node: NodeID
    var member: String
    var at: Instant
    /// The first later change that the node sent to another member.
    var syncedAt: Instant?
  }

  private var waiting: [Drop] = []
  /// The time at which each node last called a member suspicious, which leaves its list as it is.
  private var lastDoubts: [NodeID: Instant] = [:]
  /// The nodes whose configured members are inferred.
  private var inferred: Set<NodeID> = []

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

  /// Learns from a node's list of healthy members which peers have come up, and which may have been removed.
  func recordHealthyMembers(_ event: Event, _ cluster: ClusterState) {
    guard !event.flags.contains(.same) else { return lastDoubts[event.node] = event.at }
    let (node, healthy) = (event.node, Set(cluster.membership.list(of: event.node)))
    let before = Set(MemberList.addresses(cluster.names.text(event.other)))
    for peer in healthy.subtracting(before).compactMap(cluster.node(of:)) where peer != node {
      cluster.nodes[peer].namingStart.isReached = true
    }
    waiting.removeAll { $0.node == node && healthy.contains($0.member) }
    if inferred.contains(node), case let known = cluster.membership.configuredList(of: node),
      !healthy.isSubset(of: known)
    {
      inferMembers(healthy.union(known), of: node, at: event.at, cluster)
    }
    let state = cluster.nodes[node]
    let since = event.at - cluster.membership.tolerance(at: event.at).oneFault
    guard !cluster.coverage.has(.nacosCluster, on: node), cluster.runsNormally(node, at: event.at),
      cluster.coverage.has(state.hasV2Core ? .namingDistro : .protocolDistro, on: node),
      !lastDoubts[node].happened(since: since),
      !cluster.links.failingDirections(in: since...event.at).contains(where: { $0.from == node })
    else { return }
    waiting += before.subtracting(healthy).sorted().map {
      Drop(node: node, member: $0, at: event.at)
    }
  }

  /// Removes the dropped members to which a sync would have failed by now.
  func removeDroppedMembers(_ cluster: ClusterState) {
    let limit = cluster.now - Tolerance().reportGap
    while let index = waiting.firstIndex(where: { $0.syncedAt.happened(before: limit) }) {
      let drop = waiting.remove(at: index)
      let members =
        inferred.contains(drop.node)
        ? Set(cluster.membership.configuredList(of: drop.node))
        : cluster.membership.history.period(at: drop.at).members
      inferMembers(members.subtracting([drop.member]), of: drop.node, at: drop.at, cluster)
    }
  }

  /// True if the syncs of a node show that it no longer has the member with this address.
  package func hasRemoved(_ member: String, on node: NodeID, _ cluster: ClusterState) -> Bool {
    inferred.contains(node) && !cluster.membership.configuredList(of: node).contains(member)
  }

  private func inferMembers(
    _ members: Set<String>, of node: NodeID, at moment: Instant, _ cluster: ClusterState
  ) {
    inferred.insert(node)
    cluster.membership.addConfigured(members.sorted(), of: node)
    cluster.membership.history.record(members.sorted(), of: node, at: moment)
    cluster.membership.history.resolveNodes(cluster.nodeNames)
  }
}
