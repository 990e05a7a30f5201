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

  /// Stands for the subject in the id of an operation if no line names one; users have stored such ids.
  private static let unnamedInstance: InputText = "an instance not named in any line"

  /// The stable id of an operation on the given subject.
  func id(of operation: Operation, _ subject: Facts.Subject) -> String {
    // Released ids have an IPv6 address without brackets.
    let address = subject.ip.map { ip in subject.port.map { "\(ip):\($0)" } ?? ip }
    let text = subject.label(address: address) ?? Self.unnamedInstance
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
    let scope = adviceScope(of: finding.affected.first ?? .none)
    var logged = finding.logged
    logged?.isInCluster = clusterState.showsCluster
    logged?.scope = scope
    let releases = finding.releases.map { release in
      Facts.Finding.Release(
        version: release.version,
        nodes: self.nodes(release.nodes) + release.others.map { InputText($0) })
    }
    let details = Facts.Finding.Details(
      loggedSubject: subject, detail: InputText(finding.detail), key: InputText(finding.key),
      request: finding.opener.flatMap { requestKinds[$0.ref] }, releases: releases, scope: scope,
      error: logged)
    return Facts.Finding(
      id: id("f-", key, opener: finding.opener), rule: finding.rule.rawValue,
      variant: finding.logged?.pattern ?? finding.variant.rawValue,
      reason: finding.logged?.cause ?? "", disposition: finding.disposition,
      severity: finding.severity, verdict: finding.verdict,
      subject: subject, nodes: nodes, interval: Facts.Interval(finding.began, finding.ended),
      healed: finding.healed, measured: finding.measured,
      origin: .rule(details),
      alternatives: convertCauses(finding.alternatives), evidence: evidence.ids(finding.evidence),
      references: finding.logged?.references ?? finding.rule.descriptor.texts.references,
      mayBeBug: finding.logged?.mayBeBug == true,
      mayBeOver: finding.logged?.doubt != nil,
      isOld: finding.logged?.isOld == true, isAboutNacos: logged?.isAboutNacos == true,
      lost: finding.logged?.lost.map { InputText($0) })
  }

}
