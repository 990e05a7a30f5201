import Primitives

/// A borrowed view of a match's captures, indexed by the event field that they fill.
///
/// Valid only while the underlying `PatternMatcher` or `CaptureStorage` is unchanged.
///
/// Safety: the creator supplies a group number for every slot and a group for every number, and does not use the view
/// after the next match.
@safe
struct CapturedFields {
  /// The slot that holds a captured field; fields that fill the same part of an event share a slot.
  enum FieldSlot: UInt8, Sendable {
    case namespace, group, service, ephemeral, enabled, cluster, address, ip, port, metadataID, json
    case client, madeAt, knownSince, key, keys, removed, updated, peer, leader
    case name, subscriber, members, oldMembers, operation, revision, a, b, c, d, result

    /// Selects the slot for a named pattern field.
    init(_ field: EventField) {
      switch field {
      case .namespace: self = .namespace
      case .group: self = .group
      case .service: self = .service
      case .ephemeral: self = .ephemeral
      case .enabled: self = .enabled
      case .cluster: self = .cluster
      case .address: self = .address
      case .ip: self = .ip
      case .port: self = .port
      case .metadataId: self = .metadataID
      case .json, .instances: self = .json
      case .client: self = .client
      case .madeAt: self = .madeAt
      case .knownSince: self = .knownSince
      case .key: self = .key
      case .keys: self = .keys
      case .removed: self = .removed
      case .updated: self = .updated
      case .peer, .target: self = .peer
      case .leader: self = .leader
      case .name, .state, .raftGroup, .version: self = .name
      case .subscriber: self = .subscriber
      case .members: self = .members
      case .oldMembers: self = .oldMembers
      case .operation: self = .operation
      case .revision: self = .revision
      case .term, .ms, .errors, .status, .lastBeat: self = .a
      case .totalMs: self = .b
      case .size, .clients: self = .c
      case .originalSize, .silentClients: self = .d
      case .result: self = .result
      }
    }
  }

  /// The size of a table indexed by slot, slightly more than the number of slots.
  static let slotCount = 32

  private let groups: UnsafePointer<CapturedGroup>
  private let numbers: UnsafePointer<UInt8>

  /// Creates a view of `groups`, where `numbers` maps each slot to its group number.
  ///
  /// An unfilled slot must map to an empty group, such as `CapturedGroup.noGroup`.
  @inline(__always)
  init(_ groups: UnsafePointer<CapturedGroup>, _ numbers: UnsafePointer<UInt8>) {
    unsafe self.groups = groups
    unsafe self.numbers = numbers
  }

  /// Returns the captured group that fills a slot.
  @inline(__always)
  private func group(_ place: FieldSlot) -> CapturedGroup {
    unsafe groups[Int(numbers[Int(place.rawValue)])]
  }

  /// Whether the match captured a value for a slot.
  @inline(__always)
  func has(_ place: FieldSlot) -> Bool { self[place].exists }

  /// The buffer range captured for a slot, or `none`.
  @inline(__always)
  subscript(_ place: FieldSlot) -> ByteRange { group(place).range }

  /// The captured name, falling back to the captured subscriber.
  @inline(__always) var name: ByteRange {
    let name = self[.name]
    return name.exists ? name : self[.subscriber]
  }
  var isForSubscriber: Bool { has(.subscriber) }
  var jsonScanner: InstanceJSONScanner {
    InstanceJSONScanner(from: Int(self[.json].start), to: Int(self[.json].end))
  }

  /// Returns the integer captured for a slot, or nil if there is none.
  @inline(__always)
  func number(_ place: FieldSlot, in buffer: Span<UInt8>) -> Int64? {
    let group = group(place)
    guard group.range.exists else { return nil }
    return group.value == CapturedGroup.unparsed
      ? CapturedFields.read(group.range, in: buffer) : group.value
  }

  /// Parses a captured integer.
  ///
  /// Not inlined, because field programs have already parsed most of them.
  @inline(never)
  private static func read(_ range: ByteRange, in buffer: Span<UInt8>) -> Int64? {
    Digits.decimal(buffer, from: Int(range.start), to: Int(range.end))
  }

