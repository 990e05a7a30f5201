import Primitives

extension EventExtractor {
  /// Reads what a match captured and appends the events of the pattern.
  mutating func emit(
    _ match: ScannedBatch.Match, _ found: inout ScannedBatch, _ record: Record,
    in buffer: Span<UInt8>, names: SymbolTable, into events: inout EventBatch
  ) {
    let entry = plan.entries[Int(match.pattern)]
    guard entry.kind != .none else { return }
    captureStorage.load(
      plan.steps[Int(entry.first)..<Int(entry.first + entry.count)], of: found.ranges,
      at: Int(match.first))
    switch entry.kind {
    case .datum: emitDatum(record, in: buffer, names: names, into: &events)
    case .instanceList: emitList(record, in: buffer, names: names, into: &events)
    case .unlisted: emitUnlisted(record, in: buffer, names: names, into: &events)
    case .datumWeight where captured[.json].exists:
      storeWeightChange(record, in: buffer, names: names)
    case .checksumRepair: emitRepairs(record, in: buffer, names: names, into: &events)
    case .version: emitVersion(record, in: buffer, names: names, into: &events)
    case .changeChecked: emitChecked(record, in: buffer, names: names, into: &events)
    case _ where entry.kind.isOfConsumerList && captured[.json].exists:
      emitConsumerList(entry, record, in: buffer, names: names, into: &events)
    default:
      // A restarted node has no data, so do not compare its first datum with earlier ones.
      if entry.kind == .nodeStarting { datums.removeAll() }
      if entry.kind == .clientStarted { clientStart = record.timestamp }
      var made = event(entry.kind, record, in: buffer)
      let numbers = EventNumbers(captured, entry, in: buffer)
      made.a = numbers.a
      made.b = numbers.b
      made.c = numbers.c
      made.d = numbers.d
      var naming = EventDraft.NameRanges()
      naming.fill(captured, in: buffer)
      let named = internNames(&naming, in: buffer, names: names)
      made.flags = numbers.flags.union(named.flags)
      made.name = named.name
      made.peer = named.peer
      made.client = named.client
      made.service = named.service
      if entry.kind == .raftNoLeader, made.name.isNone {
        made.name = EventExtractor.group(below: record, in: buffer, names)
      }
      fill(&made, in: buffer, names: names)
      if made.kind == .autoDeleteFailed {
        if EventExtractor.isClientDead(record, in: buffer) { made.b = 1 }
        if EventExtractor.isRefused(record, in: buffer) { made.b = 2 }
      }
      if made.kind == .copyFailed {
        made.b = record.contains("BatchInstancePublishInfo", in: buffer) ? 1 : 0
      }
      if captured[.keys].exists {
        // One event for each list of the message: they share evidence and digest.
        let plain = made.flags
        Self.each(captured[.keys], in: buffer) { key in
          (made.service, made.flags) = EventExtractor.service(
            ofDatum: key, plain, in: buffer, &cache, names)
          events.append(made)
        }
        if captured[.keys].isEmpty { events.append(made) }
      } else {
        events.append(made)
      }
    }
  }

  /// Whether the record reports status 401 or 403, which may follow a multi-line response body.
  private static func isRefused(_ record: Record, in buffer: Span<UInt8>) -> Bool {
    record.contains("resp code: 403", in: buffer) || record.contains("resp code: 401", in: buffer)
  }

  /// Fills in the kind-specific fields that an `EventDraft` cannot hold.
  private mutating func fill(_ event: inout Event, in buffer: Span<UInt8>, names: SymbolTable) {
    switch event.kind {
    case .raftLeader, .raftBecameLeader: fillLeader(&event, in: buffer, names: names)
    case .raftMembers, .raftExcluded:
      event.peer = EventExtractor.name(captured[.address], in: buffer, names)
      event.other = EventExtractor.name(captured[.members], in: buffer, names)
    case .healthyListChanged, .memberList, .nodeStarting:
      fillMembers(&event, in: buffer, names: names)
    case .memberState, .selfUnlisted, .strangerReported, .portUnanswered:
      fillMember(&event, in: buffer, names: names)
    case .metadataExpired: fillMetadata(&event, in: buffer, names: names)
    case .autoDelete, .autoDeleteFailed: fillInstanceJSON(&event, in: buffer, names: names)
    default: fillAddress(&event, in: buffer, names: names)
    }
  }

  private mutating func fillLeader(_ event: inout Event, in buffer: Span<UInt8>, names: SymbolTable)
  {
    let range = captured[.leader]
    let isNone = range.isEmpty || ByteSearch.equals(buffer, range: range, "null")
    event.other = EventExtractor.name(captured[.members], in: buffer, names)
    if isNone {
      // `NacosStateMachine.onConfigurationCommitted` publishes the members without a leader.
      event.kind = event.other.isNone ? .raftNoLeader : .raftMembers
    } else {
      event.peer = EventExtractor.name(range, in: buffer, names)
      if event.kind == .raftBecameLeader {
        event.b = EventExtractor.members(captured[.members], in: buffer)
      }
    }
  }

