import Events
package import Primitives

/// The hosts to which each node pushed the lists of each service, and the sizes of those lists, for the whole run.
///
/// A host that gets every push is one entry, however many pushes there are.
package final class PushLog {
  /// The pushes of one list to all subscribers.
  package struct Round {
    package let at: Instant
    /// Negative if it is not logged.
    fileprivate let loggedSize: Int32

    /// The number of instances in the list; nil if it is not logged.
    package var size: Int? { loggedSize < 0 ? nil : Int(loggedSize) }
  }

  /// A period in which a host got every list.
  struct Subscription: BitwiseCopyable {
    var from: Instant
    var to: Instant
  }

  typealias Subscriber = (host: NameID, period: Subscription)

  /// The pushes of one service on one node.
  private final class Pushes {
    var rounds: [Round] = []
    /// The periods from each list without an instance until the next list.
    var emptyPeriods: [Range<Instant>] = []
    var current = IDMap<NameID, Subscription>()
    var ended: [Subscriber] = []
    /// The times of the last two rounds.
    var (previous, latest) = (Instant.distantPast, Instant.distantPast)

    func beginRound(at time: Instant, size: Int32) {
      if rounds.last?.loggedSize == 0, let open = emptyPeriods.popLast() {
        emptyPeriods.append(open.lowerBound..<max(open.lowerBound, time))
      }
      if size == 0 { emptyPeriods.append(time..<Instant.distantFuture) }
      rounds.append(Round(at: time, loggedSize: size))
      (previous, latest) = (latest, time)
    }

    func begin(_ host: NameID, _ period: Subscription) {
      if let earlier = current.updateValue(period, forKey: host) { ended.append((host, earlier)) }
    }
  }

  /// By node, then by service.
  private var all: [[Pushes?]] = []
  private var last = Pushes()
  /// When a client of each host last left each node, and one of an unknown host.
  private var disconnects: [NodeID: IDMap<NameID, Instant>] = [:]
  private var hostlessDisconnects: [NodeID: Instant] = [:]

  private func pushes(of service: ServiceID, on node: NodeID) -> Pushes? {
    let (row, column) = (Int(node.rawValue), Int(service.rawValue))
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

  func subscribers(of service: ServiceID, on node: NodeID) -> [Subscriber] {
    pushes(of: service, on: node).map { $0.ended + $0.current.map { ($0.key, $0.value) } } ?? []
  }

  func recordDisconnect(of host: NameID, on node: NodeID, at time: Instant) {
    if host.isNone {
      hostlessDisconnects[node] = time
    } else {
      disconnects[node, default: IDMap()][host] = time
    }
  }

  /// The time of a node's last list of a service, if it went to a host from which no client has left since.
  func lastList(toConnectedHostOf service: ServiceID, on node: NodeID, _ names: SymbolTable)
    -> Instant?
  {
    guard let own = pushes(of: service, on: node) else { return nil }
    let unnamed = hostlessDisconnects[node] ?? .distantPast
    return own.current.first { host, period in
      // A push that is under way can still succeed.
      let left = max(disconnects[node]?[host] ?? unnamed, unnamed) + Tolerance.listRebuild
      // Behind NAT, a disconnect names another host than the pushes do.
      return period.to >= own.latest && left < period.to
        && names.clients(at: host, limit: 1, where: { _ in true })?.isEmpty != true
    }?.value.to
  }

  /// A new process has no subscribers, which counts as a list that nobody got.
  func recordRestart(of node: NodeID, at time: Instant) {
    for case let own? in all.dropFirst(Int(node.rawValue)).first ?? [] where time > own.latest {
      own.beginRound(at: time, size: -1)
    }
  }

  /// The last list that a node pushed before a time, and the first after it.
  package func rounds(of service: ServiceID, on node: NodeID, around time: Instant) -> (
    before: Round?, next: Round?
  ) {
    let rounds = pushes(of: service, on: node)?.rounds ?? []
    let next = rounds.partitioningIndex { $0.at >= time }
    return (rounds[..<next].last, rounds[next...].first)
  }

  /// The periods from each empty list that a node pushed until its next, in time order.
  func emptyPeriods(of service: ServiceID, on node: NodeID) -> [Range<Instant>] {
    pushes(of: service, on: node)?.emptyPeriods ?? []
  }

  func forget(before horizon: Instant) {
    for (node, hosts) in disconnects {
      for host in hosts.keys(where: { $1 < horizon }) { disconnects[node]?[host] = nil }
      hostlessDisconnects[node] = max(hostlessDisconnects[node] ?? horizon, horizon)
    }
    for case let own? in all.joined() {
      own.rounds.removeFirst(max(0, own.rounds.partitioningIndex { $0.at >= horizon } - 1))
      own.emptyPeriods.removeAll { $0.upperBound < horizon }
      own.ended.removeAll { $0.period.to < horizon }
      let cutoff = min(horizon, own.previous)
      for host in own.current.keys(where: { $1.to < cutoff }) {
        _ = own.current.removeValue(forKey: host)
      }
    }
  }

  /// When a node first pushed a list after `time`; that for a new subscriber is built afresh, too.
  func firstList(of service: ServiceID, on node: NodeID, after time: Instant) -> Instant? {
    let joined = subscribers(of: service, on: node).map(\.period.from).filter { $0 > time }
    return (joined + [rounds(of: service, on: node, around: time).next?.at].compactMap(\.self))
      .min()
  }
}
