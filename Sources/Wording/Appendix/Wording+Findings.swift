import Primitives

/// The appendix on node problems and findings, in which each kind appears once.
extension Wording {
  /// The maximum number of finding kinds that are explained; the others are rows of a table.
  private static let maxExplainedKinds = 40
  private static let maxFindingRows = 100
  private static let maxSimilarFindings = 5
  /// The maximum number of rows for a recurring node problem.
  private static let maxOccurrences = 20

  func findingDetails() -> [DocumentBlock] {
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
    return first.isEmpty ? others : first + section(.otherFindings, level: 4, others)
  }

  private func details(_ problems: NodeProblemGroup) -> [DocumentBlock] {
    guard problems.isFolded else {
      return problems.all.map { one in
        let facts = [interval(one.interval), words(one.verdict), links(one.evidence, limit: 3)]
        let says = ([one.text] + one.advice).map { asSentence(localized($0)) } + lacking(one)
        let text = [facts.joined(separator: " · "), says.joined(separator: words.gap)]
        return .part(localized(one.title), level: 4, text.map { .paragraph($0) })
      }
    }
    let example = words(WordingHeading.example) + words.colon + localized(problems.first.text)
    let says =
      ([example] + advice(problems).map(localized)).map(asSentence) + lacking(problems.first)
    let rows = problems.times.prefix(Self.maxOccurrences).map { time in
      [
        interval(time.interval), list(NodeProblemGroup.names(time)),
        links(time.compactMap(\.evidence.first), limit: 3),
      ]
    }
    let times =
      table([.when, .nodes, .evidence], rows) + leftOut(problems.times.count - rows.count)
    return [
      .part(title(problems), level: 4, [.paragraph(says.joined(separator: words.gap))] + times)
    ]
  }

  /// Explains the first of several similar findings, and names those with another title.
  private func details(_ alike: [Facts.Finding]) -> DocumentBlock {
    let first = alike[0]
    let nodes = alike.flatMap(\.nodes.affected).distinct
    let hasTime = first.interval.from.map(clock.isKnown) ?? false
    let facts = [
      chip(first.severity), hasTime ? interval(first.interval) + healed(first) : RichText(),
      labelled(.nodes, abbreviatedList(nodes, NodeProblemGroup.manyNodes)),
      labelled(.certainty, words(first.verdict)), labelled(.rule, .code(first.rule)),
      measured(first.measured), links(first.evidence, limit: 3),
    ]
    let pages = first.references.map { $0.hasPrefix("https://") ? RichText(.link($0)) : .code($0) }
    let advice = first.advice.map { asSentence(localized($0)) }
    // The causes of an operation are listed with that operation.
    let alternatives = index.operation(of: first) == nil ? causes(first.alternatives) : []
    let items = [
      asSentence(localized(first.text)), labelled(.advice, advice.joined(separator: words.gap)),
      labelled(.excluded, alternatives.joined(separator: " · ")),
      labelled(.reference, pages.joined(separator: " ")), facts.joined(separator: " · "),
    ]
    return .part(
      localized(first.title) + similarSuffix(alike.count - 1), level: 4,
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
      WordingNote.ofKind(count: alike.count, from: moment(all.from), to: moment(all.to)))
    let others = alike.grouped(by: \.title).dropFirst().map { $0[0] }
    let items = others.prefix(Self.maxSimilarFindings).map {
      [localized($0.title), interval($0.interval) + healed($0), links($0.evidence, limit: 1)]
        .joined(separator: " · ")
    }
    return [.paragraph(total)] + (items.isEmpty ? [] : [.list(items)])
      + leftOut(others.count - items.count, like: others.last?.subject)
  }

