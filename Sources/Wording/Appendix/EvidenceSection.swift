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
        text: Self.withoutJDKCallers(words.text(item.text)).clipped(to: Self.maxLineLength))
    }
  }

  /// Cuts off the frames of the JDK at the end of a stack trace, which show only how the thread was started.
  static func withoutJDKCallers(_ record: String) -> String {
    let lines = record.split(separator: "\n", omittingEmptySubsequences: false)
    func isFrame(_ line: Substring, of package: String = "") -> Bool {
      line.drop(while: \.isWhitespace).hasPrefix("at " + package)
    }
    // If the trace has no other frame, they show where it failed.
    guard let last = lines.lastIndex(where: { !isFrame($0, of: "java.") }), last < lines.count - 1,
      isFrame(lines[last])
    else { return record }
    return lines[...last].joined(separator: "\n") + " …"
  }
}

extension Localizer {
  /// The place of a cited record, with a remark if its node now has another file of that name.
  func location(_ place: RichText, of record: Facts.Evidence) -> RichText {
    record.replacedFile == nil ? place : self(WordingPod.earlierFile(location: place))
  }
}
