public import Primitives

/// A partly built event whose names are still byte ranges, because they are interned later.
///
/// Nearly all events start as drafts. Records that produce several events, have unusual fields or do not fit are built
/// from their captures instead.
///
/// A draft is 128 bytes (two cache lines), since one core writes it and another reads it.
struct EventDraft: BitwiseCopyable, Sendable {
  /// The buffer ranges and hashes of an event's names before they are interned.
  struct NameRanges: BitwiseCopyable, Sendable {
    /// `Interner.hash` of the client and of the name; 0 when there is none.
    var clientHash: UInt64
    var nameHash: UInt64
    /// `ServiceIDCache.hash` of the service; 0 when there is none.
    var serviceHash: UInt64
    var name: ByteRange
    var peer: ByteRange
    /// The range of the client id, or of a Distro key that names a client.
    var client: ByteRange
    var namespace: ByteRange
    var group: ByteRange
    /// The range of the service name or, if `serviceHash` is 0, of a 1.x datum key that contains it.
    var service: ByteRange
  }

  private var timestamp: Int64
  fileprivate var extent: RecordExtent
  /// The hash of the record's bytes, or 0 if the event will never be cited as evidence.
  private(set) var digest: UInt64
  fileprivate var a: Int64
  var naming: NameRanges
  fileprivate var b: Int32
  fileprivate var c: Int32
  fileprivate var d: Int32
  fileprivate var line: UInt32
  fileprivate var flags: EventFlags
  fileprivate var file: UInt16
  private(set) var source: SourceID
  private(set) var kind: EventKind

  /// The logged timestamp in milliseconds.
  var written: Int64 { timestamp }

  /// Whether an `EventDraft` can represent events of this kind, which is true if they need no special handling.
  static func supports(_ kind: EventKind) -> Bool {
    switch kind {
    case .none, .datum, .checksumRepair, .version, .raftLeader, .raftBecameLeader, .raftNoLeader,
      .healthyListChanged, .memberList, .nodeStarting, .memberState, .metadataExpired, .autoDelete,
      .autoDeleteFailed, .instanceList, .unlisted, .datumWeight, .changeChecked, .requestChecked,
      .clientStarted, .raftMembers, .raftExcluded:
      false
    default: true
    }
  }

  /// Whether an `EventDraft` can store the field captured in this slot.
  static func supports(_ place: CapturedFields.FieldSlot) -> Bool {
    switch place {
    case .namespace, .group, .service, .ephemeral, .client, .madeAt, .knownSince, .key, .peer,
      .name, .subscriber, .operation, .revision, .a, .b, .c, .d, .result:
      true
    case .enabled, .cluster, .address, .ip, .port, .metadataID, .json, .keys, .removed, .updated,
      .leader,
      .members, .oldMembers:
      false
    }
  }

  /// Fills this partly built event from a pattern match, and returns false if a value does not fit.
  ///
  /// Overwrites every field, because the storage may hold an earlier record.
  @inline(__always)
  mutating func fill(
    _ captured: CapturedFields, _ entry: ExtractionPlan.PatternExtractionSettings, _ record: Record,
    in buffer: Span<UInt8>
  ) -> Bool {
    let numbers = EventNumbers(captured, entry, in: buffer)
    timestamp = record.timestamp
    extent = RecordExtent(record.ref)
    digest =
      entry.hasDigest
      ? Fingerprint.of(buffer.extracting(Int(record.bytes.start)..<Int(record.bytes.end))) : 0
    a = numbers.a
    b = Int32(truncatingIfNeeded: numbers.b)
    c = numbers.c
    d = numbers.d
    line = record.ref.line
    flags = numbers.flags
    file = record.ref.file
    source = record.ref.source
    kind = entry.kind
    naming.fill(captured, in: buffer)
    return Int64(b) == numbers.b && RecordExtent.holds(record.ref)
  }

  /// Whether a Distro key contains `##`, and so names a 1.x instance list (datum) rather than a client.
  fileprivate static func isDatum(_ key: ByteRange, in buffer: Span<UInt8>) -> Bool {
    unsafe buffer.withUnsafeBytes { raw in
      guard let base = raw.baseAddress, Int(key.end) <= raw.count else { return false }
      let end = Int(key.end)
      var at = unsafe ByteSearch.near(UInt8(ascii: "#"), in: base, from: Int(key.start), to: end)
      while at &+ 1 < end {
        if unsafe base.load(fromByteOffset: at &+ 1, as: UInt8.self) == UInt8(ascii: "#") {
          return true
        }
        at = unsafe ByteSearch.near(UInt8(ascii: "#"), in: base, from: at &+ 1, to: end)
      }
      return false
    }
  }
}

extension PackedEvent {
  /// Overwrites every field of this reused value from a partly built event and its interned names.
  @inline(__always)
  mutating func fill(
    _ draft: inout EventDraft, ordinal: UInt16, _ named: EventExtractor.InternedNames
  ) {
    digest = draft.digest
    extent = draft.extent
    a = draft.a
    service = named.service
    client = named.client
    peer = named.peer
    name = named.name
    line = draft.line
    b = draft.b
    c = draft.c
    d = draft.d
    flags = draft.flags.union(named.flags)
    self.ordinal = ordinal
    file = draft.file
    kind = draft.kind
  }
}

