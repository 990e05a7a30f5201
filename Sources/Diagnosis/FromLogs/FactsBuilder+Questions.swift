import Analysis
import Detectors
import Primitives

// The facts that only `sync` and `heartbeats` need.
extension FactsBuilder {
  func heartbeats(_ tally: HeartbeatTally) -> Facts.Operation.Heartbeats {
    Facts.Operation.Heartbeats(
      count: tally.count, first: tally.first.at.milliseconds, last: tally.last.at.milliseconds,
      backAfterMs: tally.backAfterMs,
      goOn: tally.goesOn(at: clusterState.closing) && clusterState.shutdown == nil,
      evidence: evidence.ids(tally.evidence))
  }

  /// The connection that outlasted a request from somebody else; nil if its instance sends heartbeats or had left.
  func openConnection(
    after result: OperationResult, among publications: [Publication.Key: [Publication]]
  ) -> Facts.Operation.OpenConnection? {
    let operation = result.operation
    guard operation.kind.hides, operation.via != .grpc, operation.status < 400,
      result.heartbeats == nil,
      let done = operation.span?.to
    else { return nil }
    let host = operation.target.host(clusterState.names)
    let open = [operation.service, .none].lazy.compactMap { service in
      publications[Publication.Key(service, host: host)]?.last {
        $0.from <= done && done < $0.to ?? .distantFuture
      }
    }.first
    guard let open else { return nil }
    let end = [open.to, operation.closedAt].compactMap(\.self).min()
    return .init(client: InputText(clusterState.names.text(open.client)), until: end?.milliseconds)
  }

}
