import Events
import Input
import Primitives

/// Finds the steps of the servers' clocks before the analysis, which would have to begin again at each.
///
///     timer lines ─▶ irregular intervals ─▶ the syncs around each ─▶ a timeline of its own ─▶ steps
///
/// A step that it misses, such as one of over ten minutes, is still found by the analysis.
struct ClockStepScout {
  /// The servers, all in one zone, so that their timestamps are compared as written.
  private let nodes: [NodeConfiguration]
  private let sources: [FileSource]
  private let patterns: ExtractionPlan
  private let plan: RunOptions

  /// The time before an interval from which clocks are compared, and the time after it that decides, in ms.
  private static let (leadMs, trailMs): (Int64, Int64) = (45_000, 30_000)
  /// How often the clock offsets of such a period are computed, in ms.
  private static let pieceMs: Int64 = 15_000
  /// The longest period whose events are held at once, in ms.
  private static let maxPeriodMs: Int64 = 900_000
  /// Small, because a batch that touches a period is matched as a whole.
  private static let readSize = 32 * 1024

  init(_ servers: [NodeConfiguration], _ sources: [FileSource], _ patterns: ExtractionPlan) {
    nodes = servers.map { server in
      NodeConfiguration(
        id: server.id, name: server.name, zoneMinutes: 0,
        clockMilliseconds: server.clockMilliseconds, members: server.members)
    }
    self.sources = sources.filter { source in servers.contains { $0.id == source.run.node } }
    self.patterns = patterns
    var plan = RunOptions()
    plan.readSize = Self.readSize
    self.plan = plan
  }

  /// Returns the steps of each server by name, in time order.
  /// - Complexity: O(bytes of the timer logs), and O(bytes of the Distro logs) if a timer was irregular
  func steps() -> [String: [ClockStep]] {
    guard nodes.count > 1 else { return [:] }
    let timers = nodes.compactMap { timerLog(of: $0.id) }
    let periods = Self.merged(timers.flatMap(\.periods))
    guard !periods.isEmpty else { return [:] }
    let logs = timers.map(\.source) + sources.filter { $0.run.kind == .protocolDistro }
    let names = SymbolTable()
    let cursors = logs.enumerated().map {
      Cursor($1, id: SourceID(UInt16($0)), patterns, plan, names)
    }
    var steps: [String: [ClockStep]] = [:]
    for period in periods {
      guard let (id, step) = step(in: period, cursors, names),
        let name = nodes.first(where: { $0.id == id })?.name
      else { continue }
      let earlier = steps[name] ?? []
      let corrected = ClockStep(
        before: earlier.reduce(step.before) { $0 - $1.sizeMs }, sizeMs: step.sizeMs)
      // Periods that were too long to be merged overlap.
      let isNew = earlier.last.map { $0.before < corrected.before + min(0, $0.sizeMs) } ?? true
      if isNew { steps[name] = earlier + [corrected] }
    }
    return steps
  }

  /// The first log of a node that has timer lines, and the period around each irregular interval, as written.
  private func timerLog(of node: NodeID) -> (source: FileSource, periods: [Range<Int64>])? {
    for kind in [LogKind.pluginControlConnection, .remoteDigest, .nacos] {
      for source in sources where source.run.node == node && source.run.kind == kind {
        guard let steps = TimerLog(source.stream)?.possibleSteps else { continue }
        let periods = steps.map { step in
          let begin = step.before + min(0, step.sizeMs) - Self.leadMs
          return begin..<(step.before + abs(step.sizeMs) + Self.trailMs)
        }
        return (source, periods)
      }
    }
    return nil
  }

  private static func merged(_ periods: [Range<Int64>]) -> [Range<Int64>] {
    periods.sorted { $0.lowerBound < $1.lowerBound }.reduce(into: []) { all, period in
      guard let last = all.last, last.overlaps(period),
        period.upperBound - last.lowerBound <= maxPeriodMs
      else { return all.append(period) }
      all[all.count - 1] = last.lowerBound..<max(last.upperBound, period.upperBound)
    }
  }

  private func step(in period: Range<Int64>, _ cursors: [Cursor], _ names: SymbolTable)
    -> (node: NodeID, step: ClockStep)?
  {
    var options = TimelineOptions()
    (options.piece, options.hold) = (Self.pieceMs, Self.leadMs - Self.pieceMs)
    var timeline = Timeline(nodes: nodes, options: options)
    for run in cursors.map(\.source.run) {
      timeline.addSource(run.id, node: run.node, log: run.kind)
    }
    for cursor in cursors {
      let events = cursor.events(in: period)
      timeline.add(
        EventBatch(events), source: cursor.source.run.id,
        newest: events.last?.written.milliseconds ?? Record.noTimestamp, names: names)
    }
    timeline.finish()
    timeline.prepare()
    return timeline.newClockStep
  }
}

/// Reads a log once, and extracts only the events of some periods.
private final class Cursor {
  let source: FileSource
  private let names: SymbolTable
  private let chunk = ScannedChunk()
  private var routine: HeartbeatTable
  private var batch = EventBatch()
  /// The events from the start of the last period on.
  private var held: [Event] = []

  init(
    _ log: FileSource, id: SourceID, _ patterns: ExtractionPlan, _ plan: RunOptions,
    _ names: SymbolTable
  ) {
    let run = SourceProcessor(
      id: id, node: log.run.node, kind: log.run.kind, plan: patterns, options: plan)
    source = FileSource(log.stream, run, input: nil)
    routine = HeartbeatTable(source: id, node: run.node)
    self.names = names
  }

  /// The events of a period that begins no earlier than the last one did, in file order.
  func events(in period: Range<Int64>) -> [Event] {
    source.run.reader.skipsBefore = period.lowerBound
    while !chunk.isLast, chunk.newest < period.upperBound {
      source.read(into: chunk)
      source.run.extractEvents(chunk, names: names, routine: &routine, into: &batch)
      held += batch.all
    }
    held.removeAll { $0.written.milliseconds < period.lowerBound }
    return held.filter { $0.written.milliseconds < period.upperBound }
  }
}
