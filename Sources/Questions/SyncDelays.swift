import Analysis
import Detectors
package import Diagnosis
package import Primitives

/// Which changes reached which node late: registrations, offlines, onlines and removals.
package struct SyncDelays {
  /// One change on one node.
  package struct Delay: Sendable {
    package enum Change: String, Sendable, CaseIterable {
      case registration, offline, online, removal
    }

    package let change: Change
    package let subject: Facts.Subject
    /// When the change was made, and on which node if a line shows that.
    package let at: Int64
    package let origin: InputText?
    /// The node that received the request, if it forwarded that to `origin`.
    package fileprivate(set) var forwarder: InputText?
    package let node: InputText
    /// The least that the delay can have been; for a change that never arrived, the time for which the node lacked it.
    package fileprivate(set) var milliseconds: Int64
    /// The most that it can have been; nil if the logs give no upper bound.
    package fileprivate(set) var atMostMs: Int64?
    package let hasArrived: Bool
    /// The id of the node problem that explains it, and what went wrong inside Nacos.
    package fileprivate(set) var cause: String?
    package fileprivate(set) var mechanism: Facts.WrongListing.Mechanism?
    /// The id of its request or finding, by which `IncidentNumbers` knows its incident.
    package fileprivate(set) var source: String?
    /// The time for which the node was down meanwhile, which is no part of the delay.
    fileprivate var downMs: Int64 = 0

    /// When the change arrived, or was last seen to be missing.
    package var end: Int64 { at + downMs + milliseconds }

    /// True if the logs give only bounds that are too far apart to name one time.
    package var isBound: Bool { atMostMs.map { $0 - milliseconds > Tolerance.sameRequest } ?? true }

    fileprivate var isAllDowntime: Bool { downMs > 0 && milliseconds == 0 }

    /// Identifies the change, whichever node it reached.
    fileprivate var changeKey: ChangeKey { ChangeKey(change: change, subject: subject, at: at) }
  }

  /// The delays of all changes on one node.
  package struct NodeSummary {
    package let node: InputText
    /// Those that arrived, the shortest first.
    package let arrived: [Delay]
    package let neverCount: Int

    package var changeCount: Int { arrived.count + neverCount }

    /// By nearest rank; nil if no change arrived.
    package func percentile(_ percent: Int) -> Delay? { arrived.percentile(percent) }
  }

  fileprivate struct ChangeKey: Hashable {
    let change: Delay.Change
    let subject: Facts.Subject
    let at: Int64
  }

  package let thresholdMs: Int64
  /// The changes that a node never showed, and those that it showed late; the longest first.
  package let never: [Delay]
  package let late: [Delay]
  /// In node order, without the nodes on which no change could be measured.
  package let nodes: [NodeSummary]
  /// The changes that could be measured on some node; registrations that were on time count only if the facts have them.
  package let changeCount: Int
  /// The median of all delays; nil if no change arrived.
  package let usual: Delay?

  package let coverage: QuestionCoverage
  /// The servers that should have got a change, and on which none could be measured.
  package let unmeasuredNodes: [InputText]
  /// The requests of which the logs of some node do not show when it applied them.
  package let unmeasuredCount: Int

  /// The changes that reached some node late or never.
  package var lateChangeCount: Int { Set((never + late).map(\.changeKey)).count }

  package var neverChangeCount: Int { Set(never.map(\.changeKey)).count }

  /// The longest delay; of one that never arrived if every late change is missing somewhere.
  package var worst: Delay? {
    let candidates = never.prefix(1) + late.prefix(neverChangeCount < lateChangeCount ? 1 : 0)
    return candidates.max { $0.milliseconds < $1.milliseconds }
  }

  /// Those of `never` and `late` that an incident has caused or consists of.
  package func delays(in incident: Incident) -> [Delay] {
    let ids = Set(
      incident.nodeProblems.map(\.id) + incident.findings.map(\.id) + incident.operations.map(\.id))
    return (never + late).filter { delay in (delay.cause ?? delay.source).map(ids.contains) == true
    }
  }

  package var outcome: QuestionOutcome {
    guard changeCount > 0 else { return .unknown }
    guard never.isEmpty, late.isEmpty else { return .found }
    return coverage.isComplete && unmeasuredNodes.isEmpty ? .clear : .incomplete
  }

  /// Without a threshold, a change is late after the normal delay of the version and our tolerance.
  ///
  /// `receiver` selects the delays on one node. `Diagnosis.about` cannot, because it keeps only the node's own requests.
  package init(_ diagnosis: Diagnosis, overMs: Int64? = nil, on receiver: InputText? = nil) {
    let facts = diagnosis.facts
    func isSelected(_ node: InputText) -> Bool { receiver == nil || node == receiver }
    let threshold =
      overMs ?? facts.lateLimitMs
      ?? Tolerance(isV1: facts.scope.writers.contains(where: \.isV1)).late
    let requests = RequestTimes(facts)
    let outages = facts.nodeProblems.filter { $0.kind == .down }
    let all =
      (facts.requestDelays(requests) + facts.unrequestedDelays(requests) + facts.registrationDelays)
      .filter { isSelected($0.node) }.map { $0.excluding(outages) }
    coverage = QuestionCoverage(facts)
    unmeasuredNodes = coverage.servers.filter(isSelected).filter { node in
      all.contains { $0.origin != node } && !all.contains { $0.node == node }
    }
    unmeasuredCount = facts.operations.count { operation in
      operation.isAsked
        && operation.effects.contains { isSelected($0.node) && $0.state == .notEvaluable }
    }
    let arrived = all.filter(\.hasArrived).sorted(on: \.milliseconds, by: <)
    let missed = all.filter { !$0.hasArrived && !$0.isAllDowntime }
    thresholdMs = threshold
    never = missed.worstFirst
    late = arrived.filter { $0.milliseconds > threshold }.worstFirst
    changeCount = Set(all.map(\.changeKey)).count
    usual = arrived.percentile(50)
    nodes = facts.nodes.map { node in
      NodeSummary(
        node: node.id, arrived: arrived.filter { $0.node == node.id },
        neverCount: missed.count { $0.node == node.id })
    }.filter { $0.changeCount > 0 }
  }
}

