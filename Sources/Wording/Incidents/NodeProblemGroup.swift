import Primitives

/// Node problems of one kind that are reported together.
struct NodeProblemGroup {
  /// The problems in order of start time; never empty.
  let all: [Facts.NodeProblem]
  /// True if there are too many problems to list, so that only a count, some names and the times are shown.
  let isFolded: Bool

  /// The number of affected nodes from which the report gives a count and names only some of them.
  static let manyNodes = 5
  /// The number of repetitions of a node problem from which the report counts them instead of listing each.
  private static let manyTimes = 9
  /// The maximum gap between problems of one run, in ms; long enough for a rolling restart.
  private static let maxGapMs = OwnDuration.minutes(10)
  /// The maximum number of runs of node problems close in time that are reported separately.
  private static let maxSeparateRuns = 3

  var first: Facts.NodeProblem { all[0] }
  /// The distinct names of the affected nodes; both ends of a link form one name.
  let names: [InputText]
  /// The problems grouped into runs that are close in time.
  let times: [[Facts.NodeProblem]]
  var interval: Facts.Interval { all.interval }

  private init(_ all: [Facts.NodeProblem], isFolded: Bool) {
    self.all = all
    self.isFolded = isFolded
    names = NodeProblemGroup.names(all)
    times = NodeProblemGroup.times(all, maxGapMs: Self.maxGapMs)
  }

  /// Groups node problems by their description, in order of start time.
  ///
  /// Problems of a few nodes are reported per node, except for restarts. Problems of many nodes form one group per
  /// run, or a single group if they recur often.
  /// - Complexity: O(n²) in the kinds, O(n) in the problems
  static func of(_ problems: [Facts.NodeProblem]) -> [NodeProblemGroup] {
    let kinds = problems.grouped {
      [Message("\($0.kind?.rawValue ?? "") \($0.isOver)"), $0.sharedTitle]
    }
    return inOrder(kinds.flatMap { groups(of: $0) }) { $0.first }
  }

  /// Sorts elements by the start time of their first node problem.
  static func inOrder<Element>(
    _ all: [Element], by first: (Element) -> Facts.NodeProblem
  ) -> [Element] {
    all.sorted { first($0).interval.from ?? .min < first($1).interval.from ?? .min }
  }

  /// Splits node problems of one kind into the groups to report.
  private static func groups(of alike: [Facts.NodeProblem]) -> [NodeProblemGroup] {
    let canFold = !alike[0].sharedTitle.isEmpty
    guard canFold, names(alike).count >= manyNodes else {
      return alike.grouped { $0.isRestart ? nil : $0.title }.map {
        NodeProblemGroup($0, isFolded: canFold && $0.count >= manyTimes)
      }
    }
    let times = times(alike, maxGapMs: maxGapMs)
    guard times.count <= maxSeparateRuns else {
      return [NodeProblemGroup(alike, isFolded: true)]
    }
    return times.flatMap { time in
      names(time).count > 1
        ? [NodeProblemGroup(time, isFolded: true)]
        : time.map { NodeProblemGroup([$0], isFolded: false) }
    }
  }

  static func names(_ all: [Facts.NodeProblem]) -> [InputText] {
    all.flatMap { $0.kind == .link ? [$0.nodes.joined(separator: " – ")] : $0.nodes }.distinct
  }

  /// Splits problems, which must be sorted by start time, wherever more than `maxGapMs` lie between them.
  static func times(_ all: [Facts.NodeProblem], maxGapMs: Int64) -> [[Facts.NodeProblem]] {
    var times: [[Facts.NodeProblem]] = []
    var end = Int64.min
    for one in all {
      let from = one.interval.from ?? .min
      if times.isEmpty || from > end {
        times.append([one])
      } else {
        times[times.count - 1].append(one)
      }
      end = max(end, (one.interval.to ?? from) + maxGapMs)
    }
    return times
  }
}
