import Primitives

/// Encoders for the elements of the JSON report; members follow the order of the schema.
extension JSONWriter {
  mutating func node(_ node: Facts.Node) {
    member("id", node.id)
    member("addresses", node.addresses)
    object("version", node.version) { json, version in
      json.member("value", version.value)
      json.member("basis", version.basis)
    }
    objects("zone", node.zone) { json, zone in
      json.member("offset", zone.offset)
      json.member("basis", zone.basis)
      json.member("from", at: zone.from)
    }
    object("clock", node.clock) { json, clock in
      json.member("reference", clock.reference)
      json.member("lowMs", clock.lowMs)
      json.member("highMs", clock.highMs)
      json.member("pairs", clock.pairs)
      json.member("appliedMs", clock.appliedMs)
    }
    objects("logs", node.logs) { $0.log($1) }
  }

  private mutating func log(_ log: Facts.LogCoverage) {
    member("log", log.log)
    member("files", log.files)
    member("bytes", log.bytes)
    member("records", log.records)
    member("matched", log.matched)
    member("known", log.known)
    member("unmatched", log.unmatched)
    member("span", log.span)
    objects("gaps", log.gaps) { $0.interval($1) }
    member("lossy", log.lossy)
  }

  mutating func operation(_ operation: Facts.Operation, _ reasons: CauseReasons) {
    member("id", operation.id)
    member("kind", operation.kind)
    member("subject", operation.subject)
    member("identified", operation.identified)
    object("requestedAt", operation.requestedAt) { $0.moment($1) }
    object("executedAt", operation.executedAt) { $0.moment($1) }
    object("by", operation.by) { json, by in
      json.member("address", by.address)
      json.member("agent", by.agent)
    }
    member("via", operation.via)
    member("status", operation.status)
    if let weight = operation.weight {
      object("weight") { json in
        json.member("from", weight.from)
        json.member("to", weight.to)
      }
    }
    objects("effects", operation.deliveries) { $0.delivery($1) }
    objects("differential", operation.differential) { $0.cause($1, reasons) }
    objects("candidates", operation.candidates) { json, candidate in
      json.member("kind", candidate.kind)
      json.member("subject", candidate.subject)
      json.member("verdict", candidate.verdict)
      json.member("evidence", candidate.evidence)
    }
    member("evidence", operation.evidence)
  }

  private mutating func moment(_ moment: Facts.NodeInterval) {
    member("node", moment.node)
    member("interval", moment.interval)
  }

  private mutating func delivery(_ delivery: Facts.Delivery) {
    member("node", delivery.node)
    member("state", delivery.state.rawValue)
    member("interval", delivery.interval)
    object("delayMs", delivery.mostMs) { json, mostMs in
      json.member("low", delivery.leastMs)
      json.member("high", mostMs)
    }
    if delivery.isOverdue {
      object("lag") { json in
        json.member("ms", delivery.milliseconds)
        json.member("over", !delivery.isOngoing)
        json.member("certain", delivery.isCertain)
        json.member("cause", delivery.cause)
      }
    }
    member("basis", delivery.basis?.rawValue)
    member("reason", repeated: delivery.reason?.message)
    member("evidence", delivery.evidence)
  }

  private mutating func cause(_ cause: Facts.Cause, _ reasons: CauseReasons) {
    member("cause", cause.cause.rawValue)
    member("verdict", cause.verdict.rawValue)
    member("because", repeated: reasons[cause.reason])
    member("evidence", cause.evidence)
  }

  /// Writes the leading members that identify a finding.
  mutating func head(of finding: Facts.Finding) {
    member("id", finding.id)
    member("rule", finding.rule)
    member("severity", finding.severity)
    member("verdict", finding.verdict)
    member("subject", finding.subject)
    object("nodes", finding.nodes) { json, nodes in
      json.member("operated", nodes.operated)
      json.member("executed", nodes.executed)
      json.member("owner", nodes.owner)
      json.member("from", nodes.from)
      json.member("to", nodes.to)
      json.member("affected", nodes.affected)
    }
    member("interval", finding.interval)
    member("healed", finding.healed)
  }

