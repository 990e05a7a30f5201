import Glibc
package import Primitives

/// A state file made of named sections, one per component.
///
/// Writes are atomic: after a crash the file is either the complete old or the complete new version.
///
///     "nacoscope state\n" version:u32 count:u32 (name:bytes content:bytes)* sha256:32
///     └── 16 bytes ─────┘ └ 1 ──────┘           └ u32 length before each ─┘ └ of all before it
package struct Checkpoint: Equatable, Sendable {
  /// Each component's serialised state by name, including that component's own version number.
  package var sections: [String: [UInt8]]

  /// The format this code writes, and the latest it reads.
  package static let version: UInt32 = 1
  private static let magic = Array("nacoscope state\n".utf8)

  package init(sections: [String: [UInt8]] = [:]) { self.sections = sections }

  /// The deterministic file encoding of the sections.
  package var encoded: [UInt8] {
    var writer = StateWriter()
    writer.write(Checkpoint.version)
    writer.write(list: sections.sorted { $0.key < $1.key }) {
      $0.write($1.key)
      $0.write($1.value)
    }
    let body = Checkpoint.magic + writer.bytes
    return body + SHA256.hash(body.span)
  }

  /// Decodes a state file; `path` is used only in error messages.
  /// - Throws: `CheckpointError` if the bytes are not a state file, have a newer version or are damaged.
  package init(decoding bytes: [UInt8], path: Path) throws(CheckpointError) {
    let magic = Checkpoint.magic
    guard bytes.starts(with: magic) else {
      throw CheckpointError(words: StateWords.notAStateFile(path: path.text))
    }
    let bodyCount = bytes.count - SHA256.byteCount
    let broken = CheckpointError(words: StateWords.broken(path: path.text))
    guard bodyCount >= magic.count + 8 else { throw broken }
    var reader = StateReader(Array(bytes[magic.count..<bodyCount]))
    // Check the version first: a newer format may store the checksum elsewhere.
    let version: UInt32 = try reader.read()
    guard version <= Checkpoint.version else {
      throw CheckpointError(words: StateWords.futureVersion(path: path.text, version: version))
    }
    let body = Array(bytes[..<bodyCount])
    guard version == Checkpoint.version, Array(bytes[bodyCount...]) == SHA256.hash(body.span) else {
      throw broken
    }
    let pairs = try reader.readList { reader throws(CheckpointError) in
      (try reader.readText(), try reader.readBytes())
    }
    sections = Dictionary(pairs) { _, last in last }
    guard reader.isAtEnd else { throw broken }
  }

  /// The state file at `path`; nil when there is none.
  /// - Throws: `CheckpointError` if the file cannot be read or decoded.
  package static func read(_ path: Path) throws(CheckpointError) -> Checkpoint? {
    let bytes: [UInt8]
    do throws(SystemError) {
      bytes = try SystemCalls.head(of: path, .max)
    } catch {
      if error.number == ENOENT { return nil }
      throw CheckpointError(
        words: StateWords.unreadable(path: path.text, reason: SystemCalls.message(error.number)))
    }
    return try Checkpoint(decoding: bytes, path: path)
  }

  /// Writes the file atomically: a temporary file, fsync(2), rename(2), then fsync of the directory.
  /// - Throws: the step that failed; then the file is as it was, and the temporary one is removed.
  package func write(to path: Path) throws(CheckpointError) {
    let temporary = Path(path.bytes + Array(".new".utf8))
    enum Step: String { case create, write, sync, rename, syncDirectory }
    var step = Step.create
    do throws(SystemError) {
      let descriptor = try SystemCalls.create(temporary, flags: O_WRONLY | O_TRUNC)
      defer { close(descriptor) }
      step = .write
      try SystemCalls.write(descriptor, encoded)
      step = .sync
      try SystemCalls.sync(descriptor)
      step = .rename
      try SystemCalls.rename(temporary, to: path)
      step = .syncDirectory
      try SystemCalls.syncDirectory(path.parent)
    } catch {
      if step != .syncDirectory { SystemCalls.remove(temporary) }
      throw CheckpointError(
        words: StateWords.notWritten(
          path: path.text, step: step.rawValue, reason: SystemCalls.message(error.number)))
    }
  }
}

/// Why a state file is refused or was not written.
package struct CheckpointError: Error, Equatable, Sendable {
  package let words: Bilingual

  /// Returns the error for a section with invalid contents.
  package static func damaged(_ what: String) -> Self {
    Self(words: StateWords.damaged(what: what))
  }
}

/// Reads what `StateWriter` wrote, in the same order.
///
/// Invalid bytes throw an error and never trap.
package struct StateReader: Sendable {
  private let bytes: [UInt8]
  private var position = 0

  package init(_ bytes: [UInt8]) { self.bytes = bytes }

  package var isAtEnd: Bool { position == bytes.count }

  /// Reads a little-endian integer.
  /// - Throws: `.damaged` when fewer bytes are left.
  package mutating func read<N: FixedWidthInteger>(
    _ type: N.Type = N.self
  ) throws(CheckpointError) -> N {
    let width = N.bitWidth / 8
    guard bytes.count - position >= width else { throw .damaged("a number is cut off") }
    defer { position += width }
    return bytes[position...].prefix(width).reversed().reduce(0) {
      $0 << 8 | N(truncatingIfNeeded: $1)
    }
  }

  /// Reads a length-prefixed byte array.
  /// - Throws: `.damaged` when fewer are left.
  package mutating func readBytes() throws(CheckpointError) -> [UInt8] {
    let count = Int(try read(UInt32.self))
    guard bytes.count - position >= count else { throw .damaged("a list of bytes is cut off") }
    defer { position += count }
    return Array(bytes[position..<(position + count)])
  }

  /// Reads a length-prefixed string, decoded lossily.
  /// - Throws: `.damaged` when it is cut off.
  package mutating func readText() throws(CheckpointError) -> String {
    String(decoding: try readBytes(), as: UTF8.self)
  }

  /// Reads a count-prefixed list, calling `body` for each element.
  /// - Throws: `.damaged` if the count exceeds the remaining bytes, or any error from `body`.
  package mutating func readList<T>(
    _ body: (inout StateReader) throws(CheckpointError) -> T
  ) throws(CheckpointError) -> [T] {
    let count = Int(try read(UInt32.self))
    guard bytes.count - position >= count else { throw .damaged("a list is cut off") }
    return try (0..<count).map { _ throws(CheckpointError) in try body(&self) }
  }
}

/// Serialises state as fixed-width little-endian integers and count-prefixed lists.
///
/// `StateReader` reads it.
package struct StateWriter: Sendable {
  package private(set) var bytes: [UInt8] = []

  package init() {}

  /// Writes a fixed-width little-endian integer.
  package mutating func write<N: FixedWidthInteger>(_ number: N) {
    var rest = number.littleEndian
    unsafe withUnsafeBytes(of: &rest) { unsafe bytes.append(contentsOf: $0) }
  }

  /// Writes a length-prefixed byte array.
  package mutating func write(_ list: [UInt8]) {
    write(UInt32(list.count))
    bytes += list
  }

  /// Writes a length-prefixed UTF-8 string.
  package mutating func write(_ text: String) { write(Array(text.utf8)) }

  /// Writes a count-prefixed list, calling `body` for each element.
  package mutating func write<T>(list: [T], _ body: (inout StateWriter, T) -> Void) {
    write(UInt32(list.count))
    for element in list { body(&self, element) }
  }
}
