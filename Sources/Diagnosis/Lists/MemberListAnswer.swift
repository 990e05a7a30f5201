import Cluster
package import Detectors
import Events
package import JSON
import Primitives

/// A node's answer to a request for the members of its cluster.
///
/// Each entry has the raft groups as that member last reported them, so only the node's own entry is first-hand.
package struct MemberListAnswer: Sendable {
  package struct Entry: Sendable {
    /// The member's view without its own list of members.
    package var view: MemberView
    package var state = MemberView.State.unknown
    /// When the entry last changed, in ms since the epoch on the clock of the node that answers.
    var refreshedAt: Int64?
    /// The failed reports to the member that the node has counted.
    var failureCount: Int64?
  }

  package private(set) var entries: [Entry]

  /// Reads the list, with or without the envelope of the API; nil unless every element is a member.
  package init?(_ document: JSONValue) {
    let items = document.payload.elements
    entries = items.compactMap(Entry.init)
    guard !entries.isEmpty, entries.count == items.count else { return nil }
  }

  package var addresses: Set<String> { Set(entries.map(\.view.address)) }

  /// The members that any raft group names.
  package var raftMembers: Set<String> {
    Set(entries.compactMap(\.view.groups).flatMap(\.values).compactMap(\.members).joined())
  }

  /// The list with each node under one address, and without the `excluded` members.
  package func renamed(_ aliases: [String: String], without excluded: Set<String>) -> Self {
    func canonical(_ address: String) -> String { aliases[address] ?? address }
    var copy = self
    // Of two entries for one node, only that under its own address has its raft groups.
    let ranked = entries.filter { $0.view.groups?.isEmpty == false } + entries
    copy.entries = ranked.map { entry in
      var entry = entry
      entry.view.address = canonical(entry.view.address)
      entry.view.groups = entry.view.groups?.mapValues { group in
        var group = group
        group.leader = group.leader.map(canonical)
        group.members = group.members?.map(canonical)
        return group
      }
      return entry
    }.grouped(by: \.view.address).map { $0[0] }.filter { !excluded.contains($0.view.address) }
    return copy
  }

  /// The view of the node that answered, which has this address.
  package func view(of address: String) -> MemberView {
    var view = entry(of: address)?.view ?? MemberView(address: address)
    view.members = Dictionary(firstOf: entries.map { ($0.view.address, $0.state) })
    let peers = entries.filter { $0.view.address != address }
    let uncounted = peers.filter { $0.state == .suspicious && $0.failureCount == 0 }
    view.uncounted = uncounted.map(\.view.address)
    guard !peers.isEmpty else { return view }
    // 1.4 completes its own entry only with the first raft event.
    let isIncomplete = view.version == nil && view.groups == nil
    if isIncomplete, peers.allSatisfy({ $0.view.groups?.isEmpty == true }) { view.groups = [:] }
    // A node lists its peers as UP from its start, and gets their data with their first report.
    view.hasJustStarted =
      entries.contains { $0.refreshedAt != nil }
      && peers.allSatisfy { $0.refreshedAt == nil && $0.state == .up }
    return view
  }

  /// How long ago the node's own entry changed, in ms; that happens at its start and with each raft event.
  ///
  /// The entries of its peers change every few seconds, so they show its clock.
  package func ageOfOwnEntry(_ address: String) -> Int64? {
    let peers = entries.filter { $0.view.address != address && $0.state == .up }
    guard !peers.isEmpty, let own = entry(of: address)?.refreshedAt else { return nil }
    return peers.compactMap(\.refreshedAt).reduce(own, max) - own
  }

  private func entry(of address: String) -> Entry? { entries.first { $0.view.address == address } }
}

extension MemberListAnswer.Entry {
  /// Reads one member; nil if it has no valid address.
  package init?(_ member: JSONValue) {
    let fromParts = member["ip"]?.string.flatMap { ip in
      member["port"]?.integer.map { "\(ip):\($0)" }
    }
    guard let address = (member["address"]?.string ?? fromParts).flatMap(MemberList.urlHost) else {
      return nil
    }
    let info = member["extendInfo"]
    view = MemberView(address: address, version: info["version"]?.string?.clipped(to: 40))
    state = member["state"]?.string.flatMap(MemberView.State.init) ?? .unknown
    if let time = info["lastRefreshTime"]?.integer, 0...1 << 43 ~= time { refreshedAt = time }
    failureCount = member["failAccessCnt"]?.integer
    view.awaitsUpgrade = info["readyToUpgrade"].isFalse
    let ability = member["abilities"]["remoteAbility"]["grpcReportEnabled"]
    view.reportsByGRPC = (member["grpcReportEnabled"] ?? ability).isTrue
    if let groups = info["raftMetaData"]["metaDataMap"] {
      view.groups = Dictionary(firstOf: groups.members.map { ($0.key, Self.group($0.value)) })
    } else if info["raftPort"] != nil, let version = view.version.flatMap({ ServerVersion($0) }),
      version >= ServerVersion(1, 4)
    {
      // From 1.4 on every node has raft groups, and publishes them with their first leader.
      view.groups = [:]
    }
  }

  private static func group(_ value: JSONValue) -> MemberView.RaftGroup {
    MemberView.RaftGroup(
      leader: value["leader"]?.string.map(MemberPort.raft.member), term: value["term"]?.integer,
      members: value["raftGroupMember"].map {
        $0.elements.compactMap(\.string).map(MemberPort.raft.member).sorted()
      },
      error: value["errMsg"]?.string.flatMap { $0.isEmpty ? nil : $0.clipped(to: 200) })
  }
}
