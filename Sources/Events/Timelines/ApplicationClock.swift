/// The evidence for an application's time zone and clock, which all its logs share.
package struct ApplicationClock: Sendable {
  /// The UTC offset that one of its logs writes in timestamps, in minutes.
  package var writtenZone: Int16?
  /// For each server address, the smallest lead of a local timestamp over the server's epoch time in that line, in ms.
  ///
  /// A lead is the sum of the zone, the clock skew and the time until the line was logged.
  private var leads: [String: Int64] = [:]
  package private(set) var sampleCount = 0

  /// The longest usual time from a server's timestamp to the client's line, in ms; a starting JVM is slow.
  private static let maxLatencyMs: Int64 = 2_000
  private static let quarterMs: Int64 = 15 * 60_000
  private static let maxLeadMs = 57 * quarterMs

  package init() {}

  /// Records a line that the application logged at the local time `written` and that quotes a server's current time.
  package mutating func record(written: Int64, epoch: Int64, server: String) {
    let lead = written - epoch
    guard abs(lead) < Self.maxLeadMs else { return }
    leads[server] = min(leads[server] ?? lead, lead)
    sampleCount += 1
  }

  /// The time zone that the evidence shows, or nil if there is none.
  package var zone: TimeZonePeriod? {
    if let writtenZone { return TimeZonePeriod(minutes: writtenZone, basis: .accessLog, from: nil) }
    return leads.values.min().map {
      let nearest = Timeline.floor($0 + Self.quarterMs / 2, to: Self.quarterMs)
      return TimeZonePeriod(minutes: Int16(nearest / 60_000), basis: .clientID, from: nil)
    }
  }

  /// Bounds the clock's offset from the reference clock, given the offset in ms of the server at each address.
  ///
  /// A clock that may be right is not corrected. An offset of a quarter of an hour or more is a matter of time zones.
  func bounds(zoneMinutes: Int16, serverOffset: (String) -> Int64) -> ClockOffsetBounds? {
    let offsets = leads.map { $1 - Int64(zoneMinutes) * 60_000 + serverOffset($0) }
    guard let high = offsets.min(), abs(high) < Self.quarterMs - Self.maxLatencyMs else {
      return nil
    }
    let low = high - Self.maxLatencyMs
    return ClockOffsetBounds(
      low: Int32(low), high: Int32(high), applied: (low...high).contains(0) ? 0 : Int32(high),
      pairs: Int32(clamping: sampleCount))
  }
}
