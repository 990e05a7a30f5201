import Cluster
import Detectors
import Outputs
import Primitives

// The checks of requests and of what became of them.
extension TruthComparison {
  /// Access logs give the time of a request only to the second.
  private static let requestSlackMs: Int64 = 2_500
  /// Allows for reading two clocks, and for scheduling.
  private static let effectSlackMs: Int64 = 300

  /// The rules which say that an instance is listed again.
  private static let returnRules: [String] = [
    Rule.heartbeatAfterOffline, .reregisteredAfterOffline, .offlineForgotten, .undoneByPeer,
  ].map(\.rawValue)

  /// Whether the subject is the change's instance, as far as it is named.
  private func fits(_ subject: Facts.Subject, _ change: Truth.Change) -> Bool {
    if let service = subject.service, service.unredacted != change.service { return false }
    guard let ip = subject.ip else { return true }
    return subject.port == nil
      ? change.instance.hasPrefix(ip.unredacted + ":")
      : subject.address?.unredacted == change.instance
  }

  private func fits(_ operation: Facts.Operation, _ change: Truth.Change) -> Bool {
    let removals = ["delete", "deregister"]
    let kind = operation.kind.rawValue
    let isSameKind =
      kind == change.kind || removals.contains(kind) && removals.contains(change.kind)
    let interval = (operation.requestedAt ?? operation.executedAt)?.interval
    return (isSameKind || operation.kind == .write) && fits(operation.subject, change)
      && overlaps(interval, change.began, change.ended, slackMs: Self.requestSlackMs)
  }

  /// The requests over HTTP, except registrations, which the report lists only in special cases.
  private var requests: [Truth.Change] {
    truth.changes.filter { $0.http != nil && $0.kind != "register" }
  }

  private func operation(for change: Truth.Change) -> Facts.Operation? {
    let near = report.operations.filter {
      fits($0, change) && ($0.requestedAt ?? $0.executedAt)?.node.unredacted == change.http?.node
    }
    return near.first { $0.subject.address?.unredacted == change.instance } ?? near.first
  }

  /// The findings of these rules that name the change's service or instance, and last into its time.
  private func findings(_ rules: [String], about change: Truth.Change) -> [Facts.Finding] {
    let until = truth.successor(of: change)?.began ?? truth.end
    return report.findings.filter {
      rules.contains($0.rule) && ($0.subject.ip ?? $0.subject.service) != nil
        && fits($0.subject, change)
        && overlaps($0.interval, change.began, until, slackMs: Self.requestSlackMs)
    }
  }

  mutating func checkRequestsListed() {
    for change in requests where !truth.nodesWithoutAccessLog.contains(change.http?.node ?? "") {
      guard let operation = operation(for: change) else {
        judge(false, "\(change) is not listed")
        continue
      }
      // The console sends the instance in the body, so only the effect of a request can reveal it.
      if change.isFromConsole, !change.succeeded {
        judge(operation.status == change.http?.status, "\(change) has the wrong status")
        continue
      }
      let subject = operation.candidates.first?.subject ?? operation.subject
      let isNamed = [operation.subject, subject].contains {
        $0.address?.unredacted == change.instance
      }
      judge(isNamed, "\(change) is listed without its instance")
    }
  }

  mutating func checkNoRequestInvented() {
    let kinds: [Facts.Operation.Kind] = [.offline, .online, .delete, .deregister]
    for operation in report.operations
    where kinds.contains(operation.kind) && operation.identified >= .likely {
      judge(
        truth.changes.contains { fits(operation, $0) },
        "nobody asked for \(operation.kind) \(operation.subject.address ?? "?")")
    }
  }

  mutating func checkEffects() {
    for change in requests where change.succeeded {
      for stated in operation(for: change)?.deliveries ?? [] where stated.state != .notEvaluable {
        let mismatch = "\(change) is said to be \(stated.state.rawValue) on \(stated.node)"
        switch truth.effect(of: change, on: stated.node.unredacted) {
        case .applied(let from, let to, mayHaveExpired: false):
          let isOnTime = overlaps(stated.interval, from, to, slackMs: Self.effectSlackMs)
          judge(stated.state == .applied && isOnTime, "\(mismatch), but was in \(from)...\(to)")
        case .notApplied: judge(stated.state != .applied, "\(mismatch), but never was")
        case .applied, nil: break
        }
      }
    }
  }

