import Events
import Primitives

// A gRPC provider lives as long as its newest connection does on the node that has it. The others hold copies.
extension ProviderLives {
  /// One connection, as the publisher of one service.
  private struct Connection {
    var client: ClientID
    var service: ServiceID
    var lines: [Line]
    var predatesLogs: Bool
    var origin: Knowledge.Origin
    /// The node that has the connection; nil if the logs do not show it.
    var owner: NodeID?
    /// When it registered; the distant past if that was before the logs.
    var begin: Instant
    /// Its registrations and deregistrations, and its end.
    var changes: [ProviderLife.Stage] = []

    var end: ProviderLife.Stage? { changes.last.flatMap { $0.kind == .registered ? nil : $0 } }
  }

  /// The lives of the providers behind the connections of one host.
  func lives(ofConnections clients: [ClientID]) -> [ProviderLife] {
    let all = clients.sorted(by: names.precedes).flatMap { client in
      linesByService(of: .connection(client)).map { connection(client, $0.service, $0.lines) }
    }
    let byService = Dictionary(grouping: all, by: \.service)
    return byService.keys.filter { !$0.isNone }.sorted { $0.rawValue < $1.rawValue }.flatMap {
      service in
      var own = byService[service] ?? []
      // The lines about a connection from before the logs may name no service, but its successor's do.
      let earlier = (byService[.none] ?? []).filter { fault(between: $0, and: own[0]) != nil }
      if earlier.count == 1 { own.insert(earlier[0], at: 0) }
      let isOneProvider = zip(own, own.dropFirst()).allSatisfy { old, new in
        (old.end?.since).happened(by: new.begin + Tolerance.usualSync)
          || fault(between: old, and: new) != nil
      }
      let ports = cluster.named.of(service, at: names.ip(own[0].client)).count {
        !cluster.marks.everHeld.contains($0)
      }
      guard !isOneProvider || ports > 1 else { return [life(of: own, service, sharesHost: false)] }
      let each = own.filter { !$0.service.isNone }.map { life(of: [$0], service, sharesHost: true) }
      return ports > 1 ? each : withTwins(each)
    }
  }

  /// Adds to each life the time in which another connection of its host ran, which may have published the same port.
  private func withTwins(_ lives: [ProviderLife]) -> [ProviderLife] {
    let running = lives.map { $0.stages.ranges { $0.kind.shouldBeListed == true } }
    return lives.indices.map { index in
      var life = lives[index]
      // Only its neighbours in time can overlap with it, and a host can have thousands.
      let neighbours = [index - 1, index + 1].filter(lives.indices.contains)
      life.twinTimes = neighbours.flatMap { running[$0] }
      return life
    }
  }

  private func connection(_ client: ClientID, _ service: ServiceID, _ lines: [Line]) -> Connection {
    let first = lines[0]
    // A replaced pod has lost its earlier logs, so a connection can be new and still predate some.
    let predates = cluster.clients.predatesLogs(client)
    let madeAt = Instant(names.epochMilliseconds(client))
    let isJustMade = first.at - madeAt <= Tolerance.reconnect
    let isOld =
      first.kind != .added || predates && !isJustMade && (isLoad(first) || isRepair(first))
    // The first line of an older connection may repeat a registration, which the peers would not log.
    let origin: Knowledge.Origin =
      if isOld {
        .existed(at: earliestChange(behind: first))
      } else if predates && !isJustMade {
        .unknown
      } else {
        .created(earliest: min(madeAt, first.at), logged: first.at)
      }
    var made = Connection(
      client: client, service: service, lines: lines, predatesLogs: isOld,
      origin: origin,
      begin: isOld ? .distantPast : first.at)
    let isComplete =
      cluster.coverage.unreadMemberCount(at: first.at) == 0
      && cluster.servers.allSatisfy {
        cluster.coverage.has(.namingServer, on: $0) && cluster.clocks.isOrdered($0, first.node)
      }
      && nodes.servers.allSatisfy {
        knowledge.hasAllLines(on: $0, from: first.at - Tolerance.usualSync, through: first.at)
          || !nodes[$0].isRunning(at: first.at)
      }
    if !isOld, !predates, isComplete { made.owner = first.node }
    made.changes = changes(of: made)
    return made
  }

