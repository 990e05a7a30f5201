import Primitives

/// The formats of `sync` and `heartbeats`.
package enum QuestionFormat: String, Sendable {
  case text = "txt"
  case markdown = "md"
  case csv, json
}

/// The answer of `sync` or `heartbeats`, which can be written in each of their formats.
package protocol QuestionOutput {
  var diagnosis: Diagnosis { get }
  var outcome: QuestionOutcome { get }

  func document(_ wording: Wording) -> QuestionDocument
  /// The header and all rows, redacted.
  func csvRows(_ wording: Wording) -> [[String]]
  func json(_ wording: Wording) -> [UInt8]
}

extension QuestionOutput {
  package func render(as format: QuestionFormat, _ options: RenderOptions) -> [UInt8] {
    let wording = Wording(diagnosis, options)
    switch format {
    case .text: return Array(QuestionText(wording).text(document(wording)).utf8)
    case .markdown: return Array(document(wording).markdown.utf8)
    case .json: return json(wording)
    case .csv:
      let lines = csvRows(wording).map { $0.map(Escaping.csv).joined(separator: ",") + "\n" }
      return Array(lines.joined().utf8)
    }
  }
}

extension QuestionDocument {
  fileprivate var markdown: String {
    var blocks: [DocumentBlock] = [.heading(title, level: 1), .paragraph(.strong(summary))]
    blocks += ([scope] + caveats).filter { !$0.isEmpty }.map { .paragraph($0) }
    let sections = parts.map { part -> String in
      switch part {
      case .paragraph(let text): return MarkdownReport.render([.paragraph(text)])
      case .table(let table): return MarkdownReport.render([.table(table)])
      case .group(let group):
        let rest = [group.rest].compactMap(\.self).map(DocumentBlock.paragraph)
        return MarkdownReport.render([.paragraph(group.title), .table(group.table)] + rest)
      case .chart(let lines):
        let text = lines.map { Escaping.terminal($0.plainText) }.joined(separator: "\n")
        return Escaping.fence(text).map { $0 + "\n" }.joined()
      }
    }
    return ([MarkdownReport.render(blocks)] + sections).joined(separator: "\n")
  }
}

/// Formats redacted CSV cells; an unknown value is empty.
struct CSVCells {
  static let subjectHeader = ["namespace", "group", "service", "ip", "port"]

  let redactor: Redactor

  func text(_ value: InputText?) -> String { value.map { redactor($0) } ?? "" }
  func number(_ value: (some BinaryInteger)?) -> String { value.map { String($0) } ?? "" }

  func time(_ moment: Int64?) -> String {
    guard let moment, RFC3339.years.contains(moment) else { return "" }
    return RFC3339.text(moment)
  }

  func subject(_ subject: Facts.Subject) -> [String] {
    [subject.namespace, subject.group, subject.service, subject.ip].map(text) + [
      number(subject.port)
    ]
  }
}
