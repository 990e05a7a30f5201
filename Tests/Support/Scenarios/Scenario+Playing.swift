package import Cluster
package import Events
package import Primitives

extension Scenario {
  /// Feeds the events to a new cluster state, as `Pipeline` does with the steps of a `Timeline`.
  ///
  /// - Parameters:
  ///   - end: the second at which to stop; nil for the last event.
  ///   - second: called at every whole second, before the cluster state advances to it.
  ///   - observe: called after the cluster state has applied an event.
  /// - Returns: the cluster state at the end.
  package func play(
    to end: Double? = nil,
    second: (Instant, ClusterState) -> Void = { _, _ in },
    observe: (Event, ClusterState) -> Void = { _, _ in }
  ) -> ClusterState {
    let clusterState = begin()
    let all = ordered(to: end)
    let rows = beats.map { $0.sorted { $0.written < $1.written } }
    var nextRow = Array(repeating: 0, count: rows.count)
    guard let first = all.first?.at else { return clusterState }
    let last = end.map(Scenario.at) ?? all.last?.at ?? first
    var now = Instant((first.milliseconds / 1_000 + 1) * 1_000)
    func step() {
      // Sources are read ahead of the merged timeline by the reordering wait.
      for node in 1...nodeCount {
        while nextRow[node] < rows[node].count,
          rows[node][nextRow[node]].written <= now + 12_000
        {
          clusterState.routines[node - 1].append(rows[node][nextRow[node]])
          nextRow[node] += 1
        }
      }
      second(now, clusterState)
      clusterState.advance(to: now)
      now = now + 1_000
    }
    for var event in all {
      while now <= event.at { step() }
      switch clusterState.role(of: event.node) {
      case .server: clusterState.observe(&event)
      case .application: clusterState.observeApplication(&event)
      }
      observe(event, clusterState)
    }
    while now <= last { step() }
    return clusterState
  }

  /// The cluster state before the first event.
  package func begin() -> ClusterState {
    let clusterState = ClusterState(nodeCount: nodeCount, nodeNames: nodeNames(), names: names)
    for _ in 0..<applicationCount { _ = clusterState.addApplication() }
    for node in clusterState.servers {
      clusterState.clocks.setClock(node, clocks[Int(node.rawValue)])
      clusterState.clocks.steps[node] = clockSteps[Int(node.rawValue)]
      clusterState.routines.append(HeartbeatTable(source: SourceID(node.rawValue), node: node))
      if !members.isEmpty { clusterState.membership.seed(node, members: members) }
      if let minutes = zones[Int(node.rawValue)] {
        clusterState.clocks.setZone(node, minutes: minutes)
      }
    }
    return clusterState
  }

  /// All events in time order, including the periodic lines that keep nodes alive.
  package func ordered(to end: Double? = nil) -> [Event] {
    var all = events
    if isTicking {
      let last = end.map(Scenario.at) ?? all.map(\.at).max() ?? Scenario.start
      for node in 1...nodeCount { all += ticks(node, to: last) }
    }
    if let end { all.removeAll { $0.at > Scenario.at(end) } }
    return all.enumerated().sorted { ($0.element.at, $0.offset) < ($1.element.at, $1.offset) }
      .map(\.element)
  }

  /// The background events of a node that starts three minutes before the scenario and logs every 3 s.
  private func ticks(_ node: Int, to last: Instant) -> [Event] {
    let times = stride(from: -180.0, through: Scenario.seconds(last), by: 3).filter { seconds in
      !pauses.contains { $0.node == node && $0.from <= seconds && seconds < $0.to }
    }
    var logs: [LogKind] = [.remote, .namingServer]
    if hasAccessLogs { logs.append(.access) }
    var all: [Event] = []
    for seconds in times {
      // naming-distro.log is silent while nothing is synced, so it gets only one line.
      for log in seconds == -180 ? logs + [.namingDistro] : logs {
        var tick = Event(
          written: Scenario.at(seconds), node: NodeID(UInt16(node)), log: log,
          kind: seconds == -180 && log == .remote ? .nodeStarted : .alive,
          evidence: RecordRef(
            source: SourceID(UInt16(100 + node)), file: 0, offset: 0, length: 1, line: 1))
        tick.digest = UInt64(bitPattern: Scenario.at(seconds).milliseconds)
        all.append(tick)
      }
    }
    return all
  }

  /// Builds the mapping from addresses to nodes.
  private func nodeNames() -> NodeAddressMap {
    var timeline = Timeline(
      nodes: (1...nodeCount).map { NodeConfiguration(id: NodeID(UInt16($0)), name: "node\($0)") })
    for node in 1...nodeCount {
      let source = SourceID(UInt16(node))
      timeline.addSource(source, node: NodeID(UInt16(node)), log: .namingServer)
    }
    for node in 1...nodeCount {
      let source = SourceID(UInt16(node))
      var event = Event(
        written: Instant(0), node: NodeID(UInt16(node)), log: .namingServer, kind: .selfAddress,
        evidence: RecordRef(source: source, file: 0, offset: 0, length: 1, line: 1))
      event.peer = names.name(Scenario.address(node))
      timeline.add(EventBatch([event]), source: source, newest: 0, names: names)
    }
    timeline.finish()
    var event = Event.placeholder
    while timeline.next(&event) != nil {}
    return timeline.names
  }
}
