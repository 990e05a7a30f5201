import Console
import Outputs

/// The parsed answers of one `NodeReader`; a field is nil if its request was not sent or failed.
struct NodeAnswers {
  /// One list for each time that it was asked.
  var memberLists: [MemberListAnswer] = []
  var ownAddress: String?
  var isStandalone: Bool?
  var namespaces: [String]?
  /// The number of services in each namespace that has some.
  var serviceCounts: [String: Int]?
  var metrics: (services: Int?, clients: Int?, connections: Int?)?
  var switches: Registry.Switches?
  var connections: [Registry.Connection]?
  /// The instances of each silent connection.
  private var published: [String: [ListDifferences.Instance]] = [:]
  /// The clients that have registered each of those instances.
  private var publishers: [ListDifferences.Instance: [String]] = [:]
  var lists: Registry.Lists = [:]
  /// The size of the pages of services, each counted once.
  var listBytes = 0
  /// The services and instances in `lists`.
  private(set) var itemCount = 0

  /// Adds an answer, and returns the questions that follow from it.
  mutating func add(_ body: [UInt8], to question: APIQuestion, _ api: APIVersion) throws
    -> [APIQuestion]
  {
    let answer = try APIAnswer(body)
    switch question {
    case .login: break
    case .members: memberLists.append(try answer.members())
    case .ownAddress: ownAddress = try answer.ownAddress()
    case .mode: isStandalone = try answer.isStandalone()
    case .namespaces: namespaces = try answer.namespaces()
    case .serviceNames: serviceCounts = try answer.serviceCounts()
    case .metrics: metrics = try answer.metrics()
    case .switches: switches = try answer.switches()
    case .connections:
      connections = try answer.connections(at: WallClock.milliseconds)
      return silentConnections.prefix(Self.maxSilentCount).map { .published(connection: $0.id) }
    case .published(let connection):
      let instances = try answer.published()
      published[connection] = instances
      return instances.filter(\.service.canBeAskedFor).prefix(Self.maxSilentCount).map {
        .publishers($0.service, $0.address)
      }
    case .page(let namespace, let number, let size):
      let page = try answer.page(of: namespace, api)
      let isRepeat = !page.isEmpty && page.map(\.0) == lastPage
      lastPage = page.map(\.0)
      let before = itemCount
      for (service, instances) in page where lists.updateValue(instances, forKey: service) == nil {
        itemCount += 1 + instances.count
      }
      if itemCount > before { listBytes += body.count }
      // A list that fits one page is returned for every number, and 2.x repeats page 0 as page 1.
      guard page.count >= size, !isRepeat || number <= 1 else { return [] }
      guard number * size < APIQuestion.wholePage else { throw APIAnswer.Invalid() }
      return [.page(namespace: namespace, number: number + 1, size: size)]
    case .clusters(let service):
      let clusters = try answer.clusters(api)
      guard clusters.count <= APIQuestion.smallPage else { throw APIAnswer.Invalid() }
      return clusters.map { .instances(service, cluster: $0) }
    case .instances(let service, _): try answer.addInstances(api, to: &lists[service, default: [:]])
    case .publishers(let service, let address):
      let holders = try answer.publishers(of: address)
      publishers[ListDifferences.Instance(service: service, address: address)] = holders
      lists[service]?[address]?.holders = holders.isEmpty ? nil : holders
    }
    return []
  }

  var idleMsByHost: [String: Int64] {
    Dictionary((connections ?? []).map { ($0.host, $0.idleMs) }, uniquingKeysWith: min)
  }

  /// In order of their ids.
  var silentConnections: [Registry.Connection] {
    (connections ?? []).filter(\.isSilent).sorted { $0.id < $1.id }
  }

  /// The silent connections, each with the instances that no client outside `silentIDs` has registered too.
  func silentConnections(among silentIDs: Set<String>) -> [Registry.Connection] {
    silentConnections.map { connection in
      var connection = connection
      connection.instances = published[connection.id]?.filter {
        silentIDs.isSuperset(of: publishers[$0] ?? [])
      }
      return connection
    }
  }

  /// The most silent connections of a member that are asked about, and the most instances of each.
  private static let maxSilentCount = 32

  private var lastPage: [Registry.Service] = []
}
