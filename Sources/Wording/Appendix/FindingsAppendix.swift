import Primitives

/// The appendix on node problems and findings, in which each kind appears once.
struct FindingsAppendix: SectionBuilder {
  /// The maximum number of rows in the table of failed calls; the JSON report has them all.
  private static let maxCallRows = 50
  /// The maximum number of finding kinds that are explained; the others are rows of a table.
  private static let maxExplainedKinds = 40
  private static let maxFindingRows = 100
  private static let maxSimilarFindings = 5
  /// The maximum number of rows for a recurring node problem.
  private static let maxOccurrences = 20

  let wording: Wording
  private var groups: ProblemGroupWording { ProblemGroupWording(wording) }

  /// A table with a row for each consumer, instance and outage.
  private func failedCalls() -> [DocumentBlock] {
    let headings: [WordingHeading] = [.when, .calls, .delays, .evidence]
    let table = wording.table(headings, of: facts.failedCalls, limit: Self.maxCallRows) { calls in
      let texts = calls.texts
      return [
        wording.period(calls.interval, isOver: !calls.isOngoing), wording.localized(texts.title),
        wording.localized(texts.text), wording.links(calls.evidence, limit: 2),
      ]
    }
    return wording.section(.failedCalls, level: 4, table)
  }

  func blocks() -> [DocumentBlock] {
    // The advice of a finding would mislead if it only followed from a node problem that has ended.
    let caused = facts.consequenceIDs
    let independent = facts.independentFindings.map { facts.findings[$0] }.borrowed.filter {
      finding in
      guard finding.severity >= .notice else { return false }
      return !caused.contains(finding.id) || finding.healed == false || finding.calls != nil
    }
    let explained = independent.worstFirst.grouped(by: \.kind).prefix(Self.maxExplainedKinds)
    let ids = Set(explained.joined().map(\.id))
    let others = findingTable(facts.findings.borrowed.filter { !ids.contains($0.id) })
    let parts = NodeProblemGroup.of(facts.nodeProblems).flatMap(details) + explained.map(details)
    let first = parts + failedCalls()
    return first.isEmpty ? others : first + wording.section(.otherFindings, level: 4, others)
  }

  private func details(_ problems: NodeProblemGroup) -> [DocumentBlock] {
    guard problems.isFolded else { return problems.all.map(details) }
    let example =
      words(WordingHeading.example) + words.colon + wording.localized(problems.first.text)
    let says =
      [wording.asSentence(example)] + groups.advice(problems).map(wording.localizedSentence)
      + groups.lacking(problems.first)
    let headings: [WordingHeading] = [.when, .nodes, .evidence]
    let times = wording.table(headings, of: problems.times, limit: Self.maxOccurrences) { time in
      [
        wording.interval(time.interval), wording.list(NodeProblemGroup.names(time)),
        wording.links(time.compactMap(\.evidence.first), limit: 3),
      ]
    }
    let blocks = [.paragraph(says.joined(separator: words.gap))] + times
    return [.part(groups.title(problems), level: 4, blocks)]
  }

  private func details(_ problem: Facts.NodeProblem) -> DocumentBlock {
    let texts = problem.texts
    let links = wording.links(problem.evidence, limit: 3)
    let data = [wording.interval(problem.interval), words(problem.verdict), links]
    let says =
      ([texts.text] + texts.advice).map(wording.localizedSentence) + groups.lacking(problem)
    let paragraphs = [data.joined(separator: " · "), says.joined(separator: words.gap)]
    return .part(wording.localized(texts.title), level: 4, paragraphs.map { .paragraph($0) })
  }

  /// Explains the first of several similar findings, and names those with another title.
  private func details(_ alike: [Facts.Finding]) -> DocumentBlock {
    let first = alike[0]
    let nodes = alike.flatMap(\.nodes.affected).distinct
    let texts = first.texts
    let data = [
      wording.chip(first.severity),
      first.interval.from.map(clock.isKnown) == true ? when(first) : "",
      labelled(.nodes, wording.abbreviatedList(nodes, NodeProblemGroup.manyNodes)),
      labelled(.certainty, words(first.verdict)), labelled(.rule, .code(first.rule)),
      wording.measured(first.measured), wording.links(first.evidence, limit: 3),
    ]
    let pages = first.references.map { $0.hasPrefix("https://") ? RichText(.link($0)) : .code($0) }
    let advice = texts.advice.map(wording.localizedSentence)
    // The causes of an operation are listed with that operation.
    let alternatives =
      wording.index.operation(of: first) == nil
      ? CandidateCauseList(wording).causes(first.alternatives) : []
    let items = [
      wording.localizedSentence(texts.text),
      labelled(.advice, advice.joined(separator: words.gap)),
      labelled(.excluded, alternatives.joined(separator: " · ")),
      labelled(.reference, pages.joined(separator: " ")), data.joined(separator: " · "),
    ]
    return .part(
      wording.localized(first.title) + wording.similarSuffix(alike.count - 1), level: 4,
      [.list(items.filter { !$0.isEmpty })] + similar(alike))
  }

  private func labelled(_ label: WordingHeading, _ text: RichText) -> RichText {
    text.isEmpty ? text : words(label) + words.colon + text
  }

  /// The count and time range of similar findings, and a few whose titles differ from the first.
  private func similar(_ alike: [Facts.Finding]) -> [DocumentBlock] {
    guard alike.count > 1 else { return [] }
    let all = alike.wholeInterval
    let total = WordingNote.ofKind(
      count: alike.count, from: wording.moment(all.from), to: wording.moment(all.to))
    let others = alike.grouped(by: \.title).dropFirst().map { $0[0] }
    let items = others.prefix(Self.maxSimilarFindings).map { other in
      [wording.localized(other.title), when(other), wording.links(other.evidence, limit: 1)]
        .joined(separator: " · ")
    }
    return [.paragraph(words(total))] + wording.bulleted(items)
      + wording.leftOut(others.count - items.count, like: others.last?.subject)
  }

  /// A table with a row for each kind of finding, the most severe first.
  private func findingTable(_ findings: [Facts.Finding]) -> [DocumentBlock] {
    let kinds = wording.kinds(of: findings.worstFirst)
    let headings: [WordingHeading] = [.severity, .title, .certainty, .when, .rule, .evidence]
    return wording.table(headings, of: kinds, limit: Self.maxFindingRows) { first, count in
      [
        wording.chip(first.severity),
        wording.localized(first.title) + wording.similarSuffix(count - 1), words(first.verdict),
        wording.interval(first.interval), .code(first.rule),
        wording.links(first.evidence, limit: 1),
      ]
    }
  }

  /// The finding's time, and whether it was resolved if that applies.
  private func when(_ finding: Facts.Finding) -> RichText {
    let time = wording.interval(finding.interval)
    guard let healed = finding.healed else { return time }
    return time + words.comma + words(healed ? WordingTerm.healed : .notHealed)
  }
}
