import Primitives

/// Converts multi-line journald entries to one JSON line each, like `journalctl -o json`.
///
///     __CURSOR=s=…                     -o export: one field per line, then a blank line
///     _HOSTNAME=nacos1
///     MESSAGE                          a value with line feeds or controls: its length in eight bytes, then the value
///     ␛␀␀␀␀␀␀␀2026-11-23 07:30:48,931 …
///
///     Mon 2026-11-23 07:30:48.931482 CST [s=…]         -o verbose
///         _HOSTNAME=nacos1
///         MESSAGE=2026-11-23 07:30:48,931 INFO …
///
/// Source: systemd's "Journal Export Format" and journalctl(1).
package struct JournaldDecoder: Sendable {
  package enum JournalFormat: Hashable, Sendable { case export, verbose }

  private(set) var lineMap = LineMap()
  /// The number of the current line, and of the line with the latest message.
  private var (lineNumber, messageLine) = (1, 1)
  private let form: JournalFormat
  /// The buffered bytes of an incomplete line or value.
  private var pending: [UInt8] = []
  /// The relevant fields of the current entry.
  private var fields: [(name: [UInt8], value: [UInt8])] = []
  /// Whether the last field is the message, which may go on in the next lines.
  private var isMessage = false

  /// The journal fields to retain: message, pod or host and time.
  private static let kept: Set<String> = [
    "MESSAGE", "_HOSTNAME", "CONTAINER_NAME", "__REALTIME_TIMESTAMP",
  ]
  /// The maximum plausible length of a field value; journald stores less.
  private static let longest = 64 * 1024 * 1024

  package init(_ form: JournalFormat) { self.form = form }

  /// Detects the journalctl output format from the first bytes, or returns nil for other text.
  package static func form(of head: ArraySlice<UInt8>) -> JournalFormat? {
    beginnings.first { $0.begins.match(head.prefix(1_024)) != nil }?.form
  }

  private static let beginnings: [(form: JournalFormat, begins: LineExpression)] = [
    (.export, LineExpression(known: "__CURSOR=")),
    (
      .verbose,
      LineExpression(
        known: #"\n*+[A-Z][a-z]{2} \d{4}-\d\d-\d\d \d\d:\d\d:\d\d[^\n]*\]\r?\n++    [^\n]*="#)
    ),
  ]

  /// Returns one JSON line for each entry that this chunk completes; `isLast` marks the end of the input.
  /// - Complexity: O(`bytes.count`)
  package mutating func lines(of bytes: ArraySlice<UInt8>, isLast: Bool) -> [UInt8] {
    pending += bytes
    var out: [UInt8] = []
    var at = 0
    while at < pending.count,
      let end = pending[at...].firstIndex(of: 0x0A) ?? (isLast ? pending.count : nil)
    {
      let line = pending[at..<end]
      guard
        let next = parseLine(
          line.last == 0x0D ? line.dropLast() : line, next: end + 1, isLast: isLast, &out)
      else {
        break
      }
      lineNumber += pending[end..<min(next, pending.count)].count { $0 == 0x0A }
      at = next
    }
    pending.removeFirst(min(at, pending.count))
    if isLast { endEntry(&out) }
    return out
  }

  /// Parses a line and returns the start of the next one, or nil if more bytes are needed.
  private mutating func parseLine(
    _ line: ArraySlice<UInt8>, next behind: Int, isLast: Bool, _ out: inout [UInt8]
  ) -> Int? {
    switch form {
    case .export: return parseField(line, next: behind, isLast: isLast, &out)
    case .verbose where line.first != 0x20: endEntry(&out)
    case .verbose:
      let rest = line.drop { $0 == 0x20 }
      let isField = line.count - rest.count == 4
      if isField, let mark = rest.firstIndex(of: UInt8(ascii: "=")) {
        recordField(rest[..<mark], rest[(mark + 1)...])
      } else if isMessage {
        // Continuation lines of a value are indented further.
        fields[fields.count - 1].value += [0x0A] + rest
      }
    }
    return behind
  }

  private mutating func parseField(
    _ line: ArraySlice<UInt8>, next behind: Int, isLast: Bool, _ out: inout [UInt8]
  ) -> Int? {
    if line.isEmpty {
      endEntry(&out)
      return behind
    }
    if let mark = line.firstIndex(of: UInt8(ascii: "=")) {
      recordField(line[..<mark], line[(mark + 1)...])
      return behind
    }
    guard pending.count >= behind + 8 else { return isLast ? pending.count : nil }
    let length = pending[behind..<(behind + 8)].reversed().reduce(UInt64(0)) {
      $0 << 8 | UInt64($1)
    }
    // An implausible length means that this line is not a field, so skip it.
    guard length <= UInt64(JournaldDecoder.longest) else { return behind }
    let end = behind + 8 + Int(length)
    guard pending.count > end || isLast else { return nil }
    recordField(line, pending[(behind + 8)..<min(end, pending.count)])
    return min(end + 1, pending.count)
  }

  private mutating func recordField(_ name: ArraySlice<UInt8>, _ value: ArraySlice<UInt8>) {
    isMessage = name.elementsEqual("MESSAGE".utf8)
    if isMessage { messageLine = lineNumber }
    guard JournaldDecoder.kept.contains(String(decoding: name, as: UTF8.self)) else { return }
    fields.append((Array(name), Array(value)))
  }

  /// Writes the entry as one line of JSON.
  private mutating func endEntry(_ out: inout [UInt8]) {
    guard !fields.isEmpty else { return }
    lineMap.append(source: messageLine)
    for (place, field) in fields.enumerated() {
      out += place == 0 ? "{\"".utf8 : ",\"".utf8
      out += field.name
      out += "\":\"".utf8
      for byte in field.value {
        switch byte {
        case UInt8(ascii: "\""), UInt8(ascii: "\\"): out += [UInt8(ascii: "\\"), byte]
        case 0x0A: out += "\\n".utf8
        default: out.append(byte)
        }
      }
      out.append(UInt8(ascii: "\""))
    }
    out += "}\n".utf8
    fields.removeAll(keepingCapacity: true)
    isMessage = false
  }
}
