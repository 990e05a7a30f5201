import Primitives

// Lists of instances as naming-event.log of 1.x writes them.
//
//     … ips: 10.0.4.11:9001_true,10.0.4.12:9001_false,
//     … content: [10.0.4.12:9001:unknown:DEFAULT_1.0_true_false_DEFAULT]
extension EventExtractor {
  /// Compares an `[IP-UPDATED]` list with the service's previous list, and emits an event per added or removed
  /// instance.
  mutating func emitList(
    _ record: Record, in buffer: Span<UInt8>, names: SymbolTable, into events: inout EventBatch
  ) {
    var made = event(.listed, record, in: buffer)
    made.service = listService(in: buffer, names: names)
    guard !made.service.isNone else { return }
    if !pendingWeights.isEmpty { emitWeightChanges(of: made.service, names: names, into: &events) }
    let fresh = addresses(in: buffer, names: names)
    let old = lists[made.service]
    made.b = old == nil ? 1 : 0
    let before = Set(old ?? [])
    var removed: Set<AddressID> = []
    for one in pendingRemovals
    where names.serviceName(names.service(one)) == names.serviceName(made.service) {
      removed.insert(names.address(one))
    }
    let dropped = takeDropped(of: made.service, names: names)
    for address in fresh {
      let stays = removed.contains(address)
      guard stays || !before.contains(address) || dropped.contains(address) else { continue }
      (made.instance, made.c) = (names.instance(made.service, address), stays ? 1 : 0)
      events.append(made)
    }
    pendingRemovals.removeAll(keepingCapacity: true)
    made.c = 0
    made.kind = .unlisted
    let still = Set(fresh)
    for address in old ?? [] where !still.contains(address) {
      made.instance = names.instance(made.service, address)
      events.append(made)
    }
    lists[made.service] = fresh
  }

  /// Returns and forgets the addresses that a service lost without a list, and stores those of other services.
  ///
  /// The deletion of a whole datum is logged as `{IP-DEAD}` alone, so the previous list still has its instances.
  private mutating func takeDropped(of service: ServiceID, names: SymbolTable) -> [AddressID] {
    guard !pendingRemovals.isEmpty || !removalsWithoutList.isEmpty else { return [] }
    for one in pendingRemovals
    where names.serviceName(names.service(one)) != names.serviceName(service) {
      removalsWithoutList[names.serviceName(names.service(one)), default: []].insert(one)
    }
    return (removalsWithoutList.removeValue(forKey: names.serviceName(service)) ?? []).map(
      names.address)
  }

