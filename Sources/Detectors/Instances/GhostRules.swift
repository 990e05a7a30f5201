import Cluster
import Events
import Primitives

/// Detects `ghost-instance`: an ephemeral instance has stopped sending heartbeats, but no node removes it.
///
/// Either it has no check task, or the check runs every 5 s and the removal fails. Instances of gRPC clients never
/// qualify: they send no heartbeats and leave with their connection. Missing lines count only if the access log and
/// naming-server.log of every member cover the period, since a heartbeat may go to any member.
struct GhostRules: Detector {
  static let logs: [LogKind] = [.access, .namingServer]
  /// The time between two searches for instances that are due for a check, in ms.
  private static let pollMs = OwnDuration.seconds(5)
  /// How long before the last heartbeat the owner must have been the same, in ms.
  private static let stableMs = 2 * NacosTiming.beatExpiry
  /// How far the access logs may end before the silence does, in ms.
  private static let accessMarginMs = Tolerance.accessLogDelay + NacosTiming.beatInterval
  /// The time after the last heartbeat by which a removal must have been logged, in ms.
  private static let removalDueMs = NacosTiming.beatExpiry + Tolerance.oneExpiry

  /// Time without a heartbeat before an instance is reported, in ms; `preserved.*` can raise the usual expiry.
  var silent = 3 * NacosTiming.beatExpiry + NacosTiming.beatCheck
  /// Minimum number of repeated removals of one instance by one node to report.
  var removals: Int64 = 5
  /// Removal lines closer together than this count once, in ms.
  ///
  /// 1.x logs up to three per check.
  var oneRound = NacosTiming.beatCheck - Tolerance.sameMoment
  /// Longest gap between removals of one loop, in ms.
  var maxGapMs = 3 * NacosTiming.beatCheck

  /// Interval between checks of a watched instance, in ms.
  ///
  /// It is below `ClusterState.beatMemory`, so no heartbeat is missed.
  private static let checkIntervalMs = OwnDuration.seconds(50)
  /// Silence after which an instance that cannot be evaluated is no longer watched, in ms.
  private static let patience = OwnDuration.minutes(10)

  private struct WatchedInstance: Sendable {
    var instance: InstanceID
    var service: ServiceID
    var due: Instant
    /// The line that shows the instance's registration.
    var registration: Citation
    /// The last heartbeat seen.
    var beat: Citation?
    /// The time at which a node last marked the instance unhealthy or removed it.
    var noticed: Instant?
    var ghost: GhostInstance?
  }
  private struct GhostInstance: Sendable {
    /// The nodes that hold the instance, and a list that one of them pushed.
    var nodes: [NodeID]
    var list: Citation?
    var text: String
  }
  /// Repeated removals of one instance by one node in consecutive checks.
  private struct RemovalLoop: Sendable {
    var service: ServiceID
    var text: String
    /// Why the removal fails; `loop` if no line says so.
    var variant = RuleVariant.loop
  }
  private var watches: [WatchedInstance] = []
  private var watchIndex = BoundedTable<InstanceID, Int>("watched-instances")
  private var nextPoll = Instant.distantPast
  /// True if an operator disabled health checks, so that nothing expires (`switch-changed`).
  private var checksAreOff = false
  private var done: [Finding] = []
  private var loops = EpisodeTracker<InstanceOnNode, RemovalLoop>("removal-loops")
  /// Number of tracked removal loops at which ended ones with too few removals are dropped.
  ///
  /// It is then set to twice the remaining count, so that pruning stays rare.
  private var pruneThreshold = 4_096

