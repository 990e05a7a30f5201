import Analysis
import Primitives

/// Detects `service-empty`, `service-flapping` and `host-gone` from instances leaving their services.
///
/// Every second it reads the new departures, which the cluster state has normalised across Nacos versions.
struct ServiceRules: Detector {
  /// How long a service must be empty to be reported, in ms.
  ///
  /// A restarted single instance is back sooner.
  var empty: Int64 = 30_000
  /// Minimum number of departures of one instance to report as flapping.
  var minCount: Int64 = 5
  /// Longest gap between departures of a flapping instance, in ms.
  ///
  /// Crashed containers are restarted after up to 5 min.
  var maxGapMs: Int64 = 360_000
  /// Instances of one host that leave within this many ms count as leaving together.
  var atOnce: Int64 = 2_000

  /// Maximum number of empty or possibly empty services to track.
  private static let maxCount = 4_096

  private var gaps = EmptyServiceTracker()
  private var departures = FlappingTracker()
  private var hosts = HostLossTracker()
  /// Queue positions of the next unread departure and empty list.
  private var nextLeaving = 0
  private var nextEmptied = 0

  /// Does nothing, because all input comes from the cluster state.
  mutating func observe(_ event: Event, _ clusterState: ClusterState) {}

  mutating func advance(to second: Instant, _ clusterState: ClusterState) {
    readRecentEvents(clusterState)
    hosts.settle(before: second - 2 * atOnce, clusterState)
    gaps.poll(at: second, after: empty, clusterState)
  }

  /// Processes the departures and empty lists recorded since the last call.
  private mutating func readRecentEvents(_ clusterState: ClusterState) {
    let leavings =
      max(nextLeaving, clusterState.recent.departures.first)..<clusterState.recent.departures.end
    for number in leavings {
      departures.prefetch(after: number, before: leavings.upperBound, clusterState)
      let leaving = clusterState.recent.departures[number]
      // A requested removal is not flapping.
      guard !clusterState.operations.explains(leaving) else { continue }
      departures.record(leaving, minCount: max(2, minCount), within: maxGapMs, clusterState)
      if leaving.isV1 { hosts.record(leaving, atOnce: atOnce) }
    }
    let emptied =
      max(nextEmptied, clusterState.recent.emptied.first)..<clusterState.recent.emptied.end
    for number in emptied where gaps.count < ServiceRules.maxCount {
      gaps.suspect(
        clusterState.recent.emptied[number].service, at: clusterState.recent.emptied[number].at)
    }
    nextLeaving = leavings.upperBound
    nextEmptied = emptied.upperBound
  }

  mutating func finish(_ clusterState: ClusterState) {
    readRecentEvents(clusterState)
    hosts.settle(before: .distantFuture, clusterState)
    gaps.poll(at: clusterState.now, after: empty, clusterState)
    gaps.close(at: clusterState.now, clusterState)
    gaps.judgeLast(clusterState)
    gaps.forget(from: clusterState.closing)
    gaps.doubtUnwitnessed(clusterState)
    gaps.markRenamed(clusterState)
  }

  func findings(at now: Instant) -> [Finding] {
    (gaps.findings(at: now) + departures.findings(apart: maxGapMs, at: now) + hosts.done)
      .sorted { ($0.began, $0.rule.rawValue, $0.key) < ($1.began, $1.rule.rawValue, $1.key) }
  }
}

