extension JSONWriter {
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