  mutating func observe(_ event: Event, _ cluster: ClusterState) {
    switch event.kind {
    case .clientChange:
      guard !event.client.isNone, !cluster.names.isConnection(event.client),
        !cluster.names.isPersistent(event.client),
        let instance = cluster.names.knownInstance(
          event.service, cluster.names.address(event.client))
      else { return }
      watch(instance, event)
    case .datumAdded:
      watch(event.instance, event)
      // Without peers, only its client can have brought it back.
      guard !loops.open.isEmpty, cluster.nodes[event.node].standalone != nil else { return }
      loops.open[InstanceOnNode(instance: event.instance, node: event.node)]?.note.variant =
        .beating
    case .datumRemoved, .unhealthy, .datumUnhealthy, .deregister:
      // A failed request removed nothing.
      guard event.kind != .deregister || event.status == 200 else { return }
      notice(event)
    case .autoDelete:
      notice(event)
      removed(event, cluster)
    case .autoDeleteFailed:
      guard event.isOwnClientDead || event.isOwnRequestRefused else { return }
      loops.open[InstanceOnNode(instance: event.instance, node: event.node)]?.note.variant =
        event.isOwnClientDead ? .deadClient : .refused
    case .switchChanged:
      guard event.status == 200, cluster.names.text(event.other) == RuleVariant.check.rawValue
      else { return }
      checksAreOff = cluster.names.text(event.peer) != "true"
    default: break
    }
  }

  /// Records that a node marked the instance unhealthy or removed it.
  private mutating func notice(_ event: Event) {
    guard let at = watchIndex[event.instance] else { return }
    watches[at].noticed = max(watches[at].noticed ?? event.at, event.at)
  }

  private mutating func watch(_ instance: InstanceID, _ event: Event) {
    guard !instance.isNone, watchIndex.insert(watches.count, forKey: instance) else { return }
    watches.append(
      WatchedInstance(
        instance: instance, service: event.service, due: event.at + GhostRules.checkIntervalMs,
        registration: Citation(event)))
  }

  /// Counts an expiry of an instance towards a removal loop.
  private mutating func removed(_ event: Event, _ cluster: ClusterState) {
    guard !event.instance.isNone else { return }
    let key = InstanceOnNode(instance: event.instance, node: event.node)
    if let last = loops.open[key]?.episode.last, event.at - last < oneRound { return }
    if loops.append(Citation(event), to: key, maxGapMs: maxGapMs, minCount: removals) { return }
    if loops.open.count >= pruneThreshold {
      loops.open.forget { [maxGapMs, removals] in
        event.at - $0.episode.last > maxGapMs && $0.episode.count < removals
      }
      pruneThreshold = max(4_096, 2 * loops.open.count)
    }
    let text = cluster.names.text(cluster.names.address(event.instance))
    loops.begin(key, Citation(event), RemovalLoop(service: event.service, text: text))
  }

  var isIdle: Bool { watches.isEmpty }

  mutating func advance(to second: Instant, _ cluster: ClusterState) {
    guard !watches.isEmpty, second >= nextPoll else { return }
    nextPoll = second + Self.pollMs
    var at = 0
    while at < watches.count {
      if watches[at].due > second || checkInstance(at, second, cluster) {
        at += 1
      } else {
        stopWatching(at)
      }
    }
  }

  /// Stops watching an instance, moving the last entry into its slot.
  private mutating func stopWatching(_ at: Int) {
    watchIndex[watches[at].instance] = nil
    watches.swapAt(at, watches.count - 1)
    watches.removeLast()
    if at < watches.count { watchIndex[watches[at].instance] = at }
  }

  /// Checks one watched instance; returns false if it no longer needs watching.
  private mutating func checkInstance(_ at: Int, _ second: Instant, _ cluster: ClusterState) -> Bool
  {
    watches[at].due = second + GhostRules.checkIntervalMs
    let instance = watches[at].instance
    var last = watches[at].beat
    let since = second - ClusterState.beatMemory
    cluster.heartbeats.eachBeat(of: instance, from: since, to: second, onlyLast: true) {
      node, beat, moment in
      last.keepLater(beat, of: node, at: moment)
    }
    let isNew = last != watches[at].beat
    watches[at].beat = last
    // Look up the holders last, because that replays the whole service.
    guard watches[at].ghost == nil else {
      guard isNew || holders(instance, cluster).isEmpty else { return true }
      done.append(finding(watches[at], until: second, healed: true))
      return false
    }
    guard let last else { return second - watches[at].registration.at < silent }
    guard !isNew, second - last.at >= silent else { return true }
    // If a server noticed the silence, a check task exists; its outcome is handled separately.
    let isNoticed = watches[at].noticed.map { $0 >= last.at - Tolerance.sameMoment } ?? false
    guard !isNoticed, isCovered(from: last.at, to: second, cluster) else {
      return second - last.at < GhostRules.patience
    }
    let nodes = holders(instance, cluster)
    guard !nodes.isEmpty else { return false }
    let service = cluster.names.service(instance)
    let list = nodes.lazy.compactMap { cluster.services.lastList(of: service, on: $0) }.first
    watches[at].ghost = GhostInstance(
      nodes: nodes, list: list, text: cluster.names.text(cluster.names.address(instance)))
    return true
  }

