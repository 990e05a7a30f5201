import Primitives

// What one node held, by its own lines and its restarts.
extension ProviderLives {
  /// True for a line that a restarted node may have written while it loaded the registry from its peers.
  func isLoad(_ line: Line) -> Bool {
    let isStarting = restarts[Int(line.node.rawValue) - 1].contains { $0.contains(line.at) }
    return isStarting
      || (log.loads[line.node] ?? []).contains { abs($0 - line.at) <= Tolerance.usualSync }
  }

  func isRepair(_ line: Line) -> Bool { repairTimes.contains(line.at) }

  /// The starts of a server's restarts that change its holding: those among the lines, and the nearest on each side.
  ///
  /// The very first also counts, because it ends the initial state.
  private func restarts(on index: Int, around lines: [Line]) -> [Instant] {
    let (all, times) = (restarts[index], lines.lazy.map { $0.at })
    let (begin, end) = (times.min() ?? .distantPast, times.max() ?? .distantPast)
    let first = max(0, all.partitioningIndex { $0.lowerBound >= begin } - 1)
    let next = all.partitioningIndex { $0.lowerBound > end + Tolerance.usualSync }
    return (all[..<first].prefix(1) + all[first...].prefix(next - first + 1)).map { $0.lowerBound }
  }

  /// - Parameters:
  ///   - lines: the lines of all nodes about one holder and service.
  ///   - index: the index of the node.
  ///   - initial: the state before the node's first line, as far as other nodes show it.
  ///   - isRestoredSilently: whether a restarted node may have the instance again without a line.
  /// - Returns: The holdings, at the times from which the node's list shows them.
  func holdings(
    from lines: [Line], on index: Int, initially initial: ProviderLife.Holding.State,
    isRestoredSilently: Bool = false
  ) -> Steps<ProviderLife.Holding> {
    let node = nodes[index].node
    let own = lines.filter { $0.node == node }
    let isLogged = cluster.coverage.has(.namingServer, on: node)
    guard isLogged || own.contains(where: { $0.citation.node == node }) else {
      return Steps(.init(state: .unknown))
    }
    var steps = Steps(ProviderLife.Holding(state: isLogged ? initial : .unknown))
    var remaining = restarts(on: index, around: lines)[...]
    var latest = Instant.distantPast
    func restart(before time: Instant) {
      while let next = remaining.first, next <= time {
        remaining.removeFirst()
        latest = max(latest, next)
        steps.set(
          .init(state: isRestoredSilently || !isLogged ? .unknown : .absent, isAfterStart: true),
          from: latest)
      }
    }
    for line in own {
      restart(before: line.at)
      let isDatum = cluster.state(of: node).isV1(at: line.at)
      var next = steps.last
      switch line.kind {
      case .added, .found, .updated:
        if line.kind == .found, next.state == .absent {
          steps.set(.init(state: .unknown), from: latest)
        }
        if next.state != .held || isDatum {
          next = .init(state: .held, isEnabled: isDatum ? true : nil)
        }
      case .removed, .disconnected:
        if next.state == .absent {
          // Only a node that held the instance removes it, so the line that added it is missing.
          guard line.kind == .removed, next.line == nil else { continue }
          steps.set(.init(state: .unknown), from: latest)
        }
        next = .init(state: .absent)
      case .healthy, .unhealthy:
        guard next.state != .absent, next.isHealthy != (line.kind == .healthy) else { continue }
        (next.isHealthy, next.isHealthInferred) = (
          line.kind == .healthy, !isDatum && line.citation.node != node
        )
      case .enabled, .disabled: (next.state, next.isEnabled) = (.held, line.kind == .enabled)
      }
      next.line = line.citation
      let isAtOnce = isDatum || line.kind == .healthy || line.kind == .unhealthy
      latest = max(latest, isAtOnce ? line.at : min(line.at + NacosTiming.pushDelay, moment))
      steps.set(next, from: latest)
      // A starved node rebuilds its lists long after its lines.
      if next.state == .absent,
        let slow = starvations[index].last(where: { $0.lasts(at: line.at) })
      {
        steps.set(
          .init(state: .unknown), from: latest, to: slow.isOver ? slow.ended : .distantFuture)
      }
    }
    restart(before: moment)
    doubtMissingLines(in: &steps, on: node, lines)
    return steps
  }

  /// Makes the holding unknown from each change of a peer that the node's log could not have shown.
  private func doubtMissingLines(
    in steps: inout Steps<ProviderLife.Holding>, on node: NodeID, _ lines: [Line]
  ) {
    for line in lines where line.node != node && line.node == line.citation.node {
      guard line.kind == .added || line.kind.isDeparture else { continue }
      let due = line.at + Tolerance.usualSync
      guard steps[due].state == (line.kind == .added ? .absent : .held) else { continue }
      // A node that is cut off has nothing to log, and exchanges nothing that would show its clock.
      let isCutOff = cutTimes.contains(due)
      let answer = cluster.coverage.shows(
        .namingServer, on: node, from: line.at, to: due, proof: isCutOff ? .nodeEnd : .both)
      if answer.isComplete, isCutOff || cluster.clocks.isOrdered(node, line.node) { continue }
      let next = steps.all.first { $0.from > due }?.from ?? .distantFuture
      steps.set(.init(state: .unknown), from: line.at, to: next)
    }
  }
}
