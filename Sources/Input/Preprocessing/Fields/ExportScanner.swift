import Primitives

/// Finds the records in JSON lines, or in JSON documents of any size.
///
///     {"message":"…"}                                        one on each line
///     {"hits":{"total":{…},"hits":[{"_source":{…}}]}}        objects with a message, at any depth
///     {"stream":{"pod":"n1"},"values":[["1795…","…"]]}       pairs of time and line; outer objects name the log
///
/// A value that fits the window is read whole. A longer one is entered, so its fields count only for later records.
final class ExportScanner {
  /// Receives each record, and the number of its line.
  var onRecord: (ExportRecord, _ line: Int) -> Void = { _, _ in }
  /// Receives each object without a message, and the number of records inside it.
  var onContainer: (ExportRecord, _ count: Int) -> Void = { _, _ in }
  /// Receives the line of each error that stands in place of a response; if nil, those are read like other input.
  var onRefusal: ((_ line: Int) -> Void)?
  /// Whether the first line is a complete value, so that reading can go on after a damaged one.
  private(set) var hasLines = false
  /// The first line that could not be read.
  private(set) var damagedLine: Int?

  private let read: () -> [UInt8]?
  private let window: Int
  private var buffer: [UInt8] = []
  private var at = 0
  private var hasEnded = false
  /// The number of the line that contains `buffer[index]`.
  private var position = (index: 0, line: 1)
  private var count = 0
  private var latest = ExportRecord()
  /// Whether records were found inside a response, so that the input is no console.
  private var hasResponses = false

  /// The maximum depth searched; OpenTelemetry has its records at the seventh level.
  private static let maxDepth = 10

  /// Creates a scanner of the chunks that `read` returns; a record must be shorter than `window`.
  init(window: Int = 4 << 20, read: @escaping () -> [UInt8]?) {
    self.window = window
    self.read = read
  }

  convenience init(_ text: [UInt8]) {
    var rest: [UInt8]? = text
    self.init { rest.take() }
  }

  /// The records of complete documents.
  static func records(in documents: [UInt8]) -> [ExportRecord] {
    var found: [ExportRecord] = []
    let scanner = ExportScanner(documents)
    scanner.onRecord = { record, _ in if !record.message.isEmpty { found.append(record) } }
    scanner.scan()
    return found
  }

  /// Reads to the end, or to the damage in a document.
  /// - Complexity: O(bytes × depth)
  func scan() {
    fill()
    if buffer.starts(with: InvisibleCharacters.byteOrderMark) { at = 3 }
    hasLines = skipRemarks() && currentLine().map { Self.isComplete($0) } == true
    while !hasLines, skipRemarks() {
      guard skip(",") || walk(ExportRecord(), depth: 0) else { return markDamage() }
    }
    while fill() {
      if let line = currentLine() {
        scan(line: line)
        at = min(line.endIndex + 1, buffer.count)
      } else if !walk(ExportRecord(), depth: 0) {
        return markDamage()
      }
    }
  }

  /// Whether a line is a code fence or a comment that somebody put around the JSON.
  static func isRemark(_ line: ArraySlice<UInt8>) -> Bool {
    ["```", "//", "#"].contains { line.starts(with: $0.utf8) }
  }

  /// Returns whether anything else follows.
  private func skipRemarks() -> Bool {
    while peek() != nil, Self.isRemark(buffer[at...]), let line = currentLine() {
      at = line.endIndex
    }
    return peek() != nil
  }

  private static func isComplete(_ line: ArraySlice<UInt8>) -> Bool {
    JSONLineReader.values(in: ExportRecord.withoutFraming(line)) { _ in }
  }

  private func scan(line: ArraySlice<UInt8>) {
    let text = ExportRecord.withoutFraming(line)
    var record = ExportRecord()
    if record.read(text, in: line), record.hasMessage {
      if !skipRefusal(record, text) { emit(record) }
      return
    }
    if PastedJSONBuffer.begins(Array(text.prefix(64))) {
      let before = count
      if !JSONLineReader.values(in: text, { collect($0, ExportRecord(), depth: 0) }) {
        markDamage()
      }
      hasResponses = hasResponses || count > before + 1
    } else if text.contains(where: { $0 > 0x20 }), !Self.isRemark(text) {
      // Loki and proxies refuse in plain text or HTML.
      if hasResponses, let onRefusal { return onRefusal(self.line(at: line.startIndex)) }
      // A console has plain lines among the JSON.
      record = latest.inherited
      record.set(.collected, toText: latest[latest[.collected].isEmpty ? .time : .collected])
      record.set(.message, toText: Array(line), at: line.startIndex)
      emit(record)
    }
  }

