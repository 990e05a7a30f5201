import Analysis
import Reports

/// Where a record begins in the files of its stream.
struct LinePlace: Comparable {
  var file: UInt16
  var line: UInt32

  init(_ ref: RecordRef) { (file, line) = (ref.file, ref.line) }

  static func < (a: LinePlace, b: LinePlace) -> Bool { (a.file, a.line) < (b.file, b.line) }
}

/// A part of a log in which time goes forward.
///
/// A log has several where its clock was set back, and where somebody put files together that overlap or stand in the wrong order.
struct Stretch {
  let place: LinePlace
  /// Its first and its newest stamp, as written.
  let first: Int64
  private(set) var last: Int64
  private(set) var count = 1
  /// False where it may begin with late records: after them the log leaps back to where it was.
  private(set) var isLasting = true
  /// The three stamps that were the newest before `last`, the oldest first.
  private var recent: (Int64, Int64, Int64)

  /// The order of a log with more stretches has nothing to do with time.
  private static let most = 64
  /// Beyond so many, late records begin no stretch.
  private static let few = 8

  private init(_ record: Record) {
    place = LinePlace(record.ref)
    (first, last) = (record.stamp, record.stamp)
    recent = (first, first, first)
  }

  var span: ClosedRange<Int64> { first...last }

  /// Whether it has a record every few seconds.
  var isSteady: Bool { count >= 10 && last - first <= Int64(count) * 10_000 }

  /// Whether only its last stamps lie behind the beginning of `next`: they were wrong, and the log goes on where it was.
  func leaps(over next: Stretch) -> Bool { count > 3 && recent.0 <= next.first }

  private mutating func add(_ stamp: Int64) {
    count += 1
    guard stamp > last else { return }
    recent = (recent.1, recent.2, last)
    last = stamp
  }

  /// The stretches of a stream, in the order of its files; none where there are too many.
  /// - Complexity: O(bytes)
  static func all(in stream: DiscoveredStream) -> [Stretch] {
    // Where lines have only a time of day, a step back says nothing of the clock.
    guard !stream.files.contains(where: \.reading.isUndated) else { return [] }
    let slack = RecordScanner.disorder
    var all: [Stretch] = []
    var behind: Stretch?
    BareRecords.read(stream) { batch in
      for record in batch.records where record.stamp != Record.noStamp {
        if var open = behind, let newest = all.last?.last {
          let isBack = record.stamp >= newest - slack
          guard isBack || record.stamp < open.last - slack else {
            behind?.add(record.stamp)
            continue
          }
          let hasWalked = 2 * (open.last - open.first) >= newest - open.first
          open.isLasting = open.count > 1 && (hasWalked || !isBack)
          if open.isLasting || all.count < few { all.append(open) }
          behind = nil
        }
        if all.isEmpty {
          all = [Stretch(record)]
        } else if record.stamp < all[all.count - 1].last - slack {
          behind = Stretch(record)
        } else {
          all[all.count - 1].add(record.stamp)
        }
      }
      return all.count <= most
    }
    if var open = behind {
      open.isLasting = open.count > 1
      all.append(open)
    }
    return all.count <= most ? all : []
  }
}

/// A node's clock was set, or its summer time ended.
///
///     written:  … 07:30:58  07:31:00 │ 07:30:23  07:30:25 …
///     read as:  … 07:30:58  07:31:00 │ 07:31:00  07:31:02 …     as if the clock had gone on
struct ClockSetting: Equatable {
  /// The stamps that the clock showed twice, as written; the last stamp of a clock that was set forward.
  var twice: ClosedRange<Int64>
  /// What is added to the stamps from then on, in ms.
  var by: Int64

  static let hour: Int64 = 3_600_000
  /// A clock that goes further back is in another zone, in ms.
  static let longest: Int64 = 14 * 60_000

  var endsSummerTime: Bool { by == ClockSetting.hour }

  /// Where the time of one log goes back.
  struct Jump {
    var log: Int
    var before: Stretch
    var after: Stretch
    /// Whether somebody chose these lines, and so their order.
    var isPasted: Bool

    var span: ClosedRange<Int64> { min(after.first, before.last)...before.last }
    var length: Int64 { span.upperBound - span.lowerBound }

