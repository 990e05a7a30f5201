import Events
package import Primitives

/// The instances that one node holds and lists for one service, reconstructed from its logs.
///
/// A node's list changes in two steps on 2.x and 3.x: a line says what it holds (`Client change`, `Client remove`, a
/// disconnect), and up to 600 ms later the list is rebuilt and pushed with its sizes (`PUSH-SUCC originalSize, DataSize`).
/// The operator's enabled=false has no line at all (docs/contributing/nacos.md, Offline): it is the difference of two sizes that no held
/// client explains. On 1.x a datum line says both at once.
///
/// `ServiceViews` retains the observations of the last `retentionMs`, and of the whole window of any open operation on the
/// service. Older ones are folded into `base`. A query therefore replays only a few observations, knowing all
/// operations that may explain them.
package struct ServiceView: Sendable {
  package let service: ServiceID
  package let node: NodeID
  package internal(set) var base = State()
  /// Age at which observations are folded into the base state if no operation is open, in ms.
  ///
  /// It covers the last check of a write without a logged body, a minute after the write.
  package static let retentionMs = OwnDuration.seconds(75)

  /// The registered instances and their visibility at one moment.
  package struct State: Sendable {
    /// The visibility of each registered client (2.x and later).
    package var clients = ClientVisibilityMap()
    /// The visibility of each registered instance (1.x).
    package var instances: [InstanceID: Visibility] = [:]
    /// Sizes of the last pushed list; -2 before the first.
    package var published: Int32 = -2
    package var delivered: Int32 = -2
    /// The time at which the last pushed list was rebuilt.
    var listedAt = Instant.distantPast
    /// Number of instances in the last pushed list that no log line accounts for.
    var unloggedCount: Int32 = 0
    /// The most instances that can have been offline since before the logs, by the lists of all nodes.
    var hiddenAtStart: Int32?
    /// The time of the first 1.x datum, if the log begins mid-run.
    var firstDatumAt: Instant?
    /// Clients added or removed since the list was last rebuilt, with the observation that said so.
    var added = IDMap<ClientID, PendingChange>()
    var removed = IDMap<ClientID, PendingChange>()
    /// A time no later than any entry in `added` and `removed`, used to skip the search for stale entries.
    var pendingSince = Instant.distantFuture
    /// IP addresses that were hidden when they left, so that a new registration from them may start hidden.
    var remembered = SharedIDMap<NameID, Bool>()

    /// The number of instances that the last list left out.
    var hiddenCount: Int32 { published >= 0 ? published - delivered : 0 }
  }

  struct PendingChange: BitwiseCopyable, Sendable {
    var at: Instant
    var event: Citation
    var shown: Visibility
    var byDisconnect: Bool
  }

  package enum Visibility: BitwiseCopyable, Sendable { case shown, hidden, unknown }

  /// Merges observations into the base state, so that they can be discarded.
  mutating func fold(
    _ observations: [ServiceObservation], _ operations: [ServiceReplay.OpenOperation],
    through replay: ServiceReplay, _ names: SymbolTable
  ) {
    // The base moves through the replay, so that its tables are changed in place.
    replay.swapIn(&base, operations: operations)
    for observation in observations { replay.apply(observation, names) }
    replay.swapOut(&base)
  }
}

// The compact storage types of `ServiceViews`.
extension ServiceViews {
  struct PackedObservation: BitwiseCopyable, Sendable {
    let record: PackedCitation
    let kind: ServiceObservation.Kind
    /// The raw value of `ObservationFlags`, with the top bit (128) set once the observation is merged into the base
    /// state.
    var marks: UInt8
    let view: UInt32
    /// Distance in the queue to the previous observation of the same service view; 0 for the first.
    let back: UInt32
    /// A client id, an instance id or the published instance count, depending on `kind`.
    let subject: UInt32
    let delivered: Int32
    /// Delay from the change to its log record, in ms.
    private let lag: Int32

    /// The time at which the observation's log record was written, on the reference clock.
    var cited: Instant { record.at }
    var at: Instant { cited - Int64(lag) }
    var isFolded: Bool { marks & 128 != 0 }

    @inline(__always)
    init(
      _ event: inout Event, _ kind: ServiceObservation.Kind, lag: Int64, marks: ObservationFlags,
      view: Int,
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

  /// Flags stored with an observation.
  package struct ObservationFlags: OptionSet, Sendable {
    package let rawValue: UInt8
    package init(rawValue: UInt8) { self.rawValue = rawValue }

    /// A disconnect caused the removal.
    package static let byDisconnect = ObservationFlags(rawValue: 1)
    /// The instance was added before the log begins.
    package static let isFromBefore = ObservationFlags(rawValue: 2)
    /// The list went only to a new subscriber, rather than to all subscribers after a change.
    package static let forSubscriber = ObservationFlags(rawValue: 1)
  }

  /// A summary of a view's latest observations, available without a replay.
  struct ViewSummary: BitwiseCopyable, Sendable {
    /// Queue position of the view's newest observation, stored plus 1 so that 0 can mean that it has none.
    var row = 0
    /// Sizes of the last pushed list; -1 before the first list or if the Nacos version does not log the size.
    var published: Int32 = -1
    var delivered: Int32 = -1
    /// Net number of clients added since the last pushed list.
    var growth: Int32 = 0
    /// The largest list size so far; before the first list, the peak of net additions.
    var peakCount: Int32 = 0
    /// The low 32 bits of the time at which the last list was rebuilt.
    var rebuilt: UInt32 = 0
    var marks: UInt8 = 0
    var hasChanged = false
    var isInChangedViews = false
    /// True if any line named a publisher, which pushed lists do not.
    var namesClients = false
    /// True if the latest observation is a pushed list.
    var endsInList = false

    /// True if a push results from the same change as the previous one, with no observation in between.
    func isOfSameChange(_ event: Event, at moment: Instant, _ marks: ObservationFlags) -> Bool {
      guard endsInList, published == event.publishedSize, self.marks == marks.rawValue else {
        return false
      }
      let gapMs = Int32(bitPattern: UInt32(truncatingIfNeeded: moment.milliseconds) &- rebuilt)
      return gapMs.magnitude <= Tolerance.oneChange
    }

    /// True if the lines since the last list account for the sizes of this one.
    func explains(_ push: Event) -> Bool {
      delivered >= 0 && push.listSize == delivered &+ growth
        && (published < 0 || push.publishedSize == published &+ growth)
    }

    /// Records that a client was added (1) or removed (-1).
    mutating func grow(by step: Int32) {
      growth &+= step
      hasChanged = true
      namesClients = true
      if delivered < 0, growth > peakCount { peakCount = growth }
    }

    /// Records the sizes of a pushed list and returns true if additions and removals may not explain them.
    ///
    /// An instance may then have been taken offline or online.
    mutating func list(published: Int32, delivered: Int32) -> Bool {
      defer {
        self.published = published
        self.delivered = delivered
        if delivered > peakCount { peakCount = delivered }
        growth = 0
        hasChanged = false
      }
      guard self.delivered >= 0 else { return false }
      guard self.published >= 0, published >= 0 else {
        return delivered != self.delivered &+ growth
      }
      let hidden = self.published - self.delivered
      // A hidden instance may leave just as another one is hidden.
      return published - delivered != hidden || (hidden > 0 && hasChanged)
    }
  }

  static func unpack(_ row: PackedObservation) -> ServiceObservation {
    var one = ServiceObservation(at: row.at, kind: row.kind, event: row.record.citation)
    let marks = ObservationFlags(rawValue: row.marks)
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
