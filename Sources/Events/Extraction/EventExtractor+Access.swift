import Primitives

/// The state that the extractor keeps between the lines of an access log.
struct AccessLogState {
  /// The current line, reused between records.
  var line = AccessLogLine()
  /// The current request's duration in ms.
  var durationMs: UInt32 = 0
  /// Hashes of the remote address and purpose of routine peer requests that have already produced an event.
  var peers: Set<UInt64> = []

  /// Parses the record into `line`, since the scanner does not keep all of its fields.
  mutating func read(_ record: Record, in buffer: Span<UInt8>) {
    _ = line.parse(buffer, message: record.message, hostCount: record.hostCount)
    line.parseRest(buffer)
  }
}

/// The classification of an HTTP request by its method and path.
struct RequestClassification: Sendable, Equatable, BitwiseCopyable {
  var kind: EventKind
  /// The API version (1, 2 or 3), or 0 if the path has none.
  var version: UInt8
  var flags: EventFlags
  /// The pattern's constant for `Event.b`.
  var b: Int32
}

extension EventExtractor {
  /// Turns a scanned request into an event or a heartbeat.
  ///
  /// The request is passed by index, because passing it by value would copy it twice per line.
  mutating func extractRequest(
    _ found: inout ScannedBatch, _ record: Record, request place: Int,
    in buffer: Span<UInt8>, names: SymbolTable, routine: inout HeartbeatTable,
    into events: inout EventBatch, tally: inout ExtractionCounts
  ) {
    if found.requests[place].isNewAgent {
      access.read(record, in: buffer)
      emitAgentVersion(record, in: buffer, names: names, into: &events)
    }
    let beatHash = found.requests[place].beatHash
    if beatHash != 0, resolveCachedHeartbeat(&found, place, names: names) {
      names.setCluster(found.requests[place].instance, found.requests[place].shape.cluster)
      append(
        found.requests[place].instance, found.requests[place].shape.flags, &found, at: place,
        record, in: buffer, names: names, routine: &routine, into: &events, tally: &tally)
      return
    }
    var request = found.requests[place].classification
    guard request.kind != .none, request.kind != .listRead else { return }
    if request.kind == .listPolled {
      access.read(record, in: buffer)
      var made = event(.listPolled, record, in: buffer)
      made.name = EventExtractor.name(access.line.subscriber(buffer), in: buffer, names)
      events.append(made)
      return
    }
    if found.requests[place].isForwarded { request.flags.insert(.forwarded) }
    access.durationMs = found.requests[place].durationMs
    if request.kind == .peerRequest || request.kind == .switchChanged
      || request.kind == .logLevelChanged
    {
      access.read(record, in: buffer)
      if request.kind == .peerRequest {
        emitPeer(request, record, in: buffer, names: names, into: &events)
      } else if request.kind == .logLevelChanged {
        var made = makeRequestEvent(request, record, in: buffer, names: names)
        made.other = parameter("logName", in: buffer, names)
        made.peer = parameter("logLevel", in: buffer, names)
        events.append(made)
      } else {
        emitSwitch(request, record, in: buffer, names: names, into: &events)
      }
      return
    }
    let query = resolve(found.requests[place].query, in: buffer, names: names)
    if request.kind == .update || request.kind == .deregister {
      names.suggestCluster(query.instance, query.cluster)
    } else {
      names.setCluster(query.instance, query.cluster)
    }
    let isBeat =
      request.kind == .beat || (request.kind == .register && request.version == 3 && query.isBeat)
    guard isBeat else {
      access.read(record, in: buffer)
      emit(request, query, record, in: buffer, names: names, into: &events)
      return
    }
    let flags = found.requests[place].classification.flags.union(query.flags)
    append(
      query.instance, flags, &found, at: place, record, in: buffer, names: names,
      routine: &routine, into: &events, tally: &tally)
    guard beatHash != 0 else { return }
    names.beats.store(
      beatHash, query.instance,
      HeartbeatCache.HeartbeatAttributes(flags: flags, cluster: query.cluster))
  }

