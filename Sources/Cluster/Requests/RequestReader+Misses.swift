import Events
import Primitives

// Requests that Nacos answers with 200 although the address stays as it was (docs/contributing/nacos.md, Offline).
extension RequestReader {
  /// The longest time between the requests for the two instances of one address that count as one action, in ms.
  private static let twinRequestMs = OwnDuration.seconds(5)

  func miss(of request: Event, _ kind: Operation.Kind) -> Operation.Miss? {
    guard !request.instance.isNone else { return nil }
    if cluster.storage.twins.isDoubled(request.instance) {
      return kind.hides && leavesTwin(request) ? .twin : nil
    }
    if kind.isRemoval { return isOfOtherKind(request) ? .kind : nil }
    return isForOtherCluster(request) ? .cluster : nil
  }

  /// Marks the request that removed one instance of an address, after a list has shown that another stays.
  func recordTwin(of listing: Event) {
    for id in recentRemovals(of: listing) where operations[id].miss == nil {
      operations[id].miss = .twin
    }
  }

  private func recentRemovals(of event: Event) -> [Int] {
    operations.ids(of: event.service).filter { (id: Int) -> Bool in
      operations[id].instance == event.instance && operations[id].kind.hides
        && operations[id].wasAccepted && event.at - operations.start(of: id) <= Self.twinRequestMs
    }
  }

  /// True if the other instance of the address is listed; clears the miss of a request that has just removed it.
  private func leavesTwin(_ request: Event) -> Bool {
    guard request.wasAccepted else { return false }
    let isPersistent = request.flags.contains(.persistent)
    let others = recentRemovals(of: request).filter { operations[$0].persistent != isPersistent }
    for id in others { operations[id].miss = nil }
    return others.isEmpty
      && cluster.storage.twins.lists(request.instance, persistent: !isPersistent)
  }

  private func isOfOtherKind(_ removal: Event) -> Bool {
    removal.flags.contains(.persistent)
      ? cluster.storage.isEphemeral(removal.instance, on: servers, at: removal.at)
      : cluster.storage.isPersistent(removal.instance)
  }

  /// From 2.0 on a plain update stores its values under the cluster that it names, without looking for the instance.
  ///
  /// Source: `InstanceOperatorClientImpl.updateInstance`. A partial update and 1.x refuse such a request.
  private func isForOtherCluster(_ update: Event) -> Bool {
    let own = names.knownCluster(update.instance)
    guard !own.isNone, update.wasAccepted, !update.isPartial,
      !nodes[update.node].isV1(at: update.at)
    else { return false }
    return update.requestedCluster.isNone
      ? names.text(own) != "DEFAULT" : update.requestedCluster != own
  }
}
