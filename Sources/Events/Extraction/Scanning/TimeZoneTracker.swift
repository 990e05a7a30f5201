import Primitives

/// Tracks the evidence for a node's time zone in one source, and detects when the zone is first known or changes.
struct TimeZoneTracker {
  /// The current time zone in minutes east of UTC, or nil before any evidence.
  private(set) var minutes: Int16?
  /// A time zone suggested once by weak evidence, awaiting confirmation.
  private var suspected: Int16?
  /// The latest epoch time seen, in ms; the present is no earlier, whatever the zone.
  private var newestEpoch: Int64 = 0

  /// The maximum deviation in ms of an inferred UTC offset from a multiple of 15 minutes.
  static let tolerance: Int64 = 2_000
  private static let quarter: Int64 = 15 * 60_000
  /// The largest valid UTC offset in minutes (zones range from UTC−12 to UTC+14).
  private static let maxOffsetMinutes: Int64 = 14 * 60
  /// How far the id of a new connection may be behind `newestEpoch`, in ms, because the nodes' clocks differ.
  private static let maxSkewMs: Int64 = 60_000

  /// Records a time zone and returns whether it differs from the previous one.
  @inline(__always)
  mutating func update(_ zone: Int16) -> Bool {
    guard zone != minutes else { return false }
    minutes = zone
    return true
  }

  /// Infers the time zone from a local timestamp and an epoch time of the same clock; returns whether the zone is new.
  ///
  /// Weak evidence, where the epoch may predate the record, counts only when the next observation agrees. A node that
  /// starts logs the old connections of its peers, and an age of 15 minutes looks like a zone 15 minutes further east.
  /// So an epoch that is known to be old is no evidence, and weak evidence moves a known zone east only by the
  /// hour of daylight saving time.
  mutating func infer(stamp: Int64, epoch: Int64, isWeak: Bool) -> Bool {
    let differenceMs = stamp - epoch
    guard abs(differenceMs) < (Self.maxOffsetMinutes + 15) * 60_000 else { return false }
    if isWeak, epoch < newestEpoch - Self.maxSkewMs { return false }
    newestEpoch = max(newestEpoch, epoch)
    let quarters = (Double(differenceMs) / Double(Self.quarter)).rounded()
    let whole = Int64(quarters) * Self.quarter
    guard abs(differenceMs - whole) <= Self.tolerance, abs(whole / 60_000) <= Self.maxOffsetMinutes
    else {
      return false
    }
    let zone = Int16(whole / 60_000)
    if isWeak, let minutes, zone > minutes, zone != minutes + 60 { return false }
    if isWeak, zone != suspected {
      suspected = zone
      return false
    }
    return update(zone)
  }
}

/// Guesses a node's time zone by comparing each record's timestamp with the latest epoch time found in its message.
///
///     2020-10-01 21:38:31,332 INFO … "lastBeat":1601559510675,…     a heartbeat of 0.7 s ago, if the node writes +08:00
///
/// The meaning of such numbers is unknown, so the guess is used only without better evidence, and the most frequent
/// zone wins.
struct TimeZoneGuesser {
  /// The number of records still to examine; the first few are enough for most logs.
  private var left = 200
  private var votes: [Int16: Int] = [:]
  private var reportedZone: Int16?

  /// The maximum age in ms of an epoch time relative to its record; clients send heartbeats every 5 s.
  private static let longestLag: Int64 = 15_000
  private static let tolerance: Int64 = 1_000
  private static let quarter: Int64 = 15 * 60_000
  private static let digits = 13

  var isOver: Bool { left == 0 }

  /// Examines a record and returns the most likely time zone, in minutes east of UTC, if that has changed.
  /// - Complexity: O(length of the record)
  mutating func zone(of record: Record, in buffer: Span<UInt8>) -> Int16? {
    left -= 1
    var newest: Int64 = 0
    var at = Int(record.message.start)
    let end = Int(record.message.end)
    // Any run of 13 digits covers one of every 13 positions, so the search can skip ahead.
    while at + TimeZoneGuesser.digits <= end {
      var start = at + TimeZoneGuesser.digits
      while start > at, 48...57 ~= buffer[start - 1] { start -= 1 }
      guard start == at else {
        at = start
        continue
      }
      var stop = at + TimeZoneGuesser.digits
      while stop < end, 48...57 ~= buffer[stop] { stop += 1 }
      // A number before `_` is the creation time in a client id, which patterns handle more reliably.
      if stop == at + TimeZoneGuesser.digits, stop == end || buffer[stop] != 0x5F {
        newest = max(newest, (at..<stop).reduce(0) { $0 * 10 + Int64(buffer[$1]) - 48 })
      }
      at = stop + 1
    }
    let differenceMs = record.timestamp - newest + TimeZoneGuesser.tolerance
    guard newest > 0, differenceMs >= -48 * TimeZoneGuesser.quarter,
      differenceMs < 57 * TimeZoneGuesser.quarter
    else {
      return nil
    }
    let quarters = (differenceMs + 100 * TimeZoneGuesser.quarter) / TimeZoneGuesser.quarter - 100
    guard differenceMs - quarters * TimeZoneGuesser.quarter <= TimeZoneGuesser.longestLag else {
      return nil
    }
    let zone = Int16(quarters * 15)
    votes[zone, default: 0] += 1
    guard zone != reportedZone, votes[zone, default: 0] > reportedZone.flatMap({ votes[$0] }) ?? 0
    else {
      return nil
    }
    reportedZone = zone
    return zone
  }
}
