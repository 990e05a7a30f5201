/// What happened within the longest window a question looks back over, oldest first.
package struct Recent: Sendable {
  /// Something a server did to an instance or a client, or in a raft group.
  package struct Mark: Sendable {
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

  /// A new weight of an instance, as a datum line tells it.
  package struct WeightMark: Sendable {
    package var at: Instant
    package var node: NodeID
    package var instance: InstanceID
    package var weight: Weight?
    package var formerWeight: Weight?
    package var citation: Citation
  }

  /// An instance that left the list of a node, whyever.
  package struct Leaving: BitwiseCopyable, Sendable {
    package var at: Instant
    package var service: ServiceID
    /// None where only the client is known (gRPC).
    package var instance: InstanceID
    /// Where it was, an ip.
    package var host: NameID
    /// Whether the node keeps the service as 1.x data, of which each removal has a reason of its own.
    package var isV1: Bool
    package var citation: Citation
    package var node: NodeID { citation.node }
  }

  /// A node's list of a service at one moment.
  package struct List: BitwiseCopyable, Sendable {
    package let at: Instant
    package let service: ServiceID
  }

  /// A console page of a service.
  package struct Read: BitwiseCopyable, Sendable {
    private let record: PackedCitation
    package let status: UInt16
    package let service: ServiceID
    package let remote: NameID
    private let took: UInt32
    /// How many reads back the one before of the same service stands; 0 at the first.
    fileprivate var back: UInt32 = 0
    /// Of the answer, in bytes, up to 4 GiB.
    package let size: UInt32

    package var citation: Citation { record.citation }
    /// In work from here to within the second that begins at `ended`.
    package var began: Instant { record.at - Int64(took) }
    package var ended: Instant { record.at }
    package var node: NodeID { record.node }

    init(_ event: inout Event) {
      record = PackedCitation(&event)
      status = event.status
      service = event.service
      remote = event.name
      took = event.took
      size = UInt32(clamping: event.answerSize)
    }
  }

  /// A request that a node did not get through to a peer.
  package struct Forward: BitwiseCopyable, Sendable {
    let at: Instant
    let node: NodeID
    /// Address and path that were asked.
    let peer: NameID
    let path: NameID
  }

  /// `client … is invalid, get new client from …`: a copy installed from a peer.
  package var installed: [Mark] = []
  /// `remove instance from non-exist client`.
  package var unknownRemovals: [Mark] = []
  /// `start preVote`.
  package var preVotes: [Mark] = []
  /// A change that the node could not hand to raft.
  var refusedByRaft: [Mark] = []
  /// `AUTO-DELETE-IP`.
  package var expiries: [Mark] = []
  /// `Remove expired metadata`.
  package var forgotten: [Mark] = []
  /// The permission to change an instance of a service was looked up: somebody asked for that.
  package var checked: [Mark] = []
  /// 1.x: enabled flipped.
  package var flips: [Mark] = []
  /// 1.x: a weight changed.
  package var weights: [WeightMark] = []
  /// Of the last two seconds: detectors look at them every second, and once more at the end.
  package var leavings = Queue<9, Leaving>()
  /// Lists that ran empty, as far as lines tell; of the same two seconds.
  package var emptied = Queue<9, List>()
  /// Those before them were looked at.
  private var seen = (leavings: 0, emptied: 0)
  /// These are many: in a queue, whose memory follows what is held.
  package private(set) var reads = Queue<9, Read>()
  /// Number of a service's newest page.
  private var newestRead: [ServiceID: Int] = [:]
  /// When a gRPC client last published a service that it published already, by client and service.
  package var republished: [UInt64: Instant] = [:]
  /// Pushed lists whose sizes those who came and went may not explain alone.
  package var oddLists = Queue<9, List>()
  /// Only hidden writes ask for them, within a minute: while a node is away there are many.
  package var lostForwards = Queue<9, Forward>()

  /// A second is over: what was there when the last one was is dropped.
  mutating func advance() {
    leavings.drop(before: seen.leavings)
    emptied.drop(before: seen.emptied)
    seen = (leavings.end, emptied.end)
  }

  /// Takes a console page.
  mutating func append(_ read: Read) {
    var read = read
    if let before = newestRead[read.service], before >= reads.first {
      read.back = UInt32(clamping: reads.end - before)
    }
    newestRead[read.service] = reads.end
    reads.append(read)
  }

  /// The console pages of a service, oldest first.
  /// - Complexity: O(pages of that service)
  package func pages(of service: ServiceID) -> [Read] {
    var found: [Read] = []
    var number = newestRead[service] ?? -1
    while number >= reads.first {
      let read = reads[number]
      found.append(read)
      guard read.back > 0 else { break }
      number -= Int(read.back)
    }
    return found.reversed()
  }

  /// Whether a node removed an instance of a service for want of heartbeats at about `moment`.
  func hasExpired(_ service: ServiceID, around moment: Instant) -> Bool {
    expiries.contains { $0.service == service && abs($0.at - moment) <= 15_000 }
  }

  mutating func expire(before limit: Instant) {
    Recent.cut(&expiries) { $0.at < limit }
    Recent.cut(&forgotten) { $0.at < limit }
    Recent.cut(&installed) { $0.at < limit }
    Recent.cut(&unknownRemovals) { $0.at < limit }
    Recent.cut(&preVotes) { $0.at < limit }
    Recent.cut(&refusedByRaft) { $0.at < limit }
    Recent.cut(&checked) { $0.at < limit }
    Recent.cut(&flips) { $0.at < limit }
    Recent.cut(&weights) { $0.at < limit }
    reads.drop(before: reads.firstIndex { $0.ended >= limit } ?? reads.end)
    if republished.values.contains(where: { $0 < limit }) {
      republished = republished.filter { $0.value >= limit }
    }
    // Only hidden writes ask for it, and they are first asked after some seconds.
    oddLists.drop(before: oddLists.firstIndex { $0.at >= limit + 540_000 } ?? oddLists.end)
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
struct Holdings: Sendable {
  /// What is known of a client, in one word: it is asked of many, in no order.
  private struct First: Sendable {
    private var bits: UInt32 = 0
    private static let known: UInt32 = 1 << 31

    /// One it publishes; none when it publishes none.
    var service: ServiceID {
      get { ServiceID(bits & ~First.known) }
      set { bits = bits & First.known | newValue.rawValue }
    }

    /// Whether it was added at least once.
    var isKnown: Bool { bits & First.known != 0 }

    mutating func know() { bits |= First.known }
  }

  /// By client id.
  private var first: [First] = []
  private var more: [ClientID: [ServiceID]] = [:]

  /// Notes it; false when it was so already.
  mutating func add(_ client: ClientID, _ service: ServiceID) -> Bool {
    let index = Int(client.rawValue)
    if index >= first.count {
      first.append(contentsOf: repeatElement(First(), count: index + 1 - first.count + 64))
    }
    let before = first[index].service
    first[index].know()
    if before == service { return false }
    if !more.isEmpty, more[client]?.contains(service) ?? false { return false }
    if before.isNone {
      first[index].service = service
    } else {
      more[client, default: []].append(service)
    }
    return true
  }

  /// Begins to fetch what is known of a client.
  @inline(__always)
  mutating func prefetch(_ client: ClientID) {
    unsafe first.withUnsafeBufferPointer { unsafe Prefetch.read(Int(client.rawValue), of: $0) }
  }

  /// Whether no line said yet that the client publishes anything: it may have done so before the log began.
  func isNew(_ client: ClientID) -> Bool {
    let index = Int(client.rawValue)
    return index >= first.count || !first[index].isKnown
  }

  func contains(_ client: ClientID, _ service: ServiceID) -> Bool {
    !isNew(client)
      && (first[Int(client.rawValue)].service == service || more[client]?.contains(service) == true)
  }

  /// Takes everything away: the process that held it has ended.
  mutating func clear() {
    for index in first.indices { first[index].service = .none }
    more = [:]
  }

  /// Takes it away; false when it was not there.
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

  /// Takes all of a client away and says what it published.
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

/// The rows that are to be folded, by view: counted as they are found, then each put among those of its view.
struct DueRows: Sendable {
  struct Row: Sendable {
    var number: Int
    var at: Instant
  }

  private struct Found: Sendable {
    var row: Row
    var group: Int32
  }

  /// A view and where its rows stand.
  private struct Group: Sendable {
    var place: Int32
    var count: Int32
    var begin: Int32
    var end: Int32
  }

  private var found: ContiguousArray<Found> = []
  private var all: ContiguousArray<Group> = []
  /// Number of a view's group + 1, by its place; 0 when it has none.
  private var groupOf: ContiguousArray<Int32> = []
  private var rows: ContiguousArray<Row> = []

  /// Forgets all and keeps the room; views are named by their places, of which there are so many.
  mutating func removeAll(places: Int) {
    for group in all { groupOf[Int(group.place)] = 0 }
    all.removeAll(keepingCapacity: true)
    found.removeAll(keepingCapacity: true)
    if groupOf.count < places {
      groupOf.append(contentsOf: repeatElement(0, count: places - groupOf.count))
    }
  }

  /// Views that have rows.
  var groups: Int { all.count }

  /// The place of a group's view.
  func place(_ group: Int) -> Int { Int(all[group].place) }

  /// Where a group's rows stand.
  func range(_ group: Int) -> Range<Int> { Int(all[group].begin)..<Int(all[group].end) }

  /// Number and time of the row that stands there.
  subscript(_ index: Int) -> Row { rows[index] }

  /// Adds a row of the view at a place.
  mutating func append(_ number: Int, at: Instant, of place: Int) {
    if groupOf[place] == 0 {
      all.append(Group(place: Int32(place), count: 0, begin: 0, end: 0))
      groupOf[place] = Int32(all.count)
    }
    let group = groupOf[place] - 1
    all[Int(group)].count += 1
    found.append(Found(row: Row(number: number, at: at), group: group))
  }

  /// Puts the rows of each view together, by time, those of one time in the order they were added.
  mutating func order() {
    var end: Int32 = 0
    for group in 0..<all.count {
      all[group].begin = end
      all[group].end = end
      end += all[group].count
    }
    rows.removeAll(keepingCapacity: true)
    rows.append(
      contentsOf: repeatElement(Row(number: 0, at: Instant(0)), count: found.count))
    for i in found.indices {
      let row = found[i].row
      let group = Int(found[i].group)
      var place = Int(all[group].end)
      // Nearly in order: a list's push is written some ms after it.
      while place > all[group].begin, rows[place - 1].at > row.at {
        rows[place] = rows[place - 1]
        place -= 1
      }
      rows[place] = row
      all[group].end += 1
    }
  }
}
