import Events
package import Primitives

/// A period for which a server's logs, or one of them, are not among the input.
package struct LogGap: Sendable {
  package enum Reason: Sendable, Hashable {
    case noLines
    /// The name of a rotated file that is missing between two others.
    case missingFile(String)
    case droppedLines, muted, disconnected
  }

  /// Nil for all logs of the node.
  package let log: LogKind?
  package let period: Range<Instant>
  package let reason: Reason
  /// If other lines prove the gap: the times of the first and the last of them.
  var proofs: ClosedRange<Instant>?

  package var isProved: Bool { proofs != nil }

  /// The part of the period in which lines are known to be missing; the log may have been quiet in the rest.
  fileprivate var core: ClosedRange<Instant> { proofs ?? period.lowerBound...period.upperBound }
}

// The record of what was read: a log has the whole period of the input, except for its gaps.
extension Coverage {
  /// The gaps of a server's logs within `period`, in time order.
  package func gaps(on node: NodeID, in period: Range<Instant>) -> [LogGap] {
    guard firstLine(of: node) < .distantFuture else { return [] }
    let muted = mutedPeriods(on: node).map {
      LogGap(log: $0.log ?? .namingServer, from: $0.from, to: $0.until ?? .distantFuture, .muted)
    }
    let silences = unexplainedSleeps(of: node).map(LogGap.init(sleep:))
    // Without a log that is written steadily, all logs of a node can be silent.
    let isSteady = writesSteadily(node)
    // The silence that a node shares with all others is judged as a sleep.
    let losses = cluster.interruptions.gaps(on: node).filter { gap in
      gap.log != nil
        || isSteady && !cluster.logBreaks.sleeps.contains { LogGap(sleep: $0).includes(gap) }
    }
    let proved =
      (losses.filter(\.isProved) + cluster.owedLines.emptyLogs(on: node, in: period))
      .filter { !isAtEdge($0, of: period, on: node) }
    // Lines are dropped at the edge of a hole, too.
    let others = losses.filter { loss in
      !loss.isProved
        && !(loss.reason == .droppedLines
          && proved.contains { $0.log == loss.log && $0.period.overlaps(loss.period) })
    }
    let all =
      missingEnds(of: node, in: period) + silences + others + muted
      + proved
      + missingEnds(ofAccessLogOn: node, in: period) + missingEnds(ofNamingLogOn: node, in: period)
    return all.reduce(into: [LogGap]()) { kept, gap in
      let part = LogGap(
        log: gap.log, period: gap.period.clamped(to: period), reason: gap.reason, proofs: gap.proofs
      )
      if !part.period.isEmpty, !kept.contains(where: { $0.includes(part) }) { kept.append(part) }
    }.sorted(on: \.period.lowerBound, by: <)
  }

  /// The times in which no server logged anything, and no stop, start or logged pause shows that this one was off.
  package func unexplainedSleeps(of node: NodeID) -> [Range<Instant>] {
    guard !cluster.logBreaks.sleeps.isEmpty else { return [] }
    // A node whose logs cannot show a start shares the fate of those whose logs do.
    let showsStarts = { (one: NodeID) in Self.startLogs.contains { has($0, on: one) } }
    let witnesses = showsStarts(node) ? [node] : servers.filter(showsStarts)
    let open = cluster.logBreaks.sleeps.filter { sleep in
      let wasOff = !witnesses.isEmpty && witnesses.allSatisfy { nodes[$0].wasOff(during: sleep) }
      return !wasOff && !cluster.logBreaks.isLoggedPause(sleep)
        && !isDisconnected(node, at: sleep.lowerBound)
    }
    guard !open.isEmpty else { return [] }
    let collections = cluster.garbageCollections.byNode[node] ?? []
    return open.filter { sleep in
      !collections.contains {
        $0.from <= sleep.lowerBound + Tolerance.regularPause
          && $0.until >= sleep.upperBound - Tolerance.regularPause
      }
    }
  }

  /// True if a log lacks only the first or the last seconds of the input; files are not all copied at the same moment.
  private func isAtEdge(_ gap: LogGap, of period: Range<Instant>, on node: NodeID) -> Bool {
    let (first, last) = (firstLine(of: node), nodes[node].lastSeen ?? period.upperBound)
    return gap.period.lowerBound <= first && gap.core.upperBound < first + Tolerance.deadNode
      || gap.period.upperBound >= last && gap.core.lowerBound > last - Tolerance.deadNode
  }

