/// What one record tells, typed, in plain bits.
///
/// Which fields a kind fills, `EventKind` says; what is not said is `none` or 0.
public struct Event: BitwiseCopyable, Sendable {
  /// Its stamp, on the reference clock once `Timelines` has placed it; until then equal to `written`.
  ///
  /// For an access-log line the second in which the request ended.
  public var at: Instant
  /// Its stamp as its node wrote it, in UTC by the node's zone.
  public var written: Instant
  /// How long before `at` it may have begun, in ms: 0 for a stamped line, the time taken for an access-log line.
  public var took: UInt32
  /// Whose log it is in.
  public var node: NodeID
  /// What it tells.
  public var kind: EventKind
  /// Which log it is in.
  public var log: LogKind
  /// Its yes-or-no parts.
  public var flags: EventFlags
  /// HTTP status of an access-log line, else 0.
  public var status: UInt16
  /// Ordinal among records of equal stamp and digest in its source; part of a finding's id.
  public var ordinal: UInt16
  /// The service it is about.
  public var service: ServiceID
  /// The instance it is about.
  public var instance: InstanceID
  /// The client it is about.
  public var client: ClientID
  /// The other node, as the record names it.
  public var peer: NameID
  /// A name whose sense depends on the kind.
  public var name: NameID
  /// A second one.
  public var other: NameID
  /// A number whose sense depends on the kind, as of the next three.
  public var a: Int64
  /// See `a`.
  public var b: Int64
  /// See `a`.
  public var c: Int32
  /// See `a`.
  public var d: Int32
  /// Hash of the record's raw bytes: what a finding's id is made from.
  public var digest: UInt64
  /// Where it is written.
  public var evidence: RecordRef

  /// Of no record: what stands where an event will be put.
  @inlinable public static var nothing: Event {
    Event(
      written: Instant(0), node: NodeID(0), log: .unknown, kind: .none,
      evidence: RecordRef(source: SourceID(0), file: 0, offset: 0, length: 0, line: 0))
  }

  /// An event of which only is known where and when it was written, and its kind.
  ///
  /// Inlined: a whole event that is made elsewhere is copied, and read before it has been written.
  @inlinable
  public init(written: Instant, node: NodeID, log: LogKind, kind: EventKind, evidence: RecordRef) {
    at = written
    self.written = written
    took = 0
    self.node = node
    self.kind = kind
    self.log = log
    // Spelled out: initial values of properties are calls from another room (Swift 6.3).
    flags = EventFlags(rawValue: 0)
    status = 0
    ordinal = 0
    service = .none
    instance = .none
    client = .none
    peer = .none
    name = .none
    other = .none
    a = 0
    b = 0
    c = 0
    d = 0
    digest = 0
    self.evidence = evidence
  }
}

/// The yes-or-no parts of an event.
public struct EventFlags: OptionSet, Sendable, Hashable, BitwiseCopyable {
  /// One bit a flag.
  public let rawValue: UInt16
  /// Flags by their bits.
  public init(rawValue: UInt16) { self.rawValue = rawValue }
  /// Whether all of `flags` are set; written out for the reason given at `EventKind.==`.
  @inline(__always)
  public func contains(_ flags: EventFlags) -> Bool { rawValue & flags.rawValue == flags.rawValue }
  /// A node's forwarded copy or internal call: `nofix=1`, or an agent that contains `Nacos-Server`.
  package static let forwarded = EventFlags(rawValue: 1)
  /// `enabled=true` (or `enable=`) was said.
  package static let enabled = EventFlags(rawValue: 2)
  /// `enabled=false` was said.
  package static let disabled = EventFlags(rawValue: 4)
  /// `ephemeral=false` was said.
  package static let persistent = EventFlags(rawValue: 8)
  /// From the loopback address.
  package static let loopback = EventFlags(rawValue: 16)
  /// The request came through the console (browser agent, `/v3/console`, or `?&accessToken=`).
  package static let console = EventFlags(rawValue: 32)
  /// API version 2 (`/v2/`).
  package static let v2 = EventFlags(rawValue: 64)
  /// API version 3 (`/v3/`).
  package static let v3 = EventFlags(rawValue: 128)
  /// Ended well (`result: true`).
  package static let ok = EventFlags(rawValue: 256)
  /// Old and new are the same.
  package static let same = EventFlags(rawValue: 512)
  /// A push for one new subscriber, not for a change.
  package static let forSubscriber = EventFlags(rawValue: 1024)
  /// The `query` named neither instance nor service: what it did is in a body that was not logged.
  package static let bodyHidden = EventFlags(rawValue: 2048)
  /// A beat answered "unknown instance" (20404, 21003), by its size.
  package static let unknownInstance = EventFlags(rawValue: 4096)
  /// Its record is later than the wait allows (`Timelines`).
  package static let late = EventFlags(rawValue: 8192)
  /// The query of an update or a removal has a non-empty `accessToken`.
  package static let hasToken = EventFlags(rawValue: 32_768)
}

