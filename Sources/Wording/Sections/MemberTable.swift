import Primitives

/// The table of members, and the line that stands for it while all is well.
package struct MemberTable: SectionBuilder {
  package typealias Column = (title: WordingMembers, cell: (Facts.Member) -> RichText?)

  package let wording: Wording

  package init(wording: Wording) { self.wording = wording }

  /// The columns after the node's name that have a value for some member.
  package var columns: [Column] {
    let all: [Column] = [
      (.version, { $0.version.map { words($0) } }), (.seenAs, seenAs), (.raft, role),
      (.instances, { $0.instanceCount.map { "\($0)" } }),
      (.connections, { $0.connectionCount.map { "\($0)" } }), (.stall, stall),
    ]
    let known = all.filter { column in facts.members.contains { column.cell($0) != nil } }
    // Whoever has to log in to a node needs its address, unless its name says it.
    let needsAddress = facts.members.contains { !$0.isWell && $0.distinctAddress != nil }
    return known + (needsAddress ? [(.address, { $0.address.map(words.code) })] : [])
  }

  /// Nil if the input shows nothing about members beyond the name of one node.
  package var table: Table? {
    let columns = self.columns
    guard !columns.isEmpty, facts.members.count > 1 || facts.registry != nil else { return nil }
    return Table(
      head: [words(WordingMembers.node)] + columns.map { words($0.title) },
      rows: facts.members.map { member in
        [words(member.node)] + columns.map { $0.cell(member) ?? "–" }
      })
  }

  /// A line such as "3 members, all UP · raft leader node1, term 2 · 14 connections".
  var line: RichText {
    let members = facts.members
    var parts = [words(headcount)]
    if let leader = members.first(where: { $0.role == .leader }), let term = leader.term {
      parts.append(words(WordingMembers.leaderIs(node: leader.node, term: term)))
    }
    if case let counts = members.compactMap(\.connectionCount), counts.count == members.count {
      parts.append(words(WordingMembers.connectionCount(count: counts.reduce(0, +))))
    }
    parts += stalledNodes.prefix(Wording.maxNames).map {
      words(WordingMembers.longestStall(node: $0.node, time: RoundedDuration($0.durationMs)))
    }
    return parts.joined(separator: " · ")
  }

  private var headcount: WordingMembers {
    let count = facts.members.count
    if count == 1 { return .single }
    let areUp = facts.members.allSatisfy { member in
      !member.seenAs.isEmpty && member.seenAs.allSatisfy { $0.state == .up }
    }
    return areUp ? .allUp(count: count) : .noneMissed(count: count)
  }

  /// The nodes that stalled recently, the longest stall first.
  private var stalledNodes: [(node: InputText, durationMs: Int64)] {
    facts.nodes.map { (node: $0.id, durationMs: $0.longestRecentStallMs ?? 0) }
      .filter { $0.durationMs > 0 }.sorted(on: \.durationMs, by: >)
  }

  private func stall(_ member: Facts.Member) -> RichText? {
    guard let durationMs = facts.longestRecentStallMs(of: member), !stalledNodes.isEmpty else {
      return nil
    }
    return durationMs == 0
      ? words(WordingMembers.noStall) : .toned(words(RoundedDuration(durationMs)), .warning)
  }

  private func seenAs(_ member: Facts.Member) -> RichText? {
    let groups = member.seenAs.grouped(by: \.state)
    var parts = groups.map { group -> RichText in
      let state = group[0].state
      var text: RichText =
        switch state {
        case nil: words(WordingMembers.unlisted)
        case .unknown: words(WordingMembers.notMissed)
        case let state?: RichText(own: state.rawValue)
        }
      if groups.count > 1 { text += words.colon + wording.abbreviatedNodes(group.map(\.observer)) }
      return .toned(text, state?.isMissed == false ? nil : .critical)
    }
    if member.isSilent { parts.append(.toned(words(WordingMembers.noAnswer), .critical)) }
    return parts.isEmpty ? nil : parts.joined(separator: " · ")
  }

  private func role(_ member: Facts.Member) -> RichText? {
    guard let role = member.role else { return nil }
    let name = RichText.toned(words(role), role == .leader || role == .follower ? nil : .critical)
    guard let term = member.term else { return name }
    return words(WordingMembers.withTerm(role: name, term: term))
  }
}
