package import Primitives

extension ReviewDocument {
  /// Creates the output of `diff` from a comparison of two reports.
  /// - Parameters:
  ///   - comparison: the differences between the reports.
  ///   - names: the display names of the reports.
  ///   - old: the old report, which has the texts of what is gone.
  ///   - new: the new report, which also supplies the time zone.
  ///   - options: language, redaction, colours.
  /// - Complexity: O(findings)
  package init(
    _ comparison: ReportComparison, of names: (old: InputText, new: InputText), old: StoredReport,
    new: StoredReport,
    _ options: RenderOptions = RenderOptions()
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
    blocks += notes().map { .paragraph($0) }
    let lists: [(ReportComparison.Change, WordingReview)] = [
      (.new, .new), (.worse, .worse), (.goesOn, .goesOn), (.healed, .healed), (.gone, .gone),
    ]
    for (change, title) in lists { blocks += list(change, title) }
    let same = comparison.count(.same)
    if same > 0 {
      blocks.append(.paragraph(words(WordingReview.unchanged(count: same))))
    }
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

  private func notes() -> [RichText] {
    var notes: [RichText] = []
    if !comparison.isSameRelease { notes.append(words(WordingReview.releases)) }
    if comparison.isBackwards { notes.append(words(WordingReview.backwards)) }
    if !comparison.missingNodes.isEmpty {
      let nodes = Counted(wording.list(comparison.missingNodes), comparison.missingNodes.count)
      notes.append(words(WordingReview.missingNodes(nodes: nodes)))
    }
    if let begin = comparison.unseenSince {
      notes.append(words(WordingReview.beginsLater(time: wording.clock.second(begin))))
    }
    return notes
  }

  /// Lists the items with the given change, one line per rule, and counts their consequences.
  private func list(_ change: ReportComparison.Change, _ title: WordingReview) -> [DocumentBlock] {
    let items = comparison.items.filter { $0.change == change }
    guard !items.isEmpty else { return [] }
    let alone = items.filter { !$0.isConsequence }
    let kinds = wording.kinds(of: (alone.isEmpty ? items : alone).map(\.finding))
    let lines = kinds.map { first, count in
      let severity = RichText.toned(.strong(words(first.severity)), SemanticColor(first.severity))
      let says =
        wording.localized(texts(of: first, change).title) + wording.similarSuffix(count - 1)
      let facts: [RichText] = [wording.interval(first.interval), .code(first.rule)]
      return "\(severity)\(words.colon)\(says) · \(facts.joined(separator: " · "))" as RichText
    }
    let blocks = words.list("\(words(title)) (\(items.count))", lines, ReportDiffFormatter.maxItems)
    let others = items.count - alone.count
    return alone.isEmpty || others == 0
      ? blocks : blocks + [.paragraph(words(WordingReview.follows(count: others)))]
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
      let counts = ReportComparison.Change.allCases.map { ($0.rawValue, comparison.count($0)) }
      json.counts("counts", pairs: counts)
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
