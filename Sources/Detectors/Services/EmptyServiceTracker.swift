import Cluster
import Events
import Primitives

/// Tracks the periods in which services have no instance.
struct EmptyServiceTracker: Sendable {
  /// The time between two checks of the empty services, in ms.
  private static let pollMs = OwnDuration.seconds(5)

  private struct EmptyPeriod: Sendable {
    /// The line at which the service first became empty.
    var opener: Citation
    var began: Instant
    /// The line at which the service last became empty.
    var latest: Citation
    var since: Instant
    var ended: Instant?
    var count: Int64 = 1
    /// The largest number of instances that the service had.
    var peakCount: Int64
    var hidden: Int64
    var variant: RuleVariant
    /// True if the providers deregistered each time.
    var isVoluntary: Bool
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
    /// True if the providers of a standalone server left in the end, after which earlier gaps no longer matter.
    var isGivenUp = false
  }
  /// The time at which each service's list became empty, pending confirmation.
  ///
  /// Most get an instance again at once.
  private var suspects = BoundedTable<ServiceID, Instant>("emptied-lists")
  /// The latest outage of each service, and those before it.
  private var gaps = BoundedTable<ServiceID, EmptyPeriod>("empty-services")
  private var earlier: [(key: ServiceID, value: EmptyPeriod)] = []
  /// Services that a standalone node lost in a restart and that have not registered again yet.
  ///
  /// Nearly all do, and are not reported.
  private var forgotten = BoundedTable<ServiceID, EmptyPeriod>("services-lost-in-restart")
  private var nextPoll = Instant.distantPast

  /// The longest time with instances between two empty periods of one outage, in ms.
  private static let maxPauseMs = Tolerance.crashLoop

  mutating func suspect(_ service: ServiceID, at moment: Instant) {
    if suspects[service] == nil, gaps[service].map({ $0.ended != nil }) ?? true {
      suspects[service] = moment
    }
  }

  /// Evaluates the services that have been empty for `length` ms, and checks which have recovered.
  mutating func poll(at second: Instant, after length: Int64, _ cluster: ClusterState) {
    for (service, moment) in suspects where second - moment >= length {
      suspects[service] = nil
      judge(service, at: second, after: length, cluster)
    }
    guard second >= nextPoll else { return }
    nextPoll = second + Self.pollMs
    close(at: second, cluster)
  }

  /// Ends the empty period of each service that has an instance again.
  mutating func close(at second: Instant, _ cluster: ClusterState) {
    for service in cluster.services.takeChangedServices() {
      let open = gaps[service].flatMap { $0.ended == nil ? $0 : nil }
      guard open != nil || forgotten[service] != nil, cluster.services.isOffered(service) else {
        continue
      }
      forgotten[service] = nil
      guard let open else { continue }
      let polled = max(open.since, second - Self.pollMs)
      gaps[service]?.ended = cluster.services.firstAddition(to: service, after: polled) ?? second
    }
  }

  private mutating func judge(
    _ service: ServiceID, at second: Instant, after length: Int64, _ cluster: ClusterState
  ) {
    guard let emptied = cluster.services.emptied(service, at: second),
      !emptied.last.byRestart || cluster.isStandalone, let citation = emptied.last.evidence.first
    else { return }
    // The service had an instance in the meantime.
    guard second - emptied.last.changedAt >= length else {
      suspects[service] = emptied.last.changedAt
      return
    }
    let (variant, asked) = emptied.cause(cluster)
    let names = cluster.names
    var detail = names.text(names.address(emptied.last.instance))
    if emptied.last.instance.isNone { detail = names.text(emptied.last.client) }
    if let asked, variant == .asked || variant == .offline { detail = names.text(asked.remote) }
    let gap = EmptyPeriod(
      opener: citation, began: emptied.since, latest: citation,
      since: emptied.since,
      peakCount: Int64(emptied.peakCount),
      hidden: Int64(emptied.hidden),
      variant: variant, isVoluntary: variant == .left, detail: detail,
      operated: asked?.requested?.node ?? .none,
      nodes: Set(emptied.nodes).sorted(), text: names.serviceName(service),
      address: emptied.last.instance.isNone ? .none : names.address(emptied.last.instance))
    forgotten[service] = emptied.last.byRestart ? gap : nil
    if !emptied.last.byRestart { store(gap, of: service) }
  }

