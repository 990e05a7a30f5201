import Analysis
import Detectors
import Primitives

extension FactsBuilder {
  // MARK: subjects

  func subject(_ one: Finding.Subject) -> Facts.Subject {
    subject(one.service, one.instance, one.client, persistent: one.persistent)
  }

  func subject(
    _ service: ServiceID, _ instance: InstanceID, _ client: ClientID, persistent: Bool?
  ) -> Facts.Subject {
    var subject = Facts.Subject()
    let names = clusterState.names
    let service = service.isNone && !instance.isNone ? names.service(instance) : service
    if !service.isNone {
      subject.namespace = InputText(names.namespace(service))
      subject.group = InputText(names.group(service))
      subject.service = InputText(names.serviceName(service))
      subject.ephemeral = persistent.map { !$0 }
    }
    if !instance.isNone {
      let address = names.address(instance)
      subject.ip = InputText(names.text(names.ip(address)))
      subject.port = names.port(address)
      subject.cluster = InputText(names.cluster(instance))
    }
    if !client.isNone {
      if !names.isStandIn(client) { subject.client = InputText(names.text(client)) }
      if instance.isNone {
        let ip = InputText(names.text(names.ip(client)))
        if !ip.isEmpty { subject.ip = ip }
      }
    }
    return subject
  }

  /// Describes a subject, with a fallback text if no log line names it.
  func describe(_ subject: Facts.Subject) -> Message {
    name(subject, address: subject.address)?.message ?? WordingNote.unnamedInstance.message
  }

  /// Operation ids hash this text, so rewording it changes ids that users have stored.
  private func name(_ subject: Facts.Subject, address: InputText?) -> InputText? {
    guard let service = subject.service else { return address ?? subject.client }
    return address.map { "\($0) (\(service))" } ?? service
  }

  // MARK: operations

  func operation(_ operationResult: OperationResult, id: String, _ problems: NodeProblemIndex)
    -> Facts.Operation
  {
    let operation = operationResult.operation
    let candidates = (operation.kind == .write ? operation.candidates.prefix(8) : []).map { one in
      let client = one.instance.isNone ? one.client : .none
      return Facts.OperationCandidate(
        kind: one.kind,
        subject: subject(
          one.service, one.instance, client, persistent: clusterState.isPersistent(one.instance)),
        verdict: one.certainty, evidence: evidence.ids(one.evidence))
    }
    var effects: [Facts.NodeEffect] = []
    effects.reserveCapacity(operationResult.effects.count)
    operationResult.effects.borrowed.visit { effects.append(effect($0, of: operation, problems)) }
    return Facts.Operation(
      id: id, kind: operation.kind, subject: subject(Finding.Subject(operation)),
      identified: operation.identified,
      requestedAt: operation.isLogged ? operation.requested.map(moment) : nil,
      // A failed request that was not forwarded has no evidence of being executed.
      executedAt: operation.executed.map(moment)
        ?? (operation.status < 400 ? operation.requested.map(moment) : nil),
      by: name(operation.remote).map { ($0, name(operation.agent) ?? "") },
      via: operation.isLogged ? operation.via : nil,
      status: operation.via == .grpc || !operation.isLogged ? nil : Int(operation.status),
      weight: operation.weight.map { (operation.formerWeight?.value, $0.value) },
      effects: effects,
      differential: convertCauses(operationResult.differential),
      candidates: candidates,
      evidence: evidence.ids([Citation(operation.opener)] + operation.evidence))
  }

  /// The stable id of an operation on the given subject.
  func id(of operation: Operation, _ subject: Facts.Subject) -> String {
    // Released ids have an IPv6 address without brackets.
    let address = subject.ip.map { ip in subject.port.map { "\(ip):\($0)" } ?? ip }
    let text = name(subject, address: address) ?? describe(subject).text(in: .en)
    var id = StableID(["operation"])
    append(Citation(operation.opener), to: &id)
    id.append(text.unredacted)
    return id.text(prefix: "op-")
  }

  private func moment(_ span: Operation.ProcessingPeriod) -> Facts.NodeInterval {
    Facts.NodeInterval(node: node(span.node) ?? "", interval: Facts.Interval(span.from, span.to))
  }

  private func effect(
    _ effect: OperationEffect, of operation: Operation, _ problems: NodeProblemIndex
  )
    -> Facts.NodeEffect
  {
    var made = Facts.NodeEffect(
      node: node(effect.node) ?? "", state: effect.state, basis: effect.basis?.rawValue,
      reason: effect.reason, evidence: evidence.ids(effect.evidence))
    if let from = effect.from, let to = effect.to { made.interval = Facts.Interval(from, to) }
    if let low = effect.delayLow, let high = effect.delayHigh {
      made.delayMs = (Int(low), Int(high))
    }
    if let lag = effect.lag, let span = operation.span {
      let observed = clusterState.observedTime(of: effect.node, at: clusterState.closing)
      let end = lag.until ?? min(observed, span.to + OperationStore.window)
      let cause = NodeProblemFinder.cause(
        of: lag, on: effect.node, after: operation, through: clusterState.channel(of: operation),
        until: end, among: problems)
      made.lag = Facts.PropagationLag(
        milliseconds: max(0, end - span.to), isOver: lag.until != nil, isCertain: lag.isCertain,
        cause: cause.map { facts.nodeProblems[$0].id })
    }
    return made
  }

