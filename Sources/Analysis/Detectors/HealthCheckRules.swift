/// Detects `health-check-failing`: a persistent instance fails its health checks and is not removed (docs/nacos.md,
/// Heartbeats).
///
/// Nodes log only changes of the result, so an instance fails until a line shows its recovery or removal. An ephemeral
/// instance is unhealthy only for the 15 s before its removal, and is reported if the logs end in that time.
struct HealthCheckRules: Detector {
  /// An instance that fails for less than this may only be restarting, in ms.
  var lasting: Int64 = 60_000

  /// Maximum number of tracked addresses.
  private static let most = 4_096
  /// Longest delay until a node stores a check result as a client change (2.0 and later), in ms.
  private static let storing: Int64 = 5_000
  /// Longest time until an unhealthy ephemeral instance is removed, in ms.
  private static let removing: Int64 = 20_000

  private struct Failing: Sendable {
    var subject: Finding.Subject
    var episode: Episode
    var address: String
    /// False after the instance is added again, until the list gives its health.
    var isUnhealthy = true
    /// How long the instance has failed while its node ran, in ms; nil if nothing was logged about it after a restart.
    var lasted: Int64? = 0
  }
  /// Failing instances by address and service name, because check lines have no namespace.
  private var failing: [AddressID: [String: Failing]] = [:]
  /// Instances on a standalone node that recently missed their heartbeats.
  ///
  /// Clusters are excluded because their nodes may disagree.
  private var silent: [AddressID: Finding] = [:]
  /// Findings for unhealthy instances that still await removal when the logs end.
  private var lastSilent: [Finding] = []

  mutating func observe(_ event: Event, _ world: World) {
    if event.kind == .unhealthy || !silent.isEmpty { followHeartbeats(event, world) }
    guard event.isFailedCheck || !failing.isEmpty, !event.service.isNone else { return }
    let names = world.names
    let isOfClient = !event.client.isNone && names.isPersistent(event.client)
    guard isOfClient || !event.instance.isNone else { return }
    let address = isOfClient ? names.address(event.client) : names.address(event.instance)
    guard failing[address] != nil || event.isFailedCheck && failing.count < Self.most else {
      return
    }
    let service = names.serviceName(event.service)
    var one = failing[address]?[service]
    let isStored = event.flags.contains(.persistent)
    switch event.kind {
    case .unhealthy where event.isFailedCheck && one == nil:
      one = Failing(
        subject: Finding.Subject(
          service: event.service, instance: event.instance, persistent: true),
        episode: Episode(Citation(event)), address: names.text(address))
    case .unhealthy where event.isFailedCheck, .datumUnhealthy where isStored:
      one?.episode.append(Citation(event))
      one?.isUnhealthy = true
    case .datumAdded where isStored: one?.isUnhealthy = false
    case .healthy, .unlisted: one = nil
    case .datumHealthy where isStored, .datumRemoved where isStored, .clientRemove where isOfClient:
      one = nil
    case .clientChange where isOfClient:
      if event.at - (one?.episode.last ?? event.at) > Self.storing { one = nil }
    default: break
    }
    failing[address, default: [:]][service] = one
    if failing[address]?.isEmpty == true { failing[address] = nil }
  }

  private mutating func followHeartbeats(_ event: Event, _ world: World) {
    guard !event.instance.isNone else { return }
    let address = world.names.address(event.instance)
    switch event.kind {
    case .unhealthy where !event.isFailedCheck && silent.count < Self.most:
      guard world.standalone(event.node) != nil else { return }
      silent[address] = Finding(
        .healthCheckFailing, .warning, .proved, Episode(Citation(event)), at: event.at,
        subject: Finding.Subject(
          service: event.service, instance: event.instance, persistent: false),
        affected: [event.node], key: world.names.text(address), variant: .silent)
    case .healthy, .autoDelete, .unlisted, .datumRemoved: silent[address] = nil
    default: break
    }
  }

  mutating func advance(to second: Instant, _ world: World) {
    guard second.milliseconds % 10_000 == 0 else { return }
    measure(until: second, world)
    if !silent.isEmpty {
      silent = silent.filter { second - $0.value.began <= NodeState.longestStart }
    }
  }

  mutating func finish(_ world: World) {
    measure(until: world.closing, world)
    lastSilent = silent.values.filter { (0...Self.removing).contains(world.closing - $0.began) }
  }

  private mutating func measure(until end: Instant, _ world: World) {
    for (address, services) in failing {
      for (service, one) in services {
        let born = world.state(of: one.episode.latest.node).born
        failing[address]?[service]?.lasted =
          one.episode.last + NodeState.longestStart < born
          ? nil : max(0, world.rests.awake(from: one.episode.began, to: end))
      }
    }
  }

  func findings(at now: Instant) -> [Finding] {
    let probed = failing.values.flatMap(\.values).compactMap { one -> Finding? in
      guard one.isUnhealthy, let lasted = one.lasted else { return nil }
      return Finding(
        .healthCheckFailing, lasted >= lasting ? .warning : .notice, .proved, one.episode, at: now,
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
