import Primitives

// The Java client logs each change of a list as differences, followed by the whole list:
//
//     removed ips(1) service: DEFAULT_GROUP@@orders -> [{"ip":"10.0.4.12","port":8080,"healthy":true,…}]
//     current ips:(2) service: DEFAULT_GROUP@@orders -> [{…},{…}]
//
// A subscription to some clusters appends them to the name: `DEFAULT_GROUP@@orders@@east,west`.
// Source: `HostReactor` (1.x), `ServiceInfoHolder` and `InstancesDiffer` (2.x, 3.x).
// The Go and Python clients log only whole lists, and the Node client only differences.

/// The instances of one service according to the lines of one application log so far.
struct LoggedConsumerList {
  struct Entry: Equatable {
    var address: AddressID
    var cluster: NameID
    var isHealthy: Bool
    var weight: InstanceWeight?
  }

  var entries: [AddressID: Entry] = [:]
  /// Whether a whole list has been read, so that an instance without an entry is not in the list.
  var isKnown = false
  /// The start of the client that logged this list, for one that logs only differences.
  var clientStart: Int64?
}

/// How an instance came to be in a consumer's list.
package enum ListEntryOrigin: Int64, Sendable {
  /// The client was notified of a change.
  case change
  /// The instance was already there when the log first shows the list.
  case beforeLog
  /// The instance is in the answer to a new subscription.
  case subscription
}

extension Event {
  /// The origin of the instance in a `consumerAdded`, `consumerChanged` or `consumerDropped` event.
  package var listEntryOrigin: ListEntryOrigin { ListEntryOrigin(rawValue: b) ?? .change }
  /// Whether the consumer's list has the instance as healthy and enabled.
  package var isListedHealthy: Bool { d == 1 }
  /// Whether all instances of a `listReceived` or `listEmptied` event are known.
  package var isListComplete: Bool { d == 1 }
}

extension EventExtractor {
  private struct ListLine {
    /// An event with the line's origin and service.
    var template: Event
    /// The subscribed clusters; empty for all.
    var clusters: [NameID]
    /// The same as logged.
    var subscription = NameID.none
    var entries: [LoggedConsumerList.Entry] = []
    /// The number of instances that the line announces, which exceeds `entries` if it was truncated.
    var size = 0
    var isWhole = false

    func covers(_ entry: LoggedConsumerList.Entry) -> Bool {
      clusters.isEmpty || clusters.contains(entry.cluster)
    }

    func event(
      _ kind: EventKind, _ entry: LoggedConsumerList.Entry, _ origin: ListEntryOrigin,
      _ names: SymbolTable
    ) -> Event {
      var made = template
      made.kind = kind
      made.instance = names.instance(made.service, entry.address)
      made.b = origin.rawValue
      made.c = entry.weight?.stored ?? 0
      made.d = entry.isHealthy ? 1 : 0
      names.setCluster(made.instance, entry.cluster)
      return made
    }
  }

  /// Emits an event for each instance that a line adds to, changes in or removes from a consumer's list.
  mutating func emitConsumerList(
    _ settings: ExtractionPlan.PatternExtractionSettings, _ record: Record, in buffer: Span<UInt8>,
    names: SymbolTable, into events: inout EventBatch
  ) {
    guard let line = readListLine(settings.kind, record, in: buffer, names) else { return }
    var list = consumerLists.removeValue(forKey: line.template.service) ?? LoggedConsumerList()
    let isFirst = settings.a == 1 && isFirstList(line, after: list, at: record.timestamp)
    list.isKnown = list.isKnown || isFirst
    list.clientStart = clientStart
    switch isFirst ? .listReceived : settings.kind {
    case .consumerAdded:
      // Also for known instances: the application may have restarted, which only its other log shows.
      let origin = ListEntryOrigin(rawValue: settings.b) ?? .change
      for entry in line.entries {
        list.entries[entry.address] = entry
        events.append(line.event(.consumerAdded, entry, origin, names))
      }
    case .consumerChanged:
      for entry in line.entries {
        let isNew = list.entries.updateValue(entry, forKey: entry.address) == nil
        events.append(line.event(.consumerChanged, entry, isNew ? .beforeLog : .change, names))
      }
    case .consumerDropped:
      for entry in line.entries {
        // Another subscription may have dropped it already, or have it in another cluster now.
        guard list.entries[entry.address].map(line.covers) ?? !list.isKnown else { continue }
        let isNew = list.entries.removeValue(forKey: entry.address) == nil
        events.append(line.event(.consumerDropped, entry, isNew ? .beforeLog : .change, names))
      }
    default:
      EventExtractor.reconcile(&list, with: line, names, into: &events)
      var summary = line.template
      if isFirst { summary.kind = .listReceived }
      summary.other = line.subscription
      summary.name = EventExtractor.name(captured.name, in: buffer, names)
      summary.c = Int32(clamping: line.size)
      // The differences keep a known list exact even if the whole list is truncated.
      if line.isWhole || list.isKnown && list.entries.values.count(where: line.covers) == line.size
      {
        summary.d = 1
      }
      events.append(summary)
    }
    consumerLists[line.template.service] = list
  }

