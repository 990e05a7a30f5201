import Primitives

/// Removes one wrapper layer from each line of a byte stream, or converts its lines to the Nacos layout.
///
/// The output does not depend on chunk boundaries. Lines that do not match pass through unchanged.
struct DecodingStage: Sendable {
  let layer: DecodingLayer
  private(set) var rewritten = 0
  /// The pod or host labels seen and their byte counts, in order of first appearance, up to a limit.
  private(set) var labels: [(name: [UInt8], bytes: Int64)] = []
  /// The number of lines from other pods or hosts that were blanked because only the first pod or host is read.
  private(set) var otherLines = 0
  /// The positions, in the latest output, of placeholder newlines that replace other streams' lines.
  private(set) var fillers: [Int] = []
  /// The number of lines dropped because the file names too many pods or hosts.
  ///
  /// Only the reader of the first pod or host counts them.
  private(set) var lostLines = 0
  /// The log's UTC offset in minutes, once it has been inferred from a collector's timestamps.
  private(set) var zone: Int16?
  /// The index in `labels` of the latest labelled line.
  var latestLabel: Int?
  /// The changes to the line numbers, if this layer can join lines or hold several in one.
  var lineMap: LineMap?
  private var lineNumber = 1
  /// The custom layout of the text inside this layer, if any.
  private let layout: LineFormat?
  private let lines: ReadOptions.PodOrHostSelection
  /// The number of lines processed, counted only in files that mix several logs.
  private var passed = 0

  /// The buffered start of an incomplete line.
  private var line: [UInt8] = []
  /// The action for the rest of a line longer than `longest`.
  private var longLineAction = LongLineAction.none
  /// The output stream (stdout or stderr) whose partial line continues in the next line, if any.
  private var open: UInt8?
  /// Whether any JSON message so far was a complete log line with its own timestamp.
  private var takesWholeLines = false

  private enum LongLineAction { case none, passes, drops }

  /// The maximum bytes buffered per line; a longer line is classified by this prefix.
  static let longest = 1024 * 1024
  /// The maximum number of further pods or hosts tracked when only the lines of the first are read.
  private static let fewLabels = 16
  /// The maximum number of pods or hosts tracked besides the first when all are read; more than a Nacos cluster has.
  static let maxLabels = 255

  init(
    _ layer: DecodingLayer, _ lines: ReadOptions.PodOrHostSelection = .ofFirst,
    around layout: LineFormat? = nil
  ) {
    self.layer = layer
    self.lines = lines
    self.layout = layout
    if case .wrapper(let wrapper) = layer, wrapper.isObject || wrapper == .cri {
      lineMap = LineMap()
    }
  }
  init(_ wrapper: CollectorFormat, around layout: LineFormat? = nil) {
    self.init(.wrapper(wrapper), around: layout)
  }

  /// Decodes the next chunk into `out`; `given` holds the positions of placeholder newlines in the chunk.
  /// - Complexity: O(`bytes.count`)
  mutating func decode(
    _ bytes: ArraySlice<UInt8>, fillers given: [Int] = [], into out: inout [UInt8]
  ) {
    fillers.removeAll(keepingCapacity: true)
    var (at, next) = (bytes.startIndex, 0)
    while at < bytes.endIndex {
      let end = bytes[at...].firstIndex(of: 0x0A)
      let part = bytes[at..<(end ?? bytes.endIndex)]
      let written = out.count
      if longLineAction == .none, line.isEmpty, end != nil, part.count <= DecodingStage.longest {
        endLine(part, hasEnd: true, into: &out)
        if next < given.count, given[next] == end {
          if fillers.last != out.count - 1 { fillers.append(out.count - 1) }
          next += 1
        }
      } else {
        continueLine(part, hasEnd: end != nil, into: &out)
      }
      lineMap?.append(out[written...], source: lineNumber)
      if end != nil { lineNumber += 1 }
      at = part.endIndex + 1
    }
  }

  /// Processes part of a line that spans chunks or is too long to buffer.
  private mutating func continueLine(
    _ part: ArraySlice<UInt8>, hasEnd: Bool, into out: inout [UInt8]
  ) {
    var part = part
    if longLineAction == .none {
      let capacity = DecodingStage.longest - line.count
      line += part.prefix(capacity)
      part = part.dropFirst(capacity)
      if !part.isEmpty { beginLong(into: &out) }
    }
    if longLineAction == .passes { out += part }
    guard hasEnd else { return }
    if longLineAction == .none {
      endLine(line[...], hasEnd: true, into: &out)
    } else {
      addEnd(isOwn: longLineAction == .passes, to: &out)
    }
    longLineAction = .none
    line.removeAll(keepingCapacity: true)
  }

