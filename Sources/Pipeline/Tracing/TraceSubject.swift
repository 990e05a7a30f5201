import Cluster
import Events
import Outputs
import Primitives

/// The search term of `nacoscope trace`: a time, an IP, an ip:port, a service, a group, a client id or an application.
package struct TraceSubject: Sendable {
  package let text: String
  let moment: SearchedTimeRange?
  let word: TraceWordMatcher
  private let address: TraceAddressMatcher?
  /// Whether case-insensitive substring matches are accepted.
  let isPart: Bool

  /// A minute or second in the logs' local time, written as `[yyyy-MM-dd ]H:MM[:SS]`.
  ///
  /// Without a date it matches on every day.
  struct SearchedTimeRange: Sendable {
    var date: String?
    var seconds: Range<Int>

    private static let form = LineExpression(
      known: #"[ T]*(?:(\d{4}-\d\d-\d\d)[ T]+)?(\d\d?):(\d\d)(?::(\d\d))?[ T]*$"#)

    init?(_ text: String) {
      guard let parts = SearchedTimeRange.form.groups(of: text) else { return nil }
      let numbers = parts[2...].compactMap { $0.flatMap { Int($0) } }
      guard numbers[0] < 24, numbers.dropFirst().allSatisfy({ $0 < 60 }) else { return nil }
      date = parts[1]
      let start = (numbers[0] * 60 + numbers[1]) * 60 + (numbers.count > 2 ? numbers[2] : 0)
      seconds = start..<start + (numbers.count > 2 ? 1 : 60)
    }

    /// Whether this minute or second contains a local time, given in ms since the epoch as if it were UTC.
    func holds(_ local: Int64) -> Bool {
      guard seconds.contains(Int((local / 1_000) % 86_400)) else { return false }
      return date.map { RFC3339.text(local).prefix(10) == $0 } ?? true
    }
  }

  /// Parses a search term, or returns nil if `text` is empty.
  package init?(_ text: String) {
    guard !text.isEmpty else { return nil }
    self.init(text, isPart: false)
  }

  private init(_ text: String, isPart: Bool) {
    self.text = text
    self.isPart = isPart
    moment = SearchedTimeRange(text)
    word = TraceWordMatcher(text, isPart: isPart)
    address = TraceAddressMatcher(text)
  }

  /// The same subject with substring matching, used if no name matches exactly.
  var asPart: TraceSubject { TraceSubject(text, isPart: true) }

  /// Texts of which a record that mentions the subject has one, if ASCII letters are compared in any case.
  var literals: [String] {
    let name =
      address == nil ? text : String(text.prefix(upTo: text.lastIndex(of: ":") ?? text.endIndex))
    return [name, name.lowercased()].distinct
  }

  /// Whether a record's text or timestamp matches the subject.
  func isIn(_ record: Record, _ buffer: UnsafeRawBufferPointer) -> Bool {
    if let moment {
      return record.timestamp != Record.noTimestamp && moment.holds(record.timestamp)
    }
    let bytes = unsafe UnsafeRawBufferPointer(rebasing: buffer[record.bytes.indices])
    return unsafe word.isIn(bytes) || address?.isIn(bytes) == true
  }

  /// Whether an operation concerns the subject; always false if the subject is a time.
  func matches(_ operation: Facts.Operation) -> Bool {
    guard moment == nil else { return false }
    let (subject, text) = (operation.subject, InputText(text))
    let names = [
      subject.ip, subject.client, subject.service, subject.group, subject.namespace,
      operation.by?.address,
    ]
    if names.contains(text) { return true }
    if isPart { return names.contains { $0.map { word.isIn($0.unredacted) } ?? false } }
    let pairs: [InputText?] = [
      subject.ip.flatMap { ip in subject.port.map { "\(ip):\($0)" } },
      subject.group.flatMap { group in subject.service.map { "\(group)@@\($0)" } },
    ]
    return pairs.contains(text)
  }
}

/// A search term that is matched either as a whole word or as a substring.
///
///     10.0.1.21    whole word: in 10.0.1.21:8080 and 1795390171055_10.0.1.21_38766, not in 10.0.1.210
///     orders       whole word: in DEFAULT_GROUP%40%40orders, not in orders-v2
///     helloserv    substring:  in providers:com.example.HelloService::, in any case
struct TraceWordMatcher: Sendable {
  private let bytes: [UInt8]
  /// The characters that join two words into one name, such as `.` and `-`.
  private let joints: [UInt8]
  /// Whether case-insensitive substring matches are accepted.
  ///
  /// A match never splits a number.
  private let isPart: Bool

  /// Creates a search term from `text`, which must not be empty.
  init(_ text: String, isPart: Bool = false) {
    self.isPart = isPart
    bytes = Array((isPart ? text.lowercased() : text).utf8)
    let isAddress =
      text.allSatisfy { $0.isHexDigit || $0 == "." || $0 == ":" }
      && (text.contains(".") || text.contains(":"))
    joints = Array((isAddress ? "." : ".-_").utf8)
  }

  func isIn(_ text: String) -> Bool {
    unsafe Array(text.utf8).withUnsafeBytes { unsafe isIn($0) }
  }

  /// Whether the word occurs in `text`.
  /// - Complexity: O(`text.count`)
  func isIn(_ text: UnsafeRawBufferPointer) -> Bool { unsafe first(in: text, from: 0) != nil }

  /// Returns the index of the first match at or after `start`, or nil.
  /// - Complexity: O(`text.count`)
  func first(in text: UnsafeRawBufferPointer, from start: Int) -> Int? {
    guard let base = text.baseAddress, let first = bytes.first else { return nil }
    let last = text.count - bytes.count
    if isPart {
      guard start <= last else { return nil }
      return (start...last).first { unsafe isPart(of: text, at: $0) }
    }
    var at = unsafe ByteSearch.far(first, in: base, from: start, to: text.count)
    while at <= last {
      if unsafe text[at..<at + bytes.count].elementsEqual(bytes), unsafe isWholeWord(text, at) {
        return at
      }
      at = unsafe ByteSearch.far(first, in: base, from: at + 1, to: text.count)
    }
    return nil
  }

  private func isPart(of text: UnsafeRawBufferPointer, at start: Int) -> Bool {
    for i in bytes.indices {
      let byte = unsafe text[start + i]
      guard byte == bytes[i] || byte &- 0x41 < 26 && byte | 0x20 == bytes[i] else { return false }
    }
    func isDigit(_ i: Int) -> Bool { unsafe text.indices.contains(i) && text[i].isDigit }
    let end = start + bytes.count
    return !(isDigit(start - 1) && isDigit(start)) && !(isDigit(end - 1) && isDigit(end))
  }

  private func isWholeWord(_ text: UnsafeRawBufferPointer, _ at: Int) -> Bool {
    let end = at + bytes.count
    func isPart(_ i: Int) -> Bool {
      unsafe text.indices.contains(i) && (text[i].isDigit || text[i].isLetter)
    }
    func isJoint(_ i: Int) -> Bool { unsafe text.indices.contains(i) && joints.contains(text[i]) }
    // A percent escape counts as a word boundary.
    let isEscape = unsafe at >= 3 && text[at - 3] == UInt8(ascii: "%")
    return (isEscape || !isPart(at - 1) && !(isJoint(at - 1) && isPart(at - 2)))
      && !isPart(end) && !(isJoint(end) && isPart(end + 1))
  }
}

/// Matches an `ip:port` whose parts are logged separately: `port=8080&…&ip=10.0.1.21`, `"ip":"10.0.1.21","port":8080`.
struct TraceAddressMatcher: Sendable {
  private let ip: TraceWordMatcher
  private let port: LineExpression

  /// The maximum distance between the IP and the port, in bytes, since one line may list many instances.
  private static let near = 160

  /// Parses `ip:port`, or returns nil for any other text.
  init?(_ text: String) {
    guard let colon = text.lastIndex(of: ":"), text[..<colon].contains(where: { !$0.isNumber })
    else { return nil }
    let port = text[text.index(after: colon)...]
    guard !port.isEmpty, port.utf8.allSatisfy(\.isDigit) else { return nil }
    ip = TraceWordMatcher(String(text[..<colon]))
    // The separators between key and number may be percent-encoded: %22 and %3A.
    self.port = LineExpression(known: #"(?s).*?port(?:%..|[=:" ])*+\#(port)(?!\d)"#)
  }

  /// Whether a line contains the IP with the port nearby.
  /// - Complexity: O(`text.count`)
  func isIn(_ text: UnsafeRawBufferPointer) -> Bool {
    var start = 0
    while let at = unsafe ip.first(in: text, from: start) {
      let from = max(0, at - TraceAddressMatcher.near)
      let near = unsafe Array(text[from..<min(text.count, at + TraceAddressMatcher.near)])
      if port.match(near[...]) != nil { return true }
      start = at + 1
    }
    return false
  }
}