  private func changes(of connection: Connection) -> [ProviderLife.Stage] {
    let lines = connection.lines
    var changes = [
      ProviderLife.Stage(
        .registered, since: connection.begin,
        line: connection.predatesLogs ? nil : lines[0].citation)
    ]
    // Every deregistration begins on the node that has the connection.
    let speaker = connection.owner ?? lines.first { $0.kind.isDeparture }?.node
    let stop = connection.owner.flatMap { owner in
      restarts[owner].first {
        $0.lowerBound > connection.begin - Tolerance.logPause && $0.upperBound > connection.begin
      }
    }.map { max($0.lowerBound, connection.begin + 1) }
    for line in lines where line.node == speaker && !stop.happened(by: line.at) {
      let isRegistered = changes.last?.kind == .registered
      switch line.kind {
      case .added where changes.last?.kind == .deregistered:
        changes.append(.init(.registered, since: line.at, line: line.citation))
      // A closed connection never comes back, so this node had dropped only its copy.
      case .added where changes.last?.kind == .unknown: changes.removeLast()
      case .removed where isRegistered:
        changes.append(
          .init(isLoad(line) ? .unknown : .deregistered, since: line.at, line: line.citation))
      case .disconnected:
        if isRegistered {
          changes.append(
            .init(kind(ofDisconnect: line, connection), since: line.at, line: line.citation))
        }
        if changes.last?.kind != .unknown { return changes }
      default: break
      }
    }
    if let last = changes.last, last.kind == .registered,
      let end = unloggedEnd(of: connection, after: last.since), !stop.happened(by: end)
    {
      changes.append(.init(.unknown, since: end))
    }
    if let stop, stop <= moment, changes.last?.kind == .registered {
      changes.append(.init(.vanished, since: stop, line: lines[0].citation))
    }
    return changes
  }

  /// When a peer dropped a connection for good, if the log of the node that has it may lack its end.
  private func unloggedEnd(of connection: Connection, after time: Instant) -> Instant? {
    guard let owner = connection.owner else { return nil }
    return connection.lines.first { line in
      guard line.kind.isDeparture, line.node != owner, line.at > time else { return false }
      if connection.lines.contains(where: {
        $0.kind == .added && $0.node == line.node && $0.at > line.at
      }) {
        return false
      }
      if line.kind == .removed || !isRepair(line) { return true }
      return !cluster.coverage.shows(.namingServer, on: owner, at: line.at, proof: .nodeEnd)
        .isComplete
    }?.at
  }

  private func kind(ofDisconnect line: Line, _ connection: Connection) -> ProviderLife.Stage.Kind {
    if connection.owner == nil {
      let lastVerified = line.at - cluster.clients.clientExpiry(on: line.node)
      let mayBeCopy = problems.near(lastVerified, within: Tolerance.deadNode).contains {
        $0.blocks(.distro)
      }
      // Every node logs the end of a connection, unless a fault keeps it from some, and none has it again.
      let later = connection.lines.filter { $0.at >= line.at }
      let isBack = later.contains { $0.node == line.node && $0.kind == .added && !isLoad($0) }
      let isAlone =
        !isRepair(line)
        && nodes.contains { other in
          !later.contains { $0.node == other.node } && other.isRunning(at: line.at)
        }
      if mayBeCopy || isBack || isAlone || cluster.coverage.unreadMemberCount(at: line.at) > 0 {
        return .unknown
      }
    }
    // Pods stop all the time, and a fault between the nodes usually spares their connections.
    let faults = clientFaults.near(line.at, within: Tolerance.logPause).filter {
      !$0.blocksSync && $0.nodes.contains(line.node)
    }
    if faults.isEmpty { return .disconnected }
    if faults.contains(where: { $0.began <= line.at }) { return .vanished }
    // The start of a fault is known only roughly, but a node that told its peers of the disconnect still ran.
    let isPassedOn = connection.lines.contains {
      $0.kind == .disconnected && $0.node != line.node
        && (0...Tolerance.usualSync).contains($0.at - line.at)
    }
    return isPassedOn && faults.allSatisfy(\.isUnresponsive) ? .disconnected : .lostNearFault
  }

  /// The fault that made a provider replace one connection with another; nil if the second is another process.
  private func fault(between old: Connection, and new: Connection) -> NodeProblem? {
    guard !new.predatesLogs, old.end?.kind != .deregistered else { return nil }
    let end = old.end?.since ?? .distantFuture
    // A connection that ended in an ordinary way before the next began was that of a pod that restarted.
    if old.end?.kind == .disconnected, end <= new.begin { return nil }
    // After a sleep, a new connection may as well be that of a new process.
    if knowledge.hasSleep(from: min(end, new.begin), to: new.begin) { return nil }
    let reach = max(Tolerance.reconnectBeforeLoss, Tolerance.reconnectAfterLoss)
    return clientFaults.near(new.begin, within: reach).last { fault in
      let earliest = fault.began - Tolerance.reconnectBeforeLoss
      guard old.owner.map(fault.nodes.contains) ?? true, old.begin <= fault.ended, end >= earliest,
        new.begin >= earliest
      else { return false }
      // A client that reconnects registers again at once; an application that starts takes its time.
      let connectedAt = max(Instant(names.epochMilliseconds(new.client)), fault.ended)
      return new.begin
        <= min(fault.ended + Tolerance.reconnectAfterLoss, connectedAt + Tolerance.reconnect)
    }
  }

