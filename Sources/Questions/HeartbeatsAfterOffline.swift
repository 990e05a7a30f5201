import Cluster
package import Diagnosis
import Events
package import Primitives

/// The offlines and removals after which the client ran on, and what came of them.
package struct HeartbeatsAfterOffline {
  /// In the order of the rows.
  package enum Effect: String, Sendable, CaseIterable {
    case cameBack = "came-back"
    /// No node applied the request.
    case neverLeft = "never-left"
    /// Some node applied it late or never.
    case stayedListed = "stayed-listed"
    /// The instance stays away so far, and its client still runs.
    case stillRunning = "still-arriving"
    /// The logs do not show what any node made of the request.
    case unknown
    /// That is normal.
    case stayedOffline = "stayed-offline"

    package var isHarmful: Bool { self == .cameBack || self == .neverLeft || self == .stayedListed }
    /// True if the row is shown without being asked for.
    package var isNotable: Bool { isHarmful || self == .stillRunning }

    fileprivate var rank: Int { Self.allCases.firstIndex(of: self) ?? 0 }
  }

  package struct Connection: Sendable {
    /// Nil if no line names it.
    package let client: InputText?
    /// How long it stayed open after the request, or has so far.
    package let openMs: Int64
    package let isOpen: Bool
  }

  /// An instance that a click may have taken offline, if the logs name only its service.
  package struct Candidate: Sendable {
    package let subject: Facts.Subject
    package let heartbeats: Facts.SignsOfLife.Heartbeats?
    package let connection: Connection?
  }

  /// The nodes that listed an instance for too long, and the longest time.
  package struct Listing: Sendable {
    package var nodes: [InputText] = []
    package var milliseconds: Int64 = 0
    package var isOver = true
    /// True if the time is the sum of several periods.
    package var isInterrupted = false
  }

  package struct Row: Sendable {
    package let operation: Facts.Operation
    /// Without an address if the logs name only the service.
    package let subject: Facts.Subject
    package let at: Int64
    /// Of several candidates, the most heartbeats and the shortest connection.
    package let heartbeats: Facts.SignsOfLife.Heartbeats?
    /// A gRPC client sends no heartbeats.
    ///
    /// Nil unless the facts were built for this question.
    package let connection: Connection?
    package let candidates: [Candidate]
    package fileprivate(set) var effect = Effect.stayedOffline
    /// True if it came back only after the process that was told to go had stopped.
    package fileprivate(set) var isBackAfterStop = false
    package fileprivate(set) var listed = Listing()

    /// `write` for a click after which no list shows that it was an offline.
    package var kind: Facts.Operation.Kind {
      let isShown = operation.isOverdue || operation.deliveries.contains { $0.end == .arrived }
      return operation.kind == .write && isShown ? .offline : operation.kind
    }
    package var ranOn: Bool { heartbeats != nil || connection != nil }
    package var backAfterMs: Int64? { operation.returns.map(\.afterMs).min() }
    /// The longest time for which a node listed the instance again; nil if the logs do not show its end.
    package var backForMs: Int64? {
      let times = operation.returns.compactMap(\.lastedMs)
      return times.count == operation.returns.count ? times.max() : nil
    }
  }

  /// Every offline, and the removals after which the client ran on or came back; by their effect, then in time order.
  package let rows: [Row]
  package let verdict: Diagnosis.Verdict
  private let hasAccessLog: Bool
  /// The requests that may be an offline or removal, and whose instance the logs do not name.
  package let unidentifiedCount: Int

  /// The rows with heartbeats.
  package var requests: [Row] { rows.filter { $0.heartbeats != nil } }

  /// Those of them that are known to be an offline or removal.
  package var certainRequests: [Row] { requests.filter { $0.kind != .write } }

  /// The rows with a connection, the longest first.
  package var connections: [Row] {
    rows.filter { $0.connection != nil }.sorted(on: { $0.connection?.openMs ?? 0 }, by: >)
  }

  package var returnCount: Int { rows.count { $0.effect == .cameBack } }

  /// The rows with this effect whose client ran on.
  package func count(of effects: Effect...) -> Int {
    rows.count { effects.contains($0.effect) && $0.ranOn }
  }

  /// Those of `requests` that belong to an incident, and the others of its time; none if it has no own.
  package func requests(in incident: Incident) -> [Row] {
    let ids = Set(incident.operations.borrowed.map { $0.id })
    guard rows.contains(where: { $0.heartbeats != nil && ids.contains($0.operation.id) }) else {
      return []
    }
    return certainRequests.filter {
      ids.contains($0.operation.id) || incident.interval.overlaps(.init(from: $0.at, to: $0.at))
    }
  }

  package var outcome: QuestionOutcome {
    guard hasAccessLog else { return .unknown }
    guard returnCount == 0 else { return .found }
    return verdict.isFullyRead ? .clear : .incomplete
  }

  package init(_ diagnosis: Diagnosis) {
    let facts = diagnosis.facts
    let offlines = facts.operations.borrowed.filter {
      $0.signsOfLife != nil || $0.mayBeOffline || !$0.returns.isEmpty
    }
    let context = offlines.isEmpty ? nil : Row.Context(facts)
    let all = offlines.compactMap { operation in context.flatMap { Row(operation, $0) } }
    let returned = all.filter { $0.effect == .cameBack && $0.kind == .offline }
    // The removal that follows an offline has the same return.
    rows = all.filter { row in
      row.ranOn || row.kind == .offline || !returned.contains(where: row.hasSameReturn)
    }.sorted(on: { ($0.effect.rank, $0.at) }, by: <)
    verdict = diagnosis.verdict(on: .changes)
    hasAccessLog = facts.nodes.flatMap(\.logs).contains {
      $0.log == LogKind.access.name && $0.bytes > 0
    }
    unidentifiedCount = facts.operations.count { operation in
      let mayHide = operation.kind == .offline || operation.kind == .write
      return mayHide && operation.subject.ip == nil && !operation.isRejected
    }
  }

  /// The address from which the heartbeats of each row came, by the id of its operation.
  /// - Complexity: reads one line for each row
  package func senders(in facts: Facts) -> [String: InputText] {
    let lastLines = rows.compactMap { row in
      row.heartbeats?.evidence.last.map { (operation: row.operation.id, line: $0) }
    }
    let lines = Dictionary(firstOf: facts.evidence.read(lastLines.map(\.line)).map { ($0.id, $0) })
    return Dictionary(
      firstOf: lastLines.compactMap { last in
        lines[last.line]?.remoteAddress.map { (last.operation, $0) }
      })
  }
}

