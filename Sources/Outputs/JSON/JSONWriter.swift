package import Primitives

/// A streaming JSON encoder that appends to a byte buffer, without building a tree or sorting keys.
///
///     {
///       "findings": [
///         {"id":"f-1","rule":"sync-delay"},
///         …
///
/// Containers down to `openDepth` put each member on a line of its own, deeper ones are written on one line: one finding a
/// line can be read, searched and compared. The caller must close each container; a key comes before each member's value.
/// Source of the escaping: RFC 8259 §7; U+2028 and U+2029 are escaped too, because JavaScript once ended lines there.
package struct JSONWriter {
  private var output = ByteOutput()
  /// Containers nested less deeply than this put each member on its own line; 0 writes everything on one line.
  package let openDepth: Int

  private var depth = 0
  /// Whether the next member of the innermost container is its first.
  private var isFirst = true
  private var followsKey = false
  /// The text of the last time, reused to avoid allocations.
  private var time: [UInt8] = []
  private var encodedMessages: [Message: [UInt8]] = [:]
  private static let maxEncodedMessages = 1_024

  package let redactor: Redactor

  package init(_ redactor: Redactor, openDepth: Int = 0) {
    self.redactor = redactor
    self.openDepth = openDepth
  }

  /// The output so far, as valid UTF-8.
  /// - Complexity: O(`byteCount`)
  package var bytes: [UInt8] { Array(output.bytes) }
  package var byteCount: Int { output.count }
  package var text: String { String(decoding: output.bytes, as: UTF8.self) }

  package mutating func beginObject() { open(UInt8(ascii: "{")) }
  package mutating func endObject() { close(UInt8(ascii: "}")) }
  package mutating func beginArray() { open(UInt8(ascii: "[")) }
  package mutating func endArray() { close(UInt8(ascii: "]")) }

  /// Writes a member's key; its value comes next.
  package mutating func key(_ name: String) {
    separate()
    quote(name)
    output.append(UInt8(ascii: ":"))
    if depth <= openDepth { output.append(UInt8(ascii: " ")) }
    followsKey = true
  }

  package mutating func string(_ value: String) {
    separate()
    quote(value)
  }

  package mutating func number(_ value: some BinaryInteger) { literal(String(value)) }

  /// Writes a floating-point number; infinity and NaN become null.
  package mutating func number(_ value: Double) { literal(value.isFinite ? String(value) : "null") }

  package mutating func bool(_ value: Bool) { literal(value ? "true" : "false") }
  package mutating func null() { literal("null") }

  /// Returns and clears the buffered output, for documents too large to hold in memory.
  package mutating func drain() -> [UInt8] {
    defer { output.removeAll() }
    return bytes
  }

  package mutating func endLine() { output.append(0x0A) }

  private mutating func literal(_ text: String) {
    separate()
    output.append(text)
  }

  private mutating func open(_ bracket: UInt8) {
    separate()
    output.append(bracket)
    depth += 1
    isFirst = true
  }

  private mutating func close(_ bracket: UInt8) {
    depth -= 1
    if !isFirst && depth < openDepth { newLine() }
    output.append(bracket)
    isFirst = false
    followsKey = false
  }

  private mutating func separate() {
    if followsKey {
      followsKey = false
      return
    }
    guard depth > 0 else { return }
    if !isFirst { output.append(UInt8(ascii: ",")) }
    isFirst = false
    if depth <= openDepth { newLine() }
  }

  private mutating func newLine() {
    output.append(0x0A)
    for _ in 0..<depth * 2 { output.append(0x20) }
  }

  private mutating func quote(_ value: String) {
    var value = value
    value.withUTF8 { utf8 in
      if unsafe !output.appendQuoted(ifPlain: utf8) { unsafe quoteWithEscapes(utf8) }
    }
  }

  private mutating func quoteWithEscapes(_ utf8: UnsafeBufferPointer<UInt8>) {
    guard let base = utf8.baseAddress else { return }
    output.append(UInt8(ascii: "\""))
    let mayNeedEscape = JSONWriter.mayNeedEscape
    // Copy runs that need no escaping in one step.
    var copied = 0
    var i = 0
    let count = utf8.count
    while i < count {
      // An unoptimised build would spend a tenth of its run on the subscripts of collections.
      let byte = unsafe base[i]
      if byte > 0x22, byte < 0x7F, byte != 0x5C {
        i += 1
        continue
      }
      let length = unsafe mayNeedEscape[Int(byte)] ? escapedLength(utf8, i) : 0
      guard length > 0 else {
        i += 1
        continue
      }
      unsafe output.append(UnsafeBufferPointer(start: base + copied, count: i - copied))
      unsafe escape(utf8, i)
      i += length
      copied = i
    }
    unsafe output.append(UnsafeBufferPointer(start: base + copied, count: count - copied))
    output.append(UInt8(ascii: "\""))
  }

  /// The byte length of the character at `i` if it needs escaping, otherwise 0.
  private func escapedLength(_ utf8: UnsafeBufferPointer<UInt8>, _ i: Int) -> Int {
    switch unsafe utf8[i] {
    // U+0080 … U+009F, the C1 controls.
    case 0xC2: unsafe utf8[i + 1] < 0xA0 ? 2 : 0
    case 0xE2: unsafe utf8[i + 1] == 0x80 && utf8[i + 2] & 0xFE == 0xA8 ? 3 : 0
    default: 1
    }
  }

  private mutating func escape(_ utf8: UnsafeBufferPointer<UInt8>, _ i: Int) {
    let byte = unsafe utf8[i]
    switch byte {
    case 0x22: output.append("\\\"")
    case 0x5C: output.append("\\\\")
    case 0x0A: output.append("\\n")
    case 0x0D: output.append("\\r")
    case 0x09: output.append("\\t")
    case 0xC2: append(escaped: UInt32(unsafe utf8[i + 1]))
    case 0xE2: append(escaped: 0x2000 | UInt32(unsafe utf8[i + 2] & 0x3F))
    default: append(escaped: UInt32(byte))
    }
  }

  /// A table by leading byte: true if the character may need escaping.
  private static let mayNeedEscape: [Bool] = (0...255).map { byte in
    byte < 0x20 || [0x22, 0x5C, 0x7F, 0xC2, 0xE2].contains(byte)
  }

  private mutating func append(escaped unit: UInt32) {
    output.append("\\u\(String(unit, radix: 16, width: 4))")
  }
}

