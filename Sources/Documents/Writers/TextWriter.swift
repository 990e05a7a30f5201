import Primitives

/// Renders rich text and blocks as plain text, optionally with terminal colours.
///
/// These colours are the only escape sequences that the tool writes, and each is reset.
package struct TextWriter: Sendable {
  let hasColours: Bool
  /// Whether to wrap paragraphs and list items for a terminal; otherwise each is one line, which suits `grep`.
  package var wraps = false
  package var width = TextColumns.lineWidth

  /// A stand-in for a non-breaking space; `Escaping.terminal` removes this character from untrusted text.
  private static let nonBreakingSpace: Character = "\u{1}"
  private static let resetColours = "\u{1B}[0m"

  /// Converts rich text to terminal-safe text; no other function does.
  ///
  /// `blank` replaces the spaces in names and commands.
  package func line(_ phrase: RichText, blank: Character = " ") -> String {
    phrase.pieces.reduce(into: "") { text, piece in
      switch piece {
      case .own(let words), .link(let words): text += words
      case .foreign(let words): text += Escaping.terminal(words)
      case .code(let words):
        let shown = Escaping.terminal(words)
        text += blank == " " ? shown : String(shown.map { $0 == " " ? blank : $0 })
      case .strong(let phrase): text += coloured("1", line(phrase, blank: blank))
      case .evidence(let id): text += "[\(id)]"
      case .toned(let phrase, let tone):
        text += coloured(Self.code(tone), line(phrase, blank: blank))
      }
    }
  }

  private func coloured(_ code: String, _ text: String) -> String {
    hasColours && !text.isEmpty ? "\u{1B}[\(code)m\(text)\(Self.resetColours)" : text
  }

  /// The ANSI colour code of a tone.
  ///
  /// Source: ECMA-48, 8.3.117, "Select graphic rendition".
  private static func code(_ tone: SemanticColor) -> String {
    switch tone {
    case .critical: "1;31"
    case .warning, .gone: "33"
    case .notice: "36"
    case .shown: "32"
    case .trouble: "31"
    case .faint: "2"
    }
  }

  /// Renders the blocks, separated by blank lines.
  package func text(_ blocks: [DocumentBlock]) -> String {
    blocks.map { block in lines(block).map { $0 + "\n" }.joined() }.joined(separator: "\n")
  }

  private func lines(_ block: DocumentBlock) -> [String] {
    switch block {
    case .heading(let title, let level): heading(line(title), level)
    case .paragraph(let phrase): wrapped(phrase)
    case .list(let items, let isNumbered):
      items.enumerated().flatMap { wrapped($1, prefix: isNumbered ? "\($0 + 1). " : "- ") }
    case .checklist(let items): items.flatMap { wrapped($0, prefix: "[ ] ") }
    case .table(let table): lines(table)
    case .command(let command): [indented(command)]
    case .picture(let picture): TextChartRenderer.lines(picture, width: width).map { line($0) }
    case .part(let title, let level, let blocks):
      heading(line(title), level) + (blocks.isEmpty ? [] : ["", joined(blocks)])
    case .ofRun(let blocks), .folded(_, let blocks): [joined(blocks)]
    case .evidence(let citations):
      citations.flatMap { [line("[\($0.id)] \($0.location)"), indented($0.text)] }
    }
  }

  /// Wraps text after a prefix; continuation lines align with the first word, or start at `indent`.
  ///
  /// Commands are never broken, so that they can be pasted.
  package func wrapped(_ phrase: RichText, prefix mark: String = "", indent: Int? = nil) -> [String]
  {
    guard wraps else { return [mark + line(phrase)] }
    let text = line(phrase, blank: Self.nonBreakingSpace)
    return wrapText(text, prefix: mark, indent: indent ?? TextColumns.width(mark))
  }

  private func wrapText(_ text: String, prefix mark: String, indent: Int) -> [String] {
    // The filler reserves the part of the prefix that is wider than the indent.
    let overhang = max(0, TextColumns.width(mark) - indent)
    let filler = String(repeating: Self.nonBreakingSpace, count: overhang)
    var lines = TextColumns.wrapped(filler + text, indent: indent, width: width)
    lines[0] = mark + String(lines[0].unicodeScalars.dropFirst(indent + overhang))
    // Pagers reset colours at the end of each line, so reopen them.
    var open = ""
    return lines.map { line in
      let whole = open + line.map { $0 == Self.nonBreakingSpace ? " " : $0 }
      let tail =
        whole.split(separator: Self.resetColours, omittingEmptySubsequences: false).last ?? ""
      open = tail.split(separator: "\u{1B}", omittingEmptySubsequences: false).dropFirst()
        .map { "\u{1B}\($0.prefix { $0 != "m" })m" }.joined()
      return open.isEmpty ? whole : whole + Self.resetColours
    }
  }

  /// Renders the blocks without the final newline.
  private func joined(_ blocks: [DocumentBlock]) -> String { String(text(blocks).dropLast()) }

  /// Renders a heading, underlined at levels 1 and 2.
  private func heading(_ title: String, _ level: Int) -> [String] {
    guard level < 3 else { return [title] }
    return [title, String(repeating: level == 1 ? "=" : "-", count: TextColumns.width(title))]
  }

  private func lines(_ table: Table) -> [String] {
    let head = table.head.map { line($0) }
    let rows = table.rows.map { $0.map { line($0) } }
    let lines = TextColumns.table([head] + rows)
    if lines.allSatisfy({ TextColumns.width($0) <= width }) { return lines }
    return rows.flatMap { row in
      let cells = zip(head, row).filter { !$1.isEmpty }.map { $0.isEmpty ? $1 : "\($0): \($1)" }
      guard wraps else { return ["- " + cells.joined(separator: "; ")] }
      return cells.enumerated().flatMap { wrapText($1, prefix: $0 == 0 ? "- " : "  ", indent: 4) }
    }
  }

  /// Escapes each line of the text and indents it by four spaces.
  private func indented(_ text: String) -> String {
    text.split(separator: "\n", omittingEmptySubsequences: false)
      .map { "    " + Escaping.terminal(String($0)) }.joined(separator: "\n")
  }
}

extension TextWriter {
  package init(_ options: RenderOptions) {
    self.init(hasColours: options.colors, wraps: options.wraps, width: options.width)
  }

  /// Creates a writer that wraps at this width, whatever the options say.
  package init(_ options: RenderOptions, wrappingAt width: Int) {
    self.init(hasColours: options.colors, wraps: true, width: width)
  }
}
