import Detectors
import Events
package import Primitives

/// Detects problems that hit many clusters at once, which points to a common external cause.
package struct SharedProblems: Sendable {
  /// The starts of problems that several clusters may share, by kind of problem.
  private var occurrences: [String: [Occurrence]] = [:]

  package init() {}

  /// Records the problems of the cluster with this index.
  package mutating func add(_ facts: Facts, of cluster: Int) {
    for (kind, interval) in facts.problemOccurrences {
      occurrences[kind, default: []].append(Occurrence(cluster: cluster, interval: interval))
    }
  }

  /// A problem that began in many clusters within one minute.
  package struct Event: Sendable {
    /// The rules and kinds of node problem, each with its number of clusters, the most frequent first.
    package var kinds: [(kind: String, count: Int)]
    /// Names of the affected clusters, in the order they were hit.
    package var clusters: [InputText]
    /// The time from the problem's start in the first cluster to its end in the last.
    package var interval: Facts.Interval
  }

  /// One occurrence of a problem in one cluster.
  private struct Occurrence: Sendable {
    /// The cluster's index, in insertion order.
    var cluster: Int
    var interval: Facts.Interval
    var at: Int64 { interval.start }
    var order: (Int64, Int) { (at, cluster) }
  }

  private typealias Group = (kind: String, all: [Occurrence])

  /// Problems that begin in different clusters within this many ms of each other may count as one shared problem.
  ///
  /// Cluster clocks differ by seconds, and Nacos timeouts take up to half a minute to fire.
  static let simultaneousMs = OwnDuration.minutes(1)
  /// The minimum number of clusters in a shared problem; fewer are a coincidence.
  private static let minClusters = 3
  /// The maximum number of shared problems reported per kind.
  private static let maxEventsPerKind = 50

  /// The problems that many clusters share, in time order; `names` are those of the clusters by index.
  package func events(during span: Facts.Interval, names: [InputText]) -> [Event] {
    let minutes = Double(max(1, (span.end - span.start) / Self.simultaneousMs))
    let groups = occurrences.flatMap { kind, all in
      Self.groups(of: all, minutes: minutes).map { Group(kind, $0) }
    }
    var events: [[Group]] = []
    for group in groups.sorted(on: { ($0.all[0].at, $0.kind) }, by: <) {
      if let first = events.last?.first, group.all[0].at - first.all[0].at < Self.simultaneousMs {
        events[events.count - 1].append(group)
      } else {
        events.append([group])
      }
    }
    return events.map { event($0, names: names) }
  }

  private func event(_ groups: [Group], names: [InputText]) -> Event {
    let all = groups.flatMap(\.all).sorted(on: \.order, by: <)
    let kinds = groups.map { (kind: $0.kind, count: $0.all.count) }
    return Event(
      kinds: kinds.sorted(on: { (-$0.count, $0.kind) }, by: <),
      clusters: all.map(\.cluster).distinct.map { names[$0] },
      interval: Facts.Interval(from: all.first?.at, to: all.compactMap(\.interval.to).max()))
  }

  /// Groups occurrences that began in the same minute; each group is in time order and has a cluster only once.
  ///
  /// The busiest minute is extracted first, so that an earlier outlier does not split it.
  private static func groups(of all: [Occurrence], minutes: Double) -> [[Occurrence]] {
    var rest = all.sorted(on: \.order, by: <)
    var groups: [[Occurrence]] = []
    while groups.count < maxEventsPerKind, let minute = fullestMinute(rest) {
      guard !isCoincidence(minute.count, of: rest.count, minutes: minutes) else { break }
      groups.append(Array(rest[minute]))
      rest.removeSubrange(minute)
    }
    return groups
  }

  private static func fullestMinute(_ sorted: [Occurrence]) -> Range<Int>? {
    var best: Range<Int>?
    var first = 0
    for last in sorted.indices {
      while sorted[last].at - sorted[first].at >= simultaneousMs { first += 1 }
      if last + 1 - first > best?.count ?? 0 { best = first..<last + 1 }
    }
    return best
  }

  /// True if `count` occurrences in one minute can be a coincidence.
  ///
  /// Among ten thousand clusters, several are restarted in any minute.
  ///
  /// The threshold is six standard deviations above the Poisson mean of the other minutes.
  private static func isCoincidence(_ count: Int, of all: Int, minutes: Double) -> Bool {
    let mean = Double(all - count) / minutes
    return count < minClusters || Double(count) <= 1 + mean + 6 * mean.squareRoot()
  }
}

extension Facts {
  /// Problems that other clusters may share: node problems, and faults that no node problem explains.
  ///
  /// Each kind is listed at most once a minute, and the list has at most `maxOccurrences` elements.
  fileprivate var problemOccurrences: [(kind: String, interval: Interval)] {
    // A fault already present when the logs begin has no known start time.
    let start = span.lowerBound &+ Tolerance.sameMoment
    let faults = standaloneFindings.filter { finding in
      guard finding.severity >= .warning, finding.interval.begins(after: start) else {
        return false
      }
      return !finding.isStanding && !finding.isAboutLogs
    }
    let problems = nodeProblems.filter { $0.kind != .misconfigured }
    let all =
      problems.map { ($0.kind?.rawValue ?? "", $0.interval) }
      + faults.map { ($0.rule, $0.interval) }
    var last: [String: Int64] = [:]
    var beginnings: [(kind: String, interval: Interval)] = []
    for (kind, interval) in all.sorted(on: \.1.lowerBound, by: <) {
      guard let from = interval.from, !SyntheticTime.holds(from),
        beginnings.count < Facts.maxOccurrences
      else { continue }
      if let before = last[kind], from - before < SharedProblems.simultaneousMs { continue }
      last[kind] = from
      beginnings.append((kind, interval))
    }
    return beginnings
  }

  private static let maxOccurrences = 100
}
