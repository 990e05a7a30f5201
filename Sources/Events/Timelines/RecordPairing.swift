import Primitives

/// Matches related records of two nodes: DISTRO sends with their receipts, and forwarded requests with their copies.
///
/// Events arrive in order of uncorrected time. A receipt R on node t for a send from node s with START S and END E
/// bounds the clocks: `clock(t) − clock(s)` lies in `[R − E, R − S]`. The logs do not say which send a receipt belongs
/// to, so every possible one is a candidate and `ClockOffsetVotes` decides.
///
/// A forwarded request runs within the original request (status 200 only: docs/contributing/nacos.md, Responsible node). Failed
/// sends start and end in the same millisecond and give no bound.
struct RecordPairing: Sendable {
  /// A possible match of a Distro send and a receipt, kept to measure the sync delay for `SyncDelayMatrix`.
  struct SyncArrival: Sendable {
    let row: Int
    let from: NodeID
    let to: NodeID
    let peer: NameID
    /// The ms from the send's START to the receipt, without clock correction; `sinceEnd` is measured from its END.
    let sinceStart: Int32
    let sinceEnd: Int32
  }

  enum PairingRecordKind: UInt8 { case open, sent, failed, receipt, asked, copy }

  struct Row: BitwiseCopyable, Sendable {
    /// The timestamp of the send's `[DISTRO-START]` line, of the receipt or of the request.
    var time: Int64
    /// The duration of the send or request, in ms.
    var took: Int32 = 0
    /// The distance in `rows` to the previous entry with the same lookup key, or 0 if there is none.
    var back: UInt32 = 0
    var peer: NameID
    var node: NodeID
    var kind: PairingRecordKind
    /// The DISTRO action: 1 for change, 2 for delete, 0 if unknown.
    var type: UInt8
    /// Whether the send's delay has been added to the sync matrix.
    var isCounted = false

    /// The time at which the send ended.
    var end: Int64 { time + Int64(took) }
  }

  /// How precisely the clocks are known, used to skip searches for pairs that would add nothing.
  struct ClockPrecision: Sendable {
    /// Whether the clock offset of every node seen so far has known bounds.
    var isBounded = false
    /// Whether all clock offsets are known to within a second, so that requests, logged in whole seconds, cannot narrow
    /// them.
    var isTight = false
    /// The maximum age in ms at which a send or receipt can still be matched, given the current clock offsets.
    var recent: Int64 = 15_000
  }

  /// The number of possible matches per minute and node at which older sends and receipts are no longer searched.
  static let enoughInMinute = 512
  /// How long sends, receipts and requests are kept while every node has enough matches, in ms.
  ///
  /// This covers a retried send (3 tries with 3 s timeouts).
  static let shortRetentionMs: Int64 = 75_000
  /// The maximum number of earlier records examined per event, since a frequently synced client or service has many.
  static let maxRows = 64
  static let maxCandidates = 8

  /// The maximum time between the two records of a pair in ms, and so the largest detectable clock offset.
  static let reach: Int64 = 150_000

  var rows = Queue<12, Row>()
  /// Maps each lookup key to the index of its newest entry in `rows`, plus 1 because the table reserves 0 for absent
  /// keys.
  ///
  /// A lookup key combines a sync's receiver with its client or service, or a request's kind with its instance.
  var table = IntegerHashTable<Int>()
  var votes: ClockOffsetVotes
  /// The precision of the latest clock bounds.
  var state = ClockPrecision()
  /// The number of possible record matches found in the current minute, by node id.
  var inMinute: ContiguousArray<Int32>
  var minute = Int64.min
  /// Whether every node with a confirmed clock offset had `enoughInMinute` possible matches in the previous minute.
  var hadEnoughPairs = false
  /// The index in `rows` of the first entry younger than `ClockPrecision.recent`.
  var recent = 0
  /// The time at which matched records first confirmed each node's clock offset, by node id.
  var firstPair: ContiguousArray<Int64?>
  /// Whether `prove` should be called, because a node without a confirmed clock offset has new possible matches.
  private(set) var isUnproven = false
  /// The number of possible record matches that involve a node without a confirmed clock offset.
  ///
  /// They are checked when it reaches `nextProof`.
  private var unproven = 0
  private var nextProof = 1
  /// The number of nodes whose clock offset is confirmed by matched records.
  private(set) var pairedNodes = 0
  /// The possible matches of sends and receipts since the sync matrix was last updated.
  var arrivals: ContiguousArray<SyncArrival> = []
  var matrix = SyncDelayMatrix()
  var roundTrips = RoundTrips()
  /// The addresses to which 1.x nodes sync services, as the senders log them.
  private var servicePeers: ContiguousArray<NameID> = []
  /// The time of each node's last datum that could not be stored as a receipt, because its address was not known yet.
  private(set) var lastUnstoredDatum: ContiguousArray<Int64>

