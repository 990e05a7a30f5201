internal import Analysis

/// Many clusters as one: which of them need somebody, and what happened to several at the same time.
///
///     report ─▶ Cluster (what is left to do, a few lines) ─▶ worst first
///            └▶ when disturbances and faults began         ─▶ events that many have in common
///
/// Reports are added one by one and let go; what is kept of each does not grow with it.
package struct Fleet: Sendable {
  /// How a cluster is, the one that needs somebody first.
  package enum State: String, Sendable, CaseIterable {
    case leftToDo = "left-to-do"
    /// There is something to look at, which can wait.
    case toCheck = "to-check"
    /// Nothing is left to do as far as the logs tell, but some of them could not be read.
    case inputMissing = "input-missing"
    case well
  }

  /// Something that is left to do, or to be checked, in a cluster.
  package struct Task: Sendable {
    /// A rule, or the kind of a disturbance or of an open end.
    package var kind: String
    package var severity: Report.Severity
    /// True if the cluster's own answer lists it as left to do, false if as to check.
    package var isUrgent: Bool
    /// In ms since the epoch.
    package var since: Int64?
    package var text: Report.Text
    /// What to do first.
    package var advice: Report.Text
    /// What mends it, for a shell; nil where that is no single request.
    package var command: String?
    /// How many findings of that rule there are; the text is that of the first.
    package var count = 1
  }

  /// What is kept of a report.
  package struct Cluster: Sendable {
    package var name: String
    /// Where its report was read.
    package var source: String
    package var state: State
    package var span: Report.Interval
    /// Of the gravest finding or task; nil for none.
    package var severity: Report.Severity?
    /// Of the gravest task.
    package var openSeverity: Report.Severity?
    /// The gravest first, at most `Fleet.tasks`.
    package var tasks: [Task]
    /// How many there are.
    package var taskCount: Int
    /// What of its input could not be read first, and how many such troubles there are.
    package var missing: (first: Report.Text, count: Int)?
  }

  /// Tasks of a cluster that are kept.
  package static let tasks = 3

  /// The worst first once `finish` was called.
  package internal(set) var clusters: [Cluster] = []
  /// Reports that could not be read, in the order in which they were met.
  package private(set) var unread: [Report.Trouble] = []
  /// What many had at the same time, by time; there once `finish` was called.
  package internal(set) var events: [Event] = []
  /// Zones that the nodes write their logs in, each once.
  package private(set) var zones: [[Report.Zone]] = []
  /// When what may be of many clusters began in each.
  var beginnings: [String: [Beginning]] = [:]

  /// No cluster.
  package init() {}

  /// Takes what counts of a report.
  /// - Complexity: O(findings)
  package mutating func add(_ whole: Report, name: String, source: String) {
    let report = whole.withoutKnown
    let place = clusters.count
    let tasks = report.fleetTasks
    let missing = report.missing
    let severities = report.severities
    let state: State =
      tasks.first.map { $0.isUrgent ? .leftToDo : .toCheck }
      ?? (missing == nil ? .well : .inputMissing)
    clusters.append(
      Cluster(
        name: name, source: source, state: state, span: report.span,
        severity: severities.all, openSeverity: severities.open,
        tasks: Array(tasks.prefix(Fleet.tasks)), taskCount: tasks.count, missing: missing))
    for (kind, interval) in report.beginnings {
      beginnings[kind, default: []].append(Beginning(cluster: place, interval: interval))
    }
    for node in report.nodes where !node.zone.isEmpty && zones.count < Fleet.mostZones {
      let offsets = node.zone.map(\.offset)
      if !zones.contains(where: { $0.map(\.offset) == offsets }) { zones.append(node.zone) }
    }
  }

  /// Two differ: that is all that is asked of them.
  private static let mostZones = 2

  /// Tells that a report could not be read.
  package mutating func add(unread source: String, because reason: Report.Text) {
    unread.append(Report.Trouble(source, reason))
  }

  /// Sorts, gives clusters of one name the name of their report, and finds what many have in common.
  /// - Complexity: O(n log n) in clusters and in what happened to them
  package mutating func finish() {
    let namesakes = Dictionary(grouping: clusters, by: \.name)
    for place in clusters.indices where namesakes[clusters[place].name]?.count ?? 0 > 1 {
      clusters[place].name = clusters[place].source
    }
    findEvents()
    func key(_ one: Cluster) -> (Int, Int, Int, String) {
      let worst = one.tasks.map(\.severity.rank).max() ?? 0
      return (one.state.rank, -worst, -one.taskCount, one.name)
    }
    clusters.sort { key($0) < key($1) }
  }

  /// How many clusters are in that state.
  package func count(_ state: State) -> Int { clusters.count { $0.state == state } }

  /// From the first to the last line that any of them has.
  package var span: Report.Interval {
    let spans = clusters.map(\.span)
    return Report.Interval(
      from: spans.compactMap(\.from).filter { !Undated.holds($0) }.min(),
      to: spans.compactMap(\.to).filter { !Undated.holds($0) }.max())
  }

  /// Whether a cluster has a finding or a task at least so grave.
  package func has(from level: Report.Severity, ignoringHealed: Bool = false) -> Bool {
    clusters.compactMap { ignoringHealed ? $0.openSeverity : $0.severity }.contains { $0 >= level }
  }
}