    /// Whether one log goes on: it was written all the time, and it has not merely come to the same end a second time.
    var provesSetting: Bool {
      !isPasted && before.isSteady && after.isSteady && before.first <= after.first
        && after.last > before.last + 10_000
    }
  }

  /// The settings that explain jumps in the logs of one node.
  static func all(of jumps: [Jump]) -> [ClockSetting] {
    var found: [ClockSetting] = []
    for jump in jumps.sorted(by: { $0.length > $1.length })
    where !jump.before.leaps(over: jump.after)
      && !found.contains(where: { $0.twice.overlaps(jump.span) })
    {
      let (from, to) = (jump.span.lowerBound, jump.span.upperBound)
      // Summer time ends at night and on the hour.
      if from / hour == to / hour, jump.length > hour * 3 / 4, (from / hour + 1) % 24 <= 4 {
        let begin = from - from % hour
        found.append(ClockSetting(twice: begin...begin + hour - 1, by: hour))
        continue
      }
      guard jump.length <= longest, jump.provesSetting else { continue }
      // Each log saw a little less of it than there was.
      let alike = jumps.filter { $0.length <= longest && $0.span.overlaps(jump.span) }
      let begin = alike.reduce(from) { min($0, $1.span.lowerBound) }
      let end = alike.reduce(to) { max($0, $1.span.upperBound) }
      found.append(ClockSetting(twice: begin...end, by: end - begin))
    }
    return found
  }
}

/// Moves the stamps of one log as if the clock of its node had never been set.
struct SteadyClock {
  struct Step {
    var setting: ClockSetting
    /// The first record after the setting; nil where the log does not show it.
    var place: LinePlace?
    /// Without a place: stamps that came twice are of the second time where they are older than this.
    var secondBefore = Int64.min

    fileprivate func hasPassed(at record: Record, after last: Int64) -> Bool {
      if let place { return LinePlace(record.ref) >= place }
      guard setting.twice.contains(record.stamp) else {
        return record.stamp > setting.twice.upperBound
      }
      return record.stamp < max(secondBefore, last - 1_000)
    }
  }

  let steps: [Step]
  private var passed = 0
  /// What is added to the stamps now, in ms.
  private(set) var shift: Int64 = 0
  /// The same of the zones that stamps name, in minutes.
  private var east: Int16 = 0
  private var last: Int64 = 0
  private var lastZone = Record.noZone
  /// A layout's zone gives the repeated hour its summer offset again, which needs no correction.
  private var repeatedHour = (zone: Record.noZone, end: Int64.min)

  init(_ steps: [Step] = []) { self.steps = steps }

  /// Takes the next records of the log.
  mutating func correct(_ batch: inout RecordBatch) {
    guard !steps.isEmpty else { return }
    for i in batch.records.indices where batch.records[i].stamp != Record.noStamp {
      while passed < steps.count, steps[passed].hasPassed(at: batch.records[i], after: last) {
        shift += steps[passed].setting.by
        if steps[passed].setting.endsSummerTime {
          east += 60
          repeatedHour = (lastZone, last + ClockSetting.hour)
        }
        passed += 1
      }
      last = batch.records[i].stamp
      batch.records[i].stamp += shift
      lastZone = batch.records[i].zoneMinutes
      guard lastZone != Record.noZone else { continue }
      let isRepeated = lastZone == repeatedHour.zone && last < repeatedHour.end
      batch.records[i].zoneMinutes += isRepeated ? east - 60 : east
    }
  }
}

/// What only a whole reading shows of the order of the logs; a second reading begins with it.
struct Hindsight {
  /// Files in which time goes back.
  var tangled: Set<Path> = []
  /// By the name of the node.
  var setForward: [String: [ClockSetting]] = [:]

  /// Nodes write their last lines within this of each other, in ms.
  private static let together: Int64 = 8_000

  init() {}

  /// Nil where the logs are as they seemed.
  init?(_ sources: [FileSource], _ conclusions: Conclusions, nodeNames: [String]) {
    tangled = Set(
      sources.filter { $0.run.reader.scanner.wentBack }.flatMap(\.stream.files).map(\.path))
    for silence in conclusions.detectors.nodes.unnoticed {
      guard let setting = Hindsight.setting(silence.since, silence.until, sources, conclusions)
      else { continue }
      setForward[nodeNames[Int(silence.since.node.rawValue)]] = [setting]
    }
    if tangled.isEmpty, setForward.isEmpty { return nil }
  }