  /// Returns the raft group named in a record's exception, as in `Fail to get leader of group G, Unknown leader`.
  private static func group(
    below record: Record, in buffer: Span<UInt8>, _ names: SymbolTable
  ) -> NameID {
    let whole = buffer.extracting(0..<Int(record.bytes.end))
    let words: StaticString = "leader of group "
    guard let found = ByteSearch.find(words, in: whole, from: Int(record.message.end)) else {
      return .none
    }
    let start = found + words.utf8CodeUnitCount
    var end = start
    while end < whole.count, whole[end] > UInt8(ascii: " "), whole[end] != UInt8(ascii: ",") {
      end += 1
    }
    return name(ByteRange(start, end), in: buffer, names)
  }

  private mutating func fillMembers(
    _ event: inout Event, in buffer: Span<UInt8>, names: SymbolTable
  ) {
    if captured[.members].exists {
      event.name = EventExtractor.name(captured[.members], in: buffer, names)
      if event.kind != .memberList {
        event.a = EventExtractor.members(captured[.members], in: buffer)
      }
    }
    if captured[.oldMembers].exists {
      event.other = EventExtractor.name(captured[.oldMembers], in: buffer, names)
      event.b = EventExtractor.members(captured[.oldMembers], in: buffer)
      if event.name == event.other { event.flags.insert(.same) }
      let members = captured[.members].isEmpty ? captured[.oldMembers] : captured[.members]
      if !members.isEmpty, buffer[Int(members.start)] == UInt8(ascii: "{") {
        compareObjects(&event, names)
      }
    }
  }

  /// Counts and compares two JSON member lists by address, because the objects contain commas and changing timestamps.
  private func compareObjects(_ event: inout Event, _ names: SymbolTable) {
    let now = MemberList.addresses(names.text(event.name))
    let before = MemberList.addresses(names.text(event.other))
    event.a = Int64(now.count)
    event.b = Int64(before.count)
    if now == before { event.flags.insert(.same) }
  }

  private mutating func fillMember(_ event: inout Event, in buffer: Span<UInt8>, names: SymbolTable)
  {
    let address = cache.address(ip: captured[.ip], port: captured[.port], in: buffer, names: names)
    if !address.isNone {
      event.peer = names.name("\(names.loggedHost(address)):\(names.port(address))")
    }
  }

  /// Sets the instance and cluster from a metadata id `ip:port:cluster`; service metadata has no such id.
  private mutating func fillMetadata(
    _ event: inout Event, in buffer: Span<UInt8>, names: SymbolTable
  ) {
    let range = captured[.metadataID]
    guard range.exists else { return }
    var colon = Int(range.end) - 1
    while colon > Int(range.start), buffer[colon] != UInt8(ascii: ":") { colon -= 1 }
    guard colon > Int(range.start) else { return }
    let address = names.address(buffer.extracting(Int(range.start)..<colon))
    event.instance = names.instance(event.service, address)
    if colon + 1 < Int(range.end) {
      let cluster = names.name(buffer.extracting((colon + 1)..<Int(range.end)))
      names.suggestCluster(event.instance, cluster)
    }
  }

  mutating func fillInstanceJSON(_ event: inout Event, in buffer: Span<UInt8>, names: SymbolTable) {
    guard captured[.json].exists else { return }
    var scanner = captured.jsonScanner
    guard let found = scanner.object(in: buffer) else { return }
    let address = cache.address(ip: found.ip, port: found.port, in: buffer, names: names)
    if event.service.isNone {
      event.service = cache.service(
        namespace: .none, group: .none, name: found.service, in: buffer, names: names)
    }
    event.instance = names.instance(event.service, address)
    event.a = found.lastBeat
    if event.kind == .autoDelete {
      event.b = Self.ownDeleteTimeout(in: captured[.json], of: buffer)
    }
    if found.cluster.exists {
      names.setCluster(event.instance, EventExtractor.name(found.cluster, in: buffer, names))
    }
    if found.enabled == 1 { event.flags.insert(.enabled) }
    if found.enabled == 0 { event.flags.insert(.disabled) }
  }

  /// The time in ms after which an instance has asked to be removed without a heartbeat; 0 if it has not.
  private static func ownDeleteTimeout(in json: ByteRange, of buffer: Span<UInt8>) -> Int64 {
    let key: StaticString = #""preserved.ip.delete.timeout":""#
    guard let found = ByteSearch.find(key, in: buffer, range: json) else { return 0 }
    let start = found + key.utf8CodeUnitCount
    let end = ByteSearch.find(
      UInt8(ascii: "\""), in: buffer, range: ByteRange(start, Int(json.end)))
    return end.flatMap { Digits.decimal(buffer, from: start, to: $0) } ?? 0
  }

  /// Whether the stack trace of a node's request to itself shows that its HTTP client has stopped.
  ///
  /// Source: `AbstractMultiworkerIOReactor` and `CloseableHttpAsyncClientBase` of HttpAsyncClient 4.
  private static func isClientDead(_ record: Record, in buffer: Span<UInt8>) -> Bool {
    let whole = buffer.extracting(0..<Int(record.bytes.end))
    return ByteSearch.find("I/O reactor", in: whole, from: Int(record.message.start)) != nil
  }

