import Events
import Input
import Primitives

/// Turns copied or concatenated files into logs that are in time order and contain each record once.
///
///     tail -n 100 naming-server.log > last.log     duplicates lines of another file: counted, not read
///     cat naming-server.log*                       the newest file comes first: each is read by itself
///     cat node*/naming-server.log                  the same period repeats: several nodes
///     ntpdate, the end of summer time              timestamps jump back and continue: a `ClockChange`
///
/// No file is written. Each part is a selection of the original lines, so line numbers are preserved.
struct SegmentMerger {
  /// The logs of the node.
  private(set) var logs: [ClassifiedLog] = []
  /// The logs of other nodes that were found in this node's files, in file order.
  private(set) var others: [[ClassifiedLog]] = []
  /// The parts of files that are skipped because they duplicate other lines.
  private(set) var repeats: [DiscoveredFile] = []
  private var settings: [ClockChange] = []

  /// A segment of one log, with statistics about its duplicated lines.
  private struct ComparedSegment {
    let log: Int
    let stretch: LogSegment
    /// The positions at which runs of duplicated or unique lines begin.
    var marks: [(place: LinePosition, isRepeat: Bool)] = []
    /// The number of records that overlap earlier segments in time; `repeated` counts those that are duplicates.
    var shared = 0
    var repeated = 0

    /// Whether over three quarters of the overlapping records are duplicates.
    ///
    /// A few heartbeats within one second may be identical by chance.
    var isRepeating: Bool { 4 * repeated > 3 * shared }

    mutating func record(_ place: LinePosition, isShared: Bool, isRepeat: Bool) {
      if isShared { shared += 1 }
      if isRepeat { repeated += 1 }
      if marks.last?.isRepeat != isRepeat { marks.append((place, isRepeat)) }
    }
  }

  private var pieces: [ComparedSegment] = []
  /// The part number reserved for duplicated lines.
  private static let repeated = UInt8.max - 1
  /// The minimum number of records for a segment to count as another node's log rather than a paste.
  private static let minRecordsPerNode = 20

  /// Orders and deduplicates the logs of one node.
  ///
  /// `tangled` lists the files whose timestamps jump backward, and `known` the clock changes that no backward jump
  /// reveals.
  /// - Complexity: O(logs²); O(bytes) for logs that are out of order or overlap
  init(_ given: [ClassifiedLog], tangled: Set<Path>, known: [ClockChange]) {
    // Of two copies, prefer the one with a standard Nacos name, then the longer one.
    let order = given.indices.sorted {
      (given[$0].isNamed ? 0 : 1, -given[$0].stream.byteCount, $0)
        < (given[$1].isNamed ? 0 : 1, -given[$1].stream.byteCount, $1)
    }
    for i in order where !given[i].stream.files.contains(where: \.isStandardInput) {
      guard
        given[i].isDoubled || given[i].stream.files.contains(where: { tangled.contains($0.path) })
          || order.contains(where: { $0 != i && given[i].overlaps(given[$0]) })
      else { continue }
      pieces += LogSegment.all(in: given[i].stream).map { ComparedSegment(log: i, stretch: $0) }
    }
    for kind in Set(pieces.map { given[$0.log].kind }) { findRepeats(of: kind, given) }
    let jumps = zip(pieces, pieces.dropFirst()).filter { $0.log == $1.log && !$1.isRepeating }
      .filter { $1.stretch.isLasting && !SegmentMerger.isFromOtherNode($1.stretch, $0.stretch) }
      .map {
        ClockChange.BackwardJump(
          log: $0.log, before: $0.stretch, after: $1.stretch,
          isPasted: given.count == 1 && given[0].stream.isUserExcerpt
        )
      }
    let estimated = ClockChange.all(of: jumps).filter { one in
      !known.contains { $0.isMeasured && $0.twice.overlaps(one.twice) }
    }
    // The known changes are in time order, which their timestamps need not be.
    settings =
      estimated.isEmpty
      ? known : (estimated + known).sorted { $0.twice.lowerBound < $1.twice.lowerBound }
    for (index, var log) in given.enumerated() {
      log.steps = settings.map { SegmentMerger.step($0, of: index, jumps) }
      part(log, pieces.filter { $0.log == index }, isAmongOthers: given.count > 1)
    }
  }

  /// Locates a clock change within one log.
  private static func step(
    _ setting: ClockChange, of log: Int, _ jumps: [ClockChange.BackwardJump]
  ) -> ClockChangeCorrector.CorrectionStep {
    let seen = jumps.filter { setting.twice.overlaps($0.span) }
    // An ambiguous timestamp follows the change if it precedes both the start and the end of the logs that show the
    // jump.
    let begin = seen.map(\.before.first).min() ?? 0
    let end = seen.map(\.after.last).max() ?? 0
    return ClockChangeCorrector.CorrectionStep(
      setting: setting, place: seen.first { $0.log == log }?.after.position,
      secondBefore: min(begin - 60_000, end + 60_000))
  }

  // MARK: duplicated lines

