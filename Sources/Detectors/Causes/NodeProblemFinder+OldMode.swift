import Cluster
import Events
import Primitives

extension NodeProblemFinder {
  /// Adds a problem for each node that stayed in 1.x mode beside a peer that had left it.
  mutating func addOldModes() {
    for period in cluster.oldStores.periods {
      let (node, state) = (period.node, cluster.nodes[period.node])
      let up = state.started.first {
        (0...Tolerance.longestStart).contains($0.at - period.first.at)
      }
      guard
        let left = cluster.servers.filter({ $0 != node }).compactMap({
          exit(of: $0, during: period)
        }).min()
      else { continue }
      let began = max(left, up?.at ?? period.first.at)
      guard period.last.at - began > period.allowedMs else { continue }
      // A node that logs on without these lines has left the mode.
      let isQuiet = state.lastSeen ?? now > period.last.at + Tolerance.longestStart
      let end = period.end ?? state.lastStop?.at ?? (isQuiet ? period.last.at : nil)
      let one = NodeProblem(
        kind: .oldMode, nodes: [node], began: began, ended: end ?? now, isOver: end != nil,
        verdict: .proved, evidence: [period.first, period.last])
      append(concluded(one, from: [.usesOldStore: true]))
    }
  }

  /// The time from which a peer worked in 2.x mode; nil if its logs do not show that during the period.
  private func exit(of peer: NodeID, during period: OldStores.Period) -> Instant? {
    let state = cluster.nodes[peer]
    let own = cluster.oldStores.periods.last { $0.node == peer && $0.first.at <= period.last.at }
    let since = max(period.first.at, own.map { $0.end ?? .distantFuture } ?? .distantPast)
    guard since < period.last.at, state.hasV2Core, !state.isV1(at: since),
      state.lastSeen ?? since > since + period.allowedMs
    else { return nil }
    return since
  }
}