  /// The longest time from the start of a client to the subscriptions that it makes at once, in ms.
  private static let subscribingMs: Int64 = 10_000

  /// True if a line of new instances is the whole first list of a client that logs only differences.
  private func isFirstList(_ line: ListLine, after list: LoggedConsumerList, at timestamp: Int64)
    -> Bool
  {
    // An instance cannot be new twice to one client.
    if line.entries.contains(where: { list.entries[$0.address] != nil }) { return true }
    guard let clientStart, clientStart != list.clientStart else { return false }
    // Later, the line may be from another client of the same process.
    return list.entries.isEmpty || timestamp &- clientStart <= Self.subscribingMs
  }

  /// Emits the differences in a `current ips` line that no earlier line has shown.
  private static func reconcile(
    _ list: inout LoggedConsumerList, with line: ListLine, _ names: SymbolTable,
    into events: inout EventBatch
  ) {
    for entry in line.entries {
      let old = list.entries.updateValue(entry, forKey: entry.address)
      if old == nil {
        events.append(line.event(.consumerAdded, entry, list.isKnown ? .change : .beforeLog, names))
      } else if old != entry {
        events.append(line.event(.consumerChanged, entry, .change, names))
      }
    }
    guard line.isWhole else { return }
    list.isKnown = true
    let present = Set(line.entries.lazy.map(\.address))
    let gone = list.entries.values.filter { line.covers($0) && !present.contains($0.address) }
    for entry in gone.sorted(by: { names.text($0.address) < names.text($1.address) }) {
      list.entries[entry.address] = nil
      events.append(line.event(.consumerDropped, entry, .change, names))
    }
  }

  private mutating func readListLine(
    _ kind: EventKind, _ record: Record, in buffer: Span<UInt8>, _ names: SymbolTable
  ) -> ListLine? {
    var key = captured[.service].exists ? captured[.service] : captured.name
    guard key.exists else { return nil }
    var line = ListLine(template: event(kind, record, in: buffer), clusters: [])
    if let group = ByteSearch.find("@@", in: buffer, range: key),
      let end = ByteSearch.find("@@", in: buffer, range: ByteRange(group + 2, Int(key.end)))
    {
      let clusters = ByteRange(end + 2, Int(key.end))
      Self.each(clusters, in: buffer) { line.clusters.append(Self.name($0, in: buffer, names)) }
      line.subscription = Self.name(clusters, in: buffer, names)
      key = ByteRange(Int(key.start), end)
    }
    let service = cache.service(
      namespace: captured[.namespace], group: captured[.group], name: key, in: buffer, names: names)
    guard !service.isNone else { return nil }
    line.template.service = service
    var scanner = captured.jsonScanner
    for found in scanner.array(in: buffer) {
      let address = cache.address(ip: found.ip, port: found.port, in: buffer, names: names)
      guard !address.isNone else { continue }
      // The last instance of a truncated line may lack fields.
      let old = consumerLists[service]?.entries[address]
      let cluster = EventExtractor.name(found.cluster, in: buffer, names)
      line.entries.append(
        LoggedConsumerList.Entry(
          address: address,
          cluster: cluster.isNone ? old?.cluster ?? line.clusters.first ?? .none : cluster,
          isHealthy: found.healthy < 0
            ? old?.isHealthy ?? true : found.healthy == 1 && found.enabled != 0,
          weight: InstanceWeight(found.weight, in: buffer) ?? old?.weight))
    }
    let announced = kind == .listEmptied ? 0 : captured.number(.c, in: buffer).map { Int($0) }
    line.size = announced ?? line.entries.count
    line.isWhole = announced.map { $0 == line.entries.count } ?? scanner.isComplete
    return line
  }
}
