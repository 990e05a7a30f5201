package import Events
package import Primitives

/// The hosts that answer no push, although a node keeps their gRPC connection.
///
/// Nacos retries a push for as long as the connection is open, so the timeouts show both facts.
package final class SilentConnections {
  package struct Silence: Sendable {
    package var host: NameID
    package var first: Citation
    package var last: Citation
    /// The line in which the node closed the connection.
    package var disconnect: Citation?

    package var node: NodeID { first.node }
    /// When the first unanswered push was sent.
    package var began: Instant { first.at - NacosTiming.pushTimeout }
    /// When the node should have dropped the connection.
    package var overdue: Instant { began + Tolerance.silentConnection }
    /// True if the node still pushed a whole idle period after that.
    ///
    /// A client that hangs can send a last request after it has stopped answering, which restarts the node's timer.
    fileprivate var isLasting: Bool {
      last.at - NacosTiming.pushTimeout > overdue + NacosTiming.idleConnection
    }

    /// Nil while the node still has the connection.
    package func end(asOf now: Instant) -> Instant? {
      disconnect?.at ?? (now - last.at > Tolerance.retryGap ? last.at : nil)
    }
  }

  private var open: [NameID: Silence] = [:]
  private var closed: [Silence] = []
  /// For each IPv6 target of a push, the spelling that connections have.
  private var hosts: [NameID: NameID] = [:]

  var isIdle: Bool { open.isEmpty }

  /// Those that have outlasted the timers of Nacos, in time order.
  var lasting: [Silence] {
    (closed + open.values.filter(\.isLasting)).sorted {
      ($0.began, $0.first.digest) < ($1.began, $1.first.digest)
    }
  }

  func recordFailedPush(_ event: Event, _ names: SymbolTable) {
    // A push over UDP waits twice as long, and has no connection.
    let isTimeout = abs(event.pushDuration - NacosTiming.pushTimeout) <= Tolerance.sameMoment
    guard isTimeout, !event.service.isNone, !event.name.isNone else { return }
    let (line, host) = (Citation(event), hosts[event.name] ?? canonical(event.name, names))
    open[host, default: Silence(host: host, first: line, last: line)].last = line
  }

  private func canonical(_ target: NameID, _ names: SymbolTable) -> NameID {
    guard let text = IPAddress.canonical(host: names.text(target)) else { return target }
    hosts[target] = names.name(text)
    return names.name(text)
  }

  /// Records that a host answered a push or asked for a list, so that it was only slow.
  func recordSignOfLife(of host: NameID) { open[hosts[host] ?? host] = nil }

  func recordDisconnect(_ event: Event, of host: NameID) {
    guard open[host]?.node == event.node else { return }
    open[host]?.disconnect = Citation(event)
    close(host)
  }

  func closeEnded(at now: Instant) {
    for silence in open.values where silence.end(asOf: now) != nil { close(silence.host) }
  }

  private func close(_ host: NameID) {
    if let silence = open.removeValue(forKey: host), silence.isLasting { closed.append(silence) }
  }

  func forget(before horizon: Instant) { closed.removeAll { $0.last.at < horizon } }
}
