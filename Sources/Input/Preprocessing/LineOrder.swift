import Primitives

/// The order of the records in a file.
enum LineOrder: Sendable {
  case asWritten
  /// Reverse chronological order, as search engines and spreadsheets export it.
  case newestFirst
  /// Each record appears twice, written by two appenders or collectors.
  case doubled

  /// The number of timestamped lines to sample.
  private static let sampleLineCount = 64
  /// The ratio of backward to forward time steps above which a file counts as newest first.
  ///
  /// Interleaved threads or a single clock adjustment must not trigger it.
  private static let backwardRatio = 4
  private static let minSteps = 2

  /// Detects the order from the first timestamped lines.
  init(_ bytes: ArraySlice<UInt8>) {
    var last: (stamp: Int64, line: ArraySlice<UInt8>)?
    var (back, forward, same, again, asked) = (0, 0, 0, 0, 0)
    var rest = bytes
    while !rest.isEmpty, asked < LineOrder.sampleLineCount,
      forward - same <= LineOrder.sampleLineCount / LineOrder.backwardRatio
    {
      let end = rest.firstIndex(of: 0x0A) ?? rest.endIndex
      let line = rest[..<end]
      rest = rest[end...].dropFirst()
      guard let stamp = LogLineKind(line).timestamp else { continue }
      asked += 1
      if let last, stamp > last.stamp { forward += 1 }
      if let last, stamp < last.stamp { back += 1 }
      if last?.line == line, asked.isMultiple(of: 2) { same += 1 }
      // More than two repeats come from concurrent threads, not from duplication.
      if last?.line == line, !asked.isMultiple(of: 2) { again += 1 }
      last = (stamp, line)
    }
    if back >= LineOrder.minSteps, back > forward * LineOrder.backwardRatio {
      self = .newestFirst
    } else {
      let isTwice = same == asked / 2 && 2 * again < same
      self = isTwice && forward >= LineOrder.minSteps ? .doubled : .asWritten
    }
  }
}
