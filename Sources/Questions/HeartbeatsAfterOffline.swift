import Analysis
package import Diagnosis
package import Primitives

/// The offlines and removals after which the client went on.
package struct HeartbeatsAfterOffline {
  package enum Effect: Sendable, Equatable {
    case cameBack(afterMs: Int64)
    /// No node applied the request.
    case neverLeft
    /// The instance stays away so far, and its heartbeats have not stopped.
    case stillArriving
    /// The logs do not show what any node made of the request.
    case unknown
    /// That is normal.
    case stayedOffline

    /// The order of the rows.
    fileprivate var rank: Int {
      switch self {
      case .cameBack: 0
      case .neverLeft: 1
      case .stillArriving: 2
      case .unknown: 3
      case .stayedOffline: 4
      }
    }
  }

  package struct Request: Sendable {
    package let operation: Facts.Operation
    package let heartbeats: Facts.Operation.Heartbeats
    package let effect: Effect
  }

  package struct Connection: Sendable {
    package let operation: Facts.Operation
    package let client: InputText
    /// How long it stayed open after the request, or has so far.
    package let openMs: Int64
    package let isOpen: Bool
  }

  /// Those with an effect first, then in time order.
  package let requests: [Request]
  /// A gRPC client sends no heartbeats; the longest first.
  ///
  /// Empty unless the facts were built for this question.
  package let connections: [Connection]
  package let verdict: Diagnosis.Verdict
  private let hasAccessLog: Bool
  /// The offlines and removals, with or without heartbeats.
  package let examinedCount: Int
  /// The requests that may be an offline or removal, and whose instance the logs do not name.
  package let unidentifiedCount: Int

  package var effectCount: Int { requests.count { $0.heartbeats.backAfterMs != nil } }

  package func requests(in incident: Incident) -> [Request] {
    let ids = Set(incident.operations.borrowed.map { $0.id })
    return requests.filter { ids.contains($0.operation.id) }
  }

  package var outcome: QuestionOutcome {
    guard hasAccessLog else { return .unknown }
    guard effectCount == 0 else { return .found }
    return verdict.isFullyRead ? .clear : .incomplete
  }

  package init(_ diagnosis: Diagnosis) {
    let facts = diagnosis.facts
    requests = facts.operations.borrowed.filter { $0.heartbeats != nil }.compactMap(Request.init)
      .sorted(on: { ($0.effect.rank, $0.heartbeats.first) }, by: <)
    lazy var times = RequestTimes(facts)
    let logsEnd = facts.lastMoment
    connections = facts.operations.borrowed.filter { $0.connection != nil }.compactMap {
      Connection($0, times, logsEnd: logsEnd)
    }
    .sorted(on: \.openMs, by: >)
    verdict = diagnosis.verdict(on: .changes)
    hasAccessLog = facts.nodes.flatMap(\.logs).contains {
      $0.log == LogKind.access.name && $0.bytes > 0
    }
    examinedCount = facts.operations.count { $0.isAsked && $0.kind != .online }
    unidentifiedCount = facts.operations.count { operation in
      let mayHide = operation.kind == .offline || operation.kind == .write
      return mayHide && operation.subject.ip == nil && !operation.isRejected
    }
  }

  /// The address from which the heartbeats of each request came, by the id of its operation.
  /// - Complexity: reads one line for each request
  package func senders(in facts: Facts) -> [String: InputText] {
    let lines = Dictionary(
      firstOf: facts.evidence.read(requests.compactMap(\.heartbeats.evidence.last)).map {
        ($0.id, $0)
      })
    return Dictionary(
      firstOf: requests.compactMap { request in
        request.heartbeats.evidence.last.flatMap { lines[$0]?.remoteAddress }.map {
          (request.operation.id, $0)
        }
      })
  }
}

extension HeartbeatsAfterOffline.Request {
  fileprivate init?(_ operation: Facts.Operation) {
    guard let heartbeats = operation.heartbeats else { return nil }
    let effect: HeartbeatsAfterOffline.Effect =
      if let delay = heartbeats.backAfterMs {
        .cameBack(afterMs: delay)
      } else if operation.deliveries.allSatisfy({ $0.state == .notEvaluable }) {
        .unknown
      } else if operation.deliveries.allSatisfy({ [.notApplied, .notEvaluable].contains($0.state) })
      {
        .neverLeft
      } else {
        heartbeats.goOn ? .stillArriving : .stayedOffline
      }
    self.init(operation: operation, heartbeats: heartbeats, effect: effect)
  }
}

extension HeartbeatsAfterOffline.Connection {
  /// Nil for a connection that ended with the request, as when a stop script takes its own instance offline.
  fileprivate init?(_ operation: Facts.Operation, _ requests: RequestTimes, logsEnd: Int64?) {
    guard let connection = operation.connection, let began = operation.began else { return nil }
    // The copy of an old connection may outlive the client's deregistration.
    let until = [connection.until, requests.next(about: operation.subject, after: began)]
      .compactMap(\.self).min()
    guard let end = until ?? logsEnd, end - began > Tolerance.sameRequest else { return nil }
    self.init(
      operation: operation, client: connection.client, openMs: end - began, isOpen: until == nil)
  }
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
