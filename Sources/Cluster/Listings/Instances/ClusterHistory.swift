import Events
package import Primitives

/// The writes that changed or may have changed one service.
package struct ServiceWrites {
  /// The ids of the writes to known instances, oldest first.
  var named: [Int] = []
  /// The ids of the writes to the service whose instance is unknown, oldest first.
  var unnamed: [Int] = []
  /// The last write of which not even the service is known.
  var lastUnidentified: Operation.ProcessingPeriod?
  /// The last write whose service is only a guess, such as the console page that its sender read last.
  var lastGuessed: Operation.ProcessingPeriod?

  init() {}

  /// The writes whose lines are still retained.
  init(recentOf service: ServiceID, _ operations: OperationStore) {
    named = operations.ids(of: service)
    unnamed = operations.hidden.ids(knownToBeOf: service)
    named.sort { operations.start(of: $0) < operations.start(of: $1) }
    unnamed.sort { operations.start(of: $0) < operations.start(of: $1) }
  }
}

/// The histories of all services at the end of the logs, with every write and node problem of the run.
package struct ClusterHistory {
  package let cluster: ClusterState
  /// The end of the servers' logs, or the time just before they all shut down.
  package let moment: Instant
  package var problems: [NodeProblem] { problemsByTime.all }
  private let problemsByTime: ProblemsByTime
  /// One for each server, in node order.
  package let nodes: [NodeHistory]
  let absences: [[NodeHistory.Absence]]
  let logHoles: [[NodeProblem]]
  package let begins: [Instant]
  /// The time from which a live run can still compare the lists with the providers.
  package var horizon: Instant { cluster.historyBegin }
  package private(set) var lives: ProviderLives
  private var requestsByHost: [NameID: [Int]] = [:]
  private var writes: [ServiceID: ServiceWrites] = [:]
  private var common = ServiceWrites()
  /// The instances that any line names, including heartbeats, indexed by service id.
  private var instances: [[InstanceID]] = []

  /// - Complexity: O(instances + operations log operations)
  package init(_ cluster: ClusterState, problems: [NodeProblem], until end: Instant? = nil) {
    let moment =
      end ?? (cluster.nodeCount > 0 && cluster.shutdown != nil ? cluster.closing : cluster.now)
    (self.cluster, self.moment) = (cluster, moment)
    let problems = problems.filter { $0.began <= moment }
    problemsByTime = ProblemsByTime(problems)
    nodes = cluster.servers.map { NodeHistory($0, cluster, problems: problems) }
    let kept = cluster.historyBegin
    absences = nodes.map { node in
      node.absences(until: moment).filter { $0.from == .distantPast || $0.to >= kept }
    }
    logHoles = nodes.map { $0.problems.filter { $0.kind == .logHole } }
    begins = nodes.map(\.begin)
    lives = ProviderLives(cluster, nodes: nodes, problems: problems, until: moment)
    for instance in cluster.names.allInstances where !cluster.named.isForgotten(instance) {
      let index = Int(cluster.names.service(instance).rawValue)
      while instances.count <= index { instances.append([]) }
      instances[index].append(instance)
    }
    let operations = cluster.operations
    let ids = operations.all.map(\.id).sorted {
      operations.start(of: $0) < operations.start(of: $1)
    }
    for id in ids
    where operations.start(of: id) <= moment && !(400..<500).contains(operations[id].status) {
      let own = operations[id].service
      guard let service = own.isNone ? operations[id].candidates.first?.service : own else {
        common.lastUnidentified = operations[id].span
        continue
      }
      if own.isNone { common.lastGuessed = operations[id].span }
      if operations[id].kind == .write {
        writes[service, default: ServiceWrites()].unnamed.append(id)
      } else {
        writes[service, default: ServiceWrites()].named.append(id)
        requestsByHost[operations.target(of: id).host(cluster.names), default: []].append(id)
      }
    }
  }

  /// The same history with caches of its own, for another thread.
  package func detached() -> ClusterHistory {
    var copy = self
    copy.lives = ProviderLives(like: lives)
    return copy
  }

  /// The problems that last at most `margin` ms from `moment`.
  package func problems(near moment: Instant, within margin: Int64 = 0) -> [NodeProblem] {
    problemsByTime.near(moment, within: margin)
  }

  /// The ids of the writes to the known instances of a service at a host, oldest first.
  package func requests(at host: NameID, of service: ServiceID) -> [Int] {
    (requestsByHost[host] ?? []).filter { cluster.operations[$0].service == service }
  }

  /// The first successful offline or online of a service after `time`, for which every node rebuilt its list.
  func firstRequest(of service: ServiceID, after time: Instant) -> Instant? {
    let (operations, own) = (cluster.operations, writes[service] ?? ServiceWrites())
    return [own.named, own.unnamed].compactMap { ids in
      ids[ids.partitioningIndex { operations.start(of: $0) > time }...].first {
        operations.isSwitch($0) || operations[$0].isUnnamedOffline
      }
    }.map(operations.start(of:)).min()
  }

  /// - Complexity: One replay per node
  package func of(_ service: ServiceID) -> ServiceHistory {
    var own = writes[service] ?? ServiceWrites()
    (own.lastUnidentified, own.lastGuessed) = (common.lastUnidentified, common.lastGuessed)
    let index = Int(service.rawValue)
    return ServiceHistory(
      service, until: moment, instances: index < instances.count ? instances[index] : [],
      writes: own, problems: problems,
      cluster)
  }
}
