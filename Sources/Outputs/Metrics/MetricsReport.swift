import Primitives

/// Renders a report as metrics for node_exporter's textfile collector (docs/prometheus.md).
package enum MetricsReport {
  private typealias Row = MetricsFile.Row

  /// How long after its last failed call an outage counts as recent, in ms.
  private static let recentCallsMs = OwnDuration.minutes(5)
  /// How long after its last slow or failed copy a link counts as degraded, in ms; longer than a usual scrape interval.
  private static let recentSyncMs = OwnDuration.minutes(1)

  /// Renders the complete metrics file.
  /// - Complexity: O(findings + operations + services), plus sorting the series
  package static func render(_ whole: Diagnosis, _ options: RenderOptions = .init()) -> String {
    let diagnosis = whole.withoutKnown
    let facts = diagnosis.facts
    // Not the wall clock: with a wrong time zone, nothing would ever be recent.
    let end = facts.span.end + options.silenceMs
    var file = MetricsFile(cluster: facts.cluster, redactor: Redactor(options))
    addProblems(of: diagnosis, to: &file)
    file.add(
      "known",
      "Findings and node problems that --known lists; they count as neither findings nor tasks.",
      Double(whole.facts.known.reduce(0) { $0 + $1.matches.count }))
    addInstances(of: facts, to: &file)
    addDrops(of: facts, to: &file)
    addMembers(of: facts, to: &file)
    addSync(of: facts, since: end - recentSyncMs, to: &file)
    addFailedCalls(of: facts, since: end - recentCallsMs, to: &file)
    addInput(of: facts, now: options.now ?? end, to: &file)
    file.add(
      "updated_timestamp_seconds", "When follow wrote this file, since the epoch.",
      options.now.map(seconds))
    return "# \(JSONReport.schema)\n" + file.text
  }

  private static func seconds(_ milliseconds: Int64) -> Double { Double(milliseconds) / 1_000 }

  /// A series in seconds for each node that has a value in ms.
  private static func durations(of nodes: [Facts.Node], _ value: (Facts.Node) -> Int64?) -> [Row] {
    nodes.compactMap { node in value(node).map { ([node.id], seconds($0)) } }
  }

  private static func addProblems(of diagnosis: Diagnosis, to file: inout MetricsFile) {
    let facts = diagnosis.facts
    file.add(
      "findings", "Findings in the report, by rule, severity, nodes and whether they are over.",
      ["rule", "severity", "nodes", "healed"],
      facts.findings.map { finding -> Row in
        let nodes = finding.nodes.affected.joined(separator: ",")
        let healed = InputText(finding.healed?.description ?? "")
        return ([InputText(finding.rule), InputText(finding.severity.rawValue), nodes, healed], 1)
      })
    file.add(
      "wrong_listings",
      "Instances that a node now lists although it should not (stale), or lacks (missing).",
      ["node", "kind"],
      facts.nodes.flatMap { node in
        Facts.WrongListing.Kind.allCases.map { kind -> Row in
          let count = facts.wrongListings.count {
            !$0.isOver && $0.isCertain && $0.kind == kind && $0.node == node.id
          }
          return ([node.id, InputText(kind.rawValue)], Double(count))
        }
      })
    let tasks = diagnosis.tasks.map { $0.severity(among: facts.findings) }
    file.add("open", "Tasks: what is left to do or to check.", Double(tasks.count))
    file.add(
      "tasks", "Open tasks by severity.", ["severity"],
      Severity.allCases.map { level in
        ([InputText(level.rawValue)], Double(tasks.count { $0 == level }))
      })
  }

  private static func addInstances(of facts: Facts, to file: inout MetricsFile) {
    let services = facts.instanceCounts?.services ?? []
    func name(_ subject: Facts.Subject) -> [InputText] {
      [subject.namespace, subject.group, subject.service].map { $0 ?? "" }
    }
    let labels = ["namespace", "group", "service"]
    file.add(
      "instances", "Instances that a node lists to consumers.", labels + ["node"],
      services.flatMap { row in row.listed.map { (name(row.subject) + [$0.node], Double($0.count)) }
      },
      merge: .lowest)
    file.add(
      "disagreeing_instances", "Instances that one node lists and another does not.", labels,
      services.map { (name($0.subject), Double($0.disputed)) })
  }

  private static func addDrops(of facts: Facts, to file: inout MetricsFile) {
    let drops = facts.findings.filter(\.isOngoingDrop)
    file.add(
      "dropped_instances", "Instances that a fault cut off, and that may still run; a minimum.",
      Double(drops.flatMap(\.instances).count { $0.subject.service != nil }))
    let missing = facts.wrongListings.filter { $0.isCertain && $0.whileEmpty?.isOver == false }
    let services = drops.flatMap(\.emptyServices) + missing.map(\.subject)
    file.add(
      "emptied_services", "Services that a fault has left without a healthy instance on some node.",
      Double(Set(services.map(\.serviceOnly)).count))
  }

  private static func addMembers(of facts: Facts, to file: inout MetricsFile) {
    func rows(_ value: (Facts.Member) -> Int?) -> [Row] {
      facts.members.compactMap { member in value(member).map { ([member.node], Double($0)) } }
    }
    let faulty = Set(facts.memberProblems.flatMap(\.nodes))
    file.add(
      "member_faulty",
      "1 if a member does not answer, its peers miss it, or it does not follow its raft leader.",
      ["node"], rows { !$0.isWell || faulty.contains($0.node) ? 1 : 0 }, merge: .highest)
    file.add(
      "member_leader", "1 if the member leads the raft group of offline states, else 0.", ["node"],
      rows { $0.role.map { $0 == .leader ? 1 : 0 } }, merge: .highest)
    file.add(
      "member_term", "The term of that group, as the member knows it.", ["node"],
      rows { $0.term.map(Int.init) }, merge: .lowest)
    file.add(
      "member_connections", "Clients that the member is responsible for.", ["node"],
      rows(\.connectionCount))
    file.add(
      "member_stall_seconds", "Longest stall of the last 15 minutes; 0 if none lasted a second.",
      ["node"], durations(of: facts.nodes, \.longestRecentStallMs), merge: .highest)
  }

  private static func addSync(of facts: Facts, since: Int64, to file: inout MetricsFile) {
    var delays: [Row] = []
    var failures: [Row] = []
    for link in facts.sync {
      let recent = link.degradations.filter { $0.to >= since }
      let delayMs = recent.map(\.slowestMs).reduce(Int64(link.usualMs), max)
      if link.count > 0 { delays.append(([link.from, link.to], seconds(delayMs))) }
      failures.append(([link.from, link.to], Double(recent.reduce(0) { $0 + $1.failed })))
    }
    file.add(
      "sync_delay_seconds",
      "Time that a Distro copy takes: the slowest of a current slowdown, else the median.",
      ["from", "to"], delays, merge: .highest)
    file.add(
      "sync_failures", "Distro copies that failed in a current disruption.", ["from", "to"],
      failures)
    let pending = facts.operations.borrowed.filter { $0.isOverdue }.flatMap(\.deliveries).filter {
      $0.isOngoing && $0.isCertain
    }
    let lags = Dictionary(pending.map { ($0.node, $0.milliseconds) }, uniquingKeysWith: max)
    file.add(
      "sync_lag_seconds", "How long a node has lacked an offline or removal; 0 if it lacks none.",
      ["node"], durations(of: facts.nodes) { lags[$0.id] ?? 0 }, merge: .highest)
  }

  private static func addFailedCalls(of facts: Facts, since: Int64, to file: inout MetricsFile) {
    let outages = facts.findings.compactMap(\.calls).map {
      (labels: [$0.consumer, $0.service ?? ""], calls: $0)
    }
    file.add(
      "failed_calls", "Failed calls in the period of the report.", ["consumer", "service"],
      outages.map { ($0, Double($1.count)) })
    file.add(
      "recent_failed_calls", "Failed calls of the outages that had one in the last five minutes.",
      ["consumer", "service"], outages.map { ($0, $1.last >= since ? Double($1.count) : 0) })
  }

  private static func addInput(of facts: Facts, now: Int64, to file: inout MetricsFile) {
    let logs = facts.nodes.flatMap { node in
      node.logs.map { (labels: [node.id, InputText($0.log)], log: $0) }
    }
    file.add(
      "log_records", "Records read.", ["node", "log"],
      logs.map { ($0.labels, Double($0.log.records)) })
    file.add(
      "log_newest_seconds", "Newest stamp read, since the epoch.", ["node", "log"],
      logs.compactMap { row in row.log.span.to.map { (row.labels, Double($0 / 1_000)) } },
      merge: .lowest)
    file.add(
      "read_from_timestamp_seconds",
      "Where reading began, since the epoch; only if older logs were left unread.",
      facts.readFrom.map { Double($0 / 1_000) })
    file.add(
      "newest_line_age_seconds", "Age of a node's newest line when this file was written.",
      ["node"], durations(of: facts.nodes) { $0.newest.map { now - $0 } }, merge: .highest)
    file.add(
      "late_records", "Records that came later than findings wait for.", ["node", "file"],
      facts.late.map { ([$0.node, $0.file], Double($0.count)) })
    file.add(
      "late_milliseconds", "How far behind the worst of them came.", ["node", "file"],
      facts.late.map { ([$0.node, $0.file], Double($0.latestMs)) }, merge: .highest)
    let logged = facts.nodes.filter { $0.logs.contains { $0.records > 0 } }.map(\.id)
    let answering = facts.registry?.members.filter { $0.silentSince == nil }.map(\.node) ?? []
    file.add(
      "readable_nodes", "Nodes that answered the last read, or whose logs are being read.",
      Double(Set(logged).subtracting(facts.disconnectedNodes).union(answering).count))
    file.add("troubles", "Inputs that could not be read.", Double(facts.inputProblems.count))
  }
}
