import Cluster
import Events
import Primitives

/// Detects `instance-expired`, `expired-while-beating` and `mass-expiry`: instances removed for missing heartbeats
/// (docs/contributing/nacos.md, Heartbeats).
struct ExpiryRules: Detector {
  /// How long after a change of the members a new owner may remove an instance that is alive, in ms.
  private static let takeoverMs = 3 * NacosTiming.beatExpiry

  /// Maximum age of a heartbeat on any node for a client to count as alive, in ms.
  var alive = NacosTiming.beatTimeout

  /// Minimum number of live instances that one node must remove in a row to report a mass expiry.
  var minMassExpiryCount: Int64 = 5
  /// Longest gap between removals of one mass expiry, in ms.
  ///
  /// The instances that a new owner takes over all expire within one timeout.
  var maxGapMs = NacosTiming.beatExpiry

  /// Removals of one host's instances within this time form one finding, in ms.
  var oneHost = NacosTiming.beatCheck + Tolerance.sameMoment

  private var done: [Finding] = []
  /// Index in `done` of the finding for each instance and node.
  private var findingIndices: [InstanceOnNode: Int] = [:]
  /// Recent expiries, held back because others from the same host may follow or the removal may fail.
  private var waiting: [PendingExpiry] = []
  private struct PendingExpiry: Sendable {
    var finding: Finding
    var host: NameID
    /// The host's IP address as text.
    var address: String
  }
  private var wakings = WakingExpiries()
  private var sweeps = EpisodeTracker<NodeID, MassExpiry>("mass-expiries")
  /// A series of live instances that one node removed in quick succession.
  private struct MassExpiry: Sendable {
    /// The preceding member list change, if any, and the first few removals.
    var evidence: [Citation]
    var hasMoved: Bool
    var instances: Set<InstanceID>
  }
  /// Lines about the same instance and node within this time are one removal, in ms.
  ///
  /// 1.x logs it up to three times per check.
  var oneRemoval = 2 * NacosTiming.beatCheck

  /// Longest gap between a heartbeat and its forwarded copy, in ms.
  ///
  /// Allows for whole-second timestamps and clock uncertainty.
  private static let oneBeat = NacosTiming.accessLogResolution + OwnDuration.milliseconds(500)

  /// Number of stored deregistrations at which those older than any retained heartbeat are dropped.
  ///
  /// It is then set to twice the remaining count, so that pruning stays rare.
  private var pruneThreshold = 1_024

  /// The time at which a removal was last reported, by instance and node.
  private var lastReported: [InstanceOnNode: Instant] = [:]
  /// The last deregistration request of each instance, successful or not.
  ///
  /// Earlier heartbeats do not count as signs of life.
  private var deregistrations: [InstanceID: Citation] = [:]

  mutating func observe(_ event: Event, _ cluster: ClusterState) {
    switch event.kind {
    case .clientDisconnect: wakings.recordDisconnect(event, cluster)
    case _ where event.instance.isNone: break
    case .deregister: recordDeregistration(event)
    case .autoDelete: removed(event, cluster)
    case .autoDeleteFailed: withdrawExpiry(event)
    default: break
    }
  }

  /// Withdraws the expiry that was just recorded, because the removal failed.
  private mutating func withdrawExpiry(_ event: Event) {
    func isOfIt(_ finding: Finding) -> Bool {
      finding.subject.instance == event.instance && finding.affected == [event.node]
        && event.at - finding.ended <= Tolerance.sameRequest
    }
    waiting.removeAll { isOfIt($0.finding) }
    if let last = done.last, last.rule == .expiredWhileBeating, isOfIt(last) { done.removeLast() }
  }

  /// Records a deregistration request.
  ///
  /// A client then stops its heartbeats even if the request is refused, so later ones mean that it is alive.
  private mutating func recordDeregistration(_ event: Event) {
    // 1.x removes an expired instance by a DELETE to itself (`ClientBeatCheckTask`).
    if event.flags.contains(.loopback), event.flags.contains(.forwarded) { return }
    deregistrations[event.instance] = Citation(event)
    guard deregistrations.count > pruneThreshold else { return }
    deregistrations = deregistrations.filter {
      event.at - $0.value.at < ClusterState.beatMemory + oneRemoval
    }
    pruneThreshold = max(1_024, 2 * deregistrations.count)
  }

