import Cluster
import Detectors
import Primitives

// What the clients did after an offline or removal. Only `heartbeats` needs their connections.
extension FactsBuilder {
  /// Nil if nothing shows that the target's process ran on.
  func signsOfLife(after result: OperationResult) -> Facts.SignsOfLife? {
    let operation = result.operation
    guard operation.kind.hides, operation.wasAccepted, operation.via != .grpc else { return nil }
    return signsOfLife(of: operation.instance, operation.client, operation.service, result)
  }

  /// The same for an instance that a click may have taken offline.
  func signsOfLife(of candidate: Operation.WriteCandidate, _ result: OperationResult) -> Facts
    .SignsOfLife?
  {
    guard candidate.kind == .offline, result.operation.wasAccepted else { return nil }
    return signsOfLife(of: candidate.instance, candidate.client, candidate.service, result)
  }

  private func signsOfLife(
    of instance: InstanceID, _ client: ClientID, _ service: ServiceID, _ result: OperationResult
  ) -> Facts.SignsOfLife? {
    if let tally = result.heartbeats.first(where: { $0.instance == instance }) {
      return Facts.SignsOfLife(heartbeats: heartbeats(tally))
    }
    guard answersQuestions, let done = result.operation.span?.to else { return nil }
    let host = instance.isNone ? cluster.names.ip(client) : cluster.names.ip(instance)
    let open = cluster.clients.publication(of: service, from: host, at: done, among: publications)
    guard open != nil || mayBeConnectedSinceBeforeLogs(instance, result) else { return nil }
    let end = [open?.to, result.operation.closedAt].compactMap(\.self).min()
    let name = open.map { InputText(cluster.names.text($0.client)) }
    return Facts.SignsOfLife(connection: .init(client: name, until: end?.milliseconds))
  }

  private func heartbeats(_ tally: HeartbeatTally) -> Facts.SignsOfLife.Heartbeats {
    Facts.SignsOfLife.Heartbeats(
      count: tally.count, refusedCount: tally.refusedCount, first: tally.first.at.milliseconds,
      last: tally.last.at.milliseconds, revival: tally.revival?.at.milliseconds,
      goOn: tally.goesOn(at: cluster.closing) && cluster.shutdown == nil,
      evidence: evidence.ids(tally.evidence))
  }

  /// True for an offline of an instance that sends no heartbeats, on nodes whose logs lack its connection.
  private func mayBeConnectedSinceBeforeLogs(_ instance: InstanceID, _ result: OperationResult)
    -> Bool
  {
    let operation = result.operation
    guard operation.kind == .offline, !operation.persistent, let span = operation.span,
      !cluster.nodes[span.node].isV1(at: span.from),
      !result.deliveries.contains(where: { $0.reason == .absent })
    else { return false }
    // Its heartbeats would show in an access log, and its expiry in naming-server.log.
    return cluster.coverage.showsAllRequests(at: span.to)
      && cluster.servers.allSatisfy { cluster.coverage.has(.namingServer, on: $0) }
      && !cluster.heartbeats.isRegisteredOverHTTP(instance)
  }
}
