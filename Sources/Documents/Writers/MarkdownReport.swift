/// Renders a report as Markdown that is readable as plain text and in GitHub, GitLab, DingTalk and Feishu.
///
/// All text goes through `markdown`, which escapes untrusted parts. HTML is used only for folds and link targets, so
/// nothing is lost where it is removed. Equal reports give equal bytes; run-specific details (version, sources) are
/// between `<!-- run -->` and `<!-- /run -->`.
package enum MarkdownReport {
  /// Opens the one block that may differ between two runs over the same logs.
  package static let runOpens = "<!-- run -->"
  /// Closes the block opened by `runOpens`.
  package static let runCloses = "<!-- /run -->"

  /// Renders document blocks as Markdown; `isCompact` omits the blank line after headings.
  package static func render(_ blocks: [DocumentBlock], isCompact: Bool = false) -> String {
    lines(blocks, isCompact).map { $0 + "\n" }.joined()
  }

  /// The number of lines that the blocks have in a report, including blank ones.
  package static func lineCount(_ blocks: [DocumentBlock]) -> Int {
    render(blocks, isCompact: true).utf8.count { $0 == 0x0A }
  }

  /// The Markdown lines of the blocks, with a blank line after each block.
  private static func lines(_ blocks: [DocumentBlock], _ isCompact: Bool) -> [String] {
    blocks.flatMap { block -> [String] in
      switch block {
      case .heading(let title, let level):
        [String(repeating: "#", count: level) + " " + Escaping.headingEnd(markdown(title))]
          + (isCompact ? [] : [""])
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
        lines([.heading(title, level: level)] + blocks, isCompact)
      case .folded(let label, let blocks):
        ["<details><summary>\(Escaping.html(label.plainText))</summary>", ""]
          + lines(blocks, isCompact) + ["</details>", ""]
      case .evidence(let citations): citations.flatMap { cited($0) + [""] }
      case .ofRun(let blocks): [runOpens, ""] + lines(blocks, isCompact) + [runCloses, ""]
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
      case .evidence(let id): text += "[[\(id)]](#line-\(id))"
      // Renderers link a bare URL, and it is also readable as plain text.
      case .link(let address): text += address
      case .toned(let phrase, _): text += markdown(phrase)
      }
    }
  }

  /// Renders a cited line as a paragraph that begins with its link target.
  private static func cited(_ line: CitedLine) -> [String] {
    let label = "<a id=\"line-\(line.id)\"></a>**\(line.id).** \(markdown(line.location))"
    if line.text.contains(where: \.isNewline) { return [label] + Escaping.fence(line.text) }
    return ["\(label) \(Escaping.code(line.text))"]
  }
}
