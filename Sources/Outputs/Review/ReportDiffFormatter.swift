package import Primitives

extension ReviewDocument {
  /// Creates the output of `diff` from a comparison of two reports.
  ///
  /// `old` has the texts of what is gone, and `new` also supplies the time zone.
  /// - Complexity: O(findings)
  package init(
    _ comparison: ReportComparison, of names: (old: InputText, new: InputText), old: StoredReport,
    new: StoredReport, _ options: RenderOptions = RenderOptions()
  ) {
    var frame = Facts()
    frame.nodes = new.facts.nodes
    // Cover both reports, so that dates are shown if they are from different days.
    frame.span = Facts.Interval(around: [comparison.old, comparison.new])
    let formatter = ReportDiffFormatter(
      comparison: comparison, old: old, new: new, wording: Wording(Diagnosis(frame), options))
    let blocks = formatter.blocks(old: names.old, new: names.new)
    self.init(WordingReview.comparison, blocks, json: formatter.json(), options)
  }
}

/// Formats a comparison of two reports as document blocks and JSON.
private struct ReportDiffFormatter {
  let comparison: ReportComparison
  let old: StoredReport
  let new: StoredReport
  let wording: Wording
  var words: Localizer { wording.words }

  /// The maximum number of findings listed per kind of change.
  private static let maxItems = 20

  func blocks(old: InputText, new: InputText) -> [DocumentBlock] {
    let compared = words(
      WordingReview.compared(
        after: span(comparison.new), before: span(comparison.old), new: new, old: old))
    var blocks: [DocumentBlock] = [.paragraph(.strong(words(answer))), .paragraph(compared)]
    blocks += notes().map { .paragraph(words($0)) }
    let lists: [(ReportComparison.Change, WordingReview)] = [
      (.new, .new), (.worse, .worse), (.goesOn, .goesOn), (.healed, .healed), (.gone, .gone),
    ]
    for (change, title) in lists { blocks += list(change, title) }
    let same = comparison.count(.same)
    if same > 0 { blocks.append(.paragraph(words(WordingReview.unchanged(count: same)))) }
    return blocks
  }

  private func span(_ interval: Facts.Interval) -> RichText {
    guard let from = interval.from, let to = interval.to else { return "–" }
    return wording.clock.minutes(from, to)
  }

  /// The opening message, which says whether the problems have ended.
  private var answer: WordingReview {
    let count = comparison.problemCount
    return switch comparison.answer {
    case .over: .over
    case .seemsOver: .seemsOver
    case .notOver: .notOver(count: count)
    case .other:
      comparison.previouslyOngoingCount > 0 ? .newBesides(count: count) : .newAlone(count: count)
    case .quiet: .quiet
    }
  }

  private func notes() -> [WordingReview] {
    var notes: [WordingReview] = []
    if !comparison.isSameRelease { notes.append(.releases) }
    if comparison.isBackwards { notes.append(.backwards) }
    if case let nodes = comparison.missingNodes, !nodes.isEmpty {
      notes.append(.missingNodes(nodes: Counted(wording.list(nodes), nodes.count)))
    }
    if let begin = comparison.unseenSince {
      notes.append(.beginsLater(time: wording.clock.second(begin)))
    }
    return notes
  }

  /// Lists the items with the given change, one line per rule, and counts their consequences.
  private func list(_ change: ReportComparison.Change, _ title: WordingReview) -> [DocumentBlock] {
    let items = comparison.items.filter { $0.change == change }
    guard !items.isEmpty else { return [] }
    let causes = items.filter { !$0.isConsequence }
    let listed = causes.isEmpty ? items : causes
    let lines = wording.kinds(of: listed.map(\.finding)).map { first, count in
      let severity = RichText.toned(.strong(words(first.severity)), SemanticColor(first.severity))
      let says =
        wording.localized(texts(of: first, change).title) + wording.similarSuffix(count - 1)
      let facts: [RichText] = [wording.interval(first.interval), .code(first.rule)]
      return "\(severity)\(words.colon)\(says) · \(facts.joined(separator: " · "))" as RichText
    }
    let blocks = words.list("\(words(title)) (\(items.count))", lines, Self.maxItems)
    guard listed.count < items.count else { return blocks }
    return blocks + [.paragraph(words(WordingReview.follows(count: items.count - listed.count)))]
  }

  private func texts(of finding: Facts.Finding, _ change: ReportComparison.Change) -> ProblemTexts {
    (change == .gone ? old : new).texts(of: finding)
  }

  /// Encodes the comparison as `nacoscope.diff/1`.
  func json() -> [UInt8] {
    JSONWriter.document("nacoscope.diff/1", words.redactor) { json in
      json.member("answer", comparison.answer)
      json.member("says", answer.message)
      json.member("old", comparison.old)
      json.member("new", comparison.new)
      json.member("missingNodes", comparison.missingNodes)
      json.counts(comparison.count)
      json.objects("changes", comparison.items) { json, item in
        json.member("change", item.change)
        json.member("kind", item.kind)
        json.member("was", item.before?.id)
        json.head(of: item.finding)
        json.member("severityBefore", item.before?.severity)
        json.member("healedBefore", item.before?.healed)
        let texts = texts(of: item.finding, item.change)
        json.member("title", texts.title)
        json.member(advice: texts.advice)
      }
    }
  }
}
