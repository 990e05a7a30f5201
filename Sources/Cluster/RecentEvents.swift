package import Events
package import Primitives

/// Recent events that rules look back at, grouped by kind and sorted oldest first.
package struct RecentEvents: Sendable {
  /// How long events are kept, in ms: until every operation that they concern is judged.
  static let memoryMs = OperationStore.window + OwnDuration.minutes(1)
  /// How long the events that only identify writes are kept, in ms.
  private static let shortMemoryMs = OwnDuration.minutes(2)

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
    /// True if a gRPC client lost the service but kept its connection, which only its own request can cause.
    package var isDeregistration: Bool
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
    expiries.contains { $0.service == service && abs($0.at - moment) <= Tolerance.oneExpiry }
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
    let cutoff = limit + Self.memoryMs - Self.shortMemoryMs
    unexplainedLists.drop(
      before: unexplainedLists.firstIndex { $0.at >= cutoff } ?? unexplainedLists.end)
    lostForwards.drop(before: lostForwards.firstIndex { $0.at >= cutoff } ?? lostForwards.end)
  }

  private static func cut<T>(_ rows: inout [T], _ old: (T) -> Bool) {
    rows.removeFirst(rows.firstIndex { !old($0) } ?? rows.count)
  }
}
