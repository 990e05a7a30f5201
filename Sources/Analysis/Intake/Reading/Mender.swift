/// Converts archives, other encodings and pasted or edited text into plain log files.
///
/// Each result goes to an anonymous temporary file, which is listed, read and quoted under the original name. That
/// costs an uncompressed copy on disk for the duration of the run. Plain logs are not copied.
///
/// - Note: `@unchecked Sendable`: it has one owner at a time.
package final class Mender: @unchecked Sendable {
  /// Errors that prevented files from being read.
  var troubles: [Trouble] = []
  let place: KeptInput.Place
  let limits: ReadLimits
  private let knowledge: any LineKnowledge

  private static let readSize = 256 * 1024

  /// Creates a normaliser that stores temporary files as `place` specifies and recognises lines with `knowledge`.
  package init(
    _ place: KeptInput.Place, _ knowledge: any LineKnowledge, limits: ReadLimits = ReadLimits()
  ) {
    self.place = place
    self.knowledge = knowledge
    self.limits = limits
  }

  /// Returns a normalised temporary copy of the file, or nil if the original should be read.
  /// - Complexity: O(lines sampled); O(bytes) if the file needs normalising
  func mended(_ path: Path, _ reading: Reading) -> (path: Path, isUndated: Bool)? {
    guard let descriptor = try? Descriptor(path) else { return nil }
    let (head, outcome) = reader(descriptor, reading).read(Peek.byteCount)
    let isWhole = outcome != .more
    let end = descriptor.status.flatMap { descriptor.bytes(at: max(0, $0.size - 32), count: 32) }
    // Formats can be nested, such as CSV in UTF-16.
    var forms: [TextForm] = []
    var text = head
    var next = TextForm.endsWide(end?[...] ?? []) ? .wide(isLittle: true) : TextForm(head[...])
    while let form = next, !forms.contains(form), forms.count < 3 {
      forms.append(form)
      text = TextDecoder(form).decode(text[...], isLast: isWhole)
      next = TextForm(text[...])
    }
    let need: Mending.Need =
      forms.contains(where: \.namesWriters)
      ? .none : Mending.need(of: text, isWhole: isWhole, knowledge)
    if need == .none, forms.isEmpty { return nil }
    do throws(SystemError) {
      let kept = try KeptFile(in: place.directories, member: path.kept?.member)
      if try keep(reader(descriptor, reading), forms, need, in: kept) {
        troubles.append(Trouble(path.shown, .selection))
      }
      return (Path(path, kept: kept), need == .mendingUndated)
    } catch {
      troubles.append(Trouble(path.shown, .placeIsFull(errno: error.number, offset: 0)))
      return nil
    }
  }

  /// Returns an oldest-first copy of a newest-first file, or nil if it is too large to reverse in memory.
  func turned(_ path: Path, _ reading: Reading) -> Path? {
    guard let descriptor = try? Descriptor(path) else { return nil }
    let reader = reader(descriptor, reading)
    var all: [UInt8] = []
    var isOver = false
    while !isOver {
      let (bytes, outcome) = reader.read(Mender.readSize)
      isOver = outcome != .more
      all += bytes
      guard all.count <= LineOrder.mostBytes else {
        troubles.append(Trouble(path.shown, .newestFirst(most: LineOrder.mostBytes)))
        return nil
      }
    }
    do throws(SystemError) {
      let kept = try KeptFile(in: place.directories, member: path.kept?.member)
      try kept.write(LineOrder.turned(all))
      return Path(path, kept: kept)
    } catch {
      troubles.append(Trouble(path.shown, .placeIsFull(errno: error.number, offset: 0)))
      return nil
    }
  }

  /// Copies a named pipe into a temporary file, or returns nil if the pipe is empty.
  /// - Complexity: O(bytes)
  func kept(pipe path: Path) -> Path? {
    guard let descriptor = try? Descriptor(path) else { return nil }
    var left = place.most
    do throws(SystemError) {
      let kept = try KeptFile(in: place.directories)
      while left > 0 {
        let bytes = try System.some(descriptor.number, at: nil, count: Mender.readSize)
        if bytes.isEmpty { break }
        try kept.write(bytes)
        left -= Int64(bytes.count)
      }
      return left == place.most ? nil : Path(path, kept: kept)
    } catch {
      troubles.append(
        Trouble(path.shown, .placeIsFull(errno: error.number, offset: place.most - left)))
      return nil
    }
  }

  /// Whether a stream that starts with `head` must be spooled to disk, because it is not a single plain log.
  func needsKeeping(_ head: [UInt8], isWhole: Bool) -> Bool {
    if TextForm(head[...]) != nil { return true }
    if let form = Peek.form(of: head[...]), form != .report { return true }
    let peek = Peek(bytes: head[...])
    guard peek.content == .text || peek.isOdd else { return holdsSeveralLogs(head) }
    return Mending.need(of: head, isWhole: isWhole, knowledge) != .none
  }

  /// The number of leading lines sampled to detect a mix of several logs.
  private static let askedLines = 200

  private func holdsSeveralLogs(_ head: [UInt8]) -> Bool {
    let logs = head.split(separator: 0x0A).prefix(Mender.askedLines).lazy
      .compactMap { self.knowledge.log(of: Array($0)) }
    return logs.first.map { first in logs.contains { $0 != first } } ?? false
  }

  /// Returns a reader that strips collector wrappers, unless they name the writer of each line.
  private func reader(_ descriptor: Descriptor, _ reading: Reading) -> FileReader {
    let reader = FileReader(descriptor, limits: limits, reading: reading)
    return reader.bearsLabels ? FileReader(descriptor, limits: limits, isPlain: true) : reader
  }

  /// Writes the normalised text to a temporary file, and returns whether the input was grep output.
  private func keep(
    _ reader: FileReader, _ forms: [TextForm], _ need: Mending.Need, in kept: KeptFile
  ) throws(SystemError) -> Bool {
    let decoders = forms.map { TextDecoder($0) }
    var mending: Mending?
    if need != .none { mending = Mending(knowledge, isUndated: need == .mendingUndated) }
    var isOver = false
    while !isOver {
      let (bytes, outcome) = reader.read(Mender.readSize)
      isOver = outcome != .more
      let text = decoders.reduce(bytes) { $1.decode($0[...], isLast: isOver) }
      try kept.write(mending?.mended(text, isLast: isOver) ?? text)
    }
    return mending?.isSelection == true
  }
}
