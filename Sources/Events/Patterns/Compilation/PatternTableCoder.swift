import Primitives

/// Encodes and decodes the plain-text format of the embedded pattern tables.
///
///     3 5 -1 10⏎            numbers, each followed by a space or newline
///     ^Client connection…⏎   a line
///     9⏎Client co⏎           bytes
///     -4⏎e4b88ad7⏎           non-ASCII bytes, in hexadecimal
///
/// A type lists its fields once, in one function that serves both directions: each `code` call either encodes its
/// argument or decodes into it. Malformed input sets `isMalformed`, and the decoded values must then be discarded.
struct PatternTableCoder {
  private(set) var bytes: [UInt8]
  private(set) var isMalformed = false
  let isReading: Bool
  /// The offset of the next byte to decode.
  private var at = 0
  /// Length of the line of numbers that is being written.
  private var column = 0

  /// Creates an encoder with empty output.
  init() {
    bytes = []
    isReading = false
  }

  init(reading bytes: [UInt8]) {
    self.bytes = bytes
    isReading = true
  }

  mutating func code<Number: FixedWidthInteger>(_ number: inout Number) {
    if isReading { number = Number(truncatingIfNeeded: readNumber()) } else { write("\(number)") }
  }

  private mutating func write(_ digits: String) {
    bytes += digits.utf8
    column += digits.utf8.count + 1
    // Lines of moderate length, so that tools can show the file.
    bytes.append(column > 100 ? 10 : 32)
    if column > 100 { column = 0 }
  }

  private mutating func readNumber() -> UInt64 {
    while at < bytes.count, bytes[at] == 32 || bytes[at] == 10 { at += 1 }
    let isNegative = at < bytes.count && bytes[at] == UInt8(ascii: "-")
    if isNegative { at += 1 }
    let start = at
    var value: UInt64 = 0
    while at < bytes.count, bytes[at].isDigit {
      // Overflows only on malformed input, whose numbers are discarded.
      value = value &* 10 &+ UInt64(bytes[at] &- 48)
      at += 1
    }
    if at == start { isMalformed = true }
    return isNegative ? 0 &- value : value
  }

  mutating func code(_ isTrue: inout Bool) {
    var number = isTrue ? 1 : 0
    code(&number)
    isTrue = number == 1
  }

  mutating func code<Case: RawRepresentable>(_ one: inout Case)
  where Case.RawValue: FixedWidthInteger {
    var number = one.rawValue
    code(&number)
    if let known = Case(rawValue: number) { one = known } else { isMalformed = true }
  }

  /// Encodes or decodes a string, which must not contain a newline.
  mutating func code(_ line: inout String) {
    guard !isReading else {
      // Skip the rest of the current line of numbers.
      if at > 0, at < bytes.count, bytes[at - 1] != 10 { _ = readLine() }
      line = readLine()
      return
    }
    precondition(!line.utf8.contains(10), "a line with a line end: \(line)")
    if column > 0 { bytes.append(10) }
    column = 0
    bytes += line.utf8
    bytes.append(10)
  }

  /// Writes or reads a string that may contain line feeds, preceded by their count.
  mutating func codeMultiline(_ text: inout String) {
    var lineFeeds = isReading ? 0 : text.utf8.count { $0 == 10 }
    code(&lineFeeds)
    if isReading {
      code(&text)
      while lineFeeds > 0, !isMalformed {
        text += "\n" + readLine()
        lineFeeds -= 1
      }
    } else {
      for part in text.utf8.split(separator: 10, omittingEmptySubsequences: false) {
        var line = String(decoding: part, as: UTF8.self)
        code(&line)
      }
    }
  }

  private mutating func readLine() -> String {
    guard at <= bytes.count else {
      isMalformed = true
      return ""
    }
    let end = ByteSearch.find(10, in: bytes.span, from: at) ?? bytes.count
    defer { at = end + 1 }
    return String(decoding: bytes[at..<end], as: UTF8.self)
  }

  /// Encodes or decodes a list of words as one space-separated line.
  mutating func code(words: inout [String]) {
    var line = words.joined(separator: " ")
    code(&line)
    words = line.split(separator: " ").map(String.init)
  }

  /// Encodes or decodes bytes as one line, in hexadecimal if any byte is not printable ASCII.
  mutating func code(bytes: inout [UInt8]) {
    let isPlain = bytes.allSatisfy { 0x20..<0x7F ~= $0 || $0 == 9 }
    var count = isPlain ? bytes.count : -bytes.count
    code(&count)
    guard count != 0 else { return }
    var line =
      isPlain
      ? String(decoding: bytes, as: UTF8.self)
      : bytes.map { ($0 < 16 ? "0" : "") + String($0, radix: 16) }.joined()
    code(&line)
    let characters = Array(line.utf8)
    bytes =
      count > 0
      ? characters
      : stride(from: 1, to: characters.count, by: 2).map {
        (characters[$0 - 1].hexValue ?? 0) << 4 | (characters[$0].hexValue ?? 0)
      }
    if bytes.count != count.magnitude { isMalformed = true }
  }

  /// Encodes or decodes an optional value, preceded by whether it is present.
  mutating func code<Value>(
    optional: inout Value?, of blank: @autoclosure () -> Value,
    _ value: (inout PatternTableCoder, inout Value) -> Void
  ) {
    var isPresent = optional != nil
    code(&isPresent)
    guard isPresent else { return }
    var present = optional ?? blank()
    value(&self, &present)
    optional = present
  }

  /// Encodes or decodes a list, preceded by its element count.
  mutating func code<Element>(
    _ list: inout [Element], of blank: Element,
    _ element: (inout PatternTableCoder, inout Element) -> Void
  ) {
    var count = list.count
    code(&count)
    if isReading {
      // No list has more elements than the text has bytes.
      isMalformed = isMalformed || !(0...bytes.count ~= count)
      list = Array(repeating: blank, count: isMalformed ? 0 : count)
    }
    for index in list.indices { element(&self, &list[index]) }
  }
}
