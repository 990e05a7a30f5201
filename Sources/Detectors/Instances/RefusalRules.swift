import Cluster
import Events
import Primitives

/// Detects `requests-refused`: a client's heartbeats or registrations get 401 or 403 or use a missing API, or all of
/// them fail.
///
/// The instance is removed 30 s later or never appears. A client that renews an expired token is refused only once.
struct RefusalRules: Detector {
  /// Minimum number of refusals for one instance to report.
  var minCount: Int64 = 3
  /// Longest gap between refusals of one episode, in ms.
  var maxGapMs = Tolerance.retryGap

  private struct CallerKey: Hashable {
    var instance: InstanceID
    /// The caller's address, used if the line names no instance.
    var remote: NameID
  }
  private struct RefusedRequest: Sendable {
    var service: ServiceID
    var status: UInt16
    var variant: RuleVariant
    var began: Instant
    /// The logged addresses of the caller and the instance.
    var remote: String
    var text: String
  }
  private var refusals = EpisodeTracker<CallerKey, RefusedRequest>("refused-requests")
  /// Registrations and heartbeats that failed with a server error, until one succeeds.
  private var failures = EpisodeTracker<CallerKey, RefusedRequest>("failed-registrations")

  mutating func observe(_ event: Event, _ cluster: ClusterState) {
    guard event.kind == .beatRefused || event.kind == .register else { return }
    let key = CallerKey(
      instance: event.instance, remote: event.instance.isNone ? event.name : .none)
    var refused: RefusedRequest {
      RefusedRequest(
        service: event.service, status: event.status, variant: Self.variant(of: event, cluster),
        began: event.at - Int64(event.took), remote: cluster.names.text(event.name),
        text: event.instance.isNone ? "" : cluster.names.text(cluster.names.address(event.instance))
      )
    }
    switch event.status {
    case 200 where !event.flags.contains(.late):
      refusals.heal(key, by: Citation(event), minCount: minCount)
      if !failures.open.isEmpty { failures.open[key] = nil }
    case _ where event.status == 401 || event.status == 403 || Self.usesMissingAPI(event):
      if refusals.append(Citation(event), to: key, maxGapMs: maxGapMs, minCount: minCount) {
        return
      }
      refusals.begin(key, Citation(event), refused)
    // The client asks the next node when one starts or stops.
    case 500... where cluster.runsNormally(event.node, at: event.at):
      guard !event.flags.contains(.forwarded) else { return }
      failures.extend(key, Citation(event), or: refused)
    default: break
    }
  }

  /// True if the request used a v1 or v2 API that the server lacks.
  ///
  /// v3 is excluded because 3.x clients probe it on older servers.
  private static func usesMissingAPI(_ event: Event) -> Bool {
    VersionFact.isGone(event.status) && !event.flags.contains(.v3)
  }

  private static func variant(of event: Event, _ cluster: ClusterState) -> RuleVariant {
    if usesMissingAPI(event) {
      if event.status == VersionFact.operatorAPIsOff.status { return .gone }
      return cluster.version(of: event.node)?.has(.legacyAPIsGone) == true ? .legacy : .missing
    }
    if event.kind == .beatRefused, event.isServerError { return .unavailable }
    return event.isServerError ? .failed : event.instance.isNone ? .unnamed : .main
  }

  var isIdle: Bool { refusals.open.isEmpty && failures.open.isEmpty }

  mutating func advance(to second: Instant, _ cluster: ClusterState) {
    // Accepted heartbeats are not events, so poll for them.
    guard second.milliseconds % NacosTiming.beatInterval == 0 else { return }
    func accepted(_ key: CallerKey, behind episode: LogEpisode) -> Citation? {
      guard !key.instance.isNone else { return nil }
      var first: Citation?
      cluster.heartbeats.eachBeat(
        of: key.instance, from: episode.last + NacosTiming.accessLogResolution, to: second
      ) {
        node, beat, at in
        guard beat.status == 200, !first.happened(by: at) else { return }
        first = Citation(beat, of: node, at: at)
      }
      return first
    }
    for (key, episode, _) in refusals.open.values {
      if let beat = accepted(key, behind: episode) {
        refusals.heal(key, by: beat, minCount: minCount)
      }
    }
    for (key, episode, _) in failures.open.values where accepted(key, behind: episode) != nil {
      failures.open[key] = nil
    }
    refusals.closeSilent(at: second, maxGapMs: maxGapMs, minCount: minCount)
  }

  mutating func forEachTable(_ body: (inout TableCapacity) -> Void) {
    body(&refusals.capacity)
    body(&failures.capacity)
  }

  mutating func forget(_ retention: Retention) {
    refusals.forget(retention)
    failures.forget(retention)
  }

  func findings(at now: Instant) -> [Finding] {
    (refusals.all(minCount: minCount) + failures.all(minCount: minCount)).map {
      key, episode, refused in
      var finding = Finding(
        .requestsRefused, .warning, .proved, episode, at: episode.last,
        subject: Finding.Subject(service: refused.service, instance: key.instance),
        affected: [episode.opener.node], measured: [.status: Int64(refused.status)],
        key: refused.text.isEmpty ? refused.remote : refused.text, detail: refused.remote,
        variant: refused.variant)
      finding.began = refused.began
      finding.operated = episode.opener.node
      // A client that has been silent since was removed or gave up.
      if episode.healedAt == nil, now - episode.last > maxGapMs { finding.healed = nil }
      return finding
    }.sorted { ($0.began, $0.key) < ($1.began, $1.key) }
  }
}

extension RuleDescriptor {
  static let requestsRefused = RuleDescriptor(
    .requestsRefused, about: .instance, severities: [.warning], detector: RefusalRules.self,
    events: [.beatRefused, .register],
    limits: [
      RuleLimit("least", \RefusalRules.minCount), RuleLimit("apart", \RefusalRules.maxGapMs),
    ])
}