extension ServiceRules {
  /// Tracks the periods in which services have no instance.
  struct EmptyServiceTracker: Sendable {
    private struct EmptyPeriod: Sendable {
      /// The line at which the service first became empty.
      var opener: Citation
      var began: Instant
      /// The line at which the service last became empty.
      var latest: Citation
      var since: Instant
      var ended: Instant?
      /// The value of `ClusterState.changes` at the last check, used to skip unchanged services.
      var seen: Int
      var count: Int64 = 1
      /// The largest number of instances that the service had.
      var peakCount: Int64
      var hidden: Int64
      var variant: RuleVariant
      var detail: String
      var operated: NodeID
      var nodes: [NodeID]
      var text: String
      /// True if a log was read that would show an instance returning.
      var isWitnessed = true
      /// Address of the service's last instance, or `.none` if only its client is known.
      var address: AddressID
      /// True if another service has an instance at that address in the end, which means that the application was
      /// renamed.
      var isRenamed = false
    }
    /// The time at which each service's list became empty, pending confirmation.
    ///
    /// Most get an instance again at once.
    private var suspects: [ServiceID: Instant] = [:]
    private var gaps: [ServiceID: EmptyPeriod] = [:]
    /// Services that a standalone node lost in a restart and that have not registered again yet.
    ///
    /// Nearly all do, and are not reported.
    private var forgotten: [ServiceID: EmptyPeriod] = [:]
    private var nextPoll = Instant.distantPast

    /// Number of tracked services.
    var count: Int { suspects.count + gaps.count + forgotten.count }

    mutating func suspect(_ service: ServiceID, at moment: Instant) {
      if suspects[service] == nil, gaps[service].map({ $0.ended != nil }) ?? true {
        suspects[service] = moment
      }
    }

    /// Evaluates the services that have been empty for `length` ms, and checks which have recovered.
    mutating func poll(at second: Instant, after length: Int64, _ clusterState: ClusterState) {
      for (service, moment) in suspects where second - moment >= length {
        suspects[service] = nil
        judge(service, at: second, after: length, clusterState)
      }
      guard second >= nextPoll else { return }
      nextPoll = second + 5_000
      close(at: second, clusterState)
    }

    /// Ends the empty period of each service that has an instance again.
    mutating func close(at second: Instant, _ clusterState: ClusterState) {
      for (service, gap) in gaps where gap.ended == nil {
        let changes = clusterState.changes(of: service)
        guard changes != gap.seen else { continue }
        gaps[service]?.seen = changes
        if clusterState.isOffered(service) { gaps[service]?.ended = second }
      }
      for (service, gap) in forgotten where clusterState.changes(of: service) != gap.seen {
        forgotten[service]?.seen = clusterState.changes(of: service)
        if clusterState.isOffered(service) { forgotten[service] = nil }
      }
    }

    private mutating func judge(
      _ service: ServiceID, at second: Instant, after length: Int64, _ clusterState: ClusterState
    ) {
      guard let emptied = clusterState.emptied(service, at: second),
        !emptied.last.byRestart || clusterState.isStandalone,
        let citation = emptied.last.evidence.first
      else { return }
      // The service had an instance in the meantime.
      guard second - emptied.last.changedAt >= length else {
        suspects[service] = emptied.last.changedAt
        return
      }
      let asked = clusterState.operations.of(service).last {
        guard let span = $0.span, $0.kind.hides, $0.status < 400 else { return false }
        return span.from <= emptied.last.to && span.to >= emptied.last.from - 20_000
      }
      let names = clusterState.names
      var detail = names.text(names.address(emptied.last.instance))
      if emptied.last.instance.isNone { detail = names.text(emptied.last.client) }
      var variant = emptied.last.byDisconnect ? RuleVariant.disconnected : .main
      if clusterState.recent.hasExpired(service, around: emptied.last.changedAt) {
        variant = .silent
      }
      if let asked {
        variant = emptied.hidden > 0 ? .offline : .asked
        detail = names.text(asked.remote)
      }
      if emptied.last.byRestart { variant = .starting }
      let gap = EmptyPeriod(
        opener: citation, began: emptied.last.changedAt, latest: citation,
        since: emptied.last.changedAt, seen: clusterState.changes(of: service),
        peakCount: Int64(emptied.peakCount),
        hidden: Int64(emptied.hidden),
        variant: variant, detail: detail, operated: asked?.requested?.node ?? .none,
        nodes: Set(emptied.nodes).sorted(), text: names.serviceName(service),
        address: emptied.last.instance.isNone ? .none : names.address(emptied.last.instance))
      forgotten[service] = emptied.last.byRestart ? gap : nil
      if !emptied.last.byRestart { store(gap, of: service) }
    }

