import Primitives

/// Scores a candidate clock offset by counting the sends and receipts that it matches and leaves unmatched.
///
/// A client or service that is synced repeatedly fits many offsets, because a receipt may belong to any earlier send.
/// At a wrong offset, some sends have no receipt although the receiver's log covers their arrival time. Those unmatched
/// records distinguish the candidates.
///
///     node s   S1 ──── S2 ──── S3 ──── S4            S: successful sends
///     node t        R1 ──── R2 ──── R3 ──── R4       R: their receipts
///              shifted by one, R1 matches S2 and so on, leaving S1 and R4 unmatched
struct ClockOffsetScorer {
  /// The number of newest `RecordPairing` entries examined, which is enough to distinguish the candidate offsets.
  private static let maxRows = 16_384

  /// The time in ms within which a failed or unfinished send may still arrive: the 3 s timeout plus an allowance for a
  /// stalled node.
  private static let maxArrivalDelayMs: Int64 = 30_000

  private struct SyncRecord {
    var time: Int64
    var end: Int64
    var node: Int
    /// The id of the receiving node; 0 for a receipt.
    var target: Int
    var type: UInt8
    var isSend: Bool
    /// Whether this is a send that was logged as successful.
    var isDone: Bool
  }

  /// The numbers of records that a candidate clock offset matches and leaves unmatched.
  struct OffsetScore: Equatable {
    var explained = 0
    var missing = 0

    /// Whether so many records are unmatched that the matches are probably chance.
    var isUnlikely: Bool { missing * 2 > explained }
    var balance: Int { explained - missing }
  }

  /// Sends and receipts grouped by receiver and synced client or service, each group in timestamp order.
  private var groups: ContiguousArray<ContiguousArray<SyncRecord>> = []
  /// Indices of the groups that contain a send, by sender and receiver, so that scoring two nodes visits only their own
  /// traffic.
  private(set) var groupsOfPair: ContiguousArray<ContiguousArray<Int32>>
  /// The start of the period in which each node's receipts are known to be complete; `until` is its end.
  private var from: ContiguousArray<Int64>
  private var until: ContiguousArray<Int64>
  /// The time up to which each node's sends are known to be complete.
  private var sentUntil: ContiguousArray<Int64>

  /// Indexes the sends and receipts stored in `pairing`; `begins` is the start time of each node's logs.
  init(
    _ pairing: borrowing RecordPairing, begins: ContiguousArray<Int64>,
    _ names: borrowing NodeAddressMap
  ) {
    from = ContiguousArray(zip(begins, pairing.lastUnstoredDatum).map { max($0, $1) })
    groupsOfPair = ContiguousArray(repeating: [], count: begins.count * begins.count)
    until = ContiguousArray(repeating: Int64.min, count: begins.count)
    sentUntil = until
    let rows = pairing.rows
    let first = max(rows.first, rows.end - ClockOffsetScorer.maxRows)
    guard first < rows.end else { return }
    // Dropped rows may match the remaining ones, so coverage starts at the first remaining row.
    if first > 0 {
      for node in from.indices { from[node] = max(from[node], rows[first].time) }
    }
    var groupOf = ContiguousArray<Int32>(repeating: -1, count: rows.end - first)
    for number in first..<rows.end {
      let row = rows[number]
      let isSend = row.kind == .sent || row.kind == .open || row.kind == .failed
      guard isSend || row.kind == .receipt else { continue }
      let previous = row.back == 0 ? -1 : number - Int(row.back) - first
      var group = previous >= 0 ? groupOf[previous] : -1
      if group < 0 {
        group = Int32(groups.count)
        groups.append([])
      }
      groupOf[number - first] = group
      let node = Int(row.node.rawValue)
      guard node < from.count else { continue }
      groups[Int(group)].append(
        SyncRecord(
          // A failed or unfinished send may still have arrived later.
          time: row.time,
          end: row.kind == .sent ? row.end : row.time + ClockOffsetScorer.maxArrivalDelayMs,
          node: node,
          target: isSend ? Int(names.learntNode(of: row.peer)?.rawValue ?? 0) : 0,
          type: row.type, isSend: isSend, isDone: row.kind == .sent))
      // Since 2.0, sends and receipts are both in protocol-distro.log, so either shows how far that log extends.
      if isSend || row.type != 0 { sentUntil[node] = max(sentUntil[node], row.time) }
      if !isSend || row.type != 0 { until[node] = max(until[node], row.time) }
    }
    for (number, group) in groups.enumerated() {
      for line in group where line.isSend && line.target < from.count {
        let pair = line.node * from.count + line.target
        if groupsOfPair[pair].last != Int32(number) { groupsOfPair[pair].append(Int32(number)) }
      }
    }
  }

