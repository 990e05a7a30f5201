package import Cluster
import Events
package import Primitives

/// Builds the record of any instance.
///
/// The wrong listings, the tasks, `status` and the metrics all read these.
package final class InstanceRecords {
  /// All that the lines of a gRPC client say about its instance.
  struct Place: IntegerKey {
    var service: ServiceID
    var host: NameID

    var bits: UInt64 { service.key(with: host) }
  }

  package let history: ClusterHistory
  let store: ListingStore
  let results: [OperationResult]

  /// The indices in `results` of the requests that may be about a place.
  private var resultsByPlace: [Place: [Int]] = [:]
  /// Callers go service by service, so that each is replayed once.
  private var lastService: ServiceHistory?

  private var cluster: ClusterState { history.cluster }

  package init(
    _ history: ClusterHistory, store: ListingStore = ListingStore(),
    _ results: [OperationResult] = []
  ) {
    (self.history, self.store, self.results) = (history, store, results)
    for index in results.indices {
      let places = results.borrowed.withElement(at: index) { result in
        [place(Finding.Subject(result.operation))]
          + result.operation.candidates.map {
            place(Finding.Subject(service: $0.service, instance: $0.instance, client: $0.client))
          }
      }
      for place in places where resultsByPlace[place]?.last != index {
        resultsByPlace[place, default: []].append(index)
      }
    }
  }

  private init(_ history: ClusterHistory, like other: InstanceRecords) {
    (self.history, results, resultsByPlace) = (history, other.results, other.resultsByPlace)
    store = other.store
  }

  /// The same records with caches of their own, for another thread.
  package func detached() -> InstanceRecords { InstanceRecords(history.detached(), like: self) }

  func place(_ subject: Finding.Subject) -> Place {
    let names = cluster.names
    guard subject.instance.isNone else {
      return Place(service: names.service(subject.instance), host: names.ip(subject.instance))
    }
    return Place(service: subject.service, host: names.ip(subject.client))
  }

  /// The retained lines of a service.
  /// - Complexity: One replay per node, unless the last call was for the same service
  package func service(_ id: ServiceID) -> ServiceHistory {
    if let lastService, lastService.service == id { return lastService }
    history.lives.limitCache()
    let made = history.of(id)
    lastService = made
    return made
  }

  /// The records of the instances that any line names or a retained line shows, in no particular order.
  package func records(of id: ServiceID) -> [InstanceRecord] {
    service(id).keys.map { key in
      var made = record(of: key, history.lives.life(of: key))
      made.tracks = history.withAllAbsences(made.tracks)
      return made
    }
  }

  /// The record of what a request was about.
  func record(ofTarget operation: Operation) -> InstanceRecord {
    let key = InstanceKey(operation, cluster.names)
    guard operation.kind == .write || key.host.isNone else {
      return record(of: key, history.lives.life(of: key))
    }
    // Nothing relates two requests whose instances have no address.
    let own = (resultsByPlace[place(Finding.Subject(operation))] ?? [])
      .filter { index in results.borrowed.withElement(at: index) { $0.operation.id == operation.id }
      }
    let replayed = service(operation.service).history(of: operation)
    return record(replayed, nil, requests: own.map { results[$0] })
  }

  func record(of key: InstanceKey, _ life: ProviderLife?) -> InstanceRecord {
    let near = (resultsByPlace[Place(service: key.service, host: key.host)] ?? []).map {
      results[$0]
    }
    let own = near.borrowed.filter { isAbout($0.operation, key, life) }.sorted(
      on: { $0.operation.span?.from ?? .distantPast }, by: <)
    let writes = near.filter { write in
      write.operation.wasAccepted
        && write.operation.candidates.borrowed.contains {
          $0.kind == .online && isAbout($0.instance, $0.client, key)
        }
    }
    return record(
      service(key.service).history(of: key), life, requests: own,
      possibleOnlines: writes.compactMap { $0.operation.span?.from }.sorted())
  }

  private func record(
    _ replayed: InstanceHistory, _ life: ProviderLife?, requests: [OperationResult],
    possibleOnlines: [Instant] = []
  ) -> InstanceRecord {
    let entry = store.entries[replayed.key]
    let unnamed = requests.first.flatMap { $0.operation.kind == .write ? $0.operation.id : nil }
    var made = InstanceRecord(
      completed(replayed, life, unnamedRequest: unnamed), life, requests: requests,
      possibleOnlines: possibleOnlines, history,
      isSparse: entry?.isDrawn != true)
    (made.isDrawn, made.filterIndex) = (entry?.isDrawn == true, entry?.filterIndex)
    return made
  }

  /// The history of an instance with its sealed steps, and with what the registration log adds.
  private func completed(_ replayed: InstanceHistory, _ life: ProviderLife?, unnamedRequest: Int?)
    -> InstanceHistory
  {
    var whole = replayed
    whole.tracks = store.tracks(continuedBy: replayed, request: unnamedRequest, cluster)
    history.complete(&whole, in: service(replayed.key.service), life)
    return whole
  }

  private func isAbout(_ operation: Operation, _ key: InstanceKey, _ life: ProviderLife?) -> Bool {
    guard operation.service == key.service, operation.kind != .write else { return false }
    // Of several connections from one host, a deregistration names one, and other requests none.
    if !key.client.isNone {
      return operation.client == key.client && (operation.via == .grpc || key.host.isNone)
    }
    if operation.via == .grpc,
      let own = history.lives.life(of: InstanceKey(operation, cluster.names))
    {
      return own.key == life?.key
    }
    return isAbout(operation.instance, operation.client, key)
  }

  private func isAbout(_ instance: InstanceID, _ client: ClientID, _ key: InstanceKey) -> Bool {
    let names = cluster.names
    guard !instance.isNone else { return !client.isNone && names.ip(client) == key.host }
    return key.address.isNone
      ? names.ip(instance) == key.host : names.address(instance) == key.address
  }
}
