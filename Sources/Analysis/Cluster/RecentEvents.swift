package import Primitives

/// Recent events that rules look back at, grouped by kind and sorted oldest first.
package struct RecentEvents: Sendable {
  /// Something that a node logged about an instance, a client or a raft group, such as an expiry or a pre-vote.
  package struct LoggedNodeEvent: Sendable {
    package var service: ServiceID
    package var instance: InstanceID
    package var client: ClientID
    package var group: NameID
    package var disabled: Bool
    package var citation: Citation
    package var at: Instant { citation.at }
    package var node: NodeID { citation.node }

    init(_ event: Event, disabled: Bool = false) {
      service = event.service
      instance = event.instance
      client = event.client
      group = event.name
      self.disabled = disabled
      citation = Citation(event)
    }
  }

  /// A change of an instance's weight, from a 1.x datum line.
  package struct WeightChange: Sendable {
    package var at: Instant
    package var node: NodeID
    package var instance: InstanceID
    package var weight: InstanceWeight?
    package var formerWeight: InstanceWeight?
    package var citation: Citation
  }

  /// The departure of an instance from a node's list, for any reason.
  package struct InstanceDeparture: BitwiseCopyable, Sendable {
    package var at: Instant
    package var service: ServiceID
    /// The instance, or `.none` if only the gRPC client is known.
    package var instance: InstanceID
    /// The instance's IP address.
    package var host: NameID
    /// True if the node stores the service as 1.x data, where each removal has its own cause.
    package var isV1: Bool
    package var citation: Citation
    package var node: NodeID { citation.node }
  }

  /// The time and service of an instance list.
  package struct ListUpdate: BitwiseCopyable, Sendable {
    package let at: Instant
    package let service: ServiceID
  }

  /// A request for the console page of a service.
  package struct ConsolePageRead: BitwiseCopyable, Sendable {
    private let record: PackedCitation
    package let status: UInt16
    package let service: ServiceID
    package let remote: NameID
    private let took: UInt32
    /// Distance in the queue to the previous read of the same service; 0 for the first.
    fileprivate var back: UInt32 = 0
    /// Response size in bytes, capped at 4 GiB.
    package let size: UInt32

    package var citation: Citation { record.citation }
    /// The time at which processing began.
    ///
    /// It finished within the second that starts at `ended`.
    package var began: Instant { record.at - Int64(took) }
    package var ended: Instant { record.at }
    package var node: NodeID { record.node }

    init(_ event: inout Event) {
      record = PackedCitation(&event)
      status = event.status
      service = event.service
      remote = event.name
      took = event.took
      size = UInt32(clamping: event.responseSize)
    }
  }

  /// A request that a node failed to forward to a peer.
  package struct FailedForward: BitwiseCopyable, Sendable {
    let at: Instant
    let node: NodeID
    /// Address and path of the forwarded request.
    let peer: NameID
    let path: NameID
  }

  /// Client copies that a node took over from a peer, logged as `client … is invalid, get new client from …`.
  package var installed: [LoggedNodeEvent] = []
  /// Lines with `remove instance from non-exist client`.
  package var unknownRemovals: [LoggedNodeEvent] = []
  /// Raft pre-votes (`start preVote`).
  package var preVotes: [LoggedNodeEvent] = []
  /// Changes that a node failed to submit to raft.
  var refusedByRaft: [LoggedNodeEvent] = []
  /// Instances removed for missing heartbeats (`AUTO-DELETE-IP`).
  package var expiries: [LoggedNodeEvent] = []
  /// Expiries of instance metadata (`Remove expired metadata`).
  package var metadataExpiries: [LoggedNodeEvent] = []
  /// Permission checks for changing an instance, each of which implies a write request.
  package var permissionChecks: [LoggedNodeEvent] = []
  /// Changes of an instance's `enabled` flag on 1.x.
  package var flips: [LoggedNodeEvent] = []
  /// Weight changes on 1.x.
  package var weights: [WeightChange] = []
  /// Instance departures of the last two seconds.
  ///
  /// Detectors read them every second and once more at the end.
  package var departures = Queue<9, InstanceDeparture>()
  /// Instance lists that became empty in the last two seconds.
  package var emptied = Queue<9, ListUpdate>()
  /// Queue positions up to which detectors have read the entries.
  private var seen = (leavings: 0, emptied: 0)
  /// Console page reads.
  ///
  /// They are numerous, so they use a queue that frees memory as entries are dropped.
  package private(set) var reads = Queue<9, ConsolePageRead>()
  /// Position in `reads` of each service's newest entry.
  private var newestRead: [ServiceID: Int] = [:]
  /// The time at which a gRPC client last published a service that it published already, by client and service.
  package var republished: [UInt64: Instant] = [:]
  /// Pushed lists whose size may not be explained by registrations and removals alone.
  package var unexplainedLists = Queue<9, ListUpdate>()
  /// Failed forwards, used to identify writes without a logged body.
  ///
  /// They are needed for only a minute, and are numerous while a node is down.
  package var lostForwards = Queue<9, FailedForward>()

  /// Drops the departures and empty lists that were already queued a second ago.
  mutating func advance() {
    departures.drop(before: seen.leavings)
    emptied.drop(before: seen.emptied)
    seen = (departures.end, emptied.end)
  }

  /// Records a console page read.
  mutating func append(_ read: ConsolePageRead) {
    var read = read
    if let before = newestRead[read.service], before >= reads.first {
      read.back = UInt32(clamping: reads.end - before)
    }
    newestRead[read.service] = reads.end
    reads.append(read)
  }

  /// The console pages of a service, oldest first.
  /// - Complexity: O(pages of that service)
  package func pages(of service: ServiceID) -> [ConsolePageRead] {
    var found: [ConsolePageRead] = []
    var number = newestRead[service] ?? -1
    while number >= reads.first {
      let read = reads[number]
      found.append(read)
      guard read.back > 0 else { break }
      number -= Int(read.back)
    }
    return found.reversed()
  }

  /// True if a node removed an instance of `service` for missing heartbeats around `moment`.
  package func hasExpired(_ service: ServiceID, around moment: Instant) -> Bool {
    expiries.contains { $0.service == service && abs($0.at - moment) <= 15_000 }
  }

  mutating func expire(before limit: Instant) {
    RecentEvents.cut(&expiries) { $0.at < limit }
    RecentEvents.cut(&metadataExpiries) { $0.at < limit }
    RecentEvents.cut(&installed) { $0.at < limit }
    RecentEvents.cut(&unknownRemovals) { $0.at < limit }
    RecentEvents.cut(&preVotes) { $0.at < limit }
    RecentEvents.cut(&refusedByRaft) { $0.at < limit }
    RecentEvents.cut(&permissionChecks) { $0.at < limit }
    RecentEvents.cut(&flips) { $0.at < limit }
    RecentEvents.cut(&weights) { $0.at < limit }
    reads.drop(before: reads.firstIndex { $0.ended >= limit } ?? reads.end)
    if republished.values.contains(where: { $0 < limit }) {
      republished = republished.filter { $0.value >= limit }
    }
    // Only unidentified writes need these, and their first check comes after a few seconds.
    unexplainedLists.drop(
      before: unexplainedLists.firstIndex { $0.at >= limit + 540_000 } ?? unexplainedLists.end)
    lostForwards.drop(
      before: lostForwards.firstIndex { $0.at >= limit + 540_000 } ?? lostForwards.end)
  }

  private static func cut<T>(_ rows: inout [T], _ old: (T) -> Bool) {
    rows.removeFirst(rows.firstIndex { !old($0) } ?? rows.count)
  }
}

