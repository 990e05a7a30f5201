import Primitives

/// Converts archives, other encodings and pasted or edited text into plain log files.
///
/// Each result goes to an anonymous temporary file, which is listed, read and quoted under the original name. That
/// costs an uncompressed copy on disk for the duration of the run. Plain logs are not copied.
///
/// - Note: `@unchecked Sendable`: it has one owner at a time.
package final class InputNormalizer: @unchecked Sendable {
  /// Errors that prevented files from being read.
  package internal(set) var errors: [InputError] = []
  let spoolOptions: SpooledInput.SpoolOptions
  private let knowledge: any LineRecognizer

  private static let readSize = 256 * 1024
  private static let maxLineBytes = 4 << 20

  /// Creates a normaliser that stores temporary files as `place` specifies and recognises lines with `knowledge`.
  package init(_ place: SpooledInput.SpoolOptions, _ knowledge: any LineRecognizer) {
    self.spoolOptions = place
    self.knowledge = knowledge
  }

  /// A converted file, and how each step of the conversion changed the line numbers.
  struct Copy {
    var path: Path
    var lineMaps: [LineMap]
  }

  func unpack(_ path: Path) -> DirectoryWalk {
    Unpacker(path, in: spoolOptions.directories).listing
  }

  /// Returns a copy with UTF-8 lines, in which the wrappers of collectors are intact, or nil if none is needed.
  /// - Complexity: O(1); O(bytes) if the file needs decoding
  func decodedCopy(_ path: Path) -> Copy? {
    guard let descriptor = try? OpenFile(path) else { return nil }
    let end = descriptor.status.flatMap { descriptor.bytes(before: $0.size, maxCount: 32) } ?? []
    let sample = Sample(plainReader(descriptor), endsInUTF16: TextEncoding.endsInUTF16(end[...]))
    guard !sample.forms.isEmpty else { return nil }
    return copy(of: path) { file throws(SystemError) in
      try convert(path, plainReader(descriptor), sample.forms) { text, _ throws(SystemError) in
        try file.write(text)
      }
    }
  }

  /// Returns a copy in which pasted or edited lines are restored, or nil if none is needed.
  ///
  /// `node` is the name that captions give the only node of a paste.
  /// - Complexity: O(lines sampled); O(bytes) if the file needs repair
  func repairedCopy(_ path: Path) -> (copy: Copy, isUndated: Bool, node: String?, isFromGrep: Bool)?
  {
    guard let descriptor = try? OpenFile(path) else { return nil }
    let sample = Sample(unwrappingReader(descriptor))
    let need: LineNormalizer.RequiredNormalization =
      sample.forms.contains(where: \.namesWriters)
      ? .none : LineNormalizer.need(of: sample.text, isWhole: sample.isWhole, knowledge)
    if need == .none, sample.forms.isEmpty { return nil }
    var node: String?
    var isFromGrep = false
    let copy = copy(of: path) { file throws(SystemError) in
      var lines = LineNormalizer(knowledge, isUndated: need == .mendingUndated)
      if need != .none { node = lines.findNodes(in: sample.text, isWhole: sample.isWhole) }
      let maps = try convert(path, unwrappingReader(descriptor), sample.forms) {
        text, isLast throws(SystemError) in
        try file.write(need == .none ? text : lines.normalize(text, isLast: isLast))
      }
      isFromGrep = lines.isSelection
      return maps + [lines.lineMap]
    }
    return copy.map { ($0, need == .mendingUndated, node, isFromGrep) }
  }

  /// Returns an oldest-first copy of a newest-first file, in which each record keeps its continuation lines.
  /// - Complexity: O(n log n)
  func reversedCopy(_ path: Path, _ reading: ReadOptions) -> Copy? {
    guard let descriptor = try? OpenFile(path) else { return nil }
    let head = plainReader(descriptor).read(FileProbe.byteCount).bytes
    let layers = DecodingLayer.layers(of: head, isWhole: true, reading: reading) ?? []
    var decoder = layers.isEmpty ? nil : CollectorDecoder(layers, .ofAll)
    let (reader, sorter) = (plainReader(descriptor), RecordSorter(in: spoolOptions.directories))
    return copy(of: path) { file throws(SystemError) in
      var (rest, isLast) = ([UInt8](), false)
      var (number, record): (Int, Int64) = (0, 0)
      while !isLast {
        rest += read(path, reader, isLast: &isLast)
        if number == 0 { rest.trimPrefix(InvisibleCharacters.byteOrderMark) }
        var lines = rest.split(separator: 0x0A, omittingEmptySubsequences: false)
        // An overlong line is cut, to bound memory.
        let keepsEnd =
          lines.last?.isEmpty == true || !isLast && lines.last?.count ?? 0 < Self.maxLineBytes
        rest = keepsEnd ? Array(lines.removeLast()) : []
        for line in lines {
          let beginsRecord =
            LogLineKind.hasTimestamp(line) || CollectorFormat(around: line) != nil
            || LogLineKind.hasTimestamp(decoder?.unwrap(line: line + [0x0A]).text[...] ?? [])
          (number, record) = (number + 1, record - (beginsRecord ? 1 : 0))
          try sorter.append(.init(.init(record), source: number), line)
        }
      }
      let writer = SortedCopyWriter(file, sources: try TemporaryFile(in: spoolOptions.directories))
      try sorter.drain { header, line throws(SystemError) in
        try writer.append(line, source: header.source)
      }
      return [try writer.finish().lineMap]
    }
  }

  /// Returns `path` backed by a temporary file that `write` fills; nil after recording a failure.
  func copy(of path: Path, _ write: (TemporaryFile) throws(SystemError) -> [LineMap]) -> Copy? {
    do throws(SystemError) {
      let file = try TemporaryFile(in: spoolOptions.directories)
      return Copy(path: Path(path, temporaryFile: file), lineMaps: try write(file))
    } catch {
      errors.append(InputError(path.text, .placeIsFull(errno: error.number, offset: 0)))
      return nil
    }
  }

  /// Copies a named pipe into a temporary file, or returns nil if the pipe is empty.
  /// - Complexity: O(bytes)
  package func spool(pipe path: Path) -> Path? {
    guard let pipe = try? OpenFile(path) else { return nil }
    var options = spoolOptions
    options.descriptor = pipe.number
    let input = SpooledInput(options)
    let file = withExtendedLifetime(pipe) { input.copyAll() }
    errors += input.errors.map { InputError(path.text, $0.kind) }
    return file.flatMap { $0.size > 0 ? Path(path, temporaryFile: $0) : nil }
  }

  /// Whether a stream that starts with `head` must be spooled to disk, because it is not a single plain log.
  func needsSpooling(_ head: [UInt8], isWhole: Bool) -> Bool {
    if TextEncoding(head[...]) != nil { return true }
    if let form = FileProbe.form(of: head[...]), form != .report { return true }
    if HTTPTranscript.isCandidate(head), HTTPTranscript(head) != nil { return true }
    if ExportProbe(head, isNamedLog: false, layout: nil) != .other { return true }
    let peek = FileProbe(bytes: head[...])
    if peek.order == .newestFirst { return true }
    guard peek.content == .text || peek.looksAltered || MarkdownText.occurs(in: head) else {
      return holdsSeveralLogs(head)
    }
    return LineNormalizer.need(of: head, isWhole: isWhole, knowledge) != .none
  }

  /// The number of leading lines sampled to detect a mix of several logs.
  private static let sampleLineCount = 200

  private func holdsSeveralLogs(_ head: [UInt8]) -> Bool {
    let logs = head.split(separator: 0x0A).prefix(InputNormalizer.sampleLineCount).lazy
      .compactMap { self.knowledge.log(of: Array($0)) }
    return logs.first.map { first in logs.contains { $0 != first } } ?? false
  }

  private func plainReader(_ descriptor: OpenFile) -> FileReader {
    FileReader(descriptor, isPlain: true)
  }

  /// Returns a reader that strips collector wrappers, unless they name the pod or host that wrote each line.
  private func unwrappingReader(_ descriptor: OpenFile) -> FileReader {
    let reader = FileReader(descriptor)
    return reader.hasLabels ? plainReader(descriptor) : reader
  }

  /// Reads the next chunk, and records why the file ended if it is damaged.
  func read(_ path: Path, _ reader: FileReader, isLast: inout Bool) -> [UInt8] {
    let (bytes, outcome) = reader.read(InputNormalizer.readSize)
    isLast = outcome != .more
    if let reason = outcome.errorKind(at: reader.offset) {
      errors.append(InputError(path.text, reason))
    }
    return bytes
  }

  /// Passes the decoded chunks to `write`, and returns the changes to their line numbers.
  private func convert(
    _ path: Path, _ reader: FileReader, _ forms: [TextEncoding],
    write: ([UInt8], _ isLast: Bool) throws(SystemError) -> Void
  ) throws(SystemError) -> [LineMap] {
    let decoders = forms.map { TextDecoder($0) }
    var isLast = false
    while !isLast {
      let bytes = read(path, reader, isLast: &isLast)
      try write(decoders.reduce(bytes) { $1.decode($0[...], isLast: isLast) }, isLast)
    }
    return (reader.decoder?.lineMaps ?? []) + decoders.compactMap(\.lineMap)
  }

  /// The decoded start of a file.
  private struct Sample {
    /// The encodings, outermost first, such as UTF-16 and then CSV.
    var forms: [TextEncoding] = []
    var text: [UInt8]
    let isWhole: Bool

    private static let maxForms = 4

    init(_ reader: FileReader, endsInUTF16: Bool = false) {
      let (head, outcome) = reader.read(FileProbe.byteCount)
      (text, isWhole) = (head, outcome != .more)
      var next = endsInUTF16 ? .wide(isLittle: true) : TextEncoding(head[...])
      while let form = next, !forms.contains(form), forms.count < Self.maxForms {
        forms.append(form)
        text = TextDecoder(form).decode(text[...], isLast: isWhole)
        next = TextEncoding(text[...])
      }
    }
  }
}
