import Cluster
import Detectors
import Events
import Primitives

// Decides which node problems are one incident, and for how long after them trouble is to be expected.
extension Facts.Scope {
  /// The node problems of each incident, in order of start time.
  ///
  /// Problems at the same time are one incident, unless each has a cause of its own.
  /// - Complexity: O(problems × simultaneous problems)
  func causeGroups(of problems: [Facts.NodeProblem]) -> [[Facts.NodeProblem]] {
    var groups: [[Facts.NodeProblem]] = []
    // The indices of the groups that have not settled, and the time until which each is active.
    var active: [(index: Int, until: Int64)] = []
    for next in problems.sorted(on: \.start, by: <) {
      active.removeAll { $0.until < next.start }
      let related = active.filter { groups[$0.index].reversed().contains(where: next.continues) }
      let index = related.map(\.index).min() ?? groups.count
      if related.isEmpty { groups.append([]) }
      for other in related where other.index != index {
        groups[index] = (groups[index] + groups[other.index]).sorted(on: \.start, by: <)
        groups[other.index] = []
      }
      groups[index].append(next)
      let until = next.isOver ? settlement(of: groups[index].suffix(next.memberCount)) : .max
      // The pause for the next node ends with the last one.
      let earlier = next.isOrderly ? related.filter { $0.until == .max } : related
      active.removeAll { group in related.contains { $0.index == group.index } }
      active.append((index, earlier.map(\.until).reduce(until, max)))
    }
    return groups.filter { !$0.isEmpty }
  }

  /// The time until which the consequences of problems that are over, or their continuation, are to be expected.
  func settlement(of problems: [Facts.NodeProblem]) -> Int64 {
    guard Maintenance(problems, self)?.awaitsNextNode == true else {
      return problems.map(recovery).reduce(.min, max)
    }
    return problems.map { $0.end + NodeProblemFinder.rolloutPauseMs }.reduce(.min, max)
  }

  /// The time by which the cluster has recovered from a problem that is over.
  func recovery(from problem: Facts.NodeProblem) -> Int64 {
    // The peers keep the clients of a node that has ended, which can bring instances back until they expire.
    if problem.kind == .down, keepsDeadCopies { return problem.end + Tolerance.deadConnection }
    return problem.end + Tolerance.recovery
  }
}

extension Facts.NodeProblem {
  /// How long after the start of a problem another can still be its first consequence, in ms.
  private static let onsetMs = OwnDuration.minutes(2)

  /// Whether this problem is part of the incident of an earlier one that has not settled.
  fileprivate func continues(_ earlier: Self) -> Bool {
    let sharesNode = nodes.contains(where: earlier.nodes.contains)
    let isAfterRecovery = earlier.hasEnded(before: start - Tolerance.recovery)
    // A fault ends when the nodes reach each other again, and a later failure of another node has its own cause.
    if isAfterRecovery, !isOrderly, !isPlanned, !sharesNode { return false }
    if repeats(earlier) { return true }
    if isRestartOfSingleServer || earlier.isRestartOfSingleServer { return kind == earlier.kind }
    let areBothShown = isShown && earlier.isShown
    switch (kind, earlier.kind) {
    // It does not end with the restart that set it off, and has its own repair.
    case (.oldMode, _), (_, .oldMode): return false
    case (.majorityLost, _), (_, .majorityLost):
      return !isAfterRecovery && (sharesNode || !areBothShown)
    default: break
    }
    // What begins in the middle of a long problem, or after the recovery from one, is another fault.
    guard earlier.isSettingIn(at: start) || earlier.isEnding(at: start) else { return false }
    guard areBothShown else { return sharesNode || !isMinor && !earlier.isMinor }
    // The database and the clients lie outside the nodes that lack them.
    return isOutside || earlier.isOutside ? nodes == earlier.nodes : sharesNode
  }

  /// Nodes that are down or misconfigured together are one fault, however long the first has been.
  private func repeats(_ earlier: Self) -> Bool {
    guard kind == earlier.kind else { return false }
    return switch kind {
    case .down, .misconfigured: true
    default: earlier.isOver || earlier.isSettingIn(at: start)
    }
  }

  private func isSettingIn(at time: Int64) -> Bool {
    time - start <= Self.onsetMs && !hasEnded(before: time)
  }

  private func isEnding(at time: Int64) -> Bool {
    isOver && kind != .logHole && abs(time - end) <= Tolerance.recovery
  }

  private func hasEnded(before time: Int64) -> Bool { isOver && end < time }

  /// True if the cause is known well enough to tell it from another.
  private var isShown: Bool {
    switch kind {
    case .unidentified, .silent: false
    default: verdict >= .likely && candidates.isEmpty
    }
  }

  private var isOutside: Bool { kind == .database || kind == .clientsCut }

  /// True if the problem may well last without hurting anything.
  var isMinor: Bool { isMild || kind == .logHole }
}
