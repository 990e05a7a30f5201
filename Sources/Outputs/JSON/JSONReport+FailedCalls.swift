import Primitives

extension JSONWriter {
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
