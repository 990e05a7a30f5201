import Analysis

extension Report {
  /// One thing that really happened to nodes or links, and what follows from it.
  package struct Disturbance: Sendable {
    package var id = ""
    /// One of cut-off, link, port-closed, paused, down, slow, log-hole, misconfigured.
    package var kind = ""
    /// Who stood still, was down, or is what all broken links share; else both ends.
    package var nodes: [String] = []
    package var interval = Interval()
    /// Whether it had ended when the logs end.
    package var isOver = false
    package var verdict = Verdict.possible
    package var title = Text()
    package var text = Text()
    package var advice: [Text] = []
    /// The title and the first advice where many nodes had the same, `{count}` of them; not part of the JSON report.
    package var ofMany = (title: Text(), advice: Text())
    /// Whether the node was shut down in order and started again; not part of the JSON report.
    package var isRestart = false
    package var evidence: [String] = []
    /// Instances that only some nodes have when the logs end, of one that keeps them from each other and is not over.
    package var lacking: [Lack] = []
    /// Ids of the findings that follow from it.
    package var findings: [String] = []

    /// Whether a finding is why its node, shut down, does not come up again: what the node logged as fatal since; or
    /// why it does not fit its cluster.
    package func isExplained(by finding: Finding) -> Bool {
      if kind == "misconfigured", finding.rule == Rule.clusterMisconfigured.rawValue {
        return !isOver && finding.nodes.affected == nodes
      }
      return kind == "down" && !isOver && finding.severity == .critical && finding.isLoggedError
        && finding.nodes.affected == nodes
        && finding.interval.to ?? .min >= interval.from ?? .max
    }
  }

  /// An instance that some nodes do not have.
  package struct Lack: Sendable {
    package var nodes: [String] = []
    package var subject = Subject()
  }

  /// Something that is left to do, or to be checked, when the logs end.
  package struct OpenEnd: Sendable {
    /// One of still-shown, empty.
    package var kind = ""
    /// Why it is so, one word.
    package var reason = ""
    /// Whether something is left to do whatever was meant; else it depends on that.
    package var isCertain = false
    package var subject = Subject()
    /// Who shows the instance, or has none of the service.
    package var nodes: [String] = []
    /// In ms since the epoch.
    package var since: Int64?
    /// Id of the operation that is open; nil for none.
    package var operation: String?
    /// Id of the node problem that must be fixed first.
    package var cause: String?
    package var text = Text()
    package var advice: [Text] = []
    /// What mends it, for a shell; nil where that is no single request.
    package var command: String?
    package var evidence: [String] = []

    /// Whether it is a failed click of which no line names the instance.
    var isUnnamed: Bool { reason == Analysis.OpenEnd.Reason.unnamed.rawValue }
    /// True if some nodes have not applied a successful operation, or may not have.
    var isLag: Bool { reason == Analysis.OpenEnd.Reason.neverArrived.rawValue }
  }

  /// Ids of the findings that follow from a disturbance.
  /// - Complexity: O(these findings)
  package var followers: Set<String> { Set(disturbances.flatMap(\.findings)) }
}

// Both as findings, for whoever is told of findings one by one.
extension Report.Disturbance {
  /// It as a finding, as grave as the worst that follows from it.
  /// - Complexity: O(findings of `report`)
  package func asFinding(of report: Report) -> Report.Finding {
    let caused = Set(findings)
    return Report.Finding(
      id: id, rule: kind,
      severity: report.findings.lazy.filter { caused.contains($0.id) }.map(\.severity).max()
        ?? .notice, verdict: verdict, nodes: Report.Nodes(affected: nodes), interval: interval,
      healed: isOver, title: title, text: text, advice: advice, evidence: evidence)
  }
}

extension Report.OpenEnd {
  /// It as a finding that goes on; what depends on what was meant is a notice.
  var asFinding: Report.Finding {
    // A script must not take a node that may be lagging for an all-clear.
    Report.Finding(
      id: operation ?? "", rule: kind,
      severity: isCertain ? .critical : isLag ? .warning : .notice, verdict: .proved,
      subject: subject, nodes: Report.Nodes(affected: nodes),
      interval: Report.Interval(from: since), healed: false, title: text, advice: advice,
      evidence: evidence)
  }
}

// What the cards of the rules say of a finding; of a rule that this version does not have they say nothing.
extension Report.Finding {
  private var card: RuleCard? { Rule(rawValue: rule)?.card }

