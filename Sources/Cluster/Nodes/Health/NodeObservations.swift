package import Events
package import Primitives

/// What each server and each direction between two servers did over time, without any conclusion about causes.
///
/// Every history has a fixed size, and drops its oldest entries.
package final class NodeObservations {
  private var timers: NodeTable<TimerHistory>
  private var clients: NodeTable<ClientHistory>
  private(set) var collectors: NodeTable<CollectorHistory>
  /// The receiver is `.none` for all addresses of no known node.
  private(set) var distroLinks = LinkTable()
  private(set) var raftLinks = LinkTable()
  /// Only successes, which tell a closed Raft port from a cut.
  private(set) var syncsWhileRaftFails = LinkTable()
  /// The connections that were opened in a direction whose Raft requests were failing, in time order.
  package private(set) var raftReconnects:
    [(direction: Direction, line: Citation, failingSince: Instant)] = []
  private static let maxReconnectCount = 4_096
  /// By sender id and the address of the receiver, in the order of their ends.
  private(set) var sends: NodeTable<[NameID: [RoundTrips.Send]]>
  /// The sends that hung before they failed, by sender id and in the order of their ends.
  private var hungSends: NodeTable<[RoundTrips.Send]>
  private static let maxSendCount = 4_096
  /// Changes whenever something remarkable is recorded.
  package private(set) var revision = 0
  private var timerLines = IDMap<NameID, TimerHistory.Line>()
  private var lastDistroFailure = Instant.distantPast
  private var lastRaftFailure = Instant.distantPast

  init(nodeCount: Int) {
    sends = NodeTable(repeating: [:], nodeCount: nodeCount)
    hungSends = NodeTable(repeating: [], nodeCount: nodeCount)
    timers = NodeTable(repeating: TimerHistory(), nodeCount: nodeCount)
    clients = NodeTable(repeating: ClientHistory(), nodeCount: nodeCount)
    collectors = NodeTable(repeating: CollectorHistory(), nodeCount: nodeCount)
  }

  package func timers(of node: NodeID) -> TimerHistory { timers[node] }

  /// The run that a server's latest timer line shows; nil if that line measures none.
  package func latestTimerRun(of node: NodeID) -> TimerHistory.Run? { timers[node].latest }

  package func clientLosses(of node: NodeID) -> [ClientHistory.Loss] { clients[node].losses }

  /// The gRPC clients of a server at its last count.
  package func clientCount(of node: NodeID) -> Int { clients[node].count }

  /// Records the pauses in a GC log; those of an application are ignored.
  package func record(_ pauses: [CollectorPause], of node: NodeID) {
    guard collectors.indices.contains(node) else { return }
    for pause in pauses where collectors[node].record(pause) { revision += 1 }
  }

  func recordTimer(_ event: Event, _ cluster: ClusterState) {
    guard event.log != .config || !event.name.isNone else { return timers[event.node].latest = nil }
    let isExcused =
      !cluster.runsNormally(event.node, at: event.at)
      || cluster.nodes[event.node].isWarmingUp(at: event.at)
    let stall =
      event.log == .config
      ? timers[event.node].recordMemoryReport(event, isStartingOrStopping: isExcused)
      : timers[event.node].record(
        event, as: timerLine(named: event.name, cluster.names), isStartingOrStopping: isExcused)
    guard let stall else { return }
    cluster.interruptions.recordStall(on: event.node, from: stall.due, until: event.at)
    revision += 1
  }

  private func timerLine(named name: NameID, _ names: SymbolTable) -> TimerHistory.Line {
    guard !name.isNone else { return .checkStart }
    if let known = timerLines[name] { return known }
    let line: TimerHistory.Line =
      names.ends(name, with: "end")
      ? .checkEnd : names.ends(name, with: "start") ? .checkStart : .wholeTask
    timerLines[name] = line
    return line
  }

  func recordConnections(_ event: Event) { if clients[event.node].record(event) { revision += 1 } }

  /// Records the outcome of a member report, a sync or a verification.
  func recordDistro(_ event: Event, _ cluster: ClusterState) {
    let isSuccess = event.kind == .distroEnd && event.flags.contains(.ok)
    if isSuccess, event.at - Tolerance.raftErrorGap <= lastRaftFailure,
      let direction = direction(of: event, cluster)
    {
      syncsWhileRaftFails[direction].recordSuccess(event)
    }
    // Successes are most lines of a healthy cluster, and say something only beside a failure.
    if isSuccess, event.at - Tolerance.retryGap > lastDistroFailure { return }
    guard let direction = direction(of: event, cluster) else { return }
    guard !isSuccess else {
      return distroLinks[direction].recordSuccess(event)
    }
    lastDistroFailure = max(lastDistroFailure, event.at)
    let isNew = distroLinks[direction].recordFailure(
      event, maxGapMs: cluster.membership.tolerance(at: event.at).reportGap, followsSuccess: false)
    if isNew { revision += 1 }
  }

  /// Stores a send, unless it shares the fate of the one before: those of one connection wait for the same packet.
  package func record(_ send: RoundTrips.Send) {
    let sender = send.from
    guard !send.hasFailed else {
      if hungSends[sender].count == Self.maxSendCount {
        hungSends[sender].removeFirst(Self.maxSendCount / 4)
      }
      return hungSends[sender].append(send)
    }
    if let last = sends[sender][send.to]?.last,
      send.began < last.began + max(last.tookMs, Tolerance.sameMoment)
    {
      return
    }
    if sends[sender][send.to]?.count == Self.maxSendCount {
      sends[sender][send.to]?.removeFirst(Self.maxSendCount / 4)
    }
    sends[sender][send.to, default: []].append(send)
  }

  /// When the send that ends with a failure began, and when another to the same peer first succeeded meanwhile.
  ///
  /// Nil if it failed at once, or its start is not logged.
  package func hang(endingWith failure: Event) -> (began: Instant, overtaken: Instant?)? {
    let end = failure.written - Instant(0)
    let own = hungSends[failure.node]
    let ending = own[own.partitioningIndex { $0.began + $0.tookMs >= end }...].prefix {
      $0.began + $0.tookMs == end
    }
    guard let hung = ending.last(where: { $0.to == failure.peer }) else { return nil }
    let successes = sends[hung.from][hung.to] ?? []
    let next = successes[successes.partitioningIndex { $0.began + $0.tookMs > hung.began }...].first
    let success = next.map { $0.began + $0.tookMs }.flatMap { $0 < end ? $0 : nil }
    return (failure.at - hung.tookMs, success.map { failure.at - (end - $0) })
  }

  /// Records a Raft request that failed, or an error about a peer in the Raft log.
  func recordRaftFailure(_ event: Event, _ cluster: ClusterState) {
    guard let direction = direction(of: event, cluster), !direction.to.isNone else { return }
    lastRaftFailure = max(lastRaftFailure, event.at)
    let isNew = raftLinks[direction].recordFailure(
      event, maxGapMs: Tolerance.raftErrorGap,
      followsSuccess: event.kind == .raftRpcFailed && event.consecutiveErrorCount == 1)
    if isNew { revision += 1 }
  }

  /// Records a new connection to the Raft port of a peer, if requests to it have just failed.
  func recordRaftConnection(_ event: Event, _ cluster: ClusterState) {
    guard let direction = direction(of: event, cluster),
      let outage = raftLinks[direction].outages(in: (event.at - Tolerance.raftErrorGap)...event.at)
        .first
    else { return }
    if raftReconnects.count == Self.maxReconnectCount {
      raftReconnects.removeFirst(Self.maxReconnectCount / 4)
    }
    raftReconnects.append((direction, Citation(event), outage.from))
  }

  /// True if a server has doubted a silent gRPC client since `moment`.
  package func hasDoubtedClient(on node: NodeID, since moment: Instant) -> Bool {
    clients[node].lastDoubt >= moment
  }

  private func direction(of event: Event, _ cluster: ClusterState) -> Direction? {
    guard !event.peer.isNone, case let peer = cluster.node(of: event.peer) ?? .none,
      peer != event.node
    else { return nil }
    return Direction(from: event.node, to: peer)
  }
}