  /// Returns the captured Distro operation as a code: 1 for change, 2 for delete, 3 for add, otherwise 0.
  func operation(in buffer: Span<UInt8>) -> Int64 {
    let range = self[.operation]
    let text = buffer.extracting(Int(range.start)..<Int(range.end))
    if ByteSearch.equals(text, "CHANGE") || ByteSearch.equals(text, "DistroSyncChangeTask") {
      return 1
    }
    if ByteSearch.equals(text, "DELETE") || ByteSearch.equals(text, "DistroSyncDeleteTask") {
      return 2
    }
    return ByteSearch.equals(text, "ADD") ? 3 : 0
  }

  /// Whether the line contains `ephemeral=false`.
  @inline(__always)
  func isPersistent(in buffer: Span<UInt8>) -> Bool {
    has(.ephemeral) && QueryFields.parseBoolean(self[.ephemeral], in: buffer) == 0
  }

  /// Whether the line contains `result: true`.
  @inline(__always)
  func isOK(in buffer: Span<UInt8>) -> Bool {
    has(.result) && QueryFields.parseBoolean(self[.result], in: buffer) == 1
  }
}

/// Storage for a copy of a match's captures, indexed by slot and independent of the matcher.
///
/// Safety: both allocations have a single owner and an initialised element for every slot.
@safe
struct CaptureStorage: ~Copyable {
  private let groups: UnsafeMutablePointer<CapturedGroup>
  private let numbers: UnsafeMutablePointer<UInt8>

  init() {
    unsafe groups = .allocate(capacity: CapturedFields.slotCount)
    unsafe groups.initialize(repeating: .none, count: CapturedFields.slotCount)
    unsafe numbers = .allocate(capacity: CapturedFields.slotCount)
    for i in 0..<CapturedFields.slotCount { unsafe numbers[i] = UInt8(i) }
  }

  deinit {
    unsafe groups.deallocate()
    unsafe numbers.deallocate()
  }

  /// A view of the stored captures.
  var captured: CapturedFields { unsafe CapturedFields(groups, numbers) }

  /// Loads the captured range of each group in `steps`, starting at `found[first]`; if several groups share a slot, the
  /// last that participated wins.
  mutating func load(
    _ steps: ArraySlice<ExtractionPlan.CaptureGroupMapping>,
    of found: borrowing ReusableBuffer<ByteRange>, at first: Int
  ) {
    unsafe groups.update(repeating: .none, count: CapturedFields.slotCount)
    for (i, step) in steps.enumerated() where found[first + i].exists {
      unsafe groups[Int(step.place.rawValue)] = CapturedGroup(found[first + i])
    }
  }
}

// The memory is reachable only through this noncopyable value, so it can move between threads.
extension CaptureStorage: @unchecked Sendable {}

/// The encoding of a logged error's placeholder values as one internable string, with a `name=value` line per field.
///
///     peer⏎
///     why.name=config_info_gray⏎
///
/// Each value comes from a single log line, so it contains no newline. A bare `peer` stands for that of the event,
/// because interned strings are never freed and each new pod would add one.
package enum LoggedErrorFields {
  /// The key prefix for fields captured by the reason pattern.
  package static let reason = "why."
  /// The key for the record's own message, used when no pattern explains it.
  package static let text = "text"
  /// The key for the code location at which the stack trace shows the failure.
  package static let place = "place"
  /// A key without a value, present if the failing code is in Nacos or its client.
  package static let inNacos = "inNacos"
  /// The key for the innermost exception of the stack trace.
  package static let innermost = "innermost"

  /// Decodes the fields of a `loggedError` event.
  package static func read(_ event: Event, _ names: SymbolTable) -> [String: String] {
    var fields: [String: String] = [:]
    for line in Array(names.text(event.other).utf8).split(separator: 0x0A) {
      if let separator = line.firstIndex(of: UInt8(ascii: "=")) {
        fields[String(decoding: line[..<separator], as: UTF8.self)] = String(
          decoding: line[(separator + 1)...], as: UTF8.self)
      } else if line.elementsEqual(EventField.peer.rawValue.utf8) {
        fields[EventField.peer.rawValue] = names.text(event.peer)
      }
    }
    return fields
  }
}
