import Primitives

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
    var clientHash: UInt64 = 0
    var nameHash: UInt64 = 0
    /// `ServiceIDCache.hash` of the service; 0 when there is none.
    var serviceHash: UInt64 = 0
    var name = ByteRange.none
    var peer = ByteRange.none
    /// The range of the client id, or of a Distro key that names a client.
    var client = ByteRange.none
    var namespace = ByteRange.none
    var group = ByteRange.none
    /// The range of the service name or, if `serviceHash` is 0, of a 1.x datum key that contains it.
    var service = ByteRange.none
  }

  /// The logged timestamp in milliseconds.
  private(set) var written: Int64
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

  /// Whether an `EventDraft` can represent events of this kind, which is true if they need no special handling.
  static func supports(_ kind: EventKind) -> Bool {
    switch kind {
    case .none, .datum, .checksumRepair, .version, .raftLeader, .raftBecameLeader, .raftNoLeader,
      .healthyListChanged, .memberList, .nodeStarting, .memberState, .metadataExpired, .autoDelete,
      .autoDeleteFailed, .copyFailed, .instanceList, .unlisted, .datumWeight, .changeChecked,
      .requestChecked,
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
    setRecord(record, hasDigest: entry.hasDigest, in: buffer)
    a = numbers.a
    b = Int32(truncatingIfNeeded: numbers.b)
    c = numbers.c
    d = numbers.d
    flags = numbers.flags
    kind = entry.kind
    naming.fill(captured, in: buffer)
    return Int64(b) == numbers.b && RecordExtent.holds(record.ref)
  }

  /// Turns a copy of a `PushTemplate`'s draft into that of a later push.
  @inline(__always)
  mutating func update(
    _ push: PushTemplate.Repeat, hasDigest: Bool, _ record: Record, in buffer: Span<UInt8>
  ) {
    setRecord(record, hasDigest: hasDigest, in: buffer)
    a = push.ms
    b = Int32(truncatingIfNeeded: push.totalMs)
    // The service's ranges still point into the template's line, which has the same text.
    naming.name = push.target
    naming.nameHash = NameRanges.hash(push.target, in: buffer)
  }

  @inline(__always)
  private mutating func setRecord(_ record: Record, hasDigest: Bool, in buffer: Span<UInt8>) {
    written = record.timestamp
    extent = RecordExtent(record.ref)
    digest =
      hasDigest
      ? Fingerprint.of(buffer.extracting(Int(record.bytes.start)..<Int(record.bytes.end))) : 0
    line = record.ref.line
    file = record.ref.file
    source = record.ref.source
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

extension EventDraft.NameRanges {
  /// The ranges of the service's namespace, group and name.
  var spelled: ServiceIDCache.NameRanges {
    ServiceIDCache.NameRanges(namespace: namespace, group: group, name: service, isEscaped: false)
  }

  /// Replaces the ranges and hashes with those of a match's captures.
  @inline(__always)
  mutating func fill(_ captured: CapturedFields, in buffer: Span<UInt8>) {
    name = captured.name
    nameHash = EventDraft.NameRanges.hash(name, in: buffer)
    peer = captured[.peer]
    client = captured[.client]
    serviceHash = 0
    service = captured[.service]
    if service.exists {
      namespace = captured[.namespace]
      group = captured[.group]
      serviceHash = ServiceIDCache.hash(spelled, in: buffer)
      if serviceHash == 0 { service = .none }
    }
    let key = captured[.key]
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
  fileprivate static func hash(_ text: ByteRange, in buffer: Span<UInt8>) -> UInt64 {
    text.isEmpty ? 0 : Interner.hash(buffer.extracting(Int(text.start)..<Int(text.end)))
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
