import Analysis
import Detectors
import Primitives

// Decides which node problems are one incident, and for how long after them trouble is to be expected.
extension Facts {
  /// How long after the start of a problem another can still be its first consequence, in ms.
  static let onsetMs = OwnDuration.minutes(2)

  /// The node problems of each incident, in order of start time.
  ///
  /// Problems at the same time are one incident, unless each has a cause of its own.
  /// - Complexity: O(problems × simultaneous problems)
  var causeGroups: [[NodeProblem]] {
    var groups: [[NodeProblem]] = []
    // The indices of the groups that have not settled, and the time until which each is active.
    var active: [(index: Int, until: Int64)] = []
    for next in nodeProblems.sorted(on: \.start, by: <) {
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
      active.removeAll { one in related.contains { $0.index == one.index } }
      active.append((index, earlier.map(\.until).reduce(until, max)))
    }
    return groups.filter { !$0.isEmpty }
  }

  /// The time until which the consequences of problems that are over, or their continuation, are to be expected.
  func settlement(of problems: [NodeProblem]) -> Int64 {
    let work = Maintenance(problems, self)
    let awaitsNext = work?.isRollingRestart == true && work?.isComplete == false
    return problems.map {
      $0.end + (awaitsNext ? NodeProblemFinder.rolloutPauseMs : recoveryMs(after: $0))
    }.max() ?? .min
  }

  /// The peers keep the clients of a node that has ended, which can bring instances back until they expire.
  func recoveryMs(after problem: NodeProblem) -> Int64 {
    problem.kind == .down && scope.keepsDeadCopies ? Tolerance.deadConnection : Tolerance.recovery
  }
}

extension Facts.NodeProblem {
  /// Whether this problem is part of the incident of an earlier one that has not settled.
  fileprivate func continues(_ earlier: Self) -> Bool {
    let sharesNode = nodes.contains(where: earlier.nodes.contains)
    // Maintenance of another node that has ended well is not the beginning of a failure.
    let followsMaintenance =
      earlier.isPlanned && earlier.isOver && start > earlier.end + Tolerance.recovery
    if followsMaintenance, !isOrderly, !isPlanned, !sharesNode { return false }
    if kind == earlier.kind, earlier.isOver || isOfOneKindOfFault(as: earlier) { return true }
    // It does not end with the restart that set it off, and has its own repair.
    if kind == .oldMode || earlier.kind == .oldMode { return false }
    if kind == .majorityLost || earlier.kind == .majorityLost {
      return (sharesNode || !isShown || !earlier.isShown)
        && (!earlier.isOver || start <= earlier.end + Tolerance.recovery)
    }
    // What begins in the middle of a long problem, or after the recovery from one, is another fault.
    let isAtEnd =
      earlier.isOver && earlier.kind != .logHole && abs(start - earlier.end) <= Tolerance.recovery
    let isAtStart =
      start - earlier.start <= Facts.onsetMs && (!earlier.isOver || start <= earlier.end)
    guard isAtStart || isAtEnd else { return false }
    guard isShown, earlier.isShown else { return sharesNode || !isMinor && !earlier.isMinor }
    // The database and the clients lie outside the nodes that lack them.
    return isOutside || earlier.isOutside ? nodes == earlier.nodes : sharesNode
  }

  /// Nodes that are down or misconfigured together are one fault, however long the first has been.
  private func isOfOneKindOfFault(as earlier: Self) -> Bool {
    kind == .down || kind == .misconfigured || start - earlier.start <= Facts.onsetMs
  }

  /// True if the cause is known well enough to tell it from another.
  private var isShown: Bool {
    verdict >= .likely && candidates.isEmpty && kind != .unidentified && kind != .silent
  }

  private var isOutside: Bool { kind == .database || kind == .clientsCut }

  /// True if the problem may well last without hurting anything.
  var isMinor: Bool { isMild || kind == .logHole }
}
