import Events
import Primitives

/// How a node's list of a service differs from its previous one.
struct ListChange {
  let service: ServiceID
  let list: ServiceObservation
  /// The sizes of the node's previous list; nil if it has pushed none since it started.
  var before: (published: Int32, delivered: Int32)?
  /// Registrations minus removals that the node has logged since.
  var growth: Int32 = 0
  /// The clients that came or went just before the list.
  var added: [ClientID] = []
  var removed: [ServiceObservation] = []

  /// Nil if the node has already logged a newer list: a push is logged when its subscriber answers.
  init?(
    _ push: Event, _ observations: [ServiceObservation], base: (published: Int32, delivered: Int32)
  ) {
    guard let last = observations.lastIndex(where: { $0.kind == .push }),
      observations[last].event.ref == push.evidence
    else { return nil }
    (service, list) = (push.service, observations[last])
    before = base.delivered >= 0 ? base : nil
    for one in observations[..<last].reversed() {
      if one.kind == .push || one.kind == .restart {
        before = one.kind == .push ? (one.published, one.delivered) : nil
        break
      }
      growth += one.kind == .add ? 1 : -1
      guard list.at - one.at <= Tolerance.usualSync else { continue }
      if one.kind == .add { added.append(one.client) } else { removed.append(one) }
    }
    guard !added.isEmpty, !removed.isEmpty else { return }
    // A client that came and went is in neither list.
    let passing = Set(added).intersection(removed.map(\.client))
    added.removeAll(where: passing.contains)
    removed.removeAll { passing.contains($0.client) }
  }

  var node: NodeID { list.event.node }
  var hidden: Int32 { list.published - list.delivered }
  var hiddenBefore: Int32? { before.map { $0.published - $0.delivered } }
  /// How many more instances the node holds than its lines account for, compared with the previous list.
  var surplus: Int32 { before.map { list.published - $0.published - growth } ?? 0 }
}
