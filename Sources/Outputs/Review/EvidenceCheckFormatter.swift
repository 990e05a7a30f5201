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
    var blocks: [DocumentBlock] = [.paragraph(.strong(answer()))]
    guard !verification.rows.isEmpty else { return blocks }
    let places = verification.places.map(words.code).joined(separator: words.listComma)
    blocks.append(
      .paragraph(
        places.isEmpty
          ? words(WordingReview.openedNothing) : words(WordingReview.opened(places: places))))
    let moved = verification.count(.moved)
    if moved > 0 {
      blocks.append(.paragraph(words(WordingReview.areMoved(count: moved))))
    }
    if verification.count(.gone) > 0 { blocks.append(.paragraph(words(WordingReview.root))) }
    return blocks + files() + changed()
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
    let parts = others.compactMap { entry, state -> RichText? in
      let count = verification.count(state)
      return count > 0 ? words(entry(count)) : nil
    }
    let first = words(WordingReview.someHold(count: count, held: held))
    return ([first] + parts).joined(separator: words.comma) + words.stop
  }

  /// A table with one row per file, those with the most unverified lines first.
  private func files() -> [DocumentBlock] {
    let states = EvidenceVerification.LineStatus.allCases.filter { verification.count($0) > 0 }
    let byFile = Dictionary(grouping: verification.rows) { words.text($0.file) }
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
      "\(row.id) \(words(row.file)):\(row.line) \(RichText.code(words.text(row.text).clipped(to: 200)))"
        as RichText
    }
    return words.list(words(WordingReview.changedLines), lines, EvidenceCheckFormatter.maxItems)
  }

  /// Encodes the verification as `nacoscope.verify/1`.
  func json() -> [UInt8] {
    JSONWriter.document("nacoscope.verify/1", words.redactor) { json in
      json.member("places", verification.places)
      let counts = EvidenceVerification.LineStatus.allCases.map {
        ($0.rawValue, verification.count($0))
      }
      json.counts("counts", pairs: counts)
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
