import Analysis
package import Detectors
package import Primitives

/// The totals of some wrong listings: those of an incident, or of one of its services or kinds.
package struct Harm {
  /// The certain rows, in order of start time.
  package let rows: [Assessment.WrongListing]
  /// The rows of each instance, the longest first.
  package let instances: [[Assessment.WrongListing]]

  /// The most instances whose story is told one by one.
  private static let maxIndividual = 2

  package init(_ all: [Assessment.WrongListing] = []) {
    rows = all.filter(\.isCertain).sorted(on: \.from, by: <)
    instances = rows.byInstance
  }

  package var isEmpty: Bool { rows.isEmpty }
  package var isOver: Bool { rows.allSatisfy(\.isOver) }
  /// True if totals say more than the story of any one instance.
  package var isWidespread: Bool { instances.count > Self.maxIndividual }
  /// True if the services may have had instances that no line names, whose wrong listings the logs cannot show.
  package var mayBeUndercounted: Bool { rows.contains { $0.roster?.unnamedCount != 0 } }
  /// True if the same nodes were wrong about each instance.
  package var isUniform: Bool { Set(instances.map { Set($0.map(\.node)) }).count == 1 }
  package var subscribers: Set<InputText> { Set(rows.lazy.flatMap(\.subscribers)) }

  package func of(_ kind: WrongListing.Kind) -> Harm { Harm(rows.filter { $0.kind == kind }) }

  /// The times in which a node listed no healthy instance of a service; each service counts as one instance.
  package var emptiness: Harm {
    let parts = rows.compactMap(\.whileEmpty).map { part in
      var part = part
      (part.subject, part.operations) = (part.subject.serviceOnly, [])
      return part
    }
    let merged = parts.grouped(by: \.subject).flatMap { $0.grouped(by: \.node) }.flatMap(
      \.mergingOverlaps)
    return Harm(merged)
  }

  /// The services that were empty for longer than Nacos needs to repair a list.
  var emptiedServices: [Assessment.Subject] {
    emptiness.instances.filter { $0.longestMs > Tolerance().split }.map { $0[0].subject }
  }

  /// The sum of the times of all instances, each on its worst node, in ms.
  package var weightMs: Int64 { instances.reduce(0) { $0 + $1.longestMs } }

  /// The worst first.
  package var byService: [Harm] {
    rows.grouped(by: \.subject.serviceOnly).map(Harm.init).sorted(
      on: { ($0.isOver ? 0 : 1, $0.emptiedServices.count, $0.weightMs) }, by: >)
  }

  /// The worst first; among many instances, each counts only for the mechanism that lasted longest.
  package var byMechanism: [Harm] {
    let main = instances.flatMap { $0.grouped(by: \.kind) }.flatMap { own in
      own.grouped(by: \.mechanism).max { $0.longestMs < $1.longestMs } ?? []
    }
    return (isWidespread ? main : rows).grouped(by: \.kind).flatMap { $0.grouped(by: \.mechanism) }
      .map(Harm.init).sorted(
        on: \.weightMs, by: >)
  }

  /// The number of instances that the services had while they were wrong; nil unless the logs show it for each.
  package var population: Int? {
    var total = 0
    for own in rows.grouped(by: \.subject.serviceOnly) {
      guard let roster = own.compactMap(\.roster).max(by: { $0.unnamedCount < $1.unnamedCount }),
        let from = own.interval.from, let to = own.interval.to
      else { return nil }
      let count = roster.count(from: Instant(from), to: Instant(to))
      guard count >= own.byInstance.count else { return nil }
      total += count
    }
    return total
  }
}

extension [Assessment.WrongListing] {
  /// One row for each unbroken period that these rows cover, in time order.
  package var mergingOverlaps: Self {
    sorted(on: \.from, by: <).reduce(into: []) { merged, row in
      guard let last = merged.indices.last, row.from <= merged[last].to else {
        return merged.append(row)
      }
      merged[last].to = Swift.max(merged[last].to, row.to)
      merged[last].isOver = merged[last].isOver && row.isOver
    }
  }
}