extension Report {
  /// Its tasks, the gravest first; findings of one rule are one.
  fileprivate var fleetTasks: [Fleet.Task] {
    let tasks = tasks.enumerated().grouped { place, task in
      if case .finding = task.source { "\(task.isCertain) \(task.group)" } else { "\(place)" }
    }.map { alike in
      let (task, one) = (alike[0].element, alike[0].element.asFinding(of: self))
      return Fleet.Task(
        kind: one.rule, severity: one.severity, isUrgent: task.isCertain,
        since: one.interval.from, text: one.title, advice: one.advice.first ?? Text(),
        command: task.command, count: alike.count)
    }
    return tasks.sorted {
      $0.isUrgent != $1.isUrgent ? $0.isUrgent : $0.severity > $1.severity
    }
  }

  /// What could not be read of the cluster's logs.
  fileprivate var missing: (first: Text, count: Int)? {
    let troubles =
      unreadNodes.map { Text(en: "\($0.node): \($0.reason.en)", zh: "\($0.node)：\($0.reason.zh)") }
      + troubles.map { Text(en: "\($0.source): \($0.says.en)", zh: "\($0.source)：\($0.says.zh)") }
    if let first = troubles.first { return (first, troubles.count) }
    if hasOnlyRequests { return (WordingScope.onlyRequests.text, 1) }
    guard nodes.isEmpty else { return nil }
    return (Text(en: "no Nacos log was recognised", zh: "没有识别到 Nacos 日志"), 1)
  }
}

extension Fleet: HoldingTexts {
  package mutating func mapTexts(_ change: (String) -> String) {
    clusters.mapTexts(change, of: \.name, \.source)
    for i in clusters.indices {
      clusters[i].tasks.mapTexts(change, of: \.text, \.advice, \.command)
      clusters[i].missing?.first.mapTexts(change)
    }
    events.mapTexts(change, of: \.clusters)
    unread.mapTexts(change, of: \.source, \.says)
  }
}

/// What happened to many clusters at the same time has one cause, which is in none of them.
extension Fleet {
  /// Something that many clusters had within a minute.
  package struct Event: Sendable {
    /// Rules and kinds of disturbances with how many clusters had each, the most frequent first.
    package var kinds: [(kind: String, count: Int)]
    /// Names, in the order in which it reached them.
    package var clusters: [String]
    /// From its beginning in the first cluster to its end in the last.
    package var interval: Report.Interval
  }

  /// When something began in a cluster, and when it was over.
  struct Beginning: Sendable {
    /// Its place among the clusters as they were added.
    var cluster: Int
    var interval: Report.Interval
    var at: Int64 { interval.from ?? 0 }
  }

  /// What begins within so many ms of each other is at the same time: clocks of clusters differ by seconds, and timeouts of
  /// Nacos take up to half a minute to tell.
  static let sameTime: Int64 = 60_000
  /// Fewer clusters are a coincidence.
  private static let least = 3
  /// Events of one kind that are looked for.
  private static let most = 50

