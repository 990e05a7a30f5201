import Events
import Primitives

// An HTTP provider lives as long as its heartbeats reach any node.
extension ProviderLives {
  func loggedLives(at address: AddressID) -> [ProviderLife] {
    linesByService(of: .address(address)).compactMap { service, all -> ProviderLife? in
      guard let instance = names.knownInstance(service, address), !isCopyOfConnection(instance)
      else { return nil }
      let earlier = all.prefix { $0.service.isNone }
      return life(
        of: instance, Array(all[earlier.endIndex...]), droppedBy: Set(earlier.map(\.node)))
    }
  }

  /// While 2.0 and 2.1 keep a second store for 1.x, its lines name gRPC instances by their address too.
  private func isCopyOfConnection(_ instance: InstanceID) -> Bool {
    guard
      cluster.servers.contains(where: { cluster.nodes[$0].hasDatum && cluster.nodes[$0].hasV2Core }
      ), !cluster.storage.isPersistent(instance)
    else { return false }
    return connections(at: names.ip(instance)).contains { client in
      linesByService(of: .connection(client)).contains {
        $0.service.isNone
          || names.serviceName($0.service) == names.serviceName(names.service(instance))
      }
    }
  }

  /// `droppedBy` has the nodes that dropped the client before the first line that names its service.
  private func life(of instance: InstanceID, _ lines: [Line], droppedBy: Set<NodeID>)
    -> ProviderLife
  {
    var life = ProviderLife(key: InstanceKey(instance, names))
    let first = lines[0]
    let isDatum = cluster.nodes[first.node].isV1(at: first.at)
    let isNew = isCreation(first, of: instance, isDatum: isDatum)
    life.enter(isNew ? .registered : .running, at: isNew ? first.at : .distantPast, first.citation)
    var dropping: Set<NodeID> = []
    for line in lines {
      if line.kind.isDeparture { dropping.insert(line.node) }
      guard line.kind == .added, dropping.contains(line.node) else { continue }
      life.arrivals.append(line.at)
      dropping = []
    }
    let wasHeld = first.kind != .added && !isDatum && cluster.nodes[first.node].hasV2Core
    let isPersistent = cluster.storage.isPersistent(instance)
    // A first line on a peer follows the registration by a sync, or by its retry.
    let origin: Knowledge.Origin =
      if isNew {
        .created(earliest: first.at - Tolerance(isV1: isDatum).split, logged: first.at)
      } else {
        wasHeld ? .existed(at: earliestChange(behind: first)) : .unknown
      }
    life.holdings = nodes.servers.map { node in
      let own = withCopiedHealth(lines, on: node, isDatum: isDatum, isPersistent: isPersistent)
      // A node that has held the client since before the logs does not log it when another gets it back.
      let mayHaveKept = isNew && !droppedBy.isEmpty && !droppedBy.contains(node)
      let subject = Knowledge.Subject(
        origin: mayHaveKept ? .unknown : origin, isRestoredSilently: isDatum || isPersistent,
        isPersistent: isPersistent)
      return knowledge.holdings(of: subject, from: own, on: node)
    }
    let unlogged = addSilences(of: instance, lines, to: &life)
    // A persistent instance sends no heartbeats, and only the probes of Nacos show whether it runs.
    for line in lines where isPersistent && line.kind == .unhealthy {
      let recovery = lines.first { $0.kind == .healthy && $0.at > line.at }?.at ?? .distantFuture
      life.stages.set(.init(.unknown, since: line.at), from: line.at, to: recovery)
    }
    let beating = log.heartbeats.beatingPeriods(of: instance) + unlogged
    knowledge.requireSignsOfLife(&life, heartbeats: beating + timesInOldStores(life))
    return life
  }

  /// True if the first line about an instance shows that no node had it before.
  private func isCreation(_ first: Line, of instance: InstanceID, isDatum: Bool) -> Bool {
    guard first.kind == .added else { return false }
    // A running node can load only what a peer has logged before.
    let mayBeLoaded =
      !nodes[first.node].isRunning(at: first.at) || cluster.storage.isPersistent(instance)
      || cluster.coverage.unreadMemberCount(at: first.at) > 0
    if knowledge.showsEverything(at: first.at) { return !(mayBeLoaded && isLoad(first)) }
    guard !isLoad(first) else { return false }
    if isDatum { return log.firstLists[instance] != first.at }
    let address = names.address(instance)
    return log.connectedAddresses.contains(address) && !log.copiedAddresses.contains(address)
      && !isRepair(first)
  }

