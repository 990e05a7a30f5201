package import Primitives

/// An event with its ids resolved to strings, for display and export.
///
/// Values missing from the log are nil, never guessed.
package struct ResolvedEvent: Sendable, Equatable {
  /// Raw name of the kind.
  package var kind: String
  package var namespace: InputText?
  package var group: InputText?
  package var service: InputText?
  /// The instance's most recently logged cluster name.
  package var cluster: InputText?
  /// The instance's address as `ip:port`.
  package var instance: InputText?
  /// Client id as written.
  package var client: InputText?
  /// The names of the event's flags, in the order of `EventFlags`.
  package var flags: [String]
  /// The kind-specific fields, in the order of `Event.parts`.
  package var parts: [EventAttribute]

  /// Resolves an event's ids with the symbol table of the same run.
  package init(_ event: Event, _ names: SymbolTable) {
    kind = event.kind.rawValue
    flags = event.flagNames
    parts = event.parts(names)
    var service = event.service
    if !event.instance.isNone {
      service = names.service(event.instance)
      instance = InputText(names.text(names.address(event.instance)))
      cluster = InputText(names.cluster(event.instance))
    }
    if !service.isNone {
      namespace = InputText(names.namespace(service))
      group = InputText(names.group(service))
      self.service = InputText(names.serviceName(service))
    }
    if event.kind == .callFailed {
      // The record has no namespace or group, but a query by service or instance should find it.
      if !event.name.isNone { self.service = InputText(names.text(event.name)) }
      if !event.peer.isNone { instance = InputText(names.text(event.peer)) }
    }
    if !event.client.isNone { client = InputText(names.text(event.client)) }
  }
}

/// A named, kind-specific field of an event for display and export, other than its service, instance, client and flags.
package struct EventAttribute: Sendable, Equatable {
  /// The typed value of an event field.
  package enum Value: Sendable, Equatable {
    case text(InputText)
    case number(Int64)
    case truth(Bool)
  }

  /// The field's name in camel case, used consistently across event kinds.
  package var name: String
  package var value: Value

  package init(_ name: String, _ value: Value) {
    self.name = name
    self.value = value
  }
}

extension Event {
  /// Returns the event's kind-specific fields (see `EventKind`) in a fixed order, omitting values that were not logged.
  package func parts(_ names: SymbolTable) -> [EventAttribute] {
    var parts = AttributeListBuilder(names: names)
    switch kind {
    case .register, .deregister, .update, .beat, .beatRefused, .listRead, .catalogRead,
      .peerRequest:
      if kind == .peerRequest { parts.add("request", peerRequest.rawValue) }
      parts.add("status", Int64(status))
      if a >= 0 { parts.add("bytes", a) }
      parts.add("tookMs", Int64(took))
      parts.add("remote", name)
      parts.add("agent", other)
      parts.add("source", peer)
      if kind == .update, let weight { parts.add("weight", weight.text) }
    case .push, .pushFailed:
      parts.add("ms", a)
      if kind == .push {
        parts.add("totalMs", b)
        parts.add("size", Int64(c))
        if d >= 0 { parts.add("originalSize", Int64(d)) }
      }
      parts.add(flags.contains(.forSubscriber) ? "subscriber" : "target", name)
    case .pushAnswered, .pushScheduled: parts.add("subscriber", name)
    case .memberList, .nodeStarting: parts.add("members", name)
    case .memberState:
      parts.add("peer", peer)
      parts.add("state", name)
    case .healthyListChanged:
      parts.add("members", name)
      parts.add("count", a)
      parts.add("oldMembers", other)
      parts.add("oldCount", b)
    case .raftLeader, .raftBecameLeader, .raftNoLeader, .raftPreVote, .raftPreVoteIgnored,
      .raftStepDown, .raftRpcFailed, .raftConnected, .raftApplyFailed, .voteRefused, .raftMembers,
      .raftExcluded,
      .raftInitialized, .raftLogEmpty, .raftSnapshotLoaded:
      addRaft(&parts)
    case .datumAdded, .datumRemoved, .datumEnabled, .datumDisabled, .datumHealthy,
      .datumUnhealthy, .datumSame:
      if b == 1 { parts.add("firstOfKey", true) }
    case .consumerAdded, .consumerChanged:
      parts.add("healthy", isListedHealthy)
      if let weight { parts.add("weight", weight.text) }
    case .listReceived: if !service.isNone { parts.add("size", Int64(listSize)) }
    case .datumWeight:
      if let formerWeight { parts.add("formerWeight", formerWeight.text) }
      if let weight { parts.add("weight", weight.text) }
    default: addOther(&parts)
    }
    return parts.list
  }

