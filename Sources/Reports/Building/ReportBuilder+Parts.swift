import Analysis
import Detectors
import Primitives

extension ReportBuilder {
  // MARK: subjects

  func subject(_ one: Finding.Subject) -> Report.Subject {
    subject(one.service, one.instance, one.client, persistent: one.persistent)
  }

  func subject(
    _ service: ServiceID, _ instance: InstanceID, _ client: ClientID, persistent: Bool?
  ) -> Report.Subject {
    var subject = Report.Subject()
    let names = clusterState.names
    let service = service.isNone && !instance.isNone ? names.service(instance) : service
    if !service.isNone {
      subject.namespace = names.namespace(service)
      subject.group = names.group(service)
      subject.service = names.serviceName(service)
      subject.ephemeral = persistent.map { !$0 }
    }
    if !instance.isNone {
      let address = names.address(instance)
      subject.ip = names.text(names.ip(address))
      subject.port = names.port(address)
      subject.cluster = names.cluster(instance)
    }
    if !client.isNone {
      if !names.isStandIn(client) { subject.client = names.text(client) }
      if instance.isNone {
        let ip = names.text(names.ip(client))
        if !ip.isEmpty { subject.ip = ip }
      }
    }
    return subject
  }

  /// Describes a subject, with a fallback text if no log line names it.
  func describe(_ subject: Report.Subject) -> Report.Text {
    describe(subject, address: subject.address)
  }

  /// Operation ids hash the English text, so rewording it changes ids that users have stored.
  private func describe(_ subject: Report.Subject, address: String?) -> Report.Text {
    var words: [String] = []
    if let address {
      words.append(address)
    } else if let client = subject.client, subject.service == nil {
      words.append(client)
    }
    if let service = subject.service {
      words.append(words.isEmpty ? service : "(\(service))")
    }
    return words.isEmpty
      ? Report.Text(en: "an instance not named in any line", zh: "未知实例")
      : Report.Text(words.joined(separator: " "))
  }

  // MARK: operations

  mutating func operation(_ operationResult: OperationResult, id: String, _ problems: [NodeProblem])
    -> Report.Operation
  {
    let operation = operationResult.operation
    let agent = operation.agent.isNone ? "" : clusterState.names.text(operation.agent)
    let candidates = (operation.kind == .write ? operation.candidates.prefix(8) : []).map { one in
      let client = one.instance.isNone ? one.client : .none
      return Report.OperationCandidate(
        kind: one.kind,
        subject: subject(one.service, one.instance, client, persistent: false),
        verdict: one.certainty, evidence: evidence.ids(one.evidence))
    }
    let isLogged = operation.via != .unlogged
    return Report.Operation(
      id: id, kind: operation.kind, subject: subject(Finding.Subject(operation)),
      identified: operation.identified,
      requestedAt: isLogged ? operation.requested.map(moment) : nil,
      // A failed request that was not forwarded has no evidence of being executed.
      executedAt: operation.executed.map(moment)
        ?? (operation.status < 400 ? operation.requested.map(moment) : nil),
      by: operation.remote.isNone ? nil : (clusterState.names.text(operation.remote), agent),
      via: isLogged ? operation.via : nil,
      status: operation.via == .grpc || !isLogged ? nil : Int(operation.status),
      weight: operation.weight.map { (operation.formerWeight?.value, $0.value) },
      effects: operationResult.effects.map { effect($0, of: operation, problems) },
      differential: convertCauses(operationResult.differential),
      candidates: candidates,
      evidence: evidence.ids([Citation(operation.opener)] + operation.evidence))
  }

  /// The stable id of an operation on the given subject.
  func id(of operation: Operation, _ subject: Report.Subject) -> String {
    // Released ids have an IPv6 address without brackets.
    let address = subject.ip.map { ip in subject.port.map { "\(ip):\($0)" } ?? ip }
    let text = describe(subject, address: address).en
    return Self.id("op-", ["operation"] + identity(Citation(operation.opener)) + [text])
  }

  private func moment(_ span: Operation.ProcessingPeriod) -> Report.NodeInterval {
    Report.NodeInterval(node: node(span.node) ?? "", interval: Report.Interval(span.from, span.to))
  }

  private func effect(_ effect: OperationEffect, of operation: Operation, _ problems: [NodeProblem])
    -> Report.NodeEffect
  {
    var made = Report.NodeEffect(
      node: node(effect.node) ?? "", state: effect.state, basis: effect.basis?.rawValue,
      reason: effect.reason, evidence: evidence.ids(effect.evidence))
    if let from = effect.from, let to = effect.to { made.interval = Report.Interval(from, to) }
    if let low = effect.delayLow, let high = effect.delayHigh {
      made.delayMs = (Int(low), Int(high))
    }
    if let lag = effect.lag, let span = operation.span {
      let observed = clusterState.observedTime(of: effect.node, at: clusterState.closing)
      let end = lag.until ?? min(observed, span.to + OperationStore.window)
      let cause = NodeProblemFinder.cause(
        of: lag, on: effect.node, after: operation, until: end, among: problems)
      made.lag = Report.PropagationLag(
        milliseconds: max(0, end - span.to), isOver: lag.until != nil, isCertain: lag.isCertain,
        cause: cause.map { report.nodeProblems[$0].id })
    }
    return made
  }

