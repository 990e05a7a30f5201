/// What one node holds and shows of one service, reconstructed from its own lines.
///
/// A node's list changes in two steps on 2.x and 3.x: a line says what it holds (`Client change`, `Client remove`, a
/// disconnect), and up to 600 ms later the list is rebuilt and pushed with its sizes (`PUSH-SUCC originalSize, DataSize`).
/// The operator's enabled=false has no line at all (docs/nacos.md, Offline): it is the difference of two sizes that no held
/// client explains. On 1.x a datum line says both at once.
///
/// `ServiceViews` keeps the observations of the last `memory` and, while an operation on the service is open, of its whole
/// window; what is older is folded into `base`. So a question is answered by replaying few observations with all
/// operations known that may explain them.
package struct ServiceView: Sendable {
  package let service: ServiceID
  package let node: NodeID
  package private(set) var base = State()
  /// Observations older than this are folded when no operation is open, in ms: a write whose body was not logged is looked at for the
  /// last time a minute later.
  package static let memory: Int64 = 75_000

  /// What is held and shown at one moment.
  package struct State: Sendable {
    /// Held clients (2.x) → shown.
    package var clients = ShownClients()
    /// Held instances (1.x) → shown.
    package var instances: [InstanceID: Shown] = [:]
    /// Sizes of the last pushed list; -2 before the first.
    package var published: Int32 = -2
    package var delivered: Int32 = -2
    /// When that list was rebuilt.
    var listedAt = Instant.distantPast
    /// By how many that list was longer than what lines had told of.
    var strangers: Int32 = 0
    /// Clients added or removed since the list was last rebuilt, with the observation that said so.
    var added = IDMap<ClientID, Pending>()
    var removed = IDMap<ClientID, Pending>()
    /// None of these is older.
    var pendingSince = Instant.distantFuture
    /// Addresses that were hidden when they left: a later publisher may be born hidden.
    package var remembered: Set<NameID> = []
  }

  struct Pending: BitwiseCopyable, Sendable {
    var at: Instant
    var event: Citation
    var shown: Shown
    var byDisconnect: Bool
  }

  package enum Shown: BitwiseCopyable, Sendable { case shown, hidden, unknown }

  /// Folds the observations that `body` applies into the base.
  mutating func fold(
    _ replay: inout Replay, _ operations: [Replay.Open], _ body: (inout Replay) -> Void
  ) {
    // The base moves through the replay, so that its tables are changed in place.
    replay.take(&base, operations: operations)
    body(&replay)
    replay.giveBack(&base)
  }

  /// The transitions of `observations` since the base, the operations that may explain them known.
  /// - Complexity: O(observations + operations)
  func replay(_ observations: [Observation], _ operations: [Replay.Open], names: Names) -> Replay {
    var replay = Replay(state: base, service: service, node: node, operations: operations)
    replay.expect(observations.count)
    for observation in observations { replay.apply(observation, names) }
    replay.settle(names)
    return replay
  }

  /// The lists among `observations` from `since` on whose size nothing explains: of `replay` that part alone.
  /// - Complexity: O(observations + operations)
  func unexplained(
    _ observations: [Observation], since: Instant, _ operations: [Replay.Open], names: Names
  ) -> [Replay.Unexplained] {
    var replay = Replay(
      state: base, service: service, node: node, operations: operations, oddSince: since)
    for observation in observations { replay.apply(observation, names) }
    return replay.unexplained
  }
}

// What `ServiceViews` keeps of each thing it is told, and of each view.
extension ServiceViews {
  struct Row: BitwiseCopyable, Sendable {
    let record: PackedCitation
    let kind: Observation.Kind
    /// `Marks`, 128: folded.
    var marks: UInt8
    let view: UInt32
    /// How many rows back the one before of the same view stands; 0 at the first.
    let back: UInt32
    /// Client, instance, or published instances, as the kind says.
    let subject: UInt32
    let delivered: Int32
    /// How many ms before `cited` it was so.
    private let lag: Int32

    /// When its record was written, on the reference clock.
    var cited: Instant { record.at }
    var at: Instant { cited - Int64(lag) }
    var isFolded: Bool { marks & 128 != 0 }