  private static let weightChange = LineExpression(
    known: #".*?_([\d.]+)_(?:true|false)_.*->.*?_([\d.]+)_(?:true|false)_"#)
  private static let maxPending = 1_024

  /// Stores the weight change in an `{IP-UPDATED}` line, which names no namespace.
  mutating func storeWeightChange(_ record: Record, in buffer: Span<UInt8>, names: SymbolTable) {
    let text = (Int(captured[.json].start)..<Int(captured[.json].end)).map { buffer[$0] }
    guard let groups = Self.weightChange.match(text[...]), let old = groups[1], let new = groups[2],
      let address = addresses(in: buffer, names: names).first,
      pendingWeights.count < Self.maxPending
    else { return }
    var made = event(.datumWeight, record, in: buffer)
    made.service = listService(in: buffer, names: names)
    made.c = InstanceWeight(ByteRange(new.lowerBound, new.upperBound), in: text.span)?.stored ?? 0
    made.d = InstanceWeight(ByteRange(old.lowerBound, old.upperBound), in: text.span)?.stored ?? 0
    pendingWeights.append((made, address))
  }

  /// Emits the stored weight changes of a service; `Service.updateIPs` logs its list right after them.
  private mutating func emitWeightChanges(
    of service: ServiceID, names: SymbolTable, into events: inout EventBatch
  ) {
    for (var made, address) in pendingWeights
    where names.serviceName(made.service) == names.serviceName(service)
      && names.group(made.service) == names.group(service)
    {
      (made.service, made.instance) = (service, names.instance(service, address))
      events.append(made)
    }
    pendingWeights.removeAll()
  }

  /// Emits an `unlisted` event for each instance in an `{IP-DEAD}` line.
  mutating func emitUnlisted(
    _ record: Record, in buffer: Span<UInt8>, names: SymbolTable, into events: inout EventBatch
  ) {
    var made = event(.unlisted, record, in: buffer)
    made.service = listService(in: buffer, names: names)
    made.b = 1
    for address in addresses(in: buffer, names: names) {
      made.instance = names.instance(made.service, address)
      guard !made.instance.isNone else { continue }
      events.append(made)
      if pendingRemovals.count < Self.maxPending { pendingRemovals.append(made.instance) }
    }
  }

  private mutating func listService(in buffer: Span<UInt8>, names: SymbolTable) -> ServiceID {
    cache.service(
      namespace: captured[.namespace], group: captured[.group], name: captured[.service],
      in: buffer, names: names)
  }

  /// Returns the distinct `ip:port` addresses in the captured instance list, in order.
  /// - Complexity: O(bytes of the list)
  private func addresses(in buffer: Span<UInt8>, names: SymbolTable) -> [AddressID] {
    var found: [AddressID] = []
    var seen: Set<AddressID> = []
    Self.each(captured[.json], in: buffer) { item in
      let end = Int(item.end)
      guard let colon = ByteSearch.find(UInt8(ascii: ":"), in: buffer, range: item) else { return }
      // The port ends at the first non-digit.
      var stop = colon + 1
      while stop < end, buffer[stop].isDigit { stop += 1 }
      let address = names.address(buffer.extracting(Int(item.start)..<stop))
      if !address.isNone, seen.insert(address).inserted { found.append(address) }
    }
    return found
  }
}

/// The state of one instance in a 1.x datum (a service's instance list).
struct DatumInstanceState {
  var address: AddressID
  var isEnabled: Bool
  var isHealthy: Bool
  var weight: InstanceWeight?
}

extension EventExtractor {
  /// Emits the differences between the instance list in a 1.x `datum is changed` record and that list's previous
  /// version in this source.
  ///
  /// Added instances and changes of `enabled`, `healthy` or weight come first, in list order, then removed instances.
  /// Without differences the event is `datumSame`. An instance added as disabled produces `datumAdded`, then
  /// `datumDisabled`. Truncated JSON produces no events, and the key's next datum counts as its first.
  mutating func emitDatum(
    _ record: Record, in buffer: Span<UInt8>, names: SymbolTable, into events: inout EventBatch
  ) {
    let (service, flags) = EventExtractor.service(
      ofDatum: captured[.key], [], in: buffer, &cache, names)
    guard !service.isNone else { return }
    let key = UInt64(service.rawValue) << 1 | (flags.contains(.persistent) ? 1 : 0)
    // The capture ends with the first line; so does the JSON.
    guard let fresh = readDatum(service, in: buffer, names: names) else {
      datums[key] = nil
      return
    }
    var made = event(.datumSame, record, in: buffer)
    made.service = service
    made.flags = flags
    let old = datums[key]
    made.b = old == nil ? 1 : 0
    let count = events.count
    compare(old ?? [], fresh, made, names: names, into: &events)
    if events.count == count { events.append(made) }
    datums[key] = fresh
  }

  /// Parses the instances in the captured JSON; nil if it is truncated.
  private mutating func readDatum(
    _ service: ServiceID, in buffer: Span<UInt8>, names: SymbolTable
  ) -> [DatumInstanceState]? {
    guard captured[.json].exists else { return nil }
    var scanner = captured.jsonScanner
    guard scanner.openList(in: buffer) else { return nil }
    var entries: [DatumInstanceState] = []
    while let found = scanner.next(in: buffer) {
      let address = cache.address(ip: found.ip, port: found.port, in: buffer, names: names)
      guard !address.isNone else { continue }
      if found.cluster.exists {
        names.setCluster(
          names.instance(service, address), EventExtractor.name(found.cluster, in: buffer, names))
      }
      entries.append(
        DatumInstanceState(
          address: address, isEnabled: found.enabled != 0, isHealthy: found.healthy != 0,
          weight: InstanceWeight(found.weight, in: buffer)))
    }
    return scanner.isComplete ? entries : nil
  }

