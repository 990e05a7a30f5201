public import Primitives

/// A typed, fixed-size fact extracted from one log record.
///
/// `EventKind` documents which fields each kind fills; unused fields are `none` or 0.
public struct Event: HTTPOutcome, BitwiseCopyable, Sendable {
  /// The event's time on the reference clock; equal to `written` until `Timelines` corrects it.
  ///
  /// For an access log line, this is the second in which the request ended.
  public var at: Instant
  /// The time by the node's own clock, converted to UTC with the node's time zone.
  public var written: Instant
  /// The request's duration in ms for an access log line, so it may have begun that long before `at`; otherwise 0.
  public var took: UInt32
  /// The node that logged the event.
  public var node: NodeID
  /// The kind of the event, which determines the meaning of the generic fields.
  public var kind: EventKind
  /// The log that contains the event's record.
  public var log: LogKind
  /// The event's Boolean attributes.
  public var flags: EventFlags
  /// HTTP status of an access-log line, else 0.
  public var status: UInt16
  /// The record's position among those with the same timestamp and digest in its source; part of a finding's id.
  public var ordinal: UInt16
  /// The service that the event concerns.
  public var service: ServiceID
  /// The instance that the event concerns.
  public var instance: InstanceID
  /// The client that the event concerns.
  public var client: ClientID
  /// The other node, as the record names it.
  public var peer: NameID
  /// A name whose meaning depends on `kind`.
  public var name: NameID
  /// A second name whose meaning depends on `kind`.
  public var other: NameID
  /// The first of four numbers whose meaning depends on `kind`.
  public var a: Int64
  /// The second number whose meaning depends on `kind`.
  public var b: Int64
  /// The third number whose meaning depends on `kind`.
  public var c: Int32
  /// The fourth number whose meaning depends on `kind`.
  public var d: Int32
  /// The hash of the record's raw bytes, from which finding ids are derived.
  public var digest: UInt64
  /// The location of the event's record in its log file.
  public var evidence: RecordRef

  /// A placeholder event for initialising storage that will be overwritten.
  @inlinable public static var placeholder: Event {
    Event(
      written: Instant(0), node: NodeID(0), log: .unknown, kind: .none,
      evidence: RecordRef(source: SourceID(0), file: 0, offset: 0, length: 0, line: 0))
  }

