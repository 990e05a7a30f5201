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
        json.member(
          json.redactor(observer), state == .unknown ? nil : state?.rawValue ?? "UNLISTED")
      }
    }
    member("role", row.role)
    member("term", row.term)
    member("instances", row.instanceCount)
    member("connections", row.connectionCount)
  }
}