/// Which services each client publishes on one node.
///
/// Nearly every client publishes one: that one is kept in a flat array by client id; the others in a dictionary.
struct ServicesByClient: Sendable {
  /// A client's first service and a seen flag, packed into one word for fast random access.
  private struct PackedFirstService: Sendable {
    private var bits: UInt32 = 0
    private static let known: UInt32 = 1 << 31

    /// One service that the client publishes, or `.none`.
    var service: ServiceID {
      get { ServiceID(bits & ~PackedFirstService.known) }
      set { bits = bits & PackedFirstService.known | newValue.rawValue }
    }

    /// True if the client was added at least once.
    var isKnown: Bool { bits & PackedFirstService.known != 0 }

    mutating func markKnown() { bits |= PackedFirstService.known }
  }

  /// The first service of each client, indexed by client id.
  private var first: [PackedFirstService] = []
  private var more: [ClientID: [ServiceID]] = [:]

  /// Records that `client` publishes `service`; returns false if that was already known.
  mutating func add(_ client: ClientID, _ service: ServiceID) -> Bool {
    let index = Int(client.rawValue)
    if index >= first.count {
      first.append(
        contentsOf: repeatElement(PackedFirstService(), count: index + 1 - first.count + 64))
    }
    let before = first[index].service
    first[index].markKnown()
    if before == service { return false }
    if !more.isEmpty, more[client]?.contains(service) ?? false { return false }
    if before.isNone {
      first[index].service = service
    } else {
      more[client, default: []].append(service)
    }
    return true
  }

