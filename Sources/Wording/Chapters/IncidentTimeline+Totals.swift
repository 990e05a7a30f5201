import Primitives

// The course of the wrong listings: when each kind began and ended.
extension IncidentTimeline {
  func totals() -> [Milestone] {
    course(of: incident.harm) + emptiness(incident.harm.emptiness)
      + requests(incident.operations.filter { $0.status ?? 200 >= 400 })
  }

  func course(of all: Harm, _ priority: Milestone.Priority = .essential) -> [Milestone] {
    Facts.WrongListing.Kind.allCases.map(all.of).flatMap { harm -> [Milestone] in
      guard let first = harm.first else { return [] }
      let (count, name, isStale) = (
        harm.instanceCount, wording.instanceName(first.subject), first.kind == .stale
      )
      let nodes = HarmWording(wording).place(of: harm.beginning(with: first))
      var begin: WordingMilestone =
        isStale
        ? .becomesStale(instance: name, nodes: nodes) : .goesMissing(instance: name, nodes: nodes)
      var end = WordingMilestone.wrongEnds(instance: name)
      if count > 1 {
        (begin, end) = (.firstOf(count: count, what: begin), isStale ? .staleEnds : .missingEnds)
      }
      return milestone(at: first.from, priority, words(begin))
        + milestone(at: harm.isOver ? harm.interval.to : nil, priority, words(end))
    }
  }

  private func emptiness(_ harm: Harm) -> [Milestone] {
    guard let last = harm.instances.map({ $0[0] }).max(by: { $0.from < $1.from }) else { return [] }
    let count = harm.instanceCount
    let text: WordingMilestone =
      count > 1
      ? .lastEmptied(count: count)
      : .emptiedOn(node: last.node, service: wording.subject(last.subject))
    return milestone(at: last.from, .notable, words(text))
  }
}
