import Primitives

/// The log lines that a document cites.
package struct EvidenceSection: SectionBuilder {
  /// The maximum number of characters shown of a cited line.
  private static let maxLineLength = 800

  package let wording: Wording

  package init(wording: Wording) { self.wording = wording }

  /// The evidence section, with the log lines that `blocks` link to.
  package func evidence(citedBy blocks: [DocumentBlock]) -> [DocumentBlock] {
    let lines = citedLines(in: blocks)
    return lines.isEmpty ? [] : wording.section(.evidence, [.evidence(lines)])
  }

  func citedLines(in blocks: [DocumentBlock]) -> [CitedLine] {
    facts.evidence.read(blocks.flatMap(\.phrases).flatMap(\.evidence)).map { item in
      CitedLine(
        id: item.id,
        location: "\(words(item.node)) \(words.location(words.code(item.location), of: item))",
        text: words.text(item.text).clipped(to: Self.maxLineLength))
    }
  }
}

extension Localizer {
  /// The place of a cited record, with a remark if its node now has another file of that name.
  func location(_ place: RichText, of record: Facts.Evidence) -> RichText {
    record.replacedFile == nil ? place : self(WordingPod.earlierFile(location: place))
  }
}