  init(slots: Int) {
    votes = ClockOffsetVotes(slots: slots)
    inMinute = ContiguousArray(repeating: 0, count: slots)
    firstPair = ContiguousArray(repeating: nil, count: slots)
    lastUnstoredDatum = ContiguousArray(repeating: .min, count: slots)
  }

  /// Frees the stored sends, receipts and requests once no more matches can be found.
  mutating func forgetRows() {
    rows = Queue()
    table = IntegerHashTable()
    arrivals = []
  }

  // MARK: sends

  /// Returns the lookup key for a DISTRO line's receiver and its client or service, or nil if it has neither.
  private static func key(client: ClientID, service: ServiceID, peer: NameID) -> UInt64? {
    let id: UInt64
    if !client.isNone {
      id = UInt64(client.rawValue) << 1
    } else if !service.isNone {
      id = UInt64(service.rawValue) << 1 | 1
    } else {
      return nil
    }
    return UInt64(peer.rawValue) << 33 | id & 0x1_FFFF_FFFF
  }

  @inline(__always)
  private static func key(of clue: TimelineClue) -> UInt64? {
    key(client: clue.client, service: clue.service, peer: clue.peer)
  }

  /// Prefetches the hash table slot for an upcoming Distro event; `fetchRow` later prefetches the entry that it points
  /// to.
  @inline(__always)
  mutating func fetchSlot(_ clue: TimelineClue) {
    guard let key = RecordPairing.key(of: clue) else { return }
    table.prefetch(key)
  }

  /// Prefetches the newest stored send or receipt with the same receiver and client or service as `clue`.
  @inline(__always)
  func fetchRow(_ clue: TimelineClue) {
    guard let key = RecordPairing.key(of: clue) else { return }
    let row = table.find(key) - 1
    if row >= rows.first, row < rows.end { rows.fetch(row) }
  }

  mutating func start(_ clue: TimelineClue, on node: NodeID) {
    guard let key = RecordPairing.key(of: clue) else { return }
    if clue.client.isNone, !servicePeers.contains(clue.peer) { servicePeers.append(clue.peer) }
    let type = clue.verb == 1 || clue.verb == 2 ? clue.verb : 0
    append(key, at: clue.utc, node, clue.peer, kind: .open, type: type)
  }

  mutating func end(_ clue: TimelineClue, on node: NodeID) {
    guard let key = RecordPairing.key(of: clue) else { return }
    let now = clue.utc
    // Use the earliest open send: the interval is wider, but valid whichever send ended.
    var found = -1
    var send = Row(time: 0, peer: clue.peer, node: node, kind: .open, type: 0)
    let isOK = clue.isOK
    var walk = PairingRecordCursor(key, table, since: now - RecordPairing.reach)
    while let row = next(&walk, since: found < 0 ? 0 : recent) {
      guard row.kind == .open, row.node == node else { continue }
      if found < 0, isOK {
        roundTrips.record(
          RoundTrips.Send(from: node, to: clue.peer, began: row.time, tookMs: now - row.time))
      }
      found = walk.number
      send = row
      send.kind = isOK ? .sent : .failed
      send.took = Int32(clamping: now - row.time)
      rows[found] = send
    }
    guard found >= 0 else { return }
    guard isOK else {
      matrix.update(node, clue.peer) { $0.addFailure(at: now) }
      roundTrips.recordFailure(
        RoundTrips.Send(
          from: node, to: clue.peer, began: send.time, tookMs: now - send.time, hasFailed: true))
      return
    }
    var candidates = 0
    walk = PairingRecordCursor(key, table, since: send.time - RecordPairing.reach)
    let oldest = hasEnoughPairs(node, now) ? recent : 0
    while candidates < RecordPairing.maxCandidates {
      // Do not reload the row just written: a load with a different width than the store stalls the CPU.
      if walk.following == found { walk.skip(send) }
      guard let row = next(&walk, since: oldest) else { break }
      guard row.kind == .receipt, row.node != send.node, RecordPairing.fits(row.type, send.type)
      else {
        continue
      }
      candidate(found, send, receipt: walk.number, on: row.node, at: row.time, now: now)
      candidates += 1
    }
  }

  mutating func receive(_ clue: TimelineClue, on node: NodeID) {
    guard let key = RecordPairing.key(of: clue) else { return }
    receipt(key, at: clue.utc, node, clue.peer, type: min(clue.verb, 1) + (clue.verb == 2 ? 1 : 0))
  }