  private func life(of connections: [Connection], _ service: ServiceID, sharesHost: Bool)
    -> ProviderLife
  {
    var key = InstanceKey(service, client: connections[0].client, names)
    if sharesHost {
      key.client = connections[0].client
    } else if !key.host.isNone,
      let instance = cluster.named.of(service, at: key.host).first(where: {
        !cluster.marks.everHeld.contains($0)
      })
    {
      key.address = names.address(instance)
    }
    var life = ProviderLife(
      key: key, connections: connections.map(\.client), sharesHost: sharesHost)
    var copies: [[Steps<ProviderLife.Holding>]] = []
    for (index, connection) in connections.enumerated() {
      let isReconnect = index > 0 && fault(between: connections[index - 1], and: connection) != nil
      if isReconnect, let loss = connections[index - 1].end, loss.since < connection.begin {
        life.enter(.reconnecting, at: loss.since, loss.line)
      }
      for change in connection.changes {
        let kind =
          change.since == .distantPast
          ? .running : isReconnect && change.since == connection.begin ? .reconnected : change.kind
        life.enter(kind, at: change.since, change.line)
        if kind == .registered { life.arrivals.append(change.since) }
      }
      let next = connections.dropFirst(index + 1).first.flatMap {
        fault(between: connection, and: $0) == nil ? nil : $0
      }
      copies.append(nodes.servers.map { holdings(of: connection, on: $0, replacedAt: next?.begin) })
    }
    // Nothing shows that the provider ran before it made its first known connection.
    let made = Instant(names.epochMilliseconds(connections[0].client)) + Tolerance.reconnect
    if connections[0].predatesLogs, life.stages[made].kind == .running,
      nodes.contains(where: { cluster.nodes[$0.node].firstSeen ?? made < made })
    {
      life.stages.set(.init(.unknown), from: .distantPast, to: made)
    }
    if let unlogged = unloggedCopies(before: connections[0]) { copies.append(unlogged) }
    life.holdings = nodes.servers.map { node in Self.union(of: copies.map { $0[node] }) }
    knowledge.requireSignsOfLife(&life)
    return life
  }

  private func holdings(of connection: Connection, on node: NodeID, replacedAt: Instant?) -> Steps<
    ProviderLife.Holding
  > {
    var subject = Knowledge.Subject(origin: connection.origin)
    // A connection that is older than the log of one node can still be new to another.
    let madeAt = Instant(names.epochMilliseconds(connection.client))
    let first = connection.lines[0].at
    if madeAt < first,
      knowledge.hasAllLines(on: node, from: madeAt - Tolerance.usualSync, through: madeAt)
    {
      subject.origin = .created(earliest: madeAt, logged: first)
    } else if case .existed = subject.origin,
      cluster.coverage.begin(of: .namingServer, on: node) < madeAt, madeAt < first
    {
      // It was made in a hole of this log.
      subject.origin = .unknown
    }
    if let end = connection.end, end.kind == .disconnected { subject.closedAt = end.since }
    var steps = knowledge.holdings(of: subject, from: connection.lines, on: node)
    // Nacos drops a copy that nobody verifies, so a line is missing if one seems to stay.
    if let end = [connection.end?.since, replacedAt].compactMap(\.self).min(),
      steps.last.state == .held, connection.end?.kind != .unknown,
      moment - max(end, steps.all[steps.all.count - 1].from) > Tolerance.deadConnection,
      areProblemsOver
    {
      steps.set(.init(state: .unknown), from: end)
    }
    for (range, var holding) in steps.periods where holding.state == .held && replacedAt != nil {
      holding.replacedAt = replacedAt
      steps.set(holding, from: range.lowerBound, to: range.upperBound)
    }
    return steps
  }

  /// For a provider that may have reconnected, the time for which each node may hold a connection that no line shows.
  private func unloggedCopies(before first: Connection) -> [Steps<ProviderLife.Holding>]? {
    guard !first.predatesLogs, cluster.clients.isReconnect(first.client) else { return nil }
    let faults = clientFaults.near(first.begin, within: Tolerance.reconnectBeforeLoss).filter {
      !$0.blocksSync
    }
    guard !faults.isEmpty || names.isSecondConnection(first.client) else { return nil }
    let expiry = faults.map(\.ended).reduce(first.begin, max) + Tolerance.deadConnection
    // The disconnect of that connection would have named the host by now.
    if expiry < moment, !names.isProxied(first.client) { return nil }
    return nodes.map { _ in
      var steps = Steps(ProviderLife.Holding(state: .unknown))
      steps.set(.init(state: .absent), from: expiry)
      return steps
    }
  }

  /// A node holds an instance while it holds any of its connections.
  private static func union(of copies: [Steps<ProviderLife.Holding>]) -> Steps<ProviderLife.Holding>
  {
    guard copies.count > 1 else { return copies[0] }
    let changes = copies.indices.flatMap { index in
      copies[index].all.map { (from: $0.from, index: index, value: $0.value) }
    }
    var union = Steps(ProviderLife.Holding(state: .absent))
    var present: [Int: ProviderLife.Holding] = [:]
    for change in changes.sorted(by: { ($0.from, $0.index) < ($1.from, $1.index) }) {
      present[change.index] = change.value.state == .absent ? nil : change.value
      let newest = present.max { ($0.value.state, $0.key) < ($1.value.state, $1.key) }
      var holding = newest?.value ?? change.value
      holding.hasOldCopy = present.values.contains { $0.replacedAt.happened(by: change.from) }
      union.set(holding, from: change.from)
    }
    return union
  }
}
