import Input
import Reports

/// Reads the registry of every member in parallel, one read at a time; nothing blocks.
///
/// A full read asks each given address for the members, one of them for the namespaces, and then each member for its
/// services. A load balancer reaches any node, so nothing else is asked through a given address.
final class ClusterReader {
  private enum Phase {
    case idle, members, namespaces, lists
  }

  private(set) var registry: Registry
  let login: APILogin
  /// Whether the last read needed several pages for a namespace.
  private(set) var wasPaged = false
  /// The most requests that a member got in the last read.
  private(set) var requestCount = 0

  private let options: APIOptions
  /// The node names from the `--cluster` file, by address.
  private let names: [String: String]
  private let watched: String?
  private let lastingMs: Int64
  private var hasReachedMember = false
  private var apis: [String: APIVersion] = [:]
  /// The only member, if it is asked through the given address: its own is often that of a container.
  private var standalone: (address: String, host: String)?

  private var phase = Phase.idle
  private var readers: [(source: String, reader: NodeReader)] = []
  private var failures: [String: Report.Text] = [:]
  private var began: Int64 = 0
  private var namespaces: Set<String> = []
  /// The services of the current read; nil for all.
  private var services: Set<Registry.Service>?

  private static let maxMembers = 64
  private static let maxNamespaces = 1_000

  var isReading: Bool { phase != .idle }
  var descriptors: [Int32] { readers.compactMap(\.reader.descriptor) }

  /// `watched` and `lastingMs` are passed on to the `Registry`.
  init(
    _ options: APIOptions, continuing registry: Registry, names: [String: String], watched: String?,
    lastingMs: Int64, _ environment: (String) -> String?
  ) {
    (self.options, self.registry, self.names) = (options, registry, names)
    (self.watched, self.lastingMs) = (watched, lastingMs)
    login = APILogin(for: options.entries[0], environment)
  }

  /// Starts to read everything, also in the namespaces that the logs name.
  func beginFullRead(loggedNamespaces: Set<String>) {
    (phase, began, failures, services) = (.members, WallClock.milliseconds, [:], nil)
    namespaces = registry.usedNamespaces.union(options.namespaces + ["public"])
      .union(loggedNamespaces.filter(APIOptions.isNamespace))
    readers = options.entries.map { ($0.typed, reader(of: $0.host, asking: [.members])) }
  }

  /// Starts to read these services from the members that answered last time.
  func beginRead(of services: Set<Registry.Service>) {
    (began, self.services) = (WallClock.milliseconds, services)
    failures = Dictionary(firstOf: registry.failures.map { ($0.source, $0.reason) })
    askMembers(registry.members.filter { $0.answersSince != nil }) { _ in
      services.map(APIQuestion.clusters)
    }
  }

  /// Advances the read, and returns true if that has completed it.
  func poll() -> Bool {
    while isReading {
      for (_, reader) in readers { reader.poll() }
      guard readers.allSatisfy(\.reader.isDone) else { return false }
      switch phase {
      case .members: recordMembers()
      case .namespaces: recordNamespaces()
      case .lists, .idle:
        recordLists()
        return true
      }
    }
    return false
  }

  private func reader(of host: String, asking questions: [APIQuestion]) -> NodeReader {
    // Asking for a removed path would leave a warning in the logs of 3.x, so its paths come first.
    NodeReader(
      host, like: options.entries[0], api: apis[host] ?? .v3, login: login, asking: questions)
  }

  private func recordMembers() {
    let answered = readers.filter { $0.reader.failure == nil }
    var members: [Registry.Member] = []
    for (_, reader) in answered {
      apis[reader.host] = reader.api
      for member in reader.members.prefix(Self.maxMembers + 1) {
        apis[member.address] = APIVersion(release: member.version) ?? reader.api
        members.append(member)
      }
    }
    // Earlier members are still worth asking when the load balancer is down.
    if answered.isEmpty { members = registry.members }
    let addresses = Set(members.map(\.address))
    if let reader = answered.first?.reader {
      standalone = addresses.count == 1 ? (members[0].address, reader.host) : nil
    }
    for (source, reader) in readers where answered.isEmpty || !addresses.contains(reader.host) {
      failures[source] = reader.failure
    }
    if addresses.count > Self.maxMembers {
      failures[readers[0].source] = Report.Text(APIWords.tooManyMembers(count: Self.maxMembers))
      members = []
    }
    for index in members.indices {
      let host = host(of: members[index].address)
      members[index].name = options.entries.first { $0.host == host }?.node ?? names[host]
    }
    registry.setMembers(members)
    apis = apis.filter { host, _ in
      addresses.contains(host) || readers.contains { $0.reader.host == host }
    }
    phase = .namespaces
    readers = answered.prefix(1).map {
      ($0.source, reader(of: $0.reader.host, asking: [.namespaces]))
    }
  }

  private func recordNamespaces() {
    for (source, reader) in readers {
      namespaces.formUnion(reader.namespaces)
      if let failure = reader.failure { failures[source] = failure }
    }
    if namespaces.count > Self.maxNamespaces {
      let reason = APIWords.tooManyNamespaces(count: Self.maxNamespaces)
      failures[options.entries[0].typed] = Report.Text(reason)
      registry.setMembers([])
    }
    askMembers(registry.members) { api in
      namespaces.sorted().map { .page(namespace: $0, number: api.firstPage) }
    }
  }

  private func host(of address: String) -> String {
    standalone.flatMap { $0.address == address ? $0.host : nil } ?? address
  }

  private func askMembers(_ members: [Registry.Member], _ questions: (APIVersion) -> [APIQuestion])
  {
    phase = .lists
    readers = members.map { member in
      let host = host(of: member.address)
      return (member.address, reader(of: host, asking: questions(apis[host] ?? .v3)))
    }
  }

  private func recordLists() {
    if !readers.allSatisfy(\.reader.isUnreachable) { hasReachedMember = true }
    for (address, reader) in readers {
      if let failure = reader.failure {
        for entry in options.entries where entry.host == reader.host { failures[entry.typed] = nil }
        failures[address] =
          hasReachedMember
          ? failure : Report.Text(APIWords.unreachableMember(reason: (failure.en, failure.zh)))
      } else {
        registry.record(
          reader.lists, of: address, about: services, at: reader.answeredAt, watched: watched)
      }
    }
    let ended = max(began, WallClock.milliseconds)
    registry.setFailures(failures, at: began)
    if services == nil { registry.setNamespaces(Array(namespaces), at: ended) }
    registry.finishRead(of: services, during: began...ended, lastingMs: lastingMs)
    wasPaged = readers.contains(where: \.reader.wasPaged)
    requestCount = readers.map(\.reader.requestCount).max() ?? 0
    (phase, readers) = (.idle, [])
  }
}