    private mutating func store(_ gap: EmptyPeriod, of service: ServiceID) {
      var gap = gap
      if let before = gaps[service] {
        gap.opener = before.opener
        gap.began = before.began
        gap.count = before.count + 1
        gap.peakCount = max(gap.peakCount, before.peakCount)
      }
      gaps[service] = gap
    }

    /// Evaluates the services that became empty just before a standalone node's logs end.
    ///
    /// Clusters are skipped because their nodes may still disagree.
    mutating func judgeLast(_ clusterState: ClusterState) {
      guard clusterState.isStandalone else { return }
      for (service, moment) in suspects where moment <= clusterState.closing {
        judge(service, at: clusterState.now, after: .min, clusterState)
      }
      for (service, gap) in forgotten
      where gaps[service].map({ $0.ended != nil }) ?? true
        && gap.nodes.allSatisfy({
          clusterState.state(of: $0).wouldShowReregistrations(until: clusterState.closing)
        })
      {
        store(gap, of: service)
      }
    }

    /// Drops the services that became empty during the cluster's shutdown.
    mutating func forget(from closing: Instant) {
      gaps = gaps.filter { $0.value.since <= closing }
    }

    /// Marks a service's state as unknown if its nodes restarted and no later naming log was read.
    mutating func doubtUnwitnessed(_ clusterState: ClusterState) {
      for (service, gap) in gaps where gap.ended == nil {
        gaps[service]?.isWitnessed = gap.nodes.map(clusterState.state(of:)).contains {
          $0.processStart < gap.since || $0.isRead(.namingServer) || $0.isRead(.namingEvent)
        }
      }
    }

    /// Marks empty services whose application still runs under another name.
    mutating func markRenamed(_ clusterState: ClusterState) {
      let open = gaps.filter { $1.ended == nil && $1.hidden == 0 && !$1.address.isNone }
      guard clusterState.isStandalone, !open.isEmpty else { return }
      let offered = clusterState.offeredAddresses()
      for (service, gap) in open where clusterState.twin(of: service) == nil {
        gaps[service]?.isRenamed = offered.contains(gap.address)
      }
    }

    func findings(at now: Instant) -> [Finding] {
      gaps.map { service, gap in
        let ended = max(gap.ended ?? (gap.isWitnessed ? now : gap.since), gap.since)
        // A single instance is missing whenever somebody deploys or stops it.
        return Finding(
          rule: .serviceEmpty,
          severity: gap.isRenamed ? .info : gap.peakCount > 1 ? .warning : .notice,
          verdict: .likely,
          began: gap.began, ended: ended, healed: gap.isWitnessed ? gap.ended != nil : nil,
          subject: Finding.Subject(service: service), operated: gap.operated, affected: gap.nodes,
          measured: [
            "count": gap.count, "instances": gap.peakCount, "hidden": gap.hidden,
            "emptyMs": ended - gap.since,
          ], evidence: gap.count > 1 ? [gap.opener, gap.latest] : [gap.opener], opener: gap.opener,
          key: gap.text, detail: gap.detail, variant: gap.count > 1 ? .again : gap.variant,
          lastTime: gap.variant)
      }
    }
  }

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
    mutating func prefetch(after number: Int, before end: Int, _ clusterState: ClusterState) {
      if number + 16 < end {
        seriesIndices.prefetch(FlappingTracker.key(clusterState.recent.departures[number + 16]))
      }
      guard number + 8 < end else { return }
      let place = Int(
        seriesIndices.find(FlappingTracker.key(clusterState.recent.departures[number + 8])))
      unsafe series.withUnsafeBufferPointer { unsafe Prefetch.read(place - 1, of: $0) }
    }

