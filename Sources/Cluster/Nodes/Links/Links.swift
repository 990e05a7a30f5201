import Events
package import Primitives

/// How the requests of one direction fared in a period.
package enum LinkState: String, CaseIterable, Sendable {
  case works, fails
  case worksSometimes = "works-sometimes"
  case unknown
}

/// The state of both channels in one direction.
package struct LinkReach: Sendable {
  package var direction: Direction
  /// Member reports and the copies of registrations.
  package var distro: LinkState
  package var raft: LinkState
}

/// The syncs of one direction in a period, and its failures.
package struct SyncTimes {
  /// From START to END of each successful sync, in time order.
  package var sends: [ClosedRange<Instant>]
  /// Failures without a success between them.
  package var outages: [ClosedRange<Instant>]
}

/// Who reached whom in a period.
package struct Links: ClusterPart {
  let cluster: ClusterState

  /// The time in which a link that works only sometimes fails again at least once, in ms.
  private static let relapseMs = OwnDuration.minutes(1)

  /// The directions in which a member report or a sync failed.
  package func failingDirections(in period: ClosedRange<Instant>) -> [Direction] {
    observations.distroLinks.directions.filter {
      !$0.to.isNone && !observations.distroLinks[$0].outages(in: period).isEmpty
    }
  }

  /// True if requests kept failing again after others had succeeded.
  ///
  /// A clean cut has one such failure for each election that follows it, and may have one at its end.
  package func worksSometimes(_ direction: Direction, in period: ClosedRange<Instant>) -> Bool {
    let settled = period.lowerBound + Tolerance.raftNotice
    let needed = max(2, (period.upperBound - period.lowerBound) / Self.relapseMs)
    return [observations.distroLinks[direction], observations.raftLinks[direction]].contains {
      Int64($0.outages(in: period).count { $0.isRelapse && $0.from > settled }) >= needed
    }
  }

  package func distroState(_ direction: Direction, in period: ClosedRange<Instant>) -> LinkState {
    let history = observations.distroLinks[direction]
    if !history.outages(in: period).isEmpty {
      return worksSometimes(direction, in: period) ? .worksSometimes : .fails
    }
    // A node that fails to reach an address of no known node may mean any of its peers.
    let toUnknown = observations.distroLinks[Direction(from: direction.from, to: .none)]
    guard toUnknown.outages(in: period).isEmpty else { return .unknown }
    // A success at either end may lie outside the fault.
    let slack = (period.upperBound - period.lowerBound) / 4
    if history.firstSuccess(in: (period.lowerBound + slack)...(period.upperBound - slack)) != nil {
      return .works
    }
    let wouldFail =
      period.upperBound - period.lowerBound
      >= cluster.membership.tolerance(at: period.lowerBound).detection
    return wouldFail && wouldShowFailures(in: .nacosCluster, on: direction.from, period)
      ? .works : .unknown
  }

  /// True if a Raft request failed before either end was shut down.
  package func raftFails(_ direction: Direction, in period: ClosedRange<Instant>) -> Bool {
    beforeShutdown(of: direction, period).map {
      !observations.raftLinks[direction].outages(in: $0).isEmpty
    } ?? false
  }

  /// The part of a period before the final shutdown of either end, after which failures say nothing about the link.
  private func beforeShutdown(of direction: Direction, _ period: ClosedRange<Instant>)
    -> ClosedRange<Instant>?
  {
    // The shutdown hooks run in parallel, so a port can close before the stop is logged.
    let end = [direction.from, direction.to].compactMap { nodes[$0].lastStop?.at }
      .reduce(period.upperBound) { min($0, $1 - Tolerance.sameMoment) }
    return end < period.lowerBound ? nil : period.lowerBound...end
  }

  /// Raft logs no success, so it counts as working while both ends have a leader and complain of nothing.
  package func raftState(_ direction: Direction, in period: ClosedRange<Instant>) -> LinkState {
    func fails(_ direction: Direction) -> Bool { raftFails(direction, in: period) }
    if fails(direction) { return worksSometimes(direction, in: period) ? .worksSometimes : .fails }
    let isQuiet = [direction.from, direction.to].allSatisfy {
      wouldShowFailures(in: .alipayJraft, on: $0, period)
        && !cluster.history(of: $0).lackedLeader(in: period)
    }
    let wouldFail = period.upperBound - period.lowerBound >= Tolerance.raftNotice
    return wouldFail && isQuiet && !fails(direction.reversed) ? .works : .unknown
  }

  /// The states of all directions between some servers.
  package func reach(among nodes: [NodeID], in period: ClosedRange<Instant>) -> [LinkReach] {
    nodes.flatMap { from in
      nodes.filter { $0 != from }.map { to in
        let direction = Direction(from: from, to: to)
        let running = beforeShutdown(of: direction, period)
        return LinkReach(
          direction: direction, distro: running.map { distroState(direction, in: $0) } ?? .unknown,
          raft: running.map { raftState(direction, in: $0) } ?? .unknown)
      }
    }
  }

  private func wouldShowFailures(in log: LogKind, on node: NodeID, _ period: ClosedRange<Instant>)
    -> Bool
  {
    let end = max(period.lowerBound, period.upperBound - Tolerance.regularPause)
    return coverage.shows(
      log, on: node, from: period.lowerBound, to: end, proof: [.start, .nodeEnd]
    ).isYes
  }

  package func syncTimes(_ direction: Direction, in period: ClosedRange<Instant>) -> SyncTimes {
    let skew = Int64(clocks.bounds(of: direction.from)?.applied ?? 0)
    let sends = observations.sends[direction.from].filter {
      cluster.node(of: $0.key) == direction.to
    }
    .flatMap(\.value).map {
      Instant($0.began - skew)...Instant($0.began - skew + max(0, $0.tookMs))
    }
    return SyncTimes(
      sends: sends.filter { period.contains($0.upperBound) }.sorted {
        $0.upperBound < $1.upperBound
      },
      outages: observations.distroLinks[direction].outages(in: period).map {
        $0.from...$0.until
      })
  }
}
