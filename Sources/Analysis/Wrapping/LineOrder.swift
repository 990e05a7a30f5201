/// The order of the records in a file.
enum LineOrder: Sendable {
  case asWritten
  /// Reverse chronological order, as search engines and spreadsheets export it.
  case newestFirst
  /// Each record appears twice, written by two appenders or collectors.
  case doubled

  /// The maximum size of a file to reverse, since it must fit in memory.
  static let mostBytes = 256 * 1024 * 1024
  /// The number of timestamped lines to sample.
  private static let askedLines = 64
  /// The ratio of backward to forward time steps above which a file counts as newest first.
  ///
  /// Interleaved threads or a single clock adjustment must not trigger it.
  private static let backForEach = 4
  private static let fewestSteps = 2

  /// Detects the order from the first timestamped lines.
  init(_ bytes: ArraySlice<UInt8>) {
    var last: (stamp: Int64, line: ArraySlice<UInt8>)?
    var (back, forward, same, again, asked) = (0, 0, 0, 0, 0)
    var rest = bytes
    while !rest.isEmpty, asked < LineOrder.askedLines,
      forward - same <= LineOrder.askedLines / LineOrder.backForEach
    {
      let end = rest.firstIndex(of: 0x0A) ?? rest.endIndex
      let line = rest[..<end]
      rest = rest[end...].dropFirst()
      let stamp: Int64
      switch LineShape(line) {
      case .server(let found), .client(let found): stamp = found
      case .startUp, .timed, .nothing: continue
      }
      asked += 1
      if let last, stamp > last.stamp { forward += 1 }
      if let last, stamp < last.stamp { back += 1 }
      if last?.line == line, asked.isMultiple(of: 2) { same += 1 }
      // More than two repeats come from concurrent threads, not from duplication.
      if last?.line == line, !asked.isMultiple(of: 2) { again += 1 }
      last = (stamp, line)
    }
    if back >= LineOrder.fewestSteps, back > forward * LineOrder.backForEach {
      self = .newestFirst
    } else {
      let isTwice = same == asked / 2 && 2 * again < same
      self = isTwice && forward >= LineOrder.fewestSteps ? .doubled : .asWritten
    }
  }

  /// Reverses the order of records, keeping each with its continuation lines.
  /// - Complexity: O(`bytes.count`)
  static func turned(_ bytes: [UInt8]) -> [UInt8] {
    var starts: [Int] = []
    var at = 0
    while at < bytes.count {
      let end = bytes[at...].firstIndex(of: 0x0A) ?? bytes.count
      let line = bytes[at..<end]
      if at == 0 || LineShape.isStamped(line) || Wrapper(around: line) != nil { starts.append(at) }
      at = end + 1
    }
    var out: [UInt8] = []
    out.reserveCapacity(bytes.count + 1)
    var end = bytes.count
    for start in starts.reversed() {
      out += bytes[start..<end]
      if out.last != 0x0A { out.append(0x0A) }
      end = start
    }
    return out
  }
}
