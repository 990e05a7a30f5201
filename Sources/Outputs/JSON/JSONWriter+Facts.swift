import Primitives

extension JSONWriter {
  mutating func member(_ name: String, _ interval: Facts.Interval?) {
    object(name, interval) { $0.interval($1) }
  }

  /// Writes the members `from` and `to`, with null for an unbounded end.
  mutating func interval(_ interval: Facts.Interval) {
    member("from", at: interval.from)
    member("to", at: interval.to)
  }

  mutating func member(_ name: String, _ subject: Facts.Subject) {
    object(name, subject) { $0.subject($1) }
  }

  mutating func subject(_ subject: Facts.Subject) {
    member("namespace", subject.namespace)
    member("group", subject.group)
    member("service", subject.service)
    member("cluster", subject.cluster)
    member("ip", subject.ip)
    member("port", subject.port)
    member("ephemeral", subject.ephemeral)
    member("client", subject.client)
  }

  /// Writes a row of the member table, for the report and for `status`.
  mutating func member(_ row: Facts.Member) {
    member("node", row.node)
    member("address", row.address)
    member("version", row.version)
    object("seenAs") { json in
      for (observer, state) in row.seenAs {
        let word = state?.rawValue ?? "UNLISTED"
        json.member(json.redactor(observer), state == .unknown ? nil : word)
      }
    }
    member("role", row.role)
    member("term", row.term)
    member("instances", row.instanceCount)
    member("connections", row.connectionCount)
  }

  /// Writes the members of a `failedCalls` entry of the report.
  mutating func failedCalls(of finding: Facts.Finding) {
    guard let calls = finding.calls else { return }
    summary(of: calls)
    member("client", calls.client)
    member("failure", calls.failure)
    member("stoppedAt", at: calls.stoppedAt)
    member("nodesDroppedAt", at: calls.nodesDroppedAt)
    member("node", calls.node)
    member("nodeDroppedAt", at: calls.nodeDroppedAt)
    objects("stages", calls.stages) { json, stage in
      json.member("cause", stage.cause)
      json.member("ms", stage.milliseconds)
    }
    member("over", !finding.isOngoing)
    member("finding", finding.id)
  }

  /// Writes the members that the report, the compact answer and `follow` have in common.
  mutating func summary(of calls: Facts.FailedCalls, nameLimit: Int = .max) {
    for (key, name) in [
      ("consumer", calls.consumer), ("service", calls.service), ("instance", calls.instance),
    ] {
      member(key, name.map { redactor($0).clipped(to: nameLimit) })
    }
    member("inferred", calls.isInferred)
    member("count", calls.count)
    member("first", at: calls.first)
    member("last", at: calls.last)
    member("droppedAt", at: calls.droppedAt)
    member("causes", calls.causes.map(\.rawValue))
  }
}
