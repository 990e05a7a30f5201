import Cluster
import Events
import Primitives

/// Collects the instances that a node removes because its machine slept.
///
/// The heartbeat check compares with the wall clock (`ClientBeatCheckTask`), so its first run after a sleep finds every
/// heartbeat too old. The connection check does the same. Clients that still run register again by themselves.
struct WakingExpiries: Sendable {
  /// How long after waking the check of every service has run, in ms; 1.x logs a removal in two rounds.
  private static let wakingMs = 2 * NacosTiming.beatCheck + Tolerance.sameMoment
  private static let maxEvidenceCount = 8

  private struct Waking: Sendable {
    var node: NodeID
    var sleep: Range<Instant>
    var removals: [Citation] = []
    var subjects: Set<Finding.Subject> = []
    var services: Set<String> = []
    /// True if a heartbeat shows that one of the instances was running.
    var hitsRunning = false
  }

  private var wakings: [Waking] = []

  /// Records an expiry and returns true if a sleep explains it.
  mutating func record(_ expiry: Event, isAlive: Bool, _ cluster: ClusterState) -> Bool {
    guard let sleep = Self.sleep(before: expiry, cluster) else { return false }
    let subject = Finding.Subject(
      service: expiry.service, instance: expiry.instance, persistent: false)
    record(expiry, of: subject, after: sleep, isAlive: isAlive, cluster)
    return true
  }

  /// Records the instances that a gRPC connection takes with it, if a sleep explains its end.
  mutating func recordDisconnect(_ end: Event, _ cluster: ClusterState) {
    guard cluster.sleep(before: end.at) != nil, cluster.names.isConnection(end.client),
      let sleep = Self.sleep(before: end, cluster)
    else { return }
    let departures = cluster.recent.departures
    for number in (departures.first..<departures.end).reversed() {
      guard departures[number].citation == Citation(end) else { break }
      let subject = Finding.Subject(service: departures[number].service, client: end.client)
      record(end, of: subject, after: sleep, isAlive: false, cluster)
    }
  }

  private mutating func record(
    _ removal: Event, of subject: Finding.Subject, after sleep: Range<Instant>, isAlive: Bool,
    _ cluster: ClusterState
  ) {
    let index = wakings.lastIndex { $0.node == removal.node && $0.sleep == sleep } ?? wakings.count
    if index == wakings.count { wakings.append(Waking(node: removal.node, sleep: sleep)) }
    let line = Citation(removal)
    if wakings[index].removals.count < Self.maxEvidenceCount, wakings[index].removals.last != line {
      wakings[index].removals.append(line)
    }
    wakings[index].subjects.insert(subject)
    wakings[index].services.insert(cluster.names.serviceName(subject.service))
    if isAlive { wakings[index].hitsRunning = true }
  }

  /// The time just before a removal in which no server ran, although none was restarted.
  private static func sleep(before removal: Event, _ cluster: ClusterState) -> Range<Instant>? {
    let state = cluster.nodes[removal.node]
    let common = cluster.sleep(before: removal.at)
    guard let sleep = common ?? overdueCheck(before: removal, state),
      state.runsContinuously(from: sleep.lowerBound, to: removal.at)
    else { return nil }
    guard cluster.showsCluster else { return sleep }
    // In a cluster, a shorter standstill of all nodes is a fault of their host, and one of some nodes is a pause.
    let isOfAll =
      cluster.nodeCount > 1 && cluster.coverage.unreadMemberCount(at: removal.at) == 0
      && common != nil
    return isOfAll && sleep.upperBound - sleep.lowerBound > NodeProblemFinder.plannedMs
      ? sleep : nil
  }

  /// A silence of the node in which the check would have removed the instance; it shows a sleep without any timer lines.
  private static func overdueCheck(before removal: Event, _ state: NodeState) -> Range<Instant>? {
    guard let (from, line) = state.silences.last, removal.at - line.at <= wakingMs else {
      return nil
    }
    let dueMs = (removal.deleteTimeoutMs ?? NacosTiming.beatExpiry) + NacosTiming.beatCheck
    return line.at - from > dueMs ? from..<line.at : nil
  }

  mutating func forget(_ retention: Retention) {
    wakings.removeAll {
      retention.drops(from: $0.removals[0], to: $0.removals[$0.removals.count - 1])
    }
  }

  var findings: [Finding] {
    wakings.map { waking in
      let (first, subjects) = (waking.removals[0], waking.subjects)
      return Finding(
        rule: .instanceExpired, severity: waking.hitsRunning ? .warning : .notice, verdict: .likely,
        began: first.at, ended: waking.removals[waking.removals.count - 1].at,
        subject: (subjects.count == 1 ? subjects.first : nil) ?? Finding.Subject(),
        affected: [first.node],
        measured: [
          .count: Int64(subjects.count),
          .silentMs: waking.sleep.upperBound - waking.sleep.lowerBound,
        ],
        evidence: waking.removals, opener: first,
        detail: Finding.detail(naming: Array(waking.services)), variant: .slept)
    }
  }
}
