import Primitives

/// Collects the records that show whether an irregular interval of a node's timer was a step of its clock.
///
/// A Distro receipt lies within its successful send, and a forwarded copy within its request, however slow a node is.
/// After a pause, a restart or a hole in the logs, such pairs fit the clock offsets from before. After a step, they fit
/// only when the node's times are moved by its size.
///
/// Times are on the reference clock, by the offsets from before the interval.
struct SuspectedClockStep: Sendable {
  enum Verdict { case step, noStep, undecided }

  /// How far a node's local timestamps were ahead of the reference clock, and the possible error, in ms.
  typealias Offset = (ahead: Int64, error: Int64)

  private enum Role: Sendable { case start, end, failure, receipt, request, copy }

  /// What both sides of a pair have in common: a client and its receiver, or an instance and a kind of request.
  private struct Key: Sendable {
    var client = ClientID.none
    var receiver = NameID.none
    var instance = InstanceID.none
    var request = EventKind.none

    var isOfRequest: Bool { !instance.isNone }
    var bits: UInt64 {
      isOfRequest
        ? 1 << 63 | instance.bits << 32 | UInt64(request.index) : client.key(with: receiver)
    }
  }

  /// A period in which a node sent, received or handled something.
  private struct Row: Sendable {
    var key: Key
    var node: NodeID
    var role: Role
    var from: Int64
    var to: Int64

    var isOuter: Bool { role == .end || role == .request }
  }

  /// The number of pairs with one peer that decides; a single one can fit by chance.
  private static let decisivePairs = 3
  /// The maximum number of records kept per source of the node, in each part of the examined period.
  private static let maxOwnRows = 1_024
  /// The same for its peers, which also log what they exchange with each other.
  private static let maxPeerRows = 4_096
  private static let maxParts = 4
  /// How long the pairs of the other peers are awaited once one has refuted the step, in ms.
  private static let peerWaitMs: Int64 = 60_000

  let node: NodeID
  let step: ClockStep
  /// The offset of each node by id, or nil for one that is unknown; empty until `begin`.
  private var offsets: [Offset?] = []
  /// The times from which the node's records are kept, and those of its peers; each begins a part with its own limit.
  private var ownStarts: [Int64] = []
  private var peerStarts: [Int64] = []
  /// The time of the last timer line before the interval.
  private(set) var time: Int64 = 0
  /// The end of the examined period.
  private(set) var end = Int64.max
  /// Grouped only when judged, because the first seconds nearly always decide.
  private var rows: [Row] = []
  /// The number of records kept, at `maxParts` × source + part.
  private var counts: [Int] = []
  /// The time up to which the node's records were last judged.
  var judgedUntil = Int64.min

  init(node: NodeID, step: ClockStep) {
    self.node = node
    self.step = step
  }

  var hasBegun: Bool { !offsets.isEmpty }

  /// The time from which the node's timestamps are certainly later than the step.
  private var unambiguousStart: Int64 { time + NacosTiming.connectionCheck + max(0, step.sizeMs) }

  /// Begins to examine `durationMs` after the interval; `offsets` must include that of the node.
  mutating func begin(offsets: [Offset?], durationMs: Int64) {
    self.offsets = offsets
    time = referenceTime(step.before)
    ownStarts = [time + NacosTiming.connectionCheck + step.sizeMs, unambiguousStart]
    peerStarts = ownStarts.flatMap { [$0, $0 - step.sizeMs] }.map {
      $0 - NacosTiming.accessLogResolution
    }.sorted()
    end = unambiguousStart + max(0, -step.sizeMs) + durationMs
  }

  /// Converts a local timestamp of the node.
  func referenceTime(_ local: Int64) -> Int64 { local - (offsets[Int(node.rawValue)]?.ahead ?? 0) }

  /// Whether events of this kind can be one side of a pair.
  static func uses(_ kind: EventKind) -> Bool {
    switch kind {
    case .distroStart, .distroEnd, .distroReceive, .register, .deregister, .update: true
    default: false
    }
  }

  /// The examined period in a node's local timestamps; nil before `begin`, or if its offset is unknown.
  func localPeriod(of writer: NodeID) -> Range<Int64>? {
    guard hasBegun, let offset = offsets[Int(writer.rawValue)] else { return nil }
    return (min(peerStarts[0], end) + offset.ahead)..<(end + offset.ahead)
  }

  /// Records an event whose timestamp is `local`.
  ///
  /// `mayRepeat` is false if it is known to be in order, and so cannot be from a period that a step back repeats.
  mutating func record(_ event: Event, local: Int64, mayRepeat: Bool) {
    guard let offset = offsets[Int(event.node.rawValue)] else { return }
    let (at, isOwn) = (local - offset.ahead, event.node == node)
    guard at < end, mayRepeat || !isOwn || at >= unambiguousStart,
      let part = (isOwn ? ownStarts : peerStarts).lastIndex(where: { $0 <= at })
    else { return }
    let slot = Int(event.evidence.source.rawValue) * Self.maxParts + part
    if slot >= counts.count { counts += repeatElement(0, count: slot + 1 - counts.count) }
    guard counts[slot] < (isOwn ? Self.maxOwnRows : Self.maxPeerRows) else { return }
    var row = Row(
      key: Key(client: event.client, receiver: event.peer), node: event.node, role: .receipt,
      from: at, to: at)
    switch event.kind {
    case .distroStart, .distroEnd, .distroReceive:
      guard !event.client.isNone else { return }
      if event.kind == .distroStart { row.role = .start }
      if event.kind == .distroEnd { row.role = event.flags.contains(.ok) ? .end : .failure }
    case .register, .deregister, .update:
      guard event.status == 200, !event.instance.isNone else { return }
      row.key = Key(instance: event.instance, request: event.kind)
      row.role = event.flags.contains(.forwarded) ? .copy : .request
      (row.from, row.to) = (at - Int64(event.took), at + NacosTiming.accessLogResolution)
    default: return
    }
    rows.append(row)
    counts[slot] += 1
  }

