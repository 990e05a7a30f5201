import Analysis
import Detectors
package import Diagnosis
package import Primitives

/// Which changes reached which node late: registrations, offlines, onlines and removals.
///
/// The short answer needs only the late ones, so the statistics are computed when they are read.
package final class SyncDelays {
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
  package let verdict: Diagnosis.Verdict
  /// The requests of which the logs of some node do not show when it applied them.
  package let unmeasuredCount: Int

  private let all: [Delay]
  private let nodeNames: [InputText]
  private let servers: [InputText]
  private let receiver: InputText?
  /// The shortest first.
  private lazy var arrived = all.filter(\.hasArrived).sorted(on: \.milliseconds, by: <)

  /// In node order, without the nodes on which no change could be measured.
  package private(set) lazy var nodes = nodeNames.map { node in
    NodeSummary(
      node: node, arrived: arrived.filter { $0.node == node },
      neverCount: never.count { $0.node == node })
  }.filter { $0.changeCount > 0 }

  /// The changes that could be measured on some node; registrations that were on time count only if the facts have them.
  package private(set) lazy var changeCount = Set(all.map(\.changeKey)).count
  /// The median of all delays; nil if no change arrived.
  package var usual: Delay? { arrived.percentile(50) }

  /// The servers that should have got a change, and on which none could be measured.
  package var unmeasuredNodes: [InputText] {
    servers.filter { node in
      (receiver ?? node) == node && all.contains { $0.origin != node }
        && !all.contains { $0.node == node }
    }
  }

  /// The changes that reached some node late or never.
  package private(set) lazy var lateChangeCount = Set((never + late).map(\.changeKey)).count

  package private(set) lazy var neverChangeCount = Set(never.map(\.changeKey)).count

  /// The longest delay; of one that never arrived if every late change is missing somewhere.
  package var worst: Delay? {
    let candidates = never.prefix(1) + late.prefix(neverChangeCount < lateChangeCount ? 1 : 0)
    return candidates.max { $0.milliseconds < $1.milliseconds }
  }

  /// Those of `never` and `late` that an incident has caused or consists of.
  package func delays(in incident: Incident) -> [Delay] {
    let ids = Set(
      incident.nodeProblems.map(\.id) + incident.findings.borrowed.map { $0.id }
        + incident.operations.borrowed.map { $0.id })
    return ids.flatMap { positionsByOrigin[$0] ?? [] }.sorted().map {
      $0 < never.count ? never[$0] : late[$0 - never.count]
    }
  }

  /// The positions in `never + late`, by the id of the cause or the source.
  private lazy var positionsByOrigin: [String?: [Int]] = {
    let origins = [never, late].flatMap { $0.borrowed.map { $0.cause ?? $0.source } }
    return Dictionary(grouping: origins.indices) { origins[$0] }
  }()

  package var outcome: QuestionOutcome {
    guard changeCount > 0 else { return .unknown }
    guard never.isEmpty, late.isEmpty else { return .found }
    return verdict.isFullyRead && unmeasuredNodes.isEmpty ? .clear : .incomplete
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
    let downtimes = Downtimes(facts.nodeProblems)
    var all =
      facts.requestDelays(requests) + facts.unrequestedDelays(requests) + facts.registrationDelays
    all.removeAll { !isSelected($0.node) }
    for index in all.indices { all[index].exclude(downtimes) }
    self.all = all
    self.receiver = receiver
    nodeNames = facts.nodes.map(\.id)
    servers = facts.servers
    verdict = diagnosis.verdict(on: .changes)
    unmeasuredCount =
      facts.operations.borrowed.indices { operation in
        operation.isAsked
          && operation.effects.contains { $0.state == .notEvaluable && isSelected($0.node) }
      }.count
    thresholdMs = threshold
    never = all.borrowed.filter { !$0.hasArrived && !$0.isAllDowntime }.worstFirst
    late = all.borrowed.filter { $0.hasArrived && $0.milliseconds > threshold }.worstFirst
  }
}

/// The times for which nodes were down.
private struct Downtimes {
  private let all: [(nodes: [InputText], from: Int64, to: Int64)]
  private let periods: PeriodIndex

  init(_ problems: [Facts.NodeProblem]) {
    all = problems.filter { $0.kind == .down }.map {
      ($0.nodes, $0.interval.start, $0.isOver ? $0.interval.upperBound : .max)
    }
    periods = PeriodIndex(all.map { (Instant($0.from), Instant($0.to)) })
  }

  func milliseconds(of node: InputText, from: Int64, to: Int64) -> Int64 {
    periods.indices(begunBy: Instant(to), lastingUntil: Instant(from)).map { all[$0] }
      .filter { $0.nodes.contains(node) }
      .reduce(0) { $0 + max(0, min(to, $1.to) - max(from, $1.from)) }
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
    var rows: [String: [Int]] = [:]
    for index in wrongListings.indices where wrongListings[index].isCertain {
      for id in wrongListings[index].operations { rows[id, default: []].append(index) }
    }
    var delays: [Delay] = []
    operations.borrowed.visit { operation in
      guard operation.isAsked || operation.hasLag else { return }
      let own = rows[operation.id]?.map { wrongListings[$0] } ?? []
      operation.effects.borrowed.visit { effect in
        // A row that begins later is about the instance's return.
        let lagEnd = (operation.began ?? 0) + (effect.lag?.milliseconds ?? 0)
        let row = own.borrowed.first { $0.node == effect.node && $0.from < lagEnd }
        if let delay = Delay(effect, of: operation, listedAs: row, requests) {
          delays.append(delay)
        }
      }
    }
    return delays
  }

  /// The registrations and departures that needed no request, and that a node missed for longer than usual.
  fileprivate func unrequestedDelays(_ requests: RequestTimes) -> [Delay] {
    var delays: [Delay] = []
    wrongListings.borrowed.visit { row in
      guard row.isCertain, row.operations.isEmpty, let delay = Delay(row, requests) else { return }
      delays.append(delay)
    }
    return delays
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
  fileprivate mutating func exclude(_ downtimes: Downtimes) {
    downMs = min(downtimes.milliseconds(of: node, from: at, to: end), milliseconds)
    milliseconds -= downMs
    atMostMs? -= downMs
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