  /// Findings that say the same of different instances or nodes share this.
  var kind: String { "\(rule) \(variant) \(reason)" }

  /// Its place among others that are as bad: what a reader asks first comes first.
  var topic: Int { card?.topic.rawValue ?? 0 }

  /// Whether it is a standing condition of the version, nothing that somebody asked for.
  var isStanding: Bool { card?.isStanding ?? false }

  /// Whether it was not over when the logs end.
  package var goesOn: Bool {
    healed.map { !$0 } ?? (isStanding || card?.topic == .nodes || card?.topic == .logs)
  }

  /// Whether it is a fault only if something else was meant.
  package var dependsOnIntent: Bool { card?.dependsOnIntent ?? false }

  /// Whether it says no more than that something about the logs is not as it should be.
  package var isOfLogs: Bool { card?.topic == .logs && variant.isEmpty }

  /// Whether whoever runs the instance feels it: troubles of nodes are told by their disturbance.
  package var isOfInstance: Bool {
    switch card?.topic {
    case .instance, .spread, .view: subject != Report.Subject()
    case .nodes, .logs, nil: false
    }
  }

  /// Whether it may say why something was late, lost or undone on a node.
  package var isReason: Bool { card?.role == .reason }

  /// Whether what troubled a node may be the reason for it.
  package var mayHaveReason: Bool { card?.role == .outcome }

  /// Whether it is a fault, was not over when the logs end, and something has to be done whatever was meant.
  package var isLeftToDo: Bool { severity >= .warning && goesOn && !dependsOnIntent }

  /// Whether it is told in the words of the line that Nacos wrote.
  package var isLoggedError: Bool { rule == Rule.loggedError.rawValue }

  /// Whether it is of a service that ran empty.
  var isEmptyService: Bool { rule == Rule.serviceEmpty.rawValue }

  /// Whether that has no instance when the logs end.
  var isStillEmpty: Bool { isEmptyService && goesOn }

  /// Whether it is an error of a known reason that fills a log, or keeps coming.
  var isFrequent: Bool { !reason.isEmpty && measured["count"] ?? 0 >= (goesOn ? 3 : 10) }

  /// Whether it is an error that nothing excuses and nothing shows to be over, of which too few lines were read to call it a fault.
  package var isUnsettledError: Bool {
    isLoggedError && severity == .notice && verdict != .proved && goesOn
  }
}

extension Report {
  /// Findings from `notice` on that follow from no disturbance and are of no instance that an open end tells of: what an answer tells by
  /// itself.
  /// - Complexity: O(findings)
  package var alone: [Finding] {
    func place(_ one: Subject) -> Subject {
      Subject(service: one.service, ip: one.ip, port: one.port)
    }
    let caused = followers
    let told = Set(open.map { place($0.subject) })
    return findings.filter {
      $0.severity >= .notice && !caused.contains($0.id)
        && ($0.subject == Subject() || !told.contains(place($0.subject)))
    }
  }

  /// One thing that is left to do, or to check, when the logs end.
  package struct Task: Sendable {
    /// Where it comes from.
    package enum Source: Sendable {
      case open(OpenEnd)
      case disturbance(Disturbance)
      case finding(Finding)
    }

    /// Whether it must be done whatever was meant; else it is to check.
    package var isCertain: Bool
    package var source: Source

    /// Tasks that say the same of different instances or nodes share this.
    package var group: String {
      switch source {
      case .open(let one):
        one.isUnnamed ? one.operation ?? "" : "\(one.reason) \(one.nodes) \(one.advice)"
      case .disturbance: "disturbance"
      case .finding(let one): one.kind
      }
    }

    /// The request that mends it, for a shell; nil where no single request does.
    package var command: String? {
      if case .open(let one) = source { one.command } else { nil }
    }

    /// Its words, subject, time and lines.
    package func asFinding(of report: Report) -> Finding {
      switch source {
      case .open(let one): one.asFinding
      case .disturbance(let one): one.asFinding(of: report)
      case .finding(let one): one
      }
    }
  }

  /// Logs that cover less than this do not tell whether an error at their end lasts, in ms.
  package static let excerpt: Int64 = 300_000
  /// So long may the nodes be out of order for a moment, in ms: peers miss each other, elect leaders and connect anew.
  private static let moment: Int64 = 30_000

