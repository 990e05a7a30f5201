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
    _ title: some MessageArgument, _ blocks: [DocumentBlock], json: [UInt8],
    _ options: RenderOptions
  ) {
    self.json = json
    self.options = options
    self.blocks = blocks
    layout = HTMLPage(Localizer(Redactor(options))(title), blocks)
  }

  package var markdown: String { MarkdownReport.render(blocks) }
  /// Plain text, coloured if the options allow it.
  package var text: String { TextWriter(options).text(blocks) }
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
    count > 0 ? [.paragraph(self(WordingReview.rest(count: count)))] : []
  }
}

extension JSONWriter {
  /// Writes the member `counts`, with a number for each case of an enum.
  mutating func counts<Case: CaseIterable & RawRepresentable<String>>(_ count: (Case) -> Int) {
    counts("counts", pairs: Case.allCases.map { ($0.rawValue, count($0)) })
  }
}
