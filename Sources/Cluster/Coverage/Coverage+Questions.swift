import Events
package import Primitives

// Which logs would show what. Each question is one or several calls of `shows`.
extension Coverage {
  /// The logs that get the connection checks: up to 2.1, in 2.2, and from 2.3 on, respectively.
  package static let connectionCheckLogs: [LogKind] = [
    .remoteDigest, .nacos, .pluginControlConnection,
  ]
  /// The logs whose silence the history of an instance can depend on.
  package static let historyLogs: [LogKind] =
    [.access, .namingServer, .namingPush, .alipayJraft, .protocolRaft]
    + connectionCheckLogs
  /// The logs that every start writes to.
  package static let startLogs: [LogKind] = [
    .nacos, .startOut, .remote, .protocolRaft, .namingServer, .protocolDistro,
  ]

  /// True if the node's connection checks were read, so that it is never silent while it runs.
  package func hasConnectionChecks(on node: NodeID) -> Bool {
    Self.connectionCheckLogs.contains { isRegular($0, on: node) }
  }

  /// True if a task that the node runs every few seconds was read, so that a stall would show.
  package func hasRegularLines(on node: NodeID) -> Bool {
    hasConnectionChecks(on: node) || observations.timers(of: node).hasRuns
  }

  /// True if the node has regular lines, or gets requests so steadily that its access log is never quiet for long.
  package func writesSteadily(_ node: NodeID) -> Bool {
    hasRegularLines(on: node) || isRegular(.access, on: node)
  }

  /// True if a running node that nobody reaches would still write: its regular lines, or that it lacks a leader.
  package func showsRunning(of node: NodeID, at moment: Instant) -> Bool {
    hasRegularLines(on: node) || shows(.alipayJraft, on: node, at: moment, proof: .start).isComplete
  }

  /// True if a silence shows that the node did not run; one that only its peers cannot reach still serves its clients.
  package func showsStandstill(of node: NodeID, at moment: Instant) -> Bool {
    hasRegularLines(on: node) || showsRunning(of: node, at: moment) && has(.access, on: node)
  }

  /// True if a log was read that gives the error of a failed request to a peer, such as a failed name lookup.
  package func showsWhyPeersFail(on node: NodeID) -> Bool {
    has(.nacosCluster, on: node) || has(.protocolDistro, on: node)
  }

  /// True if an orderly shutdown would have been logged; the naming logs show only some.
  package func showsStop(of node: NodeID) -> Bool {
    [.nacos, .startOut, .remote, .protocolRaft].contains { has($0, on: node) }
  }

  /// True if the node logged its connection checks throughout a period.
  package func showsConnectionChecks(on node: NodeID, from: Instant, to: Instant) -> Bool {
    Self.connectionCheckLogs.contains {
      isRegular($0, on: node) && shows($0, on: node, from: from, to: to).isYes
    }
  }

  /// True if the node would have kept logging during a network partition that began at `moment`.
  package func showsPartition(on node: NodeID, at moment: Instant) -> Bool {
    let regular = Self.connectionCheckLogs.filter { isRegular($0, on: node) }
    let datums: [LogKind] = cluster.nodes[node].hasDatum ? [.namingServer] : []
    return ([.nacosCluster, .alipayJraft, .remote] + regular + datums).contains {
      shows($0, on: node, at: moment, proof: .start).isComplete
    }
  }

  /// True if a start of the node at `moment` would have been logged.
  package func showsStart(of node: NodeID, at moment: Instant) -> Bool {
    Self.startLogs.contains { shows($0, on: node, at: moment, proof: .start).isComplete }
  }

  /// True if `log` reaches the node's last start; valid only for a log that every start writes to.
  package func showsLastStart(in log: LogKind, of node: NodeID) -> Bool {
    let earliest = cluster.nodes[node].processStart - Tolerance.longestStart
    return shows(log, on: node, at: earliest, proof: .end).isComplete
  }

