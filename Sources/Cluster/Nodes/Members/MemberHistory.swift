import Events
import Primitives

/// The configured members of the cluster over time, healthy or not.
///
/// Each node has its own list. They differ while a change spreads, a node that has left keeps its old list, and one may
/// be misconfigured. So the members are those that most of the lists have.
struct MemberHistory: Sendable {
  struct Period: Sendable {
    var from: Instant
    /// The members as `host:port`.
    var members: Set<String>
    /// The nodes that are members in another period, but not in this one.
    var absentNodes: [NodeID] = []
  }

  private struct NodeList: Sendable {
    var members: Set<String> = []
    /// The members that an earlier list of the node had.
    var dropped: Set<String> = []
    /// Whether a line gave the list; otherwise it is from `cluster.conf`, or unknown.
    var isLogged = false
    /// A stopped node no longer learns of changes, so only what it has dropped still counts.
    var isStopped = false
  }

  private var lists: NodeTable<NodeList>
  /// The periods in time order; the first has no beginning, and no members while they are unknown.
  private(set) var periods = [Period(from: .distantPast, members: [])]
  /// The node of each member when `absentNodes` was last computed; nil after a change of the periods.
  private var resolved: [(member: String, node: NodeID?)]?

  init(nodeCount: Int) { lists = NodeTable(repeating: NodeList(), nodeCount: nodeCount) }

  var hasChanged: Bool { periods.count > 1 }

  func period(at moment: Instant) -> Period {
    periods.last { $0.from <= moment } ?? periods[0]
  }

  /// The end of the last period that satisfies a predicate; nil if there is none, or it still lasts.
  func endOfLastPeriod(where isWanted: (Period) -> Bool) -> Instant? {
    guard let last = periods.lastIndex(where: isWanted), last + 1 < periods.count else {
      return nil
    }
    return periods[last + 1].from
  }

  /// Sets the list that a node had when its logs began; call it before any event.
  mutating func seed(_ node: NodeID, members: [String]) {
    lists[node].members = MemberList.addressSet(members)
    periods[0].members = electMembers(current: Set(lists.flatMap(\.members)))
  }

  /// Records a list that a node logged.
  mutating func record(_ members: [String], of node: NodeID, at moment: Instant) {
    let members = MemberList.addressSet(members)
    guard !members.isEmpty else { return }
    let dropped = lists[node].dropped.union(lists[node].members).subtracting(members)
    lists[node] = NodeList(members: members, dropped: dropped, isLogged: true)
    if periods[0].members.isEmpty { periods[0].members = members }
    update(at: moment)
  }

  mutating func recordStop(of node: NodeID, at moment: Instant) {
    guard !lists[node].isStopped else { return }
    lists[node].isStopped = true
    update(at: moment)
  }

  /// Records the members that a node has called healthy.
  ///
  /// One that no list has had so far was a member from the beginning, and `cluster.conf` is missing or newer.
  mutating func recordHealthy(_ members: [String], at moment: Instant) {
    let healthy = MemberList.addressSet(members)
    guard !healthy.isSubset(of: periods[periods.count - 1].members) else { return }
    let known = Set(periods.flatMap(\.members) + lists.flatMap(\.members))
    let unknown = healthy.subtracting(known)
    // Without any common member the addresses only have another form, as in masked logs.
    guard !unknown.isEmpty, known.isEmpty || unknown.count < healthy.count else { return }
    for index in periods.indices { periods[index].members.formUnion(unknown) }
    resolved = nil
    for node in lists.indices where !lists[node].members.isEmpty {
      if lists[node].isLogged {
        lists[node].dropped.formUnion(unknown)
      } else {
        lists[node].members.formUnion(unknown)
      }
    }
    update(at: moment)
  }

  /// Finds the nodes that are absent in each period; call it again when more addresses are known.
  mutating func resolveNodes(_ addresses: NodeAddressMap) {
    guard hasChanged, resolved?.allSatisfy({ addresses.node(ofText: $0.member) == $0.node }) != true
    else { return }
    resolved = Set(periods.flatMap(\.members)).map { ($0, addresses.node(ofText: $0)) }
    let present = periods.map { Set($0.members.compactMap(addresses.node(ofText:))) }
    let all = Set(present.joined())
    for index in periods.indices {
      periods[index].absentNodes = all.subtracting(present[index]).sorted()
    }
  }

  private mutating func update(at moment: Instant) {
    let last = periods[periods.count - 1]
    let members = electMembers(current: last.members)
    guard members != last.members, !members.isEmpty else { return }
    periods.append(Period(from: max(moment, last.from), members: members))
    resolved = nil
  }

  /// The members that more lists have than lack; on a tie, a current one stays unless a node has dropped it.
  private func electMembers(current: Set<String>) -> Set<String> {
    let running = lists.filter { !$0.isStopped && !$0.members.isEmpty }
    return current.union(running.flatMap(\.members)).filter { member in
      let listing = running.count { $0.members.contains(member) }
      let lacking =
        running.count - listing + lists.count { $0.isStopped && $0.dropped.contains(member) }
      guard listing == lacking else { return listing > lacking }
      return current.contains(member) && !lists.contains { $0.dropped.contains(member) }
    }
  }
}

extension MemberList {
  /// The members as `host:port`, with the default port where they have none.
  package static func addressSet(_ members: [String]) -> Set<String> {
    Set(members.map(MemberPort.main.address))
  }
}
