import Cluster
import Events
import Primitives

/// Decides which events concern a traced subject.
///
/// The same few names recur in many events, so results are cached by id.
struct TraceMatcher: Sendable {
  let subject: TraceSubject
  private var services = MatchCache()
  private var addresses = MatchCache()
  private var clients = MatchCache()
  private var hosts = MatchCache()
  private var texts = MatchCache()
  /// The applications that the subject names; all their events match.
  private var applications: [NodeID] = []

  init(_ subject: TraceSubject) { self.subject = subject }

  mutating func findApplications(in analyzer: Analyzer) {
    applications = analyzer.clusterState.applications.filter {
      analyzer.nodeNames[$0] == subject.text
    }
  }

  /// Whether an event from the merged timeline concerns the subject.
  ///
  /// The event's `written` is in UTC, while a time subject is in the node's local time.
  mutating func matches(_ event: Event, zoneMinutes: Int, _ names: SymbolTable) -> Bool {
    if let moment = subject.moment {
      return moment.holds(event.written.milliseconds + Int64(zoneMinutes) * 60_000)
    }
    if applications.contains(event.node) { return true }
    let service = event.instance.isNone ? event.service : names.service(event.instance)
    if !service.isNone, isAbout(service, names) { return true }
    if !event.instance.isNone, isAbout(names.address(event.instance), names) { return true }
    if !event.client.isNone {
      if isAbout(event.client, names) { return true }
      if event.instance.isNone, isFromTracedHost(event.client, names) { return true }
    }
    for name in [event.peer, event.name, event.other] where !name.isNone {
      if isAbout(name, names) { return true }
    }
    return false
  }

  private mutating func isAbout(_ id: ServiceID, _ names: SymbolTable) -> Bool {
    if let known = services[id.rawValue] { return known }
    let (group, name) = (names.group(id), names.serviceName(id))
    let texts = [name, group, "\(group)@@\(name)", names.namespace(id)]
    return services.store(
      subject.isPart
        ? texts.contains { subject.word.isIn($0) } : texts.contains(subject.text), of: id.rawValue)
  }

  private mutating func isAbout(_ id: AddressID, _ names: SymbolTable) -> Bool {
    addresses[id.rawValue]
      ?? addresses.store(
        names.text(id) == subject.text || names.text(names.ip(id)) == subject.text
          || subject.isPart && subject.word.isIn(names.text(id)), of: id.rawValue)
  }

  private mutating func isAbout(_ id: ClientID, _ names: SymbolTable) -> Bool {
    clients[id.rawValue]
      ?? clients.store(
        names.text(id) == subject.text || subject.word.isIn(names.text(id)), of: id.rawValue)
  }

  mutating func isAbout(_ id: NameID, _ names: SymbolTable) -> Bool {
    texts[id.rawValue] ?? texts.store(subject.word.isIn(names.text(id)), of: id.rawValue)
  }

  /// Whether the client is a connection from the host of the traced ip:port.
  private mutating func isFromTracedHost(_ id: ClientID, _ names: SymbolTable) -> Bool {
    hosts[id.rawValue]
      ?? hosts.store(
        names.isConnection(id) && subject.text.hasPrefix(names.text(names.ip(id)) + ":"),
        of: id.rawValue)
  }

  /// Whether the given service, instance or client matches the subject.
  mutating func matches(
    _ service: ServiceID, _ instance: InstanceID, _ client: ClientID, _ names: SymbolTable
  ) -> Bool {
    if isAbout(service, names) { return true }
    if !instance.isNone { return isAbout(names.address(instance), names) }
    let address = names.address(client)
    return isAbout(client, names) || isFromTracedHost(client, names)
      || !address.isNone && isAbout(address, names)
  }
}

/// Selects the traced instances and clients for the visibility history, with one matcher per trace.
struct TraceSubjectFilter: TraceFilter {
  private var matchers: [TraceMatcher]

  init(_ traces: [TraceEventCollector]) { matchers = traces.map(\.matcher) }

  mutating func first(
    _ service: ServiceID, _ instance: InstanceID, _ client: ClientID, _ names: SymbolTable
  ) -> Int? {
    for index in matchers.indices
    where matchers[index].matches(service, instance, client, names) { return index }
    return nil
  }
}

/// A cache of match results, indexed by dense id.
private struct MatchCache: Sendable {
  /// The result for each id: 0 for unknown, 1 for no match, 2 for a match.
  private var known: [UInt8] = []

  subscript(_ id: UInt32) -> Bool? {
    id < known.count && known[Int(id)] != 0 ? known[Int(id)] == 2 : nil
  }

  mutating func store(_ verdict: Bool, of id: UInt32) -> Bool {
    let missing = Int(id) + 1 - known.count
    if missing > 0 { known += repeatElement(0, count: max(missing, known.count)) }
    known[Int(id)] = verdict ? 2 : 1
    return verdict
  }
}
