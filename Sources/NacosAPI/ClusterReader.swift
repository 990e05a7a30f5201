import Console
import Detectors
import Events
import Outputs
import Primitives

/// Reads the registry of every member in parallel, one read at a time; nothing blocks.
///
/// A full read finds the members, asks each for its namespaces and counters, and then for its services.
final class ClusterReader {
  private enum Phase {
    case idle, members, overview, lists
  }

  private(set) var registry: Registry
  let login: APILogin
  let proxy: PodProxy?
  /// The most requests that a member got for its lists in the last read, and how long those took, in ms.
  private(set) var cost: (requests: Int, milliseconds: Int64) = (0, 0)
  /// Whether a member has not found a service since the last full read.
  private(set) var missedService = false

  private let settings: APISettings
  /// The node names from the `--cluster` file, by address.
  private let names: [String: String]
  private let watched: InputText?
  private let patience: Registry.Patience
  private let search: MemberSearch
  private var hasReachedMember = false

  private var phase = Phase.idle
  private var readers: [(member: String, reader: NodeReader)] = []
  private var overviews: [String: NodeAnswers] = [:]
  private var failures: [String: Bilingual] = [:]
  /// The members among `failures` that rejected the connection.
  private var refusing: Set<String> = []
  /// The start of the read and of its requests for lists, in ms since the epoch.
  private var (began, listsBegan): (Int64, Int64) = (0, 0)
  private var namespaces: Set<String> = []
  /// The services of the current read; nil for all.
  private var services: Set<Registry.Service>?

  private static let maxNamespaces = 1_000

  /// True if a waiting check does not read everything again before it passes.
  var isLarge: Bool { registry.instanceCount > 10_000 }
  var isReading: Bool { phase != .idle }
  var descriptors: [Int32] { search.descriptors + readers.compactMap(\.reader.descriptor) }
  private var source: String { settings.entries[0].typed }

  /// `watched` is the IP or ip:port of a deploy check.
  init(
    _ settings: APISettings, continuing registry: Registry, names: [String: String],
    watched: InputText?, proxy: PodProxy?,
    _ patience: Registry.Patience, _ environment: (String) -> String?
  ) {
    (self.settings, self.registry, self.names) = (settings, registry, names)
    (self.watched, self.proxy, self.patience) = (watched, proxy, patience)
    login = APILogin(for: settings.entries[0], environment)
    search = MemberSearch(settings, login: login, proxy: proxy)
  }

  /// Starts to read everything, also in the namespaces that the logs name.
  func beginFullRead(loggedNamespaces: Set<String>) {
    (phase, began, failures, services) = (.members, WallClock.milliseconds, [:], nil)
    namespaces =
      settings.limitsNamespaces
      ? Set(settings.namespaces)
      : registry.usedNamespaces.union(settings.namespaces + ["public"])
        .union(loggedNamespaces.filter(APISettings.isUsualNamespace))
    // A member that leaves the lists during a check may still have consumers.
    search.begin(after: registry.members, keeping: watched != nil)
  }

  /// Starts to read these services from the members that answered last time.
  func beginRead(of services: Set<Registry.Service>) {
    (began, self.services) = (WallClock.milliseconds, services)
    failures = Dictionary(firstOf: registry.failures.map { ($0.source, $0.reason) })
    askMembers(.lists) { _ in services.map(APIQuestion.clusters) }
  }

  /// Advances the read, and returns true if that has completed it.
  func poll() -> Bool {
    if phase == .members {
      guard search.poll() else { return false }
      recordMembers()
    }
    while isReading {
      for (_, reader) in readers { reader.poll() }
      guard readers.allSatisfy(\.reader.isDone) else { return false }
      for (member, reader) in readers { reader.failure.map { fail(member, $0) } }
      guard phase == .overview else {
        recordLists()
        return true
      }
      recordOverviews()
    }
    return false
  }

  private func recordMembers() {
    var members = search.members
    for index in members.indices {
      members[index].name = name(of: members[index].address)
    }
    registry.setMembers(members)
    if members.contains(where: { search.failures[$0.address]?.cause.isWithoutResponse != true }) {
      hasReachedMember = true
    }
    for (source, failure) in search.failures { fail(source, failure) }
    // Every node of 3.x would get the same list from the database.
    var needsList = !settings.limitsNamespaces
    askMembers(.overview) { node in
      var counters: [APIQuestion] = watched == nil ? [.metrics, .switches] : [.metrics]
      if needsConnections(of: node) { counters.append(.connections) }
      if node.api == .v1 {
        return settings.limitsNamespaces ? counters : [.serviceNames] + counters
      }
      defer { needsList = false }
      return needsList ? [.namespaces] + counters : counters
    }
  }

  /// The list of connections is long, and tells something only on the releases that keep dead ones.
  private func needsConnections(of node: APINode) -> Bool {
    watched == nil
      && NacosBug.causes(.deadConnection, on: node.version.flatMap { ServerVersion($0) })
  }

  private func name(of address: String) -> String? {
    let host = search.node(of: address).host
    let given = settings.entries.first { $0.host == host }?.node ?? names[host]
    guard given == nil, let pods = proxy?.pods else { return given }
    if let pod = pods[host] { return pod.entry.node ?? pod.name }
    // A member keeps its name while its pod is gone, unless a pod with another IP has taken it.
    let former = registry.members.first { $0.address == address }?.name
    return pods.pods.contains { $0.name == former } ? nil : former
  }

