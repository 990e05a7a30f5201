import Primitives

extension ReviewDocument {
  /// Creates the output of `verify` from the check of a report's cited lines.
  /// - Complexity: O(lines)
  package init(_ verification: EvidenceVerification, _ options: RenderOptions = RenderOptions()) {
    let formatter = EvidenceCheckFormatter(
      verification: verification, words: Localizer(Redactor(options)))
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
    let verdict = DocumentBlock.paragraph(.strong(answer()))
    guard !verification.rows.isEmpty else { return [verdict] }
    let places = verification.places.map(words.code).joined(separator: words.listComma)
    var notes: [WordingReview] = [places.isEmpty ? .openedNothing : .opened(places: places)]
    if case let moved = verification.count(.moved), moved > 0 {
      notes.append(.areMoved(count: moved))
    }
    if verification.count(.gone) > 0 { notes.append(.root) }
    return [verdict] + notes.map { .paragraph(words($0)) } + files() + changed()
  }

  /// A sentence that counts the verified, changed, missing and unchecked lines.
  private func answer() -> RichText {
    let count = verification.rows.count
    guard count > 0 else { return words(WordingReview.noLines) }
    let held = verification.count(.holds) + verification.count(.moved)
    if held == count { return words(WordingReview.allHold(count: count)) }
    let others: [((Int) -> WordingReview, EvidenceVerification.LineStatus)] = [
      (WordingReview.areChanged, .changed), (WordingReview.areGone, .gone),
      (WordingReview.areUnchecked, .unchecked),
    ]
    var parts = [WordingReview.someHold(count: count, held: held)]
    for (entry, state) in others where verification.count(state) > 0 {
      parts.append(entry(verification.count(state)))
    }
    return parts.map { words($0) }.joined(separator: words.comma) + words.stop
  }

  /// A table with one row per file, those with the most unverified lines first.
  private func files() -> [DocumentBlock] {
    let states = EvidenceVerification.LineStatus.allCases.filter { verification.count($0) > 0 }
    let byFile = Dictionary(grouping: verification.rows) { words.text($0.file) }
    let order = Array(byFile).sorted(
      on: { file, lines in (-lines.count { $0.state != .holds && $0.state != .moved }, file) },
      by: <)
    let rows = order.prefix(Self.maxItems).map { file, lines -> [RichText] in
      let counts = states.map { state in lines.count { $0.state == state } }
      return [.code(file)] + counts.map { $0 > 0 ? "\($0)" : RichText() }
    }
    let head = [words(WordingHeading.file)] + states.map { words($0) }
    return [.table(Table(head: head, rows: rows))] + words.omittedNote(byFile.count - rows.count)
  }

  private func changed() -> [DocumentBlock] {
    let lines = verification.rows.filter { $0.state == .changed }.map { row in
      "\(row.id) \(words(row.file)):\(row.line) \(RichText.code(words.text(row.text).clipped(to: 200)))"
        as RichText
    }
    return words.list(words(WordingReview.changedLines), lines, Self.maxItems)
  }

  /// Encodes the verification as `nacoscope.verify/1`.
  func json() -> [UInt8] {
    JSONWriter.document("nacoscope.verify/1", words.redactor) { json in
      json.member("places", verification.places)
      json.counts(verification.count)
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
