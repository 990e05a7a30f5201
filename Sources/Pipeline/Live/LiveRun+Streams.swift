import Analysis

// Standard input and pipes.
extension LiveRun {
  /// The descriptors of standard input and the pipes, as long as more input may come.
  package var descriptors: [Int32] { plan.streams.descriptors }

  /// Whether all sources are streams that have ended.
  package var isOver: Bool {
    !plan.sources.isEmpty && descriptors.isEmpty && plan.sources.allSatisfy(plan.streams.contains)
  }
}

/// Assigns single lines of a followed stream to logs, by the rule that splits a mixed file.
final class StreamLineClassifier {
  private var splitter: MixedLogSplitter
  private var framer = RecordFramer(source: SourceID(0), readSize: 64 * 1024)

  init(_ patterns: PatternSet) { splitter = MixedLogSplitter(patterns) }

  /// Returns the server log whose patterns match the line, preferring `previous`, or `unknown`.
  func log(of line: ArraySlice<UInt8>, after previous: LogKind) -> LogKind {
    _ = unsafe framer.fill { (free) -> Int in
      unsafe free.copyBytes(from: line.prefix(free.count))
      return min(line.count, free.count)
    }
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