  /// Writes a finding; `known` is the reason from a matching `--known` entry, if any.
  mutating func finding(_ finding: Facts.Finding, known: InputText?, _ reasons: CauseReasons) {
    head(of: finding)
    counts("measured", pairs: finding.measured.map { ($0.rawValue, $1) })
    members(finding.texts)
    objects("alternatives", finding.alternatives) { $0.cause($1, reasons) }
    member("evidence", finding.evidence)
    member("references", finding.references)
    if !finding.instances.isEmpty {
      objects("instances", finding.instances) { json, instance in
        json.member("subject", instance.subject)
        json.member("interval", instance.period)
      }
      objects("emptyServices", finding.emptyServices) { $0.subject($1) }
    }
    member("known", known)
  }

  private mutating func members(_ texts: ProblemTexts) {
    member("title", texts.title)
    member("text", texts.text)
    member(advice: texts.advice)
  }

  mutating func incident(_ group: FindingGroup) {
    member("id", group.id)
    member("number", group.number)
    member("severity", group.incident.severity)
    member("interval", group.interval)
    member("title", group.title)
    objects("subjects", group.subjects) { $0.subject($1) }
    member("findings", group.findings)
  }

  mutating func wrongListing(_ row: Facts.WrongListing, in incident: String) {
    member("kind", row.kind.rawValue)
    member("subject", row.subject)
    member("node", row.node)
    member("from", at: row.from)
    member("to", at: row.period.to)
    member("cutShort", row.isCutShort)
    member("certain", row.isCertain)
    member("mechanism", row.mechanism.rawValue)
    member("empty", row.whileEmpty?.period)
    member("subscribers", row.subscribers.count)
    member("incident", incident)
    member("operations", row.operations)
    member("evidence", row.evidence)
  }

  mutating func nodeProblem(_ problem: Facts.NodeProblem) {
    member("id", problem.id)
    member("kind", problem.kind)
    member("nodes", problem.nodes)
    member("interval", problem.interval)
    member("over", problem.isOver)
    if let time = problem.repairedAt { member("repaired", at: time) }
    member("verdict", problem.verdict)
    if let cause = problem.cause { member("cause", cause.rawValue) }
    if !problem.candidates.isEmpty { member("candidates", problem.candidates.map(\.rawValue)) }
    if !problem.reach.isEmpty {
      objects("reach", problem.reach) { json, link in
        json.member("from", link.from)
        json.member("to", link.to)
        json.member("distro", link.distro.rawValue)
        json.member("raft", link.raft.rawValue)
      }
    }
    members(problem.texts)
    member("evidence", problem.evidence)
    objects("lacking", problem.missingInstances) { json, lack in
      json.member("nodes", lack.nodes)
      json.member("subject", lack.subject)
    }
    member("findings", problem.findings)
  }

  mutating func unresolvedIssue(_ issue: Facts.UnresolvedIssue) {
    member("kind", issue.kind)
    member("reason", issue.reason)
    member("certain", issue.isCertain)
    if issue.verdict != .proved { member("verdict", issue.verdict) }
    member("subject", issue.subject)
    member("nodes", issue.nodes)
    member("since", at: issue.since)
    member("operation", issue.operation)
    if let cause = issue.cause { member("cause", cause) }
    member("text", issue.text)
    member(advice: issue.advice)
    member("command", issue.command)
    member("evidence", issue.evidence)
  }

  mutating func task(_ task: Diagnosis.Task, of facts: Facts) {
    let finding = task.asFinding(among: facts.findings)
    member("kind", finding.rule)
    member("certain", task.isCertain)
    member("of", finding.id.isEmpty ? nil : finding.id)
    member("subject", finding.subject)
    member("nodes", finding.nodes.affected)
    member("since", at: finding.interval.from)
    member("text", finding.title)
    member(advice: finding.advice)
    member("command", task.command)
    member("evidence", finding.evidence)
  }

