import Primitives

/// The order of the records in a file.
enum LineOrder: Sendable {
  case asWritten
  /// Reverse chronological order, as search engines and spreadsheets export it.
  case newestFirst
  /// Each record appears twice, written by two appenders or collectors.
  case doubled

  /// The maximum size of a file to reverse, since it must fit in memory.
  static let maxBytes = 256 * 1024 * 1024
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

  /// Reverses the order of records, keeping each with its continuation lines; `layers` are those around the lines.
  /// - Complexity: O(`bytes.count`)
  static func reversed(_ bytes: [UInt8], layers: [DecodingLayer]) -> (
    text: [UInt8], lineMap: LineMap
  ) {
    var decoder = layers.isEmpty ? nil : CollectorDecoder(layers, .ofAll)
    var starts: [(offset: Int, line: Int)] = []
    let mark = InvisibleCharacters.byteOrderMark
    var next = (offset: bytes.starts(with: mark) ? mark.count : 0, line: 1)
    while next.offset < bytes.count {
      let end = bytes[next.offset...].firstIndex(of: 0x0A) ?? bytes.count
      let line = bytes[next.offset..<end]
      if starts.isEmpty || LogLineKind.hasTimestamp(line) || CollectorFormat(around: line) != nil
        || LogLineKind.hasTimestamp(decoder?.unwrap(line: line + [0x0A]).text[...] ?? [])
      {
        starts.append(next)
      }
      next = (min(end + 1, bytes.count), next.line + 1)
    }
    var (text, lineMap) = ([UInt8](), LineMap())
    text.reserveCapacity(bytes.count + 1)
    for start in starts.reversed() {
      text += bytes[start.offset..<next.offset]
      if text.last != 0x0A { text.append(0x0A) }
      for line in start.line..<next.line { lineMap.append(source: line) }
      next = start
    }
    return (text, lineMap)
  }
}
