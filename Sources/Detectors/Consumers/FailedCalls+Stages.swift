import Cluster
import Events
import Primitives

// Divides the time of an outage into its stages.
extension FailedCalls {
  /// The interval assumed for calls that are too few to show one, in ms.
  private static let assumedIntervalMs = OwnDuration.minutes(1)
  /// The shortest time without a failed call that ends an outage, in ms.
  private static let minQuietMs = OwnDuration.seconds(30)
  /// The shortest stage on the nodes that is longer than usual, in ms.
  private static let minStageMs = Tolerance(isV1: true).late
  /// The shortest delay of a list that counts without a logged disconnection, in ms.
  private static let minUnheardMs = OwnDuration.seconds(8)
  private static let maxSamples = 120

  /// The other writers whose logs can explain an outage.
  struct Witnesses {
    /// The servers whose logs mention the service.
    var nodes: Set<NodeID>
    var applicationsByHost: [NameID: [NodeID]]
  }

  init(_ outage: Outage, service: ServiceID, _ witnesses: Witnesses, _ cluster: ClusterState) {
    let (run, buckets) = (outage.calls, outage.calls.buckets)
    self.init(consumer: run.first.node, count: run.count, first: run.first.at, last: run.last.at)
    self.service = service
    samples = stride(from: 0, to: buckets.count, by: (buckets.count - 1) / Self.maxSamples + 1)
      .map { buckets[$0].first }
    if samples.last != run.last { samples.append(run.last) }
    loggedTargets = Set(buckets.flatMap { [$0.key.name, $0.key.address] }).subtracting([.none])
    client = buckets.first { $0.client != .unknown }?.client ?? .unknown
    usesRibbon = buckets.contains(where: \.usesRibbon)
    let counts = Dictionary(buckets.map { ($0.key.failure, $0.count) }, uniquingKeysWith: +)
    failure = CallFailure.allCases.max { counts[$0] ?? 0 < counts[$1] ?? 0 } ?? failure
    node = cluster.consumers.node(usedBy: consumer, at: first) ?? .none
    if cluster.servers.isEmpty || cluster.now < first { missingLogs.append(.servers) }
    if cluster.consumers.firstList(of: consumer, service) == nil {
      missingLogs.append(.consumerLists)
    }
    serversDoNotProbe = cluster.servers.contains {
      NacosBug.causes(.deadConnection, on: cluster.version(of: $0))
    }
    if outage.isOfEmptyList {
      droppedAt = outage.listings.first?.dropped?.at
      stages = [(.noInstance, last - min(first, droppedAt ?? first))]
    } else if outage.listings.count == 1 {
      instance = outage.listings[0].instance
      address = cluster.names.text(cluster.names.address(instance))
      isInferred = buckets.allSatisfy(\.key.address.isNone)
      addStages(of: outage.listings[0], run, witnesses, cluster)
    } else if outage.listings.isEmpty {
      if !missingLogs.contains(.consumerLists) { addUndroppedStage(cluster) }
    } else {
      // Only the stages that hold for every instance that fits.
      let alternatives = outage.listings.map { listing in
        var one = self
        one.addStages(of: listing, run, witnesses, cluster)
        return one.stages
      }
      stages = Cause.allCases.compactMap { cause in
        let lengths = alternatives.compactMap { $0.first { $0.cause == cause }?.milliseconds }
        return lengths.count == alternatives.count ? lengths.min().map { (cause, $0) } : nil
      }
    }
  }

  private mutating func addStages(
    of listing: Listing, _ run: CallRun, _ witnesses: Witnesses, _ cluster: ClusterState
  ) {
    let stop = setStop(of: listing, run, witnesses, cluster)
    guard listing.firstDrop != nil else { return addUndroppedStage(cluster) }
    droppedAt = listing.dropped?.at
    let end = droppedAt ?? last
    // The consumer's own list does not show when the nodes knew.
    let removals = listing.removals.filter {
      $0.line.node != consumer && $0.at <= end + Listing.spreadMs
    }
    if let known = removals.first.map({ min($0.at, droppedAt ?? $0.at) }) {
      nodesDroppedAt = known
      node = cluster.consumers.node(usedBy: consumer, at: known) ?? node
      nodeDroppedAt = node.isNone ? nil : removals.first { $0.node == node }?.at
      add(.notNoticed, known - stop)
      if !missingLogs.contains(.consumerLists) {
        addDelivery(from: known, to: end, removals, nodes: witnesses.nodes, cluster)
      }
    } else {
      add(.consumerDisconnected, disconnectedMs(from: stop, to: end, cluster))
    }
    // A call that timed out after the drop may have begun before it.
    if let droppedAt, let began = run.buckets.map({ $0.last.at - $0.waitMs }).max() {
      add(.balancerCache, began - droppedAt, atLeast: Tolerance.sameMoment)
    }
  }

