import Primitives

// Followed streams (standard input and pipes) are sorted by `StreamSplitter` into rotating temporary files, which
// `LogFollower` tails like any others. The analysis waits while `BacklogDetector` sees old lines arriving.

/// Sorts the lines of a followed stream into the logs that they came from.
///
///     ==> node1/logs/naming-push.log <==      tail names the file of the lines that follow
///     nacos-0 nacos ==> nacos.log <==         the same inside a pod
///     nacos-0 nacos 2026-11-23 … [PUSH-SUCC]  without a header, the patterns decide
///
/// Without headers, the first log of each pod or host stays unchanged in the main part, which is read like a file. A
/// stream of one log therefore keeps its line numbers.
struct StreamSplitter {
  /// The origin of lines; the default value is the main part.
  struct Part: Hashable {
    /// The pod, container or host that a collector named, if any.
    var writer: [UInt8] = []
    /// The path in a header, or the file name of the log that the patterns chose.
    var file = ""
  }

  /// A line, or a fragment of one, and its destination.
  struct Piece {
    var part: Part
    /// The pod, container or host, also for lines of the main part.
    var writer: [UInt8] = []
    var bytes: [UInt8]
    /// The time as written in the log, if the line starts a record.
    var timestamp: Int64?
  }

  /// Returns the server log whose patterns match a line, preferring the given one, or `unknown`.
  typealias Classifier = (ArraySlice<UInt8>, LogKind) -> LogKind

  /// The output of one process: a container, a host, or the whole stream if it has no labels.
  private struct Channel {
    /// The path in the latest header.
    var file: String?
    /// The latest line after a header, whose newline may turn out to be the start of the next header.
    var held: Piece?
    var firstLog = LogKind.unknown
    var currentLog = LogKind.unknown
    /// The latest log other than the access log, to which unmatched records belong.
    var messageLog = LogKind.unknown
  }

  /// The pods, containers or hosts that have written so far.
  private(set) var writers: Set<[UInt8]> = []
  private let classify: Classifier
  private var channels: [[UInt8]: Channel] = [:]
  /// The start of a line whose end has not arrived.
  private var pending: [UInt8] = []
  /// The first lines, until they reveal the wrappers.
  private var head: [UInt8]? = []
  private var decoder: CollectorDecoder?

  init(classify: @escaping Classifier) { self.classify = classify }

  /// Consumes bytes, and returns the pieces whose destination is certain.
  /// - Complexity: O(`bytes.count`)
  mutating func append(_ bytes: [UInt8]) -> [Piece] {
    var pieces: [Piece] = []
    var rest = bytes[...]
    while let length = ByteSearch.find(0x0A, in: rest.span) {
      route(pending + rest.prefix(length + 1), into: &pieces)
      pending = []
      rest = rest.dropFirst(length + 1)
    }
    pending += rest
    if pending.count > DecodingStage.longest {
      route(pending, into: &pieces)
      pending = []
    }
    return pieces
  }

  /// Releases the held lines when the stream pauses or ends.
  ///
  /// tail writes a header together with the newline before it, so a newline before a pause belongs to the log.
  mutating func flush(isAtEnd: Bool) -> [Piece] {
    var pieces: [Piece] = []
    if isAtEnd, !pending.isEmpty {
      route(pending, into: &pieces)
      pending = []
    }
    guard pending.first != UInt8(ascii: "=") else { return pieces }
    for label in channels.keys {
      if let held = channels[label]?.held.take() { pieces.append(held) }
    }
    return pieces
  }

  private mutating func route(_ line: [UInt8], into pieces: inout [Piece]) {
    if head != nil { detectWrappers(line) }
    let (label, text) = decoder?.unwrap(line: line) ?? ([], line)
    // With `2>&1`, tail's notes about rotation arrive among the lines.
    if text.starts(with: "tail: ".utf8) { return }
    let writer = Array(DecodingStage.pod(label[...]))
    var channel = channels[label] ?? Channel()
    defer { channels[label] = channel }
    if !writer.isEmpty { writers.insert(writer) }

    if let file = StreamSplitter.file(inHeader: text) {
      channel.file = file
      // An access log is flushed in the middle of lines, and continues after its next header.
      guard var held = channel.held.take() else { return }
      held.bytes.removeLast(held.bytes.suffix(2) == [0x0D, 0x0A] ? 2 : min(1, held.bytes.count))
      return pieces.append(held)
    }
    let kind = LogLineKind(text[...])
    var piece = Piece(part: Part(), writer: writer, bytes: line, timestamp: kind.timestamp)
    if case .server = kind, channel.file == nil { updateLog(of: &channel, text) }
    if let file = channel.file {
      (piece.part, piece.bytes) = (Part(writer: writer, file: file), text)
      if let held = channel.held { pieces.append(held) }
      channel.held = piece
      return
    }
    if channel.currentLog != channel.firstLog {
      piece.part = Part(writer: writer, file: "\(channel.currentLog.name).log")
      piece.bytes = text
    }
    pieces.append(piece)
  }

  private func updateLog(of channel: inout Channel, _ line: [UInt8]) {
    var log = classify(line[...], channel.messageLog)
    if log == .unknown { log = channel.messageLog }
    if log != .access { channel.messageLog = log }
    if channel.firstLog == .unknown { channel.firstLog = log }
    channel.currentLog = log
  }

  private mutating func detectWrappers(_ line: [UInt8]) {
    guard let earlier = head.take(), StreamSplitter.file(inHeader: line) == nil else { return }
    let bytes = earlier + line
    guard
      let layers = DecodingLayer.wrappers(of: bytes, isWhole: bytes.count > FileProbe.byteCount)
    else {
      head = bytes
      return
    }
    guard !layers.isEmpty else { return }
    var decoder = CollectorDecoder(layers, .ofAll)
    // Some prefixes are recognised only before a timestamp, which comes after the first header.
    for line in earlier.split(separator: 0x0A) {
      let (label, text) = decoder.unwrap(line: line + [0x0A])
      if let file = StreamSplitter.file(inHeader: text) { channels[label] = Channel(file: file) }
    }
    self.decoder = decoder
  }

  private static func file(inHeader line: [UInt8]) -> String? {
    guard line.first == UInt8(ascii: "="),
      case .file(let file) = SeparatorLine(Array(line.prefix { $0 != 0x0A && $0 != 0x0D }))
    else { return nil }
    return file
  }
}