// What the numbers of an event mean, by kind: the same bits under names.

// Requests
extension Event {
  /// Size of the answer in bytes; -1 when the line does not say.
  @inlinable public var answerSize: Int64 { a }
  /// The context path of a request about an instance: nil for `/nacos`, `.none` for the root.
  package var contextPath: NameID? {
    get { d == 0 ? nil : NameID(UInt32(bitPattern: d &- 1)) }
    set { d = newValue.map { Int32(bitPattern: $0.rawValue &+ 1) } ?? 0 }
  }
  /// Whether a switch was changed on the node that was asked alone.
  package var isOfOneNode: Bool { b == 1 }
  /// What a `peerRequest` is for.
  package var peerRequest: PeerRequest { PeerRequest(rawValue: b) ?? .other }
}

// Pushes
extension Event {
  /// How long before the line the list was rebuilt, in ms.
  @inlinable public var sinceRebuilt: Int64 { a }
  /// How long after the change the subscriber had it, in ms.
  @inlinable public var pushDelay: Int64 { b }
  /// How many instances were sent.
  @inlinable public var listSize: Int32 { c }
  /// How many there were before the hidden ones were left out; -1 when the line does not say.
  @inlinable public var publishedSize: Int32 { d }
}

// Faults
extension Event {
  /// The pattern that says what a `loggedError` means.
  package var troublePattern: Int { Int(a) }
  /// The pattern that says why; nil where no reason is known.
  package var reasonPattern: Int? { b < 0 ? nil : Int(b) }
  /// Whether it was written as an error.
  package var isError: Bool { c == 1 }
  /// Whether its line is told by another event as well.
  package var isToldTwice: Bool { kind == .loggedError && flags.contains(.same) }
}

// Instances
extension Event {
  /// The weight that an instance got, or is to get; nil when the line does not say.
  package var weight: Weight? { Weight(stored: c) }
  /// The weight that it had before.
  package var formerWeight: Weight? { Weight(stored: d) }
  /// Whether an update leaves as it is what it does not say; else an `enabled` that is not said means true.
  package var isPartial: Bool { b == 1 }
  /// Whether a removal was asked through the interface that 3.x has for clients alone; operators have one of their own.
  package var isOfClientInterface: Bool { b == 1 }
  /// When a server heard the last heartbeat of what it removes, by its own clock; nil when the line does not say.
  package var lastBeat: Instant? { a > 0 ? Instant(a) : nil }
  /// Whether a removal failed because the node's own HTTP client has stopped.
  package var isOwnClientDead: Bool { b == 1 }
  /// Of `autoDeleteFailed`: the node answered its own request with 401 or 403.
  package var isOwnRequestRefused: Bool { b == 2 }
}

