import Primitives

/// A line's parsed timestamp in its local time zone.
struct LineTimestamp {
  /// The timestamp as `yyyy-MM-dd HH:mm:ss,SSS`.
  private(set) var text: [UInt8] = []
  /// The offset in minutes east of UTC, or nil if unknown.
  private(set) var zone: Int16?

  static let months = [
    "Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec",
  ]
  /// The English month names, followed by the Chinese ones that Java 8 writes.
  static let monthNames =
    months + ["一", "二", "三", "四", "五", "六", "七", "八", "九", "十", "十一", "十二"].map { $0 + "月" }

  /// Builds a timestamp from captured columns, or returns nil if it is invalid.
  ///
  /// `given` applies to lines without a time zone. Epoch values are converted to that zone, or to UTC if it is nil.
  init?(_ found: CapturedColumns, zone given: LayoutTimeZone?) {
    var (year, month, day, hour, minute, second, millisecond) = (1970, 1, 1, 0, 0, 0, 0)
    var isAfternoon: Bool?
    var sinceEpoch: Int?
    for (column, text) in found.texts {
      let number = text.prefix(13).prefix(while: \.isDigit).reduce(0) { $0 * 10 + Int($1 & 15) }
      switch column {
      case .year: year = text.count == 2 ? 2000 + number : number
      case .month:
        let name = LineTimestamp.monthNames.firstIndex { text.starts(with: $0.utf8) }
        month = name.map { $0 % 12 + 1 } ?? number
      case .day: day = number
      case .hour: hour = number == 24 ? 0 : number
      case .minute: minute = number
      case .second: second = number
      case .fraction: millisecond = (text.prefix(3) + [0x30, 0x30])[...].number(0, 3)
      case .half: isAfternoon = ["PM", "pm", "下午"].contains { text.elementsEqual($0.utf8) }
      case .offset, .zoneName: zone = LineTimestamp.offset(text) ?? zone
      case .seconds: sinceEpoch = number * 1000
      case .milliseconds: sinceEpoch = number
      default: break
      }
    }
    if let isAfternoon {
      guard hour <= 12 else { return nil }
      hour = hour % 12 + (isAfternoon ? 12 : 0)
    }
    guard
      var local = CivilCalendar.milliseconds(
        year: year, month: month, day: day, hour: hour, minute: minute, second: second)
    else { return nil }
    local += Int64(millisecond)
    zone = zone ?? given?.minutes(atLocal: local)
    if let sinceEpoch {
      let east = given?.minutes(atUTC: Int64(sinceEpoch)) ?? 0
      zone = east
      local = Int64(sinceEpoch) + Int64(east) * 60_000
    }
    text = Self.text(of: local)
    // A leap second may end the year 9999.
    guard text.count == 23 else { return nil }
  }

  /// Writes a local time as Nacos does.
  static func text(of local: Int64) -> [UInt8] {
    var text: [UInt8] = []
    RFC3339.append(local, to: &text)
    text.removeLast()
    (text[10], text[19]) = (0x20, UInt8(ascii: ","))
    return text
  }

  /// Parses `+08:00`, `Z` or `GMT-3` as minutes east of UTC; returns nil for an ambiguous name such as `CST`.
  static func offset(_ text: ArraySlice<UInt8>) -> Int16? {
    let name = text.prefix { $0.isLetter || $0 == UInt8(ascii: "/") || $0 == UInt8(ascii: "_") }
    guard name.isEmpty || ["Z", "GMT", "UTC"].contains(String(decoding: name, as: UTF8.self)) else {
      return nil
    }
    let digits = text[name.endIndex...].filter(\.isDigit)[...]
    let minutes = Int16(digits.number(0, 2) * 60 + digits.number(2, 2))
    return text[name.endIndex...].first == UInt8(ascii: "-") ? -minutes : minutes
  }

  /// The timestamp in access log format: `[dd/MMM/yyyy:HH:mm:ss ±zzzz]`.
  var access: [UInt8] {
    func digits(_ range: Range<Int>) -> String { String(decoding: text[range], as: UTF8.self) }
    let month = LineTimestamp.months[text[...].number(5, 2) - 1]
    let zone = RFC3339.offset(minutes: Int(zone ?? 0)).filter { $0 != ":" }
    return Array("[\(digits(8..<10))/\(month)/\(digits(0..<4)):\(digits(11..<19)) \(zone)]".utf8)
  }
}