  mutating func timeline(_ timeline: Facts.Timeline) {
    member("subject", timeline.subject)
    object("nodes", timeline.nodes) { json, rows in
      for row in rows { json.objects(json.redactor(row.node), row.listed) { $0.period($1) } }
    }
    guard !timeline.consumers.isEmpty else { return }
    let listed = Array(timeline.consumers.prefix(Facts.Timeline.maxListedConsumers))
    objects("consumers", listed) { json, consumer in
      json.member("name", consumer.name)
      json.objects("periods", consumer.periods) { $0.period($1) }
      json.member("failedCalls", consumer.failedCalls.compactMap(TimeFormatter.rfc3339))
    }
    member("moreConsumers", timeline.consumers.count - listed.count)
  }

  private mutating func period(_ stretch: Facts.Timeline.VisibilityPeriod) {
    member("from", at: stretch.from)
    member("to", at: stretch.to)
    member("state", stretch.state.word)
    member("certain", !stretch.evidence.isEmpty)
    member("reason", repeated: stretch.reason?.message)
    member("evidence", stretch.evidence)
  }

  mutating func syncRow(_ row: Facts.SyncStatistics) {
    member("from", row.from)
    member("to", row.to)
    member("kind", row.kind)
    member("count", row.count)
    member("p50Ms", row.p50Ms)
    member("p95Ms", row.p95Ms)
    member("p99Ms", row.p99Ms)
    member("maxMs", row.maxMs)
    member("failed", row.failed)
    member("unfinished", row.unfinished)
  }

  mutating func notEvaluable(_ item: Facts.UnevaluatedRule) {
    member("rule", item.rule)
    member("node", item.node)
    member("reason", item.reason)
    member("remedy", item.remedy)
  }

  mutating func harmless(_ item: Facts.PatternSummary) {
    member("pattern", item.pattern)
    member("count", item.count)
    member("says", item.definition.says)
  }

  mutating func unmatched(_ item: Facts.UnmatchedLineGroup) {
    member("log", item.log)
    member("shape", item.shape)
    member("count", item.count)
    member("exact", item.isExact)
    member("example", item.example)
  }

  mutating func known(_ item: Facts.KnownIssue) {
    member("rule", item.rule)
    member("about", item.about)
    member("until", item.until)
    member("because", item.because)
    member("over", item.isExpired)
    member("matches", item.matches)
  }

  mutating func totals(_ totals: Facts.ByteTotals) {
    member("files", totals.files)
    member("bytes", totals.bytes)
    member("parsed", totals.parsed)
    member("unparsed", totals.unparsed)
    member("separators", totals.separators)
    member("cut", totals.cut)
    member("skipped", totals.skipped)
    member("unreadable", totals.unreadable)
  }

  mutating func skipped(_ item: Facts.SkippedInput) {
    member("node", item.node)
    member("file", item.file)
    member("reason", item.reason)
    member("bytes", item.bytes)
    member("lines", item.lines)
    member("shape", item.shape)
    member("original", item.original)
    if item.errorLines > 0 { member("errorLines", item.errorLines) }
  }

  mutating func late(_ item: Facts.LateRecordSummary) {
    member("node", item.node)
    member("file", item.file)
    member("count", item.count)
    member("interval", item.interval)
    member("latestMs", item.latestMs)
  }

  mutating func evidence(_ item: Facts.Evidence) {
    member("node", item.node)
    member("file", item.file)
    member("member", item.member)
    member("line", item.line)
    member("offset", item.offset)
    member("length", item.length)
    member("sha256", item.sha256)
    member("at", at: item.at)
    member("written", item.written)
    member("text", item.text)
  }
}

/// Words each distinct reason for the verdict of a cause once; every operation has a dozen, and few differ.
final class CauseReasons {
  private let isStandalone: Bool
  private var messages: [Facts.Cause.Reason: Message] = [:]

  init(isStandalone: Bool) { self.isStandalone = isStandalone }

  subscript(reason: Facts.Cause.Reason) -> Message {
    if let known = messages[reason] { return known }
    let message = reason.message.worded(isStandalone: isStandalone)
    messages[reason] = message
    return message
  }
}