// Lists of 1.x, members, raft groups, zones
extension Event {
  /// Whether it is of the first datum of its key in this source: that says what was there, not what is new.
  @inlinable public var isOfFirstDatum: Bool { b == 1 }
  /// How many members are in the new list.
  @inlinable public var memberCount: Int64 { a }
  /// How many members were in the old list.
  @inlinable public var oldMemberCount: Int64 { b }
  /// How many members the raft group has that a node leads now; 0 when not said.
  @inlinable public var groupSize: Int64 { b }
  /// Whether it is said again and again for as long as it is so.
  @inlinable public var isRepeated: Bool { b == 1 }
  /// Whether a standalone node, which has no other members, says the same.
  @inlinable public var isSaidAlone: Bool { b == 1 }
  /// Of `nodeStarting`: the node starts in cluster mode with an empty member list.
  var startsWithoutMembers: Bool { b == 1 }
  /// Whether a leader steps down because its group lost its majority.
  @inlinable public var hasLostMajority: Bool { b == 1 }
  /// Minutes east of UTC.
  @inlinable public var zoneMinutes: Int64 { a }
  /// Whether a stamp names the zone; else it follows from an epoch inside a record.
  @inlinable public var isZoneWritten: Bool { b == 1 }
  /// Of `zoneSeen`: whether it is a guess by a number that looks like a moment.
  @inlinable public var isZoneLikely: Bool { b == 3 }
}

/// The events that one read of a source brought, in file order, on their way to the order.
///
///     heads:   16 bytes each: what is asked of all of them
///     packed:  64 bytes each
///     wide:    the few that do not fit, as they are
///
/// Filled and emptied over and over; memory of its own, so that nobody is asked whether somebody else holds it.
package struct EventBatch: ~Copyable, Sendable {
  /// What is asked of every event.
  package struct Head: BitwiseCopyable, Sendable {
    /// Its stamp as printed, in ms.
    package var written: Int64
    /// Index in `wide`; -1 when the event is packed.
    package var wide: Int32 = -1
    /// Which log it is in.
    package var log: LogKind

    init(_ written: Int64, _ log: LogKind) {
      self.written = written
      self.log = log
    }
  }

  /// One for each event.
  package private(set) var heads = Column<Head>()
  /// In the packed row of one that does not fit stands what there is room for.
  package private(set) var packed = Column<PackedEvent>()
  /// Those that do not fit, named by their heads.
  package private(set) var wide: [Event] = []
  /// The source of the events, and whose log it is.
  private var source = SourceID(0)
  private var node = NodeID(0)

  /// Without any.
  package init() {}

  /// With the events of one source.
  package init(_ events: some Sequence<Event>) { for event in events { append(event) } }

  /// How many there are.
  package var count: Int { heads.count }

  /// Takes them all out and keeps the room.
  package mutating func removeAll() {
    heads.removeAll()
    packed.removeAll()
    if !wide.isEmpty { wide.removeAll(keepingCapacity: true) }
  }

  /// Puts an event behind the others, which must be of the same source.
  package mutating func append(_ event: Event) {
    source = event.evidence.source
    node = event.node
    var head = Head(event.written.milliseconds, event.log)
    if !PackedEvent.holds(event) {
      head.wide = Int32(wide.count)
      wide.append(event)
    }
    heads.append(head)
    packed.append(PackedEvent(event))
  }

  /// Puts the event of a draft behind the others; what it names has its numbers in `named`.
  @inline(__always)
  mutating func append(
    _ draft: inout Draft, node: NodeID, log: LogKind, ordinal: UInt16, _ named: Extractor.Named
  ) {
    source = draft.source
    self.node = node
    heads.append(Head(draft.written, log))
    let place = packed.extend()
    packed[place].take(&draft, ordinal: ordinal, named)
  }

  /// The event at `index`, read whole.
  package subscript(_ index: Int) -> Event {
    let head = heads[index]
    guard head.wide < 0 else { return wide[Int(head.wide)] }
    var event = Event.nothing
    packed[index].unpack(
      into: &event, written: head.written, node: node, log: head.log, source: source)
    return event
  }

  /// All of them, read whole.
  package var all: [Event] { (0..<count).map { self[$0] } }
}