    mutating func record(
      _ leaving: RecentEvents.InstanceDeparture, minCount least: Int64, within apart: Int64,
      _ clusterState: ClusterState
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
        series[index].flappingIndex = Int32(
          join(leaving, series[index], within: apart, clusterState))
      }
    }

    private mutating func add(_ one: DepartureSeries, within apart: Int64) {
      series.append(one)
      seriesIndices.set(one.key, UInt32(series.count))
      guard series.count > pruneThreshold else { return }
      series.removeAll { one.last - $0.last > apart }
      pruneThreshold = max(65_536, 2 * series.count)
      seriesIndices = IDHashTable()
      for (index, kept) in series.enumerated() { seriesIndices.set(kept.key, UInt32(index + 1)) }
    }

    /// Adds a flapping instance to its service's episode and returns the index in `flappings`.
    private mutating func join(
      _ leaving: RecentEvents.InstanceDeparture, _ one: DepartureSeries, within apart: Int64,
      _ clusterState: ClusterState
    ) -> Int {
      let citation = leaving.citation
      func name() -> String {
        let names = clusterState.names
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
            names: [name()]))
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

    func findings(apart: Int64, at now: Instant) -> [Finding] {
      flappings.map { flapping in
        let last = flapping.latest.at
        var finding = Finding(
          rule: .serviceFlapping, severity: .warning, verdict: .proved, began: flapping.began,
          ended: last, healed: now - last > apart ? true : nil,
          subject: Finding.Subject(service: flapping.service), affected: [flapping.opener.node],
          measured: ["count": flapping.count, "lastedMs": last - flapping.began],
          evidence: [flapping.opener, flapping.latest] + flapping.others, opener: flapping.opener,
          key: flapping.names[0], detail: flapping.names.joined(separator: ", "))
        if flapping.instances > 1 {
          finding.measured["instances"] = flapping.instances
          finding.variant = .several
        } else {
          finding.subject.instance = flapping.instance
          finding.variant = flapping.instance.isNone ? .client : .main
        }
        return finding
      }
    }
  }

  /// Detects instances of one host that leave within seconds of each other without a logged reason.
  struct HostLossTracker: Sendable {
    /// Pending departures, grouped by host and node.
    private var groups: [[RecentEvents.InstanceDeparture]] = []
    /// The time at which each host was last reported, to avoid a duplicate from every node.
    private var lastReported: [NameID: Instant] = [:]
    private(set) var done: [Finding] = []

    /// Time in which other nodes log the same departures, in ms.
    private static let duplicateWindowMs: Int64 = 30_000

    mutating func record(_ leaving: RecentEvents.InstanceDeparture, atOnce: Int64) {
      if let place = groups.lastIndex(where: {
        $0[0].host == leaving.host && $0[0].node == leaving.node && leaving.at - $0[0].at <= atOnce
      }) {
        groups[place].append(leaving)
      } else {
        groups.append([leaving])
      }
    }

    /// Evaluates the groups that began before `limit`, for which any explanation has been logged by now.
    mutating func settle(before limit: Instant, _ clusterState: ClusterState) {
      while let group = groups.first, group[0].at < limit {
        judge(groups.removeFirst(), clusterState)
      }
    }

    private mutating func judge(
      _ group: [RecentEvents.InstanceDeparture], _ clusterState: ClusterState
    ) {
      let unexplained = group.filter { leaving in
        !clusterState.operations.explains(leaving)
          && !clusterState.recent.expiries.contains {
            $0.instance == leaving.instance && abs($0.at - leaving.at) <= 15_000
          }
      }
      guard Set(unexplained.map(\.instance)).count > 1, let first = unexplained.first,
        let last = unexplained.last,
        lastReported[first.host].map({ first.at - $0 > HostLossTracker.duplicateWindowMs }) ?? true
      else { return }
      lastReported[first.host] = first.at
      let host = clusterState.names.text(first.host)
      done.append(
        Finding(
          rule: .hostGone, severity: .notice, verdict: .likely, began: first.at, ended: last.at,
          affected: [first.node], measured: ["count": Int64(unexplained.count)],
          evidence: unexplained.prefix(8).map(\.citation), opener: first.citation, key: host,
          detail: host))
    }
  }
}