  private func recordOverviews() {
    overviews = Dictionary(firstOf: readers.map { ($0.member, $0.reader.answers) })
    for answers in overviews.values {
      // No request can name the empty id, under which gRPC clients can register.
      namespaces.formUnion(
        (answers.namespaces ?? []) + (answers.serviceCounts ?? [:]).keys.filter { !$0.isEmpty })
    }
    if namespaces.count > Self.maxNamespaces {
      failures[source] = APIWords.tooManyNamespaces(count: Self.maxNamespaces)
      registry.setMembers([])
    }
    askMembers(.lists) { node in
      namespaces.sorted().flatMap { node.pages(of: $0, isCheck: watched != nil) }
    }
  }

  /// Asks each member that has not failed.
  private func askMembers(_ next: Phase, _ questions: (APINode) -> [APIQuestion]) {
    (phase, listsBegan) = (next, WallClock.milliseconds)
    readers = registry.members.filter { failures[$0.address] == nil }.map { member in
      let node = search.node(of: member.address)
      return (member.address, NodeReader(node, asking: questions(node), watched: watched))
    }
  }

  private func fail(_ source: String, _ failure: (reason: Bilingual, cause: NodeReader.Cause)) {
    let reason = failure.reason
    guard failure.cause.isWithoutResponse,
      let member = registry.members.first(where: { $0.address == source })
    else {
      return failures[source] = failure.reason
    }
    if failure.cause == .unreachable { refusing.insert(source) }
    // A member that has answered in this run is more likely restarting than retired.
    if search.isCalledDown(source), !member.hasAnswered {
      return failures[source] = APIWords.downMember(reason: reason, address: source)
    }
    failures[source] =
      hasReachedMember || proxy != nil ? reason : APIWords.unreachableMember(reason: reason)
  }

  private func recordLists() {
    let answered = readers.filter { $0.reader.failure == nil }
    for (address, reader) in answered {
      registry.record(
        reader.answers.lists, of: address, about: services, at: reader.answeredAt, watched: watched)
    }
    let ended = max(began, WallClock.milliseconds)
    registry.setFailures(failures, refusing: refusing, at: began)
    refusing = []
    if services == nil {
      registry.setNamespaces(Array(namespaces), at: ended)
      recordCoverage(Dictionary(firstOf: answered.map { ($0.member, $0.reader.answers) }))
    }
    if services != nil, watched != nil, isLarge, case let note = APIWords.readOnlyOnce,
      !registry.notes.contains(note)
    {
      registry.notes.append(note)
    }
    registry.finishRead(of: services, during: began...ended, patience)
    missedService =
      services != nil && (missedService || answered.contains(where: \.reader.missedService))
    cost = (
      answered.map(\.reader.requestCount).max() ?? 0,
      answered.isEmpty ? 0 : max(0, (answered.map(\.reader.answeredAt).max() ?? 0) - listsBegan)
    )
    (phase, readers) = (.idle, [])
  }

  /// True if a member has no request for its counters, as opposed to one that failed or was denied.
  private func hasNoCounters(_ address: String) -> Bool {
    let node = search.node(of: address)
    return node.absentPaths.contains(APIQuestion.metrics.path(node.api))
  }

  /// Records the counters of the members, and what the read may have missed.
  private func recordCoverage(_ lists: [String: NodeAnswers]) {
    var members = registry.members
    var unread: [Int] = []
    let silentIDs = Set(overviews.values.flatMap(\.silentConnections).map(\.id))
    for index in members.indices {
      guard let read = lists[members[index].address],
        let overview = overviews[members[index].address]
      else { continue }
      members[index].facts.listBytes = read.listBytes
      members[index].facts.switches = overview.switches ?? Registry.Switches()
      members[index].facts.idleMsByHost = overview.idleMsByHost
      members[index].facts.silentConnections = overview.silentConnections(among: silentIDs)
      members[index].facts.clientCount = overview.metrics?.clients
      members[index].facts.connectionCount = overview.metrics?.connections
      let count =
        overview.serviceCounts.map { $0[""] ?? 0 }
        ?? overview.metrics?.services.map { max(0, $0 - read.lists.count) }
      unread += count.map { [$0] } ?? []
    }
    registry.setMembers(members)
    var doubts = [search.doubt].compactMap(\.self)
    var notes = settings.excludedMembers.sorted().map { APIWords.excluded(address: $0) }
    if watched != nil, members.contains(where: { lists[$0.address] != nil && $0.facts.view == nil })
    {
      notes.append(APIWords.noMemberLists)
    }
    let unchecked = lists.keys.filter {
      overviews[$0]?.connections == nil && needsConnections(of: search.node(of: $0))
    }
    if !unchecked.isEmpty {
      notes.append(
        APIWords.noConnections(
          names: StatusVerdict.abbreviated(unchecked.sorted()).joined(separator: ", ")))
    }
    let listed = StatusVerdict.abbreviated(namespaces.sorted()).joined(separator: ", ")
    // A count can be 15 s old, so only a check doubts on the word of one member.
    let count = (watched == nil ? unread.min() : unread.max()) ?? 0
    if settings.limitsNamespaces {
      notes.append(APIWords.onlyNamespaces(names: listed))
    } else if count > 0 {
      doubts.append(APIWords.unlistedNamespace(count: count, names: listed))
    } else if unread.isEmpty, overviews.values.contains(where: { $0.namespaces != nil }),
      watched == nil || lists.keys.allSatisfy(hasNoCounters)
    {
      notes.append(APIWords.createdNamespaces(names: listed))
    } else if unread.isEmpty, !lists.isEmpty {
      doubts.append(APIWords.noNamespaces(names: listed))
    }
    registry.doubts = doubts.map { Registry.Failure(source: source, reason: $0, since: began) }
    registry.notes = notes
  }
}
