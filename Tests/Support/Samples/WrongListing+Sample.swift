import Cluster
import Events
import Primitives

@testable import Detectors
@testable import Diagnosis

extension [Facts.WrongListing] {
  /// A row for each of these hosts of 10.0.0.0/24 on each of these nodes.
  ///
  /// Seconds count from `SampleReports.start`. With `empties`, the node lists no instance of the service meanwhile.
  static func wrong(
    _ kind: WrongListing.Kind, _ service: InputText, hosts: ClosedRange<Int>, on nodes: [Int] = [1],
    during seconds: Range<Int64>, isOver: Bool = true,
    by mechanism: WrongListing.Mechanism = .unknown,
    drop: WrongListing.Drop? = nil, isSubscribed: Bool = false, empties: Bool = false
  ) -> Self {
    let from = Instant(SampleReports.start + seconds.lowerBound * 1_000)
    let to = Instant(SampleReports.start + seconds.upperBound * 1_000)
    let found = WrongListing(
      kind: kind, key: InstanceKey(.none, client: .none, SymbolTable()), node: .none, from: from,
      to: isOver ? to : nil,
      isCertain: true, mechanism: mechanism, drop: drop, origin: from, evidence: [],
      emptyPeriod: empties ? from..<to : nil)
    return hosts.flatMap { host in
      nodes.map { node in
        let subject = Facts.Subject(service: service, ip: "10.0.0.\(host)", port: 80)
        var row = Facts.WrongListing(found, subject, on: "node\(node)", at: to)
        row.subscribers = isSubscribed ? ["10.0.9.9"] : []
        return row
      }
    }
  }
}

extension Facts {
  /// Ten minutes of three nodes, with these rows.
  static func sample(rows: [WrongListing]) -> Self {
    var facts = Self()
    facts.span = Interval(from: SampleReports.start - 60_000, to: SampleReports.start + 540_000)
    facts.nodes = (1...3).map { SampleReports.node($0) }
    facts.wrongListings = rows
    return facts
  }
}

extension Incident {
  /// An incident that consists of these rows.
  init(rows: [Facts.WrongListing]) {
    self.init(kind: .other)
    wrongListings = rows
    harm = Harm(rows)
  }
}