  /// Explains why a candidate cause is considered likely or unlikely.
  func explanation(_ cause: CandidateCause) -> Message {
    let node = node(cause.node)
    return cause.because.message(
      aside: node.map { WordingNote.aside(what: $0).message } ?? Message(),
      ms: RoundedDuration(cause.number), n: cause.number, node: node ?? "–")
  }

  // MARK: findings

  func finding(_ finding: Finding) -> Facts.Finding {
    let subject = subject(finding.subject)
    let nodes = Facts.NodeRoles(
      operated: node(finding.operated), executed: node(finding.executed),
      owner: node(finding.owner), from: node(finding.from), to: node(finding.to),
      affected: nodes(finding.affected))
    let key = [
      finding.rule.rawValue, finding.key, nodes.affected.joined(separator: ",").unredacted,
    ]
    let descriptor = finding.rule.descriptor
    var logged = finding.logged
    logged?.isInCluster = clusterState.showsCluster
    var scope: AdviceScope { adviceScope(of: finding.affected.first ?? .none) }
    logged?.scope = scope
    let words = logged?.words ?? descriptor.words(finding.variant.rawValue, for: scope)
    let fields = logged?.placeholders ?? [:]
    func fill(_ template: Bilingual) -> Message {
      Message(template, placeholders(of: template)) {
        value(of: $0, in: finding, subject, nodes) ?? fields[$0]?.message
      }
    }
    let request =
      finding.rule == .operationFailed ? finding.opener.flatMap { requestKinds[$0.ref] } : nil
    let title =
      request.flatMap {
        FailedRequestWording.title(
          of: $0, on: describe(subject),
          node: (nodes.operated ?? nodes.executed)?.message ?? NameList(nodes.affected).message,
          status: Int(finding.measured[.status] ?? 200), variant: finding.variant)
      } ?? fill(words.title)
    return Facts.Finding(
      id: id("f-", key, opener: finding.opener), rule: finding.rule.rawValue,
      variant: finding.logged?.pattern ?? finding.variant.rawValue,
      reason: finding.logged?.cause ?? "", disposition: finding.disposition,
      severity: finding.severity, verdict: finding.verdict,
      subject: subject, nodes: nodes, interval: Facts.Interval(finding.began, finding.ended),
      healed: finding.healed, measured: finding.measured,
      // Mark uncertainty in the title, since some outputs show nothing else.
      title: finding.verdict == .possible ? WordingNote.possibly(what: title).message : title,
      text: fill(words.text),
      usualCause: logged.map { fill($0.usualCause) },
      advice: words.advice.map { AdviceFormatter.safe(fill($0), fields: fields) },
      alternatives: convertCauses(finding.alternatives), evidence: evidence.ids(finding.evidence),
      references: finding.logged?.references ?? descriptor.texts.references,
      mayBeBug: finding.logged?.mayBeBug == true,
      titleFields: logged?.titleFields.mapValues { InputText($0) }
        ?? title.names(for: [RulePlaceholder.peer, .detail, .key].map(\.rawValue)),
      failedRequest: request, mayBeOver: finding.logged?.doubt != nil,
      isOld: finding.logged?.isOld == true, isAboutNacos: logged?.isAboutNacos == true,
      lost: finding.logged?.lost.map { InputText($0) })
  }

  /// The value of a placeholder in the texts of a finding.
  private func value(
    of name: String, in finding: Finding, _ subject: Facts.Subject, _ roles: Facts.NodeRoles
  ) -> Message? {
    guard let placeholder = RulePlaceholder(rawValue: name) else {
      guard let measure = Measure(rawValue: name) else { return nil }
      let isOptional = measure == .backAfterMs || measure == .lastBeatBeforeMs
      return finding.measured[measure].map(measure.message) ?? (isOptional ? Message("?") : nil)
    }
    var affected: Message { NameList(roles.affected).message }
    var operated: Message { (roles.operated ?? roles.executed)?.message ?? affected }
    let (detail, offset) = (InputText(finding.detail), finding.measured[.offMs])
    switch placeholder {
    case .subject: return describe(subject)
    case .node: return operated
    case .affected: return affected
    case .executed: return roles.executed?.message ?? operated
    case .from: return roles.from?.message ?? operated
    case .to: return roles.to?.message ?? affected
    case .detail: return Message(detail.isEmpty ? "–" : detail)
    case .peer:
      guard let to = roles.to else { return detail.isEmpty ? affected : detail.message }
      return Message(detail.isEmpty || detail == to ? to : "\(to) (\(detail))")
    case .removal: return WordingRemoval(finding.opener.flatMap { requestKinds[$0.ref] }).message
    case .key: return finding.logged == nil ? finding.key.message : nil
    case .ahead: return offset.map { RoundedDuration($0).message }
    case .apart: return offset.map { RoundedDuration(abs($0)).message }
    case .low: return (finding.measured[.lowMs] ?? offset)?.message
    case .high: return (finding.measured[.highMs] ?? offset)?.message
    case .others, .fixed: return nil
    case .member: return (roles.to ?? InputText(finding.key)).message
    case .releases where finding.releases.isEmpty: return WordingNote.unknownReleases.message
    case .releases:
      return finding.releases.map { release in
        let names = NameList(nodes(release.nodes) + release.others.map { InputText($0) })
        return WordingNote.runsRelease(nodes: names, version: "\(release.version)").message
      }.joined(separator: Bilingual(", ", "，"))
    }
  }
}

extension Measure {
  func message(_ value: Int64) -> Message {
    isDuration ? RoundedDuration(value).message : value.message
  }
}