  /// Fills a request's instance and attributes from the heartbeat cache; returns false on a miss.
  @inline(__always)
  private func resolveCachedHeartbeat(_ found: inout ScannedBatch, _ place: Int, names: SymbolTable)
    -> Bool
  {
    if !found.requests[place].instance.isNone { return true }
    // The heartbeat may have been cached since the lookahead missed it.
    guard let known = names.beats.find(found.requests[place].beatHash) else { return false }
    found.requests[place].instance = known.instance
    found.requests[place].shape = known.shape
    return true
  }

  private mutating func emitAgentVersion(
    _ record: Record, in buffer: Span<UInt8>, names: SymbolTable, into events: inout EventBatch
  ) {
    let agent = access.line.agent
    let who = access.line.sender
    let key = RecordScanner.key(agent, who, in: buffer)
    guard versions.insert(key).inserted,
      let version = RecordScanner.versionRange(agent, in: buffer)
    else { return }
    var made = event(.version, record, in: buffer)
    made.name = names.name(buffer.extracting(Int(version.start)..<Int(version.end)))
    made.peer = EventExtractor.name(who, in: buffer, names)
    made.flags.insert(.forwarded)
    events.append(made)
  }

  // MARK: heartbeats

  /// Stores a heartbeat in `routine`, and also emits an event if it was rejected.
  private mutating func append(
    _ instance: InstanceID, _ flags: EventFlags, _ found: inout ScannedBatch, at place: Int,
    _ record: Record, in buffer: Span<UInt8>, names: SymbolTable, routine: inout HeartbeatTable,
    into events: inout EventBatch, tally: inout ExtractionCounts
  ) {
    tally.beats &+= 1
    let status = found.requests[place].status
    if status > 400,
      status == 401 || status == 403 || status == 503
        || VersionFact.isGone(status) && !flags.contains(.v3)
    {
      emitRefused(
        instance, flags, record, took: found.requests[place].durationMs, in: buffer, names: names,
        into: &events)
    }
    // Heartbeats are looked up by instance, so skip one whose instance is in an unlogged body.
    guard !instance.isNone else { return }
    var flags = flags
    if found.requests[place].isForwarded { flags.insert(.forwarded) }
    let size = found.requests[place].bytes
    if status == 200,
      EventExtractor.isUnknownInstance(size, found.requests[place].classification.version)
    {
      flags.insert(.unknownInstance)
    }
    routine.append(
      Heartbeat(
        written: Instant(record.timestamp), took: found.requests[place].durationMs,
        instance: instance,
        size: UInt16(clamping: max(0, size)), status: status, flags: flags,
        evidence: record.ref))
  }

  /// Emits a `beatRefused` event.
  ///
  /// Not inlined, because heartbeats are rarely rejected.
  @inline(never)
  private mutating func emitRefused(
    _ instance: InstanceID, _ flags: EventFlags, _ record: Record, took: UInt32,
    in buffer: Span<UInt8>, names: SymbolTable, into events: inout EventBatch
  ) {
    access.read(record, in: buffer)
    access.durationMs = took
    var made = makeRequestEvent(
      RequestClassification(kind: .beatRefused, version: 0, flags: flags, b: 0), record, in: buffer,
      names: names)
    made.instance = instance
    made.service = names.service(instance)
    events.append(made)
  }

  /// Whether a heartbeat's response size in bytes indicates the error "unknown instance".
  ///
  /// Code 20404 of 1.x takes 40 bytes when relayed and 51 locally, give or take one, since it includes a heartbeat
  /// interval of three to five digits. Code 21003 of v3 takes 57 or 68. 2.x responds as if it knew the instance. Source:
  /// docs/contributing/nacos.md, Heartbeats.
  static func isUnknownInstance(_ size: Int64, _ version: UInt8) -> Bool {
    version == 3 ? size == 57 || size == 68 : (39...41).contains(size) || (50...52).contains(size)
  }

  // MARK: everything else

  private mutating func makeRequestEvent(
    _ request: RequestClassification, _ record: Record, in buffer: Span<UInt8>, names: SymbolTable
  ) -> Event {
    var made = event(request.kind, record, in: buffer)
    made.flags = request.flags
    made.took = access.durationMs
    made.status = access.line.status
    made.a = access.line.bytes
    made.b = Int64(request.b)
    made.name = EventExtractor.name(access.line.remote, in: buffer, names)
    made.other = EventExtractor.name(access.line.agent, in: buffer, names)
    made.peer = EventExtractor.name(access.line.requestSource, in: buffer, names)
    if EventExtractor.isLoopback(access.line.remote, in: buffer) { made.flags.insert(.loopback) }
    if EventExtractor.isFromBrowser(access.line.agent, access.line.query, in: buffer) {
      made.flags.insert(.console)
    }
    return made
  }

