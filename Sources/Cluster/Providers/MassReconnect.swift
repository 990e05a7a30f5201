package import Events
import Primitives

/// Many gRPC providers lost their connections together, and their hosts registered again only afterwards.
package struct MassReconnect {
  package var firstDrop: Citation
  package var lastDrop: Citation
  package var firstReturn: Citation
  package var hostCount: Int
}

extension Clients {
  /// The times at which at least `minHostCount` hosts were dropped without a deregistration, and came back.
  ///
  /// A node drops the clients that fell silent together within one idle period. This needs only `naming-server.log`.
  /// - Complexity: O(entries of the registration log)
  package func massReconnects(minHostCount: Int) -> [MassReconnect] {
    var drops: [(host: NameID, line: Citation)] = []
    var arrivals: [NameID: [Citation]] = [:]
    let entries = registrations.entries
    for entry in entries {
      guard case .connection(let client) = entry.holder, case let host = names.ip(client),
        !host.isNone
      else { continue }
      let before = entry.previous > 0 ? entries[Int(entry.previous) - 1].kind : nil
      if entry.kind == .added, before == nil {
        arrivals[host, default: []].append(entry.first.citation)
      } else if entry.kind == .disconnected, before?.isDeparture != true {
        drops.append((host, entry.first.citation))
      }
    }
    var all: [MassReconnect] = []
    var rest = drops.compactMap { host, line in
      arrivals[host]?.first { (1...OperationStore.window).contains($0.at - line.at) }
        .map { (host: host, line: line, comeback: $0) }
    }[...]
    while let first = rest.first {
      let group = rest.prefix { $0.line.at - first.line.at <= NacosTiming.idleConnection }
      let hostCount = Set(group.map(\.host)).count
      guard hostCount >= minHostCount, let last = group.last,
        let back = group.map(\.comeback).min(by: { $0.at < $1.at }), back.at > last.line.at
      else {
        rest.removeFirst()
        continue
      }
      rest.removeFirst(group.count)
      all.append(
        MassReconnect(
          firstDrop: first.line, lastDrop: last.line, firstReturn: back, hostCount: hostCount))
    }
    return all
  }
}
