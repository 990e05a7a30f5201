import Detectors
import Events

// When an answer that looks safe is not: a member with incomplete lists, and an instance that is held twice.
extension Registry {
  /// How long a member that may have incomplete lists must lack an instance to prove that it has gone, in ms.
  ///
  /// A node answers before it has its copy of the registry, and its first attempt to load one may fail.
  private static let reloadMs = 2 * NacosTiming.distroLoadRetry
  /// Raft events change the entries of all members within this time, and a process opens its connections within it.
  private static let togetherMs = OwnDuration.seconds(10)

  mutating func markNearlyEmptyMembers(at time: Int64) {
    let most = answering.map(\.lists.count).max() ?? 0
    for index in members.indices where members[index].isAnswering {
      let lacksMost = 2 * members[index].lists.count < most
      if lacksMost, !members[index].lacksMost { members[index].doubtfulSince = time }
      members[index].lacksMost = lacksMost
    }
  }

  /// The time from which the absence of an instance on this member means that it has gone; nil if it always has.
  package func provesAbsence(from member: Member) -> Int64? {
    member.doubtfulSince.map { $0 + Self.reloadMs }
  }

  /// Whether the publisher lists show a second copy of an instance; nil if none does and a member gave no list.
  package func secondCopy(of address: Address, in service: Service) -> (
    exists: Bool, expiry: Int64
  )? {
    let holders = answering.compactMap { $0.lists[service]?[address] }
      .filter { $0.state != .gone }.map(\.holders)
    let now = span.end
    for ids in holders.compactMap(\.self) where ids.count > 1 {
      // The id of a connection begins with the time at which it was opened.
      let times = ids.compactMap { Int64($0.prefix { $0 != "_" }) }.filter { 0...1 << 43 ~= $0 }
        .sorted()
      if times.count == ids.count, times[times.count - 1] - times[0] < Self.togetherMs { continue }
      let expiry = (times.last ?? now) + Tolerance.deadConnection
      // A node that starts meanwhile loads the copy and counts again; one that outlasts that has no known end.
      let known = [expiry, expiry + Tolerance.deadConnection].first { $0 > now }
      return (true, known ?? .max)
    }
    guard !holders.isEmpty, !holders.contains(nil) else { return nil }
    return (false, now)
  }

  /// The time until which the providers of a member that has just restarted may be held twice.
  package var restartExpiry: Int64? {
    possibleStarts.map(\.at).max().map { $0 + Tolerance.deadConnection }
  }

  /// The address of the member that has just restarted; nil unless the answers single one out.
  package var restartedMember: String? {
    let recent = possibleStarts.filter { $0.at + Tolerance.deadConnection > span.end }
    let addresses = Set(recent.map(\.address))
    return addresses.count == 1 ? addresses.first : nil
  }

  /// The times at which members may have started.
  ///
  /// An election changes the entries of all members. A start changes one, or leaves clients without a responsible node.
  private var possibleStarts: [(address: String, at: Int64)] {
    let all = answering.filter { !$0.isV1 }
    guard all.count > 1 else { return [] }
    let firstChange = all.compactMap(\.facts.changedAt).reduce(.max, min)
    let counts = all.compactMap(\.facts.connectionCount)
    let hasOrphans =
      counts.count == members.count
      && counts.reduce(0, +) < all.compactMap(\.facts.clientCount).min() ?? 0
    var starts: [(address: String, at: Int64)] = []
    for member in all {
      if let at = member.facts.changedAt, hasOrphans || at - firstChange > Self.togetherMs {
        starts.append((member.address, at))
      }
      if let at = member.answersSince, member.mayHaveJustStarted {
        starts.append((member.address, at))
      }
    }
    return starts
  }
}
