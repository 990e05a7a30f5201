import Primitives

/// Renders the answer of `sync` or `heartbeats` as plain text.
struct QuestionText {
  private let writer: TextWriter
  private let words: Localizer

  init(_ wording: Wording) {
    writer = TextWriter(wording.options)
    words = wording.words
  }

  func text(_ document: QuestionDocument) -> String {
    let tone: SemanticColor = document.outcome == .found ? .critical : .warning
    let headline = RichText.verdict(document.summary, isAllClear: document.isAllClear, tone: tone)
    let scope = RichText.toned([document.title, document.scope].joined(separator: " · "), .faint)
    let head = ([headline, scope] + document.caveats).flatMap { writer.wrapped($0) }
    return ([head] + document.parts.map(lines)).filter { !$0.isEmpty }
      .map { $0.joined(separator: "\n") + "\n" }.joined(separator: "\n")
  }

  private func lines(_ part: QuestionDocument.Part) -> [String] {
    switch part {
    case .paragraph(let text): writer.wrapped(text)
    case .table(let table): lines(table)
    case .group(let group): lines(group)
    case .chart(let lines): writer.wraps ? lines.map { writer.line($0) } : []
    }
  }

  /// The title, and the rows without their headings.
  ///
  /// A cell that does not fit the terminal begins a line of its own.
  private func lines(_ group: QuestionDocument.Group) -> [String] {
    let rows = group.table.rows
    let widths = group.table.head.indices.map { column in
      rows.map { width(of: $0[column]) }.max() ?? 0
    }
    func fits(_ count: Int) -> Bool {
      !writer.wraps || widths.prefix(count).reduce(2 * count, +) <= writer.width
    }
    let count =
      widths.indices.last { fits($0 + 1) && !(group.hasLongEnd && $0 == widths.count - 1) }
      .map { $0 + 1 } ?? 0
    let lines = rows.flatMap { row in
      let cells = row.prefix(count).enumerated().map { column, cell in
        let padding = String(repeating: " ", count: widths[column] - width(of: cell))
        return column == 0 && group.alignsFigures
          ? padding + writer.line(cell) : writer.line(cell) + padding
      }
      let rest = Array(row.dropFirst(count)).packed("  ", width: writer.width - 6)
      return [joined([""] + cells)]
        + rest.flatMap { writer.wrapped($0, prefix: "      ") }
    }
    return writer.wrapped(group.title) + lines
      + (group.rest.map { writer.wrapped(.toned($0, .faint), prefix: "  ") } ?? [])
  }

  /// Aligns the columns that fit the terminal; the others follow each row with their headings.
  private func lines(_ table: Table) -> [String] {
    let head = table.head.map { RichText.toned(RichText(own: $0.plainText.uppercased()), .faint) }
    let widths = head.indices.map { column in
      table.rows.reduce(width(of: head[column])) { max($0, width(of: $1[column])) }
    }
    var count = widths.count
    while writer.wraps, count > 1, widths.prefix(count).reduce(2 * (count - 1), +) > writer.width {
      count -= 1
    }
    func aligned(_ row: [RichText]) -> String {
      joined(
        zip(row.prefix(count), widths).map { cell, columnWidth in
          writer.line(cell) + String(repeating: " ", count: columnWidth - width(of: cell))
        })
    }
    return [aligned(head)]
      + table.rows.flatMap { row in
        let rest = zip(table.head, row).dropFirst(count).filter { !$1.isEmpty }
          .map { heading, cell in .toned(heading + words.colon, .faint) + cell }
        return [aligned(row)]
          + rest.packed("  ", width: writer.width - 4).flatMap {
            writer.wrapped($0, prefix: "    ")
          }
      }
  }

  private func joined(_ cells: [String]) -> String {
    String(cells.joined(separator: "  ").reversed().drop { $0 == " " }.reversed())
  }

  private func width(of cell: RichText) -> Int {
    TextColumns.width(Escaping.terminal(cell.plainText))
  }
}