  /// Creates an event with its time, origin and kind, leaving all other fields empty.
  ///
  /// Inlined, because an event built out of line is copied, which reads it back before the writes complete.
  @inlinable
  public init(written: Instant, node: NodeID, log: LogKind, kind: EventKind, evidence: RecordRef) {
    at = written
    self.written = written
    took = 0
    self.node = node
    self.kind = kind
    self.log = log
    // Assigned explicitly: from another module, default property values are function calls (Swift 6.3).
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

/// The Boolean attributes of an event.
public struct EventFlags: OptionSet, Sendable, Hashable, BitwiseCopyable {
  /// The bit mask, with one bit per flag.
  public let rawValue: UInt16
  /// Creates flags from a bit mask.
  public init(rawValue: UInt16) { self.rawValue = rawValue }
  /// Whether all of `flags` are set; implemented here so that other modules can inline it.
  @inline(__always)
  public func contains(_ flags: EventFlags) -> Bool { rawValue & flags.rawValue == flags.rawValue }
  /// The request is a node's forwarded copy or internal call: it has `nofix=1`, or a user agent that contains
  /// `Nacos-Server`.
  package static let forwarded = EventFlags(rawValue: 1)
  /// The record contains `enabled=true` or `enable=true`.
  package static let enabled = EventFlags(rawValue: 2)
  /// The record contains `enabled=false`.
  package static let disabled = EventFlags(rawValue: 4)
  /// The record contains `ephemeral=false`.
  package static let persistent = EventFlags(rawValue: 8)
  /// The request came from a loopback address.
  package static let loopback = EventFlags(rawValue: 16)
  /// The request came through the console (browser agent, `/v3/console`, or `?&accessToken=`).
  package static let console = EventFlags(rawValue: 32)
  /// API version 2 (`/v2/`).
  package static let v2 = EventFlags(rawValue: 64)
  /// API version 3 (`/v3/`).
  package static let v3 = EventFlags(rawValue: 128)
  /// The operation succeeded (`result: true`).
  package static let ok = EventFlags(rawValue: 256)
  /// The old and new values are equal; on a `loggedError`, the line also produces another event.
  package static let same = EventFlags(rawValue: 512)
  /// A push for one new subscriber, not for a change.
  package static let forSubscriber = EventFlags(rawValue: 1024)
  /// The query names neither an instance nor a service, so the parameters are in a request body that was not logged.
  package static let bodyHidden = EventFlags(rawValue: 2048)
  /// The response size shows that a heartbeat was answered with "unknown instance" (code 20404 or 21003).
  package static let unknownInstance = EventFlags(rawValue: 4096)
  /// The record arrived after the merged timeline had stopped waiting for it.
  package static let late = EventFlags(rawValue: 8192)
  /// The query of an update or a removal has a non-empty `accessToken`.
  package static let hasToken = EventFlags(rawValue: 32_768)
}

// Named accessors for the kind-specific numbers of an event.

// Requests
extension Event {
  /// The HTTP response size in bytes, or -1 if it was not logged.
  @inlinable public var responseSize: Int64 { a }
  /// The context path of a request about an instance: nil for `/nacos`, `.none` for the root.
  package var contextPath: NameID? {
    get { d == 0 ? nil : NameID(UInt32(bitPattern: d &- 1)) }
    set { d = newValue.map { Int32(bitPattern: $0.rawValue &+ 1) } ?? 0 }
  }
  /// Whether a `switchChanged` event changes the setting only on the node that received the request.
  package var appliesToOneNode: Bool { b == 1 }
  /// The purpose of a `peerRequest` event.
  package var peerRequest: PeerRequestKind {
    PeerRequestKind.allCases.dropFirst(Int(max(0, b))).first ?? .other
  }
}

// Pushes
extension Event {
  /// The time in ms from rebuilding the instance list to logging the push.
  @inlinable public var sinceRebuilt: Int64 { a }
  /// Clamps a logged `sinceRebuilt` to at most an hour.
  @inline(__always) package static func pushLag(_ sinceRebuilt: Int64) -> Int64 {
    min(max(sinceRebuilt, 0), 3_600_000)
  }
  /// The time in ms from a change until the push reached the subscriber.
  @inlinable public var pushDelay: Int64 { b }
  /// How long a failed push was under way, in ms.
  package var pushDuration: Int64 { max(0, a) }
  /// The number of instances in a push.
  @inlinable public var listSize: Int32 { c }
  /// The number of instances before hidden ones were filtered out of a push, or -1 if it was not logged.
  @inlinable public var publishedSize: Int32 { d }
}

// Logged errors
extension Event {
  /// The index of the pattern that defines a `loggedError`, or -1 if none matched.
  package var errorPattern: Int { Int(a) }
  /// The index of the pattern that identifies the error's cause, or nil if the cause is unknown.
  package var reasonPattern: Int? { b < 0 ? nil : Int(b) }
  /// Whether a `loggedError` has the level ERROR or higher.
  package var isError: Bool { c == 1 }
  /// Whether this is a `loggedError` whose line also produces another event.
  package var hasCompanionEvent: Bool { kind == .loggedError && flags.contains(.same) }
}

// Instances
extension Event {
  /// The instance's new or requested weight, or nil if it was not logged.
  package var weight: InstanceWeight? { InstanceWeight(stored: c) }
  /// The instance's weight before the change.
  package var formerWeight: InstanceWeight? { InstanceWeight(stored: d) }
  /// Whether an update leaves omitted parameters unchanged; otherwise an omitted `enabled` means true.
  package var isPartial: Bool { b & 1 == 1 }
  /// The Nacos cluster that an update names; `.none` for the default.
  package var requestedCluster: NameID {
    get { NameID(UInt32(truncatingIfNeeded: b >> 1)) }
    set { b = b & 1 | Int64(newValue.rawValue) << 1 }
  }
  /// Whether a `listed` event is for an address of which one instance was just removed.
  package var isStillListed: Bool { c == 1 }
  /// Whether a `registering` event is for an instance that callers will get.
  package var isUsable: Bool { b == 0 }
  /// Whether a removal used the 3.x client API rather than the admin API.
  package var usesClientAPI: Bool { b == 1 }
  /// The time of a removed instance's last heartbeat by the Nacos server's clock, or nil if it was not logged.
  package var lastBeat: Instant? { a > 0 ? Instant(a) : nil }
  /// The time without a heartbeat after which the instance of an `autoDelete` has asked to expire, in ms.
  package var deleteTimeoutMs: Int64? { b > 0 ? b : nil }
  /// Whether a removal failed because the node's own HTTP client has stopped.
  package var isOwnClientDead: Bool { b == 1 }
  /// Whether a `copyFailed` event is about a registration that became a batch.
  package var isOfBatch: Bool { b == 1 }
  /// Whether an `autoDeleteFailed` happened because the node answered its own request with 401 or 403.
  package var isOwnRequestRefused: Bool { b == 2 }
  /// Whether an `unhealthy` event only copies a mark into the store of 1.x.
  package var isCopiedMark: Bool { a == 0 && b == 0 }
  /// The term that a line about a raft group names.
  package var raftTerm: Int64 { a }
}

// Applications
extension Event {
  /// Whether a `springStarted` event ends the short run of Spring that reloads a changed configuration.
  ///
  /// Source: `LegacyContextRefresher` of Spring Cloud, and `ContextRefresher` up to 2.2.
  package var isRefresh: Bool { b > 5 * (min(a, 1_000_000) + 1) }
  /// Whether a `nodeStopping` event may be only the end of one of several naming clients.
  package var closesOneClient: Bool { b == 1 }
}

// Lists of 1.x, members, raft groups, zones
extension Event {
  /// Whether the event comes from the first 1.x instance list (datum) logged for its service in this source, and so
  /// shows existing state rather than a change.
  @inlinable public var isFromFirstDatum: Bool { b == 1 }
  /// The number of cluster members in the new list of a `healthyListChanged` event.
  @inlinable public var memberCount: Int64 { a }
  /// The number of cluster members in the old list of a `healthyListChanged` event.
  @inlinable public var oldMemberCount: Int64 { b }
  /// The size of the raft group that the node now leads, or 0 if it was not logged.
  @inlinable public var groupSize: Int64 { b }
  /// The number of requests in a row that have failed, up to that of a `raftRpcFailed` event.
  package var consecutiveErrorCount: Int64 { a }
  /// The gRPC clients that a `connectionsChecked` event counts; nil if its line has no count.
  package var clientCount: Int? { c < 0 ? nil : Int(c) }
  /// The gRPC clients that a `connectionsChecked` event calls silent.
  package var silentClientCount: Int { Int(d) }
  /// Whether the node repeats this `raftNoLeader` line for as long as it sees no leader.
  @inlinable public var isRepeated: Bool { b == 1 }
  /// Whether a standalone node also logs this line.
  @inlinable public var alsoOccursStandalone: Bool { b == 1 }
  /// Whether a `nodeStarting` event is a start in cluster mode with an empty member list.
  package var startsWithoutMembers: Bool { b == 1 }
  /// Whether a leader steps down because its group lost its majority.
  @inlinable public var hasLostMajority: Bool { b == 1 }
  /// The time zone of a `zoneSeen` event, in minutes east of UTC.
  @inlinable public var zoneMinutes: Int64 { a }
  /// Whether the time zone was explicit in a timestamp, rather than inferred from an epoch value in a message.
  @inlinable public var isZoneWritten: Bool { b == 1 }
  /// Whether the time zone is only a guess from a number that looks like an epoch time.
  @inlinable public var isZoneLikely: Bool { b == 3 }
}
