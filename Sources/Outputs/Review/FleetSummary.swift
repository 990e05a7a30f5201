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
    /// The location of its report.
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
  /// The maximum number of time zones stored; two are enough to know that they differ.
  private static let maxZones = 2

  /// The cluster summaries; `finish` sorts them worst first.
  package internal(set) var clusters: [ClusterSummary] = []
  /// Reports that could not be read, in input order.
  package private(set) var unread: [(source: InputText, message: Message)] = []
  /// Problems that hit many clusters at once, in time order; set by `finish`.
  package private(set) var events: [SharedProblems.Event] = []
  /// The distinct time zones of the nodes' logs.
  package private(set) var zones: [[Facts.Zone]] = []
  private var shared = SharedProblems()

  package init() {}

  /// Adds the summary of one cluster's report.
  /// - Complexity: O(findings)
  package mutating func add(_ stored: StoredReport, name: InputText, source: InputText) {
    let diagnosis = Diagnosis(stored.facts.withoutKnown)
    let facts = diagnosis.facts
    let tasks = diagnosis.fleetTasks(in: stored)
    let missing = facts.missing
    let severities = diagnosis.severities
    let state: ClusterHealth =
      switch (tasks.first?.isUrgent, missing) {
      case (true?, _): .leftToDo
      case (false?, _): .toCheck
      case (nil, .some): .inputMissing
      case (nil, nil): .well
      }
    clusters.append(
      ClusterSummary(
        name: name, source: source, state: state, span: facts.span,
        severity: severities.all, openSeverity: severities.open,
        tasks: Array(tasks.prefix(Self.maxTasks)), taskCount: tasks.count, missing: missing,
        isUnread: facts.isUnread))
    shared.add(facts, of: clusters.count - 1)
    for node in facts.nodes where !node.zone.isEmpty && zones.count < Self.maxZones {
      let offsets = node.zone.map(\.offset)
      if !zones.contains(where: { $0.map(\.offset) == offsets }) { zones.append(node.zone) }
    }
  }

  package mutating func add(unread source: InputText, because reason: Message) {
    unread.append((source, reason))
  }

  /// Sorts the clusters, replaces duplicate names by the report's source, and finds shared problems.
  /// - Complexity: O(n log n) in clusters and in what happened to them
  package mutating func finish() {
    let namesakes = Dictionary(grouping: clusters.indices) { clusters[$0].name }.values
    for place in namesakes.filter({ $0.count > 1 }).joined() {
      clusters[place].name = clusters[place].source
    }
    events = shared.events(during: span, names: clusters.map(\.name))
    func key(_ cluster: ClusterSummary) -> (Int, Int, Int, InputText) {
      let worst = cluster.tasks.map(\.severity.rank).max() ?? 0
      return (cluster.state.rank, -worst, -cluster.taskCount, cluster.name)
    }
    clusters = clusters.sorted(on: key, by: <)
  }

  package func count(_ state: ClusterHealth) -> Int { clusters.count { $0.state == state } }

  /// The number of clusters of which nothing was read.
  package var unreadClusterCount: Int { clusters.count(where: \.isUnread) }

  /// The time range covered by the logs of all clusters.
  package var span: Facts.Interval {
    func times(_ end: (Facts.Interval) -> Int64?) -> [Int64] {
      clusters.compactMap { end($0.span) }.filter { !SyntheticTime.holds($0) }
    }
    return Facts.Interval(from: times(\.from).min(), to: times(\.to).max())
  }

  /// True if any cluster has a finding or task of at least this severity.
  package func has(from level: Severity, ignoringHealed: Bool = false) -> Bool {
    clusters.compactMap { ignoringHealed ? $0.openSeverity : $0.severity }.contains { $0 >= level }
  }
}

extension Diagnosis {
  /// The report's tasks, most severe first, with similar findings merged.
  fileprivate func fleetTasks(in stored: StoredReport) -> [FleetSummary.ClusterTask] {
    let tasks = tasks.enumerated().grouped { place, task -> [AnyHashable] in
      if case .finding = task.source { [task.isCertain, task.group] } else { [place] }
    }.map { alike in
      let task = alike[0].element
      let finding = task.asFinding(among: facts.findings)
      let texts = stored.texts(of: finding)
      return FleetSummary.ClusterTask(
        kind: finding.rule, severity: finding.severity, isUrgent: task.isCertain,
        since: finding.interval.from, text: texts.title, advice: texts.advice.first ?? Message(),
        command: stored.command(of: task), count: alike.count)
    }
    return tasks.sorted { $0.severity > $1.severity }.prioritizing(\.isUrgent)
  }
}

extension Facts {
  /// A saved report shows a member that answered only as a node with an address, and without logs or a problem.
  fileprivate var isUnread: Bool {
    let failed = Set(inputProblems.map(\.source) + unreadNodes.map(\.node))
    return !input.hasRecords && max(responses.lists, responses.memberLists, responses.writes) <= 0
      && !nodes.contains { $0.logs.isEmpty && !$0.addresses.isEmpty && !failed.contains($0.id) }
  }

  /// The message for the first missing or unreadable input, and the number of such inputs.
  fileprivate var missing: (first: Message, count: Int)? {
    let problems =
      unreadNodes.map { ($0.node, $0.error.message) }
      + inputProblems.map { ($0.source, $0.message) }
    if let (source, reason) = problems.first {
      return (WordingFleet.unreadInput(reason: reason, source: source).message, problems.count)
    }
    if input.logs == .requests { return (WordingScope.onlyRequests.message, 1) }
    let withErrors = skippedWithErrors
    if let worst = withErrors.max(by: { $0.errorLines < $1.errorLines }) {
      let skipped = WordingScope.skippedErrors(count: worst.errorLines, files: worst.file)
      return (skipped.message, withErrors.count)
    }
    guard isUnread || nodes.isEmpty else { return olderLogsNote.map { ($0, 1) } }
    return (WordingFleet.noLogs.message, 1)
  }
}
