import Events
package import Primitives

/// The time for which a gRPC connection published a service.
package struct Publication {
  package struct Key: Hashable {
    let service: ServiceID
    let host: NameID

    init(_ service: ServiceID, host: NameID) {
      self.service = service
      self.host = host
    }
  }

  package let client: ClientID
  package let from: Instant
  /// Nil if it still does.
  package fileprivate(set) var to: Instant?
}

extension Clients {
  /// The publication of a service from a host at a time, lasting on through the reconnects of its client.
  package func publication(
    of service: ServiceID, from host: NameID, at time: Instant,
    among all: [Publication.Key: [Publication]]
  ) -> Publication? {
    let own = all[Publication.Key(service, host: host), default: []]
    let ofAnyService = all[Publication.Key(.none, host: host), default: []]
    guard
      var open = (ofAnyService + own).last(where: { $0.from <= time && !$0.to.happened(by: time) })
    else { return nil }
    for next in own where next.from > time {
      let gapMs = next.from - (open.to ?? next.from)
      // No process starts as quickly as a client reconnects.
      let isPrompt = open.to != nil && abs(gapMs) <= NacosTiming.clientReconnect
      if isPrompt || isReconnect(next.client) && gapMs <= Tolerance.reconnectAfterLoss {
        open.to = next.to
      }
    }
    return open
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