  /// The names of the event's flags, in the order of `EventFlags`.
  package var flagNames: [String] {
    flags.isEmpty ? [] : Event.flagWords.compactMap { flags.contains($0.flag) ? $0.word : nil }
  }

  /// The display name of each exported flag.
  package static let flagWords: [(flag: EventFlags, word: String)] = [
    (.forwarded, "forwarded"), (.enabled, "enabled"), (.disabled, "disabled"),
    (.persistent, "persistent"), (.loopback, "loopback"), (.console, "console"), (.v2, "v2"),
    (.v3, "v3"), (.ok, "ok"), (.same, "same"), (.forSubscriber, "for-subscriber"),
    (.bodyHidden, "body-hidden"), (.unknownInstance, "unknown-instance"), (.late, "late"),
    (.routine, "routine"),
  ]

  private struct AttributeListBuilder {
    let names: SymbolTable
    var list: [EventAttribute] = []
    init(names: SymbolTable) {
      self.names = names
      list.reserveCapacity(6)
    }
    mutating func add(_ name: String, _ text: String) {
      if !text.isEmpty { list.append(EventAttribute(name, .text(InputText(text)))) }
    }
    mutating func add(_ name: String, _ number: Int64) {
      list.append(EventAttribute(name, .number(number)))
    }
    mutating func add(_ name: String, _ truth: Bool) {
      list.append(EventAttribute(name, .truth(truth)))
    }
    mutating func add(_ name: String, _ id: NameID) {
      if !id.isNone { add(name, names.text(id)) }
    }
  }

  private func addRaft(_ parts: inout AttributeListBuilder) {
    parts.add("raftGroup", name)
    parts.add(kind == .raftLeader ? "leader" : "peer", peer)
    switch kind {
    case .raftLeader, .raftBecameLeader, .raftPreVote, .raftInitialized, .raftLogEmpty:
      if a > 0 { parts.add("term", a) }
    case .raftMembers, .raftExcluded: parts.add("members", other)
    case .raftRpcFailed: parts.add("errors", a)
    case .voteRefused: parts.add("status", a)
    case .raftStepDown: if b == 1 { parts.add("lostMajority", true) }
    default: break
    }
  }

  private func addOther(_ parts: inout AttributeListBuilder) {
    switch kind {
    case .distroStart, .distroReceive:
      let word = a == 1 ? "change" : a == 2 ? "delete" : a == 3 ? "add" : "other"
      parts.add("operation", word)
    case .checksumRepair: parts.add("operation", a == 2 ? "remove" : "update")
    case .distroTaskSlow: parts.add("ms", a)
    case .clientChange, .clientRemove: parts.add("revision", a)
    case .clientProxied: parts.add("clientIp", name)
    case .unhealthy, .autoDelete: if a > 0 { parts.add("lastBeat", RFC3339.text(a)) }
    case .version: parts.add("version", name)
    case .loggedError, .emptyListIgnored: parts.add("about", name)
    case .configFetched, .configChanged:
      parts.add("config", FetchedConfig(parts.names.text(name)).shown)
    case .callFailed:
      parts.add("called", name)
      if callClient != .unknown { parts.add("library", callClient.rawValue) }
      parts.add("failure", callFailure.rawValue)
    case .memberLookup: parts.add("lookup", name)
    case .membersUnreadable: parts.add("error", name)
    case .forwardFailed: parts.add("path", name)
    default: break
    }
    parts.add(kind == .selfAddress ? "address" : "peer", peer)
  }
}

/// Detects whether an access log's durations are microseconds (Nacos 3.0 and later) or milliseconds.
///
/// See `VersionFact.microseconds`. If a 3.x server receives only old API paths, the unit is inferred from the values.
/// No request finishes within 0.3 ms (the fastest of 40,000 on 3.x took 0.8 ms), while values below 300 are common in
/// milliseconds. One instance request is enough if, read as milliseconds, it exceeds the timeouts between servers.
struct DurationUnitDetector: Sendable {
  private(set) var isMicroseconds = false
  private var isKnown = false
  /// The number of successful requests whose duration is implausibly large for milliseconds.
  private var long = 0