  private mutating func findRepeats(of kind: LogKind, _ given: [ClassifiedLog]) {
    let all = pieces.indices.filter { given[pieces[$0].log].kind == kind }
    let spans = all.map { pieces[$0].stretch.span }
    var (earlier, own) = (Set<UInt64>(), [UInt64]())
    let sharedEnd = spans.dropLast().map(\.upperBound).max() ?? .min
    var at = 0
    func goToNext() {
      earlier.formUnion(own)
      own = []
      at += 1
    }
    while at < all.count {
      let log = pieces[all[at]].log
      let isDoubled = given[log].isDoubled
      var single: UInt64?
      given[log].read { record, hash in
        let place = LinePosition(record.ref)
        if at + 1 < all.count, pieces[all[at + 1]].log == log,
          place >= pieces[all[at + 1]].stretch.position
        {
          goToNext()
        }
        let isSecond = isDoubled && single == hash
        single = isSecond ? nil : hash
        let isShared = isSecond || spans[..<at].contains { $0.contains(record.timestamp) }
        pieces[all[at]].record(
          place, isShared: isShared, isRepeat: isSecond || earlier.contains(hash))
        if spans[(at + 1)...].contains(where: { $0.contains(record.timestamp) }) {
          own.append(hash)
        }
        // Once the last segment has left all others behind, none of its records can repeat theirs.
        return isDoubled || at + 1 < all.count
          || record.timestamp - pieces[all[at]].stretch.maxDelayMs <= sharedEnd
      }
      goToNext()
    }
  }

  // MARK: parts

  /// Whether two segments cover about the same time, which suggests that different nodes wrote them.
  private static func isFromOtherNode(_ one: LogSegment, _ other: LogSegment) -> Bool {
    let shared = min(one.last, other.last) - max(one.first, other.first)
    let whole = max(one.last, other.last) - min(one.first, other.first)
    return one.isLasting && other.isLasting && min(one.count, other.count) >= minRecordsPerNode
      && 4 * shared >= 3 * whole
  }

  /// Whether `next` continues the same log as `before`, although the timestamps jump backward.
  private func goesOn(_ before: LogSegment, in next: LogSegment) -> Bool {
    let jump = before.last - next.first
    if !next.isLasting || before.leaps(over: next) { return true }
    if settings.contains(where: { $0.twice.overlaps(min(next.first, before.last)...before.last) }) {
      return true
    }
    // The server may have restarted in another zone. An older file would instead end where this one began.
    let isOlder = next.last <= before.first && 4 * (before.first - next.last) < jump
    return !isOlder && ClockChange.longest...14 * ClockChange.hour ~= jump
      && (jump + 5 * 60_000) % (15 * 60_000) <= 5 * 60_000
  }

  /// Adds a log to the result, split into one stream per part if necessary.
  private mutating func part(_ log: ClassifiedLog, _ own: [ComparedSegment], isAmongOthers: Bool) {
    var marks: [(place: LinePosition, share: UInt8)] = []
    // The node of each part; 0 is this node.
    var nodes: [Int] = []
    for (index, piece) in own.enumerated() {
      // A sorted access log lists the requests host by host.
      let isOfOther =
        !piece.isRepeating
        && !(isAmongOthers && log.kind == .access && log.isNamed
          && piece.stretch.position.file == 0)
        && own[..<index].contains { SegmentMerger.isFromOtherNode($0.stretch, piece.stretch) }
      if index == 0 || piece.isRepeating || isOfOther
        || !goesOn(own[index - 1].stretch, in: piece.stretch)
      {
        nodes.append((nodes.last ?? 0) + (isOfOther ? 1 : 0))
      }
      let share = UInt8(nodes.count - 1)
      marks +=
        piece.isRepeating
        ? piece.marks.map { ($0.place, $0.isRepeat ? SegmentMerger.repeated : share) }
        : [(piece.stretch.position, share)]
    }
    let used = Set(marks.map(\.share))
    guard used.count > 1 || used.contains(SegmentMerger.repeated) else { return logs.append(log) }
    let shares = log.stream.files.indices.map { file in
      let before = marks.last { $0.place.file < file } ?? marks[0]
      let inside = marks.filter { $0.place.file == file }.map { ($0.share, $0.place.line) }
      return LineToLogMap(
        [(before.share, 1)] + inside, of: log.stream.files[file].readOptions.share)
    }
    for share in used.sorted() {
      var one = log
      for i in shares.indices {
        one.stream.files[i].readOptions.share = LogLineFilter(shares[i], log: share)
      }
      guard share != SegmentMerger.repeated else {
        repeats += zip(one.stream.files, shares).filter { $1.holds(share) }.map(\.0)
        continue
      }
      let node = nodes[Int(share)]
      while others.count < node { others.append([]) }
      if node == 0 { logs.append(one) } else { others[node - 1].append(one) }
    }
  }
}

extension ClassifiedLog {
  /// Whether every record appears twice in all files of the log.
  ///
  /// A single short file may repeat its lines by chance.
  fileprivate var isDoubled: Bool { stream.files.allSatisfy(\.isDoubled) }
}
