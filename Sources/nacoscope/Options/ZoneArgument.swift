import Arguments
import Console
import Input
import Primitives

/// Parses time zone arguments: `+08:00`, `+0800`, `+8`, `UTC`, `Z`, or a name such as `Asia/Shanghai`.
enum ZoneArgument {
  /// Where Debian keeps the time zone data; `TZDIR` overrides it, as in tzset(3).
  static let directory = "/usr/share/zoneinfo"

  /// Minutes east of UTC at a time in seconds since the epoch; nil if there is no such time zone.
  static func minutes(
    _ word: String, at time: Int64, in directory: String = ZoneArgument.directory
  ) -> Int16? {
    if ["Z", "UTC", "GMT"].contains(word) { return 0 }
    // `GMT+8` is east of UTC, as in Java, although `Etc/GMT+8` in the zone data is west.
    let isNamed = word.hasPrefix("UTC") || word.hasPrefix("GMT")
    return UTCOffsetArgument.minutes(isNamed ? String(word.dropFirst(3)) : word)
      ?? zone(word, in: directory).map { Int16($0.offset(at: time) / 60) }
  }

  /// The time zone with all its changes since 1970; nil if there is no such zone.
  static func layoutZone(_ word: String, in directory: String) -> LayoutTimeZone? {
    minutes(word, at: 0, in: directory).map {
      LayoutTimeZone(minutes: $0, changes: zone(word, in: directory)?.zoneChanges ?? [])
    }
  }

  /// The time zone data of that name; nil if there is none.
  static func zone(_ word: String, in directory: String = ZoneArgument.directory) -> ZoneFile? {
    let isName = word.utf8.allSatisfy { $0.isLetter || $0.isDigit || "/_-+".utf8.contains($0) }
    guard isName, !word.isEmpty, !word.hasPrefix("/") else { return nil }
    // A file without zone data is treated like an unknown name: both return nil.
    let file = Path("\(directory)/\(word)")
    guard let bytes = SmallFile.bytes(of: file) else { return builtInZone(word) }
    return ZoneFile(bytes)
  }

  /// Looks up a built-in time zone, for systems without zone data.
  ///
  /// Only time zones whose rule has not changed since Nacos was released are built in.
  private static func builtInZone(_ word: String) -> ZoneFile? {
    guard let rule = builtInZones.first(where: { $0.name == word })?.rule else { return nil }
    return ZoneRule(rule).map { ZoneFile($0) }
  }

  private static var builtInZones: [(name: String, rule: String)] {
    var rule = ""
    return rules.split(separator: "\n").flatMap { line in
      var words = line.split(separator: " ").map(String.init)
      if line.first != " " { rule = words.removeFirst() }
      return words.map { ($0, rule) }
    }
  }

  /// The error message for a time zone name that fails because the system has no zone data; nil for other causes.
  static func missingDataMessage(of word: String, in directory: String) -> Bilingual? {
    guard word.contains("/"), SmallFile.bytes(of: Path("\(directory)/UTC")) == nil,
      SpellingSuggestion.name(to: word, in: names(in: directory)) == nil
    else { return nil }
    return ZoneWords.noData(directory: directory)
  }

  /// All known time zone names, for "did you mean" suggestions.
  static func names(in directory: String = ZoneArgument.directory) -> [String] {
    guard let bytes = SmallFile.bytes(of: Path("\(directory)/tzdata.zi")) else {
      return builtInZones.map(\.name).sorted()
    }
    var names: [String] = []
    for line in String(decoding: bytes, as: UTF8.self).split(separator: "\n") {
      let words = line.split(separator: " ")
      if words.first == "Z", words.count > 1 { names.append(String(words[1])) }
      if words.first == "L", words.count > 2 { names.append(String(words[2])) }
    }
    return names.sorted()
  }
}

extension ProcessEnvironment {
  /// The directory of the time zone database.
  var zoneDirectory: String { environment("TZDIR") ?? ZoneArgument.directory }
}
