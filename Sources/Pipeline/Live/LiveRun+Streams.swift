import Events
import Input
import Primitives

// Standard input and pipes.
extension LiveRun {
  /// The descriptors of standard input and the pipes, as long as more input may come.
  package var descriptors: [Int32] { plan.streams.descriptors }

  /// Whether all sources are streams that have ended.
  package var isOver: Bool {
    !plan.sources.isEmpty && descriptors.isEmpty && plan.sources.allSatisfy(plan.streams.contains)
  }

  /// Whether polls only store the input, because a stream is still delivering old lines.
  package var awaitsStreams: Bool { plan.streams.holdsAnalysis }

  /// The servers that a stream no longer delivers, with this machine's time in ms at which it ended.
  package var nodesOfLostStreams: [(node: String, source: String, since: Int64)] {
    plan.streams.all.flatMap { stream -> [(node: String, source: String, since: Int64)] in
      guard let since = stream.lostSince else { return [] }
      return Set(serverLogs(of: stream).map { sources[$0].node }).sorted().map {
        ($0, stream.source.path, since)
      }
    }
  }

  /// Keeps the rules from judging the silence that follows the last line of a lost stream.
  func markLostStreams() {
    for stream in plan.streams.all where stream.lostSince != nil {
      let logs = serverLogs(of: stream)
      guard unread.isDisjoint(with: logs), let end = logs.map({ utc($0) }).max(), end != .min else {
        continue
      }
      for index in logs { analyzer.disconnect(sources[index].run.node, since: Instant(end)) }
    }
  }

  private func serverLogs(of stream: FollowedStream) -> [Int] {
    sources.indices.filter { sources[$0].pipe === stream && isOfServer(sources[$0]) }
  }

  /// Whether a log of a stream may have been written more than `ageMs` before `now`, however recently it arrived.
  func isOldStreamContent(_ index: Int, ageMs: Int64, now: Int64) -> Bool {
    guard let stream = sources[index].pipe else { return false }
    guard utc(index) != .min else { return true }
    // A stream that keeps pace shows the present even if its zone or clock is wrong.
    let present = stream.keepsPace ? serverLogs(of: stream).map { utc($0) }.max() ?? now : now
    return abs(present - utc(index)) > ageMs
  }
}

/// Assigns single lines of a followed stream to logs, by the rule that splits a mixed file.
final class StreamLineClassifier {
  private var splitter: MixedLogSplitter
  private var framer = RecordFramer(source: SourceID(0), readSize: 64 * 1024)

  init(_ patterns: PatternSet) { splitter = MixedLogSplitter(patterns) }

  /// Returns the server log whose patterns match the line, preferring `previous`, or `unknown`.
  func log(of line: ArraySlice<UInt8>, after previous: LogKind) -> LogKind {
    framer.load(line)
    framer.cut(file: 0, offset: 0, endsFile: true)
    guard let record = framer.batch.records.first else { return .unknown }
    let buffer = framer.batch.buffer
    // An application logs some messages that a server logs too, and must not become a node for it.
    if previous == .unknown, MixedLogSplitter.hasColumns(record, in: buffer.span),
      LogKindDetector.isFromServer(record, buffer.span) != true
    {
      return .unknown
    }
    return splitter.log(of: record, in: buffer.span, among: previous)
  }
}
