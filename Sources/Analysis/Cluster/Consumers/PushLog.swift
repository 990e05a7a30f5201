package import Primitives

/// The hosts to which each node pushed the lists of each service, and the sizes of those lists, for the whole run.
///
/// A host that gets every push is one entry, however many pushes there are.
package final class PushLog {
  /// The pushes of one list to all subscribers.
  private struct Round {
    var at: Instant
    /// The number of instances in the list; -1 if it is not logged.
    var size: Int32
  }

  /// A period in which a host got every list.
  private struct Subscription: BitwiseCopyable {
    var from: Instant
    var to: Instant
  }

  /// The pushes of one service on one node.
  private final class Pushes {
    var rounds: [Round] = []
    var current = IDMap<NameID, Subscription>()
    var ended: [(host: NameID, period: Subscription)] = []
    /// The times of the last two rounds.
    var (previous, latest) = (Instant.distantPast, Instant.distantPast)

    var subscriptions: [(host: NameID, period: Subscription)] {
      ended + current.map { ($0.key, $0.value) }
    }

    func beginRound(at time: Instant, size: Int32) {
      rounds.append(Round(at: time, size: size))
      (previous, latest) = (latest, time)
    }

    func begin(_ host: NameID, _ period: Subscription) {
      if let earlier = current.updateValue(period, forKey: host) { ended.append((host, earlier)) }
    }
  }

  /// By node, then by service.
  private var all: [[Pushes?]] = []
  private var last = Pushes()

  private func pushes(of service: ServiceID, on node: NodeID) -> Pushes? {
    pushes(of: service, onNode: Int(node.rawValue))
  }

  private func pushes(of service: ServiceID, onNode row: Int) -> Pushes? {
    let column = Int(service.rawValue)
    return row < all.count && column < all[row].count ? all[row][column] : nil
  }

  private func addPushes(of service: ServiceID, on node: NodeID) -> Pushes {
    let (row, column, made) = (Int(node.rawValue), Int(service.rawValue), Pushes())
    while all.count <= row { all.append([]) }
    while all[row].count <= column { all[row].append(nil) }
    all[row][column] = made
    return made
  }

  /// Records the push of a list that was built at `time`.
  func record(_ event: inout Event, builtAt time: Instant, size: Int32) {
    last = pushes(of: event.service, on: event.node) ?? addPushes(of: event.service, on: event.node)
    if event.flags.contains(.forSubscriber) {
      if !event.name.isNone { last.begin(event.name, Subscription(from: time, to: time)) }
      return
    }
    if time - NacosTiming.pushDelay >= last.latest {
      last.beginRound(at: time, size: size)
    }
    recordRepeat(to: event.name)
  }

  /// Records that another host got the list of the last push.
  package func recordRepeat(to host: NameID) {
    guard !host.isNone else { return }
    let own = last
    if let period = own.current[host], period.to >= own.previous {
      own.current[host] = Subscription(from: period.from, to: own.latest)
    } else {
      // The receivers of the first logged list had subscribed before the log begins.
      let from = own.previous == .distantPast ? .distantPast : own.latest
      own.begin(host, Subscription(from: from, to: own.latest))
    }
  }

  /// The hosts that got a list during a period and, with `withEarlier`, those that got the last list before it.
  func subscribers(
    of service: ServiceID, on node: NodeID, during period: ClosedRange<Instant>, withEarlier: Bool
  ) -> Set<NameID> {
    guard let own = pushes(of: service, on: node) else { return [] }
    let next = own.rounds.partitioningIndex { $0.at >= period.lowerBound }
    let from = withEarlier ? own.rounds[..<next].last?.at ?? .distantPast : period.lowerBound
    let hasRound = withEarlier || own.rounds[next...].first.map { period.contains($0.at) } == true
    let held = own.subscriptions.filter {
      $1.from <= period.upperBound && $1.to >= from && (hasRound || $1.from >= from)
    }
    var latest = Dictionary(held.map { ($0.host, $0.period.to) }, uniquingKeysWith: max)
    // A host that has subscribed on another node since its last push has moved there.
    for other in all.indices where withEarlier && other != node.rawValue {
      for (host, next) in pushes(of: service, onNode: other)?.subscriptions ?? []
      where next.from <= period.lowerBound && latest[host] ?? next.from < next.from {
        latest[host] = nil
      }
    }
    return Set(latest.keys)
  }

  /// A new process has no subscribers, which counts as a list that nobody got.
  func recordRestart(of node: NodeID, at time: Instant) {
    for case let own? in all.dropFirst(Int(node.rawValue)).first ?? [] where time > own.latest {
      own.beginRound(at: time, size: -1)
    }
  }

  /// The last list that a node pushed before a time, and the first after it, as far as their sizes are logged.
  package func lists(of service: ServiceID, on node: NodeID, around time: Instant) -> [(
    at: Instant, size: Int
  )] {
    let rounds = pushes(of: service, on: node)?.rounds ?? []
    let next = rounds.partitioningIndex { $0.at >= time }
    return (rounds[..<next].suffix(1) + rounds[next...].prefix(1)).filter { $0.size >= 0 }.map {
      ($0.at, Int($0.size))
    }
  }

  func forget(before horizon: Instant) {
    for case let own? in all.joined() {
      own.rounds.removeFirst(max(0, own.rounds.partitioningIndex { $0.at >= horizon } - 1))
      own.ended.removeAll { $0.period.to < horizon }
      let cutoff = min(horizon, own.previous)
      for host in own.current.keys(where: { $1.to < cutoff }) {
        _ = own.current.removeValue(forKey: host)
      }
    }
  }
}

extension ClusterState {
  /// The hosts that held a node's list of a service during a period, as far as its push log shows them.
  package func subscribers(
    of service: ServiceID, on node: NodeID, during period: ClosedRange<Instant>, withEarlier: Bool
  )
    -> Set<NameID>
  {
    guard state(of: node).isV1(at: period.lowerBound) else {
      return pushLog.subscribers(of: service, on: node, during: period, withEarlier: withEarlier)
    }
    // The push lines of 1.x name no namespace.
    let namesakes = (1...names.serviceCount).map { ServiceID(UInt32($0)) }.filter {
      names.serviceName($0) == names.serviceName(service) && names.group($0) == names.group(service)
    }
    guard namesakes.count(where: { viewsOfService[$0] != nil }) < 2 else { return [] }
    return Set(
      namesakes.flatMap {
        pushLog.subscribers(of: $0, on: node, during: period, withEarlier: withEarlier)
      })
  }
}