  /// The times before the node's first line and after its last, unless it was not running or no member then.
  private func missingEnds(of node: NodeID, in period: Range<Instant>) -> [LogGap] {
    let state = cluster.nodes[node]
    let (first, last) = (firstLine(of: node), state.lastSeen ?? .distantPast)
    var gaps: [LogGap] = []
    // The members of a new cluster are started one after the other.
    let margin = state.firstStart == nil ? Tolerance.deadNode : Tolerance.longestStart
    if first - period.lowerBound > margin, cluster.membership.wasMember(node, at: period.lowerBound)
    {
      gaps.append(LogGap(log: nil, from: period.lowerBound, to: first))
    }
    if let since = cluster.disconnectedSince[node] {
      return gaps + [LogGap(log: nil, from: since, to: period.upperBound, .disconnected)]
    }
    let hasLeft =
      state.lastStop != nil || !cluster.membership.wasMember(node, at: period.upperBound)
    if period.upperBound - last > Tolerance.deadNode, !hasLeft {
      gaps.append(LogGap(log: nil, from: last, to: period.upperBound))
    }
    return gaps
  }

  /// An access log is silent without requests, so its ends count only if it or that of a peer is written steadily.
  private func missingEnds(ofAccessLogOn node: NodeID, in period: Range<Instant>) -> [LogGap] {
    guard has(.access, on: node) else { return [] }
    let steady = cluster.servers.filter { isRegular(.access, on: $0) }
    var ranges = steady.map { begin(of: .access, on: $0)...end(of: .access, on: $0) }
    // Clients come only after a start, and Nacos has dropped them a minute after their last request.
    if steady.contains(node) {
      let hasStarted = cluster.nodes[node].firstStart != nil
      let from = hasStarted ? begin(of: .access, on: node) : period.lowerBound + Self.lastClientMs
      ranges.append(from...max(from, period.upperBound - Self.lastClientMs))
    }
    guard let from = ranges.map(\.lowerBound).min(), let to = ranges.map(\.upperBound).max()
    else { return [] }
    return missingEnds(of: .access, on: node, expectedFrom: from, to: to, in: period)
  }

  private static let lastClientMs = Tolerance.beatExpiry + Tolerance.usualSync

  /// Every node logs every registration and removal in naming-server.log.
  private func missingEnds(ofNamingLogOn node: NodeID, in period: Range<Instant>) -> [LogGap] {
    let changes = cluster.registrations.entries
    guard has(.namingServer, on: node), let first = changes.first?.first.at,
      var last = changes.last(where: { $0.first.at < period.upperBound })?.first.at
    else { return [] }
    if hasStoppedChanging(node) { last = min(last, end(of: .namingServer, on: node)) }
    // A quiet log ends long before the others, which must not look like a second gap when all of them end early.
    let begin = firstLine(of: node)
    let read = begin..<max(begin, nodes[node].lastSeen ?? begin)
    return missingEnds(
      of: .namingServer, on: node, expectedFrom: first, to: last, in: period.clamped(to: read))
  }

  /// True if both logs of a 1.x node's lists end with the same change, so that later ones have not reached it.
  private func hasStoppedChanging(_ node: NodeID) -> Bool {
    guard nodes[node].hasDatum, has(.namingEvent, on: node) else { return false }
    return abs(end(of: .namingEvent, on: node) - end(of: .namingServer, on: node))
      <= Tolerance.sameMoment
  }

  /// The times before and after a log that lacks the lines which it should have while the node runs.
  private func missingEnds(
    of log: LogKind, on node: NodeID, expectedFrom from: Instant, to: Instant,
    in period: Range<Instant>
  ) -> [LogGap] {
    let state = cluster.nodes[node]
    let up = state.firstStart?.upperBound ?? period.lowerBound
    let down = min(period.upperBound, state.lastStop?.at ?? .distantFuture)
    let (first, last) = (begin(of: log, on: node), end(of: log, on: node))
    var gaps: [LogGap] = []
    if first - max(from, up) > Tolerance.deadNode {
      gaps.append(LogGap(log: log, from: up, to: first))
    }
    if min(to, down) - last > Tolerance.deadNode {
      gaps.append(LogGap(log: log, from: last, to: down))
    }
    return gaps
  }
}

extension LogGap {
  fileprivate init(sleep: Range<Instant>) { self.init(log: nil, period: sleep, reason: .noLines) }

  init(log: LogKind?, from: Instant, to: Instant, _ reason: Reason = .noLines) {
    self.init(log: log, period: from..<max(from, to), reason: reason)
  }

  /// True if the other gap is the same or a part of this one, found in another way.
  fileprivate func includes(_ other: LogGap) -> Bool {
    guard log == nil || log == other.log, other.reason == .noLines else { return false }
    return period.lowerBound - Tolerance.regularPause <= other.core.lowerBound
      && other.core.upperBound <= period.upperBound + Tolerance.regularPause
      || isProved && log == other.log && period.overlaps(other.period)
  }
}
