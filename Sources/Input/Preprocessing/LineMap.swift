import Primitives

/// For each line that a conversion wrote, the number of the line that it came from.
struct LineMap: Sendable {
  /// Consecutive lines whose sources are `step` apart.
  private struct Run {
    var first: Int
    var source: Int
    var step = 1

    func source(of line: Int) -> Int { source + (line - first) * step }
  }

  private var runs: [Run] = []
  private var count = 0
  private var isInsideLine = false
  /// Looks up the source of a line after a sort, which leaves no runs.
  private var lookUp: (@Sendable (Int) -> Int)?

  init(lookUp: (@Sendable (Int) -> Int)? = nil) { self.lookUp = lookUp }

  /// Records that the next line came from line `source`.
  mutating func append(source: Int) {
    count += 1
    if let last = runs.last, last.first == count - 1 {
      runs[runs.count - 1].step = source - last.source
    } else if runs.last?.source(of: count) != source {
      runs.append(Run(first: count, source: source))
    }
  }

  /// Records that the lines which begin in `output` came from line `source`.
  mutating func append(_ output: ArraySlice<UInt8>, source: Int) {
    var start = 0
    while start < output.count {
      if !isInsideLine { append(source: source) }
      let end = ByteSearch.find(0x0A, in: output.span, from: start)
      isInsideLine = end == nil
      start = (end ?? output.count) + 1
    }
  }

  /// Adds the lines that a later state of the same map has, without sharing its storage.
  mutating func catchUp(with later: LineMap) {
    guard later.count > count else { return }
    _ = runs.popLast()
    runs += later.runs.dropFirst(runs.count)
    count = later.count
  }

  /// The source of a line; both count from 1.
  ///
  /// An empty map changes no number.
  /// - Complexity: O(log runs)
  func source(of line: Int) -> Int {
    if let lookUp { return lookUp(line) }
    let next = runs.partitioningIndex { $0.first > line }
    return next == 0 ? line : runs[next - 1].source(of: line)
  }
}
