import Primitives

/// The times of the requests about each instance, by which a later one ends what an earlier one began.
package struct RequestTimes {
  /// In time order.
  private let requests: [Facts.Subject: [(port: Int?, at: Int64)]]

  init(_ all: [(subject: Facts.Subject, at: Int64)]) {
    var requests: [Facts.Subject: [(port: Int?, at: Int64)]] = [:]
    for (subject, at) in all where subject.ip != nil {
      requests[Self.key(subject), default: []].append((subject.port, at))
    }
    self.requests = requests.mapValues { $0.sorted { $0.at < $1.at } }
  }

  package init(_ facts: Facts) {
    var all: [(subject: Facts.Subject, at: Int64)] = []
    facts.operations.borrowed.visit { operation in
      guard !operation.isRejected, let at = operation.began else { return }
      let guesses = operation.candidates.filter { $0.kind == .online }.map(\.subject)
      all += (operation.isAsked ? [operation.subject] : guesses).map { ($0, at) }
    }
    self.init(all)
  }

  /// The time of the first offline, online or removal of the instance after `moment`, or of a click that may be its online.
  package func next(about subject: Facts.Subject, after moment: Int64) -> Int64? {
    guard let own = requests[Self.key(subject)] else { return nil }
    return own[own.partitioningIndex { $0.at > moment }...].first { port, _ in
      port == nil || subject.port == nil || port == subject.port
    }?.at
  }

  /// Servers do not log the port of a gRPC client, so the key has none.
  private static func key(_ subject: Facts.Subject) -> Facts.Subject {
    var key = subject.listedService
    key.ip = subject.ip
    return key
  }
}