  /// Returns the instance address captured as `address`, or as `ip` and `port`; `none` if absent.
  mutating func address(in buffer: Span<UInt8>, _ names: SymbolTable) -> AddressID {
    let range = captured[.address]
    return range.exists
      ? names.address(buffer.extracting(Int(range.start)..<Int(range.end)))
      : cache.address(ip: captured[.ip], port: captured[.port], in: buffer, names: names)
  }

  private mutating func fillAddress(
    _ event: inout Event, in buffer: Span<UInt8>, names: SymbolTable
  ) {
    let address = address(in: buffer, names)
    guard !address.isNone else { return }
    event.instance = names.instance(event.service, address)
    if QueryFields.parseBoolean(captured[.enabled], in: buffer) == 0 {
      event.flags.insert(.disabled)
    }
    if captured[.cluster].exists {
      names.setCluster(event.instance, EventExtractor.name(captured[.cluster], in: buffer, names))
    }
  }

  // MARK: one record, several events

  private mutating func emitRepairs(
    _ record: Record, in buffer: Span<UInt8>, names: SymbolTable, into events: inout EventBatch
  ) {
    guard !captured[.removed].isEmpty || !captured[.updated].isEmpty else { return }
    var made = event(.checksumRepair, record, in: buffer)
    made.peer = EventExtractor.name(captured[.peer], in: buffer, names)
    let plain = made.flags
    for (list, what) in [(captured[.updated], Int64(1)), (captured[.removed], Int64(2))] {
      made.a = what
      Self.each(list, in: buffer) { key in
        (made.service, made.flags) = EventExtractor.service(
          ofDatum: key, plain, in: buffer, &cache, names)
        events.append(made)
      }
    }
  }

  private mutating func emitVersion(
    _ record: Record, in buffer: Span<UInt8>, names: SymbolTable, into events: inout EventBatch
  ) {
    guard captured.name.exists else { return }
    let version = buffer.extracting(Int(captured.name.start)..<Int(captured.name.end))
    let peer = captured[.peer]
    let who =
      peer.exists ? Interner.hash(buffer.extracting(Int(peer.start)..<Int(peer.end))) : 0
    // Emit the node's own banner version at every start, but each peer's version only once.
    if peer.exists, !versions.insert(Interner.hash(version) ^ who &* 31).inserted { return }
    var made = event(.version, record, in: buffer)
    made.name = names.name(version)
    if peer.exists {
      made.peer = EventExtractor.name(peer, in: buffer, names)
      made.flags.insert(.forwarded)
    }
    events.append(made)
  }

  /// Calls `body` with each item of a list separated by commas.
  static func each(_ list: ByteRange, in buffer: Span<UInt8>, _ body: (ByteRange) -> Void) {
    guard list.exists else { return }
    var start = Int(list.start)
    let end = Int(list.end)
    while start < end {
      while start < end, buffer[start] == UInt8(ascii: " ") { start += 1 }
      var stop = start
      while stop < end, buffer[stop] != UInt8(ascii: ",") { stop += 1 }
      if stop > start { body(ByteRange(start, stop)) }
      start = stop + 1
    }
  }

  // MARK: values

  @inline(__always)
  static func name(_ range: ByteRange, in buffer: Span<UInt8>, _ names: SymbolTable) -> NameID {
    guard range.exists, !range.isEmpty else { return .none }
    return names.name(buffer.extracting(Int(range.start)..<Int(range.end)))
  }

  /// Number of items of a list separated by commas.
  private static func members(_ range: ByteRange, in buffer: Span<UInt8>) -> Int64 {
    guard !range.isEmpty else { return 0 }
    var count: Int64 = 1
    for i in Int(range.start)..<Int(range.end) where buffer[i] == UInt8(ascii: ",") { count += 1 }
    return count
  }

  /// Returns the service named in a 1.x datum key (the id of an instance list), and `flags` with `persistent` added if
  /// the list is not ephemeral.
  ///
  /// The service is `none` for other kinds of keys. Source: `KeyBuilder`, 1.0–2.1.2.
  static func service(
    ofDatum key: ByteRange, _ flags: EventFlags, in buffer: Span<UInt8>,
    _ cache: inout NameCache, _ names: SymbolTable
  ) -> (ServiceID, EventFlags) {
    let head: StaticString = "com.alibaba.nacos.naming.iplist."
    var start = Int(key.start)
    let whole = buffer.extracting(0..<Int(key.end))
    guard ByteSearch.hasPrefix(head, in: whole, from: start) else { return (.none, flags) }
    start += head.utf8CodeUnitCount
    var flags = flags
    let ephemeral: StaticString = "ephemeral."
    if ByteSearch.hasPrefix(ephemeral, in: whole, from: start) {
      start += ephemeral.utf8CodeUnitCount
    } else {
      flags.insert(.persistent)
    }
    guard let mark = ByteSearch.find("##", in: whole, from: start) else { return (.none, flags) }
    let service = cache.service(
      namespace: ByteRange(start, mark), group: .none, name: ByteRange(mark + 2, Int(key.end)),
      in: buffer, names: names)
    return (service, flags)
  }
}
