/// Replaces the evidence ids of a document with the numbers 1, 2, … in reading order.
package struct CitationNumbering {
  private var numbers: [String: Int] = [:]

  package init(_ blocks: [DocumentBlock]) {
    for id in blocks.flatMap(\.phrases).flatMap(\.evidence) where numbers[id] == nil {
      numbers[id] = numbers.count + 1
    }
  }

  /// The lines with their numbers as ids, in that order.
  package func apply(to lines: [CitedLine]) -> [CitedLine] {
    lines.sorted { numbers[$0.id] ?? 0 < numbers[$1.id] ?? 0 }.map {
      CitedLine(id: number($0.id), location: $0.location, text: $0.text)
    }
  }

  /// The blocks with numbers in their links.
  package func apply(to blocks: [DocumentBlock]) -> [DocumentBlock] {
    blocks.map { block in
      switch block {
      case .heading(let title, let level): .heading(numbered(title), level: level)
      case .paragraph(let text): .paragraph(numbered(text))
      case .list(let items, let isNumbered): .list(items.map(numbered), isNumbered: isNumbered)
      case .checklist(let items): .checklist(items.map(numbered))
      case .table(let table):
        .table(
          Table(head: table.head, rows: table.rows.map { $0.map(numbered) }, pages: table.pages))
      case .part(let title, let level, let blocks):
        .part(numbered(title), level: level, apply(to: blocks))
      case .folded(let label, let blocks): .folded(label: label, apply(to: blocks))
      case .ofRun(let blocks): .ofRun(apply(to: blocks))
      case .command, .picture, .evidence: block
      }
    }
  }

  private func number(_ id: String) -> String { numbers[id].map(String.init) ?? id }

  private func numbered(_ text: RichText) -> RichText {
    text.mapElements { if case .evidence(let id) = $0 { .evidence(number(id)) } else { $0 } }
  }
}