  /// The lines with those added that `node` would write if it logged the changes of health that it gets from its peers.
  ///
  /// Only the responsible node logs them. From 2.0 on a peer logs that it got a new copy. On 1.x its datums have the
  /// health of some seconds ago, and it learns the present one without a line.
  private func withCopiedHealth(_ lines: [Line], on node: NodeID, isDatum: Bool, isPersistent: Bool)
    -> [Line]
  {
    guard lines.contains(where: { $0.kind == .unhealthy }) else { return lines }
    var mark: Line?
    var hasCopiedMark = false
    var all: [Line] = []
    for (position, line) in lines.enumerated() {
      func copy(_ kind: RegistrationLog.Kind, at time: Instant) {
        all.append(
          Line(at: time, node: node, kind: kind, service: line.service, citation: line.citation))
      }
      if line.kind == .unhealthy {
        guard !isOvertaken(at: position, in: lines, isDatum: isDatum) else { continue }
        // Without the log of the responsible node, nothing would show that the instance is healthy again.
        if isDatum, line.citation.log == .namingServer, !hasAllHealthLines(at: line.at) { continue }
        // The line that lifts the mark may be lost.
        if !isDatum,
          !knowledge.hasAllLines(on: line.node, from: line.at, through: line.at + Tolerance().split)
        {
          continue
        }
        mark = line
        hasCopiedMark = false
        if line.node == node { copy(.unhealthy, at: line.at) }
        continue
      }
      all.append(line)
      // Any change on the node that set the mark replaces it; probes change a persistent instance themselves.
      let isReplaced = line.kind.isDeparture || !isDatum && !isPersistent
      if line.kind == .healthy || isReplaced && line.node == mark?.node { mark = nil }
      let isCopy = !isDatum && (line.kind == .added || line.kind == .updated)
      guard line.kind == .healthy || isCopy else { continue }
      // A starting node may load its copy from a peer that lacks the mark.
      let spreadsMark = mark.map {
        $0.node != line.node && line.at - $0.at <= Tolerance().split && !isLoad(line)
      }
      if let spreadsMark, spreadsMark || isPersistent {
        guard line.node == node else { continue }
        // A second copy looks the same whether it repeats the mark or lifts it.
        copy(hasCopiedMark && !isPersistent ? .healthy : .unhealthy, at: line.at)
        hasCopiedMark = true
        continue
      }
      // A peer logs the copy that lifts its mark, and keeps the mark until then.
      guard isDatum || isPersistent || line.node == node else { continue }
      let mayBeCut = line.node != node && knowledge.cutTimes.contains(line.at)
      let cut = (mayBeCut ? problems.near(line.at) : []).last {
        $0.blocksSync && $0.involves(anyOf: [node, line.node])
      }
      if cut?.isOver != false { copy(.healthy, at: cut?.ended ?? line.at) }
    }
    return all.indices.sorted {
      (all[$0].at.milliseconds / Tolerance.oneChange, $0) < (
        all[$1].at.milliseconds / Tolerance.oneChange, $1
      )
    }.map { all[$0] }
  }

  private func hasAllHealthLines(at time: Instant) -> Bool {
    cluster.coverage.unreadMemberCount(at: time) == 0
      && cluster.servers.allSatisfy { cluster.coverage.has(.namingEvent, on: $0) }
  }

  /// True for a line that calls an instance unhealthy which was removed or healthy again before any list showed that.
  private func isOvertaken(at position: Int, in lines: [Line], isDatum: Bool) -> Bool {
    let line = lines[position]
    let windowMs = isDatum ? Tolerance(isV1: true).late : Tolerance.oneChange
    let isNear = { (other: Line) in abs(other.at - line.at) <= windowMs + Tolerance.usualSync }
    return
      (lines[..<position].reversed().prefix(while: isNear)
      + lines[position...].prefix(while: isNear)).contains {
        abs($0.at - line.at) <= windowMs
          && (isDatum ? $0.kind == .healthy : $0.kind.isDeparture && $0.node == line.node)
      }
  }
}
