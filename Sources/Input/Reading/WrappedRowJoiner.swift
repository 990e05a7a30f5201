import Primitives

/// Joins lines that a terminal or `fold` wrapped at a fixed column, adding blank lines to preserve line numbers.
struct WrappedRowJoiner {
  private let width: Int
  private var line: [UInt8] = []
  /// The number of screen rows joined into `line`, and whether the last of them had the full width.
  private var (parts, isFull) = (0, false)

  init(width: Int) { self.width = width }

  /// Matches the start of a stack trace line, which is never a wrapped continuation.
  private static let trace = LineExpression(known: #"\tat |(?:\w+\.){2,}[\w$]+(?:Exception|Error)"#)

  private static func isContinuation(_ row: ArraySlice<UInt8>) -> Bool {
    !row.isEmpty && !LogLineKind.begins(row) && trace.match(row) == nil
  }

  /// Detects the column at which lines were wrapped, or returns nil if they were not.
  static func width(of head: ArraySlice<UInt8>) -> Int? {
    var rows: [ArraySlice<UInt8>] = []
    var rest = head
    while let end = rest.firstIndex(of: 0x0A), rows.count < 200 {
      let row = WrappedRowJoiner.bare(rest[..<end])
      guard row.count <= 250 else { return nil }
      rows.append(row)
      rest = rest[(end + 1)...]
    }
    // The compiler does not inline a key path to the `count` of a slice.
    guard let width = rows.map({ $0.count }).max(), width >= 60 else { return nil }
    let broken = zip(rows, rows.dropFirst()).count {
      $0.count == width && isContinuation($1) && LogLineKind.begins($0)
    }
    return broken >= ([80, 100, 120].contains(width) ? 1 : 3) ? width : nil
  }

  private static func bare(_ row: ArraySlice<UInt8>) -> ArraySlice<UInt8> {
    row.last == 0x0D ? row.dropLast() : row
  }

  /// Consumes one screen row without its newline, and outputs the previous log line if it is complete.
  mutating func append(_ row: ArraySlice<UInt8>, into out: inout [UInt8]) {
    let row = WrappedRowJoiner.bare(row)
    if !isFull || !WrappedRowJoiner.isContinuation(row) { finish(into: &out) }
    line += row
    parts += 1
    isFull = row.count == width
  }

  mutating func finish(into out: inout [UInt8]) {
    out += line + repeatElement(0x0A, count: parts)
    (line, parts) = ([], 0)
  }
}
