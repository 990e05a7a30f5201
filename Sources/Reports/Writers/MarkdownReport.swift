/// Renders a report as Markdown that is readable as plain text and in GitHub, GitLab, DingTalk and Feishu.
///
/// All text goes through `markdown`, which escapes untrusted parts. Evidence links (`[e12](#e12)`, no HTML) point to
/// headings at the end. Equal reports give equal bytes; run-specific details (version, sources) are between `<!-- run
/// -->` and `<!-- /run -->`.
package enum MarkdownReport {
  /// Opens the one block that may differ between two runs over the same logs.
  package static let runOpens = "<!-- run -->"
  /// Closes the block opened by `runOpens`.
  package static let runCloses = "<!-- /run -->"

  /// Renders the full report.
  /// - Complexity: O(size of the report)
  package static func render(_ report: Report, _ options: RenderOptions = .init()) -> String {
    render(ReportSections(Redacted(report, options)).all())
  }

  /// Renders document blocks as Markdown.
  static func render(_ blocks: [DocumentBlock]) -> String {
    lines(blocks).map { $0 + "\n" }.joined()
  }

  /// The Markdown lines of the blocks, with a blank line after each block.
  static func lines(_ blocks: [DocumentBlock]) -> [String] {
    blocks.flatMap { block -> [String] in
      switch block {
      case .heading(let title, let level):
        [String(repeating: "#", count: level) + " " + Escaping.headingEnd(markdown(title)), ""]
      case .paragraph(let phrase): [Escaping.lineStart(markdown(phrase)), ""]
      case .list(let items, let isNumbered):
        items.enumerated().map { place, item in
          (isNumbered ? "\(place + 1). " : "- ") + Escaping.lineStart(markdown(item))
        } + [""]
      case .checklist(let items): items.map { "- [ ] " + Escaping.lineStart(markdown($0)) } + [""]
      case .table(let table):
        [row(table.head), "|" + String(repeating: "---|", count: table.head.count)]
          + table.rows.map { row($0) } + [""]
      case .command(let command): Escaping.fence(command, language: "sh") + [""]
      case .picture(let picture):
        Escaping.fence(TextChartRenderer.lines(picture).map(\.plainText).joined(separator: "\n"))
          + [""]
      case .part(let title, let level, let blocks):
        lines([.heading(title, level: level)] + blocks)
      case .evidence(let citations): citations.flatMap { cited($0) } + [""]
      case .ofRun(let blocks): [runOpens, ""] + lines(blocks) + [runCloses, ""]
      }
    }
  }

  private static func row(_ cells: [RichText]) -> String {
    "| " + cells.map { markdown($0) }.joined(separator: " | ") + " |"
  }

  /// Converts rich text to escaped Markdown; no other function does.
  private static func markdown(_ phrase: RichText) -> String {
    phrase.pieces.reduce(into: "") { text, piece in
      switch piece {
      case .own(let words): text += words
      case .foreign(let words): text += Escaping.inline(words)
      case .code(let words): text += Escaping.code(words)
      case .strong(let phrase): text += "**\(markdown(phrase))**"
      case .evidence(let id): text += "[\(id)](#\(id))"
      // Renderers link a bare URL, and it is also readable as plain text.
      case .link(let address): text += address
      case .toned(let phrase, _): text += markdown(phrase)
      }
    }
  }

  /// Renders a cited line below a heading that serves as its link target; headings need no blank lines around them.
  private static func cited(_ citation: CitedLine) -> [String] {
    let heading = "#### \(citation.id)"
    guard citation.text.contains(where: \.isNewline) else {
      return [heading, "\(markdown(citation.location)) \(Escaping.code(citation.text))"]
    }
    return [heading, markdown(citation.location)] + Escaping.fence(citation.text)
  }
}