  /// Finds them; `clusters` are still in the order in which they were added.
  mutating func findEvents() {
    let span = span
    let minutes = max(1, ((span.to ?? 0) - (span.from ?? 0)) / Fleet.sameTime)
    var groups: [(kind: String, all: [Beginning])] = []
    for (kind, all) in beginnings {
      groups += Fleet.groups(of: all, minutes: Double(minutes)).map { (kind, $0) }
    }
    groups.sort { ($0.all[0].at, $0.kind) < ($1.all[0].at, $1.kind) }
    var begin = Int64.min
    var events: [[(kind: String, all: [Beginning])]] = []
    for group in groups {
      if let last = events.indices.last, group.all[0].at - begin < Fleet.sameTime {
        events[last].append(group)
      } else {
        events.append([group])
        begin = group.all[0].at
      }
    }
    self.events = events.map { event($0) }
    beginnings = [:]
  }

  private func event(_ groups: [(kind: String, all: [Beginning])]) -> Event {
    let all = groups.flatMap(\.all).sorted { ($0.at, $0.cluster) < ($1.at, $1.cluster) }
    var told: Set<Int> = []
    let names = all.filter { told.insert($0.cluster).inserted }.map { clusters[$0.cluster].name }
    let kinds = groups.map { (kind: $0.kind, count: $0.all.count) }
    return Event(
      kinds: kinds.sorted { $0.count != $1.count ? $0.count > $1.count : $0.kind < $1.kind },
      clusters: names,
      interval: Report.Interval(from: all.first?.at, to: all.compactMap(\.interval.to).max()))
  }

  /// Those that began together, in the order in which they did; a cluster is in a group once.
  ///
  /// The fullest minute first, so that a straggler before it does not cut it in two.
  private static func groups(of all: [Beginning], minutes: Double) -> [[Beginning]] {
    var rest = all.sorted { ($0.at, $0.cluster) < ($1.at, $1.cluster) }
    var groups: [[Beginning]] = []
    while groups.count < most, let minute = fullestMinute(rest) {
      guard !isChance(minute.count, of: rest.count, minutes: minutes) else { break }
      groups.append(Array(rest[minute]))
      rest.removeSubrange(minute)
    }
    return groups
  }

  private static func fullestMinute(_ sorted: [Beginning]) -> Range<Int>? {
    var best: Range<Int>?
    var first = 0
    for last in sorted.indices {
      while sorted[last].at - sorted[first].at >= sameTime { first += 1 }
      if last + 1 - first > best?.count ?? 0 { best = first..<last + 1 }
    }
    return best
  }

  /// Whether so many in a minute are no more than what happens to clusters anyhow: of ten thousand, several are restarted in
  /// any minute.
  ///
  /// The bound is six standard deviations of a Poisson distribution above its mean, the mean being that of the other minutes.
  private static func isChance(_ count: Int, of all: Int, minutes: Double) -> Bool {
    let mean = Double(all - count) / minutes
    return count < least || Double(count) <= 1 + mean + 6 * mean.squareRoot()
  }
}

extension Report {
  /// What may have happened to other clusters too, and when it did: disturbances, and faults that follow from none; each kind once
  /// a minute, at most `mostBeginnings`.
  var beginnings: [(kind: String, interval: Interval)] {
    // What was there when the logs begin may have begun at any time before.
    let start = (span.from ?? .min) &+ 1_000
    let faults = alone.filter {
      $0.severity >= .warning && !$0.isStanding && !$0.isOfLogs && $0.interval.from ?? .min > start
    }
    let all =
      disturbances.filter { $0.kind != "misconfigured" }.map { ($0.kind, $0.interval) }
      + faults.map { ($0.rule, $0.interval) }
    var last: [String: Int64] = [:]
    var beginnings: [(kind: String, interval: Interval)] = []
    for (kind, interval) in all.sorted(by: { $0.1.from ?? .min < $1.1.from ?? .min }) {
      guard let from = interval.from, !Undated.holds(from), beginnings.count < Report.mostBeginnings
      else { continue }
      if let before = last[kind], from - before < Fleet.sameTime { continue }
      last[kind] = from
      beginnings.append((kind, interval))
    }
    return beginnings
  }

  private static let mostBeginnings = 100
}