  /// Tasks and summaries use the lag of an effect, which has another limit than the findings.
  mutating func checkLags() {
    for change in requests where change.hides && change.succeeded {
      let late = truth.lateNodes(of: change)
      // No node lags if the request had no effect anywhere.
      guard late != truth.nodes else { continue }
      for stated in operation(for: change)?.deliveries ?? []
      where truth.effect(of: change, on: stated.node.unredacted) != nil {
        let isLate = late.contains(stated.node.unredacted)
        judge(
          stated.isOverdue == isLate,
          "\(change) on \(stated.node): the lag is \(isLate ? "missing" : "invented")")
      }
    }
  }

  mutating func checkLateChangesFound() {
    let rules: [Rule] = [.syncDelay, .syncMissing, .deleteHadNoEffect, .writeNotForwarded]
    for change in truth.changes {
      let late = truth.lateNodes(of: change)
      // A registration that no node lists was hidden by an earlier offline.
      let isInherited = !change.hides && late == truth.nodes
      let found = findings(
        (isInherited ? [.offlineInherited] : rules).map(\.rawValue), about: change)
      for node in late {
        let isFound = found.contains { isInherited || $0.nodes.affected.contains(InputText(node)) }
        judge(isFound, "no finding says that \(change) was late on \(node)")
      }
    }
  }

  mutating func checkUndoneChangesFound() {
    // An expired record only predicts the return, so `checkNoReturnInvented` does not judge it.
    let rules = Self.returnRules + [Rule.offlineRecordExpired.rawValue]
    for change in truth.changes where !truth.undoingNodes(of: change).isEmpty {
      let named = Set(findings(rules, about: change).flatMap(\.nodes.affected))
      judge(
        !named.isDisjoint(with: truth.undoingNodes(of: change).map { InputText($0) }),
        "no finding says that \(change) was undone")
    }
  }

  mutating func checkNoReturnInvented() {
    for finding in report.findings where Self.returnRules.contains(finding.rule) {
      let real = truth.changes.filter { fits(finding.subject, $0) }.flatMap(truth.undoingNodes)
      for node in finding.nodes.affected {
        judge(
          real.contains(node.unredacted), "\(finding.rule): \(node) did not list the instance again"
        )
      }
    }
  }

  mutating func checkFailuresFound() {
    for change in requests where !change.succeeded {
      // A node that was paused executes a forwarded request after it has timed out.
      let end = max(change.ended, operation(for: change)?.executedAt?.interval.to ?? 0)
      let isFound = report.findings.contains {
        $0.rule == Rule.operationFailed.rawValue && fits($0.subject, change)
          && overlaps($0.interval, change.began, end, slackMs: Self.requestSlackMs)
      }
      judge(isFound, "no finding says that \(change) failed")
    }
  }

  mutating func checkOpenIssuesReal() {
    for issue in report.unresolvedIssues {
      if issue.reason == .unnamed {
        judge(requests.contains { $0.isFromConsole && !$0.succeeded }, "no console request failed")
        continue
      }
      let removals = truth.changes.filter { $0.hides && fits(issue.subject, $0) }
      let isReal = removals.contains { change in
        issue.nodes.allSatisfy { truth.isListedAtEnd(change, on: $0.unredacted) }
      }
      judge(issue.kind == .stillShown && !issue.nodes.isEmpty && isReal, "not so: \(issue.text.en)")
    }
  }

  mutating func checkOpenIssuesFound() {
    for change in truth.changes
    where change.hides && truth.successor(of: change) == nil && truth.end - change.ended > 10_000 {
      guard truth.nodes.contains(where: { truth.isListedAtEnd(change, on: $0) }) else { continue }
      judge(
        report.unresolvedIssues.contains { fits($0.subject, change) },
        "the instance is still listed after \(change), but that is not open")
    }
  }
}
