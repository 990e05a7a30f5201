import Cluster
package import Detectors
package import Primitives

// The findings, with their instances and failed calls, and the decisions on logged errors.
extension FactsBuilder {
  /// Converts the findings, and makes their ids unique.
  func findings(_ all: [Finding], _ problems: [NodeProblem]) -> [Facts.Finding] {
    var seen: [String: Int] = [:]
    return all.borrowed.map { finding in
      var made = self.finding(finding)
      if finding.rule == .pushFailed { made.subscriber = InputText(finding.key) }
      if made.isHostLoss { made.lostHost = InputText(finding.key) }
      if !finding.instances.isEmpty { addInstances(of: finding, to: &made) }
      if let calls = finding.calls { addFailedCalls(calls, to: &made) }
      made.addBug(on: serverVersion(of: finding.mainNode))
      addRequest(to: &made, for: finding, problems)
      // A filter must not change a suffix.
      if let index = namesakes[made.id]?.firstIndex(where: { $0.interval == made.interval }),
        let whole = namesakes[made.id]?.remove(at: index)
      {
        made.id = whole.id
        return made
      }
      // One record can give findings of one rule about different nodes.
      let count = seen[made.id, default: 0] + 1
      seen[made.id] = count
      if count > 1 { made.id += "-\(count)" }
      return made
    }
  }

  private func finding(_ finding: Finding) -> Facts.Finding {
    let subject = subject(finding.subject)
    let nodes = Facts.NodeRoles(
      operated: node(finding.operated), executed: node(finding.executed),
      owner: node(finding.owner), from: node(finding.from), to: node(finding.to),
      affected: nodes(finding.affected))
    let key = [
      finding.rule.rawValue, finding.key, nodes.affected.joined(separator: ",").unredacted,
    ]
    let scope = adviceScope(of: finding.mainNode)
    let error = finding.logged
    var logged = error
    logged?.isInCluster = cluster.showsCluster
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
    var made = Facts.Finding(
      id: id(prefix: "f-", parts: key, opener: finding.opener), rule: finding.rule.rawValue,
      variant: error?.pattern ?? finding.variant.rawValue, reason: error?.cause ?? "",
      disposition: finding.disposition, severity: finding.severity, verdict: finding.verdict,
      subject: subject, nodes: nodes, interval: Facts.Interval(finding.began, finding.ended),
      healed: finding.healed, measured: finding.measured, origin: .rule(details),
      alternatives: convertCauses(finding.alternatives), evidence: evidence.ids(finding.evidence),
      references: error?.references ?? finding.rule.descriptor.texts.references,
      mayBeBug: error?.mayBeBug == true, mayBeOver: error?.doubt != nil,
      isOld: error?.isOld == true, isAboutNacos: logged?.isAboutNacos == true,
      lost: error?.lost.map { InputText($0) })
    made.recurredAt = error?.recurredAt?.milliseconds
    return made
  }

  private func addInstances(of finding: Finding, to made: inout Facts.Finding) {
    made.instances = finding.instances.map { instance in
      let period = Facts.Interval(from: instance.from.milliseconds, to: instance.to?.milliseconds)
      return Facts.AffectedInstance(subject: subject(of: instance.key), period: period)
    }
    made.emptyServices = finding.emptyServices.map { subject(service: $0) }
  }

  private func addFailedCalls(_ found: FailedCalls, to finding: inout Facts.Finding) {
    let called = subject(service: found.service, instance: found.instance)
    let calls = Facts.FailedCalls(
      consumer: nodeName(found.consumer), service: called.service,
      instance: called.address ?? (found.address.isEmpty ? nil : InputText(found.address)),
      isInferred: found.isInferred, count: found.count, first: found.first.milliseconds,
      last: found.last.milliseconds, client: found.client.rawValue, failure: found.failure.rawValue,
      stoppedAt: found.isStopLogged ? found.stoppedAt?.milliseconds : nil,
      nodesDroppedAt: found.nodesDroppedAt?.milliseconds, node: node(found.node),
      nodeDroppedAt: found.nodeDroppedAt?.milliseconds, droppedAt: found.droppedAt?.milliseconds,
      stages: found.stages.map { .init(cause: $0.cause, milliseconds: $0.milliseconds) })
    let details = Facts.FailedCalls.Details(found, hasAddress: calls.instance != nil, clock: clock)
    finding.calls = calls
    finding.origin = .failedCalls(details)
    // Findings that need the same first step are folded.
    finding.variant = details.steps[0].rawValue
  }

  func addErrors(_ triage: ErrorTriage) {
    facts.errorDecisions = errorDecisions(triage)
    facts.harmless += faults.filter { triage.harmlessPatterns.contains($0.pattern) }
    facts.harmless.sort { $0.pattern < $1.pattern }
  }

  /// The decisions on all errors in the requested time range, including omitted ones.
  private func errorDecisions(_ triage: ErrorTriage) -> [Facts.ErrorDecision] {
    var totals: [Facts.ErrorDecision: Facts.ErrorDecision] = [:]
    func count(_ error: Finding) {
      guard error.isLoggedError, selection.includes(from: error.began, to: error.ended),
        let logged = error.logged, let rule = error.decidedBy
      else { return }
      let reason = ["", logged.pattern].contains(logged.cause) ? [] : [logged.cause]
      let decision = Facts.ErrorDecision(
        node: error.affected.first.flatMap(node) ?? "", patterns: [logged.pattern] + reason,
        disposition: rule.disposition, rule: rule.name)
      totals[decision, default: decision].records += error.measured[.count] ?? 1
    }
    triage.findings.borrowed.visit(count)
    triage.omitted.borrowed.visit(count)
    let decisions = Array(totals.values)
    return decisions.sorted(on: { ($0.node, $0.patterns.joined(separator: " "), $0.rule) }, by: <)
  }
}

extension Facts {
  /// The disposition of one kind of error on one node, and the rule that decided it.
  package struct ErrorDecision: Sendable, Hashable {
    package var node: InputText
    /// The id of the error's pattern, followed by that of its reason.
    package var patterns: [String]
    package var disposition: Disposition
    package var rule: String
    package var records: Int64 = 0
  }
}

extension Finding {
  /// The node whose version and platform decide the advice.
  fileprivate var mainNode: NodeID { affected.first ?? .none }
}