  private mutating func removed(_ event: Event, _ cluster: ClusterState) {
    var last: Citation?
    var sent: Citation?
    var failing = 0
    // A request's timestamp is the second in which it ended.
    let goodbye = deregistrations[event.instance]
    let left = goodbye.map { $0.at + NacosTiming.accessLogResolution } ?? .distantPast
    var isAlive = false
    // An instance can set a timeout that is shorter than the usual one for its health.
    let aliveMs = event.deleteTimeoutMs.flatMap { $0 < NacosTiming.beatTimeout ? $0 : nil } ?? alive
    cluster.heartbeats.eachBeat(
      of: event.instance, from: event.at - ClusterState.beatMemory, to: event.at
    ) {
      node, beat, at in
      last.keepLater(beat, of: node, at: at)
      if !beat.flags.contains(.forwarded) { sent.keepLater(beat, of: node, at: at) }
      if beat.status >= 500, at > event.at - NacosTiming.beatExpiry { failing += 1 }
      if event.at - at < aliveMs, at - Int64(beat.durationMs) >= left { isAlive = true }
    }
    // Prefer the original heartbeat to its forwarded copy on another node.
    if let held = last, let own = sent, held.at - own.at <= ExpiryRules.oneBeat { last = own }
    let key = InstanceOnNode(instance: event.instance, node: event.node)
    if let last = lastReported[key], event.at - last < oneRemoval { return }
    lastReported[key] = event.at
    let silence = last == nil ? cluster.clocks.silence(event) : nil
    if wakings.record(event, isAlive: isAlive, cluster) { return }
    // Logs that are not written regularly do not show a sleep, but they do not exclude one either.
    if let silence, silence >= IdlePeriods.minDurationMs,
      cluster.nodes[event.node].standalone != nil,
      cluster.idlePeriods.awake(from: event.at - silence, to: event.at) < alive
    {
      return
    }
    var finding = Finding(
      rule: isAlive ? .expiredWhileBeating : .instanceExpired,
      severity: isAlive ? .critical : .notice, verdict: isAlive ? .likely : .proved,
      began: min(last?.at ?? event.at - (silence ?? NacosTiming.beatExpiry), event.at),
      ended: event.at,
      // Only ephemeral instances expire.
      subject: Finding.Subject(service: event.service, instance: event.instance, persistent: false),
      from: last?.node ?? .none, affected: [event.node], evidence: [Citation(event)],
      opener: Citation(event), key: cluster.names.text(cluster.names.address(event.instance)))
    finding.measured[.lastBeatBeforeMs] = last.map { event.at - $0.at } ?? silence
    if failing > 0 { finding.measured[.failedBeats] = Int64(failing) }
    if let last { finding.evidence.append(last) }
    if isAlive {
      finding.variant = failing > 0 ? .refused : .main
    } else {
      finding.variant = last != nil ? .main : silence != nil ? .told : .unheard
    }
    if let silence, isOverdue(event, after: silence, cluster) {
      (finding.variant, finding.severity, finding.verdict) = (.overdue, .warning, .likely)
    }
    // A client that tried to deregister and then stopped beating has left, even if the request failed.
    if !isAlive, let goodbye, let last, goodbye.at + NacosTiming.accessLogResolution >= last.at,
      event.at - goodbye.at < ClusterState.beatMemory
    {
      finding.variant = .goodbye
      finding.evidence.append(goodbye)
    }
    guard isAlive else {
      let host = cluster.names.ip(event.instance)
      waiting.append(PendingExpiry(finding: finding, host: host, address: cluster.names.text(host)))
      return
    }
    let step = cluster.clocks.forwardStep(on: event.node, before: event.at)
    if let step { (finding.variant, finding.measured[.offMs]) = (.clock, step.sizeMs) }
    done.append(finding)
    if step == nil { sweep(event, cluster) }
  }

  /// True if neither the instance's timeout, a time zone nor a new responsible node explains the age of its heartbeat.
  ///
  /// Heartbeats are not copied, so a node that has just taken an instance over knows only an old one.
  private func isOverdue(_ removal: Event, after silence: Int64, _ cluster: ClusterState) -> Bool {
    // Some zones are off by a part of an hour.
    let slackMs =
      cluster.clocks.knowsZone(of: removal.node) ? NacosTiming.clientExpiry : CivilCalendar.hour
    let since = removal.at - Self.takeoverMs
    return silence > (removal.deleteTimeoutMs ?? NacosTiming.beatExpiry) + slackMs
      && !cluster.membership.hasChanged(from: since, to: removal.at)
      && cluster.nodes[removal.node].runsContinuously(from: since, to: removal.at)
      && cluster.runsNormally(removal.node, at: removal.at)
  }

  var isIdle: Bool { waiting.isEmpty }

  mutating func advance(to second: Instant, _ cluster: ClusterState) {
    while let first = waiting.first, second - first.finding.ended > oneHost { settle(first) }
  }

  mutating func finish(_ cluster: ClusterState) {
    while let first = waiting.first { settle(first) }
  }

