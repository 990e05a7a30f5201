/// Removes log collectors' wrappers from a byte stream, one layer at a time, outermost first.
package struct CollectorDecoder: Sendable {
  private var stages: [DecodingStage]
  /// Decoded bytes, of which those from index `drained` onwards are unread.
  private var output: [UInt8] = []
  private var drained = 0
  /// The positions in `output` of placeholder newlines that replace other streams' lines.
  private var fillers: [Int] = []
  private var drainedFillers = 0

  /// Creates a decoder for one or more layers, outermost first.
  package init(_ layers: [DecodingLayer], _ lines: ReadOptions.PodOrHostSelection = .ofFirst) {
    var layout: LineFormat?
    for case .format(let format) in layers { layout = format }
    stages = layers.enumerated().map { index, layer in
      if case .of(let label) = lines, label.layer != index {
        return DecodingStage(layer, around: layout)
      }
      return DecodingStage(layer, lines, around: layout)
    }
  }

  var waiting: ArraySlice<UInt8> { output[drained...] }
  package var rewritten: Int { stages.reduce(0) { $0 + $1.rewritten } }

  /// The changes to the line numbers so far, outermost first.
  var lineMaps: [LineMap] { stages.compactMap(\.lineMap) }

  /// Whether a layer uses epoch timestamps and has no time zone yet.
  package var needsZone: Bool {
    stages.contains { if case .format(let format) = $0.layer { format.needsZone } else { false } }
  }

  /// The order in which a layer reads dates that could have either.
  var dateOrder: DateOrder? {
    for case .format(let format) in stages.map(\.layer) { return format.dateOrder }
    return nil
  }

  /// The log's UTC offset in minutes, if it was inferred from a collector's timestamps.
  package var zone: Int16? { stages.lazy.compactMap(\.zone).first }

  /// Whether any layer names the pod, container or host of each line.
  package var hasLabels: Bool {
    stages.contains {
      if case .wrapper(let wrapper) = $0.layer { wrapper.hasLabels } else { false }
    }
  }

  /// The pods or hosts seen so far, with byte counts that are valid when all lines are read.
  ///
  /// They come from the outermost layer with several names, or else the first labelled layer. Beyond the limit, only
  /// the earliest pods or hosts are listed.
  package var writers: [(label: ReadOptions.PodOrHostLabel, bytes: Int64)] {
    let named = stages.indices.filter { !stages[$0].labels.isEmpty }
    guard let layer = named.first(where: { stages[$0].writers.count > 1 }) ?? named.first else {
      return []
    }
    return stages[layer].writers.enumerated().map { index, writer in
      (
        ReadOptions.PodOrHostLabel(layer: layer, name: writer.name, isFirst: index == 0),
        writer.bytes
      )
    }
  }

  package var isEmpty: Bool { drained == output.count }

  /// Decodes the next chunk of the file.
  /// - Complexity: O(`bytes.count`) per layer
  package mutating func append(_ bytes: ArraySlice<UInt8>) { decode(bytes, from: 0) }

  /// Decodes a single line, and returns its text with its outermost label, which is empty if it has none.
  mutating func unwrap(line: [UInt8]) -> (label: [UInt8], text: [UInt8]) {
    append(line[...])
    if line.last != 0x0A { finish() }
    var label: [UInt8] = []
    for i in stages.indices.reversed() {
      // Nobody asks for the numbers of these lines, and a stream may never end.
      stages[i].lineMap = nil
      if let index = stages[i].latestLabel.take() { label = stages[i].labels[index].name }
    }
    defer { output = [] }
    return (label, output)
  }

  /// Flushes unterminated lines at the end of the input.
  package mutating func finish() {
    for i in stages.indices {
      var rest: [UInt8] = []
      stages[i].finish(into: &rest)
      if i + 1 < stages.count { decode(rest[...], from: i + 1) } else { output += rest }
    }
  }

  private mutating func decode(_ bytes: ArraySlice<UInt8>, from first: Int) {
    var (bytes, places) = (bytes, [Int]())
    let last = stages.count - 1
    for i in first..<last {
      var inner: [UInt8] = []
      stages[i].decode(bytes, fillers: places, into: &inner)
      (bytes, places) = (inner[...], stages[i].fillers)
    }
    stages[last].decode(bytes, fillers: places, into: &output)
    fillers += stages[last].fillers
  }

  /// Moves decoded bytes into `out`, and returns their count and how many are placeholder newlines.
  package mutating func drain(_ out: UnsafeMutableRawBufferPointer) -> (count: Int, fillers: Int) {
    let count = min(out.count, output.count - drained)
    let from = drained
    unsafe output.withUnsafeBytes { all in
      unsafe out.copyMemory(from: UnsafeRawBufferPointer(rebasing: all[from..<(from + count)]))
    }
    drained += count
    let before = drainedFillers
    while drainedFillers < fillers.count, fillers[drainedFillers] < drained { drainedFillers += 1 }
    let passed = drainedFillers - before
    if drained == output.count {
      output.removeAll(keepingCapacity: true)
      drained = 0
      fillers.removeAll(keepingCapacity: true)
      drainedFillers = 0
    }
    return (count, passed)
  }

  package var unread: UnreadLines? {
    if let stage = stages.first(where: { $0.otherLines > 0 }) {
      let names = stage.labels.map { String(decoding: $0.name, as: UTF8.self) }
      return .mixed(kept: names[0], others: Array(names.dropFirst()), count: stage.otherLines)
    }
    guard let stage = stages.first(where: { $0.lostLines > 0 }) else { return nil }
    return .ofTooMany(most: DecodingStage.maxLabels + 1, count: stage.lostLines)
  }
}

/// Lines that were skipped in a file shared by several pods or hosts.
package enum UnreadLines: Hashable, Sendable {
  /// Only the first pod or host was read, and `count` lines from `others` were skipped.
  case mixed(kept: String, others: [String], count: Int)
  /// The number of pods or hosts exceeded the limit, and `count` lines were skipped.
  case ofTooMany(most: Int, count: Int)
}
