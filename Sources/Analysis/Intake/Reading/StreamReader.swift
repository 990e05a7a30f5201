/// Reads the files of one stream in order, once, to their ends as they are when reached.
///
/// The batch side of this room; `Follow` is the live one.
///
/// - Note: `@unchecked Sendable`: a value has one owner, and the readers inside are never handed out.
package struct StreamReader: ~Copyable, @unchecked Sendable {
  package let source: SourceID
  /// Oldest first; a chunk's `file` is an index into this.
  package let files: [DiscoveredFile]
  /// Bytes handed over, uncompressed and peeled, by file.
  package private(set) var byteCounts: [Int64]
  /// The open files by index, for `ReadBack`; standard input, compressed and wrapped files are never kept, others as long as
  /// descriptors are not scarce.
  package private(set) var descriptors: [Int: Descriptor] = [:]
  /// Bytes on disk of the files that were read to their ends.
  private var left: Int64 = 0
  private let limits: ReadLimits
  private let peels: Bool
  private let input: KeptInput?
  private var index = 0
  private var current: FileReader?
  private var pending: [Trouble] = []

  /// How far the files were read, in bytes on disk: what they are unpacked to nobody knows before.
  package var fromDisk: Int64 {
    guard let current, index < files.count else { return left }
    return left + min(current.rawOffset, files[index].size)
  }

  /// Nothing is opened before the first read.
  ///
  /// `peels` says whether what collectors put around lines is taken away; `input` is standard input, where its first bytes were
  /// read already.
  package init(
    _ stream: DiscoveredStream, source: SourceID, limits: ReadLimits = ReadLimits(),
    peels: Bool = true, input: KeptInput? = nil
  ) {
    self.peels = peels
    self.input = input
    self.source = source
    self.files = stream.files
    self.limits = limits
    byteCounts = [Int64](repeating: 0, count: stream.files.count)
  }

  /// Fills the buffer from the present file and says what is in it.
  ///
  /// After a trouble the reading goes on with the next file. A file's last chunk says so; where its
  /// end was not known it is an empty one.
  /// - Complexity: O(bytes read)
  package mutating func read(into buffer: UnsafeMutableRawBufferPointer) -> ReadResult {
    if !pending.isEmpty { return .failed(pending.removeFirst()) }
    guard index < files.count else { return .end }
    let file = files[index]
    if current == nil, file.isStandardInput { current = input?.begun }
    if current == nil {
      do throws(Trouble) {
        current = FileReader(
          try StreamReader.open(file), limits: limits,
          isPlain: !peels || (!file.isPacked && !file.isStandardInput), reading: file.reading)
      } catch {
        left += file.size
        index += 1
        return .failed(error)
      }
    }
    guard let reader = current else { return .end }
    let offset = reader.offset
    let fillers = reader.fillers
    let (count, outcome) = unsafe reader.read(into: buffer)
    byteCounts[index] += Int64(count)
    let endsFile = outcome != .more
    let chunk = Chunk(
      source: source, file: UInt16(truncatingIfNeeded: index), offset: offset, count: count,
      endsFile: endsFile, fillers: reader.fillers - fillers, isUndated: file.reading.isUndated,
      day: file.reading.isUndated && offset == 0 ? file.day : nil)
    if endsFile {
      let reasons = [
        outcome.trouble(at: reader.offset), reader.peeler?.unread.map(Trouble.Kind.unread),
      ]
      pending = reasons.compactMap(\.self).map { Trouble(file.told, $0) }
      close(reader)
    }
    return .chunk(chunk)
  }

  private mutating func close(_ reader: FileReader) {
    if reader.isPacked != true, reader.descriptor.isSeekable, !Descriptor.areScarce {
      descriptors[index] = reader.descriptor
    }
    current = nil
    left += files[index].size
    index += 1
  }

  /// Opens a file found before; where it has another name by now, under that one.
  static func open(_ file: DiscoveredFile) throws(Trouble) -> Descriptor {
    if file.isStandardInput { return Descriptor(borrowing: 0) }
    if let descriptor = Descriptor(file.path, file.identity) { return descriptor }
    let names = (try? System.names(in: file.path.parent)) ?? []
    for name in names {
      let path = file.path.parent.appending(name)
      guard (try? System.status(of: path).identity) == file.identity else { continue }
      if let descriptor = Descriptor(path, file.identity) { return descriptor }
    }
    do throws(SystemError) { _ = try Descriptor(file.path) } catch {
      throw Trouble(opening: file.path, error)
    }
    throw Trouble(file.told, .vanished)
  }
}