  /// Judges by the node's syncs up to `limit`, and its requests up to `requestLimit`.
  ///
  /// The earliest pairs decide, because another step may follow. Each peer is judged alone, because its clock may have
  /// been set as well.
  func verdict(until limit: Int64, requestLimit: Int64) -> Verdict {
    var pairs: [(at: Int64, peer: NodeID, isMoved: Bool)] = []
    var periods: [Row] = []
    for group in groups(withOwnRowBy: max(limit, requestLimit)) {
      joinSends(of: group, into: &periods)
      for own in periods
      where own.node == node && own.to <= (own.key.isOfRequest ? requestLimit : limit) {
        let (unmoved, moved) = (
          peers(fitting: own, movedBy: 0, in: periods),
          peers(fitting: own, movedBy: step.sizeMs, in: periods)
        )
        // What repeats regularly can fit both ways.
        if unmoved.isEmpty { pairs += moved.map { (own.to, $0, true) } }
        if moved.isEmpty, own.from >= unambiguousStart {
          pairs += unmoved.map { (own.to, $0, false) }
        }
      }
    }
    pairs.sort { ($0.at, $0.peer, $0.isMoved ? 1 : 0) < ($1.at, $1.peer, $1.isMoved ? 1 : 0) }
    var balances: [NodeID: Int] = [:]
    for pair in pairs where balances[pair.peer] != -Self.decisivePairs {
      balances[pair.peer, default: 0] += pair.isMoved ? 1 : -1
      if balances[pair.peer] == Self.decisivePairs { return .step }
    }
    let refuting = balances.values.count { $0 == -Self.decisivePairs }
    if refuting == offsets.count(where: { $0 != nil }) - 1 { return .noStep }
    // A peer that is down would keep the question open for ten minutes.
    let hasWaited = limit >= unambiguousStart + Self.peerWaitMs
    return hasWaited && refuting > 0 && balances.values.allSatisfy { $0 <= 0 }
      ? .noStep : .undecided
  }

  /// The rows of each key for which the node has one by `limit`.
  private func groups(withOwnRowBy limit: Int64) -> [ArraySlice<Row>] {
    var numbers = IDHashTable()
    for row in rows where row.node == node && row.to <= limit && numbers.find(row.key.bits) == 0 {
      numbers.set(row.key.bits, UInt32(numbers.count + 1))
    }
    // A counting sort, in which group 0 has the other rows.
    let groupOfRow = rows.map { Int(numbers.find($0.key.bits)) }
    var starts = [Int](repeating: 0, count: numbers.count + 2)
    for group in groupOfRow { starts[group + 1] += 1 }
    for group in starts.indices.dropFirst() { starts[group] += starts[group - 1] }
    var (sorted, next) = (rows, starts)
    for (row, group) in zip(rows, groupOfRow) {
      sorted[next[group]] = row
      next[group] += 1
    }
    return (0..<numbers.count).map { sorted[starts[$0 + 1]..<starts[$0 + 2]] }
  }

  /// Joins the first and last line of each successful send, and leaves out the other sends.
  private func joinSends(of rows: ArraySlice<Row>, into periods: inout [Row]) {
    var open: [Row] = []
    periods.removeAll(keepingCapacity: true)
    for var row in rows {
      switch row.role {
      case .start: open.append(row)
      case .end, .failure:
        // The earliest open send gives a period that is valid whichever send ended.
        let start = open.firstIndex { $0.node == row.node }.map { open.remove(at: $0).from }
        row.from = min(start ?? peerStarts[0], row.to)
        if row.role == .end, start != nil || row.node != node { periods.append(row) }
      case .receipt, .request, .copy: periods.append(row)
      }
    }
  }

  /// The peers that logged the other side of `own` at the same time, if the node's clock is `shift` ms further ahead.
  private func peers(fitting own: Row, movedBy shift: Int64, in periods: [Row]) -> [NodeID] {
    var peers: [NodeID] = []
    for other in periods where other.node != node && other.isOuter != own.isOuter {
      let tolerance = ClockStep.timerJitterMs + error(of: node) + error(of: other.node)
      if own.from - shift <= other.to + tolerance, other.from <= own.to - shift + tolerance {
        if !peers.contains(other.node) { peers.append(other.node) }
      }
    }
    return peers
  }

  private func error(of writer: NodeID) -> Int64 { offsets[Int(writer.rawValue)]?.error ?? 0 }
}