extension EventDraft.NameRanges {
  /// Creates a value without any names.
  init() {
    clientHash = 0
    nameHash = 0
    serviceHash = 0
    name = .none
    peer = .none
    client = .none
    namespace = .none
    group = .none
    service = .none
  }

  /// The ranges of the service's namespace, group and name.
  var spelled: ServiceIDCache.NameRanges {
    ServiceIDCache.NameRanges(namespace: namespace, group: group, name: service, isEscaped: false)
  }

  /// Replaces the ranges and hashes with those of a match's captures.
  @inline(__always)
  mutating func fill(_ captured: CapturedFields, in buffer: Span<UInt8>) {
    name = captured.name
    nameHash = EventDraft.NameRanges.hash(name, in: buffer)
    peer = captured.peer
    client = captured.client
    serviceHash = 0
    service = captured.service
    if service.exists {
      namespace = captured.namespace
      group = captured.group
      serviceHash = ServiceIDCache.hash(spelled, in: buffer)
      if serviceHash == 0 { service = .none }
    }
    let key = captured.key
    if !key.isEmpty {
      if EventDraft.isDatum(key, in: buffer) {
        service = key
        serviceHash = 0
      } else {
        client = key
      }
    }
    clientHash = EventDraft.NameRanges.hash(client, in: buffer)
  }

  @inline(__always)
  private static func hash(_ text: ByteRange, in buffer: Span<UInt8>) -> UInt64 {
    text.isEmpty ? 0 : Interner.hash(buffer.extracting(Int(text.start)..<Int(text.end)))
  }
}

/// An event's numbers and flags, taken from a match's captures with the pattern's constants as defaults.
struct EventNumbers {
  var a: Int64
  var b: Int64
  var c: Int32
  var d: Int32
  var flags = EventFlags(rawValue: 0)

  @inline(__always)
  init(
    _ captured: CapturedFields, _ entry: ExtractionPlan.PatternExtractionSettings,
    in buffer: Span<UInt8>
  ) {
    a = entry.a
    b = entry.b
    c = entry.c
    d = entry.d
    if entry.mayHave(.a, or: .b, .c, .d) {
      if let number = captured.number(.a, in: buffer) { a = number }
      if let number = captured.number(.b, in: buffer) { b = number }
      if let number = captured.number(.c, in: buffer) { c = Int32(clamping: number) }
      if let number = captured.number(.d, in: buffer) { d = Int32(clamping: number) }
    }
    if entry.mayHave(.operation, or: .ephemeral, .result, .subscriber) {
      if captured.has(.operation) { a = captured.operation(in: buffer) }
      if captured.isPersistent(in: buffer) { flags.insert(.persistent) }
      if captured.isOK(in: buffer) { flags.insert(.ok) }
      if captured.isForSubscriber { flags.insert(.forSubscriber) }
    }
    if entry.kind == .clientChange || entry.kind == .clientRemove {
      a = captured.number(.revision, in: buffer) ?? 0
    }
  }
}

/// An event compacted to one cache line by omitting its timestamp, its source's properties and rarely used fields.
///
/// Events are passed and queued in this form, and unpacked only when they are processed.
public struct PackedEvent: BitwiseCopyable, Sendable {
  var digest: UInt64
  var extent: RecordExtent
  /// The first kind-specific number (see `Event.a`).
  public var a: Int64
  /// The service that the event concerns.
  public var service: ServiceID
  /// The client that the event concerns.
  public var client: ClientID
  /// The other node named in the record.
  public var peer: NameID
  /// A kind-specific name (see `Event.name`).
  public var name: NameID
  var line: UInt32
  var b: Int32
  var c: Int32
  var d: Int32
  /// The event's Boolean attributes.
  public var flags: EventFlags
  var ordinal: UInt16
  var file: UInt16
  /// The kind of the event.
  public var kind: EventKind

  /// Whether an event can be packed without losing data.
  static func canRepresent(_ event: borrowing Event) -> Bool {
    let rest = event.instance.rawValue | event.other.rawValue | event.took | UInt32(event.status)
    let isShort = Int64(Int32(truncatingIfNeeded: event.b)) == event.b
    let hasExtent = RecordExtent.holds(event.evidence)
    return rest == 0 && isShort && hasExtent
  }

  init(_ event: borrowing Event) {
    digest = event.digest
    extent = RecordExtent(event.evidence)
    a = event.a
    service = event.service
    client = event.client
    peer = event.peer
    name = event.name
    line = event.evidence.line
    b = Int32(truncatingIfNeeded: event.b)
    c = event.c
    d = event.d
    flags = event.flags
    ordinal = event.ordinal
    file = event.evidence.file
    kind = event.kind
  }

  /// Unpacks into `event`, taking the omitted fields from the arguments.
  ///
  /// Writes in place, because a returned event would need more than twice the available registers.
  @inline(__always)
  public func unpack(
    into event: inout Event, written: Int64, node: NodeID, log: LogKind, source: SourceID
  ) {
    event = Event(
      written: Instant(written), node: node, log: log, kind: kind,
      evidence: RecordRef(
        source: source, file: file, offset: extent.offset, length: extent.length, line: line))
    event.digest = digest
    event.a = a
    event.b = Int64(b)
    event.c = c
    event.d = d
    event.service = service
    event.client = client
    event.peer = peer
    event.name = name
    event.flags = flags
    event.ordinal = ordinal
  }
}