extension HeartbeatsAfterOffline.Row {
  /// What all rows need of the facts.
  fileprivate struct Context {
    let requests: RequestTimes
    let logsEnd: Int64?
    let lateMs: Int64
    let problems: [Facts.NodeProblem]
    /// The certain rows of instances that stayed listed, by the id of their request.
    let staleRows: [String: [Facts.WrongListing]]

    init(_ facts: Facts) {
      (requests, logsEnd, lateMs) = (RequestTimes(facts), facts.lastMoment, facts.lateMs)
      problems = facts.nodeProblems
      var rows: [String: [Facts.WrongListing]] = [:]
      facts.wrongListings.borrowed.visit { row in
        guard row.kind == .stale, row.isCertain, let id = row.operations.first else { return }
        rows[id, default: []].append(row)
      }
      staleRows = rows
    }

    /// True if a node's logs do not show a request, and a fault may have kept it from there.
    func mayLack(_ delivery: Facts.Delivery, since at: Int64) -> Bool {
      guard delivery.end == .unknown else { return delivery.isOverdue }
      let due = Facts.Interval(from: at, to: at + lateMs)
      return problems.borrowed.contains {
        $0.kind != .down && $0.nodes.contains(delivery.node) && $0.interval.overlaps(due)
      }
    }

    /// Nil for a connection that ended with the request, as when a stop script takes its own instance offline.
    func connection(of subject: Facts.Subject, _ signs: Facts.SignsOfLife?, after began: Int64)
      -> HeartbeatsAfterOffline.Connection?
    {
      guard let connection = signs?.connection else { return nil }
      // The copy of an old connection may outlive the client's deregistration.
      let until = [connection.until, requests.next(about: subject, after: began)]
        .compactMap(\.self).min()
      guard let end = until ?? logsEnd, end - began > Tolerance.sameRequest else { return nil }
      return .init(client: connection.client, openMs: end - began, isOpen: until == nil)
    }
  }

