import Cluster
import Detectors
import Events
package import Primitives

/// Whether the instance that the user asked about can be stopped, and which applications to check.
package struct StopDecision {
  package enum Outcome: Equatable {
    /// It was taken offline, and nobody lists or calls it.
    case unlisted
    /// It has stopped, and nobody lists it.
    case gone
    /// It has stopped, and these still list it.
    case goneButListed(names: [InputText])
    /// It is listed, but its removal arrives where an offline does not.
    case stopNow
    case keep(until: Condition, otherwise: Risk)
  }

  package enum Condition: Equatable {
    /// Nobody has taken it offline yet.
    case takenOffline
    case droppedBy(names: [InputText])
    case time(Int64)
    /// The logs do not show every list, so only the deploy check can say.
    case confirmed
  }

  /// The consequence of stopping the instance before the condition holds.
  package enum Risk: Equatable {
    case untilNoticed, untilRepair, untilRepairIfPersistent, oldCopy, cachedLists, unknown
  }

  package let address: InputText
  package let outcome: Outcome
  /// The hosts that got a wrong list of it, as far as the push logs show them.
  package let subscribers: [InputText]

  package var canStop: Bool { if case .keep = outcome { false } else { true } }

  /// True if it was taken offline or has stopped and no node lists it, so that only its callers can still be wrong.
  package var isUpToCallers: Bool {
    if case .keep(_, let risk) = outcome { return risk == .cachedLists }
    return outcome == .unlisted || outcome == .gone
  }

  /// Nil unless the facts are narrowed to the address of an instance, or if that runs and is only missing.
  package init?(_ diagnosis: Diagnosis) {
    let facts = diagnosis.facts
    guard let address = facts.askedName, facts.input.isHistory, let status = facts.status,
      !status.nodes.isEmpty
    else { return nil }
    let rows = status.instances.filter { $0.subject.mayHave(address: address) }
    guard !rows.isEmpty,
      let outcome = Instance(address: address, rows: rows, facts: facts, plan: diagnosis.plan)
        .outcome
    else { return nil }
    let wrong = facts.wrongListings.filter { $0.isCertain && $0.subject.mayHave(address: address) }
    self.address = address
    self.outcome = outcome
    subscribers = Set(wrong.flatMap(\.subscribers)).sorted()
  }
}

/// The states of all services at one address, which is one process.
private struct Instance {
  let address: InputText
  let rows: [ClusterStatus.Row]
  let facts: Facts
  let plan: Plan

  var outcome: StopDecision.Outcome? {
    let check = DeployCheck(StatusExpectation(.offline, of: address), facts)
    guard check.waitingFor.isEmpty else { return outcome(listedBy: check.waitingFor) }
    // The decision is about the last moment before a shutdown, as every state is.
    let isProved = check.doubts.allSatisfy { if case .shutDown = $0 { true } else { false } }
    guard isProved, facts.knownStatus.otherServices.isEmpty else {
      if hasStopped { return nil }
      return planAllowsStop ? .stopNow : .keep(until: .confirmed, otherwise: .unknown)
    }
    if hasStopped || lastStages == [.deregistered] { return .gone }
    guard wasWithdrawn else { return nil }
    if let until = rows.compactMap(\.secondCopyUntil).max(), until > now {
      return .keep(until: until == .max ? .confirmed : .time(until), otherwise: .oldCopy)
    }
    guard let until = check.callsUntil, until > now else { return .unlisted }
    return .keep(until: .time(until), otherwise: .cachedLists)
  }

  private func outcome(listedBy names: [InputText]) -> StopDecision.Outcome {
    if hasStopped { return .goneButListed(names: names) }
    if planAllowsStop { return .stopNow }
    let condition: StopDecision.Condition = wasWithdrawn ? .droppedBy(names: names) : .takenOffline
    let hasLag = facts.unresolvedIssues.contains {
      $0.isLag && $0.subject.mayHave(address: address)
    }
    guard hasLag || plan.cluster.blocksDistro || !plan.cluster.carriesOfflines else {
      return .keep(until: condition, otherwise: .untilNoticed)
    }
    let subjects = rows.map(\.subject) + facts.unresolvedIssues.map(\.subject)
    let isPersistent = subjects.contains {
      $0.mayHave(address: address) && plan.cluster.isEphemeral($0) == false
    }
    return .keep(
      until: condition, otherwise: isPersistent ? .untilRepairIfPersistent : .untilRepair)
  }

  private var planAllowsStop: Bool {
    facts.knownStatus.otherServices.isEmpty && rows.allSatisfy { plan.allowsStop(of: $0.subject) }
  }

  private var now: Int64 { facts.knownStatus.at ?? .max }

  private var timelines: [Facts.Timeline] {
    facts.timelines.filter { $0.subject.mayHave(address: address) }
  }

  /// The last action of each service's provider, ignoring the requests of operators.
  private var lastStages: Set<ProviderLife.Stage.Kind?> {
    Set(
      timelines.map { $0.events.last { ![.offline, .online, .deleted].contains($0.kind) }?.kind })
  }

  /// A provider that has only deregistered may still finish its calls.
  private var hasStopped: Bool {
    let stages = lastStages
    return !stages.isEmpty
      && stages.isSubset(of: [.disconnected, .silent, .expired, .unresponsive])
  }

  private var wasWithdrawn: Bool {
    timelines.contains { $0.removalPeriods.last.map { $0.to == nil } == true }
      || rows.contains { $0.nodes.values.contains { $0.state == .offline } }
  }
}
