import Cluster
import Events
import Primitives

/// Detects `service-empty`, `service-flapping` and `host-gone` from instances leaving their services.
///
/// Every second it reads the new departures, which the cluster state has normalised across Nacos versions.
struct ServiceRules: Detector {
  static let logs: [LogKind] = [.namingServer, .namingEvent] + Coverage.connectionCheckLogs
  static let observesEvents = false
  /// How long a service must be empty to be reported, in ms.
  ///
  /// A restarted single instance is back sooner.
  var empty = OwnDuration.seconds(30)
  /// Minimum number of departures of one instance to report as flapping.
  var minCount: Int64 = 5
  /// Longest gap between departures of a flapping instance, in ms.
  var maxGapMs = Tolerance.crashLoop
  /// Instances of one host that leave within this many ms count as leaving together.
  var atOnce = OwnDuration.seconds(2)

  private var gaps = EmptyServiceTracker()
  private var departures = FlappingTracker()
  private var hosts = HostLossTracker()
  /// Queue positions of the next unread departure and empty list.
  private var nextLeaving = 0
  private var nextEmptied = 0

  /// Does nothing, because all input comes from the cluster state.
  mutating func observe(_ event: Event, _ cluster: ClusterState) {}

  mutating func advance(to second: Instant, _ cluster: ClusterState) {
    readRecentEvents(cluster)
    hosts.settle(before: second - 2 * atOnce, cluster)
    gaps.poll(at: second, after: empty, cluster)
  }

  /// Processes the departures and empty lists recorded since the last call.
  private mutating func readRecentEvents(_ cluster: ClusterState) {
    let leavings = max(nextLeaving, cluster.recent.departures.first)..<cluster.recent.departures.end
    for number in leavings {
      departures.prefetch(after: number, before: leavings.upperBound, cluster)
      let leaving = cluster.recent.departures[number]
      // A requested removal is not flapping.
      guard !leaving.isDeregistration, !cluster.requests.isRequested(leaving),
        !Self.wasAskedUnseen(leaving, cluster)
      else { continue }
      // A server that starts, stops or wakes removes whatever it has not heard from.
      guard cluster.runsNormally(leaving.node, at: leaving.at) else { continue }
      // Behind a proxy, nothing shows that two departures were of the same instance.
      guard !leaving.instance.isNone || !leaving.host.isNone else { continue }
      departures.record(leaving, minCount: max(2, minCount), within: maxGapMs, cluster)
      if leaving.isV1 { hosts.record(leaving, atOnce: atOnce) }
    }
    let emptied = max(nextEmptied, cluster.recent.emptied.first)..<cluster.recent.emptied.end
    for number in emptied {
      gaps.suspect(cluster.recent.emptied[number].service, at: cluster.recent.emptied[number].at)
    }
    nextLeaving = leavings.upperBound
    nextEmptied = emptied.upperBound
  }

  /// True if an instance that lives by heartbeats left without an expiry, although the log would show one.
  ///
  /// Then somebody asked for it, and the access log of that day was not read.
  private static func wasAskedUnseen(
    _ leaving: RecentEvents.InstanceDeparture, _ cluster: ClusterState
  ) -> Bool {
    !leaving.instance.isNone && cluster.coverage.showsExpiries(at: leaving.at)
      && !cluster.recent.hasExpired(leaving.service, around: leaving.at)
  }

  mutating func finish(_ cluster: ClusterState) {
    readRecentEvents(cluster)
    hosts.settle(before: .distantFuture, cluster)
    gaps.poll(at: cluster.now, after: empty, cluster)
    gaps.close(at: cluster.now, cluster)
    gaps.judgeLast(cluster)
    gaps.forget(from: cluster.closing)
    gaps.doubtUnwitnessed(cluster)
    gaps.markAbandoned(cluster)
  }

  mutating func forEachTable(_ body: (inout TableCapacity) -> Void) {
    gaps.forEachTable(body)
  }

  mutating func forget(_ retention: Retention) {
    gaps.forget(retention)
    departures.forget(retention)
    hosts.forget(retention)
  }

  func findings(at now: Instant) -> [Finding] {
    (gaps.findings(at: now) + departures.findings(apart: maxGapMs, at: now) + hosts.done)
      // Services of one name in two namespaces have the same key.
      .sorted(on: { ($0.began, $0.rule.rawValue, $0.key, $0.subject.service.rawValue) }, by: <)
  }
}

extension RuleDescriptor {
  static let hostGone = RuleDescriptor(
    .hostGone, about: .instance, severities: [.notice], detector: ServiceRules.self,
    events: [.datumRemoved, .unlisted], consequence: .ofNodes, needs: [.clients, .distro],
    limits: [RuleLimit("at-once", \ServiceRules.atOnce)])

  static let serviceEmpty = RuleDescriptor(
    .serviceEmpty, about: .instance, severities: [.info, .notice, .warning],
    detector: ServiceRules.self,
    events: [
      .clientRemove, .clientDisconnect, .datumRemoved, .datumDisabled, .unlisted, .push,
      .serviceCleaned,
    ], consequence: .ofNodes, needs: [.clients, .distro],
    limits: [RuleLimit("empty", \ServiceRules.empty)])

  static let serviceFlapping = RuleDescriptor(
    .serviceFlapping, about: .instance, severities: [.warning], detector: ServiceRules.self,
    events: [.datumAdded, .datumRemoved, .listed, .unlisted, .clientRemove, .clientDisconnect],
    consequence: .ofNodes, needs: [.clients, .distro],
    limits: [
      RuleLimit("least", \ServiceRules.minCount, minimum: 2),
      RuleLimit("apart", \ServiceRules.maxGapMs),
    ])
}
