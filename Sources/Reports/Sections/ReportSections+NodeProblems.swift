/// Node problems of one kind that are reported together.
struct NodeProblemGroup {
  /// The problems in order of start time; never empty.
  let all: [Report.NodeProblem]
  /// True if there are too many problems to list, so that only a count, some names and the times are shown.
  let isFolded: Bool

  /// The number of affected nodes from which the report gives a count and names only some of them.
  static let manyNodes = 5
  /// The number of repetitions of a node problem from which the report counts them instead of listing each.
  private static let manyTimes = 9
  /// The maximum gap between problems of one episode, in ms; long enough for a rolling restart.
  private static let maxGapMs: Int64 = 600_000
  /// The maximum number of episodes (runs of node problems close in time) that are reported separately.
  private static let maxSeparateEpisodes = 3

  var first: Report.NodeProblem { all[0] }
  /// The distinct names of the affected nodes; both ends of a link form one name.
  let names: [String]
  /// The problems grouped into episodes that are close in time.
  let times: [[Report.NodeProblem]]
  var interval: Report.Interval { all.interval }

  private init(_ all: [Report.NodeProblem], isFolded: Bool) {
    self.all = all
    self.isFolded = isFolded
    names = NodeProblemGroup.names(all)
    times = NodeProblemGroup.times(all)
  }

  /// Groups node problems by their description, in order of start time.
  ///
  /// Problems of a few nodes are reported per node, except for restarts. Problems of many nodes form one group per
  /// episode, or a single group if they recur often.
  /// - Complexity: O(n²) in the kinds, O(n) in the problems
  static func of(_ disturbances: [Report.NodeProblem]) -> [NodeProblemGroup] {
    let kinds = disturbances.grouped { "\($0.kind) \($0.isOver) \($0.groupTexts.title.en)" }
    return inOrder(kinds.flatMap { groups(of: $0) }) { $0.first }
  }

  /// Sorts elements by the start time of their first node problem.
  static func inOrder<Element>(
    _ all: [Element], by first: (Element) -> Report.NodeProblem
  ) -> [Element] {
    all.sorted { first($0).interval.from ?? .min < first($1).interval.from ?? .min }
  }

  /// Splits node problems of one kind into the groups to report.
  private static func groups(of alike: [Report.NodeProblem]) -> [NodeProblemGroup] {
    let canFold = !alike[0].groupTexts.title.en.isEmpty
    guard canFold, names(alike).count >= manyNodes else {
      return alike.grouped { $0.isRestart ? "" : $0.title.en }.map {
        NodeProblemGroup($0, isFolded: canFold && $0.count >= manyTimes)
      }
    }
    let times = times(alike)
    guard times.count <= maxSeparateEpisodes else {
      return [NodeProblemGroup(alike, isFolded: true)]
    }
    return times.flatMap { time in
      names(time).count > 1
        ? [NodeProblemGroup(time, isFolded: true)]
        : time.map { NodeProblemGroup([$0], isFolded: false) }
    }
  }

  static func names(_ all: [Report.NodeProblem]) -> [String] {
    var seen: Set<String> = []
    return all.flatMap { one in
      one.kind == "link" ? [one.nodes.joined(separator: " – ")] : one.nodes
    }.filter { seen.insert($0).inserted }
  }

  private static func times(_ all: [Report.NodeProblem]) -> [[Report.NodeProblem]] {
    var times: [[Report.NodeProblem]] = []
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

extension [Report.NodeProblem] {
  /// The interval that covers all problems, which must be sorted by start time.
  var interval: Report.Interval {
    Report.Interval(from: first?.interval.from, to: compactMap(\.interval.to).max())
  }
}

/// Texts about groups of node problems.
extension ReportSections {
  /// The group's title, with the numbers of nodes and repetitions if it is summarised.
  func title(_ problems: NodeProblemGroup) -> RichText {
    let count = problems.names.count
    guard problems.isFolded else { return localized(problems.first.title) }
    let title =
      count == 1
      ? localized(problems.first.title)
      : words(problems.first.groupTexts.title, ["count": "\(count)"])
    let times = count == 1 ? problems.all.map { [$0] } : problems.times
    guard times.count > 1, let last = times.last else { return title }
    let time = clock.span(last.interval, isOver: problems.first.isOver)
    return title + words(WordingAnswer.again, ["count": "\(times.count)", "time": time])
  }

  /// The first few affected nodes, followed by the number of remaining ones.
  func abbreviatedNames(of problems: NodeProblemGroup) -> RichText {
    let names = problems.names
    return abbreviatedList(
      names, names.count > NodeProblemGroup.manyNodes ? ShortAnswerBuilder.maxNames : names.count)
  }

  /// The advice for a group of node problems.
  func advice(_ problems: NodeProblemGroup) -> [Report.Text] {
    guard problems.isFolded, problems.names.count > 1 else { return problems.first.advice }
    let advice = problems.first.groupTexts.advice
    return advice.en.isEmpty ? [] : [advice]
  }

  // MARK: consequences

  /// One sentence per set of nodes with missing instances, naming the services, or the instance if it is the only one.
  func lacking(_ one: Report.NodeProblem) -> [RichText] {
    one.missingInstances.grouped(by: \.nodes).map { group in
      let names = group.map(\.subject).grouped(by: \.serviceOnly).map { instances in
        subject(instances.count == 1 ? instances[0].short : instances[0].serviceOnly)
      }
      return words(
        WordingAnswer.lacking,
        [
          "nodes": abbreviatedList(group[0].nodes, NodeProblemGroup.manyNodes),
          "count": "\(group.count)",
          "names": abbreviatedList(names, ShortAnswerBuilder.maxNames, separator: words.listComma),
        ])
    }
  }
}

extension Report {
  /// The report without the findings that are listed under a node problem.
  ///
  /// Results of user operations and failed calls are kept, because they get their own explanation.
  var withoutConsequences: Report {
    guard !nodeProblems.isEmpty else { return self }
    let listed = consequenceIDs
    return without(
      findings: Set(
        findings.filter { listed.contains($0.id) && !$0.isOperationResult && $0.calls == nil }.map(
          \.id)))
  }
}

extension Report.Subject {
  /// The subject without its client id if the IP address is known.
  var short: Report.Subject {
    var copy = self
    if ip != nil { copy.client = nil }
    return copy
  }

  /// The subject reduced to its namespace, group and service.
  var serviceOnly: Report.Subject {
    Report.Subject(namespace: namespace, group: group, service: service)
  }
}

extension Report.Finding {
  /// True if the finding reports a bad result of a requested operation.
  fileprivate var isOperationResult: Bool {
    severity >= .warning && subject != Report.Subject()
      && (nodes.operated != nil || nodes.executed != nil)
  }
}