  /// Adds the stages between the first node's drop and the consumer's.
  private mutating func addDelivery(
    from known: Instant, to end: Instant, _ removals: [OfferChanges.Change], nodes: Set<NodeID>,
    _ cluster: ClusterState
  ) {
    let drops = nodes.compactMap { node in removals.first { $0.node == node }?.at }
    let isDisconnected = 2 * disconnectedMs(from: known, to: end, cluster) > end - known
    if isDisconnected {
      add(.consumerDisconnected, end - min(nodeDroppedAt ?? known, known + Listing.spreadMs))
    } else if let sent = nodeDroppedAt
      ?? (node.isNone && drops.count == nodes.count ? drops.max() : nil)
    {
      add(.nodeBehind, min(sent, end) - known)
      add(.consumerDisconnected, end - sent, atLeast: Self.minUnheardMs)
    } else {
      add(.nodeBehind, end - known, atLeast: Self.minUnheardMs)
    }
  }

  private mutating func addUndroppedStage(_ cluster: ClusterState) {
    let start = stoppedAt ?? first
    // Without the servers' logs, an unchanged list proves nothing while no list could arrive.
    if missingLogs.contains(.servers) {
      add(.consumerDisconnected, disconnectedMs(from: start, to: last, cluster))
    }
    if stages.isEmpty { stages = [(.stillRegistered, last - start)] }
  }

  /// Sets and returns the time of the provider's stop, from its log, its deregistration or the first failed call.
  private mutating func setStop(
    of listing: Listing, _ run: CallRun, _ witnesses: Witnesses, _ cluster: ClusterState
  )
    -> Instant
  {
    let host = cluster.names.ip(listing.instance)
    let providers = (witnesses.applicationsByHost[host] ?? []).filter { $0 != consumer }
    let shutdowns = providers.count == 1 ? cluster.nodes[providers[0]].stopping : []
    let earliest = max(listing.from, first - run.buckets[0].waitMs - Listing.cacheMs)
    let logged = (shutdowns + [listing.deregistration].compactMap { $0 }).map(\.at)
      .first { earliest <= $0 && $0 <= first + Listing.spreadMs }
    // Read timeouts are set too differently to count back from them.
    let began = run.buckets.map {
      $0.first.at - ($0.key.failure == .connectTimeout ? $0.waitMs : 0)
    }
    let stop = min(first, logged ?? max(listing.from, began.min() ?? first))
    (stoppedAt, isStopLogged) = (stop, logged != nil)
    if providers.isEmpty, logged == nil { missingLogs.append(.provider) }
    return stop
  }

  private func disconnectedMs(from: Instant, to: Instant, _ cluster: ClusterState) -> Int64 {
    cluster.consumers.disconnections(of: consumer).reduce(0) {
      $0 + max(0, min(to, $1.until?.at ?? to) - max(from, $1.from.at))
    }
  }

  private mutating func add(_ cause: Cause, _ length: Int64, atLeast least: Int64 = minStageMs) {
    if length >= least { stages.append((cause, length)) }
  }

  /// Whether the calls have stopped failing; nil if the consumer's log may only have ended.
  func isOver(_ cluster: ClusterState) -> Bool? {
    let listings = Listing.all(
      in: cluster.consumers.list(of: consumer, service), forCallsFrom: first, named: [instance])
    if failure == .noInstance {
      return listings.contains { $0.dropped?.at ?? $0.supersededAt > last + Listing.spreadMs }
    }
    let now = cluster.latest
    let intervalMs = count < 3 ? Self.assumedIntervalMs : (last - first) / Int64(count - 1)
    let drop = instance.isNone ? nil : listings.last { $0.instance == instance }?.dropped?.at
    if let expiry = (droppedAt ?? drop).map({ $0 + Listing.cacheMs }), last <= expiry, expiry < now
    {
      return true
    }
    let quietUntil = last + max(Self.minQuietMs, 5 * intervalMs)
    guard now > quietUntil else { return false }
    let isDropped = droppedAt != nil || stages.contains { $0.cause == .balancerCache }
    return isDropped || cluster.nodes[consumer].lastSeen ?? last > quietUntil ? true : nil
  }
}