/// Helpers for common members of the JSON report.
extension JSONWriter {
  /// Encodes an object with a `schema` member followed by those that `body` writes, and a final newline.
  package static func document(
    _ schema: String, _ redactor: Redactor, openDepth: Int = 2, _ body: (inout JSONWriter) -> Void
  ) -> [UInt8] {
    var json = JSONWriter(redactor, openDepth: openDepth)
    json.appendDocument(schema, body)
    return json.bytes
  }

  /// Writes such a document after the previous one.
  package mutating func appendDocument(_ schema: String, _ body: (inout JSONWriter) -> Void) {
    beginObject()
    member("schema", schema)
    body(&self)
    endObject()
    endLine()
  }

  package mutating func member(_ name: String, _ value: String?) {
    key(name)
    if let value { string(value) } else { null() }
  }

  package mutating func member(_ name: String, _ value: (some BinaryInteger)?) {
    key(name)
    if let value { number(value) } else { null() }
  }

  // Other files cannot specialise the generic form.
  package mutating func member(_ name: String, _ value: Int?) {
    member(name, value.map { Int64($0) })
  }

  package mutating func member(_ name: String, _ value: Int64?) {
    key(name)
    guard let value else { return null() }
    separate()
    output.append(decimal: value)
  }

  mutating func member(_ name: String, _ value: Double?) {
    key(name)
    if let value { number(value) } else { null() }
  }

  @_disfavoredOverload
  package mutating func member(_ name: String, _ value: InputText?) {
    member(name, value.map { redactor($0) })
  }

  @_disfavoredOverload
  package mutating func member(_ name: String, _ values: [InputText]) {
    list(name, values) { $0.string($0.redactor($1)) }
  }

  /// Writes the case of an enum as its raw value.
  mutating func member(_ name: String, _ word: (some RawRepresentable<String>)?) {
    member(name, word?.rawValue)
  }

  package mutating func member(_ name: String, _ value: Bool?) {
    key(name)
    if let value { bool(value) } else { null() }
  }

  package mutating func member(_ name: String, _ values: [String]) {
    list(name, values) { $0.string($1) }
  }

  /// Writes a time, given in ms since the epoch, in RFC 3339 format.
  mutating func member(_ name: String, at moment: Int64?) {
    guard let moment, RFC3339.years.contains(moment) else { return member(name, String?.none) }
    member(name, time: moment)
  }

  /// Writes any time like `RFC3339.text`, with `offset`, such as `+08:00`, in place of the `Z`.
  package mutating func member(_ name: String, time moment: Int64, offset: String = "Z") {
    key(name)
    separate()
    time.removeAll(keepingCapacity: true)
    RFC3339.append(moment, to: &time)
    time.removeLast()
    output.append(UInt8(ascii: "\""))
    output.append(time)
    output.append(offset)
    output.append(UInt8(ascii: "\""))
  }

  /// Writes a redacted text, or one of the tool's own, as an object with `en` and `zh`.
  mutating func member(_ name: String, _ text: Bilingual?) {
    object(name, text) { json, text in
      json.member("en", text.en)
      json.member("zh", text.zh)
    }
  }

  mutating func member(_ name: String, _ message: Message?) {
    member(name, message.map { redactor.both($0) })
  }

  /// Writes a message that many elements share, on one line.
  ///
  /// It is worded, redacted and escaped only once.
  mutating func member(_ name: String, repeated message: Message?) {
    key(name)
    guard let message else { return null() }
    separate()
    if let known = encodedMessages[message] { return output.append(known) }
    var json = JSONWriter(redactor)
    json.beginObject()
    for language in Language.allCases { json.member(language.rawValue, message.text(in: language)) }
    json.endObject()
    if encodedMessages.count == Self.maxEncodedMessages { encodedMessages = [:] }
    let encoded = json.bytes
    encodedMessages[message] = encoded
    output.append(encoded)
  }