  /// Scores the hypothesis that `clock(second) − clock(first)` lies in `[low, high]`, using the sends in both
  /// directions.
  func score(_ first: Int, _ second: Int, low: Int64, high: Int64) -> OffsetScore {
    var account = OffsetScore()
    let ways = [(first, second, low, high), (second, first, -high, -low)]
    for (sender, receiver, low, high) in ways {
      for group in groupsOfPair[sender * from.count + receiver] {
        add(groups[Int(group)], sender, receiver, low, high, &account)
      }
    }
    return account
  }

  private func add(
    _ group: ContiguousArray<SyncRecord>, _ sender: Int, _ receiver: Int, _ low: Int64,
    _ high: Int64,
    _ account: inout OffsetScore
  ) {
    for line in group where line.isDone && line.node == sender && line.target == receiver {
      let begin = line.time + low - 1
      let end = line.end + high + 1
      let found = group.contains {
        !$0.isSend && $0.node == receiver && RecordPairing.fits($0.type, line.type)
          && $0.time >= begin
          && $0.time <= end
      }
      if found {
        account.explained += 1
      } else if begin >= from[receiver], end <= until[receiver] {
        account.missing += 1
      }
    }
    // Receipts may come from other senders of the key, and a 1.x datum line (no type) may come from a verify.
    let hasOthers = group.contains {
      $0.isSend && ($0.node != sender || $0.target != receiver)
    }
    guard !hasOthers else { return }
    for line in group where !line.isSend && line.node == receiver && line.type != 0 {
      let begin = line.time - high - 1
      let end = line.time - low + 1
      guard begin >= from[sender], end <= sentUntil[sender] else { continue }
      let found = group.contains {
        $0.isSend && $0.node == sender && $0.time <= end && $0.end >= begin
      }
      if !found { account.missing += 1 }
    }
  }
}

/// A compact copy of the event fields that the timeline uses to infer time zones, addresses and clocks.
///
/// Most clues are DISTRO lines, which need no other fields, so the full event need not be loaded into the CPU cache
/// again.
struct TimelineClue: BitwiseCopyable, Sendable {
  /// The timestamp in UTC, converted with the source's time zone at that time.
  var utc: Int64
  /// The event's sequence number in `EventBuffer`.
  let number: Int
  let client: ClientID
  let service: ServiceID
  let peer: NameID
  let kind: EventKind
  /// The rank that sorts causes before effects, which together with `log` orders events with equal times.
  let rank: UInt8
  let log: LogKind
  private let bits: UInt8

  var isOK: Bool { bits & 128 != 0 }
  /// The action code of a DISTRO line: the event's field `a`, capped at 127.
  var verb: UInt8 { bits & 127 }

  @inline(__always)
  init(
    utc: Int64, number: Int, client: ClientID, service: ServiceID, peer: NameID, kind: EventKind,
    rank: UInt8, log: LogKind, a: Int64, flags: EventFlags
  ) {
    self.utc = utc
    self.number = number
    self.client = client
    self.service = service
    self.peer = peer
    self.kind = kind
    self.rank = rank
    self.log = log
    bits = UInt8(truncatingIfNeeded: min(max(a, 0), 127)) | (flags.contains(.ok) ? 128 : 0)
  }
}

