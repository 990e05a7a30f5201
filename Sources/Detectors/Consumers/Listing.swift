import Cluster
import Events
import Primitives

/// A period in which a consumer's list offered an instance, and how that period ended on the nodes.
struct Listing: Sendable {
  /// The longest time that a load balancer calls an address which its client has dropped, in ms.
  static let cacheMs = ExternalTiming.balancerCache + Tolerance.sameMoment
  /// The usual time from a provider's stop until every list shows it, in ms.
  static let spreadMs = Tolerance.usualSync

  var instance: InstanceID
  var from: Instant
  var dropped: Citation?
  /// The time at which the consumer stopped, or its list offered the instance again.
  var supersededAt = Instant.distantFuture
  /// The changes by which nodes stopped offering the instance, in time order.
  var removals: [OfferChanges.Change] = []

  /// The first sign anywhere that the instance was dropped.
  var firstDrop: Instant? { [removals.first?.at, dropped?.at].compactMap { $0 }.min() }

  /// The provider's deregistration, unless the nodes had already given it up.
  var deregistration: Citation? {
    let first = removals.first { $0.kind == .deregistered || $0.kind == .lost }
    return first?.kind == .deregistered ? first?.line : nil
  }

  func offers(at moment: Instant) -> Bool { from <= moment && moment < dropped?.at ?? supersededAt }

  /// The listings that may explain calls from `start` on, among them all of the `named` instances, oldest first.
  static func all(in list: HeldList?, forCallsFrom start: Instant, named: [InstanceID]) -> [Listing]
  {
    let periods = list?.periods(since: start - CallRun.longestPauseMs, or: named) ?? []
    var listings: [Listing] = []
    var latest: [InstanceID: Int] = [:]
    for period in periods where period.receivesCalls {
      let previous = latest[period.instance]
      // A change of weight ends one period and begins the next with the same record.
      if previous.flatMap({ listings[$0].dropped }) != period.from {
        if let previous {
          listings[previous].supersededAt = min(listings[previous].supersededAt, period.from.at)
        }
        latest[period.instance] = listings.count
        listings.append(
          Listing(
            instance: period.instance, from: period.isFromBefore ? .distantPast : period.from.at))
      }
      guard let index = latest[period.instance] else { continue }
      listings[index].dropped = period.end == .consumerStopped ? nil : period.until
      if period.end == .consumerStopped, let stop = period.until {
        listings[index].supersededAt = stop.at
      }
    }
    return listings
  }
}