  /// A logged duration that every request reaches if the unit is microseconds, but few reach if it is milliseconds.
  private static let minMicroseconds: Int64 = 300
  /// Durations from this value up are ignored, because long polls legitimately take 30 s.
  private static let longPollThreshold: Int64 = 20_000
  /// The longest plausible successful instance request in ms: forwarding times out after 4 s, raft after 10 s.
  private static let maxInstanceRequestMs: Int64 = 10_500
  /// The number of consecutive large durations that implies microseconds; no millisecond log began with more than four,
  /// even on a busy host.
  private static let requiredSamples = 5

  /// Sets the unit to microseconds, because a line shows that the Nacos server is 3.x.
  mutating func markAsV3() {
    isMicroseconds = true
    isKnown = true
  }

  /// Updates the detection with the logged duration of a request that returned 200.
  @inline(__always)
  mutating func observe(_ duration: Int64, _ kind: EventKind) {
    if !isKnown, duration >= 0 { inferUnit(duration, kind) }
  }

  /// Infers the unit from one duration.
  ///
  /// Not inlined, because the first lines of most logs settle it.
  @inline(never)
  private mutating func inferUnit(_ duration: Int64, _ kind: EventKind) {
    if duration > DurationUnitDetector.maxInstanceRequestMs, kind.isInstanceRequest {
      isMicroseconds = true
      return
    }
    guard duration < DurationUnitDetector.longPollThreshold else { return }
    if duration < DurationUnitDetector.minMicroseconds {
      isMicroseconds = false
      isKnown = true
    } else {
      long += 1
      if long >= DurationUnitDetector.requiredSamples { isMicroseconds = true }
    }
  }
}

extension EventKind {
  /// Whether this kind is an instance request, which a Nacos server never delays on purpose.
  fileprivate var isInstanceRequest: Bool {
    switch self {
    case .register, .deregister, .update, .beat, .listRead, .catalogRead: true
    default: false
    }
  }
}

/// The purpose of an HTTP request between Nacos servers; the raw value is its name in exported events.
///
/// Pattern files set it by its position in this list (`set: {b: 1}`), so the order must not change.
package enum PeerRequestKind: String, CaseIterable, Sendable {
  case other
  case datumPut = "datum-put"
  case checksumPut = "checksum-put"
  case datumGet = "datum-get"
  case datumsGet = "datums-get"
  case serviceStatus = "service-status"
  case clusterReport = "cluster-report"
  case serverStatus = "server-status"
  case instanceStatuses = "instance-statuses"
  case raft

  /// Whether the request transfers instance lists, rather than only reporting or checking status.
  package var carriesData: Bool { self == .datumPut || self == .datumGet || self == .datumsGet }
}

/// The load-balancing weight of an instance.
package struct InstanceWeight: BitwiseCopyable, Sendable, Hashable {
  /// The weight multiplied by 1000; the default weight is stored as 1000.
  private let thousandths: Int32

  /// Decodes a weight stored in an event field; nil if the field is unset.
  package init?(stored: Int32) {
    guard stored > 0 else { return nil }
    thousandths = stored - 1
  }

  /// Parses a decimal number without an exponent, such as `1` or `0.05`; nil for anything else.
  init?(_ range: ByteRange, in buffer: Span<UInt8>) {
    guard range.exists, !range.isEmpty, range.count <= 12 else { return nil }
    var value: Int64 = 0
    var decimals = -1
    for i in Int(range.start)..<Int(range.end) {
      let digit = buffer[i] &- UInt8(ascii: "0")
      if digit < 10 {
        // Ignore digits after the third decimal; real weights are not that precise.
        guard decimals < 3 else { continue }
        value = value * 10 + Int64(digit)
        if decimals >= 0 { decimals += 1 }
      } else if buffer[i] == UInt8(ascii: "."), decimals < 0 {
        decimals = 0
      } else {
        return nil
      }
    }
    for _ in max(0, decimals)..<3 { value *= 10 }
    guard value < Int64(Int32.max) else { return nil }
    thousandths = Int32(value)
  }

  /// The encoding for an event field, offset by one so that 0 means unset.
  package var stored: Int32 { thousandths + 1 }

  package var value: Double { Double(thousandths) / 1_000 }

  /// The weight formatted as Nacos logs it, such as `1.0` or `0.1`.
  package var text: String { "\(value)" }
}