  /// A clock was set forward where the logs of a node pause, nobody misses it, and they end that much later than those of all others.
  private static func setting(
    _ since: Citation, _ until: Citation, _ sources: [FileSource], _ conclusions: Conclusions
  ) -> ClockSetting? {
    let (world, timeline) = (conclusions.world, conclusions.timeline)
    func zone(_ node: NodeID) -> Int64 {
      Int64(timeline.zones(of: node).last?.minutes ?? 0) * 60_000
    }
    let own = sources.filter { $0.run.node == since.node }.compactMap {
      timeline.newest(of: $0.run.id)
    }
    let ends = world.allNodes.filter { $0 != since.node }.compactMap {
      world.state(of: $0).lastSeen
    }
    guard let newest = own.max(), let others = ends.max() else { return nil }
    let pause = until.written - since.written
    let lead = newest - zone(since.node) - (since.written - since.at) - others.milliseconds
    guard lead > together, abs(lead - pause) <= together else { return nil }
    // The citation is of the first record in its second.
    let last = since.written.milliseconds + zone(since.node) + 1_000
    return ClockSetting(twice: last...last, by: -(pause - 1_000))
  }
}

extension NodeFacts {
  /// Its stamps go on in summer time where that ended: so does the zone that was given.
  mutating func pass(_ setting: ClockSetting) {
    guard setting.endsSummerTime else { return }
    let end = setting.twice.upperBound + 1
    zoneChanges = zoneChanges.filter { abs($0.raw - end) > ClockSetting.hour }.map {
      $0.raw < end ? $0 : ZoneChange(raw: $0.raw + setting.by, minutes: $0.minutes + 60)
    }
  }
}

/// What the report says of clocks that were set.
extension ReportFacts {
  /// A node's settings, each with the moment on the reference clock at which it happened.
  private func settings(of node: NodeID) -> [(setting: ClockSetting, at: Instant)] {
    let timeline = conclusions.timeline
    var ahead = Int64(timeline.zones(of: node).first?.minutes ?? 0) * 60_000
    ahead += Int64(timeline.latestClock(of: node)?.applied ?? 0)
    let steps = sources.first { $0.run.node == node }?.run.reader.clock.steps ?? []
    return steps.map { step in
      defer { ahead -= step.setting.by }
      return (step.setting, Instant(step.setting.twice.upperBound + 1 - ahead))
    }
  }

  func clockFindings() -> [Finding] {
    conclusions.world.allNodes.flatMap { node in
      settings(of: node).filter { !$0.setting.endsSummerTime }.map {
        EvidenceRules.clock(of: node, wasSetBy: -$0.setting.by, at: $0.at)
      }
    }
  }

  /// The zones as the node wrote them: it was read as if summer time went on.
  func withWinterTime(_ zones: [Report.Zone], of node: NodeID) -> [Report.Zone] {
    var zones = zones
    for (setting, at) in settings(of: node) where setting.endsSummerTime {
      guard let last = zones.lastIndex(where: { $0.from ?? .min < at.milliseconds }) else {
        continue
      }
      zones.insert(zones[last], at: last + 1)
      zones[last + 1].from = at.milliseconds
      for i in zones.indices[(last + 1)...] {
        zones[i].offset = RFC3339.offset(minutes: (zones[i].minutes ?? 0) - 60)
      }
    }
    return zones
  }

  /// The finding as a guess, where it cites a stamp that came twice in a log which does not show which time is meant.
  func doubted(_ finding: Finding) -> Finding {
    let isGuessed = finding.evidence.contains { line in
      let steps = sources.first { $0.run.id == line.ref.source }?.run.reader.clock.steps ?? []
      guard !steps.isEmpty else { return false }
      return zip(steps, settings(of: line.node)).contains { step, one in
        step.place == nil && !step.setting.endsSummerTime && line.at <= one.at
          && line.at > one.at - step.setting.by
      }
    }
    guard isGuessed else { return finding }
    var doubted = finding
    (doubted.verdict, doubted.severity) = (.possible, min(finding.severity, .notice))
    return doubted
  }
}
