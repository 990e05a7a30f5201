package import Primitives

/// A registration, and the other nodes that logged their copy of it within the usual time.
package struct Arrival {
  package let key: InstanceKey
  package let node: NodeID
  package let at: Instant
  package let copies: [(node: NodeID, delayMs: Int64)]
}

/// The time for which a gRPC connection published a service.
package struct Publication {
  package struct Key: Hashable {
    let service: ServiceID
    let host: NameID

    package init(_ service: ServiceID, host: NameID) {
      self.service = service
      self.host = host
    }
  }

  package let client: ClientID
  package let from: Instant
  /// Nil if it still does.
  package fileprivate(set) var to: Instant?
}

// What the nodes' own lines say about ordinary registrations, without a replay.
extension ClusterState {
  /// Calls `body` for each registration that reached another node in time; later copies are wrong listings.
  package func eachArrival(_ body: (Arrival) -> Void) {
    let servers = servers
    for entry in registrations.entries where entry.kind == .added && !entry.service.isNone {
      let copies = servers.filter { $0 != entry.first.node }.compactMap { node in
        entry.time(on: node).map { (node: node, delayMs: $0 - entry.first.at) }
      }
      guard !copies.isEmpty else { continue }
      var key = InstanceKey(entry.service, client: .none, names)
      key.host = entry.holder.host(names)
      switch entry.holder {
      case .address(let address): key.address = address
      case .connection(let client): key.client = client
      }
      body(Arrival(key: key, node: entry.first.node, at: entry.first.at, copies: copies))
    }
  }

  /// The publications of the gRPC connections, oldest first, by their service and host.
  package var publications: [Publication.Key: [Publication]] {
    var all: [Publication.Key: [Publication]] = [:]
    var open: [ClientID: [(key: Publication.Key, index: Int)]] = [:]
    for entry in registrations.entries {
      guard case .connection(let client) = entry.holder else { continue }
      func isOfEntry(_ key: Publication.Key) -> Bool {
        entry.service.isNone || key.service == entry.service
      }
      if entry.kind.isDeparture, entry.previous == 0 {
        // It registered before the logs begin. A disconnect names no service, so its key has none.
        let key = Publication.Key(entry.service, host: names.ip(client))
        all[key, default: []].append(
          Publication(client: client, from: .distantPast, to: entry.first.at))
      } else if entry.kind.isDeparture {
        for (key, index) in open[client, default: []] where isOfEntry(key) {
          all[key]?[index].to = entry.first.at
        }
        open[client]?.removeAll { isOfEntry($0.key) }
      } else if entry.kind == .added,
        !open[client, default: []].contains(where: { isOfEntry($0.key) })
      {
        let key = Publication.Key(entry.service, host: names.ip(client))
        open[client, default: []].append((key, all[key, default: []].count))
        all[key, default: []].append(Publication(client: client, from: entry.first.at))
      }
    }
    return all
  }
}