  private mutating func emit(
    _ request: RequestClassification, _ query: NameCache.InstanceRequestParameters,
    _ record: Record, in buffer: Span<UInt8>,
    names: SymbolTable, into events: inout EventBatch
  ) {
    var made = makeRequestEvent(request, record, in: buffer, names: names)
    made.flags.formUnion(query.flags)
    if request.kind == .catalogRead { made.flags.subtract([.bodyHidden, .enabled, .disabled]) }
    made.service = query.service
    made.instance = query.instance
    if made.kind == .update || made.kind == .register { made.c = query.weight?.stored ?? 0 }
    if made.kind == .update { made.requestedCluster = query.cluster }
    let path = access.line.path
    if !ByteSearch.hasPrefix("/nacos/", in: buffer, from: Int(path.start)) {
      let context = ByteRange(
        Int(path.start), Int(RequestPatternTable.apiPath(of: path, in: buffer).start))
      made.contextPath =
        context.isEmpty ? NameID.none : EventExtractor.name(context, in: buffer, names)
    }
    if made.kind == .update || made.kind == .deregister {
      let token = EventExtractor.parameter("accessToken", of: access.line.query, in: buffer)
      if token.exists, !token.isEmpty { made.flags.insert(.hasToken) }
    }
    events.append(made)
  }

  /// Emits the event for a request between Nacos servers.
  ///
  /// Periodic requests (checksum, status, report) produce one only the first time for each remote address.
  private mutating func emitPeer(
    _ request: RequestClassification, _ record: Record, in buffer: Span<UInt8>, names: SymbolTable,
    into events: inout EventBatch
  ) {
    let isRoutine = request.b == 2 || (request.b >= 5 && request.b <= 7)
    if isRoutine {
      let remote = access.line.remote
      let key =
        Interner.hash(buffer.extracting(Int(remote.start)..<Int(remote.end)))
        &+ UInt64(bitPattern: Int64(request.b))
      guard access.peers.insert(key).inserted else { return }
    }
    var made = makeRequestEvent(request, record, in: buffer, names: names)
    let fields = QueryFields(access.line.query, in: buffer)
    if fields.isServer { made.flags.insert(.forwarded) }
    if fields.source.exists, !fields.source.isEmpty {
      made.peer = EventExtractor.name(fields.source, in: buffer, names)
    }
    events.append(made)
  }

  /// Emits the event for a change of a Nacos runtime setting (switch), unless the setting is named only in the unlogged
  /// request body.
  private mutating func emitSwitch(
    _ request: RequestClassification, _ record: Record, in buffer: Span<UInt8>, names: SymbolTable,
    into events: inout EventBatch
  ) {
    let entry = EventExtractor.parameter("entry", of: access.line.query, in: buffer)
    guard entry.exists, !entry.isEmpty else { return }
    var made = makeRequestEvent(request, record, in: buffer, names: names)
    made.other = EventExtractor.name(entry, in: buffer, names)
    made.peer = parameter("value", in: buffer, names)
    let debug = EventExtractor.parameter("debug", of: access.line.query, in: buffer)
    if QueryFields.parseBoolean(debug, in: buffer) == 1 { made.b = 1 }
    events.append(made)
  }

  private func parameter(_ name: StaticString, in buffer: Span<UInt8>, _ names: SymbolTable)
    -> NameID
  {
    Self.name(Self.parameter(name, of: access.line.query, in: buffer), in: buffer, names)
  }

  /// Returns the raw value of a query parameter, or `none` if it is absent.
  private static func parameter(
    _ name: StaticString, of query: ByteRange, in buffer: Span<UInt8>
  ) -> ByteRange {
    guard query.exists else { return .none }
    var start = Int(query.start)
    while start < Int(query.end) {
      var end = start
      var equals = -1
      while end < Int(query.end), buffer[end] != UInt8(ascii: "&") {
        if equals < 0, buffer[end] == UInt8(ascii: "=") { equals = end }
        end += 1
      }
      if equals > start, ByteSearch.equals(buffer.extracting(start..<equals), name) {
        return ByteRange(equals + 1, end)
      }
      start = end + 1
    }
    return .none
  }

