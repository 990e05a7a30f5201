import Cluster
import Events
import Primitives

/// Detects `push-failed` and `push-slow`: subscribers were notified of a change late or not at all.
///
/// 2.x logs `[PUSH-FAIL]` and retries after 1 s while the connection is open (`PushExecuteTask`,
/// `PushConfig.pushTaskRetryDelay`). The pushes that are under way when a subscriber exits fail too, one for each of its
/// services, so they begin no episode. Its failures end when its connection closes.
struct PushRules: Detector {
  /// Minimum number of consecutive failed pushes to one subscriber to report.
  ///
  /// A subscriber that pauses for a moment causes one or two.
  var minCount: Int64 = 3
  /// Failures of one target further apart than this are two episodes, in ms.
  var maxGapMs = Tolerance.retryGap
  /// Longest gap between UDP failures of one episode, in ms.
  ///
  /// Only the next change triggers another push, and an answer ends the episode.
  var maxUDPGapMs = OwnDuration.hours(6)
  /// Minimum duration of UDP failures to rule out a dead subscriber, which 1.x drops when it misses a poll, in ms.
  var minUDPDurationMs = 6 * NacosTiming.clientPoll
  /// Delay from which a push counts as slow, in ms.
  ///
  /// A healthy cluster under load comes close to one timeout (4.6 s, measured).
  var slow = 2 * NacosTiming.pushTimeout
  /// Minimum number of slow pushes for a warning rather than a notice.
  var many: Int64 = 3

  /// Time without a retry after which the subscriber is assumed gone, in ms.
  ///
  /// Nacos retries as long as it exists.
  private static let givenUp = OwnDuration.minutes(5)
  /// How long a closed connection is remembered, in ms.
  private static let disconnectMemoryMs = 6 * NacosTiming.pushTimeout

  struct PushTarget: Hashable {
    var node: NodeID
    var name: NameID
  }
  private struct FailedPushes: Sendable {
    /// The services whose pushes failed.
    ///
    /// A failure usually affects all of a subscriber's services.
    var services: Set<ServiceID>
    var text: String
    /// The last time at which the subscriber asked any node for a list since its pushes began to fail.
    var polledAt = Instant.distantPast
  }
  private struct SlowPushes: Sendable {
    var longest: Int64
    var service: ServiceID
    /// Time of the earliest change that was pushed late.
    var began: Instant
  }
  private var failures = EpisodeTracker<PushTarget, FailedPushes>("push-failures")
  /// The last failure of each subscriber with enough failures to report, until it disconnects or a much later push
  /// succeeds.
  private var unreached = BoundedTable<PushTarget, Instant>("unreached-subscribers")
  /// The time at which each subscriber last left `unreached`, which ends all its earlier failures.
  private var ends = BoundedTable<PushTarget, Instant>("recovered-subscribers")
  /// The time at which a gRPC connection of each host recently closed.
  private var disconnects = BoundedTable<PushTarget, Instant>("closed-connections")
  private var overUDP = UDPPushTracker()
  private var delays = EpisodeTracker<NodeID, SlowPushes>("slow-pushes")

  mutating func observe(_ event: Event, _ cluster: ClusterState) {
    switch event.kind {
    case .pushFailed: failed(event, cluster)
    case .clientDisconnect: disconnected(event, cluster)
    case .listPolled:
      guard !failures.open.isEmpty else { return }
      for node in cluster.servers {
        failures.open[PushTarget(node: node, name: event.name)]?.note.polledAt = event.at
      }
    case .pushAnswered: overUDP.answered(event, cluster)
    case .push:
      if event.pushDelay >= slow, !event.flags.contains(.forSubscriber) { late(event) }
      if !failures.open.isEmpty || !unreached.isEmpty { succeeded(event) }
      overUDP.succeeded(event, cluster)
    default: break
    }
  }

  /// The target of a push matters only while some subscriber has failures.
  mutating func restrict(_ repeats: inout PushRepeats, after push: Event) -> Bool {
    repeats.delayLimitMs = min(repeats.delayLimitMs, slow)
    return failures.open.isEmpty && unreached.isEmpty && !overUDP.hasFailures
  }

  private mutating func failed(_ event: Event, _ cluster: ClusterState) {
    guard !event.name.isNone, cluster.runsNormally(event.node, at: event.at) else { return }
    guard !event.service.isNone else {
      return overUDP.failed(event, maxGapMs: maxUDPGapMs, lasting: minUDPDurationMs, cluster)
    }
    let target = PushTarget(node: event.node, name: event.name)
    let hasLeft = disconnects[target].map { $0 >= event.at - event.pushDuration } == true
    if failures.append(Citation(event), to: target, maxGapMs: maxGapMs, minCount: minCount) {
      failures.open[target]?.note.services.insert(event.service)
      guard failures.open[target]?.episode.count ?? 0 >= minCount else { return }
      if hasLeft { ends[target] = event.at } else { unreached[target] = event.at }
      return
    }
    guard !hasLeft else { return }
    failures.begin(
      target, Citation(event),
      FailedPushes(services: [event.service], text: cluster.names.text(event.name)))
  }

  /// Ends the failures of the host; they resume with the next one if the connection was that of another subscriber.
  private mutating func disconnected(_ event: Event, _ cluster: ClusterState) {
    guard !event.client.isNone, cluster.names.isConnection(event.client) else { return }
    let target = PushTarget(node: event.node, name: cluster.names.ip(event.client))
    disconnects[target] = event.at
    if unreached.removeValue(forKey: target) != nil { ends[target] = event.at }
  }