  /// Explains why a candidate cause is considered likely or unlikely.
  func explanation(_ cause: CandidateCause) -> Report.Text {
    var because = cause.because.text
    if cause.node.isNone { because = Wording.withoutNode(because) }
    return Wording.fill(
      because,
      [
        "node": Report.Text(node(cause.node) ?? "–"),
        "ms": Report.Text(Wording.duration(cause.number)), "n": Report.Text(String(cause.number)),
      ])
  }

  // MARK: findings

  mutating func finding(_ finding: Finding) -> Report.Finding {
    let subject = subject(finding.subject)
    let nodes = Report.NodeRoles(
      operated: node(finding.operated), executed: node(finding.executed),
      owner: node(finding.owner), from: node(finding.from), to: node(finding.to),
      affected: nodes(finding.affected))
    let key = [finding.rule.rawValue, finding.key, nodes.affected.joined(separator: ",")]
    let card = finding.rule.card
    var logged = finding.logged
    logged?.isInCluster = clusterState.showsCluster
    let words = logged?.words ?? card.words(finding.variant.rawValue)
    let places = placeholders(finding, subject, nodes)
    let fields = logged?.placeholders ?? [:]
    var named: [String: String] = [:]
    let title = Wording.fill(Report.Text(words.title)) { name in
      if ["peer", "detail", "key"].contains(name) { named[name] = places[name]?.en }
      return places[name]
    }
    return Report.Finding(
      id: Self.id("f-", key + identity(finding.opener)), rule: finding.rule.rawValue,
      variant: finding.logged?.pattern ?? finding.variant.rawValue,
      reason: finding.logged?.cause ?? "", disposition: finding.disposition,
      severity: Report.Severity.allCases[finding.severity.rawValue], verdict: finding.verdict,
      subject: subject, nodes: nodes, interval: Report.Interval(finding.began, finding.ended),
      healed: finding.healed, measured: finding.measured,
      // Mark uncertainty in the title, since some outputs show nothing else.
      title: finding.verdict == .possible ? Wording.markedAsPossible(title) : title,
      text: Wording.fill(Report.Text(words.text), places),
      usualCause: logged.map { Wording.fill(Report.Text($0.usualCause), places) },
      advice: words.advice.map { AdviceFormatter.fill(Report.Text($0), places, fields: fields) },
      alternatives: convertCauses(finding.alternatives), evidence: evidence.ids(finding.evidence),
      references: finding.logged?.references ?? card.texts.references,
      mayBeBug: finding.logged?.mayBeBug == true,
      titleFields: logged?.titleFields ?? named,
      mayBeOver: finding.logged?.doubt != nil,
      isOld: finding.logged?.isOld == true, isAboutNacos: logged?.isAboutNacos == true,
      lost: finding.logged?.lost)
  }

  private func placeholders(
    _ finding: Finding, _ subject: Report.Subject, _ roles: Report.NodeRoles
  )
    -> [String: Report.Text]
  {
    func named(_ node: String?, else other: Report.Text) -> Report.Text {
      node.map { Report.Text($0) } ?? other
    }
    let affected = Wording.list(roles.affected)
    let operated = named(roles.operated ?? roles.executed, else: affected)
    let detail = finding.detail
    var places = [
      "subject": describe(subject), "node": operated, "affected": affected,
      "executed": named(roles.executed, else: operated),
      "from": named(roles.from, else: operated), "to": named(roles.to, else: affected),
      "detail": Report.Text(detail.isEmpty ? "–" : detail),
      "peer": detail.isEmpty ? affected : Report.Text(detail),
      "backAfterMs": Report.Text("?"), "lastBeatBeforeMs": Report.Text("?"),
      "removal": Wording.removal(finding.opener.flatMap { requestKinds[$0.ref] }),
    ]
    for (key, value) in finding.measured {
      places[key] = Report.Text(key.hasSuffix("Ms") ? Wording.duration(value) : String(value))
    }
    if let to = roles.to {
      places["peer"] = Report.Text(detail.isEmpty || detail == to ? to : "\(to) (\(detail))")
    }
    if !finding.releases.isEmpty {
      let releases = finding.releases.map { release in
        let names = nodes(release.nodes) + release.others
        let who = Wording.list(names)
        return Report.Text(
          en: "\(who.en) \(names.count > 1 ? "run" : "runs") \(release.version)",
          zh: "\(who.zh) 为 \(release.version)")
      }
      places["releases"] = Report.Text(
        en: releases.map(\.en).joined(separator: ", "),
        zh: releases.map(\.zh).joined(separator: "，"))
    }
    if let off = finding.measured["offMs"] {
      places["ahead"] = Report.Text(Wording.duration(off))
      places["apart"] = Report.Text(Wording.duration(abs(off)))
      places["low"] = Report.Text(String(finding.measured["lowMs"] ?? off))
      places["high"] = Report.Text(String(finding.measured["highMs"] ?? off))
    }
    // Existing values win, because `peer` above also includes the node's name.
    let logged = finding.logged?.placeholders.mapValues { Report.Text($0) } ?? [:]
    if finding.logged == nil { places["key"] = Report.Text(finding.key) }
    return places.merging(logged) { known, _ in known }
  }
}
