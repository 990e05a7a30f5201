import Testing

@testable import Outputs
@testable import Samples

@Suite("Formatting of times, zones and durations")
struct TimeFormatterTests {
  @Test(
    "times are formatted as RFC 3339",
    arguments: [
      (0, "1970-01-01T00:00:00.000Z"), (-1, "1969-12-31T23:59:59.999Z"),
      (951_782_400_000, "2000-02-29T00:00:00.000Z"),
      (1_795_385_379_767, "2026-11-22T22:09:39.767Z"),
      (4_107_542_400_000, "2100-03-01T00:00:00.000Z"),
      (-62_135_596_799_999, "0001-01-01T00:00:00.001Z"),
      (253_402_300_799_999, "9999-12-31T23:59:59.999Z"),
    ] as [(Int64, String)])
  func moments(_ at: Int64, _ expected: String) { #expect(TimeFormatter.rfc3339(at) == expected) }

  @Test("a time outside the RFC 3339 range gives nil, not a wrong year")
  func outside() {
    #expect(
      TimeFormatter.rfc3339(Int64.max / 4) == nil && TimeFormatter.rfc3339(Int64.min / 4) == nil)
    #expect(TimeFormatter.dateAndTime(Int64.max / 4) == "–")
  }

  @Test("zones")
  func zones() {
    func minutes(_ offset: String) -> Int? {
      Facts.Zone(offset: offset, basis: .option, from: nil).minutes
    }
    #expect(minutes("+08:00") == 480 && minutes("-0330") == -210 && minutes("Z") == 0)
    #expect(minutes("Asia/Shanghai") == nil && minutes("") == nil)
    #expect(
      TimeFormatter.dateAndTime(1_795_385_379_767, offsetMinutes: 480) == "2026-11-23 06:09:39.767")
    var facts = Facts()
    #expect(!NodeClock(facts).isSameDay(1_795_385_379_767, 1_795_385_379_767 + 7_200_000))
    facts.nodes = [SampleReports.node(1)]
    #expect(NodeClock(facts).isSameDay(1_795_385_379_767, 1_795_385_379_767 + 7_200_000))
  }

  @Test(
    "durations",
    arguments: [
      (0, "0 ms"), (999, "999 ms"), (1_000, "1.00 s"), (1_425, "1.43 s"), (9_999, "10 s"),
      (12_345, "12 s"), (83_500, "84 s"),
      (119_999, "120 s"), (120_000, "2 min 00 s"), (7_200_000, "2 h 00 min"), (-500, "−500 ms"),
    ] as [(Int64, String)])
  func durations(_ milliseconds: Int64, _ expected: String) {
    #expect(RoundedDuration(milliseconds).message.en == expected)
  }

  @Test("signed seconds")
  func seconds() {
    #expect(
      RoundedDuration.signedSeconds(620) == "+0.6" && RoundedDuration.signedSeconds(-149) == "−0.1")
    #expect(
      RoundedDuration.signedSeconds(-49) == "+0.0" && RoundedDuration.signedSeconds(-50) == "−0.1")
    #expect(
      RoundedDuration.signedSeconds(950) == "+1.0" && RoundedDuration.signedSeconds(0) == "+0.0")
  }
}