  /// Prefetches a client's entry into the CPU cache.
  @inline(__always)
  mutating func prefetch(_ client: ClientID) {
    unsafe first.withUnsafeBufferPointer { unsafe Prefetch.read(Int(client.rawValue), of: $0) }
  }

  /// True if no line has shown the client publishing yet.
  ///
  /// It may have published before the log began.
  func isNew(_ client: ClientID) -> Bool {
    let index = Int(client.rawValue)
    return index >= first.count || !first[index].isKnown
  }

  func contains(_ client: ClientID, _ service: ServiceID) -> Bool {
    !isNew(client)
      && (first[Int(client.rawValue)].service == service || more[client]?.contains(service) == true)
  }

  /// Removes all services, after the node's process has ended.
  mutating func clear() {
    for index in first.indices { first[index].service = .none }
    more = [:]
  }

  /// Removes a service from a client; returns false if the client did not publish it.
  mutating func remove(_ client: ClientID, _ service: ServiceID) -> Bool {
    let index = Int(client.rawValue)
    guard index < first.count else { return false }
    if first[index].service == service {
      first[index].service = .none
      return true
    }
    guard var rest = more[client], let at = rest.firstIndex(of: service) else { return false }
    rest.remove(at: at)
    more[client] = rest.isEmpty ? nil : rest
    return true
  }

  /// Removes and returns all services of a client.
  mutating func removeAll(_ client: ClientID) -> [ServiceID] {
    let index = Int(client.rawValue)
    var all = more.isEmpty ? [] : more.removeValue(forKey: client) ?? []
    if index < first.count, !first[index].service.isNone {
      all.insert(first[index].service, at: 0)
      first[index].service = .none
    }
    return all
  }
}

/// Groups queued observations ("rows") by `ServiceView` with a counting sort, so that each view's base state is updated
/// once.
struct ObservationsByServiceView: Sendable {
  struct RowPosition: Sendable {
    var number: Int
    var at: Instant
  }

  private struct GroupedRow: Sendable {
    var row: RowPosition
    var group: Int32
  }

  /// The index of a service view and the range of its observations.
  private struct ViewRowRange: Sendable {
    var viewIndex: Int32
    var count: Int32
    var begin: Int32
    var end: Int32
  }

  private var found: ContiguousArray<GroupedRow> = []
  private var all: ContiguousArray<ViewRowRange> = []
  /// Each service view's group index, stored plus 1 so that 0 can mean that it has no group.
  private var groupOf: ContiguousArray<Int32> = []
  private var rows: ContiguousArray<RowPosition> = []

  /// Removes all rows, keeping the capacity, and prepares for the given number of views.
  mutating func removeAll(viewCount places: Int) {
    for group in all { groupOf[Int(group.viewIndex)] = 0 }
    all.removeAll(keepingCapacity: true)
    found.removeAll(keepingCapacity: true)
    if groupOf.count < places {
      groupOf.append(contentsOf: repeatElement(0, count: places - groupOf.count))
    }
  }

  /// Number of service views that have observations.
  var groups: Int { all.count }

  /// The index of a group's view.
  func viewIndex(_ group: Int) -> Int { Int(all[group].viewIndex) }

  /// The index range of one group's observations.
  func range(_ group: Int) -> Range<Int> { Int(all[group].begin)..<Int(all[group].end) }

  /// The queue position and time of the observation at `index` in sorted order.
  subscript(_ index: Int) -> RowPosition { rows[index] }

  /// Adds an observation for the service view with the given index.
  mutating func append(_ number: Int, at: Instant, of place: Int) {
    if groupOf[place] == 0 {
      all.append(ViewRowRange(viewIndex: Int32(place), count: 0, begin: 0, end: 0))
      groupOf[place] = Int32(all.count)
    }
    let group = groupOf[place] - 1
    all[Int(group)].count += 1
    found.append(GroupedRow(row: RowPosition(number: number, at: at), group: group))
  }

  /// Groups the observations by service view and sorts each group stably by time.
  mutating func order() {
    var end: Int32 = 0
    for group in 0..<all.count {
      all[group].begin = end
      all[group].end = end
      end += all[group].count
    }
    rows.removeAll(keepingCapacity: true)
    rows.append(
      contentsOf: repeatElement(RowPosition(number: 0, at: Instant(0)), count: found.count))
    for i in found.indices {
      let row = found[i].row
      let group = Int(found[i].group)
      var place = Int(all[group].end)
      // Rows are nearly sorted: a push is logged a few ms after its list is rebuilt.
      while place > all[group].begin, rows[place - 1].at > row.at {
        rows[place] = rows[place - 1]
        place -= 1
      }
      rows[place] = row
      all[group].end += 1
    }
  }
}
