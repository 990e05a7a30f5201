/// Removes log collectors' wrappers from a byte stream, one layer at a time, outermost first.
package struct Peeler: Sendable {
  private var stages: [PeelStage]
  /// Decoded bytes, of which those from index `handed` onwards are unread.
  private var output: [UInt8] = []
  private var handed = 0
  /// The positions in `output` of placeholder newlines that replace other streams' lines.
  private var fillers: [Int] = []
  private var handedFillers = 0

  /// Creates a decoder for one or more layers, outermost first.
  package init(_ layers: [PeelLayer], _ lines: Reading.Lines = .ofFirst) {
    stages = layers.enumerated().map { index, layer in
      if case .of(let label) = lines, label.layer != index { return PeelStage(layer) }
      return PeelStage(layer, lines)
    }
  }

  var waiting: ArraySlice<UInt8> { output[handed...] }
  package var rewritten: Int { stages.reduce(0) { $0 + $1.rewritten } }

  /// Whether a layer uses epoch timestamps and has no zone yet.
  package var needsZone: Bool {
    stages.contains { if case .format(let format) = $0.layer { format.needsZone } else { false } }
  }

  /// The log's UTC offset in minutes, if it was inferred from a collector's timestamps.
  package var zone: Int16? { stages.lazy.compactMap(\.zone).first }

  /// Whether any layer names the pod, container or host of each line.
  package var bearsLabels: Bool {
    stages.contains {
      if case .wrapper(let wrapper) = $0.layer { wrapper.bearsLabels } else { false }
    }
  }

  /// The writers seen so far, with byte counts that are valid when all lines are read.
  ///
  /// They come from the outermost layer with several names, or else the first labelled layer. Beyond the limit, only
  /// the earliest writers are listed.
  package var writers: [(label: Reading.Label, bytes: Int64)] {
    let named = stages.indices.filter { !stages[$0].labels.isEmpty }
    guard let layer = named.first(where: { stages[$0].writers.count > 1 }) ?? named.first else {
      return []
    }
    return stages[layer].writers.enumerated().map { index, writer in
      (Reading.Label(layer: layer, name: writer.name, isFirst: index == 0), writer.bytes)
    }
  }

  package var isEmpty: Bool { handed == output.count }

  /// Decodes the next chunk of the file.
  /// - Complexity: O(`bytes.count`) per layer
  package mutating func take(_ bytes: ArraySlice<UInt8>) { pass(bytes, from: 0) }

  /// Flushes unterminated lines at the end of the input.
  package mutating func finish() {
    for i in stages.indices {
      var rest: [UInt8] = []
      stages[i].finish(into: &rest)
      if i + 1 < stages.count { pass(rest[...], from: i + 1) } else { output += rest }
    }
  }

  private mutating func pass(_ bytes: ArraySlice<UInt8>, from first: Int) {
    var (bytes, places) = (bytes, [Int]())
    let last = stages.count - 1
    for i in first..<last {
      var inner: [UInt8] = []
      stages[i].take(bytes, fillers: places, into: &inner)
      (bytes, places) = (inner[...], stages[i].fillers)
    }
    stages[last].take(bytes, fillers: places, into: &output)
    fillers += stages[last].fillers
  }

  /// Moves decoded bytes into `out`, and returns their count and how many are placeholder newlines.
  package mutating func hand(_ out: UnsafeMutableRawBufferPointer) -> (count: Int, fillers: Int) {
    let count = min(out.count, output.count - handed)
    let from = handed
    unsafe output.withUnsafeBytes { all in
      unsafe out.copyMemory(from: UnsafeRawBufferPointer(rebasing: all[from..<(from + count)]))
    }
    handed += count
    let before = handedFillers
    while handedFillers < fillers.count, fillers[handedFillers] < handed { handedFillers += 1 }
    let passed = handedFillers - before
    if handed == output.count {
      output.removeAll(keepingCapacity: true)
      handed = 0
      fillers.removeAll(keepingCapacity: true)
      handedFillers = 0
    }
    return (count, passed)
  }

  package var unread: UnreadLines? {
    if let stage = stages.first(where: { $0.otherLines > 0 }) {
      let names = stage.labels.map { String(decoding: $0.name, as: UTF8.self) }
      return .mixed(kept: names[0], others: Array(names.dropFirst()), count: stage.otherLines)
    }
    guard let stage = stages.first(where: { $0.lostLines > 0 }) else { return nil }
    return .ofTooMany(most: PeelStage.mostLabels + 1, count: stage.lostLines)
  }
}

/// Lines that were skipped in a file with several writers.
package enum UnreadLines: Hashable, Sendable {
  /// Only the first writer was read, and `count` lines from `others` were skipped.
  case mixed(kept: String, others: [String], count: Int)
  /// The number of writers exceeded the limit, and `count` lines were skipped.
  case ofTooMany(most: Int, count: Int)
}
