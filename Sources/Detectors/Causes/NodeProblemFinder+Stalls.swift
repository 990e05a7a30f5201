import Cluster
import Events
import Primitives

// The times in which a node ran, but not on time.
extension NodeProblemFinder {
  /// How long a struggling node may be silent before it counts as gone, in ms; a heap dump takes about that long.
  private static let longestStallMs = OwnDuration.minutes(1)

  /// Stalls, silences and fruitless collections of one node that follow each other closely.
  private struct Spell {
    var period: ClosedRange<Instant>
    /// The longest time in which the node did nothing.
    var longest: ClosedRange<Instant>
    var evidence: [Citation]
    var signs: NodeSigns = [:]
    var fullCollectionCount = 0
    /// The time in long collections that no timer of the node could show, in ms.
    var collectedMs: Int64 = 0
    /// True if it is only a silence that has not ended, which may as well be a crash.
    var isOpenSilence = false

    mutating func append(_ next: Spell) {
      period = period.lowerBound...max(period.upperBound, next.period.upperBound)
      if next.longest.lengthMs > longest.lengthMs { longest = next.longest }
      // A heap can stay full for hours.
      if next.collectedMs == 0, next.fullCollectionCount == 0 || fullCollectionCount < 2 {
        evidence += next.evidence
      }
      signs.merge(next.signs) { $0 || $1 }
      fullCollectionCount += next.fullCollectionCount
      collectedMs += next.collectedMs
      isOpenSilence = false
    }
  }

  /// Adds a problem for each time in which a node kept stalling or had no memory left.
  mutating func addSlowSpells(_ findings: [Finding]) {
    let silences = Dictionary(grouping: silences, by: \.affected)
    let slow = findings.borrowed.filter { $0.rule == .nodeSlow }
    for node in cluster.servers {
      for spell in spells(of: node, silences[[node]] ?? []) where !spell.isOpenSilence {
        addProblem(of: node, spell, slow: slow)
      }
    }
  }

  private func spells(of node: NodeID, _ silences: [Finding]) -> [Spell] {
    var parts = cluster.observations.timers(of: node).stalls.map {
      Spell(
        period: $0.from...$0.until, longest: $0.longest.due...$0.longest.line.at,
        evidence: [$0.first.line, $0.longest.line], signs: $0.runsLate ? [.runsLate: true] : [:])
    }
    parts += collections[node, default: []].filter(\.leavesHeapFull).map {
      Spell(
        period: $0.from...$0.until, longest: $0.from...$0.until, evidence: [$0.line],
        fullCollectionCount: 1)
    }
    if !cluster.coverage.hasConnectionChecks(on: node) {
      parts += collections[node, default: []].filter {
        $0.pause.durationMs >= Tolerance.sameMoment && !$0.leavesHeapFull
          && cluster.history(of: node).isSettled(at: $0.from)
          && cluster.nodes[node].firstSeen.happened(by: $0.from)
      }.map {
        Spell(
          period: $0.from...$0.until, longest: $0.from...$0.until, evidence: [$0.line],
          collectedMs: $0.pause.durationMs)
      }
    }
    for silence in silences where newProcess(ending: silence) == nil {
      let isOpen = silence.healed != true
      guard !isOpen || now - silence.began <= Self.longestStallMs else { continue }
      let period = silence.began...max(silence.began, silence.ended)
      parts.append(
        Spell(
          period: period, longest: period, evidence: silence.evidence,
          signs: [.isAbsent: true, .isMissed: true], isOpenSilence: isOpen))
    }
    return parts.sorted { $0.period.lowerBound < $1.period.lowerBound }.reduce(into: []) {
      if let last = $0.last, $1.period.lowerBound - last.period.upperBound <= TimerHistory.maxGapMs
      {
        $0[$0.count - 1].append($1)
      } else {
        $0.append($1)
      }
    }
  }

