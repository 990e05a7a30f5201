package import Cluster
package import Events
package import Primitives

/// Detects `failed-calls`: one finding for each consumer, instance and outage.
///
/// The instance of a call often shows only when a list drops it. So calls are stored, and attributed again at
/// intervals until their outage has ended. Calls that get no finding remain logged errors.
package struct FailedCallRules: Detector {
  static let logs: [LogKind] = Coverage.historyLogs
  static let observesApplications = true
  /// The time between reviews while new series begin, in ms.
  private static let shortIntervalMs = OwnDuration.seconds(5)
  /// The time between other reviews, in ms; shorter than `ServiceView.retentionMs`.
  private static let longIntervalMs = OwnDuration.seconds(20)

  /// Each review goes through all series and unhealed findings, so both have lower limits than other tables.
  private var series = BoundedTable<CallSeries.Key, CallSeries>("call-series", maxCount: 100_000)
  private var findingCapacity = TableCapacity("call-outages", maxCount: 100_000)
  private var counters: [CallSeries.Key: CallSeries.RecordCounter] = [:]
  private var histories: [ServiceID: OfferChanges] = [:]
  /// The findings whose calls are still stored.
  private var open: [Finding] = []
  /// The findings whose outage has ended: those that may still heal, and those that have.
  private var closed: [Finding] = []
  private var healed: [Finding] = []
  private var nextReview = Instant.distantFuture

  package mutating func observe(_ event: Event, _ cluster: ClusterState) {
    switch event.kind {
    case .callFailed: recordCall(event)
    case .unhealthy, .healthy:
      guard !event.instance.isNone, !cluster.consumers.consumers(of: event.service).isEmpty
      else { return }
      let change = OfferChanges.Change(
        kind: event.kind == .healthy ? .offered : .lost, node: event.node, instance: event.instance,
        line: Citation(event))
      histories[event.service, default: OfferChanges()]
        .record(change, host: cluster.names.ip(event.instance))
    default: break
    }
  }

  private mutating func recordCall(_ event: Event) {
    let key = CallSeries.Key(
      consumer: event.node, name: event.name, address: event.peer, failure: event.callFailure)
    if series[key] == nil {
      guard findingCapacity.admits(count: closed.count + healed.count),
        series.insert(CallSeries(), forKey: key)
      else { return }
      nextReview = min(nextReview, event.at + Self.shortIntervalMs)
    }
    // Only some records of a call may have the address.
    var target = key
    if !key.name.isNone { target.address = .none }
    let isNewCall = counters[target, default: .init()].isNewCall(event)
    series[key]?.append(event, key: key, isNewCall: isNewCall)
  }

  var isIdle: Bool { nextReview == .distantFuture }

  package mutating func advance(to second: Instant, _ cluster: ClusterState) {
    guard second >= nextReview else { return }
    review(cluster)
    let isDone = series.isEmpty && closed.isEmpty
    nextReview = isDone ? .distantFuture : second + Self.longIntervalMs
  }

  package mutating func finish(_ cluster: ClusterState) { review(cluster) }

  mutating func forEachTable(_ body: (inout TableCapacity) -> Void) {
    body(&series.capacity)
    body(&findingCapacity)
  }

  mutating func forget(_ retention: Retention) {
    closed.removeAll(where: retention.drops)
    healed.removeAll(where: retention.drops)
    for service in Array(histories.keys) { histories[service]?.forget(before: retention.limit) }
  }

  package func findings(at now: Instant) -> [Finding] { (healed + closed + open).inOrder() }

  private mutating func review(_ cluster: ClusterState) {
    let finder = CalledServiceFinder(cluster: cluster)
    var byService: [ServiceID: [CallSeries.Bucket]] = [:]
    for (key, one) in series {
      let service =
        one.service.isNone
        ? finder.service(of: key, client: one.buckets.first?.client ?? .unknown) : one.service
      guard !service.isNone else { continue }
      series[key]?.service = service
      byService[service, default: []] += one.buckets
    }
    open = []
    let byHost = Dictionary(grouping: cluster.applications, by: cluster.consumers.host)
    // Whether the outage of each attributed bucket has ended, by the bucket's first record.
    var hasEnded: [RecordRef: Bool] = [:]
    for (service, buckets) in byService.sorted(by: { $0.key.rawValue < $1.key.rawValue }) {
      histories[service, default: OfferChanges()].update(service, cluster)
      let all = outages(of: service, buckets.inOrder(), cluster)
      let witnesses = FailedCalls.Witnesses(
        nodes: histories[service]?.nodes ?? [], applicationsByHost: byHost)
      for outage in all {
        // Outages at the same time are evidence for each other, so they end together.
        let related = all.lazy.filter { $0.overlaps(outage) }
        let isEnded =
          cluster.latest - outage.calls.last.at > CallRun.longestPauseMs
          || related.allSatisfy { cluster.latest - $0.calls.last.at > $0.calls.maxPauseMs }
        let finding = finding(outage, of: service, among: all, witnesses, cluster)
        if isEnded { closed.append(finding) } else { open.append(finding) }
        for bucket in outage.calls.buckets { hasEnded[bucket.first.ref] = isEnded }
      }
    }
    let oldest = cluster.latest - CallRun.longestPauseMs
    for key in Array(series.keys) {
      series[key]?.buckets.removeAll { hasEnded[$0.first.ref] ?? ($0.last.at < oldest) }
      if series[key]?.buckets.isEmpty == true { series[key] = nil }
    }
    counters = counters.filter { $0.value.last >= oldest }
    for index in closed.indices where closed[index].healed != true {
      closed[index].updateCallStatus(cluster)
    }
    healed += closed.filter { $0.healed == true }
    closed.removeAll { $0.healed == true }
  }

  private func outages(
    of service: ServiceID, _ buckets: [CallSeries.Bucket], _ cluster: ClusterState
  ) -> [Outage] {
    let names = cluster.names
    var instances: [NameID: InstanceID] = [:]
    var named: [InstanceID: [CallAttribution.NamedFailure]] = [:]
    for (address, all) in Dictionary(grouping: buckets, by: \.key.address) where !address.isNone {
      let instance = names.instance(service, names.address(names.text(address)))
      instances[address] = instance
      named[instance] = Dictionary(grouping: all, by: \.isSilent).flatMap { isSilent, alike in
        CallRun.split(alike) { $1 <= $0.nextExpected }
          .map { CallAttribution.NamedFailure(isSilent: isSilent, span: $0.first.at...$0.last.at) }
      }
    }
    return Dictionary(grouping: buckets, by: \.key.consumer).flatMap { consumer, own in
      var listings = Listing.all(
        in: cluster.consumers.list(of: consumer, service), forCallsFrom: own[0].first.at,
        named: Array(instances.values))
      let unlisted = Set(own.compactMap { instances[$0.key.address] })
        .subtracting(listings.map(\.instance))
      listings += unlisted.map { Listing(instance: $0, from: .distantPast) }
      let byHost = Dictionary(grouping: Set(listings.map(\.instance))) { names.ip($0) }
      for index in listings.indices {
        let host = names.ip(listings[index].instance)
        listings[index].removals =
          histories[service]?.removals(
            of: listings[index], host: host, sharesHost: byHost[host]?.count != 1) ?? []
      }
      let hasLists = cluster.consumers.firstList(of: consumer, service) != nil
      return CallAttribution(
        listings: listings, instances: instances, named: named, hasLists: hasLists
      )
      .outages(of: own)
    }
  }

  private func finding(
    _ outage: Outage, of service: ServiceID, among all: [Outage],
    _ witnesses: FailedCalls.Witnesses, _ cluster: ClusterState
  ) -> Finding {
    var calls = FailedCalls(outage, service: service, witnesses, cluster)
    if all.contains(where: {
      $0.calls.first.node != calls.consumer && $0.mayShareOrigin(with: outage)
    }) {
      calls.othersFailed = true
    } else if cluster.consumers.consumers(of: service).contains(where: { $0 != calls.consumer }) {
      calls.othersFailed = false
    }
    let listing = outage.listings.count == 1 ? outage.listings.first : nil
    let later: [Citation?] = [listing?.removals.first?.line, listing?.dropped, outage.calls.last]
    let evidence = ([outage.calls.first] + later.compactMap(\.self)).distinct
    // The key is part of the id, which must not change when the instance becomes known.
    var finding = Finding(
      rule: .failedCalls, severity: .warning, verdict: .proved,
      began: calls.first, ended: calls.last,
      subject: Finding.Subject(service: service, instance: calls.instance),
      affected: [calls.consumer], measured: [.count: Int64(calls.count)], evidence: evidence,
      opener: outage.calls.first, key: cluster.names.serviceName(service), calls: calls)
    finding.updateCallStatus(cluster)
    return finding
  }
}

