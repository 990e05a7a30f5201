import Primitives

/// A log file name, parsed into its base name and rotation suffix.
///
///     naming-server.log.2026-11-22.0      access_log.2026-11-23-06.log      naming-server.log.7.r
///     └── base ───┘    └ suffix ────┘     └─ base ─┘└─ date ─────┘          └── base ───┘    └ suffix
///
/// Sources: logback's `%d{yyyy-MM-dd}.%i` after the name, as Nacos configures it, Tomcat's AccessLogValve
/// (`prefix.date.suffix`), logrotate's `.N` and `-yyyymmdd` with `.gz`.
struct LogFileName: Hashable, Sendable {
  /// The name without `.log`, date, number and compression.
  var baseName: String
  /// Whether the name has no date or suffix, which usually marks the active file.
  var isPlain: Bool
  /// Whether anything follows `.log`, as in a rotated or copied file.
  var hasSuffix: Bool
  /// Whether the suffix is a bare counter where higher means older, as with logrotate and log4j's fixed window.
  ///
  /// Logback's counter after a date runs the other way.
  var isAged: Bool

  /// Captures a name's stem, the counter after `.log`, and any remaining suffix.
  ///
  /// A counter has at most five digits; a longer number is a date or a process id.
  private static let parts = LineExpression(
    known: #"(?s)(?|(.+?)\.log(?![A-Za-z_])(\.\d{1,5}$)?|(start\.out|catalina\.out)"#
      + #"|(.*)(?=\.(?:r|old|bak)$)|(.*))(.*)"#)
  /// Matches year, month and day with optional separators.
  private static let day = #"(20\d\d)[._-]?([01]\d)[._-]? ?([0-3]\d)(?:\d\d){0,3}(?!\d)"#
  /// Captures the base name before a date or number.
  private static let dated = LineExpression(known: #"(?s)(?|(.+?)[._-]\#(day)|(.+)\.\d+$)"#)

  /// Captures the ` (1)` that browsers and Windows add to a repeated file name.
  private static let counted = LineExpression(known: #"(?s).+?( ?\(\d+\))(?=\.|$)"#)

  /// Splits `nacos (1).log` into `nacos.log` and ` (1)`; the number is empty where there is none.
  static func splitNumber(_ name: [UInt8]) -> (name: [UInt8], number: String) {
    guard let range = counted.match(name[...])?[1] else { return (name, "") }
    var rest = name
    rest.removeSubrange(range)
    return (rest, String(decoding: name[range], as: UTF8.self))
  }

  private static let date = LineExpression(known: #"(?s)(?:.*?[._-])??\#(day)"#)

  /// Returns the date in a rotated file's name as midnight UTC in ms, or nil if there is none.
  static func day(of path: Path) -> Int64? {
    let numbers = date.captures(in: path.lastComponent.bytes[...]).compactMap { Int($0) }
    return numbers.count == 3 ? CivilCalendar.milliseconds(numbers) : nil
  }

  /// Captures the date and the counter of logback, or the bare counter of logrotate.
  private static let numbered = LineExpression(
    known: #"(?s).+\.log(?:\.(\d{4}-\d\d-\d\d))?\.(\d{1,5})(?:\.[a-z][a-z0-9]*)?$"#)

  /// The name of the last file that is missing between two files of one log, by their counters; nil if none is.
  static func missingFile(between earlier: Path, and later: Path) -> String? {
    func parts(_ path: Path) -> (day: ArraySlice<UInt8>?, number: Int, stem: String)? {
      let name = path.lastComponent.bytes[...]
      guard let groups = numbered.match(name), let digits = groups[2],
        let number = Int(String(decoding: name[digits], as: UTF8.self))
      else { return nil }
      let stem = String(decoding: name[..<digits.lowerBound], as: UTF8.self)
      return (groups[1].map { name[$0] }, number, stem)
    }
    guard let (day, number, stem) = parts(later) else { return nil }
    if let before = parts(earlier), before.day == day {
      guard abs(number - before.number) > 1 else { return nil }
    } else if day == nil || number == 0 {
      // Logback begins each day with 0.
      return nil
    }
    // The counter of logrotate grows with age.
    return stem + String(day == nil ? number + 1 : number - 1)
  }

  /// Parses the last component of `path`.
  init(_ path: Path) {
    let whole = path.lastComponent
    let packedCount = whole.text.utf8.count - PackedFormat.stem(of: whole.text).utf8.count
    let (name, number) = LogFileName.splitNumber(whole.bytes.dropLast(packedCount))
    let bytes = name[...]
    let parts = LogFileName.parts.match(bytes) ?? [nil, nil, nil, nil]
    let stem = parts[1].map { bytes[$0] } ?? bytes
    isAged = parts[2] != nil
    // Java 8 marks the active file of its GC log so.
    let isCurrent = bytes.reversed().starts(with: ".current".utf8.reversed())
    hasSuffix = isAged || packedCount > 0 || parts[3]?.isEmpty == false && !isCurrent
    let cut = LogFileName.dated.match(stem)?[1]
    isPlain = cut == nil && !hasSuffix
    baseName = String(decoding: cut.map { bytes[$0] } ?? stem, as: UTF8.self) + number
  }

  /// Whether `a` sorts before `b` when runs of digits are compared numerically.
  static func naturallyPrecedes(_ a: Path, _ b: Path) -> Bool {
    let (x, y) = (a.bytes, b.bytes)
    var (i, j) = (0, 0)
    while i < x.count, j < y.count {
      if x[i].isDigit, y[j].isDigit {
        let left = x[i...].prefix(while: \.isDigit)
        let right = y[j...].prefix(while: \.isDigit)
        let (l, r) = (left.drop { $0 == 0x30 }, right.drop { $0 == 0x30 })
        if l.count != r.count { return l.count < r.count }
        if !l.elementsEqual(r) { return l.lexicographicallyPrecedes(r) }
        (i, j) = (left.endIndex, right.endIndex)
      } else {
        if x[i] != y[j] { return x[i] < y[j] }
        (i, j) = (i + 1, j + 1)
      }
    }
    if (x.count - i) != (y.count - j) { return x.count - i < y.count - j }
    return a < b
  }
}