  private mutating func addProblem(of node: NodeID, _ spell: Spell, slow: [Finding]) {
    let (from, until) = (spell.period.lowerBound, spell.period.upperBound)
    let errors = errors(.memory, on: node).filter {
      $0.began <= until + TimerHistory.maxGapMs && from - TimerHistory.maxGapMs <= $0.ended
    }
    var signs = spell.signs
    // A node that stands still for so long misses a round of heartbeats.
    let collectsLong = spell.collectedMs >= NacosTiming.beatInterval
    if collectsLong { signs[.runsLate] = true }
    if spell.fullCollectionCount > 1 || !errors.isEmpty {
      signs[.hasFullHeap] = true
    } else if cluster.garbageCollections.showsCollections(on: node, from: from) {
      signs[.hasFullHeap] = false
    }
    // A single server is often on a desktop that sleeps or is busy, and its errors say enough.
    let isAlone =
      cluster.nodes[node].standalone != nil && spell.fullCollectionCount < 2 && !collectsLong
    guard signs[.hasFullHeap] == true || signs[.runsLate] == true, !isAlone else { return }
    let state = cluster.nodes[node]
    let isOver =
      now - until > TimerHistory.maxGapMs || state.processStart > until
      || state.stopping.last.happened(since: until)
    var one = NodeProblem(
      kind: .unidentified, nodes: [node], began: from, ended: isOver ? until : max(now, until),
      isOver: isOver, verdict: .proved,
      evidence: spell.evidence + errors.compactMap(\.evidence.first))
    observeCollector(on: node, during: spell.longest, &signs, &one)
    if signs[.collectsLong] != true,
      let starved = starvedCollection(on: node, in: spell.period)
    {
      signs[.waitsForCPU] = true
      if !one.evidence.contains(starved.line) { one.evidence.append(starved.line) }
    }
    one.lacksEarlierCollections = cluster.garbageCollections.hasOnlyLaterCollections(
      on: node, than: from)
    (one.longestStallMs, one.count) = (spell.longest.lengthMs, spell.fullCollectionCount)
    one.longest =
      slow.filter { $0.affected == [node] && one.overlaps($0) }
      .compactMap { $0.measured[.longestMs] }.max() ?? 0
    append(concluded(one, from: signs, likeliest: .cpu))
  }

  /// Makes the unexplained trouble with which a full heap ends a part of it, if the node logged an OutOfMemoryError.
  ///
  /// That error kills threads for good, so a node can stay broken although its collections and timers recover.
  mutating func extendFullHeaps() {
    for index in found.indices.reversed() {
      let sequel = found[index]
      guard sequel.cause == nil, sequel.signs[.hasFullHeap] == true,
        let heap = found[..<index].lastIndex(where: {
          $0.cause == .heapFull && $0.nodes == sequel.nodes && $0.began <= sequel.began
            && sequel.began - $0.ended <= $0.tolerance.detection
        })
      else { continue }
      let (from, node) = (found[heap].began, sequel.nodes[0])
      guard !cluster.nodes[node].started.contains(where: { from < $0.at && $0.at < sequel.ended })
      else { continue }
      found[heap].ended = max(found[heap].ended, sequel.ended)
      found[heap].isOver = found[heap].isOver && sequel.isOver
      found[heap].evidence += sequel.evidence
      found.remove(at: index)
    }
  }

  private func collections(on node: NodeID, in period: ClosedRange<Instant>)
    -> ArraySlice<GarbageCollection>
  {
    let all = collections[node, default: []]
    return all[all.partitioningIndex { $0.until > period.lowerBound }...].prefix {
      $0.from < period.upperBound
    }
  }

  /// The first long collection of a period that waited for the CPU.
  func starvedCollection(on node: NodeID, in period: ClosedRange<Instant>) -> GarbageCollection? {
    collections(on: node, in: period).first {
      $0.waitedForCPU == true && $0.pause.durationMs >= Tolerance.sameMoment
    }
  }

