import Cluster
import Events
import Primitives

/// Counts repeated departures of instances to detect flapping.
///
/// The instances of one service share a finding.
struct FlappingTracker: Sendable {
  /// A number that identifies what left: the instance or, for a gRPC client, its service and IP address.
  private static func key(_ leaving: RecentEvents.InstanceDeparture) -> UInt64 {
    guard leaving.instance.isNone else { return UInt64(leaving.instance.rawValue) }
    return 1 << 63 | UInt64(leaving.service.rawValue) << 32 | UInt64(leaving.host.rawValue)
  }
  /// Consecutive departures of one instance with short gaps between them.
  ///
  /// Nearly all series have a single departure.
  private struct DepartureSeries: BitwiseCopyable, Sendable {
    let key: UInt64
    /// The first departure.
    ///
    /// Only its node's lines are counted, since other nodes log the same departures.
    var first: Citation
    var last: Instant
    var count: Int32 = 1
    /// Index in `flappings` once the series reaches the threshold; -1 before.
    var flappingIndex: Int32 = -1
  }
  private struct FlappingEpisode: Sendable {
    let service: ServiceID
    /// The first flapping instance, or `.none` if only its client is known.
    let instance: InstanceID
    /// The first departure of the first instance, from which the finding's id is derived.
    var opener: Citation
    var began: Instant
    var latest: Citation
    var count: Int64
    var instances: Int64 = 1
    /// Addresses of the first few flapping instances, and the evidence for those after the first.
    var names: [String]
    var others: [Citation] = []
    /// True if a node removed the first instance although its heartbeats arrived.
    var wasBeating: Bool
  }
  private var series: ContiguousArray<DepartureSeries> = []
  /// One-based indices into `series`, by departure key.
  private var seriesIndices = IDHashTable()
  /// The flapping episodes of all services, in order of detection.
  private var flappings: [FlappingEpisode] = []
  /// Index in `flappings` of each service's latest episode.
  private var latest: [ServiceID: Int] = [:]
  /// Number of tracked departure series at which expired ones are dropped.
  ///
  /// It is then set to twice the remaining count, so that pruning stays rare.
  private var pruneThreshold = 65_536

  /// Maximum number of instances named per service.
  private static let named = 3

  /// Prefetches the entries for the departures after `number`, since the tables are too large for the CPU cache.
  mutating func prefetch(after number: Int, before end: Int, _ cluster: ClusterState) {
    if number + 16 < end {
      seriesIndices.prefetch(FlappingTracker.key(cluster.recent.departures[number + 16]))
    }
    guard number + 8 < end else { return }
    let place = Int(seriesIndices.find(FlappingTracker.key(cluster.recent.departures[number + 8])))
    unsafe series.withUnsafeBufferPointer { unsafe Prefetch.read(place - 1, of: $0) }
  }

  mutating func record(
    _ leaving: RecentEvents.InstanceDeparture, minCount least: Int64, within apart: Int64,
    _ cluster: ClusterState
  ) {
    let key = FlappingTracker.key(leaving)
    let index = Int(seriesIndices.find(key)) - 1
    guard index >= 0, leaving.at - series[index].last <= apart else {
      let one = DepartureSeries(key: key, first: leaving.citation, last: leaving.at)
      if index >= 0 { series[index] = one } else { add(one, within: apart) }
      return
    }
    guard series[index].first.node == leaving.node else { return }
    series[index].last = leaving.at
    series[index].count += 1
    let place = Int(series[index].flappingIndex)
    if place >= 0 {
      flappings[place].count += 1
      flappings[place].latest = leaving.citation
    } else if series[index].count >= least {
      guard !leaving.instance.isNone || !cluster.clients.mayBeProxy(leaving.host) else {
        series[index].count = 0
        return
      }
      series[index].flappingIndex = Int32(join(leaving, series[index], within: apart, cluster))
    }
  }

  private mutating func add(_ one: DepartureSeries, within apart: Int64) {
    series.append(one)
    seriesIndices.set(one.key, UInt32(series.count))
    if series.count > pruneThreshold { dropSeries(before: one.last - apart) }
  }

  private mutating func dropSeries(before limit: Instant) {
    series.removeAll { $0.last < limit }
    pruneThreshold = max(65_536, 2 * series.count)
    seriesIndices = IDHashTable()
    for (index, kept) in series.enumerated() { seriesIndices.set(kept.key, UInt32(index + 1)) }
  }

  /// Adds a flapping instance to its service's episode and returns the index in `flappings`.
  private mutating func join(
    _ leaving: RecentEvents.InstanceDeparture, _ one: DepartureSeries, within apart: Int64,
    _ cluster: ClusterState
  ) -> Int {
    let citation = leaving.citation
    func name() -> String {
      let names = cluster.names
      return leaving.instance.isNone
        ? names.text(leaving.host) : names.text(names.address(leaving.instance))
    }
    guard let place = latest[leaving.service], citation.at - flappings[place].latest.at <= apart
    else {
      latest[leaving.service] = flappings.count
      flappings.append(
        FlappingEpisode(
          service: leaving.service, instance: leaving.instance, opener: one.first,
          began: one.first.at, latest: citation, count: Int64(one.count),
          names: [name()], wasBeating: Self.wasBeating(leaving, cluster)))
      return flappings.count - 1
    }
    flappings[place].began = min(flappings[place].began, one.first.at)
    flappings[place].latest = citation
    flappings[place].count += Int64(one.count)
    flappings[place].instances += 1
    if flappings[place].names.count < FlappingTracker.named {
      flappings[place].names.append(name())
      flappings[place].others += [one.first, citation]
    }
    return place
  }

  private static func wasBeating(
    _ leaving: RecentEvents.InstanceDeparture, _ cluster: ClusterState
  ) -> Bool {
    // A heartbeat in the second of the removal may have come after it.
    let end = leaving.at - NacosTiming.accessLogResolution
    guard leaving.isV1, let beat = cluster.heartbeats.lastBeat(of: leaving.instance, until: end)
    else { return false }
    return leaving.at - beat < NacosTiming.beatTimeout
  }

  mutating func forget(_ retention: Retention) {
    let places = flappings.removeAndRenumber { retention.drops(from: $0.opener, to: $0.latest) }
    latest = latest.compactMapValues { places[$0] }
    for index in series.indices {
      series[index].flappingIndex = Int32(places[Int(series[index].flappingIndex)] ?? -1)
    }
    dropSeries(before: retention.limit)
  }

  func findings(apart: Int64, at now: Instant) -> [Finding] {
    flappings.map { flapping in
      let last = flapping.latest.at
      var finding = Finding(
        rule: .serviceFlapping, severity: .warning, verdict: .proved, began: flapping.began,
        ended: last, healed: now - last > apart ? true : nil,
        subject: Finding.Subject(service: flapping.service), affected: [flapping.opener.node],
        measured: [.count: flapping.count, .lastedMs: last - flapping.began],
        evidence: [flapping.opener, flapping.latest] + flapping.others, opener: flapping.opener,
        key: flapping.names[0], detail: flapping.names.joined(separator: ", "))
      if flapping.instances > 1 {
        finding.measured[.instances] = flapping.instances
        finding.variant = .several
      } else {
        finding.subject.instance = flapping.instance
        finding.variant = flapping.instance.isNone ? .client : .main
      }
      if flapping.wasBeating { finding.variant = .beating }
      return finding
    }
  }
}
