package import Events
package import Primitives

/// Recent HTTP registrations, used to explain why an instance reappeared.
package struct RecentRegistrations: Sendable {
  package struct HTTPRegistration: Sendable {
    package var instance: InstanceID
    /// The time at which processing began, on the reference clock.
    ///
    /// It finished within the second that starts at `ended`.
    package var began: Instant
    package var ended: Instant
    package var node: NodeID
    package var status: UInt16
    package var citation: Citation
  }

  private var rows: [HTTPRegistration] = []
  private var byInstance: [InstanceID: [Int]] = [:]
  private var dropped = 0

  /// Number of registrations currently stored.
  var count: Int { rows.count }

  mutating func append(_ event: Event) {
    guard !event.instance.isNone else { return }
    byInstance[event.instance, default: []].append(dropped + rows.count)
    rows.append(
      HTTPRegistration(
        instance: event.instance, began: event.at - Int64(event.took), ended: event.at,
        node: event.node, status: event.status, citation: Citation(event)))
  }

  mutating func expire(before limit: Instant) {
    let cut = rows.firstIndex { $0.ended >= limit } ?? rows.count
    guard cut > 0 else { return }
    for row in rows[..<cut] {
      guard var list = byInstance[row.instance] else { continue }
      list.removeAll { $0 < dropped + cut }
      byInstance[row.instance] = list.isEmpty ? nil : list
    }
    rows.removeFirst(cut)
    dropped += cut
  }

  /// Registrations of `instance` that ended in `from...to`, oldest first.
  package func of(_ instance: InstanceID, from: Instant, to: Instant) -> [HTTPRegistration] {
    (byInstance[instance] ?? []).map { rows[$0 - dropped] }
      .filter { $0.ended >= from && $0.ended <= to }
      .sorted { ($0.ended, $0.node) < ($1.ended, $1.node) }
  }
}
