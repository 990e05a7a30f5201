import Analysis
import Detectors
package import Primitives

/// Detects problems that hit many clusters at once, which points to a common external cause.
package struct SharedProblems: Sendable {
  /// The starts of problems that several clusters may share, by kind of problem.
  private var occurrences: [String: [ProblemOccurrence]] = [:]

  package init() {}

  /// Records the problems of the cluster with this index.
  package mutating func add(_ facts: Facts, of cluster: Int) {
    for (kind, interval) in facts.problemOccurrences {
      occurrences[kind, default: []].append(ProblemOccurrence(cluster: cluster, interval: interval))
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
  struct ProblemOccurrence: Sendable {
    /// The cluster's index, in insertion order.
    var cluster: Int
    var interval: Facts.Interval
    var at: Int64 { interval.from ?? 0 }
  }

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
    let minutes = max(1, ((span.to ?? 0) - (span.from ?? 0)) / SharedProblems.simultaneousMs)
    var groups: [(kind: String, all: [ProblemOccurrence])] = []
    for (kind, all) in occurrences {
      groups += SharedProblems.groups(of: all, minutes: Double(minutes)).map { (kind, $0) }
    }
    groups.sort { ($0.all[0].at, $0.kind) < ($1.all[0].at, $1.kind) }
    var begin = Int64.min
    var events: [[(kind: String, all: [ProblemOccurrence])]] = []
    for group in groups {
      if let last = events.indices.last, group.all[0].at - begin < SharedProblems.simultaneousMs {
        events[last].append(group)
      } else {
        events.append([group])
        begin = group.all[0].at
      }
    }
    return events.map { event($0, names: names) }
  }

  private func event(
    _ groups: [(kind: String, all: [ProblemOccurrence])], names clusters: [InputText]
  ) -> Event {
    let all = groups.flatMap(\.all).sorted { ($0.at, $0.cluster) < ($1.at, $1.cluster) }
    var seen: Set<Int> = []
    let names = all.filter { seen.insert($0.cluster).inserted }.map { clusters[$0.cluster] }
    let kinds = groups.map { (kind: $0.kind, count: $0.all.count) }
    return Event(
      kinds: kinds.sorted { $0.count != $1.count ? $0.count > $1.count : $0.kind < $1.kind },
      clusters: names,
      interval: Facts.Interval(from: all.first?.at, to: all.compactMap(\.interval.to).max()))
  }

  /// Groups occurrences that began in the same minute; each group is in time order and has a cluster only once.
  ///
  /// The busiest minute is extracted first, so that an earlier outlier does not split it.
  private static func groups(of all: [ProblemOccurrence], minutes: Double) -> [[ProblemOccurrence]]
  {
    var rest = all.sorted { ($0.at, $0.cluster) < ($1.at, $1.cluster) }
    var groups: [[ProblemOccurrence]] = []
    while groups.count < maxEventsPerKind, let minute = fullestMinute(rest) {
      guard !isCoincidence(minute.count, of: rest.count, minutes: minutes) else { break }
      groups.append(Array(rest[minute]))
      rest.removeSubrange(minute)
    }
    return groups
  }

  private static func fullestMinute(_ sorted: [ProblemOccurrence]) -> Range<Int>? {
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
  var problemOccurrences: [(kind: String, interval: Interval)] {
    // A fault already present when the logs begin has no known start time.
    let start = (span.from ?? .min) &+ Tolerance.sameMoment
    let faults = standaloneFindings.filter {
      $0.severity >= .warning && !$0.isStanding && !$0.isAboutLogs
        && $0.interval.from ?? .min > start
    }
    let all =
      nodeProblems.filter { $0.kind != .misconfigured }.map {
        ($0.kind?.rawValue ?? "", $0.interval)
      }
      + faults.map { ($0.rule, $0.interval) }
    var last: [String: Int64] = [:]
    var beginnings: [(kind: String, interval: Interval)] = []
    for (kind, interval) in all.sorted(by: { $0.1.from ?? .min < $1.1.from ?? .min }) {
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
