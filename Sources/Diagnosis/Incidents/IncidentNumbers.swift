import Primitives

/// The numbers of the incidents of a whole report, which they keep in every part of it.
package struct IncidentNumbers: Sendable {
  package let count: Int
  private let byMemberID: [String: Int]

  init(_ incidents: [Incident]) {
    count = incidents.count
    let numbered = incidents.flatMap { incident -> [(String, Int)] in
      guard let number = incident.number else { return [] }
      return incident.memberIDs.map { ($0, number) }
    }
    byMemberID = Dictionary(firstOf: numbered)
  }

  /// The number of the incident that has this node problem, finding or operation.
  package subscript(id id: String) -> Int? { byMemberID[id] }

  /// The number of the incident that this one is a part of.
  package subscript(part: Incident) -> Int? {
    if let number = part.memberIDs.lazy.compactMap({ byMemberID[$0] }).first { return number }
    // A wrong listing can reach into a period that its request and its finding do not.
    let ids = part.wrongListings.lazy.flatMap { [$0.cause, $0.finding] + $0.operations }
    return ids.compactMap { $0.flatMap { byMemberID[$0] } }.first
  }
}
