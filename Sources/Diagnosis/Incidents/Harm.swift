package import Detectors
import Events
package import Primitives

/// The totals of some wrong listings: those of an incident, or of one of its services or kinds.
///
/// A report asks for many parts of it, so these share the rows, and are grouped by numbers instead of names.
package final class Harm {
  /// A certain row, with numbers for its names.
  fileprivate struct Entry {
    /// The index in `source`.
    let row: Int
    let instance: Int
    let service: Int
    /// The rank of the node's name.
    let node: Int
    let kind: WrongListing.Kind
    let mechanism: WrongListing.Mechanism
    let drop: WrongListing.Drop?
    let from: Int64
    let to: Int64
    let isOver: Bool
    let hasEmptyPart: Bool
    let hasSubscribers: Bool
    /// -1 without a roster, so that any row with one ranks higher.
    let unnamedCount: Int
  }

  /// The most instances whose story is told one by one.
  private static let maxIndividual = 2

  private let source: [Facts.WrongListing]
  private let nodeNames: [InputText]
  /// In order of start time.
  private let entries: [Entry]
  /// The longest first.
  private lazy var entriesByInstance = entries.grouped { $0.instance }
    .sorted(on: { $0.longestMs }, by: >)
  private lazy var stale = part(entries.filter { $0.kind == .stale })
  private lazy var missing = part(entries.filter { $0.kind == .missing })

  package convenience init(_ all: [Facts.WrongListing] = []) {
    let rows = all.borrowed.filter { $0.isCertain }
    let nodeNames = Set(rows.borrowed.map { $0.node }).sorted(by: ListedTime.precedes)
    let nodes = Dictionary(uniqueKeysWithValues: zip(nodeNames, 0...))
    var instances: [Facts.Subject: (number: Int, service: Int)] = [:]
    var services: [Facts.Subject: Int] = [:]
    func numbers(of instance: Facts.Subject) -> (number: Int, service: Int) {
      if let known = instances[instance] { return known }
      let service = services[instance.serviceOnly] ?? services.count
      let new = (number: instances.count, service: service)
      instances[instance] = new
      services[instance.serviceOnly] = service
      return new
    }
    let entries = rows.indices.map { index in
      rows.borrowed.withElement(at: index) { row in
        let (instance, service) = numbers(of: row.instance)
        return Entry(
          row: index, instance: instance, service: service, node: nodes[row.node] ?? 0,
          kind: row.kind, mechanism: row.mechanism, drop: row.drop, from: row.from, to: row.to,
          isOver: row.isOver,
          hasEmptyPart: row.whileEmpty != nil, hasSubscribers: !row.subscribers.isEmpty,
          unnamedCount: row.roster?.unnamedCount ?? -1)
      }
    }
    self.init(entries, of: rows, nodeNames: nodeNames)
  }

  private init(_ entries: [Entry], of source: [Facts.WrongListing], nodeNames: [InputText]) {
    self.source = source
    self.nodeNames = nodeNames
    self.entries = entries.sorted { $0.from < $1.from }
  }

  private func part(_ entries: [Entry]) -> Harm { Harm(entries, of: source, nodeNames: nodeNames) }

  /// The certain rows, in order of start time.
  package var rows: [Facts.WrongListing] { entries.map { source[$0.row] } }
  package var first: Facts.WrongListing? { entries.first.map { source[$0.row] } }
  /// The rows of each instance, the longest first.
  package private(set) lazy var instances = entriesByInstance.map { $0.map { source[$0.row] } }
  package var instanceCount: Int { entriesByInstance.count }
  package var serviceCount: Int { Set(entries.lazy.map { $0.service }).count }

  package var isEmpty: Bool { entries.isEmpty }
  package var isOver: Bool { entries.allSatisfy { $0.isOver } }
  package var interval: Facts.Interval { entries.interval }
  /// True if totals say more than the story of any one instance.
  package var isWidespread: Bool { instanceCount > Self.maxIndividual }
  /// True if the services may have had instances that no line names, whose wrong listings the logs cannot show.
  package var mayBeUndercounted: Bool { entries.contains { $0.unnamedCount != 0 } }

  package var nodes: [InputText] { Set(entries.map { $0.node }).sorted().map { nodeNames[$0] } }
  /// The nodes that were wrong about every instance.
  package var commonNodes: [InputText] {
    guard !isEmpty else { return [] }
    return nodeNames.indices.filter { node in
      entriesByInstance.allSatisfy { $0.contains { $0.node == node } }
    }.map { nodeNames[$0] }
  }
  /// True if the same nodes were wrong about each instance.
  package var isUniform: Bool { !isEmpty && commonNodes.count == nodes.count }

  /// For each instance and node, the sum and the number of its rows.
  package var times: [(milliseconds: Int64, rowCount: Int)] {
    entriesByInstance.flatMap { $0.timesByNode }.filter { $0.rowCount > 0 }
  }

  package var subscribers: Set<InputText> {
    entries.reduce(into: []) { $0.formUnion(source[$1.row].subscribers) }
  }

  package func has(_ mechanism: WrongListing.Mechanism) -> Bool {
    entries.contains { $0.mechanism == mechanism }
  }

  package func hasOnly(_ mechanisms: WrongListing.Mechanism...) -> Bool {
    entries.allSatisfy { mechanisms.contains($0.mechanism) }
  }

  package func of(_ kind: WrongListing.Kind) -> Harm { kind == .stale ? stale : missing }

  /// A part for each instance, the longest first.
  var byInstance: [Harm] { entriesByInstance.map(part) }
  /// A part for each node, in the order of `nodes`.
  package var byNode: [Harm] {
    entries.grouped { $0.node }.sorted { $0[0].node < $1[0].node }.map(part)
  }

  package var ongoing: Harm { part(entries.filter { !$0.isOver }) }

  /// The sum of parts of this harm that have no row in common.
  package func joining(_ parts: some Sequence<Harm>) -> Harm { part(parts.flatMap { $0.entries }) }

  /// The times in which a node listed no healthy instance of a service; each service counts as one instance.
  package private(set) lazy var emptiness: Harm = {
    let parts = entries.filter { $0.hasEmptyPart }.compactMap { entry in
      var part = source[entry.row].whileEmpty
      part?.subject = source[entry.row].subject.serviceOnly
      part?.operations = []
      return part
    }
    let byServiceAndNode = parts.grouped(by: \.subject).flatMap { $0.grouped(by: \.node) }
    return Harm(byServiceAndNode.flatMap(\.mergingOverlaps))
  }()

  /// The services that were empty for longer than Nacos needs to repair a list.
  var emptiedServices: [Facts.Subject] {
    emptiness.instances.filter { $0.longestMs > Tolerance().split }.map { $0[0].subject }
  }

  /// The longest time for which one node was wrong about one instance, in ms.
  package var longestMs: Int64 { entriesByInstance.first?.longestMs ?? 0 }

  /// True if the logs do not show the end of the instance that was wrong longest, so that it may have lasted longer.
  package var isLongestCutShort: Bool {
    entriesByInstance.first?.contains { source[$0.row].isCutShort } == true
  }

  /// The longest time for which subscribers had a wrong list, in ms.
  var subscribedMs: Int64 {
    entries.filter { $0.hasSubscribers }.grouped { $0.instance }.reduce(0) { max($0, $1.longestMs) }
  }

  /// The sum of the times of all instances, each on its worst node, in ms.
  package var weightMs: Int64 { entriesByInstance.reduce(0) { $0 + $1.longestMs } }

  /// The worst first.
  package private(set) lazy var byService: [Harm] = entries.grouped { $0.service }.map(part)
    .sorted(on: { $0.impacts.map(\.gravity).max() ?? Gravity() }, by: >)

  /// The worst first; among many instances, each counts only for the mechanism that lasted longest.
  package private(set) lazy var byMechanism: [Harm] = {
    let main = entriesByInstance.flatMap { $0.byKind }.compactMap { ofKind in
      ofKind.byMechanism.max { $0.longestMs < $1.longestMs }
    }
    let counted = isWidespread ? main.flatMap { $0 } : entries
    return counted.byKind.flatMap { $0.byMechanism }.map(part).sorted(on: { $0.weightMs }, by: >)
  }()

  /// The number of instances that the services had while they were wrong; nil unless the logs show it for each.
  package private(set) lazy var population: Int? = {
    var total = 0
    for own in entries.grouped(by: { $0.service }) {
      guard let fullest = own.max(by: { $0.unnamedCount < $1.unnamedCount }),
        let roster = source[fullest.row].roster
      else { return nil }
      let count = roster.count(from: Instant(own.interval.start), to: Instant(own.interval.end))
      guard count >= Set(own.lazy.map { $0.instance }).count else { return nil }
      total += count
    }
    return total
  }()
}

extension [Harm.Entry] {
  fileprivate var interval: Facts.Interval {
    Facts.Interval(from: lazy.map { $0.from }.min(), to: lazy.map { $0.to }.max())
  }

  /// Indexed by `node`.
  fileprivate var timesByNode: [(milliseconds: Int64, rowCount: Int)] {
    reduce(into: []) { times, entry in
      while times.count <= entry.node { times.append((0, 0)) }
      times[entry.node].milliseconds += entry.to - entry.from
      times[entry.node].rowCount += 1
    }
  }

  fileprivate var longestMs: Int64 { timesByNode.lazy.map { $0.milliseconds }.max() ?? 0 }

  fileprivate var byKind: [Self] { split { $0.kind == $1.kind } }
  fileprivate var byMechanism: [Self] {
    split { $0.mechanism == $1.mechanism && $0.drop == $1.drop }
  }

  /// Groups the entries by a property that has few values, in order of first appearance.
  private func split(by isAlike: (Element, Element) -> Bool) -> [Self] {
    reduce(into: []) { groups, entry in
      guard let index = groups.firstIndex(where: { isAlike($0[0], entry) }) else {
        return groups.append([entry])
      }
      groups[index].append(entry)
    }
  }
}
