import Cluster
import Events
package import Primitives

/// Reads the present state of every instance from the end of its record.
package struct PresentStates {
  private let records: InstanceRecords

  private var history: ClusterHistory { records.history }
  private var cluster: ClusterState { history.cluster }

  package init(_ records: InstanceRecords) { self.records = records }

  /// The services that a node or a consumer's list names, in no particular order.
  package var services: [ServiceID] {
    Array(
      Set(cluster.viewsOfService.keys).union(cluster.named.byService.keys)
        .union(cluster.consumers.allServices).subtracting([.none]))
  }

  /// The state of every instance that a service has or had and whose host a line shows, in no particular order.
  /// - Complexity: One replay per node
  package func instances(of service: ServiceID) -> [InstanceStatus] {
    let histories = records.service(service)
    let moment = history.moment
    let consumers = PresentConsumers(
      service, at: moment < cluster.now ? moment : cluster.latest, cluster)
    return records.records(of: service).filter { !$0.key.host.isNone }.map { one in
      let instance = cluster.names.knownInstance(service, one.key.address) ?? .none
      var status = InstanceStatus(service: service, instance: instance, host: one.key.host)
      status.nodes = zip(cluster.servers, one.tracks).map(InstanceListing.init)
      status.consumers = consumers.listings(of: instance).map {
        cluster.disconnectedSince[$0.writer] == nil ? $0 : .unknown($0.writer, .notConnected)
      }
      status.weight =
        consumers.weight(of: instance) ?? cluster.marks.weights[instance]
        ?? cluster.requestSettings.weight(of: instance)?.value
      status.lastOperation = lastOperation(on: one)
      status.mayHaveOtherPorts = histories.mayListOtherPorts(at: one.key.host)
      if status.nodes.contains(where: { $0.state == .offline || $0.state == .hidden }) {
        status.secondCopyUntil = histories.secondCopyExpiry(at: one.key.host)
      }
      return status
    }
  }

  /// The last effective write; of those before a restart of the provider, only an offline that is still in force.
  private func lastOperation(on one: InstanceRecord) -> Int? {
    let operations = cluster.operations
    let offline = one.tracks.filter { $0.last.state == .offline }
    let effective = one.writes.filter { id in
      // An offline that timed out may be in force all the same.
      operations[id].wasAccepted && operations[id].miss != .cluster
        || operations[id].kind == .offline
          && offline.contains { $0.since.happened(since: operations.start(of: id)) }
    }
    guard let last = effective.last, operations[last].kind == .deregister,
      let left = operations[last].span?.to,
      one.tracks.allSatisfy({ $0.last.isRegistered && $0.since.happened(after: left) })
    else { return effective.last }
    return offline.isEmpty ? nil : effective.last { operations[$0].kind == .offline }
  }
}

extension InstanceListing {
  fileprivate init(_ node: NodeID, _ track: ListingTrack) {
    let step = track.last
    self.init(
      writer: node, state: step.state, since: step.state == .unknown ? nil : track.since,
      certainty: step.certainty, reason: step.reason, reasonSince: step.reasonSince)
  }
}