  /// Flushes the buffered line to `out` at the end of the input.
  mutating func finish(into out: inout [UInt8]) {
    let written = out.count
    if !line.isEmpty { endLine(line[...], hasEnd: false, into: &out) }
    lineMap?.append(out[written...], source: lineNumber)
    line = []
  }

  /// Decides from its buffered prefix whether an overlong line is kept or dropped.
  private mutating func beginLong(into out: inout [UInt8]) {
    closePartial(&out)
    var isOwn = !isForeign
    var from = 0
    switch layer {
    case .unseen: break
    case .share(let share):
      isOwn = share.holds(passed)
      passed += 1
    case .format(let format):
      // A prefix can be rewritten only if the message is the last column.
      if format.endsWithMessage, rewrite(line[...], into: &out) { from = line.count }
    case .wrapper(let wrapper):
      guard let piece = wrapper.parsePrefix(of: line[...]) else { break }
      isOwn = self.isOwn(line[piece.label], line.count - piece.text)
      from = piece.text
    }
    if isOwn { out += line[from...] }
    longLineAction = isOwn ? .passes : .drops
    line.removeAll(keepingCapacity: true)
  }

  /// The result of decoding one line.
  private enum LineOutcome {
    case isOwn
    /// The line belongs to another stream and is replaced by an empty line.
    case isOther
    /// The text already ends in a newline, or continues in the next line.
    case needsNoEnd
  }

  private mutating func endLine(_ line: ArraySlice<UInt8>, hasEnd: Bool, into out: inout [UInt8]) {
    let fate = add(line, to: &out)
    if hasEnd, fate != .needsNoEnd { addEnd(isOwn: fate == .isOwn, to: &out) }
  }

  private mutating func addEnd(isOwn: Bool, to out: inout [UInt8]) {
    out.append(0x0A)
    if !isOwn, passesOthers { fillers.append(out.count - 1) }
  }

  private mutating func add(_ line: ArraySlice<UInt8>, to out: inout [UInt8]) -> LineOutcome {
    switch layer {
    case .unseen:
      InvisibleCharacters.add(line, to: &out)
      return .isOwn
    case .share(let share):
      passed += 1
      guard share.holds(passed - 1) else { return .isOther }
      out += line
      return .isOwn
    case .format:
      if !rewrite(line, into: &out) { out += line }
      return .isOwn
    case .wrapper(.docker): if decodeDocker(line, into: &out) { return .needsNoEnd }
    case .wrapper(.logstash): if let fate = decodeLogstash(line, into: &out) { return fate }
    case .wrapper(let wrapper):
      guard let piece = wrapper.parsePrefix(of: line), isConfirmedPrefix(line, piece) else { break }
      guard isOwn(line[piece.label], line.endIndex - piece.text) else { return .isOther }
      switchStream(to: piece.stream, &out)
      out += line[piece.text...].dropLast(piece.isPartial && line.last == 0x0D ? 1 : 0)
      open = piece.isPartial ? piece.stream : nil
      return piece.isPartial ? .needsNoEnd : .isOwn
    }
    closePartial(&out)
    if isForeign { return .isOther }
    out += line
    return .isOwn
  }

  /// Whether other readers handle the lines that this stage filters out.
  private var passesOthers: Bool {
    if case .share = layer { return true }
    return if case .of = lines { true } else { false }
  }

  /// Whether lines that name no pod or host are dropped here, because the reader of the file's first one gets them.
  private var isForeign: Bool {
    if case .of(let label) = lines { !label.isFirst } else { false }
  }

  /// Appends the line in the Nacos layout, or returns false if it does not match the custom layout.
  private mutating func rewrite(_ line: ArraySlice<UInt8>, into out: inout [UInt8]) -> Bool {
    guard case .format(let format) = layer, format.rewrite(line, into: &out) else { return false }
    rewritten += 1
    return true
  }

  // MARK: lines in parts

  /// Ends a pending partial line if it belongs to a different output stream.
  private mutating func switchStream(to stream: UInt8, _ out: inout [UInt8]) {
    if let open, open != stream { closePartial(&out) }
  }

  private mutating func closePartial(_ out: inout [UInt8]) {
    if open != nil { out.append(0x0A) }
    open = nil
  }

  // MARK: labels

