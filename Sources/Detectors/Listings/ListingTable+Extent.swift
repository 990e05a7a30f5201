import Analysis
package import Primitives

/// The instances that a service had around its wrong listings.
package struct ServiceRoster: Sendable, Equatable {
  /// For each instance that the logs name, the periods in which it ran or a node held it.
  var presences: [[Range<Instant>]]
  /// The number of instances that only the sizes of pushed lists show.
  package var unnamedCount: Int

  package func count(from: Instant, to: Instant) -> Int {
    unnamedCount + presences.count { $0.contains { $0.lowerBound <= to && from < $0.upperBound } }
  }
}

// How far each wrong listing reached: the share of its service, and the subscribers that held the list.
extension ListingTable {
  /// One instance, reduced to what a count of its service needs.
  private struct Member {
    var presence: [Range<Instant>]
    /// For each server, the periods in which it listed the instance or may have.
    var listed: [[Range<Instant>]]
    /// The same without the time in which the server called it unhealthy.
    var healthy: [[Range<Instant>]]
  }

  func withExtent(_ rows: [WrongListing]) -> [WrongListing] {
    guard !rows.isEmpty else { return [] }
    let members = members(
      of: Dictionary(grouping: rows.filter { !$0.key.service.isNone }, by: \.key.service))
    let presences = members.mapValues { $0.map(\.presence) }
    return rows.map { row in
      var (row, service) = (row, row.key.service)
      // The pushes that begin and end a row come just before its times. A list that misses a change was pushed earlier.
      let period =
        (row.from - Tolerance.listRebuild)...((row.to ?? .distantFuture) - Tolerance.listRebuild)
      let isNewList = [.droppedWhileAlive, .cameBack, .notLoaded].contains(row.mechanism)
      row.subscribers = cluster.subscribers(
        of: service, on: row.node, during: period, withEarlier: !isNewList)
      guard let all = members[service], let unnamed = unnamedCount(at: row, besides: all) else {
        return row
      }
      row.roster = ServiceRoster(presences: presences[service] ?? [], unnamedCount: unnamed)
      if row.kind == .missing, unnamed == 0 { row.emptyPeriod = emptyPeriod(in: row, all) }
      return row
    }
  }

  private func members(of rows: [ServiceID: [WrongListing]]) -> [ServiceID: [Member]] {
    let periods = rows.mapValues {
      $0.flatMap {
        [$0.from...($0.to ?? history.moment)]
          + lists(around: $0).map { ($0.at - Tolerance.usualSync)...$0.at }
      }
    }
    let tracks = Dictionary(
      records.compactMap { record in record.life.map { ($0.key, record.tracks) } }
    ) { first, _ in first }
    return Dictionary(grouping: history.lives.lives(during: periods), by: \.key.service).mapValues {
      lives in
      lives.map { member($0, tracks[$0.key]) }
    }
  }

  private func member(_ life: ProviderLife, _ tracks: [ListingTrack]?) -> Member {
    let running = life.stages.periods.filter { $0.value.kind.shouldBeListed == true }.map(\.range)
    let holdings = life.holdings.map(\.periods)
    func periods(on index: Int, onlyHealthy: Bool) -> [Range<Instant>] {
      var steps = Steps(false)
      for (range, holding) in holdings[index]
      where holding.state != .absent && holding.isEnabled != false
        && (holding.isHealthy || !onlyHealthy)
      {
        steps.set(true, from: range.lowerBound, to: range.upperBound)
      }
      if let track = tracks?[index] {
        for (position, step) in track.steps.enumerated() where step.state == .offline {
          steps.set(false, from: step.from, to: track.end(of: position))
        }
      }
      return steps.periods.filter(\.value).map(\.range)
    }
    return Member(
      presence: running + holdings.joined().filter { $0.value.state == .held }.map(\.range),
      listed: holdings.indices.map { periods(on: $0, onlyHealthy: false) },
      healthy: holdings.indices.map { periods(on: $0, onlyHealthy: true) })
  }

  /// The number of instances that have been registered since before the logs without a line; nil if nothing shows it.
  private func unnamedCount(at row: WrongListing, besides members: [Member]) -> Int? {
    let isComplete = cluster.servers.contains {
      cluster.coverage.showsAllRegistrations(on: $0, at: row.from)
        && !cluster.state(of: $0).isV1(at: row.from)
    }
    if isComplete { return 0 }
    // Named instances are counted if they may have been in a list, so each surplus is a lower bound.
    let surpluses = lists(around: row).map { index, time, size in
      size
        - members.count {
          $0.listed[index].contains {
            $0.overlaps((time - NacosTiming.pushDelay)..<(time + Tolerance.listRebuild))
          }
        }
    }
    if let most = surpluses.max() { return max(0, most) }
    // A list of 1.x names all its instances.
    if cluster.state(of: row.node).isV1(at: row.from) { return 0 }
    // Clients that reach no node all lose their connections, and so have lines.
    let isAllCut = history.problems.contains {
      $0.kind == .clientsCut && $0.nodes.count == cluster.nodeCount && $0.lasts(at: row.from)
    }
    return isAllCut ? 0 : nil
  }

  /// The lists that the servers pushed before and after a row began, except while they may have lagged behind their lines.
  private func lists(around row: WrongListing) -> [(index: Int, at: Instant, size: Int)] {
    cluster.servers.enumerated().flatMap { index, node in
      cluster.pushLog.lists(of: row.key.service, on: node, around: row.from).filter { list in
        !history.problems.contains {
          $0.nodes.contains(node) && $0.lasts(at: list.at, within: Tolerance.usualSync)
            && !$0.kind.isOfNetwork
        }
      }.map { (index, $0.at, $0.size) }
    }
  }

  private func emptyPeriod(in row: WrongListing, _ members: [Member]) -> Range<Instant>? {
    let period = row.from..<(row.to ?? history.moment)
    var isEmpty = Steps(false)
    isEmpty.set(true, from: period.lowerBound, to: period.upperBound)
    for member in members {
      for range in member.healthy[Int(row.node.rawValue) - 1] where range.overlaps(period) {
        isEmpty.set(false, from: range.lowerBound, to: range.upperBound)
      }
    }
    func length(_ range: Range<Instant>) -> Int64 { range.upperBound - range.lowerBound }
    return isEmpty.periods.filter(\.value).map(\.range).filter { length($0) > Tolerance().lag }.max
    { length($0) < length($1) }
  }
}
