/// The output of a command that reads saved reports, as a readable document and as JSON.
package struct ReviewDocument: Sendable {
  /// The document's blocks, starting with the verdict.
  let blocks: [DocumentBlock]
  /// The result as one JSON document, ending with a newline.
  package let json: [UInt8]
  /// The document arranged as an HTML page.
  var layout: HTMLPage
  let options: RenderOptions

  init(
    _ title: any LocalizedMessage, _ blocks: [DocumentBlock], json: [UInt8],
    _ options: RenderOptions
  ) {
    self.json = json
    self.options = options
    self.blocks = blocks
    layout = HTMLPage(Localizer(language: options.language)(title), blocks)
  }

  /// The document as Markdown.
  package var markdown: String { MarkdownReport.render(blocks) }
  /// The document as plain text, coloured if the options allow it.
  package var text: String { TextWriter(options).text(blocks) }
  /// The document as HTML.
  package var page: String { HTMLReport.render(layout, options) }
}

extension Localizer {
  /// A titled list, truncated to a maximum length and followed by the number of omitted items.
  func list(_ title: RichText, _ items: [RichText], _ maxCount: Int) -> [DocumentBlock] {
    guard !items.isEmpty else { return [] }
    return [.heading(title, level: 2), .list(Array(items.prefix(maxCount)))]
      + omittedNote(items.count - maxCount)
  }

  /// A paragraph that gives the number of omitted items; empty if there are none.
  func omittedNote(_ count: Int) -> [DocumentBlock] {
    count > 0 ? [.paragraph(callAsFunction(WordingReview.rest, ["count": "\(count)"]))] : []
  }
}

extension ReviewDocument {
  /// Creates the output of `diff` from a comparison of two reports.
  /// - Parameters:
  ///   - comparison: the differences between the reports.
  ///   - names: the display names of the reports.
  ///   - newer: the new report, which supplies the time zone.
  ///   - options: language, redaction, colours.
  /// - Complexity: O(findings)
  package init(
    _ comparison: ReportComparison, of names: (old: String, new: String), _ newer: Report,
    _ options: RenderOptions = RenderOptions()
  ) {
    let outgoing = Redacted(comparison, options).value
    var frame = Report()
    frame.nodes = newer.nodes
    // Cover both reports, so that dates are shown if they are from different days.
    frame.span = Report.Interval(around: [comparison.old, comparison.new])
    let formatter = ReportDiffFormatter(
      comparison: outgoing, sections: ReportSections(Redacted(frame, options)))
    let blocks = formatter.blocks(old: options.clean(names.old), new: options.clean(names.new))
    self.init(WordingReview.comparison, blocks, json: formatter.json(), options)
  }
}

/// Formats a comparison of two reports as document blocks and JSON.
private struct ReportDiffFormatter {
  let comparison: ReportComparison
  let sections: ReportSections
  var words: Localizer { sections.words }

  /// The maximum number of findings listed per kind of change.
  private static let maxItems = 20

  func blocks(old: String, new: String) -> [DocumentBlock] {
    let compared = words(
      WordingReview.compared,
      [
        "old": "\(old)", "before": span(comparison.old), "new": "\(new)",
        "after": span(comparison.new),
      ])
    var blocks: [DocumentBlock] = [.paragraph(.strong(words(answer, count))), .paragraph(compared)]
    blocks += notes().map { .paragraph($0) }
    let lists: [(ReportComparison.Change, WordingReview)] = [
      (.new, .new), (.worse, .worse), (.goesOn, .goesOn), (.healed, .healed), (.gone, .gone),
    ]
    for (change, title) in lists { blocks += list(change, title) }
    let same = comparison.count(.same)
    if same > 0 {
      blocks.append(.paragraph(words(WordingReview.unchanged, ["count": "\(same)"])))
    }
    return blocks
  }

  private func span(_ interval: Report.Interval) -> RichText {
    guard let from = interval.from, let to = interval.to else { return "–" }
    return sections.clock.minutes(from, to)
  }

  /// The opening message, which says whether the problems have ended.
  private var answer: WordingReview {
    switch comparison.answer {
    case .over: .over
    case .seemsOver: .seemsOver
    case .notOver: .notOver
    case .other: comparison.previouslyOngoingCount > 0 ? .newBesides : .newAlone
    case .quiet: .quiet
    }
  }

  private var count: [String: RichText] { ["count": "\(comparison.problemCount)"] }

  private func notes() -> [RichText] {
    var notes: [RichText] = []
    if !comparison.isSameRelease { notes.append(words(WordingReview.releases)) }
    if comparison.isBackwards { notes.append(words(WordingReview.backwards)) }
    if !comparison.missingNodes.isEmpty {
      let nodes = sections.list(comparison.missingNodes)
      notes.append(words(WordingReview.missingNodes, ["nodes": nodes]))
    }
    if let begin = comparison.unseenSince {
      notes.append(words(WordingReview.beginsLater, ["time": sections.clock.second(begin)]))
    }
    return notes
  }

  /// Lists the items with the given change, one line per rule, and counts their consequences.
  private func list(_ change: ReportComparison.Change, _ title: WordingReview) -> [DocumentBlock] {
    let items = comparison.items.filter { $0.change == change }
    guard !items.isEmpty else { return [] }
    let alone = items.filter { !$0.isConsequence }
    let kinds = sections.kinds(of: (alone.isEmpty ? items : alone).map(\.finding))
    let lines = kinds.map { first, count in
      let severity = RichText.toned(.strong(words(first.severity)), SemanticColor(first.severity))
      let says = sections.localized(first.title) + sections.similarSuffix(count - 1)
      let facts: [RichText] = [sections.interval(first.interval), .code(first.rule)]
      return "\(severity)\(words.colon)\(says) · \(facts.joined(separator: " · "))" as RichText
    }
    let blocks = words.list("\(words(title)) (\(items.count))", lines, ReportDiffFormatter.maxItems)
    let others = items.count - alone.count
    return alone.isEmpty || others == 0
      ? blocks : blocks + [.paragraph(words(WordingReview.follows, ["count": "\(others)"]))]
  }

