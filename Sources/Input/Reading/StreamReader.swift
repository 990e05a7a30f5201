package import Primitives

/// Reads the files of one stream once, in order, each to its current end.
///
/// This is the batch counterpart of `LogFollower`.
///
/// - Note: `@unchecked Sendable`: a value has one owner, and the readers inside are never handed out.
package struct StreamReader: ~Copyable, @unchecked Sendable {
  package let source: SourceID
  /// The stream's files, oldest first, indexed by a chunk's `file`.
  package let files: [DiscoveredFile]
  /// Files left open for `RecordRereader`, by index.
  ///
  /// Only plain files stay open, and only while descriptors are not scarce.
  package private(set) var descriptors: [Int: OpenFile] = [:]
  /// Bytes on disk of the files that were read to their ends.
  private var finishedBytes: Int64 = 0
  private let limits: ReadLimits
  private let stripsWrappers: Bool
  private let input: SpooledInput?
  private var index = 0
  private var current: FileReader?
  private var pending: [InputError] = []

  /// Reading progress in bytes on disk, since decoded sizes are not known in advance.
  package var diskBytesRead: Int64 {
    guard let current, index < files.count else { return finishedBytes }
    return finishedBytes + min(current.rawOffset, files[index].size)
  }

  /// Creates a reader that opens no file until the first read.
  ///
  /// `peels` enables stripping collector wrappers. Pass `input` if standard input has already been probed.
  package init(
    _ stream: DiscoveredStream, source: SourceID, limits: ReadLimits = ReadLimits(),
    peels: Bool = true, input: SpooledInput? = nil
  ) {
    self.stripsWrappers = peels
    self.input = input
    self.source = source
    self.files = stream.files
    self.limits = limits
  }

  /// Fills the buffer from the current file and describes the chunk that was read.
  ///
  /// After an error, reading continues with the next file. A file's last chunk has `endsFile` set and may be empty.
  /// - Complexity: O(bytes read)
  package mutating func read(into buffer: UnsafeMutableRawBufferPointer) -> ReadResult {
    if !pending.isEmpty { return .failed(pending.removeFirst()) }
    guard index < files.count else { return .end }
    let file = files[index]
    if current == nil, file.isStandardInput { current = input?.streamingReader }
    if current == nil {
      do throws(InputError) {
        current = FileReader(
          try StreamReader.open(file), at: file.skippedPrefix.bytes, limits: limits,
          isPlain: !stripsWrappers || (!file.isEncoded && !file.isStandardInput),
          reading: file.readOptions)
      } catch {
        finishedBytes += file.size
        index += 1
        return .failed(error)
      }
    }
    guard let reader = current else { return .end }
    let offset = reader.offset
    let fillers = reader.fillers
    let (count, outcome) = unsafe reader.read(into: buffer)
    file.lineNumbers.update(from: reader)
    let endsFile = outcome != .more
    let chunk = FileChunk(
      source: source, file: UInt16(truncatingIfNeeded: index), offset: offset, count: count,
      endsFile: endsFile, fillers: reader.fillers - fillers, isUndated: file.readOptions.isUndated,
      day: file.readOptions.isUndated && offset == 0 ? file.day : nil,
      linesBefore: offset == file.skippedPrefix.bytes ? file.skippedPrefix.lines : 0)
    if endsFile {
      let reasons = [
        outcome.errorKind(at: reader.offset), reader.decoder?.unread.map(InputError.Kind.unread),
      ]
      pending = reasons.compactMap(\.self).map { InputError(file.sourceName, $0) }
      close(reader)
    }
    return .chunk(chunk)
  }

  private mutating func close(_ reader: FileReader) {
    if reader.isEncoded != true, reader.descriptor.isSeekable, !OpenFile.areScarce {
      descriptors[index] = reader.descriptor
    }
    current = nil
    finishedBytes += files[index].size
    index += 1
  }

  /// Opens a discovered file, even if it has since been renamed within its directory.
  static func open(_ file: DiscoveredFile) throws(InputError) -> OpenFile {
    if file.isStandardInput { return OpenFile(borrowing: 0) }
    if let descriptor = OpenFile(file.path, file.identity) { return descriptor }
    let names = (try? SystemCalls.names(in: file.path.parent)) ?? []
    for name in names {
      let path = file.path.parent.appending(name)
      guard (try? SystemCalls.status(of: path).identity) == file.identity else { continue }
      if let descriptor = OpenFile(path, file.identity) { return descriptor }
    }
    do throws(SystemError) { _ = try OpenFile(file.path) } catch {
      throw InputError(opening: file.path, error)
    }
    throw InputError(file.sourceName, .vanished)
  }
}

extension FileReader.ReadStatus {
  /// Returns the error to report for a read that ended at `offset`, or nil for a normal outcome.
  func errorKind(at offset: Int64) -> InputError.Kind? {
    switch self {
    case .more, .end: nil
    case .starved: .truncatedGzip(offset: offset)
    case .corrupt: .corruptGzip(offset: offset)
    case .capped: .expandsTooFar(offset: offset)
    case .failed(let error): .readFailed(errno: error.number, offset: offset)
    }
  }
}

/// Limits on how far a compressed file may expand.
package struct ReadLimits: Sendable {
  /// The maximum uncompressed bytes per file: 64 GiB, sixty times the largest file that Nacos' logback settings allow.
  package var expandedBytes: Int64 = 64 << 30
  /// The maximum compression ratio.
  ///
  /// DEFLATE cannot exceed 1032 (zlib, "Maximum Compression Factor"), so the default never rejects a valid gzip file.
  package var ratio: Int64 = 1100

  package init() {}

  /// Returns the maximum uncompressed size for `packed` bytes of input.
  func allowed(for packed: Int64) -> Int64 {
    min(expandedBytes, (packed + 4096).multipliedReportingOverflow(by: ratio).partialValue)
  }
}

/// The result of one read from a stream.
package enum ReadResult: Sendable {
  /// The next bytes, at the front of the caller's buffer. The count is 0 only in a chunk that does nothing but end its file.
  case chunk(FileChunk)
  /// No more data: permanently for `StreamReader`, temporarily for `LogFollower`.
  case end
  /// A read failed; read again to continue after the error.
  case failed(InputError)
}

/// A cache that opens each file once when several streams read it, such as a file with the lines of many pods.
///
/// - Note: `@unchecked Sendable`: only one `LogFollower` and its `TailedLog` values use it.
final class SharedDescriptors: @unchecked Sendable {
  private struct Entry { weak var descriptor: OpenFile? }

  private var entries: [FileIdentity: Entry] = [:]

  /// Returns a shared descriptor for `path`, or nil if the file no longer has `identity`.
  func open(_ path: Path, _ identity: FileIdentity) -> OpenFile? {
    if let known = entries[identity]?.descriptor { return known }
    guard let descriptor = OpenFile(path, identity) else { return nil }
    entries = entries.filter { $0.value.descriptor != nil }
    entries[identity] = Entry(descriptor: descriptor)
    return descriptor
  }
}
