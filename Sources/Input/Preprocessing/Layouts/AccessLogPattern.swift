import Primitives

/// Parses a Tomcat access log pattern.
///
/// Source: Tomcat 9 and 10.1, "Access Log Valve": pattern codes, `common`, `combined`.
struct AccessLogPattern {
  private(set) var columns = LayoutRegexBuilder()
  private let text: [UInt8]
  private var stampByte: Int?

  private static let known = [
    "common": "%h %l %u %t \"%r\" %s %b",
    "combined": "%h %l %u %t \"%r\" %s %b \"%{Referer}i\" \"%{User-Agent}i\"",
  ]

  /// Matches any non-empty field; Tomcat writes `-` for empty values, except the query.
  private static let any = ".+?"
  private static let word = #"[^ \t]+?"#
  private static let number = #"(?:-|\d++)"#

  /// The column and regular expression for each pattern code; values with a nil column are discarded.
  private static let codes: [String: (column: LayoutRegexBuilder.Column?, expression: String)] = [
    "h": (.host, word), "a": (.host, word), "l": (.ident, word), "u": (.user, any),
    "r": (.request, any), "m": (.method, word), "U": (.path, any), "q": (.query, ".*?"),
    "H": (.version, word), "s": (.status, #"\d{3}"#), "b": (.bytes, number), "B": (.bytes, number),
    "D": (.duration, number), "A": (nil, word), "F": (nil, number), "p": (nil, number),
    "S": (nil, word), "T": (nil, word), "v": (nil, word), "X": (nil, word), "L": (nil, word),
  ]

  /// Parses `pattern`; pass `isZoned` if the time zone is configured separately.
  /// - Throws: The first error in the pattern.
  init(_ pattern: String, isZoned: Bool) throws(LayoutPatternError) {
    text = Array((AccessLogPattern.known[pattern] ?? pattern).utf8)
    guard text.count <= ConversionPattern.longest else {
      throw LayoutPatternError(LayoutWords.tooLong, byte: ConversionPattern.longest)
    }
    var at = 0
    while at < text.count {
      if text[at] == UInt8(ascii: "%") {
        at = try readCode(at)
      } else {
        columns.add(literal: text[at])
        at += 1
      }
    }
    try check(isZoned)
  }

  private func check(_ isZoned: Bool) throws(LayoutPatternError) {
    guard let stampByte else { throw LayoutPatternError(LayoutWords.noStamp, byte: 0) }
    guard columns.hasDate else { throw LayoutPatternError(LayoutWords.noDay, byte: stampByte) }
    guard columns.hasTime else {
      throw LayoutPatternError(LayoutWords.noTimeOfDay, byte: stampByte)
    }
    guard columns.contains(.offset) || isZoned else {
      throw LayoutPatternError(LayoutWords.noZone, byte: stampByte)
    }
    let hasRequest =
      columns.contains(.request) || (columns.contains(.method) && columns.contains(.path))
    guard hasRequest else {
      throw LayoutPatternError(LayoutWords.missing(word: "%r"), byte: text.count)
    }
    guard columns.contains(.status) else {
      throw LayoutPatternError(LayoutWords.missing(word: "%s"), byte: text.count)
    }
  }

  /// Parses the `%` code at `at` and returns its end index.
  private mutating func readCode(_ at: Int) throws(LayoutPatternError) -> Int {
    guard at + 1 < text.count else { throw LayoutPatternError(LayoutWords.noWord, byte: at) }
    if text[at + 1] == UInt8(ascii: "{") {
      guard let close = text[at...].firstIndex(of: UInt8(ascii: "}")), close + 1 < text.count
      else { throw LayoutPatternError(LayoutWords.unclosed(sign: "{"), byte: at + 1) }
      let name = String(decoding: text[(at + 2)..<close], as: UTF8.self)
      try add(name, String(decoding: [text[close + 1]], as: UTF8.self), at)
      return close + 2
    }
    let code = String(decoding: [text[at + 1]], as: UTF8.self)
    if code == "t" {
      try add(stamp: "", at, begin: at)
    } else if let (column, expression) = AccessLogPattern.codes[code] {
      // If a pattern has both the host's address and its name, use the first.
      if let column, !columns.contains(column) {
        columns.add(column, expression)
      } else {
        columns.add(expression)
      }
    } else {
      columns.add(AccessLogPattern.any)
    }
    return at + 2
  }

  private mutating func add(_ name: String, _ code: String, _ at: Int) throws(LayoutPatternError) {
    switch (code, name.lowercased()) {
    case ("t", "msec_frac"): columns.add(AccessLogPattern.number)
    case ("t", _):
      // The prefix selects the start or end time of the request.
      let which = ["begin:", "end:", "begin", "end"].first { name.hasPrefix($0) } ?? ""
      try add(stamp: String(name.dropFirst(which.count)), at, begin: at + 2 + which.count)
    case ("i", "user-agent"): columns.add(.agent, AccessLogPattern.any)
    case ("i", "request-source"): columns.add(.source, AccessLogPattern.word)
    case ("a", _), ("p", _): columns.add(AccessLogPattern.word)
    default: columns.add(AccessLogPattern.any)
    }
  }

  /// Adds `%t`, `%{FORMAT}t` or `%{msec}t`; the format begins at `begin`.
  private mutating func add(stamp format: String, _ at: Int, begin: Int) throws(LayoutPatternError)
  {
    let named = ["": "'['dd/MMM/yyyy:HH:mm:ss Z']'", "sec": "UNIX", "msec": "UNIX_MILLIS"]
    try columns.add(date: named[format] ?? format, at: begin)
    stampByte = stampByte ?? at
  }
}