  /// A table with a row for each kind of finding, the most severe first.
  private func findingTable(_ findings: [Facts.Finding]) -> [DocumentBlock] {
    let kinds = kinds(of: findings.worstFirst)
    let rows = kinds.prefix(Self.maxFindingRows).map { first, count -> [RichText] in
      [
        chip(first.severity), localized(first.title) + similarSuffix(count - 1),
        words(first.verdict),
        interval(first.interval), .code(first.rule), links(first.evidence, limit: 1),
      ]
    }
    return table([.severity, .title, .certainty, .when, .rule, .evidence], rows)
      + leftOut(kinds.count - rows.count)
  }

  /// A suffix that says whether the finding was resolved; empty if that does not apply.
  func healed(_ finding: Facts.Finding) -> RichText {
    guard let healed = finding.healed else { return RichText() }
    return words.comma + words(healed ? WordingTerm.healed : .notHealed)
  }

  /// Describes the causes that are at least possible, and one commonly suspected cause that is ruled out.
  func causes(_ causes: [Facts.Cause]) -> [RichText] {
    var open = causes.filter { $0.verdict >= .possible }.sorted { $0.verdict > $1.verdict }
    // The copy from a peer also looks like a new client, so that is no sign of a registration.
    if open.contains(where: {
      $0.cause == .undoneByPeer && $0.verdict > .possible
    }) {
      open.removeAll {
        $0.cause == .reregisteredAfterOffline && $0.verdict == .possible
      }
    }
    guard !open.isEmpty else { return [] }
    let refuted = Wording.suspects.compactMap { suspect in
      causes.first { $0.cause == suspect && $0.verdict == .ruledOut }
    }.prefix(1).map(describeCause)
    // If there are more certain causes, only name the merely possible ones.
    let maybe = open.filter { $0.verdict == .possible }
    guard maybe.count > 1, maybe.count < open.count else {
      return open.map(describeCause) + refuted
    }
    let possible =
      words(Certainty.possible) + words.colon
      + maybe.map { causeName($0.cause) }.joined(separator: words.semicolon)
    return open.filter { $0.verdict != .possible }.map(describeCause) + [possible] + refuted
  }

  /// The causes that users suspect most, in order; the first one that is ruled out is reported.
  private static let suspects: [CandidateCause.Name] = [
    .heartbeatAfterOffline, .sync, .staleRead, .offlineForgotten,
  ]

  /// Describes a cause: its certainty, name and explanation.
  private func describeCause(_ cause: Facts.Cause) -> RichText {
    let says = words(
      WordingNote.causeWithReason(cause: causeName(cause.cause), reason: localized(cause.because)))
    return [words(cause.verdict) + words.colon + says, links(cause.evidence, limit: 1)]
      .joined(separator: " ")
  }

  /// A cause's translated name with its identifier.
  func causeName(_ cause: CandidateCause.Name) -> RichText {
    "\(words(cause)) (\(RichText.code(cause.rawValue)))"
  }
}

/// The section on problems acknowledged in `--known`.
extension Wording {
  /// Lists each kind of acknowledged finding with its reason, and the entries that expired or matched nothing.
  func known(_ whole: Facts) -> [DocumentBlock] {
    guard !whole.known.isEmpty else { return [] }
    let details = Dictionary(
      firstOf: whole.findings.map { ($0.id, $0) }
        + whole.nodeProblems.map { ($0.id, $0.asFinding(among: whole.findings)) })
    let items = whole.known.flatMap { entry -> [RichText] in
      guard !entry.matches.isEmpty else {
        let name = codes([InputText(entry.rule), entry.about].compactMap(\.self), separator: " ")
        let over = WordingScope.knownOver(entry: name, until: entry.until ?? "")
        return [asSentence(words(entry.isExpired ? over : .knownUnused(entry: name)))]
      }
      let limited = entry.until.map { WordingScope.knownUntil(because: entry.because, until: $0) }
      let reason = words(limited ?? .known(because: entry.because))
      return kinds(of: entry.matches.compactMap { details[$0] }).map { first, count in
        "\(localized(first.title))\(similarSuffix(count - 1)) · \(reason)"
      }
    }
    return section(.known, [.list(items)])
  }
}