extension Finding {
  /// Sets whether the calls still fail; an outage that may be over is only `likely`, which makes it a task to check.
  fileprivate mutating func updateCallStatus(_ cluster: ClusterState) {
    guard let calls else { return }
    let isOver = calls.isOver(cluster)
    let isRecent = cluster.latest - calls.last < LoggedErrorRules.quietAfterSingleMs
    healed = isOver ?? (isRecent ? false : nil)
    let endsWithCache =
      calls.failure != .noInstance
      && calls.droppedAt.map { calls.last <= $0 + Listing.cacheMs } == true
    let mayBeOver = healed == false && (isOver == nil || endsWithCache)
    verdict = mayBeOver ? .likely : .proved
  }
}

extension Outage {
  /// Whether two outages happened at about the same time.
  fileprivate func overlaps(_ other: Outage) -> Bool {
    calls.first.at <= other.calls.last.at + Listing.cacheMs
      && other.calls.first.at <= calls.last.at + Listing.cacheMs
  }

  /// Whether two outages overlap and are not known to concern different instances.
  fileprivate func mayShareOrigin(with other: Outage) -> Bool {
    guard overlaps(other) else { return false }
    guard !listings.isEmpty, !other.listings.isEmpty else {
      return calls.buckets[0].isSilent == other.calls.buckets[0].isSilent
    }
    return listings.contains { own in other.listings.contains { $0.instance == own.instance } }
  }
}

extension RuleDescriptor {
  static let failedCalls = RuleDescriptor(
    .failedCalls, about: .view, severities: [.warning], detector: FailedCallRules.self,
    events: [.callFailed, .unhealthy, .healthy], role: .outcome, needs: [.distro, .raft, .clients])
}
