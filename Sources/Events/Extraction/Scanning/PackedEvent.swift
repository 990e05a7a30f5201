public import Primitives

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