  private func compare(
    _ old: [DatumInstanceState], _ fresh: [DatumInstanceState], _ template: Event,
    names: SymbolTable,
    into events: inout EventBatch
  ) {
    var made = template
    func append(_ kind: EventKind, _ address: AddressID, _ names: SymbolTable) {
      made.kind = kind
      made.instance = names.instance(template.service, address)
      events.append(made)
    }
    var before: [AddressID: DatumInstanceState] = [:]
    for entry in old { before[entry.address] = entry }
    var still: Set<AddressID> = []
    for entry in fresh where still.insert(entry.address).inserted {
      guard let was = before[entry.address] else {
        append(.datumAdded, entry.address, names)
        if !entry.isEnabled { append(.datumDisabled, entry.address, names) }
        if !entry.isHealthy { append(.datumUnhealthy, entry.address, names) }
        continue
      }
      if entry.isEnabled != was.isEnabled {
        append(entry.isEnabled ? .datumEnabled : .datumDisabled, entry.address, names)
      }
      if entry.isHealthy != was.isHealthy {
        append(entry.isHealthy ? .datumHealthy : .datumUnhealthy, entry.address, names)
      }
      if let weight = entry.weight, let former = was.weight, weight != former {
        (made.c, made.d) = (weight.stored, former.stored)
        append(.datumWeight, entry.address, names)
        (made.c, made.d) = (0, 0)
      }
    }
    var gone: Set<AddressID> = []
    for entry in old
    where !still.contains(entry.address) && gone.insert(entry.address).inserted {
      append(.datumRemoved, entry.address, names)
    }
  }
}

// Permission checks in core-auth.log, which list the parts of their resource since 2.1:
//
//     auth permission: Permission{resource='Resource{namespaceId='public', group='DEFAULT_GROUP', name='orders', type='naming',
//     properties={action=w}}', action='w'}, nacosUser: …
extension EventExtractor {
  /// Emits a `changeChecked` event for the service named in a permission check.
  ///
  /// Source: `Resource.toString`, 2.1 and later. For gRPC requests a different property comes first.
  mutating func emitChecked(
    _ record: Record, in buffer: Span<UInt8>, names: SymbolTable, into events: inout EventBatch
  ) {
    guard
      let kind = ByteSearch.find(
        "', type='naming', properties={action=w}", in: buffer, range: record.message),
      let namespace = EventExtractor.value("namespaceId='", record.message, to: kind, in: buffer),
      let group = EventExtractor.value("', group='", record.message, to: kind, in: buffer),
      let name = EventExtractor.value("', name='", record.message, to: kind, in: buffer),
      !name.isEmpty
    else { return }
    var made = event(.changeChecked, record, in: buffer)
    made.service = cache.service(
      namespace: namespace, group: group, name: name, in: buffer, names: names)
    events.append(made)
  }

  /// Returns the range between `key` and the next single quote.
  private static func value(
    _ key: StaticString, _ message: ByteRange, to end: Int, in buffer: Span<UInt8>
  ) -> ByteRange? {
    let whole = ByteRange(Int(message.start), end)
    guard let found = ByteSearch.find(key, in: buffer, range: whole) else { return nil }
    let start = found + key.utf8CodeUnitCount
    let stop = ByteSearch.find(UInt8(ascii: "'"), in: buffer, range: ByteRange(start, end)) ?? end
    return ByteRange(start, stop)
  }
}

/// Finds the permission checks in core-auth.log that belong to instance updates, whose parameters may be missing from
/// the access log.
///
///     auth start, request: PUT /v3/console/ns/instance                          `recordRequest`
///     auth permission: Permission{resource='Resource{… name='orders', … }…      `belongsToUpdate`
///
/// Lines from different threads interleave, so one permission is accepted per pending request; the right one is among
/// them.
struct PermissionCheckTracker {
  /// The maximum delay in ms between a request and its permission line; observed delays are at most 2 ms.
  private static let maxDelayMs: Int64 = 20

  /// The number of requests that may still await their permission line; `newest` is the time of the last one.
  private var waiting = 0
  private var newest = Int64.min
  /// The number of upcoming permission lines that may belong to an instance update, until the time `limit`.
  private var due = 0
  private var limit = Int64.min

  /// Records the line that starts a request's permission check.
  @inline(__always)
  mutating func recordRequest(_ record: Record, in buffer: Span<UInt8>) {
    if record.timestamp > newest &+ PermissionCheckTracker.maxDelayMs { waiting = 0 }
    waiting &+= 1
    newest = record.timestamp
    if due > 0 { due &+= 1 }
    guard PermissionCheckTracker.isChange(record.message, in: buffer) else { return }
    due = max(due, waiting)
    limit = record.timestamp &+ PermissionCheckTracker.maxDelayMs
  }

  /// Records the skipped repeats of the last request, which are too close to it for any request to expire.
  mutating func recordRepeats(_ count: Int) {
    assert(RecordBatch.SkippedRepeats.maxSpanMs <= PermissionCheckTracker.maxDelayMs)
    waiting &+= count
    if due > 0 { due &+= count }
  }

  /// Consumes a permission line and returns whether it may belong to an instance update.
  @inline(__always)
  mutating func belongsToUpdate(_ record: Record) -> Bool {
    if waiting > 0 { waiting &-= 1 }
    guard due > 0 else { return false }
    due = record.timestamp > limit ? 0 : due &- 1
    return record.timestamp <= limit
  }

  /// Whether the message names an instance update, such as `PUT /nacos/v1/ns/instance`.
  private static func isChange(_ message: ByteRange, in buffer: Span<UInt8>) -> Bool {
    let end: StaticString = "/ns/instance"
    let start = Int(message.end) - end.utf8CodeUnitCount
    guard start > Int(message.start),
      ByteSearch.equals(buffer, range: ByteRange(start, Int(message.end)), end)
    else { return false }
    return ByteSearch.find("request: PUT ", in: buffer, range: message) != nil
      || ByteSearch.find("request: PATCH ", in: buffer, range: message) != nil
  }
}
