/// A format-independent block of a document, such as a heading, paragraph or table.
///
/// Its text is not escaped: `RichText` marks the untrusted parts, and each output format escapes them.
package enum DocumentBlock: Sendable, Equatable {
  /// A title; level 1 is that of the whole document.
  case heading(RichText, level: Int)
  case paragraph(RichText)
  case list([RichText], isNumbered: Bool = false)
  /// Things to do, each with an empty box.
  case checklist([RichText])
  case table(Table)
  /// A command as it is typed in a shell.
  case command(String)
  /// A titled group of blocks, which a page collapses.
  case part(RichText, level: Int, [DocumentBlock])
  /// Blocks that stay hidden until the reader clicks the label; plain text always shows them.
  case folded(label: RichText, [DocumentBlock])
  /// A chart of instance visibility over time.
  case picture(TimelineChart)
  /// The lines that a document cites; `InlineElement.evidence` links to them.
  case evidence([CitedLine])
  /// Details of the run, such as tool version and command line: the only blocks that may differ between two runs over
  /// the same logs.
  case ofRun([DocumentBlock])

  /// All text in the block, in order, except cited lines and commands.
  package var phrases: [RichText] {
    switch self {
    case .heading(let phrase, _), .paragraph(let phrase): [phrase]
    case .list(let items, _), .checklist(let items): items
    case .table(let table): table.head + table.rows.joined()
    case .part(let title, _, let blocks): [title] + blocks.flatMap(\.phrases)
    case .ofRun(let blocks), .folded(_, let blocks): blocks.flatMap(\.phrases)
    case .command, .evidence, .picture: []
    }
  }
}

/// A table whose rows all have as many cells as the header.
package struct Table: Sendable, Equatable {
  package var head: [RichText]
  package var rows: [[RichText]]
  /// The HTML link target of each row's first cell, as relative path components, by row index.
  package var pages: [Int: [String]] = [:]

  package init(head: [RichText], rows: [[RichText]], pages: [Int: [String]] = [:]) {
    self.head = head
    self.rows = rows
    self.pages = pages
  }
}

/// A line of a log that a document cites.
package struct CitedLine: Sendable, Equatable {
  /// The evidence id that links refer to, such as `e12`, or its number after `CitationNumbering`.
  package var id: String
  /// The record's location: node, file and line number.
  package var location: RichText
  /// The record as it was written.
  package var text: String

  package init(id: String, location: RichText, text: String) {
    self.id = id
    self.location = location
    self.text = text
  }
}
