/// Converts archives, other encodings and pasted or edited text into plain log files.
///
/// Each result goes to an anonymous temporary file, which is listed, read and quoted under the original name. That
/// costs an uncompressed copy on disk for the duration of the run. Plain logs are not copied.
///
/// - Note: `@unchecked Sendable`: it has one owner at a time.
package final class InputNormalizer: @unchecked Sendable {
  /// Errors that prevented files from being read.
  var errors: [InputError] = []
  let spoolOptions: SpooledInput.SpoolOptions
  let limits: ReadLimits
  private let knowledge: any LineRecognizer

  private static let readSize = 256 * 1024

  /// Creates a normaliser that stores temporary files as `place` specifies and recognises lines with `knowledge`.
  package init(
    _ place: SpooledInput.SpoolOptions, _ knowledge: any LineRecognizer,
    limits: ReadLimits = ReadLimits()
  ) {
    self.spoolOptions = place
    self.knowledge = knowledge
    self.limits = limits
  }

  /// Returns a normalised temporary copy of the file, or nil if the original should be read.
  ///
  /// `node` is the name that captions give the only node of a paste.
  /// - Complexity: O(lines sampled); O(bytes) if the file needs normalising
  func normalizedCopy(_ path: Path, _ reading: ReadOptions) -> (
    path: Path, isUndated: Bool, node: String?
  )? {
    guard let descriptor = try? OpenFile(path) else { return nil }
    let (head, outcome) = reader(descriptor, reading).read(FileProbe.byteCount)
    let isWhole = outcome != .more
    let end = descriptor.status.flatMap { descriptor.bytes(at: max(0, $0.size - 32), count: 32) }
    // Formats can be nested, such as CSV in UTF-16.
    var forms: [TextEncoding] = []
    var text = head
    var next =
      TextEncoding.endsInUTF16(end?[...] ?? []) ? .wide(isLittle: true) : TextEncoding(head[...])
    while let form = next, !forms.contains(form), forms.count < 3 {
      forms.append(form)
      text = TextDecoder(form).decode(text[...], isLast: isWhole)
      next = TextEncoding(text[...])
    }
    let need: LineNormalizer.RequiredNormalization =
      forms.contains(where: \.namesWriters)
      ? .none : LineNormalizer.need(of: text, isWhole: isWhole, knowledge)
    if need == .none, forms.isEmpty { return nil }
    var node: String?
    let copy = copy(of: path) { kept throws(SystemError) in
      var mending: LineNormalizer?
      if need != .none { mending = LineNormalizer(knowledge, isUndated: need == .mendingUndated) }
      node = mending?.findNodes(in: text, isWhole: isWhole)
      try writeNormalized(reader(descriptor, reading), forms, &mending, in: kept)
      if mending?.isSelection == true {
        errors.append(InputError(path.displayName, .selection))
      }
    }
    return copy.map { ($0, need == .mendingUndated, node) }
  }

  /// Returns an oldest-first copy of a newest-first file, or nil if it is too large to reverse in memory.
  func reversedCopy(_ path: Path, _ reading: ReadOptions) -> Path? {
    guard let descriptor = try? OpenFile(path) else { return nil }
    let reader = reader(descriptor, reading)
    var all: [UInt8] = []
    var isOver = false
    while !isOver {
      let (bytes, outcome) = reader.read(InputNormalizer.readSize)
      isOver = outcome != .more
      all += bytes
      guard all.count <= LineOrder.maxBytes else {
        errors.append(InputError(path.displayName, .newestFirst(most: LineOrder.maxBytes)))
        return nil
      }
    }
    return copy(of: path) { kept throws(SystemError) in try kept.write(LineOrder.reversed(all)) }
  }

  /// Returns `path` backed by a temporary file that `write` fills; nil after recording a failure.
  private func copy(of path: Path, _ write: (TemporaryFile) throws(SystemError) -> Void) -> Path? {
    do throws(SystemError) {
      let kept = try TemporaryFile(in: spoolOptions.directories, member: path.temporaryFile?.member)
      try write(kept)
      return Path(path, temporaryFile: kept)
    } catch {
      errors.append(InputError(path.displayName, .placeIsFull(errno: error.number, offset: 0)))
      return nil
    }
  }

  /// Copies a named pipe into a temporary file, or returns nil if the pipe is empty.
  /// - Complexity: O(bytes)
  func spool(pipe path: Path) -> Path? {
    guard let descriptor = try? OpenFile(path) else { return nil }
    var left = spoolOptions.maxBytes
    do throws(SystemError) {
      let kept = try TemporaryFile(in: spoolOptions.directories)
      while left > 0 {
        let bytes = try SystemCalls.readOnce(
          descriptor.number, at: nil, count: InputNormalizer.readSize)
        if bytes.isEmpty { break }
        try kept.write(bytes)
        left -= Int64(bytes.count)
      }
      return left == spoolOptions.maxBytes ? nil : Path(path, temporaryFile: kept)
    } catch {
      errors.append(
        InputError(
          path.displayName, .placeIsFull(errno: error.number, offset: spoolOptions.maxBytes - left))
      )
      return nil
    }
  }

  /// Whether a stream that starts with `head` must be spooled to disk, because it is not a single plain log.
  func needsSpooling(_ head: [UInt8], isWhole: Bool) -> Bool {
    if TextEncoding(head[...]) != nil { return true }
    if let form = FileProbe.form(of: head[...]), form != .report { return true }
    if HTTPTranscript.isCandidate(head), HTTPTranscript(head) != nil { return true }
    let peek = FileProbe(bytes: head[...])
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

  /// Returns a reader that strips collector wrappers, unless they name the pod or host that wrote each line.
  private func reader(_ descriptor: OpenFile, _ reading: ReadOptions) -> FileReader {
    let reader = FileReader(descriptor, limits: limits, reading: reading)
    return reader.hasLabels ? FileReader(descriptor, limits: limits, isPlain: true) : reader
  }

  /// Writes the normalised text to a temporary file.
  private func writeNormalized(
    _ reader: FileReader, _ forms: [TextEncoding], _ mending: inout LineNormalizer?,
    in kept: TemporaryFile
  ) throws(SystemError) {
    let decoders = forms.map { TextDecoder($0) }
    var isOver = false
    while !isOver {
      let (bytes, outcome) = reader.read(InputNormalizer.readSize)
      isOver = outcome != .more
      let text = decoders.reduce(bytes) { $1.decode($0[...], isLast: isOver) }
      try kept.write(mending?.normalize(text, isLast: isOver) ?? text)
    }
  }
}