  /// What is left to do, then what is to check, in the order in which every answer tells it.
  /// - Complexity: O(findings)
  package var tasks: [Task] {
    // Which empty service is a task the open ends say.
    let alone = alone.filter { $0.goesOn && !$0.isStillEmpty }
    let lasting = disturbances.filter { !$0.isOver }
    let certain = alone.filter { $0.isLeftToDo && isSettled($0) }
    // A node that cannot start is told with the reason, in place of the advice to start it.
    func isReason(_ finding: Finding) -> Bool { lasting.contains { $0.isExplained(by: finding) } }
    let unexplained = lasting.filter { one in !certain.contains { one.isExplained(by: $0) } }
    // A node problem that blocks a task comes before it, however recently it began.
    let blocking = Set(open.filter(\.isCertain).compactMap(\.cause))
    let toDo: [[Task.Source]] = [
      unexplained.filter { blocking.contains($0.id) }.map { .disturbance($0) },
      open.filter(\.isCertain).map { .open($0) },
      certain.filter(isReason).map { .finding($0) },
      unexplained.filter { isSettled($0) && !blocking.contains($0.id) }.map { .disturbance($0) },
      certain.filter { !isReason($0) }.map { .finding($0) },
    ]
    var unsure = alone.filter { $0.severity >= .warning && ($0.dependsOnIntent || !isSettled($0)) }
    var few = alone.filter(\.isUnsettledError)
    if isHistoryOfApplications {
      (unsure, few) = ((unsure + few).sorted(on: urgency, by: >), [])
    }
    let toCheck: [[Task.Source]] = [
      open.filter { !$0.isCertain }.map { .open($0) },
      unsure.map { .finding($0) },
      lasting.filter { one in
        !isSettled(one) && !blocking.contains(one.id) && !alone.contains(where: one.isExplained)
      }.map { .disturbance($0) },
      few.map { .finding($0) },
    ]
    return [(true, toDo), (false, toCheck)].flatMap { isCertain, sources in
      sources.joined().map { Task(isCertain: isCertain, source: $0) }.grouped(by: \.group).joined()
    }
  }

  /// The order of what applications leave to check: the recent first, of these the grave and the frequent, then the latest.
  private func urgency(of error: Finding) -> (Int, Int64) {
    let isWeighty = error.severity >= .warning || error.measured["count"] ?? 1 >= 10
    return ((error.isOld ? 0 : 2) + (isWeighty ? 1 : 0), error.interval.to ?? 0)
  }

  /// The severity that `--fail-on` is compared with: of all that happened, and of the tasks alone; nil for nothing.
  ///
  /// A task that is certain counts at least as a warning.
  package var severities: (all: Severity?, open: Severity?) {
    let tasks = tasks
    let certain = tasks.filter(\.isCertain).map { max($0.asFinding(of: self).severity, .warning) }
    let all =
      findings.map(\.severity) + certain + open.filter(\.isLag).map(\.asFinding.severity)
    return (all.max(), (tasks.map { $0.asFinding(of: self).severity } + certain).max())
  }

  /// Whether the logs show that it is as it says: that trouble lasts, and what the lists have.
  private func isSettled(_ finding: Finding) -> Bool {
    if finding.isLoggedError { return finding.verdict == .proved }
    guard finding.isOfInstance else {
      return finding.verdict == .proved && hasLasted(since: finding.interval.from)
    }
    // Access logs tell what was asked, not what came of it; only naming-server.log would show that a likely fault is over.
    return finding.verdict == .proved
      ? !hasOnlyRequests
      : finding.verdict == .likely
        && nodes.flatMap(\.logs).contains { $0.log == LogKind.namingServer.name }
  }

  /// Whether it lasts; a node that is slow without any slow request may be well.
  private func isSettled(_ one: Disturbance) -> Bool {
    hasLasted(since: one.interval.from) && (one.kind != "slow" || one.verdict == .proved)
  }

  /// Whether what began then went on for a while before the logs end: what began just then may be over a moment later.
  ///
  /// One log alone, which may be written only while something fails, does not show when it is over.
  private func hasLasted(since began: Int64?) -> Bool {
    guard let began, let end = span.to else { return true }
    let isAlone = nodes.allSatisfy { $0.logs.count < 2 }
    return (shutdown ?? end) - began >= (isAlone ? Report.excerpt : Report.moment)
  }
}
