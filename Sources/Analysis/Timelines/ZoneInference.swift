/// One node's zone over time: what its sources say of it, and what was made of that.
struct ZoneInference: Sendable {
  /// The zones in force, in order; empty while the first is not known.
  private(set) var intervals: [ZoneInterval] = []
  /// Earliest printed stamp of any of its sources; nil before the first record.
  private(set) var firstRaw: Int64?

  /// What numbers in its lines or the stamps of a collector make likely; counts where nothing better tells.
  var likely: Int16?

  private let option: Int16?
  private var fromAccess: Int16?
  private var fromEpoch: (minutes: Int16, raw: Int64)?

  init(option: Int16?) {
    self.option = option
    if let option {
      intervals = [ZoneInterval(minutes: option, basis: .option, from: nil)]
    }
  }

  var current: ZoneInterval? { intervals.last }
  /// Whether `--zone` says it, so that no evidence counts.
  var isFixed: Bool { option != nil }
  /// UTC of its first record; nil while zone or record is missing.
  var firstUTC: Int64? {
    guard let firstRaw, let first = intervals.first else { return nil }
    return firstRaw - Int64(first.minutes) * 60_000
  }

  mutating func begins(at raw: Int64) {
    firstRaw = min(firstRaw ?? raw, raw)
  }

  /// Evidence of a source, in the order of reading; counts until the first zone is decided.
  mutating func hint(minutes: Int16, isAccess: Bool, raw: Int64) {
    if isAccess {
      if fromAccess == nil { fromAccess = minutes }
    } else if fromEpoch.map({ raw < $0.raw }) ?? true {
      fromEpoch = (minutes, raw)
    }
  }

  /// Decides by evidence, if that can be done yet.
  ///
  /// `canWait`: a source could still bring better evidence.
  mutating func decide(canWait: Bool) -> Int16? {
    guard intervals.isEmpty else { return nil }
    if let minutes = fromAccess {
      intervals = [ZoneInterval(minutes: minutes, basis: .accessLog, from: nil)]
    } else if let epoch = fromEpoch, !canWait {
      intervals = [ZoneInterval(minutes: epoch.minutes, basis: .clientID, from: nil)]
    }
    return intervals.last?.minutes
  }

  /// Decides without evidence: by the first moments of the other nodes, which began at about the same time when the logs
  /// were cut at one time; else the zone that all others share; else the machine's.
  ///
  /// Applications are started whenever somebody likes: their first moments fit only by chance.
  mutating func guess(
    others: [(zone: Int16, firstUTC: Int64)], machine: Int16, isApplication: Bool = false
  ) -> Int16 {
    var basis = ZoneBasis.assumed
    var minutes = machine
    let zones = Set(others.map(\.zone))
    if zones.count == 1, let only = zones.first { minutes = only }
    if !isApplication, let firstRaw,
      let fitting = ZoneInference.fit(firstRaw, others, preferred: minutes)
    {
      minutes = fitting
      basis = .agreement
    } else if let likely {
      minutes = likely
      basis = .clientID
    }
    intervals = [ZoneInterval(minutes: minutes, basis: basis, from: nil)]
    return minutes
  }

  /// The multiple of 15 min by which a printed first stamp is ahead of every other node's first UTC, up to a minute.
  private static func fit(
    _ raw: Int64, _ others: [(zone: Int16, firstUTC: Int64)], preferred: Int16
  ) -> Int16? {
    let quarter: Int64 = 15 * 60_000
    var found: Int64?
    for other in others {
      let ahead = raw - other.firstUTC
      // The zone already likely needs less: the nodes only have to have begun within five minutes.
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

  /// Another zone from `from` on.
  ///
  /// Nothing before it is touched.
  mutating func change(minutes: Int16, basis: ZoneBasis, from: Int64) {
    intervals.append(ZoneInterval(minutes: minutes, basis: basis, from: Instant(from)))
  }
}

/// Another offset of a zone, as summer time brings it.
package struct ZoneChange: Sendable, Hashable {
  /// The first stamp that is certainly of the new offset: ms since the epoch as if what a log writes were UTC.
  package var raw: Int64
  /// Minutes east of UTC from then on.
  package var minutes: Int16

  package init(raw: Int64, minutes: Int16) {
    self.raw = raw
    self.minutes = minutes
  }
}

/// How a node's zone became known.
///
/// In the order of worth.
package enum ZoneBasis: String, Sendable {
  /// `--zone`.
  case option
  /// The zone in the stamps of its access log.
  case accessLog = "access-log"
  /// An epoch inside a record, compared with the record's stamp.
  case clientID = "client-id"
  /// Its stamps fit the other nodes' time only in this zone.
  case agreement
  /// Nothing tells: the zone the other nodes share, else the machine's.
  case assumed
}

/// The zone of a node from a moment on.
package struct ZoneInterval: Sendable, Equatable {
  /// Minutes east of UTC.
  package var minutes: Int16
  package var basis: ZoneBasis
  /// From when on, UTC by the node's clock; nil is from its first record.
  package var from: Instant?

  package init(minutes: Int16, basis: ZoneBasis, from: Instant?) {
    self.minutes = minutes
    self.basis = basis
    self.from = from
  }
}
