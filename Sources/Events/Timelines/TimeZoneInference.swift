package import Primitives

/// Infers one node's time zone over time from the evidence in its logs.
struct TimeZoneInference: Sendable {
  /// The node's successive time zones; empty while the first is not known.
  private(set) var intervals: [TimeZonePeriod] = []
  /// The earliest local timestamp of the node's sources; nil before the first record.
  private(set) var firstRaw: Int64?

  /// A fallback time zone in minutes, suggested by numbers in the log lines or by a collector's timestamps.
  var likely: Int16?
  /// The time zone in which the newest record was written when its file was last modified; only live runs set it.
  var fromFileTime: Int16?
  /// The time zone in older logs that are not read again; it replaces every guess.
  var former: TimeZonePeriod?

  private let option: Int16?
  private var fromAccess: Int16?
  private var fromEpoch: (minutes: Int16, raw: Int64)?

  init(option: Int16?) {
    self.option = option
    if let option {
      intervals = [TimeZonePeriod(minutes: option, basis: .option, from: nil)]
    }
  }

  var current: TimeZonePeriod? { intervals.last }
  /// Whether the time zone was given with `--zone`, which overrides all evidence.
  var isFixed: Bool { option != nil }
  /// The UTC time of the node's first record; nil until both the time zone and a record are known.
  var firstUTC: Int64? {
    guard let firstRaw, let first = intervals.first else { return nil }
    return firstRaw - Int64(first.minutes) * 60_000
  }

  mutating func begins(at raw: Int64) {
    firstRaw = min(firstRaw ?? raw, raw)
  }

  /// Records evidence for the node's initial time zone; it has no effect once that zone is decided.
  mutating func hint(minutes: Int16, isAccess: Bool, raw: Int64) {
    if isAccess {
      if fromAccess == nil { fromAccess = minutes }
    } else if fromEpoch.map({ raw < $0.raw }) ?? true {
      fromEpoch = (minutes, raw)
    }
  }

  /// Decides the initial time zone from the evidence so far, or returns nil if it cannot yet.
  ///
  /// `canWait` means that a source may still provide better evidence.
  mutating func decide(canWait: Bool) -> Int16? {
    guard intervals.isEmpty else { return nil }
    if let minutes = fromAccess {
      intervals = [TimeZonePeriod(minutes: minutes, basis: .accessLog, from: nil)]
    } else if let epoch = fromEpoch, !canWait {
      intervals = [TimeZonePeriod(minutes: epoch.minutes, basis: .clientID, from: nil)]
    }
    return intervals.last?.minutes
  }

  /// Guesses the time zone of a node that has no direct evidence.
  ///
  /// Logs that were cut together start at about the same time, so it first compares start times with the other nodes.
  /// The fallbacks are `likely`, the zone that all other nodes share, and this machine's zone. Applications start at
  /// arbitrary times, so their start times are not compared. `fromFileTime` corrects all of these except `likely`.
  mutating func guess(
    others: [(zone: Int16, firstUTC: Int64)], machine: Int16, isApplication: Bool = false
  ) -> Int16 {
    if let former {
      intervals = [TimeZonePeriod(minutes: former.minutes, basis: former.basis, from: nil)]
      return former.minutes
    }
    var basis = TimeZoneBasis.assumed
    var minutes = machine
    let zones = Set(others.map(\.zone))
    if zones.count == 1, let only = zones.first { minutes = only }
    if !isApplication, let firstRaw,
      let fitting = TimeZoneInference.fit(firstRaw, others, preferred: minutes)
    {
      minutes = fitting
      basis = .agreement
    } else if let likely {
      minutes = likely
      basis = .clientID
    }
    if let fromFileTime, fromFileTime != minutes, basis != .clientID {
      (minutes, basis) = (fromFileTime, .fileTime)
    }
    intervals = [TimeZonePeriod(minutes: minutes, basis: basis, from: nil)]
    return minutes
  }

  /// Returns the time zone, a multiple of 15 minutes, that aligns a local start time with those of all other nodes
  /// within a minute.
  private static func fit(
    _ raw: Int64, _ others: [(zone: Int16, firstUTC: Int64)], preferred: Int16
  ) -> Int16? {
    let quarter: Int64 = 15 * 60_000
    var found: Int64?
    for other in others {
      let ahead = raw - other.firstUTC
      // For the preferred zone, the start times need only agree within five minutes.
      let isPreferred = abs(ahead - Int64(preferred) * 60_000) <= 5 * 60_000
      let zone =
        isPreferred
        ? Int64(preferred) * 60_000
        : (ahead + (ahead < 0 ? -quarter / 2 : quarter / 2)) / quarter * quarter
      guard abs(ahead - zone) <= (isPreferred ? 5 : 1) * 60_000 else { return nil }
      guard zone >= -12 * 3_600_000, zone <= 14 * 3_600_000 else { return nil }
      if let found, found != zone { return nil }
      found = zone
    }
    return found.map { Int16($0 / 60_000) }
  }

  /// Returns the time zone in which a record with the local timestamp `raw` was written just before `modified` (UTC, ms).
  static func zone(ofRecordAt raw: Int64, inFileModifiedAt modified: Int64) -> Int16? {
    let quarter: Int64 = 15 * 60_000
    // Tomcat buffers its lines for 10 s, and the clocks of a node and its file server differ a little.
    let delaysMs: ClosedRange<Int64> = -5_000...15_000
    let offset = Timeline.floor(raw - modified + delaysMs.upperBound, to: quarter)
    guard delaysMs.contains(modified - (raw - offset)), offset >= -12 * 3_600_000,
      offset <= 14 * 3_600_000
    else { return nil }
    return Int16(offset / 60_000)
  }

  mutating func begin(with zone: TimeZonePeriod) { intervals = [zone] }

  /// Starts a new time zone interval at `from`, leaving earlier intervals unchanged.
  mutating func change(minutes: Int16, basis: TimeZoneBasis, from: Int64) {
    intervals.append(TimeZonePeriod(minutes: minutes, basis: basis, from: Instant(from)))
  }
}

/// The evidence from which a node's time zone was determined, from most to least reliable.
package enum TimeZoneBasis: String, Sendable {
  /// The `--zone` option.
  case option
  /// The offset in the timestamps of the node's access log.
  case accessLog = "access-log"
  /// An epoch time inside a record, compared with the record's timestamp.
  case clientID = "client-id"
  /// The modification time of a followed log, compared with its newest timestamp.
  case fileTime = "file-time"
  /// The only time zone in which the node's timestamps align with those of the other nodes.
  case agreement
  /// No evidence: the time zone that the other nodes share, or else this machine's.
  case assumed
  /// There are no logs, so the zone of this machine is used.
  case machine
}

/// A period during which a node logs in one time zone, with the evidence for that time zone.
package struct TimeZonePeriod: Sendable, Equatable {
  /// Minutes east of UTC.
  package var minutes: Int16
  package var basis: TimeZoneBasis
  /// The start of the interval in UTC on the node's clock; nil means from the first record.
  package var from: Instant?

  package init(minutes: Int16, basis: TimeZoneBasis, from: Instant?) {
    self.minutes = minutes
    self.basis = basis
    self.from = from
  }
}