    @inline(__always)
    init(
      _ event: inout Event, _ kind: Observation.Kind, lag: Int64, marks: Marks, view: Int,
      back: UInt32
    ) {
      record = PackedCitation(&event)
      self.kind = kind
      self.marks = marks.rawValue
      self.view = UInt32(truncatingIfNeeded: view)
      self.back = back
      subject =
        switch kind {
        case .push: UInt32(bitPattern: event.publishedSize)
        case .add, .remove: event.client.rawValue
        case .restart: 0
        case .datumAdded, .datumRemoved, .datumEnabled, .datumDisabled: event.instance.rawValue
        }
      delivered = kind == .push ? event.listSize : 0
      self.lag = Int32(clamping: lag)
    }
  }

  /// What else an event says of a view.
  package struct Marks: OptionSet, Sendable {
    package let rawValue: UInt8
    package init(rawValue: UInt8) { self.rawValue = rawValue }

    /// `Observation.byDisconnect`.
    package static let byDisconnect = Marks(rawValue: 1)
    /// `Observation.isFromBefore`.
    package static let isFromBefore = Marks(rawValue: 2)
    /// Of a list: it went to a new subscriber alone, not to all because something changed.
    package static let forSubscriber = Marks(rawValue: 1)
  }

  /// What a view was told last.
  struct Newest: BitwiseCopyable, Sendable {
    /// Number of its newest row, plus 1; 0 when there was none.
    var row = 0
    /// Sizes of its last list: -1 before the first, and `published` where the version does not write it.
    var published: Int32 = -1
    var delivered: Int32 = -1
    /// Clients that came since then less those that went, and whether any did.
    var growth: Int32 = 0
    /// The most instances that a list had; before the first list as many as came and did not go.
    var most: Int32 = 0
    /// The low bits of when that list was rebuilt, and its marks.
    var rebuilt: UInt32 = 0
    var marks: UInt8 = 0
    var hasChanged = false
    /// Whether any line told who publishes: lists alone name nobody.
    var namesClients = false
    /// Whether nothing was told since that list.
    var endsInList = false

    /// Whether a list of the same instances was rebuilt because of the same change as the last one, behind which nothing was told.
    func isOfSameChange(_ event: Event, at moment: Instant, _ marks: Marks) -> Bool {
      guard endsInList, published == event.publishedSize, self.marks == marks.rawValue else {
        return false
      }
      let apart = Int32(bitPattern: UInt32(truncatingIfNeeded: moment.milliseconds) &- rebuilt)
      return apart.magnitude <= ServiceViews.oneChange
    }

    /// Notes that a client came (1) or went (-1).
    mutating func grow(by step: Int32) {
      growth &+= step
      hasChanged = true
      namesClients = true
      if delivered < 0, growth > most { most = growth }
    }

    /// Takes the sizes of the next list, and says whether the clients that came and went may not explain them alone: somebody may
    /// have been taken offline or online.
    mutating func list(published: Int32, delivered: Int32) -> Bool {
      defer {
        self.published = published
        self.delivered = delivered
        if delivered > most { most = delivered }
        growth = 0
        hasChanged = false
      }
      guard self.delivered >= 0 else { return false }
      guard self.published >= 0, published >= 0 else {
        return delivered != self.delivered &+ growth
      }
      let hidden = self.published - self.delivered
      // One that is hidden may leave while another is hidden.
      return published - delivered != hidden || (hidden > 0 && hasChanged)
    }
  }

  static func unpack(_ row: Row) -> Observation {
    var one = Observation(at: row.at, kind: row.kind, event: row.record.citation)
    let marks = Marks(rawValue: row.marks)
    one.byDisconnect = marks.contains(.byDisconnect)
    one.isFromBefore = marks.contains(.isFromBefore)
    switch row.kind {
    case .push:
      one.published = Int32(bitPattern: row.subject)
      one.byDisconnect = false
      one.isForSubscriber = marks.contains(.forSubscriber)
    case .add, .remove, .restart: one.client = ClientID(row.subject)
    case .datumAdded, .datumRemoved, .datumEnabled, .datumDisabled:
      one.instance = InstanceID(row.subject)
    }
    one.delivered = row.delivered
    return one
  }
}
