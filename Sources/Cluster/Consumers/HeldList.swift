package import Events
package import Primitives

/// A period in which a consumer's list had an instance with the same health and weight.
package struct HeldPeriod: Sendable {
  /// The reason why a period ended.
  package enum End: Sendable {
    /// The instance left the list.
    case dropped
    /// Its health or weight changed, and the next period begins with the same record.
    case changed
    /// The consumer stopped or restarted while it had the instance.
    case consumerStopped
  }

  package var instance: InstanceID
  package var from: Citation
  /// The record that ended the period; nil while it lasts.
  package var until: Citation?
  package var end: End?
  /// Whether the instance was listed as healthy and enabled.
  package var isHealthy: Bool
  package var weight: InstanceWeight?
  /// Whether the period began at an unknown time before `from`, because the log starts after the subscription.
  package var isFromBefore = false

  /// Whether `NamingService.selectInstances` returns the instance to a load balancer.
  package var receivesCalls: Bool { isHealthy && weight?.value != 0 }

  package func contains(_ moment: Instant) -> Bool {
    (isFromBefore || from.at <= moment) && !until.happened(by: moment)
  }
}

/// The history of one consumer's list of one service.
package struct HeldList: Sendable {
  /// The periods in the order in which they began.
  package private(set) var periods: [HeldPeriod] = []
  /// The first record about this list.
  package let first: Citation
  /// The most recent record about this list.
  package private(set) var last: Citation
  /// Whether all instances of the most recent list are known, which a truncated line may prevent.
  package private(set) var isComplete = false
  /// The empty list that the consumer ignored last, until it gets one with instances.
  package private(set) var ignored: (line: Citation, kept: [InstanceID])?
  /// The clusters of each subscription as logged; `.none` for all clusters.
  private var subscriptions: Set<NameID> = []
  /// The index in `periods` of each instance that is in the list now.
  private var open: [InstanceID: Int] = [:]
  /// The instances at the consumer's last stop that no line has mentioned since.
  ///
  /// Events are differences within one file, so these are in the next whole list unless an event drops them.
  private var suspended: [InstanceID: HeldPeriod] = [:]

  /// The latest time at which a period began or ended.
  private var latestChange = Instant.distantPast

  /// The longest time from a change of a list until a framework has handled it, in ms.
  private static let notificationMs = OwnDuration.seconds(10)

  init(first: Citation) {
    self.first = first
    last = first
  }

  /// The instances in the list now; empty after the consumer has stopped.
  package var current: [HeldPeriod] { periods.filter { $0.until == nil } }

  func has(_ instance: InstanceID) -> Bool { open[instance] != nil }

  /// The periods of one instance; the others are not copied, because a list may have hundreds.
  func periods(of instance: InstanceID) -> [HeldPeriod] {
    periods.indices.filter { periods[$0].instance == instance }.map { periods[$0] }
  }

  /// The number of instances in the list at a time.
  func count(at moment: Instant) -> Int {
    moment >= latestChange ? open.count : periods.indices.count { periods[$0].contains(moment) }
  }

  /// The periods that last beyond `limit` or are of one of the `instances`, and the last that ended before.
  package func periods(since limit: Instant, or instances: [InstanceID]) -> [HeldPeriod] {
    var (kept, lastDrop) = ([Int](), (at: Instant.distantPast, index: -1))
    for index in periods.indices {
      let end = periods[index].until?.at ?? .distantFuture
      if end >= limit || instances.contains(periods[index].instance) {
        kept.append(index)
      } else if end >= lastDrop.at, periods[index].receivesCalls {
        lastDrop = (end, index)
      }
    }
    if lastDrop.index >= 0 {
      kept.insert(lastDrop.index, at: kept.partitioningIndex { $0 > lastDrop.index })
    }
    return kept.map { periods[$0] }
  }

  var endedCount: Int { periods.count - open.count }

  /// False if the consumer subscribes only to other Nacos clusters than that of the instance.
  package func mayInclude(_ instance: InstanceID, _ names: SymbolTable) -> Bool {
    let cluster = names.knownCluster(instance)
    return cluster.isNone || subscriptions.isEmpty
      || subscriptions.contains {
        $0.isNone || names.text($0).split(separator: ",").contains(names.text(cluster)[...])
      }
  }

  /// Records that the Nacos client did not apply an empty list.
  mutating func ignoreEmptyList(by line: Citation) {
    ignored = (line, current.map(\.instance))
    // It may use a list from before the log, or from its cache on disk.
    if open.isEmpty { (last, isComplete) = (line, false) }
  }

  /// Records that a framework above the Nacos client keeps the instances of this list, if that has just become empty.
  mutating func keepDropped(by line: Citation) {
    guard open.isEmpty, line.at - last.at <= Self.notificationMs else { return }
    let dropped = periods.filter {
      $0.end == .dropped && $0.until.happened(since: last.at - Tolerance.sameMoment)
    }
    if !dropped.isEmpty { ignored = (line, dropped.map(\.instance)) }
  }

  /// Applies a list event; a copy of it from another file of the application changes nothing.
  ///
  /// Without `canGrow`, an instance that is not in the list is ignored.
  mutating func apply(_ event: Event, canGrow: Bool, _ names: SymbolTable) {
    last = Citation(event)
    if event.kind == .listReceived || event.kind == .consumerAdded { ignored = nil }
    guard !event.instance.isNone else {
      subscriptions.insert(event.other)
      isComplete = event.isListComplete && (canGrow || open.count == event.listSize)
      if isComplete { resume(names) }
      return
    }
    suspended[event.instance] = nil
    let period = HeldPeriod(
      instance: event.instance, from: last, isHealthy: event.isListedHealthy, weight: event.weight)
    if open[event.instance] == nil {
      guard canGrow else { return }
      if event.listEntryOrigin == .beforeLog,
        !periods.contains(where: { $0.instance == event.instance })
      {
        var earlier = period
        earlier.isFromBefore = true
        // A change to an unhealthy instance is nearly always the loss of its health.
        if event.kind == .consumerChanged { earlier.isHealthy = true }
        begin(earlier)
      }
    }
    if event.kind == .consumerDropped { return close(event.instance, .dropped, by: last) }
    if let index = open[event.instance], periods[index].isHealthy == period.isHealthy,
      periods[index].weight == period.weight
    {
      return
    }
    close(event.instance, .changed, by: last)
    begin(period)
  }

  /// Ends all periods, because the consumer stopped or started again.
  mutating func stop(by citation: Citation) {
    guard last.at <= citation.at else { return }
    ignored = nil
    for (instance, index) in open {
      suspended[instance] = periods[index]
      close(instance, .consumerStopped, by: citation)
    }
  }

  /// Forgets the ended periods that ended first, keeping at most `count` of them.
  mutating func trim(keeping count: Int) {
    let ends = periods.compactMap { $0.until?.at }.sorted()
    if let limit = ends.dropLast(count).last { trim(through: limit) }
  }

  /// Forgets the periods that ended at or before `limit`.
  mutating func trim(through limit: Instant) {
    periods = periods.filter { !$0.until.happened(by: limit) }
    reindex()
  }

  /// Replaces each instance by the one with the same address in `service`.
  mutating func move(to service: ServiceID, _ names: SymbolTable) {
    func moved(_ period: HeldPeriod) -> HeldPeriod {
      var period = period
      period.instance = names.instance(service, names.address(period.instance))
      return period
    }
    periods = periods.map(moved)
    ignored = ignored.map { ($0.line, $0.kept.map { names.instance(service, names.address($0)) }) }
    suspended = Dictionary(suspended.values.map(moved).map { ($0.instance, $0) }) { a, _ in a }
    reindex()
  }

  private mutating func reindex() {
    open.removeAll(keepingCapacity: true)
    for index in periods.indices where periods[index].until == nil {
      open[periods[index].instance] = index
    }
  }

  private mutating func resume(_ names: SymbolTable) {
    let inOrder = suspended.values.sorted {
      names.text(names.address($0.instance)) < names.text(names.address($1.instance))
    }
    for var period in inOrder {
      (period.from, period.isFromBefore) = (last, false)
      begin(period)
    }
    suspended = [:]
  }

  private mutating func begin(_ period: HeldPeriod) {
    open[period.instance] = periods.count
    periods.append(period)
    latestChange = max(latestChange, period.from.at)
  }

  private mutating func close(_ instance: InstanceID, _ end: HeldPeriod.End, by citation: Citation)
  {
    guard let index = open.removeValue(forKey: instance) else { return }
    periods[index].until = citation
    periods[index].end = end
    latestChange = max(latestChange, citation.at)
  }
}
