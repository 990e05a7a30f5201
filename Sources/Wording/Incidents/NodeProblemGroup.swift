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
    names = Self.names(all)
    times = Self.runs(all)
  }

  /// Groups node problems by their description, in order of start time.
  ///
  /// Problems of a few nodes are reported per node, except for restarts. Problems of many nodes form one group per
  /// run, or a single group if they recur often.
  /// - Complexity: O(n²) in the kinds, O(n) in the problems
  static func of(_ problems: [Facts.NodeProblem]) -> [NodeProblemGroup] {
    let kinds = problems.grouped {
      Key(kind: $0.kind?.rawValue, isOver: $0.isOver, title: $0.sharedTitle)
    }
    return kinds.flatMap(groups).sorted(on: \.first.interval.lowerBound, by: <)
  }

  private struct Key: Hashable {
    var kind: String?
    var isOver: Bool
    /// Several templates can share this title, so their ids would split a group.
    var title: Message
  }

  /// Splits node problems of one kind into the groups to report.
  private static func groups(of alike: [Facts.NodeProblem]) -> [NodeProblemGroup] {
    let canFold = !alike[0].sharedTitle.isEmpty
    guard canFold, names(alike).count >= manyNodes else {
      return alike.grouped { $0.isRestart ? nil : $0.title }.map {
        NodeProblemGroup($0, isFolded: canFold && $0.count >= manyTimes)
      }
    }
    let runs = runs(alike)
    guard runs.count <= maxSeparateRuns else { return [NodeProblemGroup(alike, isFolded: true)] }
    return runs.flatMap { run in
      names(run).count > 1
        ? [NodeProblemGroup(run, isFolded: true)]
        : run.map { NodeProblemGroup([$0], isFolded: false) }
    }
  }

  static func names(_ all: [Facts.NodeProblem]) -> [InputText] {
    all.flatMap { $0.kind == .link ? [$0.nodes.joined(separator: " – ")] : $0.nodes }.distinct
  }

  /// Splits problems, which must be sorted by start time, wherever more than `maxGapMs` lie between them.
  private static func runs(_ all: [Facts.NodeProblem]) -> [[Facts.NodeProblem]] {
    var runs: [[Facts.NodeProblem]] = []
    var end = Int64.min
    for problem in all {
      let from = problem.interval.lowerBound
      if runs.isEmpty || from > end { runs.append([]) }
      runs[runs.count - 1].append(problem)
      end = max(end, (problem.interval.to ?? from) + maxGapMs)
    }
    return runs
  }
}

extension Facts.NodeProblem {
  /// Whether one title can describe both problems, or neither has a title for many nodes.
  func sharesTitle(with other: Self) -> Bool { sharedTitle == other.sharedTitle }
}
