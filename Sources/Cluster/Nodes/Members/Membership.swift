package import Events
package import Primitives

/// The member list each node works with, and when it changed.
///
/// Read from `healthy server list changed` lines (`DistroMapper`) and, before the first of them, from `cluster.conf`.
package final class Membership {
  /// One change of a node's list of cluster members.
  package struct MemberListChange: Sendable {
    package var at: Instant
    package var node: NodeID
    package var before: Int
    package var after: Int
    /// The sorted members before and after the change.
    package var old: [String]
    package var new: [String]
    package var citation: Citation
  }

  /// Each node's current members as sorted `ip:port` strings; empty if unknown.
  private var lists: NodeTable<[String]>
  /// Each node's latest configured members, healthy or not; empty if unknown.
  private var configured: NodeTable<[String]>
  /// Hosts that any node was ever configured with, healthy or not.
  private var configuredHosts: Set<Substring> = []
  /// Changes that altered a member list, newest last.
  ///
  /// They are kept as long as recent events.
  package private(set) var changes: [MemberListChange] = []

  var history: MemberHistory
  /// The number of servers whose logs are read.
  var nodeCount: Int { lists.count - 1 }

  package init(nodeCount: Int) {
    lists = NodeTable(repeating: [], nodeCount: nodeCount)
    configured = lists
    history = MemberHistory(nodeCount: nodeCount)
  }

  /// Sets the members that a node had when its logs began.
  package func seed(_ node: NodeID, members: [String]) {
    if lists[node].isEmpty { lists[node] = members.sorted() }
    addConfigured(members, of: node)
    history.seed(node, members: members)
    countMembers()
  }

  func addConfigured(_ members: [String], of node: NodeID) {
    if !members.isEmpty { configured[node] = members }
    configuredHosts.formUnion(members.map { $0.prefix { $0 != ":" } })
  }

  /// True if `address` certainly does not belong to a cluster member.
  ///
  /// A host name may stand for any address, so only IPv4 addresses are compared.
  package func excludes(_ address: String) -> Bool {
    func isIPv4(_ host: Substring) -> Bool {
      host.split(separator: ".").compactMap { UInt8($0) }.count == 4
    }
    let host = address.prefix { $0 != ":" }
    return !configuredHosts.isEmpty && !configuredHosts.contains(host) && isIPv4(host)
      && configuredHosts.allSatisfy(isIPv4)
  }

  package func observe(_ event: Event, _ names: SymbolTable) {
    guard event.kind == .healthyListChanged else { return }
    defer { countMembers() }
    let members = MemberList.addresses(names.text(event.name))
    if !members.isEmpty || event.memberCount == 0 { lists[event.node] = members }
    let old = event.flags.contains(.same) ? [] : MemberList.addresses(names.text(event.other))
    history.recordHealthy(old + members, at: event.at)
    guard !event.flags.contains(.same) else { return }
    changes.append(
      MemberListChange(
        at: event.at, node: event.node, before: Int(event.oldMemberCount),
        after: Int(event.memberCount),
        old: old, new: members,
        citation: Citation(event)))
    let limit = event.at - RecentEvents.memoryMs
    if let first = changes.first, first.at < limit { changes.removeAll { $0.at < limit } }
  }

  /// The cluster members that `node` currently knows, sorted; empty if unknown.
  package func list(of node: NodeID) -> [String] { lists[node] }

  /// The members that `node` was last configured with, healthy or not; empty if unknown.
  package func configuredList(of node: NodeID) -> [String] { configured[node] }

  /// The largest size of any node's member list, now or in a retained change.
  package private(set) var maxMemberCount = 0

  private func countMembers() {
    maxMemberCount = changes.reduce(lists.reduce(0) { max($0, $1.count) }) {
      max($0, $1.before, $1.after)
    }
  }

  /// The longest list of members that any node has, including unhealthy ones; empty if unknown.
  ///
  /// After a change it is the present members, because a node that has left keeps its old list.
  package var largestList: [String] {
    if history.hasChanged { return history.period(at: .distantFuture).members.sorted() }
    let former = configured.allSatisfy(\.isEmpty) ? changes.map(\.old) : []
    return (Array(configured) + lists + former).max { $0.count < $1.count } ?? []
  }

  /// The member list changes of all nodes in `from...to`.
  package func changed(from: Instant, to: Instant) -> [MemberListChange] {
    changes.filter { $0.at >= from && $0.at <= to }
  }

  /// Whether any node's member list changed in `from...to`.
  package func hasChanged(from: Instant, to: Instant) -> Bool {
    changes.indices.contains { changes[$0].at >= from && changes[$0].at <= to }
  }

  /// Address of the member that `node` considers responsible for `tag`, a service name or `ip:port`; nil if unknown.
  package func owner(of tag: String, seenBy node: NodeID) -> String? {
    Membership.owner(of: tag, among: lists[node])
  }

  /// Address of the member that owns `tag`; nil if the sorted list is empty or the tag is a masked address.
  package static func owner(of tag: String, among list: [String]) -> String? {
    let isPlain = tag.utf8.allSatisfy {
      $0.isDigit || $0 == UInt8(ascii: ".") || $0 == UInt8(ascii: ":")
    }
    guard !list.isEmpty, isPlain || masked.match(Array(tag.utf8)[...]) == nil else { return nil }
    return list[Ownership.index(tag, members: list.count)]
  }

  /// Matches masked addresses such as `10.x.x.1:8080`, `10.0.*.*:8080` or `ip-1:8080`, whose hash differs from the one
  /// Nacos used.
  private static let masked = LineExpression(
    known: #"(?i)(?:(?=.*[x*#])[\dx*#.]+|<?(?:ip|host)[-_]?[\da-z]{0,8}>?):\d+$"#)
}

/// Computes which cluster member is responsible for an instance or service, as Nacos does.
///
/// Source: `DistroMapper.responsible`: the healthy members sorted by their address text; the owner is the one at
/// `abs(hash(tag)) % size`. The tag is `ip:port` from 2.0 on (`DistroIpPortTagGenerator`), `group@@service` on 1.x.
package enum Ownership {
  /// Java's `String.hashCode`, which goes by UTF-16 units, folded as `Math.abs(hash % Integer.MAX_VALUE)`.
  /// - Complexity: O(`tag.utf8.count`)
  package static func hash(_ tag: String) -> Int {
    var h: Int32 = 0
    for unit in tag.utf16 { h = h &* 31 &+ Int32(unit) }
    return abs(Int(h % Int32.max))
  }

  /// The index of the owner of `tag` among `members` sorted members.
  package static func index(_ tag: String, members: Int) -> Int {
    members > 0 ? hash(tag) % members : 0
  }
}

extension Event {
  /// For a change of the healthy members: whether the list got shorter.
  package var dropsMember: Bool { !flags.contains(.same) && memberCount < oldMemberCount }
}
