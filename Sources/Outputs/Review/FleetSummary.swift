package import Primitives

/// A summary of many clusters: which need attention, and which problems hit several at the same time.
///
///     report ─▶ Cluster (what is left to do, a few lines) ─▶ worst first
///            └▶ when node problems and faults began        ─▶ events that many have in common
///
/// Reports are added one at a time and not retained; the summary of each has a bounded size.
package struct FleetSummary: Sendable {
  /// The health of a cluster, the most urgent case first.
  package enum ClusterHealth: String, Sendable, CaseIterable {
    case leftToDo = "left-to-do"
    /// Something should be checked, but it is not urgent.
    case toCheck = "to-check"
    /// No task was found, but some logs could not be read.
    case inputMissing = "input-missing"
    case well
  }

  /// Something that is left to do, or to be checked, in a cluster.
  package struct ClusterTask: Sendable {
    /// The rule id, or the kind of node problem or unresolved issue.
    package var kind: String
    package var severity: Severity
    /// True if action is definitely needed, false if the user only has to check.
    package var isUrgent: Bool
    /// The time at which the problem began, in ms since the epoch.
    package var since: Int64?
    package var text: Message
    /// The first recommended step.
    package var advice: Message
    /// A shell command that fixes the problem, or nil if no single request does.
    package var command: InputText?
    /// Number of similar findings merged into this task; the text is from the first.
    package var count = 1
  }

  /// The summary of one cluster's report.
  package struct ClusterSummary: Sendable {
    package var name: InputText
    /// The location from which the cluster's report was read.
    package var source: InputText
    package var state: ClusterHealth
    package var span: Facts.Interval
    /// The highest severity of any finding or task, or nil if there is none.
    package var severity: Severity?
    /// The highest severity of any task.
    package var openSeverity: Severity?
    /// The most severe tasks, at most `FleetSummary.maxTasks`.
    package var tasks: [ClusterTask]
    /// The total number of tasks, including those omitted from `tasks`.
    package var taskCount: Int
    /// The message for the first unreadable input, and the number of unreadable inputs.
    package var missing: (first: Message, count: Int)?
    /// True if no record or saved response was read and no member answered.
    package var isUnread: Bool
  }

  /// The maximum number of tasks stored per cluster.
  package static let maxTasks = 3

  /// The cluster summaries; `finish` sorts them worst first.
  package internal(set) var clusters: [ClusterSummary] = []
  /// Reports that could not be read, in input order.
  package private(set) var unread: [Facts.InputProblem] = []
  /// Problems that hit many clusters at once, in time order; set by `finish`.
  package internal(set) var events: [SharedProblem] = []
  /// The distinct time zones of the nodes' logs.
  package private(set) var zones: [[Facts.Zone]] = []
  /// Start times of problems that several clusters may share, by kind of problem.
  var occurrences: [String: [ProblemOccurrence]] = [:]

  package init() {}

  /// Adds the summary of one cluster's report.
  /// - Complexity: O(findings)
  package mutating func add(_ whole: Facts, name: InputText, source: InputText) {
    let facts = whole.withoutKnown
    let place = clusters.count
    let tasks = facts.fleetTasks
    let missing = facts.missing
    let severities = facts.severities
    let state: ClusterHealth =
      tasks.first.map { $0.isUrgent ? .leftToDo : .toCheck }
      ?? (missing == nil ? .well : .inputMissing)
    clusters.append(
      ClusterSummary(
        name: name, source: source, state: state, span: facts.span,
        severity: severities.all, openSeverity: severities.open,
        tasks: Array(tasks.prefix(FleetSummary.maxTasks)), taskCount: tasks.count, missing: missing,
        isUnread: facts.isUnread))
    for (kind, interval) in facts.problemOccurrences {
      occurrences[kind, default: []].append(ProblemOccurrence(cluster: place, interval: interval))
    }
    for node in facts.nodes where !node.zone.isEmpty && zones.count < FleetSummary.maxZones {
      let offsets = node.zone.map(\.offset)
      if !zones.contains(where: { $0.map(\.offset) == offsets }) { zones.append(node.zone) }
    }
  }

  /// The maximum number of time zones stored; two are enough to know that they differ.
  private static let maxZones = 2

  /// Records that a report could not be read.
  package mutating func add(unread source: InputText, because reason: Message) {
    unread.append(Facts.InputProblem(source, reason))
  }

  /// Sorts the clusters, replaces duplicate names by the report's source, and finds shared problems.
  /// - Complexity: O(n log n) in clusters and in what happened to them
  package mutating func finish() {
    let clustersByName = Dictionary(grouping: clusters, by: \.name)
    for place in clusters.indices where clustersByName[clusters[place].name]?.count ?? 0 > 1 {
      clusters[place].name = clusters[place].source
    }
    findEvents()
    func key(_ one: ClusterSummary) -> (Int, Int, Int, InputText) {
      let worst = one.tasks.map(\.severity.rank).max() ?? 0
      return (one.state.rank, -worst, -one.taskCount, one.name)
    }
    clusters.sort { key($0) < key($1) }
  }

  /// The number of clusters in the given state.
  package func count(_ state: ClusterHealth) -> Int { clusters.count { $0.state == state } }

  /// The number of clusters of which nothing was read.
  package var unreadClusterCount: Int { clusters.count(where: \.isUnread) }

  /// The time range covered by the logs of all clusters.
  package var span: Facts.Interval {
    let spans = clusters.map(\.span)
    return Facts.Interval(
      from: spans.compactMap(\.from).filter { !SyntheticTime.holds($0) }.min(),
      to: spans.compactMap(\.to).filter { !SyntheticTime.holds($0) }.max())
  }

  /// True if any cluster has a finding or task of at least this severity.
  package func has(from level: Severity, ignoringHealed: Bool = false) -> Bool {
    clusters.compactMap { ignoringHealed ? $0.openSeverity : $0.severity }.contains { $0 >= level }
  }
}

