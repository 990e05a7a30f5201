import Cluster
import Events
import Primitives

// The times in which several faults together leave Raft without a majority.
extension NodeProblemFinder {
  /// Adds the times in which members were away, and the running ones could not elect a leader.
  ///
  /// On 1.x an offline does not need Raft.
  mutating func addLostMajorities() {
    let faults = found.borrowed.filter { $0.isAbsence || $0.isBreak }
    let changes = faults.indices.flatMap { index in
      [(at: faults[index].began, index: index, isStart: true)]
        + (faults[index].isOver ? [(faults[index].period.upperBound, index, false)] : [])
    }
    var current: Set<Int> = []
    var loss: (began: Instant, parts: Set<Int>)?
    // A member that an operator removes no longer counts.
    let departures = cluster.servers.compactMap(cluster.membership.departure).map {
      ($0, -1, false)
    }
    for (at, index, isStart) in (changes + departures).sorted(by: { $0.0 < $1.0 }) {
      if isStart { current.insert(index) } else { current.remove(index) }
      let ofMembers = current.filter { index in
        faults[index].nodes.allSatisfy { cluster.membership.wasMember($0, at: at) }
      }
      let absences = ofMembers.filter { faults[$0].isAbsence }
      // A split without a majority is a problem of its own.
      let decisive = (absences.isEmpty ? [] : [absences, ofMembers]).first { parts in
        leaveNoMajority(parts.map { faults[$0] }, at: at)
      }
      if let decisive {
        loss = (loss?.began ?? at, decisive.union(loss?.parts ?? []))
      } else if let (began, parts) = loss.take() {
        addLostMajority(parts.sorted().map { faults[$0] }, from: began, until: at)
      }
    }
    if let (began, parts) = loss {
      addLostMajority(parts.sorted().map { faults[$0] }, from: began, until: nil)
    }
  }

  private func leaveNoMajority(_ faults: [NodeProblem], at moment: Instant) -> Bool {
    let links = faults.filter { $0.kind == .link }.map { Set($0.nodes) }
    let out = Set(faults.filter { $0.kind != .link }.flatMap(\.nodes))
    return cluster.membership.leavesNoMajority(out, brokenLinks: Set(links), at: moment)
  }

  private mutating func addLostMajority(_ parts: [NodeProblem], from: Instant, until: Instant?) {
    let away = parts.filter(\.isAbsence).flatMap(\.nodes)
    let noticed = from + Tolerance.raftNotice
    let hasWitness = cluster.servers.contains {
      !away.contains($0) && cluster.membership.wasMember($0, at: from) && hasDataPort($0)
        && !cluster.nodes[$0].isV1(at: from) && cluster.nodes[$0].lastSeen.happened(since: noticed)
    }
    guard hasWitness, until ?? now >= noticed else { return }
    let problem = NodeProblem(
      kind: .unidentified, nodes: Set(parts.flatMap(\.nodes)).sorted(), began: from,
      ended: until ?? now, isOver: until != nil, verdict: .proved)
    var one = concluded(problem, from: [.lacksMajority: true])
    if parts.contains(where: \.isBreak) { one.signs[.isMissed] = true }
    let symptoms = raft.borrowed.filter { one.overlaps($0) }.compactMap(\.evidence.first)
    one.evidence = Array(symptoms.prefix(2)) + parts.compactMap(\.evidence.first)
    if symptoms.isEmpty { one.verdict = min(one.verdict, .likely) }
    append(one)
  }
}

extension NodeProblem {
  /// True if one node did not run.
  fileprivate var isAbsence: Bool {
    isUnresponsive && nodes.count == 1 && !isFirstStart && decidingLog == nil
  }

  /// True if a running node certainly reached no other, or two did not reach each other.
  fileprivate var isBreak: Bool {
    guard candidates.isEmpty, reporter.isNone, verdict >= .likely else { return false }
    return cause == .cut || cause == .link || cause == .identity && nodes.count == 1
  }
}
