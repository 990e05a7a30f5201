package import Primitives

/// The result of checking a report's cited lines against the logs.
package struct EvidenceVerification: Sendable, Equatable {
  /// The result of checking one cited line.
  package enum LineStatus: String, Sendable, CaseIterable {
    /// The line is unchanged at the cited location.
    case holds
    /// The line is elsewhere because its file was rotated, compressed or renamed.
    case moved
    /// The file exists but no longer contains the line.
    case changed
    /// The file is missing or contains only later lines.
    case gone
    /// The line was read from a pipe, or the report has no hash of it.
    case unchecked = "not-checked"
  }

  /// A cited line and the result of checking it.
  package struct CheckedLine: Sendable, Equatable {
    /// The line's evidence id, such as `e12`.
    package var id: String
    /// The file that the report names.
    package var file: InputText
    package var line: Int
    package var state: LineStatus
    /// The file that now contains the line, or nil if it was not found.
    package var foundIn: InputText?
    package var foundLine: Int?
    /// The line's text as stored in the report.
    package var text: InputText

    package init(_ evidence: Facts.Evidence, _ state: LineStatus) {
      id = evidence.id
      file = evidence.file
      line = evidence.line
      text = evidence.text
      self.state = state
    }
  }

  /// One result per cited line, in report order.
  package var rows: [CheckedLine]
  /// The paths that were searched for the logs.
  package var places: [InputText]

  package init(rows: [CheckedLine] = [], places: [InputText] = []) {
    self.rows = rows
    self.places = places
  }

  /// The number of cited lines in the given state.
  /// - Complexity: O(lines)
  package func count(_ state: LineStatus) -> Int { rows.count { $0.state == state } }
}