  /// Records a 1.x `datum is changed` line as the receipt of a sync, which 2.x logs explicitly.
  mutating func datum(_ clue: TimelineClue, on node: NodeID, _ names: NodeAddressMap) {
    if !names.hasAddress(node) { lastUnstoredDatum[Int(node.rawValue)] = clue.utc }
    for peer in servicePeers where names.learntNode(of: peer) == node {
      guard let key = RecordPairing.key(client: .none, service: clue.service, peer: peer) else {
        continue
      }
      // One line gives an event for each instance that changed.
      var walk = PairingRecordCursor(key, table, since: clue.utc)
      if let row = next(&walk), row.kind == .receipt, row.time == clue.utc { continue }
      receipt(key, at: clue.utc, node, clue.peer, type: 0)
    }
  }

  private mutating func receipt(
    _ key: UInt64, at now: Int64, _ node: NodeID, _ peer: NameID, type: UInt8
  ) {
    let (number, previous) = append(key, at: now, node, peer, kind: .receipt, type: type)
    var candidates = 0
    var walk = PairingRecordCursor(from: previous, since: now - RecordPairing.reach)
    let oldest = hasEnoughPairs(node, now) ? recent : 0
    while candidates < RecordPairing.maxCandidates, let row = next(&walk, since: oldest) {
      guard row.kind == .sent, row.node != node, RecordPairing.fits(row.type, type) else {
        continue
      }
      candidate(walk.number, row, receipt: number, on: node, at: now, now: now)
      candidates += 1
    }
  }

  static func fits(_ a: UInt8, _ b: UInt8) -> Bool { a == b || a == 0 || b == 0 }

  /// Records that the send at index `number` of `rows` may match the receipt that `node` logged at `time`.
  private mutating func candidate(
    _ number: Int, _ sent: Row, receipt: Int, on node: NodeID, at time: Int64, now: Int64
  ) {
    // Timestamps are truncated to milliseconds, so widen the interval by 1 ms on each side.
    vote(
      now: now, receipt: receipt, from: sent.node, to: node, low: time - sent.end - 1,
      high: time - sent.time + 1)
    arrivals.append(
      SyncArrival(
        row: number, from: sent.node, to: node, peer: sent.peer,
        sinceStart: Int32(clamping: time - sent.time), sinceEnd: Int32(clamping: time - sent.end)))
  }

  private func hasEnoughPairs(_ node: NodeID, _ now: Int64) -> Bool {
    state.isBounded && now / 60_000 == minute
      && inMinute[Int(node.rawValue)] >= RecordPairing.enoughInMinute
  }

  private mutating func vote(
    now: Int64, receipt: Int, from: NodeID, to: NodeID, low: Int64, high: Int64
  ) {
    let from = Int(from.rawValue)
    let to = Int(to.rawValue)
    guard from < firstPair.count, to < firstPair.count else { return }
    votes.add(time: now, receipt: receipt, from: from, to: to, low: low, high: high)
    if now / 60_000 != minute {
      hadEnoughPairs = now / 60_000 == minute + 1
      minute = now / 60_000
      for i in inMinute.indices {
        if firstPair[i] != nil, inMinute[i] < RecordPairing.enoughInMinute {
          hadEnoughPairs = false
        }
        inMinute[i] = 0
      }
    }
    inMinute[from] += 1
    inMinute[to] += 1
    guard firstPair[from] == nil || firstPair[to] == nil else { return }
    unproven += 1
    if unproven >= nextProof { isUnproven = true }
  }

  // MARK: choosing offsets

  /// The number of supporting record matches at which an unrivalled clock offset interval is accepted without further
  /// checks.
  static let decisiveVotes = 16

