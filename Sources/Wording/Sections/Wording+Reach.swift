import Primitives

// The table of who reached whom during an incident.
extension Wording {
  /// The table for the incident's main problem or else another; nil unless connections of more than two nodes failed.
  func reachTable(of incident: Incident) -> Table? {
    let problems = [incident.mainProblem].compactMap(\.self) + incident.nodeProblems
    guard let problem = problems.first(where: { Self.involvesSeveralNodes($0.reach) }) else {
      return nil
    }
    // The failures of another fault at that time would be in the table too.
    let isAlone = !allFacts.nodeProblems.contains {
      $0.kind != problem.kind && [.down, .paused].contains($0.kind) && $0.start <= problem.end
        && problem.start <= $0.end + Tolerance().split
    }
    guard isAlone else { return nil }
    let reach = problem.reach
    let nodes = reach.map(\.from).distinct
    return Table(
      head: [words(WordingReach.corner)] + nodes.map { words($0) },
      rows: nodes.map { from in
        [words(from)]
          + nodes.map { to in
            reach.first { $0.from == from && $0.to == to }.map {
              cell($0, isOfRaft: problem.cause == .raftPort)
            } ?? "–"
          }
      })
  }

  /// Of three nodes, the title of a known cause says as much as the table.
  func needsReachTable(_ incident: Incident) -> Bool {
    facts.nodes.count > 3 || incident.mainProblem?.kind == .unidentified
  }

  private static func involvesSeveralNodes(_ reach: [Facts.NodeProblem.Reach]) -> Bool {
    let failing = reach.filter { $0.distro.hasFailures || $0.raft.hasFailures }
    return Set(failing.flatMap { [$0.from, $0.to] }).count > 2
  }

  private func cell(_ link: Facts.NodeProblem.Reach, isOfRaft: Bool) -> RichText {
    func name(_ state: LinkState) -> WordingReach { state == .fails ? .fails : .sometimes }
    if link.distro.hasFailures {
      let state = name(link.distro)
      return .toned(words(link.raft == .works ? .onlySync(state: state) : state), .critical)
    }
    if link.raft.hasFailures {
      return .toned(words(WordingReach.onlyRaft(state: name(link.raft))), .critical)
    }
    if isOfRaft, link.distro == .works, link.raft != .works { return words(WordingReach.syncWorks) }
    return words(link.distro == .works ? WordingReach.works : .unknown)
  }
}

extension LinkState {
  fileprivate var hasFailures: Bool { self == .fails || self == .worksSometimes }
}
