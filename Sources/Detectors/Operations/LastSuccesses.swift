import Analysis
import Primitives

/// The latest requests that worked, which end the task for a failed click whose instance no line names.
struct LastSuccesses {
  private struct Sender: Hashable {
    var address: NameID
    var channel: Operation.RequestChannel
  }

  /// The start of each service's last offline or removal.
  private var byService: [ServiceID: Instant] = [:]
  private var bySender: [Sender: Instant] = [:]

  init(_ results: [OperationResult]) {
    for operation in results.lazy.map(\.operation) where operation.status < 400 {
      guard let from = operation.span?.from else { continue }
      if !operation.service.isNone, operation.kind.hides || operation.isUnnamedOffline {
        byService[operation.service] = max(from, byService[operation.service] ?? from)
      }
      let sender = Sender(address: operation.remote, channel: operation.via)
      bySender[sender] = max(from, bySender[sender] ?? from)
    }
  }

  /// True if the click's sender has succeeded since, or an instance of its service has been taken away.
  func follow(_ click: Operation) -> Bool {
    guard let from = click.span?.from else { return false }
    let own = bySender[Sender(address: click.remote, channel: click.via)] ?? from
    return max(own, byService[click.service] ?? from) > from
  }
}
