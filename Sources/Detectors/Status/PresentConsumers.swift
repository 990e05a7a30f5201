import Cluster
import Events
import Primitives

/// The lists of one service that running applications hold at one time.
struct PresentConsumers {
  private struct Consumer {
    var id: NodeID
    var server: NodeID?
    var list: HeldList
    /// The latest period of each instance.
    var periods: [InstanceID: HeldPeriod] = [:]
    var disconnected: Instant?
    var failover: Instant?
    /// The end of a naming client since the last list, after which the application kept running.
    var closedClient: Instant?
  }

  /// The longest time that an application logs after its naming client has closed in a graceful shutdown, in ms.
  private static let shutdownMs = OwnDuration.seconds(45)

  private let moment: Instant
  private let names: SymbolTable
  private var consumers: [Consumer] = []

  init(_ service: ServiceID, at moment: Instant, _ cluster: ClusterState) {
    (self.moment, names) = (moment, cluster.names)
    let lists = cluster.consumers
    for id in lists.consumers(of: service) {
      guard let list = lists.list(of: id, service), list.first.at <= moment else { continue }
      // A new process has no list until it subscribes again.
      let ends = [lists.stopped(id), lists.restarted(id)].compactMap { $0?.at }
      let closed = (lists.closedClient(of: id)?.at).flatMap { $0 > list.last.at ? $0 : nil }
      let runsOn = closed.map { cluster.nodes[id].lastSeen ?? $0 > $0 + Self.shutdownMs } ?? false
      if !runsOn, ends.contains(where: { list.last.at < $0 && $0 <= moment }) { continue }
      var consumer = Consumer(id: id, server: lists.node(usedBy: id, at: moment), list: list)
      (consumer.failover, consumer.closedClient) = (lists.failover(of: id)?.at, closed)
      for period in list.periods where period.isFromBefore || period.from.at <= moment {
        consumer.periods[period.instance] = period
      }
      consumer.disconnected =
        lists.disconnections(of: id).last {
          $0.from.at <= moment && !$0.until.happened(by: moment)
        }?.from.at
      consumers.append(consumer)
    }
  }

  func listings(of instance: InstanceID) -> [InstanceListing] {
    consumers.filter { $0.periods[instance] != nil || $0.list.mayInclude(instance, names) }
      .map { listing(of: instance, in: $0) }
  }

  private func listing(of instance: InstanceID, in consumer: Consumer) -> InstanceListing {
    var listing = InstanceListing(writer: consumer.id, state: .hidden, server: consumer.server)
    let period = consumer.periods[instance]
    if let (reason, since) = doubt(about: instance, in: consumer) {
      (listing.state, listing.reason, listing.reasonSince) = (.unknown, reason, since)
    } else if let period, period.contains(moment) {
      if let ignored = consumer.list.ignored {
        (listing.reason, listing.reasonSince) = (.ignoredEmptyList, ignored.line.at)
      }
      listing.state = period.isHealthy ? .online : .unhealthy
      listing.since = period.isFromBefore ? nil : period.from.at
    } else if consumer.list.isComplete || period?.end == .dropped {
      listing.since = period?.until?.at
    } else {
      (listing.state, listing.reason) = (.unknown, .incompleteList)
    }
    if let since = consumer.disconnected, listing.reason == nil {
      (listing.reason, listing.reasonSince) = (.disconnected, since)
    }
    return listing
  }

  /// The reason why the consumer may call the instance, or not, whatever its logged list says.
  private func doubt(about instance: InstanceID, in consumer: Consumer) -> (ListingReason, Instant)?
  {
    let period = consumer.periods[instance]
    if let since = consumer.failover { return (.failover, since) }
    if let since = consumer.closedClient, let period,
      period.end == nil || period.end == .consumerStopped
    {
      return (.clientClosed, since)
    }
    guard let ignored = consumer.list.ignored, period?.contains(moment) != true,
      ignored.kept.isEmpty || ignored.kept.contains(instance)
    else { return nil }
    return (.ignoredEmptyList, ignored.line.at)
  }

  /// The most recent weight in any present list.
  func weight(of instance: InstanceID) -> InstanceWeight? {
    consumers.compactMap { $0.periods[instance] }.filter { $0.contains(moment) }
      .max { $0.from.at < $1.from.at }?.weight
  }
}
