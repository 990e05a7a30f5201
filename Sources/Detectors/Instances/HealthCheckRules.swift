import Cluster
import Events
import Primitives

/// Detects `health-check-failing`: a persistent instance fails its health checks and is not removed (docs/contributing/nacos.md,
/// Heartbeats).
///
/// Nodes log only changes of the result, so an instance fails until a line shows its recovery or removal. An ephemeral
/// instance is unhealthy only for the 15 s before its removal, and is reported if the logs end in that time.
struct HealthCheckRules: Detector {
  /// The time between two checks of the failing instances, in ms.
  private static let pollMs = OwnDuration.seconds(10)

  /// An instance that fails for less than this may only be restarting, in ms.
  var minDurationMs = OwnDuration.minutes(1)

  /// Longest delay until a node stores a check result as a client change (2.0 and later), in ms.
  private static let storing = OwnDuration.seconds(5)
  /// Longest time until an unhealthy ephemeral instance is removed, in ms.
  private static let removing = Tolerance.beatExpiry - NacosTiming.beatTimeout

  private struct FailingInstance: Sendable {
    var subject: Finding.Subject
    var episode: LogEpisode
    var address: String
    /// False after the instance is added again, until the list gives its health.
    var isUnhealthy = true
    /// How long the instance has failed while its node ran, in ms; nil if nothing was logged about it after a restart.
    var lasted: Int64? = 0
  }
  /// Failing instances by address and service name, because check lines have no namespace.
  private var failing = BoundedTable<AddressID, [String: FailingInstance]>("failing-checks")
  /// Instances on a standalone node that recently missed their heartbeats.
  ///
  /// Clusters are excluded because their nodes may disagree.
  private var silent = BoundedTable<AddressID, Finding>("missed-heartbeats")
  /// Findings for unhealthy instances that still await removal when the logs end.
  private var lastSilent: [Finding] = []

  mutating func observe(_ event: Event, _ cluster: ClusterState) {
    if event.kind == .unhealthy || !silent.isEmpty { followHeartbeats(event, cluster) }
    guard event.isFailedCheck || !failing.isEmpty, !event.service.isNone else { return }
    let names = cluster.names
    let isPersistentClient = !event.client.isNone && names.isPersistent(event.client)
    guard isPersistentClient || !event.instance.isNone else { return }
    let address = isPersistentClient ? names.address(event.client) : names.address(event.instance)
    guard failing[address] != nil || event.isFailedCheck else { return }
    let service = names.serviceName(event.service)
    var one = failing[address]?[service]
    let isStored = event.flags.contains(.persistent)
    switch event.kind {
    case .unhealthy where event.isFailedCheck && one == nil:
      one = FailingInstance(
        subject: Finding.Subject(
          service: event.service, instance: event.instance, persistent: true),
        episode: LogEpisode(Citation(event)), address: names.text(address))
    case .unhealthy where event.isFailedCheck, .datumUnhealthy where isStored:
      one?.episode.append(Citation(event))
      one?.isUnhealthy = true
    case .datumAdded where isStored: one?.isUnhealthy = false
    case .healthy, .unlisted: one = nil
    case .datumHealthy where isStored, .datumRemoved where isStored,
      .clientRemove where isPersistentClient:
      one = nil
    case .clientChange where isPersistentClient:
      if event.at - (one?.episode.last ?? event.at) > Self.storing { one = nil }
    default: break
    }
    failing[address, default: [:]][service] = one
    if failing[address]?.isEmpty == true { failing[address] = nil }
  }

  private mutating func followHeartbeats(_ event: Event, _ cluster: ClusterState) {
    guard !event.instance.isNone else { return }
    let address = cluster.names.address(event.instance)
    switch event.kind {
    case .unhealthy where !event.isFailedCheck:
      guard cluster.nodes[event.node].standalone != nil else { return }
      silent[address] = Finding(
        .healthCheckFailing, .warning, .proved, LogEpisode(Citation(event)), at: event.at,
        subject: Finding.Subject(
          service: event.service, instance: event.instance, persistent: false),
        affected: [event.node], key: cluster.names.text(address), variant: .silent)
    case .healthy, .autoDelete, .unlisted, .datumRemoved: silent[address] = nil
    default: break
    }
  }

  var isIdle: Bool { failing.isEmpty && silent.isEmpty }

  mutating func advance(to second: Instant, _ cluster: ClusterState) {
    guard second.milliseconds % Self.pollMs == 0 else { return }
    measure(until: second, cluster)
    silent.forget { second - $0.began > Tolerance.longestStart }
  }

  mutating func finish(_ cluster: ClusterState) {
    measure(until: cluster.closing, cluster)
    lastSilent = silent.values.filter { (0...Self.removing).contains(cluster.closing - $0.began) }
  }

  private mutating func measure(until end: Instant, _ cluster: ClusterState) {
    for (address, services) in failing {
      for (service, one) in services {
        let born = cluster.nodes[one.episode.latest.node].processStart
        failing[address]?[service]?.lasted =
          one.episode.last + Tolerance.longestStart < born
          ? nil : max(0, cluster.idlePeriods.awake(from: one.episode.began, to: end))
      }
    }
  }

  /// Drops the instances that no finding shows: those added again, and those not logged since their node restarted.
  mutating func forEachTable(_ body: (inout TableCapacity) -> Void) {
    body(&failing.capacity)
    body(&silent.capacity)
  }

  mutating func forget(_ retention: Retention) {
    failing.forget { services in
      services.values.allSatisfy {
        (!$0.isUnhealthy || $0.lasted == nil) && retention.drops($0.episode)
      }
    }
  }

  func findings(at now: Instant) -> [Finding] {
    let probed = failing.values.flatMap(\.values).compactMap { one -> Finding? in
      guard one.isUnhealthy, let lasted = one.lasted else { return nil }
      return Finding(
        .healthCheckFailing, lasted >= minDurationMs ? .warning : .notice, .proved, one.episode,
        at: now,
        subject: one.subject, affected: [one.episode.latest.node], key: one.address)
    }
    return (probed + lastSilent).sorted {
      ($0.began, $0.key, $0.subject.service.rawValue) < (
        $1.began, $1.key, $1.subject.service.rawValue
      )
    }
  }
}

extension Event {
  /// True if the event reports a failed active health check.
  fileprivate var isFailedCheck: Bool { kind == .unhealthy && b == 1 }
}

extension RuleDescriptor {
  static let healthCheckFailing = RuleDescriptor(
    .healthCheckFailing, about: .instance, severities: [.notice, .warning],
    detector: HealthCheckRules.self,
    events: [
      .unhealthy, .healthy, .datumAdded, .datumRemoved, .datumHealthy, .datumUnhealthy, .unlisted,
      .clientChange, .clientRemove, .autoDelete,
    ], dependsOnIntent: true, limits: [RuleLimit("lasting", \HealthCheckRules.minDurationMs)])
}