extension Facts {
  /// The report's tasks, most severe first, with similar findings merged.
  fileprivate var fleetTasks: [FleetSummary.ClusterTask] {
    let tasks = tasks.enumerated().grouped { place, task -> [AnyHashable] in
      if case .finding = task.source { [task.isCertain, task.group] } else { [place] }
    }.map { alike in
      let (task, one) = (alike[0].element, alike[0].element.asFinding(among: findings))
      return FleetSummary.ClusterTask(
        kind: one.rule, severity: one.severity, isUrgent: task.isCertain,
        since: one.interval.from, text: one.title, advice: one.advice.first ?? Message(),
        command: task.command, count: alike.count)
    }
    return tasks.sorted {
      $0.isUrgent != $1.isUrgent ? $0.isUrgent : $0.severity > $1.severity
    }
  }

  /// A saved report shows a member that answered only as a node with an address, and without logs or a problem.
  fileprivate var isUnread: Bool {
    let failed = Set(inputProblems.map(\.source) + unreadNodes.map(\.node))
    return !input.hasRecords && max(responses.lists, responses.memberLists, responses.writes) <= 0
      && !nodes.contains { $0.logs.isEmpty && !$0.addresses.isEmpty && !failed.contains($0.id) }
  }

  /// The message for the first missing or unreadable input, and the number of such inputs.
  fileprivate var missing: (first: Message, count: Int)? {
    let problems =
      unreadNodes.map { ($0.node, $0.reason) } + inputProblems.map { ($0.source, $0.message) }
    if let (source, reason) = problems.first {
      return (WordingFleet.unreadInput(reason: reason, source: source).message, problems.count)
    }
    if input.logs == .requests { return (WordingScope.onlyRequests.message, 1) }
    let withErrors = skippedWithErrors
    if let worst = withErrors.max(by: { $0.errorLines < $1.errorLines }) {
      let skipped = WordingScope.skippedErrors(count: worst.errorLines, files: worst.file)
      return (skipped.message, withErrors.count)
    }
    guard isUnread || nodes.isEmpty else { return nil }
    return (WordingFleet.noLogs.message, 1)
  }
}

/// Detects problems that hit many clusters at once, which points to a common external cause.
extension FleetSummary {
  /// A problem that began in many clusters within one minute.
  package struct SharedProblem: Sendable {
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

  /// Finds the problems shared by many clusters; must run before `clusters` is sorted.
  mutating func findEvents() {
    let span = span
    let minutes = max(1, ((span.to ?? 0) - (span.from ?? 0)) / FleetSummary.simultaneousMs)
    var groups: [(kind: String, all: [ProblemOccurrence])] = []
    for (kind, all) in occurrences {
      groups += FleetSummary.groups(of: all, minutes: Double(minutes)).map { (kind, $0) }
    }
    groups.sort { ($0.all[0].at, $0.kind) < ($1.all[0].at, $1.kind) }
    var begin = Int64.min
    var events: [[(kind: String, all: [ProblemOccurrence])]] = []
    for group in groups {
      if let last = events.indices.last, group.all[0].at - begin < FleetSummary.simultaneousMs {
        events[last].append(group)
      } else {
        events.append([group])
        begin = group.all[0].at
      }
    }
    self.events = events.map { event($0) }
    occurrences = [:]
  }

  private func event(_ groups: [(kind: String, all: [ProblemOccurrence])]) -> SharedProblem {
    let all = groups.flatMap(\.all).sorted { ($0.at, $0.cluster) < ($1.at, $1.cluster) }
    var seen: Set<Int> = []
    let names = all.filter { seen.insert($0.cluster).inserted }.map { clusters[$0.cluster].name }
    let kinds = groups.map { (kind: $0.kind, count: $0.all.count) }
    return SharedProblem(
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
    let faults = assessment.standaloneFindings.filter {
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
      if let before = last[kind], from - before < FleetSummary.simultaneousMs { continue }
      last[kind] = from
      beginnings.append((kind, interval))
    }
    return beginnings
  }

  private static let maxOccurrences = 100
}
