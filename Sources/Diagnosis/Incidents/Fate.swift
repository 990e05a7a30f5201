import Detectors
import Events
package import Primitives

/// Wrong listings of one kind, with the nodes and the time that are true of each of their instances.
package struct Fate {
  package enum Place {
    /// Each of these nodes was wrong about every instance.
    case each([InputText])
    /// The instances form two groups by their nodes, as on both sides of a cut.
    case sides([(count: Int, nodes: [InputText])])
    /// Some of these nodes were wrong about each instance.
    case some([InputText])
  }

  package let harm: Harm
  package let place: Place
  /// How long these nodes were wrong; nil if the times differ too much for one sentence.
  package let durationsMs: [Int64]?
  /// Since when they have been wrong; nil if it is over, or began at different times.
  package let since: Int64?
  /// True if the nodes were right about each instance in between.
  package let isIntermittent: Bool

  /// Times count as alike if they differ by less than Nacos needs to repair a list.
  package static let spreadMs = Tolerance().split

  /// Without `namesSides`, the nodes that all instances have in common are enough.
  init(_ harm: Harm, namesSides: Bool = false) {
    self.harm = harm
    let sides = harm.byInstance.grouped(by: \.nodes).map { (count: $0.count, nodes: $0[0].nodes) }
    let hasSides = namesSides && sides.count == 2
    let common = hasSides ? [] : harm.commonNodes
    var named = harm.byNode.filter { common.isEmpty || common.contains($0.nodes[0]) }
    if harm.instanceCount == 1, harm.isOver {
      named.removeAll { harm.longestMs - $0.longestMs > Self.spreadMs }
    }
    let own = harm.joining(named)
    let times = own.times.map(\.milliseconds)
    let areAlike = own.longestMs - (times.min() ?? 0) <= Self.spreadMs
    if hasSides {
      place = .sides(sides.sorted { $0.count > $1.count })
    } else {
      place = common.isEmpty ? .some(own.nodes) : .each(own.nodes)
    }
    durationsMs = areAlike ? times : nil
    isIntermittent = own.times.allSatisfy { $0.rowCount > 1 }
    let isUnbroken = own.times.allSatisfy { $0.rowCount == 1 }
    since = areAlike && isUnbroken && !own.isOver ? own.interval.from : nil
  }
}

/// Divides wrong listings of one kind into what can be said of them in two or three short sentences.
package struct Fates {
  /// What goes on, or else what lasted longest.
  package let main: Fate
  /// The other instances: those that are right again, or were wrong only briefly.
  package private(set) var others: Fate?
  /// The instance that was wrong longest, if `main` is over and has no common time.
  package private(set) var longest: Fate?

  /// A wrong listing is brief if the usual repair ended it, as after the start of a node.
  private static let briefMs = Fate.spreadMs + Tolerance.usualSync

  /// Nil without wrong listings.
  package init?(_ harm: Harm) {
    guard !harm.isEmpty else { return nil }
    let all = harm.byInstance
    let groups = Self.divide(all)
    let first = harm.joining(groups[0])
    main = Fate(harm.isOver ? first : first.ongoing, namesSides: true)
    if groups.count > 1 { others = Fate(harm.joining(groups[1])) }
    if harm.isOver, main.durationsMs == nil { longest = Fate(all[0]) }
  }

  /// One or two groups of the instances, which must be sorted by time, the longest first.
  private static func divide(_ all: [Harm]) -> [[Harm]] {
    guard all.allSatisfy(\.isOver) else {
      return all.prioritizing { !$0.isOver }.grouped(by: \.isOver)
    }
    let byLength = all.grouped { $0.longestMs <= briefMs }
    return all[0].longestMs > 2 * briefMs ? byLength : [all]
  }
}
