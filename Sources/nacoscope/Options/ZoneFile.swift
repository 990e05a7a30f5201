import Primitives

/// A time zone parsed from a TZif file.
///
///     TZif ver 15×0 | counts 6×4 B | v1 data | TZif ver 15×0 | counts | transitions 8 B each | types 1 B each |
///     └── header, 44 B, and 32-bit data: skipped ─┘└── 64-bit data ──┘   local times 6 B each: offset 4, dst 1, name 1 |
///     names | leap seconds | indicators | line end, `ZoneRule`, line end
///
/// Source: RFC 8536, section 3. Many systems list only the transitions that the final rule does not cover.
struct ZoneFile: Sendable {
  /// The time at which each offset begins, in seconds since the epoch, ascending.
  private var begins: [Int64] = []
  /// The offset after each transition, in seconds east of UTC.
  private var offsets: [Int32] = []
  /// The offset before the first transition.
  private var first: Int32
  private static let lastYear = 2099

  /// Parses a TZif file; nil if it is invalid.
  /// - Complexity: O(bytes)
  init?(_ bytes: [UInt8]) {
    guard let narrow = TZifDataBlock(bytes, at: 0, timeSize: 4) else { return nil }
    let isWide = bytes[4] >= UInt8(ascii: "2")
    guard let part = isWide ? TZifDataBlock(bytes, at: narrow.end, timeSize: 8) : narrow,
      part.localTimes > 0
    else { return nil }
    let eastward = (0..<part.localTimes).map {
      Int32(ZoneFile.number(bytes, at: part.local + 6 * $0, size: 4))
    }
    first = eastward[0]
    for i in 0..<part.transitions {
      let type = Int(bytes[part.types + i])
      guard type < eastward.count else { return nil }
      begins.append(ZoneFile.number(bytes, at: part.start + part.timeSize * i, size: part.timeSize))
      offsets.append(eastward[type])
    }
    guard isWide else { return }
    let rest = bytes[part.end...]
    guard rest.first == 0x0A, let end = rest.dropFirst().firstIndex(of: 0x0A) else { return nil }
    if end > part.end + 1 {
      guard let rule = ZoneRule(String(decoding: rest[(part.end + 1)..<end], as: UTF8.self)) else {
        return nil
      }
      extend(by: rule)
    }
  }

  /// A time zone that has followed one rule since 1970.
  init(_ rule: ZoneRule) {
    first = rule.standard
    extend(by: rule)
  }

  /// Appends the transitions that `rule` generates after the last listed one.
  private mutating func extend(by rule: ZoneRule) {
    let last = begins.last ?? 0
    let year = CivilCalendar.date(days: Int(last / 86_400)).year
    guard year <= ZoneFile.lastYear else { return }
    for year in year...ZoneFile.lastYear {
      for change in rule.changes(in: year) where change.at > last {
        begins.append(change.at)
        offsets.append(change.offset)
      }
    }
  }

  /// Seconds east of UTC at a time in seconds since the epoch.
  /// - Complexity: O(transitions)
  func offset(at time: Int64) -> Int32 {
    begins.lastIndex { $0 <= time }.map { offsets[$0] } ?? first
  }

  /// Every offset since 1970, with the local time from which it applies unambiguously, in epoch seconds as if it were
  /// UTC.
  /// - Complexity: O(transitions)
  var changes: [(wall: Int64, offset: Int32)] {
    begins.indices.filter { begins[$0] >= 0 }.map { index in
      let before = index == 0 ? first : offsets[index - 1]
      return (begins[index] + Int64(max(before, offsets[index])), offsets[index])
    }
  }

  /// `changes` in the units of log timestamps.
  var zoneChanges: [UTCOffsetChange] {
    changes.map { UTCOffsetChange(raw: $0.wall * 1_000, minutes: Int16($0.offset / 60)) }
  }

  /// Reads a big-endian signed integer.
  private static func number(_ bytes: [UInt8], at start: Int, size: Int) -> Int64 {
    let value: Int64 = bytes[start..<start + size].reduce(0) { $0 << 8 | Int64($1) }
    return size == 4 ? Int64(Int32(truncatingIfNeeded: value)) : value
  }

  /// The bounds-checked sizes and offsets of the arrays in a 32-bit or 64-bit TZif data block.
  private struct TZifDataBlock {
    let timeSize: Int
    let transitions: Int
    let localTimes: Int
    let start: Int
    let types: Int
    let local: Int
    let end: Int

    init?(_ bytes: [UInt8], at header: Int, timeSize: Int) {
      guard bytes.count >= header + 44, bytes[header...].starts(with: "TZif".utf8) else {
        return nil
      }
      // Indicators (twice), leap seconds, transitions, local times, bytes of names.
      let counts = (0..<6).map {
        Int(ZoneFile.number(bytes, at: header + 20 + 4 * $0, size: 4))
      }
      guard counts.allSatisfy({ 0...1_000_000 ~= $0 }) else { return nil }
      self.timeSize = timeSize
      transitions = counts[3]
      localTimes = counts[4]
      start = header + 44
      types = start + transitions * timeSize
      local = types + transitions
      end = local + localTimes * 6 + counts[5] + counts[2] * (timeSize + 4) + counts[0] + counts[1]
      guard end <= bytes.count else { return nil }
    }
  }
}
