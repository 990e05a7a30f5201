import Diagnosis
import Primitives

/// The times of the requests about each instance, by which a later one ends what an earlier one began.
struct RequestTimes {
  private let requests: [Facts.Subject: [(port: Int?, at: Int64)]]

  init(_ facts: Facts) {
    var requests: [Facts.Subject: [(port: Int?, at: Int64)]] = [:]
    for operation in facts.operations where operation.isAsked && operation.subject.ip != nil {
      guard let at = operation.began else { continue }
      requests[Self.key(operation.subject), default: []].append((operation.subject.port, at))
    }
    self.requests = requests
  }

  /// The time of the first offline, online or removal of the instance after `moment`.
  func next(about subject: Facts.Subject, after moment: Int64) -> Int64? {
    requests[Self.key(subject)]?.filter { port, at in
      at > moment && (port == nil || subject.port == nil || port == subject.port)
    }.map(\.at).min()
  }

  /// Servers do not log the port of a gRPC client, so the key has none.
  private static func key(_ subject: Facts.Subject) -> Facts.Subject {
    var key = subject.listedService
    key.ip = subject.ip
    return key
  }
}
