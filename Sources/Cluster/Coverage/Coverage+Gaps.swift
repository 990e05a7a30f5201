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
}

// The record of what was read: a log has the whole period of the input, except for its gaps.
extension Coverage {
  /// The gaps of a server's logs within `period`, in time order.
  package func gaps(on node: NodeID, in period: Range<Instant>) -> [LogGap] {
    guard firstLine(of: node) < .distantFuture else { return [] }
    let muted = mutedPeriods(on: node).map {
      LogGap(log: $0.log ?? .namingServer, from: $0.from, to: $0.until ?? .distantFuture, .muted)
    }
    let sleeps = cluster.logBreaks.sleeps.filter {
      cluster.history(of: node).isRunning(at: $0.lowerBound)
    }.map { LogGap(log: nil, period: $0, reason: .noLines) }
    // Without a log that is written steadily, all logs of a node can be silent.
    let isSteady = hasRegularLines(on: node) || isRegular(.access, on: node)
    let losses = cluster.interruptions.gaps(on: node).filter { $0.log != nil || isSteady }
    let all =
      missingEnds(of: node, in: period) + losses + muted + sleeps
      + missingEnds(ofAccessLogOn: node, in: period) + missingEnds(ofNamingLogOn: node, in: period)
    return all.reduce(into: [LogGap]()) { kept, gap in
      let part = LogGap(log: gap.log, period: gap.period.clamped(to: period), reason: gap.reason)
      if !part.period.isEmpty, !kept.contains(where: { $0.includes(part) }) { kept.append(part) }
    }.sorted(on: \.period.lowerBound, by: <)
  }

  /// True if a rotated file of the log is missing at some time from `from` to `to`.
  package func lacksFile(of log: LogKind, on node: NodeID, from: Instant, to: Instant) -> Bool {
    cluster.interruptions.lacksFile(of: log, on: node, from: from, to: to)
  }

  /// True if any server lacks a rotated file of naming-server.log, without which a provider's own changes are unknown.
  package func lacksNamingFile(from: Instant, to: Instant) -> Bool {
    servers.contains { lacksFile(of: .namingServer, on: $0, from: from, to: to) }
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
  init(log: LogKind?, from: Instant, to: Instant, _ reason: Reason = .noLines) {
    self.init(log: log, period: from..<max(from, to), reason: reason)
  }

  /// True if the other gap is the same or a part of this one, found in another way.
  fileprivate func includes(_ other: LogGap) -> Bool {
    guard log == nil || log == other.log, other.reason == .noLines else { return false }
    return period.lowerBound - Tolerance.regularPause <= other.period.lowerBound
      && other.period.upperBound <= period.upperBound + Tolerance.regularPause
  }
}
