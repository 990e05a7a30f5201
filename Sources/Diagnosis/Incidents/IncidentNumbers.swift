import Primitives

/// The numbers of the incidents of a whole report, which they keep in every part of it.
package struct IncidentNumbers: Sendable {
  package let count: Int
  private let byMemberID: [String: Int]

  init(_ incidents: [Incident]) {
    count = incidents.count
    let numbered = incidents.flatMap { incident in incident.memberIDs.map { ($0, incident.number) }
    }
    byMemberID = Dictionary(firstOf: numbered.compactMap { id, number in number.map { (id, $0) } })
  }

  /// The number of the incident that has this node problem, finding or operation.
  package subscript(id id: String) -> Int? { byMemberID[id] }

  /// The number of the incident that this one is a part of.
  package subscript(part: Incident) -> Int? {
    part.memberIDs.lazy.compactMap { byMemberID[$0] }.first
  }
}