  /// Records a successful push, which ends the subscriber's failures at once if it is for an affected service.
  private mutating func succeeded(_ event: Event) {
    let target = PushTarget(node: event.node, name: event.name)
    if let last = unreached[target], event.at - last > maxGapMs {
      unreached[target] = nil
      ends[target] = event.at
    }
    guard !event.flags.contains(.late), let failing = failures.open[target],
      failing.note.services.contains(event.service), event.at > failing.episode.last
    else { return }
    failures.heal(target, by: Citation(event), minCount: minCount)
  }

  private mutating func late(_ event: Event) {
    let began = event.at - event.pushDelay
    let first = SlowPushes(longest: event.pushDelay, service: event.service, began: began)
    delays.extend(event.node, Citation(event), maxGapMs: maxGapMs, or: first)
    guard var slow = delays.open[event.node]?.note else { return }
    slow.longest = max(slow.longest, event.pushDelay)
    slow.began = min(slow.began, began)
    if slow.service != event.service { slow.service = .none }
    delays.open[event.node]?.note = slow
  }

  var isIdle: Bool { failures.open.isEmpty && disconnects.isEmpty }

  mutating func advance(to second: Instant, _ cluster: ClusterState) {
    failures.closeSilent(at: second, maxGapMs: maxGapMs, minCount: minCount)
    guard second.milliseconds % Self.disconnectMemoryMs == 0 else { return }
    disconnects.forget { second - $0 > Self.disconnectMemoryMs }
  }

  mutating func forEachTable(_ body: (inout TableCapacity) -> Void) {
    body(&failures.capacity)
    body(&unreached.capacity)
    body(&ends.capacity)
    body(&disconnects.capacity)
    body(&delays.capacity)
    overUDP.forEachTable(body)
  }

  mutating func forget(_ retention: Retention) {
    failures.forget(retention)
    delays.forget(retention)
    overUDP.forget(retention)
    unreached.forget { $0 < retention.limit }
    ends.forget { $0 < retention.limit }
  }

  func findings(at now: Instant) -> [Finding] {
    let udp = overUDP.findings(at: now, minCount: minCount)
    // 2.x logs a push over UDP that fails in both ways.
    let udpByHost = Dictionary(grouping: udp, by: \.key)
    let others = failures.all(minCount: minCount).filter { target, episode, failing in
      !udpByHost[failing.text, default: []].contains {
        $0.affected == [target.node] && $0.began <= episode.last && episode.began <= $0.ended
      }
    }
    return (udp + others.map { failure($0, $1, $2, at: now) } + delays.all().map(delay))
      .sorted {
        ($0.began, $0.rule.rawValue, $0.affected[0], $0.key)
          < ($1.began, $1.rule.rawValue, $1.affected[0], $1.key)
      }
  }

  private func failure(
    _ target: PushTarget, _ episode: LogEpisode, _ failing: FailedPushes, at now: Instant
  )
    -> Finding
  {
    // A 1.x client asks for its lists all the same, so they are only late.
    let polls = failing.polledAt >= episode.last - RecentPollers.intervalMs - NacosTiming.clientPoll
    var finding = Finding(
      .pushFailed, .warning, polls ? .likely : .proved, episode, at: episode.last,
      affected: [target.node],
      measured: [.services: Int64(failing.services.count)], key: failing.text,
      detail: failing.text,
      variant: failing.text.hasPrefix("127.") ? .loopback : polls ? .udp : .main)
    if finding.variant == .main, episode.healer != nil { finding.variant = .arrived }
    if failing.services.count == 1, let only = failing.services.first {
      finding.subject.service = only
    }
    // The subscriber has gone or gets other lists, and the failed push is no longer retried.
    if ends[target].happened(since: episode.last) { finding.healed = true }
    // Without a successful push the outcome is unknown: the connection is gone or nothing more was pushed.
    if finding.healed == false, now - episode.last > PushRules.givenUp { finding.healed = nil }
    return finding
  }

  private func delay(_ node: NodeID, _ episode: LogEpisode, _ slow: SlowPushes) -> Finding {
    var finding = Finding(
      .pushSlow, episode.count < many ? .notice : .warning, .proved, episode, at: episode.last,
      subject: Finding.Subject(service: slow.service), affected: [node],
      measured: [.longestMs: slow.longest])
    finding.began = slow.began
    finding.healed = true
    return finding
  }
}

extension RuleDescriptor {
  static let pushFailed = RuleDescriptor(
    .pushFailed, about: .view, severities: [.warning], detector: PushRules.self,
    events: [.pushFailed, .pushAnswered, .push, .clientDisconnect, .listPolled],
    consequence: .ofNodes,
    needs: [.clients],
    limits: [
      RuleLimit("least", \PushRules.minCount), RuleLimit("apart", \PushRules.maxGapMs),
      RuleLimit("apart-udp", \PushRules.maxUDPGapMs),
      RuleLimit("least-udp", \PushRules.minUDPDurationMs),
    ])

  static let pushSlow = RuleDescriptor(
    .pushSlow, about: .view, severities: [.notice, .warning], detector: PushRules.self,
    events: [.push], consequence: .ofNodes, needs: [.clients],
    limits: [RuleLimit("slow", \PushRules.slow), RuleLimit("many", \PushRules.many)])
}
