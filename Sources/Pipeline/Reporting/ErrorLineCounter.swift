import Primitives

/// Counts the lines with a time of day and the level ERROR, FATAL or SEVERE in text of any layout.
struct ErrorLineCounter: Sendable {
  private var completed: Int64 = 0
  /// The start of the last line, whose end has not arrived yet.
  private var pending: [UInt8] = []

  /// The number of leading bytes of a line that are searched for its time and level.
  private static let headCount = 256
  private static let levels: [StaticString] = ["ERROR", "FATAL", "SEVERE"]
  /// Matches if the first level that stands as a column is an error; a later one is part of the message.
  private static let errorLine = LineExpression(
    known: #"(?s)(?=.*?\d:\d\d:\d\d)"#
      + #"(?>.*?(?:^|[\s\[|"<-]|\slevel=|\x1b\[[\d;]*m)"#
      + #"(?=(?:TRACE|DEBUG|INFO|WARN|WARNING|ERROR|FATAL|SEVERE)[\s\]|:">\x1b]))"#
      + #"(?:ERROR|FATAL|SEVERE)"#)

  var count: Int64 { completed + (Self.isError(pending[...]) ? 1 : 0) }

  /// Adds the next bytes of the text, which may end within a line.
  /// - Complexity: O(bytes)
  mutating func append(_ bytes: ArraySlice<UInt8>) {
    let text: [UInt8] = pending + bytes
    func lineStart(before index: Int) -> Int { (text[..<index].lastIndex(of: 0x0A) ?? -1) + 1 }
    var starts: Set<Int> = []
    for level in Self.levels {
      var from = 0
      while let hit = ByteSearch.find(level, in: text.span, from: from),
        let end = ByteSearch.find(0x0A, in: text.span, from: hit)
      {
        let start = lineStart(before: hit)
        if Self.isError(text[start..<end]) { starts.insert(start) }
        from = end
      }
    }
    completed += Int64(starts.count)
    pending = Array(text[lineStart(before: text.count)...].prefix(Self.headCount))
  }

  private static func isError(_ line: ArraySlice<UInt8>) -> Bool {
    !line.isEmpty && errorLine.match(line.prefix(headCount)) != nil
  }
}
