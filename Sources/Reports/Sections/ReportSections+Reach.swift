import Analysis

// The table of who reached whom during an incident.
extension ReportSections {
  /// The table for the incident's main problem or else another; nil unless connections of more than two nodes failed.
  func reachTable(of incident: Incident) -> Table? {
    let problems = [incident.mainProblem].compactMap(\.self) + incident.nodeProblems
    guard let reach = problems.lazy.map(\.reach).first(where: Self.involvesSeveralNodes) else {
      return nil
    }
    let nodes = reach.map(\.from).distinct
    return Table(
      head: [words(WordingReach.corner)] + nodes.map { words($0) },
      rows: nodes.map { from in
        [words(from)]
          + nodes.map { to in reach.first { $0.from == from && $0.to == to }.map(cell) ?? "–" }
      })
  }

  private static func involvesSeveralNodes(_ reach: [Report.NodeProblem.Reach]) -> Bool {
    let failing = reach.filter { $0.distro.hasFailures || $0.raft.hasFailures }
    return Set(failing.flatMap { [$0.from, $0.to] }).count > 2
  }

  private func cell(_ link: Report.NodeProblem.Reach) -> RichText {
    func name(_ state: LinkState) -> WordingReach { state == .fails ? .fails : .sometimes }
    if link.distro.hasFailures {
      let state = name(link.distro)
      return .toned(words(link.raft == .works ? .onlySync(state: state) : state), .critical)
    }
    if link.raft.hasFailures {
      return .toned(words(WordingReach.onlyRaft(state: name(link.raft))), .critical)
    }
    return words(link.distro == .works ? WordingReach.works : .unknown)
  }
}

extension LinkState {
  fileprivate var hasFailures: Bool { self == .fails || self == .worksSometimes }
}