  fileprivate init?(_ operation: Facts.Operation, _ context: Context) {
    guard let began = operation.began else { return nil }
    let candidates = operation.candidates.filter { $0.kind == .offline }.map {
      HeartbeatsAfterOffline.Candidate(
        subject: $0.subject, heartbeats: $0.signsOfLife?.heartbeats,
        connection: context.connection(of: $0.subject, $0.signsOfLife, after: began))
    }
    let own = operation.signsOfLife
    let shortest = candidates.compactMap(\.connection).min { $0.openMs < $1.openMs }
    self.init(
      operation: operation,
      subject: candidates.first?.subject.listedService ?? operation.subject, at: began,
      heartbeats: own?.heartbeats
        ?? candidates.compactMap(\.heartbeats).max { $0.count < $1.count },
      connection: context.connection(of: operation.subject, own, after: began)
        ?? shortest.map { .init(client: nil, openMs: $0.openMs, isOpen: $0.isOpen) },
      candidates: candidates)
    guard ranOn || operation.mayBeOffline || backAfterMs != nil else { return nil }
    judge(context)
  }

  fileprivate func hasSameReturn(as other: Self) -> Bool {
    guard let backAfterMs, let otherMs = other.backAfterMs else { return false }
    return subject.isSame(as: other.subject)
      && abs(at + backAfterMs - other.at - otherMs) <= Tolerance.usualSync
  }

  /// Sets the effect.
  private mutating func judge(_ context: Context) {
    let (deliveries, hasLostState) = (operation.deliveries, operation.hasLostState)
    let ranUntil = hasLostState ? .max : heartbeats?.last ?? at + (connection?.openMs ?? 0)
    let ranEnd = max(ranUntil, at + context.lateMs)
    let next = context.requests.next(about: subject, after: at) ?? .max
    let stale = context.staleRows[operation.id, default: []].filter {
      (at..<next).contains($0.from) && $0.from <= ranEnd
    }
    let behind = deliveries.filter { $0.isCertain && $0.milliseconds > context.lateMs }
    isBackAfterStop = ranOn && backAfterMs.map { at + $0 - Tolerance.usualSync > ranEnd } == true
    let isUnapplied = deliveries.allSatisfy { [.notApplied, .notEvaluable].contains($0.state) }
    let refusing = deliveries.filter { isUnapplied && $0.state == .notApplied }
    let longest = stale.byNode.max { $0.milliseconds < $1.milliseconds }
    listed = .init(
      nodes: Set((behind + refusing).map(\.node) + stale.map(\.node)).sorted(),
      milliseconds: max(behind.longestMs, longest?.milliseconds ?? 0),
      isOver: !behind.contains(where: \.isOngoing) && stale.allSatisfy(\.isOver),
      isInterrupted: longest.map { $0.rows.count > 1 && $0.milliseconds > behind.longestMs } == true
    )
    let isRunning = heartbeats?.goOn ?? connection?.isOpen ?? false
    effect =
      if kind == .write {
        .unknown
      } else if backAfterMs != nil {
        .cameBack
      } else if !deliveries.isEmpty, refusing.count == deliveries.count {
        .neverLeft
      } else if !listed.nodes.isEmpty {
        .stayedListed
      } else if isRunning, kind == .offline || heartbeats != nil {
        .stillRunning
      } else if isUnapplied || hasLostState
        || deliveries.contains(where: { context.mayLack($0, since: at) })
      {
        .unknown
      } else {
        .stayedOffline
      }
  }
}

extension Facts.Operation {
  /// True for an accepted offline, also if it is only the best guess at a click.
  fileprivate var mayBeOffline: Bool { !isRejected && (isOffline || guess.kind == .offline) }
}

extension Facts.Evidence {
  /// The first address in a line of an access log, before the quoted request.
  fileprivate var remoteAddress: InputText? {
    let words = text.unredacted.prefix { $0 != "\"" }.split(separator: " ")
    return words.first { word in
      word.contains { $0 == "." || $0 == ":" }
        && word.allSatisfy { $0.isHexDigit || $0 == "." || $0 == ":" }
    }.map { InputText(String($0)) }
  }
}
