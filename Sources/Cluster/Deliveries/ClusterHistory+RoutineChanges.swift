import Events
package import Primitives

// The short path for registrations and departures. The nodes that logged one in time share an entry of the
// registration log, so no track is needed.
extension ClusterHistory {
  /// Calls `body` for each of these changes that a peer logged at least `minDelayMs` after its origin.
  ///
  /// `known` has the first lines of the changes that were read from tracks.
  package func eachRoutineChange(
    minDelayMs: Int64, except known: Set<RecordRef>, _ body: (ProviderChange) -> Void
  ) {
    let entries = cluster.registrations.entries
    // Reused to avoid allocations.
    var deliveries = cluster.servers.map { Delivery($0, .unknown, .noLog) }
    for entry in entries {
      guard let copiedMs = entry.longestDelayMs,
        let first = cluster.registrations.origin(of: entry),
        entry.first.at + copiedMs - first.at >= minDelayMs
      else { continue }
      let line = first.citation
      switch entry.kind {
      case .added, .removed: add(entry, by: line, of: entry.service)
      case .disconnected:
        // It takes away what the client has not removed by itself.
        var (position, named) = (entry.previous, [ServiceID]())
        while position > 0, case let earlier = entries[Int(position) - 1],
          earlier.kind != .disconnected
        {
          if earlier.kind == .added || earlier.kind == .removed, !named.contains(earlier.service) {
            named.append(earlier.service)
            if earlier.kind == .added { add(entry, by: line, of: earlier.service) }
          }
          position = earlier.previous
        }
      default: break
      }
    }

    func add(_ entry: RegistrationLog.Entry, by line: Citation, of service: ServiceID) {
      var key = InstanceKey(service, client: .none, cluster.names)
      key.host = entry.holder.host(cluster.names)
      switch entry.holder {
      case .address(let address): key.address = address
      case .connection(let client): key.client = client
      }
      guard !service.isNone, !known.contains(line.ref), line.at <= moment else { return }
      if entry.kind.isDeparture, isRequested(key, by: line) { return }
      let change = Change(
        entry.kind == .added ? .registration : .removal, of: key, by: line, cluster)
      for node in cluster.servers {
        let time = node == line.node ? line.at : entry.time(on: node)
        deliveries[node] = delivery(of: change, loggedAt: time, on: node)
      }
      body(ProviderChange(change, line: line, client: key.client, deliveries))
    }
  }

  /// True if a request accounts for the departure that a line shows, or had hidden the instance before.
  private func isRequested(_ key: InstanceKey, by line: Citation) -> Bool {
    let last = requests(at: key.host, of: key.service).last { id in
      let instance = cluster.operations[id].instance
      return cluster.operations.start(of: id) <= line.at + Tolerance.sameRequest
        && (instance.isNone || key.address.isNone || cluster.names.address(instance) == key.address)
    }
    guard let last else { return false }
    let isRecent = line.at - cluster.operations.start(of: last) <= Tolerance(isV1: true).split
    return cluster.operations[last].kind == .offline
      || cluster.operations[last].kind.hides && isRecent
  }

  private func delivery(of change: Change, loggedAt time: Instant?, on node: NodeID) -> Delivery {
    guard let time else { return Delivery(node, .unknown, .noLog) }
    let isDatum = cluster.nodes[node].isV1(at: time)
    let window = isDatum ? -Tolerance.listAfter...Tolerance.listBefore : Tolerance.listWindow
    return Delivery(
      on: node, arrival: (time + window.lowerBound)...(time + window.upperBound), of: change.made,
      by: isDatum ? .datum : .clientLine, [], cluster.clocks)
  }
}
