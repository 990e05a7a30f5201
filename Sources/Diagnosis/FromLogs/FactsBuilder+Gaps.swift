import Cluster
import Detectors
import Events
import Primitives

// Records the members, logs and periods that were not read.
extension FactsBuilder {
  /// Fills `gaps`, and the gaps of each log.
  func addGaps(besides problems: [NodeProblem]) {
    guard hasServers, facts.input.hasRecords else { return }
    if let search { facts.gaps = [Facts.Gap(kind: .search(term: search.term))] }
    // A search explains every line, log and member that it lacks.
    guard search?.hasRoutineLines != false else { return }
    facts.gaps += unreadMembers + nodesWithOnlyOlderLines

    let periods = cluster.servers.flatMap { gaps(on: $0, besides: problems) }
    for index in facts.nodes.indices {
      let own = periods.filter { $0.nodes == [facts.nodes[index].id] }
      for (place, log) in facts.nodes[index].logs.enumerated() {
        facts.nodes[index].logs[place].gaps = own.filter { $0.log?.name == log.log }.map(\.period)
      }
    }
    let merged = periods.grouped { Facts.Gap(kind: $0.kind, log: $0.log, period: $0.period) }.map {
      Facts.Gap(kind: $0[0].kind, nodes: $0.flatMap(\.nodes), log: $0[0].log, period: $0[0].period)
    }
    facts.gaps += merged.sorted(on: \.period.durationMs, by: >) + missingLogs
  }

  // MARK: members

  /// The present members according to the member lists or, without those, the targets of syncs.
  var listedMembers: [String] {
    let listed = cluster.membership.largestList
    guard listed.isEmpty else { return withoutAliases(listed) }
    let peers = facts.sync.grouped(by: \.from).map { [$0[0].from] + $0.map(\.to) }
    return peers.max { $0.count < $1.count }?.map(\.unredacted) ?? []
  }

  /// Counts a node once that is listed by a loopback address, and has added its own address with the same port.
  private func withoutAliases(_ members: [String]) -> [String] {
    let own = Set(cluster.servers.flatMap(cluster.nodeNames.addresses(of:))).intersection(members)
    let ports = Set(own.filter { !$0.hasPrefix("127.") }.compactMap { InputText($0).port })
    return members.filter { member in
      let isLoopback = member.hasPrefix("127.") || member.hasPrefix("localhost:")
      return !isLoopback || InputText(member).port.map(ports.contains) != true
    }
  }

  /// Those of the members that may have no logs among the `readCount` servers.
  func withoutLogs(_ members: [String], readCount: Int) -> [InputText] {
    // Counted, because the logs may not show which address belongs to which node.
    guard !isStandalone, members.count > readCount else { return [] }
    return members.filter { member in
      guard !nodeNames.contains(InputText(member)) else { return false }
      guard let node = cluster.node(of: member) else { return true }
      // A directory that is named after a host does not stand for all members on that host.
      return members.count { MemberNames.host($0) == MemberNames.host(member) } > 1
        && !cluster.nodeNames.addresses(of: node).contains(member)
    }.sorted().map { InputText($0) }
  }

  /// The present members without logs or, if there is none, those that have left.
  private var unreadMembers: [Facts.Gap] {
    let present = (members: listedMembers, until: Instant.distantFuture)
    return ([present] + cluster.membership.formerMembers.reversed()).lazy.compactMap {
      listed, until in
      let members = self.withoutAliases(listed)
      let readCount = self.cluster.membership.readMemberCount(at: until - 1)
      let names = self.withoutLogs(members, readCount: readCount)
      guard !names.isEmpty else { return nil }
      let count = min(names.count, members.count - readCount)
      let period = Facts.Interval(to: until == .distantFuture ? nil : until.milliseconds)
      return Facts.Gap(kind: .members(count: count), nodes: names, period: period)
    }.prefix(1).map(\.self)
  }

  /// The nodes whose logs end before reading began.
  private var nodesWithOnlyOlderLines: [Facts.Gap] {
    let cut = Set(facts.skipped.filter { $0.reason == .older }.compactMap(\.node))
    return facts.nodes.filter { cut.contains($0.id) && $0.logs.allSatisfy { $0.records == 0 } }
      .map { Facts.Gap(kind: .lines(.absent), nodes: [$0.id], period: facts.span) }
  }

  // MARK: logs

  /// The logs without which a change or a request can leave no line; 1.x has its lists in naming-server.log.
  private var missingLogs: [Facts.Gap] {
    [LogKind.namingServer, .namingPush, .access].compactMap { log in
      let lacking = zip(facts.nodes, cluster.servers).filter { node, id in
        guard !node.logs.isEmpty, log != .namingPush || !isV1(id) else { return false }
        // A node without subscribers has an empty push log, but an empty access log may be one that is switched off.
        return !node.logs.contains { $0.log == log.name && (log != .access || $0.bytes > 0) }
          && !mayBeOnlyOlder(node.id, log)
      }
      return lacking.isEmpty ? nil : Facts.Gap(kind: .log, nodes: lacking.map(\.0.id), log: log)
    }
  }

  private func gaps(on node: NodeID, besides problems: [NodeProblem]) -> [Facts.Gap] {
    guard let from = facts.span.from, let to = facts.lastMoment, from < to,
      !SyntheticTime.holds(from), !SyntheticTime.holds(to)
    else { return [] }
    let own = problems.filter { $0.nodes.contains(node) }
    // Logs that were cut begin at different times, which is no gap in the period that was asked for.
    let horizon =
      facts.readFrom.map { max(Instant($0), selection.since ?? .distantPast) } ?? .distantPast
    // `missingLogs` names those of the logs that are needed and were not given.
    let given = facts.nodes[node].logs.filter { $0.log != LogKind.access.name || $0.bytes > 0 }
    return cluster.coverage.gaps(on: node, in: Instant(from)..<Instant(to))
      .filter { gap in
        gap.log == nil || given.contains { $0.log == gap.log?.name } || gap.reason != .noLines
      }
      .filter { gap in gap.period.upperBound > horizon && !own.contains { $0.explains(gap) } }
      .map { gap in
        let period = Facts.Interval(gap.period.lowerBound, gap.period.upperBound)
        return Facts.Gap(
          kind: .init(gap.reason), nodes: [nodeName(node)], log: gap.log, period: period)
      }
  }
}

extension NodeProblem {
  /// True if the node had nothing to log throughout the gap, because it did not run or nobody reached it.
  fileprivate func explains(_ gap: LogGap) -> Bool {
    guard gap.reason == .noLines, kind != .logHole else { return false }
    let stoodStill = isUnresponsive || signs[.isAbsent] == true
    let ends = [gap.period.lowerBound, gap.period.upperBound]
    return (stoodStill || gap.log != nil && !gap.isProved)
      && ends.allSatisfy { lasts(at: $0, within: Tolerance.recovery) }
  }
}

extension Facts.Gap.Kind {
  fileprivate init(_ reason: LogGap.Reason) {
    self =
      switch reason {
      case .noLines: .lines(.absent)
      case .missingFile(let name): .missingFile(InputText(name))
      case .droppedLines: .lines(.dropped)
      case .muted: .lines(.muted)
      case .disconnected: .lines(.disconnected)
      }
  }
}