  private static func isLoopback(_ remote: ByteRange, in buffer: Span<UInt8>) -> Bool {
    let bytes = buffer.extracting(Int(remote.start)..<Int(remote.end))
    return ByteSearch.hasPrefix("127.", in: bytes) || ByteSearch.equals(bytes, "::1")
      || ByteSearch.equals(bytes, "0:0:0:0:0:0:0:1")
  }

  /// Whether a request has a browser's user agent, or the query `?&accessToken=` that the 1.x and 2.x consoles send.
  private static func isFromBrowser(
    _ agent: ByteRange, _ query: ByteRange, in buffer: Span<UInt8>
  ) -> Bool {
    if agent.exists, ByteSearch.hasPrefix("Mozilla/", in: buffer, from: Int(agent.start)) {
      return true
    }
    return query.count >= 13
      && ByteSearch.hasPrefix("&accessToken=", in: buffer, from: Int(query.start))
  }
}

extension EventExtractor {
  /// Parses a query and resolves the service, instance and cluster that it names.
  mutating func resolve(
    _ query: ByteRange, in buffer: Span<UInt8>, names: SymbolTable
  ) -> NameCache.InstanceRequestParameters {
    guard query.exists, !query.isEmpty else {
      return NameCache.InstanceRequestParameters(flags: .bodyHidden)
    }
    let fields = QueryFields(query, in: buffer)
    var result = flags(of: fields, in: buffer)
    result.service = cache.service(
      namespace: fields.namespace, group: fields.group, name: fields.service, isEscaped: true,
      in: buffer, names: names)
    var cluster = cache.cluster(fields.cluster, in: buffer, names: names)
    var address = cache.address(
      ip: fields.ip, port: fields.port, isEscaped: true, in: buffer, names: names)
    if address.isNone, fields.beat.exists {
      address = resolve(
        beat: fields.beat, namespace: fields.namespace, in: buffer, names: names, &result,
        &cluster)
    }
    result.instance = names.instance(result.service, address)
    if result.service.isNone, address.isNone { result.flags.insert(.bodyHidden) }
    result.cluster = cluster
    return result
  }

  /// Returns a result with only the query's flags and weight filled in.
  private func flags(of fields: QueryFields, in buffer: Span<UInt8>)
    -> NameCache.InstanceRequestParameters
  {
    var result = NameCache.InstanceRequestParameters()
    if fields.isServer { result.flags.insert(.forwarded) }
    switch QueryFields.parseBoolean(
      fields.enabled.exists ? fields.enabled : fields.enable, in: buffer)
    {
    case 1: result.flags.insert(.enabled)
    case 0: result.flags.insert(.disabled)
    default: break
    }
    if QueryFields.parseBoolean(fields.ephemeral, in: buffer) == 0 {
      result.flags.insert(.persistent)
    }
    result.isBeat = QueryFields.parseBoolean(fields.heartBeat, in: buffer) == 1
    if fields.weight.exists { result.weight = InstanceWeight(fields.weight, in: buffer) }
    return result
  }

  /// Returns the address in a full heartbeat's percent-encoded JSON, and fills in the service and cluster if the query
  /// lacks them.
  private mutating func resolve(
    beat: ByteRange, namespace: ByteRange, in buffer: Span<UInt8>, names: SymbolTable,
    _ result: inout NameCache.InstanceRequestParameters, _ cluster: inout NameID
  ) -> AddressID {
    var json: [UInt8] = []
    PercentDecoding.decode(buffer.extracting(Int(beat.start)..<Int(beat.end)), into: &json)
    var scanner = InstanceJSONScanner(from: 0, to: json.count)
    guard let found = scanner.object(in: json.span) else { return .none }
    if result.service.isNone, found.service.exists {
      let space = NameCache.text(namespace, isEscaped: true, in: buffer)
      let text = NameCache.text(found.service, isEscaped: false, in: json.span)
      if !text.isEmpty { result.service = names.service(namespace: space, group: "", name: text) }
    }
    if cluster.isNone { cluster = EventExtractor.name(found.cluster, in: json.span, names) }
    return cache.address(ip: found.ip, port: found.port, in: json.span, names: names)
  }
}
