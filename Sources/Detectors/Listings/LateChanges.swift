import Analysis
import Primitives

/// Finds the changes that took longer than a retry and a verification from one sound node to another.
struct LateChanges {
  private let history: ClusterHistory
  /// For each server, the time in which a fault can explain a delay.
  private let faults: [PeriodSet]

  private var cluster: ClusterState { history.cluster }

  init(_ history: ClusterHistory) {
    self.history = history
    faults = history.cluster.servers.map { node in
      PeriodSet(
        closed: history.problems.filter { $0.nodes.contains(node) && !$0.isMild }.compactMap {
          $0.blockage.window(for: [.distro, .logs])
        })
    }
  }

  func findings(of life: ProviderLife) -> [Finding] {
    func isSound(_ node: NodeID, from: Instant, to: Instant) -> Bool {
      let index = Int(node.rawValue) - 1
      return !faults[index].overlaps(from: from, through: to) && history.begins[index] <= from
        && history.nodes[index].isMember(at: to) && history.nodes[index].isRunning(at: to)
    }
    return life.stages.all.map(\.value).flatMap { stage -> [Finding] in
      guard [.registered, .deregistered, .disconnected].contains(stage.kind), let line = stage.line
      else { return [] }
      let isV1 = cluster.state(of: line.node).isV1(at: line.at)
      // From 2.0 on, a node does not send an HTTP instance for which it is not responsible.
      guard isV1 || !life.connections.isEmpty else { return [] }
      let due = stage.since + Tolerance(isV1: isV1).split
      let before: ProviderLife.Holding.State = stage.kind == .registered ? .absent : .held
      guard due < history.moment, life.stages[due].since == stage.since
      else { return [] }
      return zip(cluster.servers, life.knownCopies ?? life.holdings).compactMap { node, holdings in
        let next = holdings.all.first { $0.from > stage.since && $0.value.state != before }
        guard node != line.node, holdings[stage.since].state == before,
          holdings[due].replacedAt == nil, next?.from ?? history.moment > due,
          next.map({ $0.value.line != nil }) ?? (life.stages.last.since == stage.since),
          isSound(node, from: stage.since, to: due), isSound(line.node, from: stage.since, to: due)
        else { return nil }
        return Finding(
          rule: .syncBehind, severity: .critical, verdict: .likely, began: stage.since,
          ended: next?.from ?? history.moment,
          healed: next != nil, from: line.node, affected: [line.node, node],
          evidence: [line] + [next?.value.line].compactMap(\.self), opener: line)
      }
    }
  }
}