  /// Adds what the GC log says about a time in which a node did nothing, if collections fill most of it.
  func observeCollector(
    on node: NodeID, during stall: ClosedRange<Instant>, _ signs: inout NodeSigns,
    _ problem: inout NodeProblem
  ) {
    let within = collections(on: node, in: stall).filter { $0.pause.cpuMs != nil }
    let collectedMs = within.reduce(0) { $0 + ($1.from...$1.until).clamped(to: stall).lengthMs }
    guard 2 * collectedMs >= stall.lengthMs,
      let longest = within.max(by: { $0.pause.durationMs < $1.pause.durationMs })
    else { return }
    signs[longest.waitedForCPU == true ? .waitsForCPU : .collectsLong] = true
    (problem.longestStallMs, problem.collector) = (
      longest.pause.durationMs, longest.pause.collector
    )
    if !problem.evidence.contains(longest.line) { problem.evidence.append(longest.line) }
  }

  /// Adds the short stalls and the slowness with which a loss of members began, and which therefore explain it.
  mutating func addStallsBeforeLosses(_ findings: [Finding]) {
    let slow = findings.borrowed.filter { $0.rule == .nodeSlow }
    for finding in absences where finding.rule == .memberFlapping {
      let tolerance = cluster.membership.tolerance(at: finding.began)
      for node in [finding.to, finding.from] where !node.isNone {
        guard let loss = unexplained(finding, needing: .distro) else { break }
        func isCause(from: Instant, until: Instant) -> Bool {
          from <= loss.began && loss.ended <= until + tolerance.oneFault
        }
        let series = cluster.observations.timers(of: node)
          .stalls(from: loss.began - tolerance.detection, to: loss.began)
          .first { $0.longest.lateMs >= NacosTiming.reportInterval }
        if let series, isCause(from: series.from, until: series.until) {
          addPause(of: node, series, noticedBy: loss)
        } else if let slow = slow.first(where: {
          // A node may be slow all day, and be cut off as well.
          $0.affected == [node] && isCause(from: $0.began, until: $0.ended)
            && loss.began - $0.began <= Tolerance.retryGap
        }) {
          append(slowProblem(slow, signs: [.isMissed: true]))
        }
      }
    }
  }

  private mutating func addPause(
    of node: NodeID, _ series: TimerHistory.StallSeries, noticedBy loss: Finding
  ) {
    var one = NodeProblem(
      kind: .unidentified, nodes: [node], began: series.from, ended: series.until, isOver: true,
      verdict: .likely, evidence: [series.longest.line] + loss.evidence)
    var signs: NodeSigns = [.isAbsent: true, .hasEnded: false, .isMissed: true]
    observeCollector(on: node, during: series.longest.due...series.longest.line.at, &signs, &one)
    one.isIntermittent = series.stallCount > 1
    append(concluded(one, from: signs))
  }

  /// Adds a problem for each node whose timers ran a little late, unless another problem of it came first.
  mutating func addSlowNodes(_ findings: [Finding]) {
    for slow in findings where slow.rule == .nodeSlow {
      let isAfterFault = found.borrowed.contains {
        $0.blocksSync && $0.nodes == slow.affected && $0.began <= slow.began && $0.overlaps(slow)
      }
      guard !isAfterFault, unexplained(slow, needing: .timers) != nil else { continue }
      var one = slowProblem(slow, signs: [:])
      one.isMild = true
      append(one)
    }
  }

  private func slowProblem(_ slow: Finding, signs: NodeSigns) -> NodeProblem {
    var (one, signs) = (NodeProblem(slow), signs)
    one.longest = slow.measured[.longestMs] ?? 0
    signs[.runsLate] = true
    if cluster.garbageCollections.showsCollections(on: slow.affected[0], from: slow.began) {
      signs[.hasFullHeap] = false
    }
    return concluded(one, from: signs, likeliest: .cpu)
  }

  /// True if a node stalled or was slow when a problem of the network began, which that does not explain.
  func wasLate(_ node: NodeID, in problem: NodeProblem) -> Bool {
    let from = problem.began - problem.tolerance.detection
    return !cluster.observations.timers(of: node).stalls(from: from, to: problem.began).isEmpty
      || found.borrowed.contains { $0.isMild && $0.nodes == [node] && $0.lasts(at: problem.began) }
  }
}

extension ClosedRange<Instant> {
  var lengthMs: Int64 { upperBound - lowerBound }
}
