import Cluster
import Events
import Primitives

/// Finds the request with which somebody probably repeated a failed click whose instance no line names.
struct ClickRetries {
  /// How long after a failed click the same sender's offline counts as its retry, in ms.
  private static let windowMs = OwnDuration.minutes(5)

  private struct Write {
    var at: Instant
    var service: ServiceID
    var channel: Operation.RequestChannel
    var mayHide: Bool
  }

  /// The successful writes by the address of their sender, in order.
  ///
  /// A client's own deregistration is none.
  private var writes: [NameID: [Write]] = [:]

  init(_ results: [OperationResult]) {
    for operation in results.lazy.map(\.operation)
    where operation.wasAccepted && operation.via != .grpc && operation.kind != .deregister {
      guard let from = operation.span?.from else { continue }
      let mayHide = operation.kind.hides || operation.kind == .write
      writes[operation.remote, default: []].append(
        Write(at: from, service: operation.service, channel: operation.via, mayHide: mayHide))
    }
    writes = writes.mapValues { $0.sorted { $0.at < $1.at } }
  }

  /// True if the sender soon took an instance of the service offline, or clicked again if the service is unknown.
  func follow(_ click: Operation, in service: ServiceID) -> Bool {
    guard let span = click.span, let own = writes[click.remote] else { return false }
    return own[own.partitioningIndex { $0.at > span.from }...].prefix {
      $0.at <= span.to + Self.windowMs
    }
    .contains {
      service.isNone
        ? $0.channel == click.via : $0.mayHide && ($0.service == service || $0.service.isNone)
    }
  }
}