  /// Encodes the comparison as `nacoscope.diff/1`.
  func json() -> [UInt8] {
    JsonWriter.document("nacoscope.diff/1") { json in
      json.member("answer", comparison.answer)
      json.member("says", Localizer.both(answer, count))
      json.member("old", comparison.old)
      json.member("new", comparison.new)
      json.member("missingNodes", comparison.missingNodes)
      let counts = ReportComparison.Change.allCases.map { ($0.rawValue, comparison.count($0)) }
      json.counts("counts", Dictionary(uniqueKeysWithValues: counts))
      json.objects("changes", comparison.items) { json, item in
        json.member("change", item.change)
        json.member("kind", item.kind)
        json.member("was", item.before?.id)
        json.head(of: item.finding)
        json.member("severityBefore", item.before?.severity)
        json.member("healedBefore", item.before?.healed)
        json.member("title", item.finding.title)
        json.member(advice: item.finding.advice)
      }
    }
  }
}

extension ReviewDocument {
  /// Creates the output of `verify` from the check of a report's cited lines.
  /// - Complexity: O(lines)
  package init(_ verification: EvidenceVerification, _ options: RenderOptions = RenderOptions()) {
    let verification = Redacted(verification, options).value
    let formatter = EvidenceCheckFormatter(
      verification: verification, words: Localizer(language: options.language))
    self.init(WordingReview.verification, formatter.blocks(), json: formatter.json(), options)
  }
}

/// Formats the result of `verify`, which checks a report's cited lines against the logs, as document blocks and JSON.
private struct EvidenceCheckFormatter {
  let verification: EvidenceVerification
  let words: Localizer

  /// The maximum number of files, and of changed lines, to list.
  private static let maxItems = 40

  func blocks() -> [DocumentBlock] {
    var blocks: [DocumentBlock] = [.paragraph(.strong(answer()))]
    guard !verification.rows.isEmpty else { return blocks }
    let places = verification.places.map { RichText.code($0) }.joined(separator: words.listComma)
    blocks.append(
      .paragraph(
        places.isEmpty
          ? words(WordingReview.openedNothing) : words(WordingReview.opened, ["places": places])))
    let moved = verification.count(.moved)
    if moved > 0 {
      blocks.append(.paragraph(words(WordingReview.areMoved, ["count": "\(moved)"])))
    }
    if verification.count(.gone) > 0 { blocks.append(.paragraph(words(WordingReview.root))) }
    return blocks + files() + changed()
  }

  /// A sentence that counts the verified, changed, missing and unchecked lines.
  private func answer() -> RichText {
    let count = verification.rows.count
    guard count > 0 else { return words(WordingReview.noLines) }
    let held = verification.count(.holds) + verification.count(.moved)
    if held == count { return words(WordingReview.allHold, ["count": "\(count)"]) }
    let others: [(WordingReview, EvidenceVerification.LineStatus)] = [
      (.areChanged, .changed), (.areGone, .gone), (.areUnchecked, .unchecked),
    ]
    let parts = others.compactMap { entry, state -> RichText? in
      let count = verification.count(state)
      return count > 0 ? words(entry, ["count": "\(count)"]) : nil
    }
    let first = words(WordingReview.someHold, ["held": "\(held)", "count": "\(count)"])
    return ([first] + parts).joined(separator: words.comma) + words.stop
  }

  /// A table with one row per file, those with the most unverified lines first.
  private func files() -> [DocumentBlock] {
    let states = EvidenceVerification.LineStatus.allCases.filter { verification.count($0) > 0 }
    let byFile = Dictionary(grouping: verification.rows, by: \.file)
    let lost: [String: Int] = byFile.mapValues {
      $0.count { $0.state != .holds && $0.state != .moved }
    }
    let order = lost.sorted { a, b in a.value != b.value ? a.value > b.value : a.key < b.key }
    let rows = order.prefix(EvidenceCheckFormatter.maxItems).map { file, _ -> [RichText] in
      let cells = states.map { state -> RichText in
        let count = byFile[file, default: []].count { $0.state == state }
        return count > 0 ? "\(count)" : RichText()
      }
      return [RichText.code(file)] + cells
    }
    let head = [words(WordingHeading.file)] + states.map { words($0) }
    return [.table(Table(head: head, rows: rows))] + words.omittedNote(byFile.count - rows.count)
  }

  private func changed() -> [DocumentBlock] {
    let lines = verification.rows.filter { $0.state == .changed }.map { row in
      "\(row.id) \(row.file):\(row.line) \(RichText.code(row.text.clipped(to: 200)))" as RichText
    }
    return words.list(words(WordingReview.changedLines), lines, EvidenceCheckFormatter.maxItems)
  }

  /// Encodes the verification as `nacoscope.verify/1`.
  func json() -> [UInt8] {
    JsonWriter.document("nacoscope.verify/1") { json in
      json.member("places", verification.places)
      let counts = EvidenceVerification.LineStatus.allCases.map {
        ($0.rawValue, verification.count($0))
      }
      json.counts("counts", Dictionary(uniqueKeysWithValues: counts))
      json.objects("lines", verification.rows) { json, row in
        json.member("id", row.id)
        json.member("file", row.file)
        json.member("line", row.line)
        json.member("state", row.state)
        json.member("foundIn", row.foundIn)
        json.member("foundLine", row.foundLine)
      }
    }
  }
}
