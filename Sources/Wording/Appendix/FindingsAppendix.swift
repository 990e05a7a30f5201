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
    let all = facts.failedCalls
    let rows = all.prefix(Self.maxCallRows).map { calls in
      [
        wording.period(calls.interval, isOver: !calls.isOngoing), wording.localized(calls.title),
        wording.localized(calls.text),
        wording.links(calls.evidence, limit: 2),
      ]
    }
    return wording.section(
      .failedCalls, level: 4,
      wording.table([.when, .calls, .delays, .evidence], rows)
        + wording.leftOut(all.count - rows.count))
  }

  func blocks() -> [DocumentBlock] {
    // The advice of a finding would mislead if it only followed from a node problem that has ended.
    let caused = facts.consequenceIDs
    let independent = facts.independentFindings.map { facts.findings[$0] }.borrowed.filter {
      $0.severity >= .notice && (!caused.contains($0.id) || $0.healed == false || $0.calls != nil)
    }
    let explained = independent.worstFirst.grouped(by: \.kind)
      .prefix(Self.maxExplainedKinds)
    let ids = Set(explained.joined().map(\.id))
    let others = findingTable(facts.findings.borrowed.filter { !ids.contains($0.id) })
    let parts = NodeProblemGroup.of(facts.nodeProblems).flatMap(details) + explained.map(details)
    let first = parts + failedCalls()
    return first.isEmpty ? others : first + wording.section(.otherFindings, level: 4, others)
  }

  private func details(_ problems: NodeProblemGroup) -> [DocumentBlock] {
    guard problems.isFolded else {
      return problems.all.map { problem in
        let facts = [
          wording.interval(problem.interval), words(problem.verdict),
          wording.links(problem.evidence, limit: 3),
        ]
        let says =
          ([problem.text] + problem.advice).map { wording.asSentence(wording.localized($0)) }
          + groups.lacking(problem)
        let text = [facts.joined(separator: " · "), says.joined(separator: words.gap)]
        return .part(wording.localized(problem.title), level: 4, text.map { .paragraph($0) })
      }
    }
    let example =
      words(WordingHeading.example) + words.colon + wording.localized(problems.first.text)
    let says =
      ([example] + groups.advice(problems).map(wording.localized)).map(wording.asSentence)
      + groups.lacking(problems.first)
    let rows = problems.times.prefix(Self.maxOccurrences).map { time in
      [
        wording.interval(time.interval), wording.list(NodeProblemGroup.names(time)),
        wording.links(time.compactMap(\.evidence.first), limit: 3),
      ]
    }
    let times =
      wording.table([.when, .nodes, .evidence], rows)
      + wording.leftOut(problems.times.count - rows.count)
    return [
      .part(
        groups.title(problems), level: 4, [.paragraph(says.joined(separator: words.gap))] + times)
    ]
  }

  /// Explains the first of several similar findings, and names those with another title.
  private func details(_ alike: [Facts.Finding]) -> DocumentBlock {
    let first = alike[0]
    let nodes = alike.flatMap(\.nodes.affected).distinct
    let hasTime = first.interval.from.map(clock.isKnown) ?? false
    let facts = [
      wording.chip(first.severity),
      hasTime ? wording.interval(first.interval) + healed(first) : RichText(),
      labelled(.nodes, wording.abbreviatedList(nodes, NodeProblemGroup.manyNodes)),
      labelled(.certainty, words(first.verdict)), labelled(.rule, .code(first.rule)),
      wording.measured(first.measured), wording.links(first.evidence, limit: 3),
    ]
    let pages = first.references.map { $0.hasPrefix("https://") ? RichText(.link($0)) : .code($0) }
    let advice = first.advice.map { wording.asSentence(wording.localized($0)) }
    // The causes of an operation are listed with that operation.
    let alternatives =
      wording.index.operation(of: first) == nil
      ? CandidateCauseList(wording).causes(first.alternatives) : []
    let items = [
      wording.asSentence(wording.localized(first.text)),
      labelled(.advice, advice.joined(separator: words.gap)),
      labelled(.excluded, alternatives.joined(separator: " · ")),
      labelled(.reference, pages.joined(separator: " ")), facts.joined(separator: " · "),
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
    let all = Facts.Interval(around: alike.map(\.interval))
    let total = words(
      WordingNote.ofKind(
        count: alike.count, from: wording.moment(all.from), to: wording.moment(all.to)))
    let others = alike.grouped(by: \.title).dropFirst().map { $0[0] }
    let items = others.prefix(Self.maxSimilarFindings).map {
      [
        wording.localized($0.title), wording.interval($0.interval) + healed($0),
        wording.links($0.evidence, limit: 1),
      ]
      .joined(separator: " · ")
    }
    return [.paragraph(total)] + (items.isEmpty ? [] : [.list(items)])
      + wording.leftOut(others.count - items.count, like: others.last?.subject)
  }

  /// A table with a row for each kind of finding, the most severe first.
  private func findingTable(_ findings: [Facts.Finding]) -> [DocumentBlock] {
    let kinds = wording.kinds(of: findings.worstFirst)
    let rows = kinds.prefix(Self.maxFindingRows).map { first, count -> [RichText] in
      [
        wording.chip(first.severity),
        wording.localized(first.title) + wording.similarSuffix(count - 1),
        words(first.verdict),
        wording.interval(first.interval), .code(first.rule),
        wording.links(first.evidence, limit: 1),
      ]
    }
    return wording.table([.severity, .title, .certainty, .when, .rule, .evidence], rows)
      + wording.leftOut(kinds.count - rows.count)
  }

  /// A suffix that says whether the finding was resolved; empty if that does not apply.
  private func healed(_ finding: Facts.Finding) -> RichText {
    guard let healed = finding.healed else { return RichText() }
    return words.comma + words(healed ? WordingTerm.healed : .notHealed)
  }
}
