import Primitives

/// The table of who reached whom during an incident.
package struct ReachTable: SectionBuilder {
  package let wording: Wording

  package init(wording: Wording) { self.wording = wording }

  /// Nil unless connections of more than two nodes failed, and no other fault explains some of the failures.
  package func table(of incident: Incident) -> Table? {
    guard let problem = incident.problemWithFailedLinks, wording.allFacts.isOnlyFault(problem)
    else { return nil }
    let reach = problem.reach
    let nodes = reach.map(\.from).distinct
    let rows = nodes.map { from in
      let cells = nodes.map { to -> RichText in
        guard let link = reach.first(where: { $0.from == from && $0.to == to }) else { return "–" }
        return cell(link, isOfRaft: problem.cause == .raftPort)
      }
      return [words(from)] + cells
    }
    return Table(head: [words(WordingReach.corner)] + nodes.map { words($0) }, rows: rows)
  }

  /// Of three nodes, the title of a known cause says as much as the table.
  package func isNeeded(for incident: Incident) -> Bool {
    facts.nodes.count > 3 || incident.mainProblem?.kind == .unidentified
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