  private mutating func store(_ gap: EmptyPeriod, of service: ServiceID) {
    var gap = gap
    if let before = gaps[service], before.peakCount > 1,
      gap.since - (before.ended ?? gap.since) > Self.maxPauseMs
    {
      earlier.append((service, before))
    } else if let before = gaps[service] {
      // A single instance is missing after each restart, so all its periods share one finding.
      gap.opener = before.opener
      gap.began = before.began
      gap.count = before.count + 1
      gap.isVoluntary = gap.isVoluntary && before.isVoluntary
      gap.peakCount = max(gap.peakCount, before.peakCount)
    }
    gaps[service] = gap
  }

  /// Evaluates the services that became empty just before a standalone node's logs end.
  ///
  /// Clusters are skipped because their nodes may still disagree.
  mutating func judgeLast(_ cluster: ClusterState) {
    guard cluster.isStandalone else { return }
    for (service, moment) in suspects where moment <= cluster.closing {
      judge(service, at: cluster.now, after: .min, cluster)
    }
    for (service, gap) in forgotten
    where gaps[service].map({ $0.ended != nil }) ?? true
      && gap.nodes.allSatisfy({
        cluster.coverage.showsReregistrations(on: $0, until: cluster.closing)
      })
    {
      store(gap, of: service)
    }
  }

  /// Drops the services that became empty during the cluster's shutdown.
  mutating func forget(from closing: Instant) {
    gaps.forget { $0.since > closing }
  }

  /// Marks a service's state as unknown if its nodes restarted and no later naming log was read.
  mutating func doubtUnwitnessed(_ cluster: ClusterState) {
    for (service, gap) in gaps where gap.ended == nil {
      gaps[service]?.isWitnessed = gap.nodes.contains { node in
        cluster.nodes[node].processStart < gap.since
          || [.namingServer, .namingEvent].contains {
            cluster.coverage.showsLastStart(in: $0, of: node)
          }
      }
    }
  }

  /// Marks the empty services of a standalone server that were left, or whose application runs under another name.
  mutating func markAbandoned(_ cluster: ClusterState) {
    guard cluster.isStandalone else { return }
    for (service, gap) in gaps where gap.ended == nil && gap.variant == .left {
      gaps[service]?.isGivenUp = true
    }
    let open = gaps.filter { $1.ended == nil && $1.hidden == 0 && !$1.address.isNone }
    guard !open.isEmpty else { return }
    let offered = cluster.services.offeredAddresses()
    for (service, gap) in open where cluster.services.twin(of: service) == nil {
      gaps[service]?.isRenamed = offered.contains(gap.address)
    }
  }

  mutating func forEachTable(_ body: (inout TableCapacity) -> Void) {
    body(&suspects.capacity)
    body(&gaps.capacity)
    body(&forgotten.capacity)
  }

  mutating func forget(_ retention: Retention) {
    func isDropped(_ gap: EmptyPeriod) -> Bool {
      gap.ended.happened(before: retention.limit) && !retention.cites(gap.opener.ref)
    }
    earlier.removeAll { isDropped($0.value) }
    gaps.forget(where: isDropped)
  }

  func findings(at now: Instant) -> [Finding] {
    (earlier + gaps).map { service, gap in
      let ended = max(gap.ended ?? (gap.isWitnessed ? now : gap.since), gap.since)
      // A single instance is missing whenever somebody deploys or stops it.
      let isOutage = gap.peakCount > 1 && !gap.isVoluntary && !gap.isGivenUp
      return Finding(
        rule: .serviceEmpty,
        severity: gap.isRenamed ? .info : isOutage ? .warning : .notice,
        verdict: .likely,
        began: gap.began, ended: ended, healed: gap.isWitnessed ? gap.ended != nil : nil,
        subject: Finding.Subject(service: service), operated: gap.operated, affected: gap.nodes,
        measured: [
          .count: gap.count, .instances: gap.peakCount, .hidden: gap.hidden,
          .emptyMs: ended - gap.since,
        ], evidence: gap.count > 1 ? [gap.opener, gap.latest] : [gap.opener], opener: gap.opener,
        key: gap.text, detail: gap.detail, variant: gap.count > 1 ? .again : gap.variant,
        lastTime: gap.variant)
    }
  }
}
