import Outputs
import Primitives

@testable import Events
@testable import Pipeline

/// An unoptimised reference analysis whose results the optimised one must match.
///
///     fast   first bytes → one candidate → program → memo of requests, heartbeats, names → 32 KiB at a time
///     slow   every pattern of the log, by PCRE2, in order of preference → nothing remembered → 64 bytes at a time
enum SlowPath {
  /// The shipped patterns without dispatch and without programs.
  static let plan = ExtractionPlan(set(Analysis.patterns.patterns))

  private static func set(_ fast: PatternSet) -> PatternSet {
    PatternSet(
      definitions: fast.definitions, fields: fast.fields, dispatch: dispatch(fast),
      programs: fast.programs.disabled, words: fast.words)
  }

  /// Builds a dispatch table without keys or literal filters, so that every pattern of a log is tried.
  private static func dispatch(_ fast: PatternSet) -> PatternDispatchTable {
    var dispatch = PatternDispatchTable()
    dispatch.slots = [PatternDispatchTable.Slot()]
    for kind in 0..<256 {
      var log = PatternDispatchTable.LogKindDispatchInfo()
      log.first = Int32(dispatch.candidates.count)
      let patterns = preferred(fast, kind)
      log.count = Int32(patterns.count)
      dispatch.candidates += patterns.map {
        PatternDispatchTable.Candidate(
          pattern: Int32($0), prefix: PatternDispatchTable.LiteralRange(),
          inner: PatternDispatchTable.LiteralRange())
      }
      dispatch.logs.append(log)
    }
    return dispatch
  }

  /// The pattern indices of a log kind, sorted by longest literal prefix and then by file order.
  private static func preferred(_ set: PatternSet, _ kind: Int) -> [Int] {
    var found: [(pattern: Int, length: Int)] = []
    for (index, definition) in set.definitions.enumerated() {
      guard case .expression(let source) = definition.shape,
        definition.logs.contains(where: { Int($0.rawValue) == kind })
      else { continue }
      let prefixes = ParsedRegex(source).prefixes.map(\.count)
      let isKeyed = prefixes.allSatisfy { $0 >= PatternDispatchTable.shortestKey }
      found.append((index, isKeyed ? prefixes.min() ?? 0 : 0))
    }
    return found.sorted { $0.length != $1.length ? $0.length > $1.length : $0.pattern < $1.pattern }
      .map(\.pattern)
  }
}

extension BatchRun {
  /// Like `run`, but analyses each read immediately and then clears all caches.
  mutating func runWithoutCaches() -> Facts {
    let scannedChunk = ScannedChunk()
    var order = analyzer.timeline.readingOrder
    let slice = ExtractedChunk()
    while let next = order.next() {
      let index = Int(next.rawValue)
      let source = sources[index]
      let before = source.run.tally.records
      source.read(into: scannedChunk)
      extractEvents(scannedChunk, of: next, into: slice)
      analyzer.append(slice.events, source: slice.source, newest: slice.newest)
      if slice.isLast { analyzer.timeline.end(slice.source) }
      order.record(next, newest: scannedChunk.newest, isOver: scannedChunk.isLast)
      analyzer.timeline.updateZones(&order)
      guard source.run.isOver || source.run.tally.records > before else { continue }
      analyzer.drain()
      source.run.extractor.cache = NameCache()
      source.run.extractor.errorNameCache = RecordCache()
      source.run.extractor.callCache = RecordCache()
      source.run.reader.scanner.matcher.messages = RecordCache()
      source.run.reader.scanner.matcher.reasons = RecordCache()
      source.run.reader.scanner.matcher.lineReasons = RecordCache()
      source.run.reader.scanner.matcher.reasonCandidates = RecordCache()
      source.run.reader.scanner.heads = RequestPrefixCache()
      source.run.reader.scanner.agents = RecentUserAgents()
      source.run.reader.scanner.tails = UserAgentCache()
      analyzer.clusterState.names.beats = HeartbeatCache()
      analyzer.clusterState.names.serviceIDCache = ServiceIDCache()
    }
    analyzer.finish()
    return report()
  }
}

extension PatternSet {
  /// Ids of the patterns that need PCRE2 for every try, in order.
  var withoutProgram: [String] {
    definitions.indices.compactMap { index in
      guard case .expression = definitions[index].shape, !programs.has(index) else { return nil }
      return definitions[index].id
    }
  }
}