  /// Writes the advice steps as an object with the arrays `en` and `zh`.
  mutating func member(advice: [Message]) {
    object("advice", advice) { json, advice in
      json.member("en", advice.map { $0.text(in: .en) })
      json.member("zh", advice.map { $0.text(in: .zh) })
    }
  }

  /// Writes the counts as an object sorted by key.
  package mutating func counts(_ name: String, _ counts: [String: some BinaryInteger]) {
    self.counts(name, pairs: counts.map { ($0, $1) })
  }

  package mutating func counts(_ name: String, pairs: [(key: String, count: some BinaryInteger)]) {
    object(name) { json in
      for (key, count) in pairs.sorted(by: { $0.key < $1.key }) { json.member(key, count) }
    }
  }

  /// Writes an object whose members `body` supplies, or null if the value is nil.
  package mutating func object<Value>(
    _ name: String, _ value: Value?, _ body: (inout JSONWriter, Value) -> Void
  ) {
    key(name)
    guard let value else { return null() }
    beginObject()
    body(&self, value)
    endObject()
  }

  /// Writes an object whose members `body` supplies.
  package mutating func object(_ name: String, _ body: (inout JSONWriter) -> Void) {
    object(name, ()) { json, _ in body(&json) }
  }

  /// Writes an array with one object per element.
  package mutating func objects<Element>(
    _ name: String, _ elements: [Element], _ body: (inout JSONWriter, Element) -> Void
  ) {
    list(name, elements) { json, element in
      json.beginObject()
      body(&json, element)
      json.endObject()
    }
  }

  package mutating func list<Element>(
    _ name: String, _ elements: [Element], _ body: (inout JSONWriter, Element) -> Void
  ) {
    key(name)
    beginArray()
    for element in elements { body(&self, element) }
    endArray()
  }
}

/// Bytes that are appended in small pieces, several times as fast as to an array: half the time of `events` went there.
///
/// It is in this file because the module is optimised file by file, and its methods must be inlined.
private struct ByteOutput {
  /// The bytes, followed by space for more.
  private var storage: [UInt8] = []
  private(set) var count = 0

  var bytes: ArraySlice<UInt8> { storage[..<count] }

  mutating func removeAll() { count = 0 }

  @inline(__always)
  mutating func append(_ byte: UInt8) {
    if count == storage.count { grow(by: 1) }
    storage[count] = byte
    count += 1
  }

  mutating func append(_ text: String) {
    var text = text
    text.withUTF8 { unsafe append($0) }
  }

  mutating func append(_ more: [UInt8]) {
    unsafe more.withUnsafeBufferPointer { unsafe append($0) }
  }

  mutating func append(_ more: UnsafeBufferPointer<UInt8>) {
    guard let source = more.baseAddress else { return }
    unsafe append(atMost: more.count) {
      unsafe $0.update(from: source, count: more.count)
      return more.count
    }
  }

  mutating func append(decimal value: Int64) {
    if value < 0 { append(UInt8(ascii: "-")) }
    var (length, rest) = (1, value.magnitude)
    while rest > 9 { (length, rest) = (length + 1, rest / 10) }
    unsafe append(atMost: length) { target in
      var rest = value.magnitude
      for index in (0..<length).reversed() {
        unsafe target[index] = UInt8(ascii: "0") + UInt8(rest % 10)
        rest /= 10
      }
      return length
    }
  }

  /// Appends `text` in quotes if it is ASCII that needs no escaping, and returns whether it did.
  @inline(__always)
  mutating func appendQuoted(ifPlain text: UnsafeBufferPointer<UInt8>) -> Bool {
    let (before, length, source) = (count, text.count, text.baseAddress)
    unsafe append(atMost: length + 2) { target in
      var i = 0
      while i < length, let byte = unsafe source?[i] {
        guard byte &- 0x20 < 0x5F, byte != 0x22, byte != 0x5C else { return 0 }
        i &+= 1
        unsafe target[i] = byte
      }
      unsafe target[0] = 0x22
      unsafe target[length + 1] = 0x22
      return length + 2
    }
    return count > before
  }

  /// Lets `write` fill up to `limit` bytes at the end; it returns how many of them to keep.
  @inline(__always)
  private mutating func append(atMost limit: Int, _ write: (UnsafeMutablePointer<UInt8>) -> Int) {
    if storage.count - count < limit { grow(by: limit) }
    let start = count
    let written = unsafe storage.withUnsafeMutableBufferPointer { buffer in
      guard let base = buffer.baseAddress else { return 0 }
      return unsafe write(base + start)
    }
    count += written
  }

  /// The array doubles its capacity by itself, so small steps keep the unused part from being touched.
  @inline(never)
  private mutating func grow(by least: Int) {
    storage += repeatElement(0, count: max(least, min(storage.count + 128, 1 << 16)))
  }
}
