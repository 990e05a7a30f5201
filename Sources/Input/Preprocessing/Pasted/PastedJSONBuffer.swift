import Primitives

/// Reassembles a JSON document that was pretty-printed or wrapped over several lines.
///
///     {                                          {"log":"2026-11-23 07:30:48,931 INFO Client conn
///       "_index": "nacos",                       ection 10.0.1.21:8080#true connect\n","stream":"stdout"}
///       "_source": { "message": "…" }
///     }
///
/// The original lines are retained in case the text is not JSON.
struct PastedJSONBuffer {
  typealias Line = (number: Int, text: [UInt8])

  /// The state of the document after a line is added.
  enum ParseState {
    /// The document is incomplete.
    case open
    /// The document is complete and contains these log lines.
    case whole([ExportRecord])
    /// The document is complete, and is the answer to a request rather than an export of log lines.
    case answer(compactText: [UInt8])
    /// The text is not JSON, or contains no log lines.
    case none
  }

  private(set) var lines: [Line] = []
  /// The concatenation of the lines so far.
  private(set) var text: [UInt8] = []
  private var nesting = JSONNesting()

  /// The maximum document size, more than a web page shows.
  private static let maxBytes = 512 * 1024
  private static let maxLines = 5_000

  var isOpen: Bool { !lines.isEmpty }

  /// Whether `line` could be the first line of a JSON document.
  static func begins(_ line: [UInt8]) -> Bool {
    let rest = line.drop { $0 == 0x20 || $0 == 0x09 }
    // The bracket must be followed by the end of the line or a suitable value.
    let next = rest.dropFirst().first { $0 != 0x20 && $0 != 0x09 && $0 != 0x0D }
    switch rest.first {
    case UInt8(ascii: "{"): return next.map { $0 == UInt8(ascii: "\"") } ?? true
    case UInt8(ascii: "["): return next.map { "{[".utf8.contains($0) } ?? true
    default: return false
    }
  }

  /// Adds a line and returns the document's state; call `clear` before reuse unless it is still open.
  ///
  /// A line for which `beginsRecord` is true cannot be part of a document.
  /// - Complexity: O(`line.count`), and once O(the document)
  mutating func append(_ line: [UInt8], number: Int, _ beginsRecord: ([UInt8]) -> Bool)
    -> ParseState
  {
    let isStrange = isOpen && !nesting.isInString && beginsRecord(line)
    lines.append((number, line))
    if isStrange { return .none }
    // JSON strings cannot contain newlines, so a break inside one came from a terminal.
    if !nesting.isInString { text.append(0x20) }
    let content = line.last == 0x0D ? line.dropLast() : line[...]
    for (index, byte) in content.enumerated() where nesting.scan(byte) {
      let rest = content.dropFirst(index + 1)
      guard rest.allSatisfy({ $0 == 0x20 || $0 == 0x2C || $0 == UInt8(ascii: ";") }) else {
        // More documents may stand on the same line.
        continue
      }
      text += content
      let found = ExportScanner.records(in: text)
      if lines.count > 1, let text = answer(found) { return .answer(compactText: text) }
      return found.isEmpty ? .none : .whole(found)
    }
    text += content
    return lines.count < PastedJSONBuffer.maxLines && text.count < PastedJSONBuffer.maxBytes
      && nesting.depth > 0 ? .open : .none
  }

  mutating func clear() { self = PastedJSONBuffer() }

  /// The document on one line, as a server sends it.
  private var compactText: [UInt8] {
    var nesting = JSONNesting()
    return text.filter { byte in
      let isInString = nesting.isInString
      _ = nesting.scan(byte)
      return isInString || byte != 0x20 && byte != 0x09
    }
  }

  /// The compact text if the document is one object with a status, in which no message has a level or a timestamp of its own.
  private func answer(_ found: [ExportRecord]) -> [UInt8]? {
    guard found.count <= 1, found.allSatisfy({ $0.level.isEmpty && !$0.isWhole }) else {
      return nil
    }
    var hasStatus = false
    let text = compactText
    let isObject = JSONLineReader.members(of: text[...]) { key, _ in
      hasStatus = hasStatus || Self.statusKeys.contains(String(decoding: key, as: UTF8.self))
    }
    return isObject && hasStatus ? text : nil
  }

  private static let statusKeys: Set = ["code", "status", "errorCode", "resultCode", "errCode"]
}
