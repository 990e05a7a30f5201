import Primitives

/// The time in a field of an export.
///
///     2026-11-23T07:30:48.931+08:00    Nov 23, 2026 @ 07:30:48.931    1795390248    1795390248931000000
struct ExportTime {
  /// Nanoseconds since the epoch; without a zone, the written time is taken for UTC.
  let nanoseconds: Int64
  /// The offset in minutes east of UTC, if the field has one.
  let zone: Int16?

  var milliseconds: Int64 { nanoseconds / 1_000_000 }

  /// Captures the year, month and day, or Kibana's month, day and year, then the time of day and the zone.
  private static let written = LineExpression(
    known:
      #"(?|(2[01]\d\d)\D{1,3}(\d\d?)\D{1,3}(\d\d?)|([A-Z][a-z]{2}) (\d\d?), (2[01]\d\d))\D{1,6}"#
      + #"(\d\d?):(\d\d):(\d\d)(?:[.,](\d+))? ?(Z|UTC|[+-]\d\d:?\d\d)?"#)
  /// The maximum delay between logging and collecting a line for which the time zone can be inferred, in ms.
  private static let maxLagMs: Int64 = 120_000
  private static let quarterHourMs: Int64 = 15 * 60_000

  init?(_ text: [UInt8]) {
    guard !text.isEmpty else { return nil }
    let digits = text.prefix(while: \.isDigit)
    if [10, 13, 16, 19].contains(digits.count), digits.first == UInt8(ascii: "1") {
      nanoseconds = Self.number(text.lazy.filter(\.isDigit), width: 19)
      zone = 0
      return
    }
    guard let groups = Self.written.match(text[...]) else { return nil }
    func part(_ index: Int) -> ArraySlice<UInt8> {
      index < groups.count ? groups[index].map { text[$0] } ?? [] : []
    }
    var numbers = (1...6).map { Int(Self.number(part($0), width: part($0).count)) }
    if let month = LineTimestamp.months.firstIndex(where: { part(1).elementsEqual($0.utf8) }) {
      numbers[..<3] = [numbers[2], month + 1, numbers[1]]
    }
    guard let local = CivilCalendar.milliseconds(numbers) else { return nil }
    zone = part(8).isEmpty ? nil : LineTimestamp.offset(part(8))
    nanoseconds = (local - Int64(zone ?? 0) * 60_000) * 1_000_000 + Self.number(part(7), width: 9)
  }

  /// By how many minutes this time is behind the line's own `stamp`, if a difference of zones explains it.
  func minutes(behind stamp: Int64) -> Int16? {
    // The collector's time is the later one, unless it has only whole seconds.
    let difference = stamp - milliseconds + Self.maxLagMs + 100 * Self.quarterHourMs
    let (quarters, rest) = difference.quotientAndRemainder(dividingBy: Self.quarterHourMs)
    guard -48...56 ~= quarters - 100, rest <= Self.maxLagMs + 1_000 else { return nil }
    return Int16(quarters - 100) * 15
  }

  /// The first `width` digits as a number, padded with zeros.
  private static func number(_ digits: some Sequence<UInt8>, width: Int) -> Int64 {
    var rest = digits.makeIterator()
    return (0..<width).reduce(0) { number, _ in number * 10 + Int64((rest.next() ?? 0) & 15) }
  }
}