extension FileReader.Outcome {
  /// What it means to the reader of a report that a file ended so at `offset`; nil when it ended as it should.
  func trouble(at offset: Int64) -> Trouble.Kind? {
    switch self {
    case .more, .end: nil
    case .starved: .truncatedGzip(offset: offset)
    case .corrupt: .corruptGzip(offset: offset)
    case .capped: .expandsTooFar(offset: offset)
    case .failed(let error): .readFailed(errno: error.number, offset: offset)
    }
  }
}

/// What `Intake` hands over: the next bytes of one file of a source.
///
/// The buffer is the reader's and reused; it is valid until the reader is asked again.
package struct Chunk: Sendable {
  package var source: SourceID
  /// Which file of the source, in rotation order.
  package var file: UInt16
  /// Byte offset of the first byte in that file (uncompressed).
  package var offset: Int64
  package var count: Int
  /// Whether the file ends with this chunk (another file of the source may follow).
  package var endsFile: Bool
  /// How many line ends of this chunk stand for lines that are read as another source's: they keep the numbers of lines, and
  /// are nobody's bytes.
  package var fillers = 0
  package var isUndated = false
  /// Midnight of the day that the name of such a file tells, with its first chunk.
  package var day: Int64?
  /// How many lines of its file were passed over before it, where it is the first chunk that is read.
  package var linesBefore: UInt32 = 0
}

/// What a compressed file may expand to before its reading stops.
package struct ReadLimits: Sendable {
  /// Uncompressed bytes a file; 64 GiB, sixty times the largest file Nacos' logback configuration lets grow.
  package var expandedBytes: Int64 = 64 << 30
  /// Uncompressed bytes a byte of input; DEFLATE cannot exceed 1032 (zlib, "Maximum Compression Factor"), so the default
  /// of 1100 never stops an honest file.
  package var ratio: Int64 = 1100

  package init() {}

  /// What so many packed bytes may expand to.
  func allowed(for packed: Int64) -> Int64 {
    min(expandedBytes, (packed + 4096).multipliedReportingOverflow(by: ratio).partialValue)
  }
}

/// What one read of a stream gave.
package enum ReadResult: Sendable {
  /// The next bytes, at the front of the caller's buffer. The count is 0 only in a chunk that does nothing but end its file.
  case chunk(Chunk)
  /// Nothing more: for good from `StreamReader`, for now from `Follow`.
  case end
  /// Something could not be read; ask again for what follows it.
  case failed(Trouble)
}

/// The open files that several streams read, each file open once: a file of many pods is read for each of them.
///
/// - Note: `@unchecked Sendable`: it has one owner, `Follow`, and the sets in it.
final class SharedDescriptors: @unchecked Sendable {
  private struct Entry { weak var descriptor: Descriptor? }

  private var entries: [FileIdentity: Entry] = [:]

  /// The file of that name, open, when it is the one that was listed.
  func open(_ path: Path, _ identity: FileIdentity) -> Descriptor? {
    if let known = entries[identity]?.descriptor { return known }
    guard let descriptor = Descriptor(path, identity) else { return nil }
    entries = entries.filter { $0.value.descriptor != nil }
    entries[identity] = Entry(descriptor: descriptor)
    return descriptor
  }
}
