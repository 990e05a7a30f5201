import Analysis
import Primitives

/// The lists of one service that running applications hold at one time.
struct ConsumerListings {
  private struct Consumer {
    var id: NodeID
    var server: NodeID?
    var list: HeldList
    /// The latest period of each instance.
    var periods: [InstanceID: HeldPeriod] = [:]
    var disconnected: Instant?
  }

  private let moment: Instant
  private var consumers: [Consumer] = []

  init(_ service: ServiceID, at moment: Instant, _ cluster: ClusterState) {
    self.moment = moment
    let lists = cluster.consumers
    for id in lists.consumers(of: service) {
      guard let list = lists.list(of: id, service), list.first.at <= moment else { continue }
      // A new process has no list until it subscribes again.
      let ends = [lists.stopped(id), lists.restarted(id)].compactMap { $0?.at }
      if ends.contains(where: { list.last.at < $0 && $0 <= moment }) { continue }
      var consumer = Consumer(id: id, server: lists.node(usedBy: id, at: moment), list: list)
      for period in list.periods where period.isFromBefore || period.from.at <= moment {
        consumer.periods[period.instance] = period
      }
      consumer.disconnected =
        lists.disconnections(of: id).last {
          $0.from.at <= moment && moment < $0.until?.at ?? .distantFuture
        }?.from.at
      consumers.append(consumer)
    }
  }

  func listings(of instance: InstanceID) -> [InstanceListing] {
    consumers.map { listing(of: instance, in: $0) }
  }

  private func listing(of instance: InstanceID, in consumer: Consumer) -> InstanceListing {
    var listing = InstanceListing(writer: consumer.id, state: .hidden, server: consumer.server)
    let period = consumer.periods[instance]
    if let period, period.contains(moment) {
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

  /// The most recent weight in any present list.
  func weight(of instance: InstanceID) -> InstanceWeight? {
    consumers.compactMap { $0.periods[instance] }.filter { $0.contains(moment) }
      .max { $0.from.at < $1.from.at }?.weight
  }
}
