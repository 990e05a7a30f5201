import Input
import Testing

@testable import nacoscope

@Suite("Time zone arguments")
struct ZoneTests {
  /// 2026-07-01T00:00:00Z and 2026-01-01T00:00:00Z.
  static let summer: Int64 = 1_782_864_000
  static let winter: Int64 = 1_767_225_600

  @Test(
    arguments: [
      ("Z", 0), ("UTC", 0), ("+08:00", 480), ("+0800", 480), ("+8", 480), ("-03:30", -210),
      ("UTC+8", 480), ("GMT-03:30", -210), ("UTC8", nil), ("CST", nil), ("+5:45", 345),
      ("-11", -660), ("+19:00", nil), ("+08:60", nil), ("08:00", nil), ("+", nil),
      ("+123", nil), ("", nil), ("../etc/passwd", nil), ("/etc/localtime", nil), ("No/Where", nil),
      ("Asia/Shanghai", 480), ("Asia/Kathmandu", 345), ("Europe/Berlin", 120),
      ("America/New_York", -240), ("zone.tab", nil),
    ] as [(String, Int16?)]) func words(_ word: String, _ expected: Int16?)
  {
    #expect(ZoneArgument.minutes(word, at: ZoneTests.summer) == expected)
  }

  @Test("the offset depends on the date") func seasons() {
    #expect(ZoneArgument.minutes("Europe/Berlin", at: ZoneTests.winter) == 60)
    #expect(ZoneArgument.minutes("Asia/Shanghai", at: -2_500_000_000) == 485)
    // Shanghai had summer time in 1990.
    #expect(ZoneArgument.minutes("Asia/Shanghai", at: 646_000_000) == 540)
  }

  @Test("zones with a stable rule work without system zone data") func bare()
    throws
  {
    let nowhere = "/nonexistent"
    for name in ["Asia/Shanghai", "Europe/Berlin", "America/New_York", "Australia/Sydney", "UTC"] {
      let zone = try #require(ZoneArgument.zone(name))
      let ruled = try #require(ZoneArgument.zone(name, in: nowhere))
      // 2018 to 2036.
      for day in 17_532..<24_107 {
        let time = Int64(day) * 86_400
        if zone.offset(at: time) != ruled.offset(at: time) { Issue.record("\(name), day \(day)") }
      }
    }
    // Brazil had summer time until 2019.
    #expect(ZoneArgument.zone("America/Sao_Paulo", in: nowhere) == nil)
    #expect(ZoneArgument.missingDataMessage(of: "America/Sao_Paulo", in: nowhere) != nil)
    #expect(
      ZoneArgument.missingDataMessage(of: "America/Sao_Paulo", in: ZoneArgument.directory) == nil)
    #expect(ZoneArgument.names(in: nowhere).contains("Asia/Shanghai"))
  }

  @Test("truncated or corrupt zone files are rejected without a crash") func cuts() throws {
    let whole = try #require(SmallFile.bytes(of: Path(ZoneArgument.directory + "/Europe/Berlin")))
    for count in 0..<whole.count {
      #expect(ZoneFile(Array(whole[..<count])) == nil)
    }
    var hostile = whole
    for index in 20..<44 { hostile[index] = 0xFF }
    #expect(ZoneFile(hostile) == nil)
  }

  @Test(
    "The footer rule applies after the last listed transition",
    arguments: [
      // Slim data, as zic writes them: no change is listed at all.
      ("CET-1CEST,M3.5.0,M10.5.0/3", 60, 120), ("EST5EDT,M3.2.0,M11.1.0", -300, -240),
      ("<-02>2<-01>,M3.5.0/-1,M10.5.0/0", -120, -60), ("AEST-10AEDT,M10.1.0,M4.1.0/3", 660, 600),
      ("IST-1GMT0,M10.5.0,M3.5.0/1", 0, 60), ("STD0DST,J60,J300", 0, 60), ("CST-8", 480, 480),
      ("STD0DST,59,299/4:30", 0, 60), ("", 0, 0),
    ] as [(String, Int32, Int32)]) func rules(_ rule: String, _ winter: Int32, _ summer: Int32)
    throws
  {
    let zone = try #require(ZoneFile(ZoneTests.slim(rule)))
    #expect(zone.offset(at: ZoneTests.winter) == winter * 60)
    #expect(zone.offset(at: ZoneTests.summer) == summer * 60)
  }

  @Test("Summer time begins and ends in the second that the rule names") func moments() throws {
    let berlin = try #require(ZoneFile(ZoneTests.slim("CET-1CEST,M3.5.0,M10.5.0/3")))
    // 29 March and 25 October 2026, 01:00 UTC.
    for change: Int64 in [1_774_746_000, 1_792_890_000] {
      #expect(berlin.offset(at: change - 1) != berlin.offset(at: change))
    }
    let listed = try #require(ZoneArgument.zone("Europe/Berlin"))
    for day in 0..<3_650 {
      let time = ZoneTests.winter + Int64(day) * 86_400
      #expect(listed.offset(at: time) == berlin.offset(at: time))
    }
  }

  @Test(
    "A zone file with an invalid rule is rejected",
    arguments: ["X", "CET", "CET-1CEST", "A1", "CET-1CEST,M13.1.0,M1.1.0"])
  func unread(_ rule: String) {
    #expect(ZoneFile(ZoneTests.slim(rule)) == nil)
  }

  /// Builds a TZif file with one local time type, no transitions and the given footer rule.
  private static func slim(_ rule: String) -> [UInt8] {
    func header(_ types: UInt8) -> [UInt8] {
      var header = Array("TZif2".utf8) + [UInt8](repeating: 0, count: 39)
      header[39] = types
      header[43] = types
      return header
    }
    let offset: [UInt8] = rule == "CST-8" ? [0, 0, 0x70, 0x80] : [0, 0, 0, 0]
    return header(0) + header(1) + offset + [0, 0, 0] + Array("\n\(rule)\n".utf8)
  }

  @Test("suggested zone names come from the system") func names() {
    let names = ZoneArgument.names()
    #expect(names.contains("Asia/Shanghai") && names.contains("Europe/Berlin"))
  }
}
