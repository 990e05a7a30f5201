/// Splits a byte stream into JSON reports.
///
/// A report is one line, or runs from a line `{` to a line `}` as `--format json` writes it. A truncated report ends
/// where the next begins, so it does not corrupt the others.
package struct ReportStreamSplitter: Sendable {
  /// The bytes of the current, incomplete report.
  private var document: [UInt8] = []
  /// The offset of the current line in `document`.
  private var line = 0
  /// True while inside a multi-line report.
  private var isOpen = false

  package init() {}

  /// Calls `body` for each report that these bytes complete.
  /// - Complexity: O(`bytes.count`)
  package mutating func push(_ bytes: ArraySlice<UInt8>, _ body: ([UInt8]) -> Void) {
    var rest = bytes
    while let end = rest.firstIndex(of: 0x0A) {
      document += rest[..<end]
      endLine(body)
      rest = rest[(end + 1)...]
    }
    document += rest
  }

  /// Passes the last report, which may be truncated, to `body`.
  package mutating func finish(_ body: ([UInt8]) -> Void) {
    endLine(body)
    if !document.isEmpty { body(document) }
    self = ReportStreamSplitter()
  }

  private mutating func endLine(_ body: ([UInt8]) -> Void) {
    if document.count > line, document.last == 0x0D { document.removeLast() }
    let text = document[line...]
    if isOpen {
      if text.elementsEqual([0x7D]) { return complete(document.count, body) }
      if text.elementsEqual([0x7B]) { complete(line, body) }
    } else if !text.elementsEqual([0x7B]) {
      return complete(document.count, body)
    }
    if document.isEmpty { document = [0x7B] }
    isOpen = true
    document.append(0x0A)
    line = document.count
  }

  /// Passes the first `count` buffered bytes to `body` unless they are blank, and clears the buffer.
  private mutating func complete(_ count: Int, _ body: ([UInt8]) -> Void) {
    if document[..<count].contains(where: { $0 > 0x20 }) { body(Array(document[..<count])) }
    document.removeAll(keepingCapacity: true)
    line = 0
    isOpen = false
  }
}