  /// Whether the matched prefix is a real wrapper.
  ///
  /// A stern prefix looks like ordinary words, so it must precede a timestamp or a header of tail, or have been seen before.
  private func isConfirmedPrefix(_ line: ArraySlice<UInt8>, _ piece: CollectorFormat.ParsedPrefix)
    -> Bool
  {
    guard isStern else { return true }
    let name = line[piece.label]
    return labels.contains { $0.name.elementsEqual(name) }
      || LogLineKind.hasTimestamp(line[piece.text...])
      || layout?.fits(line[piece.text...]) == true
      || line[piece.text...].starts(with: "==> ".utf8)
  }

  private var isStern: Bool { layer == .wrapper(.stern) || layer == .wrapper(.sternOfAll) }

  /// Counts a line of `count` bytes for pod or host `name`, and returns whether this stage should output it.
  private mutating func isOwn(_ name: ArraySlice<UInt8>, _ count: Int) -> Bool {
    guard !name.isEmpty else { return true }
    // Only the first writer's reader tracks labels, except with stern, which needs them to confirm prefixes.
    if case .of(let wanted) = lines, !wanted.isFirst, !isStern {
      return DecodingStage.pod(name).elementsEqual(wanted.name)
    }
    let index = labels.firstIndex { $0.name.elementsEqual(name) } ?? labels.count
    let limit = lines == .ofFirst ? DecodingStage.fewLabels : DecodingStage.maxLabels
    if index < labels.count {
      labels[index].bytes += Int64(count)
    } else if index <= limit {
      labels.append((Array(name), Int64(count)))
    } else if case .of(let wanted) = lines, wanted.isFirst {
      lostLines += 1
    }
    switch lines {
    case .ofFirst:
      if index > 0 { otherLines += 1 }
      return index == 0
    case .ofAll:
      latestLabel = index < labels.count ? index : nil
      return true
    case .of(let wanted): return DecodingStage.pod(name).elementsEqual(wanted.name)
    }
  }

  /// The pods or hosts and their byte counts in order of first appearance, with the containers of a pod combined.
  var writers: [(name: [UInt8], bytes: Int64)] {
    labels.grouped { DecodingStage.pod($0.name[...]) }.map { containers in
      let pod = DecodingStage.pod(containers[0].name[...])
      return (name: Array(pod), bytes: containers.reduce(Int64(0)) { $0 + $1.bytes })
    }
  }

  /// Strips the container from a stern label such as `pod container`; other labels are unchanged.
  static func pod(_ name: ArraySlice<UInt8>) -> ArraySlice<UInt8> {
    name.lastIndex(of: 0x20).map { name[..<$0] } ?? name
  }

  // MARK: JSON

  private mutating func decodeDocker(_ line: ArraySlice<UInt8>, into out: inout [UInt8]) -> Bool {
    let first = "{\"log\":"
    guard line.starts(with: first.utf8) else { return false }
    var text: [UInt8] = []
    guard
      let end = JSONLineReader.string(line, at: line.startIndex + first.utf8.count, into: &text),
      let last = line.last(where: { $0 != 0x0D && $0 != 0x20 }), last == UInt8(ascii: "}")
    else { return false }
    let stream = "\"stream\":\"std"
    let rest = line[end...].dropFirst()
    let name = rest.starts(with: stream.utf8) ? rest.dropFirst(stream.utf8.count).first : nil
    switchStream(to: name ?? 0, &out)
    out += text
    // Empty text leaves the partial line state unchanged.
    if let last = text.last { open = last == 0x0A ? nil : (name ?? 0) }
    return true
  }

  /// Decodes a JSON log line into `out`, or returns nil if it is not one.
  ///
  /// The output is the message if it is a complete log line, otherwise `date level message`, followed by any stack
  /// trace.
  private mutating func decodeLogstash(_ line: ArraySlice<UInt8>, into out: inout [UInt8])
    -> LineOutcome?
  {
    guard let collected = ExportRecord(line) else { return nil }
    if !takesWholeLines {
      takesWholeLines = collected.isWhole || layout?.fits(collected.message[...]) == true
    }
    guard takesWholeLines || !collected.date.isEmpty else { return nil }
    if zone == nil { zone = collected.zone }
    // With complete log lines, adding the collector's date would turn stack trace lines into records.
    let text = takesWholeLines ? collected.bare : collected.text
    guard isOwn(collected.writer[...], text.count) else { return .isOther }
    out += text
    return .isOwn
  }
}
