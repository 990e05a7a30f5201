import Primitives

/// Joins lines that a terminal or `fold` wrapped at a fixed column, adding blank lines to preserve line numbers.
struct WrappedRowJoiner {
  private let width: Int
  private var line: [UInt8] = []
  /// The shape of the first row.
  private var layout: [UInt8]?
  /// The number of screen rows joined into `line`, and the length of the last of them in bytes.
  private var (parts, lastLength) = (0, 0)

  init(width: Int) { self.width = width }

  /// The widths of terminals and of `fold`, at which one full row is no accident.
  private static let usualWidths = [80, 100, 120, 132]

  /// Matches the start of a stack trace line, which continues only a row that ends between two words.
  private static let trace = LineExpression(
    known:
      #"\tat |Caused by: |Received (?:Rst|Goaway)|(?:javax?|com|org|io)\.(?:\w+\.)+[\w$]+(?:Exception|Error)"#
  )

  /// The number of bytes at the start of a row that show its layout.
  private static let shapeLength = 10

  /// The start of a row with all digits alike, and all letters alike.
  private static func shape(of row: ArraySlice<UInt8>) -> [UInt8] {
    row.prefix(shapeLength).map {
      $0.isDigit ? 0x30 : (0x61...0x7A).contains($0 | 0x20) ? 0x61 : $0
    }
  }

  /// Whether `next` continues `row`, in a text whose first row has the shape `layout`.
  private static func continues(
    _ row: ArraySlice<UInt8>, with next: ArraySlice<UInt8>, width: Int, layout: [UInt8]
  ) -> Bool {
    guard !next.isEmpty, fills(row, width, before: next), !LogLineKind.begins(next) else {
      return false
    }
    // The lines of a collector or of another layout begin as the first one does.
    if layout.contains(0x30), shape(of: next) == layout { return false }
    // The lines of a table end alike, and one may have the width by accident.
    let ending = shape(of: row.suffix(shapeLength))
    if Set(ending).count > 2, ending.contains(0x30), shape(of: next.suffix(shapeLength)) == ending {
      return false
    }
    return row.last == 0x20 || trace.match(next) == nil
  }

  /// Whether a row fills the width in bytes, as for `fold`, in characters, or in the columns of a terminal.
  private static func fills(_ row: ArraySlice<UInt8>, _ width: Int, before next: ArraySlice<UInt8>)
    -> Bool
  {
    guard row.count != width else { return true }
    let text = String(decoding: row, as: UTF8.self)
    let columns = text.reduce(0) {
      $1 == "\t" ? $0 / 8 * 8 + 8 : $0 + TextColumns.width(String($1))
    }
    // A wide character that does not fit leaves the last column empty.
    return text.count == width || columns == width
      || columns == width - 1 && next.first ?? 0 >= 0xE0
  }

  /// Detects the column at which lines were wrapped, or returns nil if they were not.
  static func width(of head: ArraySlice<UInt8>) -> Int? {
    var rows: [ArraySlice<UInt8>] = []
    var longest = 0
    for line in head.split(separator: 0x0A, maxSplits: 200, omittingEmptySubsequences: false)
      .prefix(200)
    {
      rows.append(bare(line))
      longest = max(longest, bare(line).count { !UTF8.isContinuation($0) })
      guard longest <= 250 else { return nil }
    }
    let layout = shape(of: rows.first ?? [])
    func broken(at width: Int) -> [ArraySlice<UInt8>] {
      zip(rows, rows.dropFirst()).filter { continues($0, with: $1, width: width, layout: layout) }
        .map(\.0)
    }
    if let usual = usualWidths.first(where: { $0 >= longest && !broken(at: $0).isEmpty }) {
      return usual
    }
    return longest >= 60 && broken(at: longest).count(where: LogLineKind.begins) >= 3
      ? longest : nil
  }

  private static func bare(_ row: ArraySlice<UInt8>) -> ArraySlice<UInt8> {
    row.last == 0x0D ? row.dropLast() : row
  }

  /// Consumes one screen row without its newline, and outputs the previous log line if it is complete.
  mutating func append(_ row: ArraySlice<UInt8>, into out: inout [UInt8]) {
    let row = WrappedRowJoiner.bare(row)
    let layout = layout ?? Self.shape(of: row)
    self.layout = layout
    if !Self.continues(line.suffix(lastLength), with: row, width: width, layout: layout) {
      finish(into: &out)
    }
    line += row
    parts += 1
    lastLength = row.count
  }

  mutating func finish(into out: inout [UInt8]) {
    out += line + repeatElement(0x0A, count: parts)
    (line, parts) = ([], 0)
  }
}