  /// The nodes that still hold the instance, according to their logs.
  private func holders(_ instance: InstanceID, _ cluster: ClusterState) -> [NodeID] {
    ServiceHistory(linesOf: cluster.names.service(instance), cluster).httpHolders(of: instance)
  }

  /// True if the logs of all members cover the period, with no stop, start or membership change.
  ///
  /// Any heartbeat or removal would then have been seen.
  private func isCovered(from: Instant, to: Instant, _ cluster: ClusterState) -> Bool {
    guard !checksAreOff, cluster.nodeCount > 0, cluster.coverage.unreadMemberCount(at: from) == 0,
      !cluster.membership.hasChanged(from: from - Self.stableMs, to: to)
    else { return false }
    return cluster.servers.allSatisfy { node in
      if let left = cluster.membership.departure(of: node), left < from { return true }
      let coverage = cluster.coverage
      return coverage.shows(.access, on: node, from: from, to: to - Self.accessMarginMs).isComplete
        && coverage.shows(.namingServer, on: node, from: from, to: from + Self.removalDueMs)
          .isComplete
        && cluster.nodes[node].runsContinuously(from: from - Self.stableMs, to: to)
    }
  }

  private func finding(_ watch: WatchedInstance, until: Instant, healed: Bool) -> Finding {
    let began = watch.beat?.at ?? watch.registration.at
    return Finding(
      rule: .ghostInstance, severity: .warning, verdict: .likely, began: began, ended: until,
      healed: healed,
      subject: Finding.Subject(service: watch.service, instance: watch.instance, persistent: false),
      from: watch.beat?.node ?? .none, affected: watch.ghost?.nodes ?? [],
      measured: [.silentMs: until - began],
      evidence: [watch.registration] + [watch.beat, watch.ghost?.list].compactMap { $0 },
      opener: watch.beat ?? watch.registration, key: watch.ghost?.text ?? "")
  }

  private func finding(
    _ key: InstanceOnNode, _ episode: LogEpisode, _ loop: RemovalLoop, now: Instant
  )
    -> Finding
  {
    // The loop is over after two check rounds without a removal.
    let healed = now - episode.last > maxGapMs
    var finding = Finding(
      .ghostInstance, .warning, .proved, episode, at: healed ? episode.last : now,
      subject: Finding.Subject(service: loop.service, instance: key.instance, persistent: false),
      affected: [key.node], key: loop.text, variant: loop.variant)
    finding.healed = healed
    return finding
  }

  mutating func forEachTable(_ body: (inout TableCapacity) -> Void) {
    body(&watchIndex.capacity)
    body(&loops.capacity)
  }

  mutating func forget(_ retention: Retention) {
    done.removeAll(where: retention.drops)
    loops.forget(retention)
  }

  func findings(at now: Instant) -> [Finding] {
    let open = watches.filter { $0.ghost != nil }
      .map { finding($0, until: max(now, $0.beat?.at ?? now), healed: false) }
    let looping = loops.all(minCount: removals).map { finding($0, $1, $2, now: now) }
    return (done + open + looping).inOrder()
  }
}

extension RuleDescriptor {
  static let ghostInstance = RuleDescriptor(
    .ghostInstance, about: .instance, severities: [.warning], detector: GhostRules.self,
    events: [
      .clientChange, .datumAdded, .datumRemoved, .beat, .unhealthy, .datumUnhealthy, .deregister,
      .autoDelete, .autoDeleteFailed, .switchChanged,
    ],
    limits: [RuleLimit("silent", \GhostRules.silent), RuleLimit("removals", \GhostRules.removals)])
}