  /// Reports an object that has an error and no record of a log, and returns whether it is one.
  private func skipRefusal(_ object: ExportRecord, _ text: ArraySlice<UInt8>) -> Bool {
    guard let onRefusal, !object[.error].isEmpty, !object.isDated,
      !Self.records(in: Array(text)).contains(where: \.isDated)
    else { return false }
    onRefusal(line(at: text.startIndex))
    return true
  }

  // MARK: values in memory

  private func collect(_ value: ArraySlice<UInt8>, _ outer: ExportRecord, depth: Int) {
    guard depth < Self.maxDepth else { return }
    var record = outer
    switch value.first {
    case UInt8(ascii: "{"):
      guard record.read(members: value) else { return markDamage() }
      // One document may hold an array of responses.
      if depth < 3, skipRefusal(record, value) { return }
      if record.hasMessage { return emit(record) }
      let (before, inherited) = (count, record.inherited)
      _ = JSONLineReader.members(of: value) { collect($1, inherited, depth: depth + 1) }
      onContainer(record, count - before)
    case UInt8(ascii: "["):
      JSONLineReader.values(in: value.dropFirst().dropLast()) { element in
        collect(element, record, depth: depth + 1)
        let isTime = element.count == 21 && element.count(where: \.isDigit) == 19
        if isTime { record.set(.collected, to: element) }
      }
    default:
      record.set(.message, to: value)
      if record.isWhole || record.hasMessage && !record[.collected].isEmpty { emit(record) }
    }
  }

  private func emit(_ record: ExportRecord) {
    (latest, count) = (record, count + 1)
    onRecord(record, line(at: record.messageIndex))
  }

  // MARK: values longer than the window

  /// Reads the next value, and returns false if it is damaged or cut off.
  private func walk(_ outer: ExportRecord, depth: Int) -> Bool {
    if let value = shortValue() {
      collect(value, outer, depth: depth)
      return value.first.map("{[\"".utf8.contains) == true || depth > 0
    }
    guard depth < Self.maxDepth else { return false }
    if skip("[") {
      repeat { guard walk(outer, depth: depth + 1) else { return false } } while skip(",")
      return skip("]")
    }
    guard skip("{") else { return false }
    var record = outer
    let before = count
    defer { if count > before { onContainer(record, count - before) } }
    repeat {
      guard let key = shortValue(), skip(":") else { return false }
      if let value = shortValue() {
        record.read(ExportFields.Name().appending(key.dropFirst().dropLast()), value)
        if value.first != UInt8(ascii: "\"") { collect(value, record.inherited, depth: depth + 1) }
      } else if !walk(record.inherited, depth: depth + 1) {
        return false
      }
    } while skip(",")
    return skip("}")
  }

  /// Consumes the next value if it ends within the buffer.
  private func shortValue() -> ArraySlice<UInt8>? {
    guard peek() != nil else { return nil }
    var scanner = JSONScanner(from: at, to: buffer.count, .lenient)
    let bytes = buffer
    guard let range = try? scanner.value(in: bytes.span) else { return nil }
    at = range.upperBound
    return buffer[range]
  }

  // MARK: the buffer

  /// The rest of the current line, if it ends within the buffer.
  private func currentLine() -> ArraySlice<UInt8>? {
    let bytes = buffer
    let end = ByteSearch.find(0x0A, in: bytes.span, from: at) ?? (hasEnded ? buffer.count : nil)
    return end.map { buffer[at..<$0] }
  }

  private func peek() -> UInt8? {
    while fill(), buffer[at] <= 0x20 { at += 1 }
    return fill() ? buffer[at] : nil
  }

  private func skip(_ character: Unicode.Scalar) -> Bool {
    guard peek() == UInt8(ascii: character) else { return false }
    at += 1
    return true
  }

  /// Keeps at least a window of bytes ahead, and returns whether any is left.
  @discardableResult
  private func fill() -> Bool {
    guard buffer.count - at < window, !hasEnded else { return at < buffer.count }
    position = (0, line(at: at))
    buffer.removeFirst(at)
    at = 0
    while buffer.count < 2 * window, !hasEnded {
      if let chunk = read() { buffer += chunk } else { hasEnded = true }
    }
    return !buffer.isEmpty
  }

  private func line(at index: Int) -> Int {
    guard index > position.index else { return position.line }
    let count = unsafe buffer[position.index..<index].withUnsafeBytes {
      unsafe ByteSearch.count(0x0A, in: $0)
    }
    position = (index, position.line + count)
    return position.line
  }

  private func markDamage() { damagedLine = damagedLine ?? line(at: at) }
}