extension EventKind {
  /// Returns the sort rank among events with equal times, such that causes precede their effects.
  ///
  /// A send precedes its receipt, the receipt precedes the resulting change, and the change precedes the send's end and
  /// the push. The executed copy of a request precedes the forwarder's own line, which ends later.
  @inline(__always)
  func causalRank(_ flags: EventFlags) -> UInt8 {
    // The flags are handled separately so that the switch compiles to a lookup table.
    let rank = causalRank
    return rank == EventKind.ofRequests && flags.contains(.forwarded) ? rank - 1 : rank
  }

  private static let ofRequests: UInt8 = 16

  private var causalRank: UInt8 {
    switch self {
    case .zoneSeen: 0
    case .nodeStopping, .nodeStarting, .namingStarting, .nodeStarted, .partStarted, .selfAddress,
      .version,
      .upgradedToV2,
      .upgradePending, .identityChecked, .shellOnWindows:
      1
    case .memberReportFailed, .memberUnhealthy, .memberState, .memberList, .healthyListChanged,
      .memberLookup, .membersAwaited, .membersUnreadable, .selfUnlisted, .strangerReported,
      .portUnanswered, .connected, .registering, .subscribing, .listReceived, .listEmptied,
      .consumerAdded,
      .consumerChanged, .consumerDropped, .pushReceived, .connectionLost, .springStarting,
      .springStarted, .failoverSwitched, .clientStarted,
      .reached, .clientClosed,
      .registered:
      2
    case .raftLeader, .raftBecameLeader, .raftNoLeader, .raftPreVote, .raftPreVoteIgnored,
      .raftStepDown, .raftRpcFailed, .raftConnected, .raftApplyFailed, .voteRefused, .raftMembers,
      .raftExcluded,
      .raftInitialized, .raftLogEmpty, .raftSnapshotLoaded:
      3
    case .distroStart: 4
    case .distroReceive: 5
    case .verifyDiffers, .verifyInvalid, .verifyResent, .checksumRepair, .ownerConflict: 6
    case .clientConnect, .clientProxied, .clientAdd: 7
    case .clientChange, .clientRemove, .autoDelete, .autoDeleteFailed, .unhealthy, .healthy: 8
    case .datumAdded, .datumRemoved, .datumEnabled, .datumDisabled, .datumHealthy,
      .datumUnhealthy, .datumSame, .datumWeight, .datum, .listed, .unlisted, .instanceList:
      8
    case .clientDisconnect, .clientDelete, .removeUnknownClient, .copyFailed: 9
    case .distroEnd, .distroSyncCancelled, .distroVerifyCancelled, .distroSyncFailed,
      .distroTaskSlow, .snapshotLoaded:
      10
    case .metadataExpired, .serviceCleaned: 11
    case .redirectRefused, .forwardFailed, .identityRefused, .changeChecked, .requestChecked: 12
    case .push, .pushFailed, .pushAnswered, .pushScheduled: 13
    case .peerRequest: 14
    case .register, .deregister, .update, .beat, .beatRefused: EventKind.ofRequests
    case .listRead, .listPolled, .configStored, .catalogRead, .switchChanged, .logLevelChanged,
      .configFetched, .configChanged:
      17
    case .loggedError, .callFailed, .emptyListIgnored: 17
    case .none, .alive, .timerRan, .connectionsChecked, .stillStarting: 18
    }
  }

  /// Whether `Timeline` uses events of this kind to infer time zones, addresses or clock offsets.
  var isClue: Bool {
    switch self {
    case .zoneSeen, .selfAddress, .distroStart, .distroEnd, .distroReceive, .raftPreVote,
      .raftBecameLeader, .peerRequest, .register, .deregister, .update, .datumAdded, .datumRemoved,
      .datumEnabled, .datumDisabled, .datumHealthy, .datumUnhealthy, .datumSame,
      .memberReportFailed, .memberUnhealthy:
      true
    default: false
    }
  }

  /// Whether only `Timeline` uses events of this kind, so that it need not pass them on and findings never cite them.
  package var isForTimelineOnly: Bool { self == .distroStart || self == .distroReceive }
}
