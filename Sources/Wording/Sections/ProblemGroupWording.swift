import Primitives

/// Words groups of node problems.
struct ProblemGroupWording: SectionBuilder {
  let wording: Wording

  /// The group's title, with the numbers of nodes and repetitions if it is summarised.
  func title(_ problems: NodeProblemGroup) -> RichText {
    guard problems.isFolded else { return wording.localized(problems.first.title) }
    let count = problems.names.count
    let isOfOneNode = count == 1
    let title =
      isOfOneNode
      ? wording.localized(problems.first.title) : words(problems.first.texts(forNodes: count).title)
    let times = isOfOneNode ? problems.all.map { [$0] } : problems.times
    guard times.count > 1, let last = times.last else { return title }
    let time = wording.period(last.interval, isOver: problems.first.isOver)
    return title + words(WordingAnswer.again(count: times.count, time: time))
  }

  /// The advice for a group of node problems.
  func advice(_ problems: NodeProblemGroup) -> [Message] {
    guard problems.isFolded, problems.names.count > 1 else { return problems.first.advice }
    return problems.first.texts(forNodes: problems.names.count).advice
  }

  /// One sentence per set of nodes with missing instances, naming the services, or the instance if it is the only one.
  func lacking(_ problem: Facts.NodeProblem) -> [RichText] {
    problem.missingInstances.grouped(by: \.nodes).map { group in
      let names = wording.firstFew(group.map(\.subject).grouped(by: \.serviceOnly)) { instances in
        wording.subject(instances.count == 1 ? instances[0].short : instances[0].serviceOnly)
      }
      let nodes = wording.abbreviatedList(group[0].nodes, NodeProblemGroup.manyNodes)
      return words(WordingAnswer.lacking(count: group.count, names: names, nodes: nodes))
    }
  }
}