  /// True if the logs cover the process running at `moment` from its start.
  ///
  /// Anything that they do not mention is then absent from the node.
  package func isLoggedSinceStart(_ node: NodeID, at moment: Instant) -> Bool {
    let start = nodes[node].processStart
    return start > .distantPast && start <= moment
      && !cluster.interruptions.holes(in: .namingServer, on: node).contains {
        $0.lowerBound <= moment && $0.upperBound > start
      }
  }

  /// True if the node's access log gets the reports that 1.x members send each other over HTTP.
  func logsPeerReports(on node: NodeID) -> Bool {
    nodes[node].hasPeerReports && !nodes[node].hasV2Core
  }

  /// True if naming-server.log has every registration that the process running at `moment` has received.
  package func showsAllRegistrations(on node: NodeID, at moment: Instant) -> Bool {
    let state = cluster.nodes[node]
    guard isLoggedSinceStart(node, at: moment) else { return false }
    let up = state.processStart + Tolerance.longestStart
    return shows(.namingServer, on: node, from: up, to: moment, proof: .start).isComplete
  }

  /// True if naming-server.log has the 1.x datums up to `moment`.
  ///
  /// They come just before the lists in naming-event.log, and have more detail.
  package func showsDatums(on node: NodeID, at moment: Instant) -> Bool {
    shows(.namingServer, on: node, at: moment - Tolerance.logPause, proof: .end).isComplete
  }

  /// True if the logs would show running clients registering again between the node's last start and `end`.
  package func showsReregistrations(on node: NodeID, until end: Instant) -> Bool {
    let state = cluster.nodes[node]
    guard let up = state.started.last?.at, state.hasComeUp, end - up > Tolerance.oneStart else {
      return false
    }
    return state.hasV2Core
      ? shows(.namingEvent, on: node, at: state.processStart, proof: .end).isComplete
      : showsLastStart(in: .namingServer, of: node)
        && showsDatums(on: node, at: state.extent(of: .namingEvent).last)
  }

  /// True if the sizes of a node's lists in a period can show which instance a write was about.
  ///
  /// A node that stood still or was cut off applies changes late and together, and drops the connections of clients
  /// that have moved to its peers.
  func showsEachChange(on node: NodeID, from: Instant, to: Instant) -> Bool {
    let isWhole = [LogKind.namingServer, .namingPush].allSatisfy {
      let answer = shows($0, on: node, from: from, to: to, proof: .none)
      return answer == .yes || answer == .missing
    }
    return isWhole
      && !cluster.history(of: node).wasCutOff(from: from, to: to)
  }

  /// The time of the first line of a log; the distant future if there is none.
  package func begin(of log: LogKind, on node: NodeID) -> Instant {
    has(log, on: node) ? nodes[node].extent(of: log).first : .distantFuture
  }

  /// The time of the first line of a log after its last hole; the distant future if there is none.
  package func lastBegin(of log: LogKind, on node: NodeID) -> Instant {
    cluster.interruptions.holes(in: log, on: node).map(\.upperBound).reduce(
      begin(of: log, on: node), max)
  }

  /// The time of the last line of a log; the distant past if there is none.
  func end(of log: LogKind, on node: NodeID) -> Instant { nodes[node].extent(of: log).last }

  /// The time of the earliest line in any log of the node; the distant future if there is none.
  func firstLine(of node: NodeID) -> Instant {
    LogKind.allCases.map { nodes[node].extent(of: $0).first }.min() ?? .distantFuture
  }

  /// True if a request to any member at `moment` would be in a log that was read.
  package func showsAllRequests(at moment: Instant) -> Bool {
    coverage.unreadMemberCount(at: moment) == 0
      && servers.allSatisfy { node in
        !cluster.membership.wasMember(node, at: moment)
          || shows(.access, on: node, at: moment, proof: .start).isComplete
      }
  }

  /// The first time from `moment` on at which the access log of some server lacks lines.
  func firstLostRequests(from moment: Instant) -> Instant? {
    servers.flatMap { cluster.interruptions.losses(in: .access, on: $0) }
      .filter { $0.upperBound > moment }.map { max($0.lowerBound, moment) }.min()
  }

  /// True if the access log of every server was read, whatever time it covers.
  package var hasAccessLogs: Bool { servers.allSatisfy { has(.access, on: $0) } }
}
