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
///     {                                                -o json-pretty
///             "_HOSTNAME" : "nacos1",
///             "MESSAGE" : "2026-11-23 07:30:48,931 INFO …"
///     }
///
/// Source: systemd's "Journal Export Format" and journalctl(1).
package struct JournaldDecoder: Sendable {
  package enum JournalFormat: Equatable, Sendable { case export, verbose, pretty }

  private let form: JournalFormat
  /// The buffered bytes of an incomplete line or value.
  private var pending: [UInt8] = []
  /// The relevant fields of the current entry.
  private var fields: [(name: [UInt8], value: [UInt8])] = []
  /// Whether the last field is the message, which may go on in the next lines.
  private var isMessage = false
  /// The JSON text of the current entry so far.
  private var document: [UInt8] = []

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
    (.pretty, LineExpression(known: #"\n*+\{\n++\t"__"#)),
    (
      .verbose,
      LineExpression(
        known: #"\n*+[A-Z][a-z]{2} \d{4}-\d\d-\d\d \d\d:\d\d:\d\d[^\n]*\]\n++    [^\n]*="#)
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
      guard let next = parseLine(pending[at..<end], next: end + 1, isLast: isLast, &out) else {
        break
      }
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
    case .pretty:
      document += line
      if line.first == UInt8(ascii: "}") { endEntry(&out) }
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
    guard JournaldDecoder.kept.contains(String(decoding: name, as: UTF8.self)) else { return }
    fields.append((Array(name), Array(value)))
  }

  /// Writes the entry as one line of JSON.
  private mutating func endEntry(_ out: inout [UInt8]) {
    if !document.isEmpty {
      out += document + [0x0A]
      document = []
    }
    guard !fields.isEmpty else { return }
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

/// Scans single-line JSON without building a tree.
///
/// Source: RFC 8259. Control characters and invalid UTF-8 are passed through, to preserve the logged text.
enum JSONScan {
  /// Decodes the string whose opening quote is at `at` and adds it to `out`.
  ///
  /// Half of a surrogate pair becomes U+FFFD.
  /// - Returns: The index after the closing quote, or nil, leaving `out` unchanged, if the string is invalid.
  /// - Complexity: O(length of the string)
  static func string(_ line: ArraySlice<UInt8>, at: Int, into out: inout [UInt8]) -> Int? {
    guard at < line.endIndex, line[at] == UInt8(ascii: "\"") else { return nil }
    let before = out.count
    var i = at + 1
    while i < line.endIndex {
      let byte = line[i]
      if byte == UInt8(ascii: "\"") { return i + 1 }
      if byte != UInt8(ascii: "\\") {
        out.append(byte)
        i += 1
        continue
      }
      guard let next = escape(line, at: i, into: &out) else { break }
      i = next
    }
    out.removeLast(out.count - before)
    return nil
  }

  /// Decodes the escape at `at` and returns the index after it.
  private static func escape(_ line: ArraySlice<UInt8>, at: Int, into out: inout [UInt8]) -> Int? {
    guard at + 1 < line.endIndex else { return nil }
    switch line[at + 1] {
    case UInt8(ascii: "n"): out.append(0x0A)
    case UInt8(ascii: "t"): out.append(0x09)
    case UInt8(ascii: "r"): out.append(0x0D)
    case UInt8(ascii: "b"): out.append(0x08)
    case UInt8(ascii: "f"): out.append(0x0C)
    case UInt8(ascii: "\""), UInt8(ascii: "\\"), UInt8(ascii: "/"): out.append(line[at + 1])
    case UInt8(ascii: "u"):
      guard let unit = unit(line, at: at) else { return nil }
      var end = at + 6
      var scalar = Unicode.Scalar(UInt32(unit))
      if unit & 0xFC00 == 0xD800, let low = self.unit(line, at: end), low & 0xFC00 == 0xDC00 {
        let value = 0x10000 + (UInt32(unit & 0x3FF) << 10 | UInt32(low & 0x3FF))
        scalar = Unicode.Scalar(value)
        end += 6
      }
      out += Array(String(Character(scalar ?? "\u{FFFD}")).utf8)
      return end
    default: return nil
    }
    return at + 2
  }

  /// Returns the code unit of the `\uXXXX` escape at `at`, or nil if there is none.
  private static func unit(_ line: ArraySlice<UInt8>, at: Int) -> UInt16? {
    guard at + 6 <= line.endIndex, line[at] == UInt8(ascii: "\\"), line[at + 1] == UInt8(ascii: "u")
    else { return nil }
    let digits = line[(at + 2)..<(at + 6)]
    guard digits.allSatisfy(\.isHexDigit) else { return nil }
    return digits.reduce(0) { $0 << 4 | UInt16($1.hexValue ?? 0) }
  }

  /// Calls `body` with the name and value index of each member of a JSON object.
  ///
  /// - Returns: Whether the line is a single object. Nested values are not validated.
  /// - Complexity: O(`line.count`)
  static func members(
    of line: ArraySlice<UInt8>, _ body: (_ name: ArraySlice<UInt8>, _ value: Int) -> Void
  ) -> Bool {
    var i = skipWhitespace(line, from: line.startIndex)
    guard i < line.endIndex, line[i] == UInt8(ascii: "{") else { return false }
    i = skipWhitespace(line, from: i + 1)
    while i < line.endIndex {
      guard line[i] == UInt8(ascii: "\""), let nameEnd = valueEnd(line, at: i) else { return false }
      let colon = skipWhitespace(line, from: nameEnd)
      guard colon < line.endIndex, line[colon] == UInt8(ascii: ":") else { return false }
      let value = skipWhitespace(line, from: colon + 1)
      guard let end = valueEnd(line, at: value) else { return false }
      body(line[(i + 1)..<(nameEnd - 1)], value)
      i = skipWhitespace(line, from: end)
      guard i < line.endIndex else { return false }
      if line[i] == UInt8(ascii: "}") { return skipWhitespace(line, from: i + 1) == line.endIndex }
      guard line[i] == UInt8(ascii: ",") else { return false }
      i = skipWhitespace(line, from: i + 1)
    }
    return false
  }

  /// Returns the end index of the value at `at`, matching brackets without parsing nested values.
  static func valueEnd(_ line: ArraySlice<UInt8>, at: Int) -> Int? {
    let rest = line[at...]
    let count = try? JSONScanner.valueEnd(in: rest.span, at: 0, limit: rest.count, .lenient)
    return count.map { at + $0 }
  }

  /// Returns the first non-whitespace index at or after `from`.
  static func skipWhitespace(_ line: ArraySlice<UInt8>, from: Int) -> Int {
    var i = from
    while i < line.endIndex, line[i] == 0x20 || line[i] == 0x09 || line[i] == 0x0D { i += 1 }
    return i
  }
}
