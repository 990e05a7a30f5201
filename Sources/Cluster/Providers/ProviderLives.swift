import Events
package import Primitives

/// Reads the lives of providers from the registration log, with the node problems that tell a reconnect from a restart.
package final class ProviderLives: ClusterPart {
  typealias Line = RegistrationLog.Line
  typealias Holder = RegistrationLog.Holder

  let cluster: ClusterState
  let moment: Instant
  let problems: ProblemsByTime
  private(set) lazy var areProblemsOver = problems.all.allSatisfy(\.isOver)
  /// One for each server, in node order.
  let nodes: [NodeHistory]
  /// The problems that can take connections from providers that keep running.
  let clientFaults: ProblemsByTime
  /// The periods in which each server lost its memory, in node order.
  let restarts: [[Range<Instant>]]
  /// The problems of nodes that list from their old store; `problems` has all others.
  let oldModes: [NodeProblem]
  /// The silent connections that a node should have dropped, in time order.
  package private(set) lazy var deadConnections = findDeadConnections()
  private(set) lazy var deadConnectionsByHost = Dictionary(grouping: deadConnections, by: \.host)
  /// The instances that have kept trying to register; most applications exit after their first attempts.
  private(set) lazy var rejectedInstances = Dictionary(
    grouping: cluster.failedChanges.registrations.filter {
      $1.last - $1.began > NacosTiming.beatTimeout && $1.began <= moment
    }.keys
  ) { names.address($0) }
  /// The time in which a line may only repair a copy: during a fault between the nodes, or just after it.
  private(set) lazy var repairTimes = PeriodSet(
    closed: problems.all.filter { $0.blocks(.distro) }.map {
      ($0.began - $0.tolerance.detection)...(max($0.began, $0.ended) + Tolerance.recovery)
    })
  package let knowledge: Knowledge
  /// The indices in the log of the entries that name each service.
  private(set) lazy var entriesByService = Dictionary(grouping: log.entries.indices) {
    log.entries[$0].service
  }
  /// The lives at recent sites that have one service, and at all that have several.
  private var recentLives: [Site: [ProviderLife]] = [:]
  private var sharedLives: [Site: [ProviderLife]] = [:]

  /// All lives of a day with faults on five nodes took 100 MB.
  private static let maxRecentCount = 512

  var log: RegistrationLog { cluster.registrations }

  init(
    _ cluster: ClusterState, nodes: [NodeHistory], problems: [NodeProblem], until moment: Instant
  ) {
    (self.cluster, self.nodes, self.moment) = (cluster, nodes, moment)
    self.problems = ProblemsByTime(problems.filter { $0.kind != .oldMode })
    oldModes = problems.filter { $0.kind == .oldMode }
    clientFaults = ProblemsByTime(problems.filter { $0.blocks(.clients) && !$0.isMild })
    restarts = nodes.map(\.restarts)
    knowledge = Knowledge(cluster, nodes: nodes, problems: self.problems.all, until: moment)
  }

  /// The same lives with an empty cache.
  init(like other: ProviderLives) {
    (cluster, nodes, moment) = (other.cluster, other.nodes, other.moment)
    (problems, oldModes, clientFaults) = (other.problems, other.oldModes, other.clientFaults)
    (restarts, knowledge) = (other.restarts, other.knowledge)
  }

  /// True for a line that a node wrote while it started, or just before it logged that it had loaded the registry.
  func isLoad(_ line: Line) -> Bool {
    let isStarting = restarts[line.node].contains { $0.contains(line.at) }
    return isStarting
      || (log.loads[line.node] ?? []).contains { abs($0 - line.at) <= Tolerance.usualSync }
  }

  func isRepair(_ line: Line) -> Bool { repairTimes.contains(line.at) }

  /// The earliest time at which another node may have logged the change that a line shows.
  func earliestChange(behind line: Line) -> Instant {
    let fault = repairTimes.ranges.last { $0.contains(line.at) }
    return min(fault?.lowerBound ?? line.at, line.at - Tolerance.usualSync)
  }

  /// The life of the provider of an instance; nil if no line shows it, or several may be meant.
  package func life(of key: InstanceKey) -> ProviderLife? {
    if !key.address.isNone,
      let own = lives(at: .address(key.address)).first(where: { $0.key.service == key.service })
    {
      return own
    }
    guard key.client.isNone else {
      return lives(at: site(of: .connection(key.client))).first {
        $0.key.service == key.service && $0.connections.contains(key.client)
      }
    }
    return key.host.isNone
      ? nil : lives(at: .host(key.host)).first { $0.key.service == key.service && !$0.sharesHost }
  }

  package func lives(at site: Site) -> [ProviderLife] {
    if let known = recentLives[site] ?? sharedLives[site] { return known }
    let made =
      switch site {
      case .host(let host):
        withDeadConnections(lives(ofConnections: connections(at: host)), at: host).map(
          withOldStores)
      case .address(let address):
        withFailedRegistrations(loggedLives(at: address), at: address).map(withOldStores)
      case .connection(let client): lives(ofConnections: [client])
      }
    if made.allSatisfy({ $0.key.service == made[0].key.service }) {
      recentLives[site] = made
    } else {
      sharedLives[site] = made
    }
    return made
  }

  /// Frees the lives of services that are done, for a caller that goes service by service.
  package func limitCache() {
    if recentLives.count > Self.maxRecentCount { recentLives = [:] }
  }

  /// The lines of a holder for each service that they name or, if they name none, for `.none`.
  func linesByService(of holder: Holder) -> [(service: ServiceID, lines: [Line])] {
    let all = log.lines(of: holder, on: cluster.servers, until: moment)
    let services = Set(log.services(of: holder, until: moment)).sorted { $0.rawValue < $1.rawValue }
    guard !all.isEmpty else { return [] }
    guard !services.isEmpty else { return [(.none, all)] }
    return services.map { service in
      // The health lines of 1.x name no namespace.
      let name = names.serviceName(service)
      return (
        service,
        all.filter {
          $0.service == service || $0.service.isNone
            || $0.kind == .healthy && names.serviceName($0.service) == name
        }
      )
    }
  }

  /// True if a connection from the instance's host has just registered again, which can replace it by one with another port.
  package func mayBeReplaced(_ key: InstanceKey, at time: Instant) -> Bool {
    guard key.address.isNone || !log.has(.address(key.address)) else { return false }
    return connections(at: key.host).contains { client in
      let lines =
        linesByService(of: .connection(client)).first { $0.service == key.service }?.lines ?? []
      let own = lines.filter { $0.node == lines[0].node }
      return zip(own, own.dropFirst()).contains {
        $0.kind == .added && $1.kind == .added && (0...Tolerance().lag).contains(time - $1.at)
          && !isLoad($1)
      }
    }
  }

  func connections(at host: NameID) -> [ClientID] {
    host.isNone ? [] : names.clients(at: host, limit: .max) { log.has(.connection($0)) } ?? []
  }

  /// When the last connection of a host ended on some node; nil if it has none, or one may still be open.
  func lastDisconnect(of host: NameID) -> Instant? {
    let ends = connections(at: host).compactMap { log.last(of: .connection($0)) }
    return ends.allSatisfy { $0.kind == .disconnected } ? ends.map(\.first.at).max() : nil
  }

  /// The times at which Nacos deleted the offline state of an instance.
  package func offlineExpiries(of instance: InstanceID) -> [Instant] {
    log.offlineExpiries[instance] ?? []
  }

  /// The first change of a service that a node logged after `time`, with which it rebuilt its list.
  package func firstChange(of service: ServiceID, on node: NodeID, after time: Instant) -> Instant?
  {
    for entry in log.entries[log.entries.partitioningIndex { $0.first.at > time }...] {
      guard entry.first.at <= min(moment, time + Tolerance.deadConnection) else { break }
      let isOfService =
        entry.service == service
        || entry.service.isNone && entry.previous > 0
          && log.entries[Int(entry.previous) - 1].service == service
      if isOfService, let at = entry.time(on: node) { return at }
    }
    return nil
  }
}