extension [SyncDelays.Delay] {
  fileprivate var worstFirst: Self { sorted(on: { (-$0.milliseconds, $0.at, $0.node) }, by: <) }

  fileprivate func percentile(_ percent: Int) -> Element? {
    isEmpty ? nil : self[Swift.max(1, (count * percent + 99) / 100) - 1]
  }
}

extension Facts {
  fileprivate typealias Delay = SyncDelays.Delay

  fileprivate func requestDelays(_ requests: RequestTimes) -> [Delay] {
    var rows: [String: [WrongListing]] = [:]
    for row in wrongListings where row.isCertain {
      for id in row.operations { rows[id, default: []].append(row) }
    }
    return operations.borrowed.filter { $0.isAsked || $0.hasLag }.flatMap { operation in
      operation.effects.compactMap { effect in
        // A row that begins later is about the instance's return.
        let lagEnd = (operation.began ?? 0) + (effect.lag?.milliseconds ?? 0)
        let row = rows[operation.id]?.first { $0.node == effect.node && $0.from < lagEnd }
        return Delay(effect, of: operation, listedAs: row, requests)
      }
    }
  }

  /// The registrations and departures that needed no request, and that a node missed for longer than usual.
  fileprivate func unrequestedDelays(_ requests: RequestTimes) -> [Delay] {
    wrongListings.borrowed.filter { $0.isCertain && $0.operations.isEmpty }.compactMap {
      Delay($0, requests)
    }
  }

  fileprivate var registrationDelays: [Delay] {
    registrations.flatMap { registration in
      registration.copies.map { node, milliseconds in
        Delay(
          change: .registration, subject: registration.subject, at: registration.at,
          origin: registration.node,
          node: node, milliseconds: milliseconds, atMostMs: milliseconds, hasArrived: true)
      }
    }
  }
}

extension SyncDelays.Delay {
  /// A node that is down lists nothing, so it is not behind.
  fileprivate func excluding(_ outages: [Facts.NodeProblem]) -> Self {
    var delay = self
    for outage in outages where outage.nodes.contains(node) {
      let until = outage.isOver ? min(end, outage.interval.upperBound) : end
      delay.downMs += max(0, until - max(at, outage.interval.start))
    }
    delay.downMs = min(delay.downMs, milliseconds)
    delay.milliseconds -= delay.downMs
    delay.atMostMs? -= delay.downMs
    return delay
  }

  /// Nil if the logs do not show when the node applied the request, or if it had nothing to apply.
  fileprivate init?(
    _ effect: Facts.NodeEffect, of operation: Facts.Operation, listedAs row: Facts.WrongListing?,
    _ requests: RequestTimes
  ) {
    guard let at = operation.began else { return nil }
    if effect.state == .applied, let delay = effect.delayMs {
      milliseconds = Int64(max(0, delay.low))
      atMostMs = Int64(max(0, delay.high))
      hasArrived = true
    } else if let lag = effect.lag, lag.isCertain, effect.state != .notEvaluable || row != nil {
      // A removal also takes effect when the node drops its copy of an old connection; an offline has no other way.
      let hasEnded =
        [.delete, .deregister].contains(operation.kind) && lag.isOver && row?.isCutShort != true
      milliseconds = lag.milliseconds
      hasArrived =
        hasEnded && !requests.overtakes(operation.subject, from: at, to: at + lag.milliseconds)
      atMostMs = hasArrived ? lag.milliseconds : nil
    } else {
      return nil
    }
    change =
      switch operation.kind {
      case .online: .online
      case .delete, .deregister: .removal
      default: .offline
      }
    self.at = at
    subject = operation.subject
    origin = (operation.executedAt ?? operation.requestedAt)?.node
    if operation.requestedAt?.node != origin { forwarder = operation.requestedAt?.node }
    node = effect.node
    cause = effect.lag?.cause ?? row?.cause
    mechanism = row?.mechanism
    source = operation.id
  }

  fileprivate init?(_ row: Facts.WrongListing, _ requests: RequestTimes) {
    guard [.registrationNotReceived, .removalNotReceived, .copyFailed].contains(row.mechanism)
    else { return nil }
    let hasArrived =
      row.isOver && !row.isCutShort && !requests.overtakes(row.subject, from: row.from, to: row.to)
    self.init(
      change: row.kind == .missing ? .registration : .removal, subject: row.subject, at: row.from,
      origin: nil, node: row.node, milliseconds: row.milliseconds,
      atMostMs: hasArrived ? row.milliseconds : nil, hasArrived: hasArrived, cause: row.cause,
      mechanism: row.mechanism, source: row.finding)
  }
}

extension RequestTimes {
  /// True if the next request came before the node had followed a change that was made at `from`.
  fileprivate func overtakes(_ subject: Facts.Subject, from: Int64, to: Int64) -> Bool {
    next(about: subject, after: from).map { $0 <= to + Tolerance.sameRequest } ?? false
  }
}