  /// Reports the pending expiries of one host, as a single finding if several instances expired.
  private mutating func settle(_ first: PendingExpiry) {
    let all = waiting.filter { $0.host == first.host }.map(\.finding)
    waiting.removeAll { $0.host == first.host }
    let instances = Set(all.map(\.subject.instance))
    guard instances.count > 1, !all.contains(where: { $0.variant == .overdue }) else {
      for finding in all { merge(finding) }
      return
    }
    var finding = first.finding
    finding.subject = Finding.Subject()
    finding.began = all.map(\.began).min() ?? finding.began
    finding.ended = all.map(\.ended).max() ?? finding.ended
    finding.affected = Set(all.flatMap(\.affected)).sorted()
    finding.measured = [.count: Int64(instances.count)]
    finding.evidence = all.prefix(8).compactMap(\.opener)
    finding.key = first.address
    finding.detail = first.address
    finding.variant = .host
    done.append(finding)
  }

  /// Merges a removal into the finding for the same instance, so that a process killed several times a day is reported
  /// once.
  private mutating func merge(_ finding: Finding) {
    let key = InstanceOnNode(instance: finding.subject.instance, node: finding.affected[0])
    guard let index = findingIndices[key], finding.severity <= done[index].severity else {
      findingIndices[key] = done.count
      done.append(finding)
      return
    }
    done[index].ended = finding.ended
    // Cite the first and the last removal.
    if done[index].measured[.count] != nil { done[index].evidence.removeLast() }
    done[index].measured[.count, default: 1] += 1
    done[index].evidence += finding.evidence.prefix(1)
    // An instance that registered again has a newer heartbeat.
    let isSameBeat = abs(finding.began - done[index].began) <= ExpiryRules.oneBeat
    done[index].variant = isSameBeat ? .stays : .again
  }

  /// Counts the removal of a live instance towards a mass expiry.
  private mutating func sweep(_ event: Event, _ cluster: ClusterState) {
    let citation = Citation(event)
    if let sweep = sweeps.open[event.node], sweep.note.instances.contains(event.instance),
      event.at - sweep.episode.last <= maxGapMs
    {
      return
    }
    if sweeps.append(citation, to: event.node, maxGapMs: maxGapMs, minCount: minMassExpiryCount) {
      sweeps.open[event.node]?.note.instances.insert(event.instance)
      if sweeps.open[event.node]?.note.evidence.count ?? 8 < 8 {
        sweeps.open[event.node]?.note.evidence.append(citation)
      }
      return
    }

    let moves = cluster.membership.changed(from: event.at - Self.takeoverMs, to: event.at)
      .filter { $0.node == event.node }
    sweeps.begin(
      event.node, citation,
      MassExpiry(
        evidence: moves.suffix(1).map(\.citation) + [citation], hasMoved: !moves.isEmpty,
        instances: [event.instance]))
  }

  mutating func forEachTable(_ body: (inout TableCapacity) -> Void) {
    body(&sweeps.capacity)
  }

  mutating func forget(_ retention: Retention) {
    let places = done.removeAndRenumber { retention.drops($0) }
    findingIndices = findingIndices.compactMapValues { places[$0] }
    lastReported = lastReported.filter { $0.value >= retention.limit }
    sweeps.forget(retention)
    wakings.forget(retention)
  }

  func findings(at now: Instant) -> [Finding] {
    done + wakings.findings
      + sweeps.all(minCount: minMassExpiryCount).map { node, episode, sweep in
        var finding = Finding(
          .massExpiry, .critical, sweep.hasMoved ? .likely : .possible, episode, at: episode.last,
          affected: [node], variant: sweep.hasMoved ? .main : .unmoved)
        finding.healed = nil
        finding.evidence = sweep.evidence
        return finding
      }.sorted { ($0.began, $0.affected[0]) < ($1.began, $1.affected[0]) }
  }
}

extension RuleDescriptor {
  static let expiredWhileBeating = RuleDescriptor(
    .expiredWhileBeating, about: .instance, severities: [.critical], detector: ExpiryRules.self,
    events: [.autoDelete, .beat, .deregister, .healthyListChanged], role: .outcome,
    consequence: .ofCluster, needs: [.clients, .distro],
    limits: [RuleLimit("alive", \ExpiryRules.alive)])

  static let instanceExpired = RuleDescriptor(
    .instanceExpired, about: .instance, severities: [.notice, .warning], detector: ExpiryRules.self,
    events: [
      .autoDelete, .autoDeleteFailed, .beat, .deregister, .unhealthy, .datumUnhealthy,
      .clientDisconnect,
    ],
    consequence: .ofNodes, needs: [.clients, .distro],
    limits: [RuleLimit("one-host", \ExpiryRules.oneHost)])

  static let massExpiry = RuleDescriptor(
    .massExpiry, about: .instance, severities: [.critical], detector: ExpiryRules.self,
    events: [.autoDelete, .beat, .healthyListChanged], consequence: .ofCluster,
    needs: [.clients, .distro],
    limits: [
      RuleLimit("least", \ExpiryRules.minMassExpiryCount),
      RuleLimit("together", \ExpiryRules.maxGapMs),
    ])
}
