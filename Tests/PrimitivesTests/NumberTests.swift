import Primitives
import Testing

@Suite("Parsing of numbers and timestamps")
struct NumberTests {
  @Test(
    "decimal numbers",
    arguments: [
      ("0", 0), ("8848", 8848), ("-17", -17), ("999999999999999999", 999_999_999_999_999_999),
      ("", nil), ("-", nil), ("12a", nil), (" 1", nil), ("1000000000000000000", nil),
    ] as [(String, Int64?)])
  func decimal(text: String, value: Int64?) {
    let bytes = Array(text.utf8)
    #expect(Digits.decimal(bytes.span, from: 0, to: bytes.count) == value)
  }

  @Test("surrounding bytes do not affect a parsed number")
  func decimalInside() {
    var state: UInt64 = 3
    func random(_ limit: UInt64) -> UInt64 {
      state = state &* 6_364_136_223_846_793_005 &+ 1_442_695_040_888_963_407
      return (state >> 33) % limit
    }
    for before in ["", "a", "revision=", "0123456789/:"] {
      for count in 1...20 {
        for _ in 0..<40 {
          var text = (0..<count).map { _ in UInt8(ascii: "0") + UInt8(random(10)) }
          // Favour the characters next to the digits in ASCII.
          if random(3) == 0 {
            text[Int(random(UInt64(count)))] = [47, 58, 0, 255, 45, 32, 63, 0xB5][Int(random(8))]
          }
          let line = Array(before.utf8) + text + Array(" rest".utf8)
          let start = before.utf8.count
          let isNegative = text[0] == UInt8(ascii: "-")
          let digits = isNegative ? text.dropFirst() : text[...]
          let isNumber =
            (1...18).contains(digits.count) && digits.allSatisfy { (48...57).contains($0) }
            && text.count <= 18 + (isNegative ? 1 : 0)
          let value = digits.reduce(Int64(0)) { $0 &* 10 &+ Int64($1) &- 48 }
          #expect(
            Digits.decimal(line.span, from: start, to: start + count)
              == (isNumber ? isNegative ? -value : value : nil))
        }
      }
    }
  }

  @Test("the leading digits of a 64-bit word are parsed")
  func word() {
    for count in 0...8 {
      for end in UInt8.min...UInt8.max where !(48..<58 ~= end) {
        let digits = String("90817263".prefix(count))
        let bytes = Array((Array(digits.utf8) + [end] + Array("4 56789".utf8)).prefix(8))
        let word = bytes.reversed().reduce(UInt64(0)) { $0 << 8 | UInt64($1) }
        let found = Digits.leading(word)
        #expect(found.count == count && found.value == Int64(digits) ?? 0, "\(bytes)")
      }
    }
  }

  @Test("a leading number ends at the first non-digit")
  func run() {
    let bytes = Array("a1795385101542,".utf8)
    unsafe bytes.withUnsafeBytes { raw in
      guard let base = raw.baseAddress else { return }
      let found = unsafe Digits.run(base, from: 1, to: bytes.count)
      #expect(found?.value == 1_795_385_101_542)
      #expect(found?.end == 14)
      let none = unsafe Digits.run(base, from: 0, to: bytes.count)
      #expect(none == nil)
    }
  }

  @Test("fixed-width numbers reject every non-digit byte")
  func fixed() {
    for byte in UInt8.min...UInt8.max {
      for place in 0..<4 {
        var bytes = Array("1234".utf8)
        bytes[place] = byte
        let isDigit = byte >= 48 && byte <= 57
        unsafe bytes.withUnsafeBytes { raw in
          guard let base = raw.baseAddress else { return }
          let value = unsafe Digits.four(base, 0)
          #expect((value >= 0) == isDigit)
          if place < 3 {
            let value = unsafe Digits.three(base, 0)
            #expect((value >= 0) == isDigit)
          }
        }
      }
    }
  }

  @Test(
    "logback timestamps",
    arguments: [
      ("2026-11-23 07:30:48,931", 1_795_419_048_931), ("1970-01-01 00:00:00.000", 0),
      ("2024-02-29 23:59:59,999", 1_709_251_199_999), ("2000-03-01 00:00:00,001", 951_868_800_001),
      ("2023-02-29 00:00:00,000", nil), ("2026-13-01 00:00:00,000", nil),
      ("2026-11-23 24:00:00,000", nil), ("2026-11-23 07:60:00,000", nil),
      ("2026-11-23T07:30:48,931", 1_795_419_048_931), ("2026-11-23_07:30:48,931", nil),
      ("2026-11-23 07:30:48;931", nil),
      ("2026-11-23 07:30:48,93x", nil), ("2026-11-23 07:30:48", nil), ("", nil),
    ] as [(String, Int64?)])
  func dated(text: String, value: Int64?) {
    var reader = TimestampParser()
    #expect(dated(text, &reader) == value)
    #expect(dated(text, &reader) == value, "once more, from memory")
  }

  private func dated(_ text: String, _ reader: inout TimestampParser) -> Int64? {
    let bytes = Array(text.utf8)
    guard bytes.count >= TimestampParser.datedCount else { return nil }
    return unsafe bytes.withUnsafeBytes { raw in
      guard let base = raw.baseAddress else { return nil }
      return unsafe reader.dated(base, at: 0)
    }
  }

  @Test(
    "Tomcat timestamps",
    arguments: [
      ("[23/Nov/2026:07:30:48 +0800]", 1_795_419_048_000, 480),
      ("[01/Jan/1970:00:00:00 +0000]", 0, 0),
      ("[29/Feb/2024:23:59:59 -0330]", 1_709_251_199_000, -210),
      ("[23/Nof/2026:07:30:48 +0800]", nil, nil), ("[31/Jun/2026:07:30:48 +0800]", nil, nil),
      ("[23/Nov/2026:07:30:48 0800 ]", nil, nil), ("[23/Nov/2026:07:30:48 +0860]", nil, nil),
      ("(23/Nov/2026:07:30:48 +0800]", nil, nil), ("[23/Nov/2026:07:30:48 +0800", nil, nil),
    ] as [(String, Int64?, Int16?)])
  func access(text: String, stamp: Int64?, zone: Int16?) {
    let bytes = Array(text.utf8)
    var reader = TimestampParser()
    for _ in 0..<2 {
      let found = reader.access(bytes.span)
      #expect(found?.stamp == stamp)
      #expect(found?.zone == zone)
    }
  }

  @Test("the cache never returns the value of a different timestamp")
  func memory() {
    var reader = TimestampParser()
    var random = SplitMix64Generator(seed: 5)
    for _ in 0..<2000 {
      let ms = Int64.random(in: 1_795_419_048_000...1_795_419_050_000, using: &random)
      let text = RFC3339.text(ms).replacing("T", with: " ").replacing("Z", with: "")
      #expect(dated(text, &reader) == ms, "seed 5")
    }
  }

  @Test("days and dates are inverse over four centuries")
  func civil() {
    var before = CivilCalendar.days(year: 1799, month: 12, day: 31)
    for year in 1800...2200 {
      for month in 1...12 {
        for day in 1...CivilCalendar.daysIn(month: month, year: year) {
          let days = CivilCalendar.days(year: year, month: month, day: day)
          if days != before + 1 { Issue.record("\(year)-\(month)-\(day) is \(days)") }
          before = days
          let date = CivilCalendar.date(days: days)
          if date != (year, month, day) { Issue.record("\(date) is not \(year)-\(month)-\(day)") }
        }
      }
    }
    #expect(CivilCalendar.days(year: 1970, month: 1, day: 1) == 0)
  }

  @Test(
    "instants are formatted as RFC 3339",
    arguments: [
      (1_795_419_048_931, "2026-11-23T07:30:48.931Z"), (0, "1970-01-01T00:00:00.000Z"),
      (-1, "1969-12-31T23:59:59.999Z"), (253_402_300_800_000, "+10000-01-01T00:00:00.000Z"),
    ] as [(Int64, String)])
  func text(ms: Int64, expected: String) {
    #expect(RFC3339.text(ms) == expected)
  }

  @Test("extreme instants can be formatted")
  func ends() {
    #expect(RFC3339.text(Instant.distantFuture.milliseconds).hasPrefix("+"))
    #expect(RFC3339.text(Instant.distantPast.milliseconds).hasPrefix("-"))
  }

  @Test("zone offsets", arguments: [(480, "+08:00"), (0, "+00:00"), (-210, "-03:30")])
  func offset(minutes: Int, expected: String) {
    #expect(RFC3339.offset(minutes: minutes) == expected)
  }

  @Test(
    "percent-decoding",
    arguments: [
      ("DEFAULT_GROUP%40%40orders", "DEFAULT_GROUP@@orders"), ("a+b%2Bc", "a b+c"), ("", ""),
      ("100%", "100%"), ("%4", "%4"), ("%zz%41", "%zzA"), ("%e4%b8%ad", "中"), ("%2541", "%41"),
    ])
  func percent(text: String, expected: String) {
    var out: [UInt8] = [1, 2, 3]
    let bytes = Array(text.utf8)
    PercentDecoding.decode(bytes.span, into: &out)
    #expect(String(decoding: out, as: UTF8.self) == expected)
    #expect(PercentDecoding.isEncoded(bytes.span) == text.contains { $0 == "%" || $0 == "+" })
  }
}