  /// Returns the best-supported clock offset interval for each pair of nodes.
  ///
  /// The most votes win. If several intervals have many votes or all have few, the best balance of matched and
  /// unmatched records wins. A pair of nodes gets no edge if even that interval leaves too many unmatched. `begins` is
  /// the start of each node's DISTRO logs, by node id.
  func edges(begins: ContiguousArray<Int64>, _ names: NodeAddressMap) -> [ClockOffsetVotes
    .NodePairClockOffset]
  {
    let all = votes.candidates()
    guard all.contains(where: { RecordPairing.isUnclear($0) }) else {
      return all.compactMap(\.first)
    }
    let ledger = ClockOffsetScorer(self, begins: begins, names)
    return all.compactMap { peaks in
      guard RecordPairing.isUnclear(peaks) else { return peaks.first }
      var best:
        (edge: ClockOffsetVotes.NodePairClockOffset, account: ClockOffsetScorer.OffsetScore)?
      var equals = 0
      let agreeing = ledger.score(
        peaks[0].first, peaks[0].second, low: -ClockOffsetVotes.maxSyncedOffsetMs,
        high: ClockOffsetVotes.maxSyncedOffsetMs)
      for peak in peaks {
        let account = ledger.score(peak.first, peak.second, low: peak.low, high: peak.high)
        guard peak.isNear || canMoveClock(peak, account, against: agreeing) else { continue }
        guard let held = best else {
          best = (peak, account)
          continue
        }
        if account.balance > held.account.balance {
          best = (peak, account)
          equals = 0
        } else if account.balance == held.account.balance, peak.votes == held.edge.votes {
          equals += 1
        }
      }
      guard let best, !best.account.isUnlikely else { return nil }
      // If candidates tie, accept only an offset near zero.
      return equals == 0 || best.edge.isNear ? best.edge : nil
    }
  }

  /// Whether an offset is better supported than the assumption that the clocks agree, which has the score `agreeing`.
  ///
  /// A few matches can be chance: a key is sent again, and instances that registered together expire together.
  private func canMoveClock(
    _ peak: ClockOffsetVotes.NodePairClockOffset, _ score: ClockOffsetScorer.OffsetScore,
    against agreeing: ClockOffsetScorer.OffsetScore
  ) -> Bool {
    if peak.votes >= Self.decisiveVotes || agreeing.balance < 0 { return true }
    // Unless the logs overlap, nothing tests that assumption.
    guard agreeing.explained == 0 else { return false }
    let restsOnRequests = score.explained == 0
    // 1.x logs a datum for any change, so that line does not prove a receipt.
    return restsOnRequests || peak.votes > 1 && servicePeers.isEmpty
  }

  private static func isUnclear(_ peaks: [ClockOffsetVotes.NodePairClockOffset]) -> Bool {
    peaks.count > 1 || peaks.first?.votes ?? 0 < decisiveVotes
  }

  /// Checks whether the possible record matches so far confirm a clock offset for nodes that have none yet.
  mutating func prove(begins: ContiguousArray<Int64>, _ names: NodeAddressMap, now: Int64) {
    isUnproven = false
    // Each check scans the rows, so checks become rarer as candidates accumulate.
    nextProof = unproven + 1 + unproven / 2
    // A single vote may be chance. It is used only if nothing better arrives before the hold expires.
    for edge in edges(begins: begins, names) where edge.votes > 1 {
      for node in [edge.first, edge.second] where firstPair[node] == nil {
        firstPair[node] = now
        pairedNodes += 1
      }
    }
  }

  // MARK: forwarded requests

  /// Pairs a write request that ended with status 200 with its forwarded copy, or a copy with its original.
  mutating func request(_ event: Event, _ names: NodeAddressMap) {
    guard !state.isTight, event.status == 200, !event.instance.isNone else { return }
    let verb: UInt64
    switch event.kind {
    case .register: verb = 1
    case .deregister: verb = 2
    default: verb = 3
    }
    let key = 1 << 63 | verb << 40 | UInt64(event.instance.rawValue)
    let isCopy = event.flags.contains(.forwarded)
    let now = event.written.milliseconds
    let asker = isCopy ? event.forwarder(triesBoth: true) { names.learntNode(of: $0) } : nil
    if isCopy, asker == nil { return }
    let (number, _) = append(
      key, at: now, event.node, asker?.address ?? event.peer, kind: isCopy ? .copy : .asked, type: 0
    )
    rows[number].took = Int32(clamping: event.took)
    var candidates = 0
    var walk = PairingRecordCursor(key, table, since: now - RecordPairing.reach)
    while candidates < RecordPairing.maxCandidates, let row = next(&walk) {
      if isCopy, row.kind == .asked, row.node == asker?.node {
        requestCandidate(asked: walk.number, copy: number, now: now)
        candidates += 1
      } else if !isCopy, row.kind == .copy, row.node != event.node,
        names.learntNode(of: row.peer) == event.node
      {
        requestCandidate(asked: number, copy: walk.number, now: now)
        candidates += 1
      }
    }
  }

  private mutating func requestCandidate(asked: Int, copy: Int, now: Int64) {
    let ask = rows[asked]
    let made = rows[copy]
    // Each request ended somewhere in its logged second, and the copy ran within the original. Durations are truncated
    // to ms.
    let gapMs = made.time - ask.time
    vote(
      now: now, receipt: copy, from: ask.node, to: made.node, low: gapMs - 1000,
      high: gapMs + 1000 + Int64(ask.took) - Int64(made.took) + 1)
  }
}
