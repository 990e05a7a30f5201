/// The content of one log file, tracked across renaming, copying and compression.
///
/// The content is identified by its first bytes and the bytes before the read offset.
struct TailedFile {
  /// The file number used in chunks and record references, fixed once the reading order is known.
  var number: Int
  /// The first bytes, at most `FileProbe.headCount`; grows with the file.
  private(set) var head: [UInt8]
  /// The first timestamp, read as UTC; cached because every report needs it for every file.
  private(set) var firstTimestamp: Int64?
  /// The last bytes read, at most `markerCount`, which verify the read position after a rotation.
  var marker: [UInt8] = []
  /// The offset of the next byte to read, in the decoded content.
  var offset: Int64 = 0
  /// The largest uncompressed size seen so far in bytes, used to detect that an unread end was lost.
  var size: Int64 = 0
  /// Whether the file was rotated and read to its end.
  var isFinished = false
  /// Whether the file was skipped because it ends before the start time.
  private(set) var isOlder = false
  private(set) var skippedPrefix = SkippedPrefix()
  var backingFiles: [BackingFile] = []
  /// The open reader, while the file is being read.
  var reader: FileReader?
  let lineNumbers = LineNumbers()
  /// Whether a plain version was read to its end, so a compressed version cannot hold more.
  var plainEnded = false
  /// Files that failed to read, which are reported once and not reopened.
  var broken: Set<FileIdentity> = []
  /// Whether the skipped lines of other pods or hosts in this file were already reported.
  var hasReportedUnread = false

  /// How many bytes before `offset` are stored to verify the read position.
  static let markerCount = 64

  init(number: Int, head: [UInt8]) {
    self.number = number
    self.head = head
    firstTimestamp = FileProbe(bytes: head[...]).firstTimestamp
  }

  /// Advances the read offset past `bytes`.
  ///
  /// Pass false for `growsHead` if the file is shared by several pods or hosts, because `head` then covers only the
  /// lines of one pod or host.
  mutating func advance(_ bytes: UnsafeRawBufferPointer, growsHead: Bool) {
    if growsHead, offset <= Int64(head.count), head.count < FileProbe.headCount {
      let known = head.count - Int(offset)
      if bytes.count > known {
        unsafe head += bytes[known...].prefix(FileProbe.headCount - head.count)
        if firstTimestamp == nil { firstTimestamp = FileProbe(bytes: head[...]).firstTimestamp }
      }
    }
    let keep = TailedFile.markerCount
    unsafe marker = Array((marker + bytes.suffix(keep)).suffix(keep))
    offset += Int64(bytes.count)
    size = max(size, offset)
  }

  /// Marks the file as finished without reading it, because it ends before the start time.
  mutating func markSkipped(_ carrier: BackingFile) {
    isOlder = true
    isFinished = true
    plainEnded = true
    reader = nil
    // The decoded size of an encoded file is never needed.
    guard !carrier.isEncoded, let descriptor = try? OpenFile(carrier.path) else { return }
    move(to: carrier.size, in: descriptor)
  }

  /// Skips the leading records of a plain file that are older than `begin`, in local log time (ms), if they have `minBytes`.
  /// - Complexity: O(bytes skipped)
  mutating func skipRecords(before begin: Int64, minBytes: Int64) {
    guard offset == 0, let carrier = longest, carrier.size >= minBytes,
      let descriptor = try? OpenFile(carrier.path)
    else { return }
    let prefix = SkippedPrefix(of: carrier.file, before: begin)
    guard prefix.bytes >= minBytes else { return }
    skippedPrefix = prefix
    reader = nil
    move(to: prefix.bytes, in: descriptor)
  }

  private mutating func move(to place: Int64, in descriptor: OpenFile) {
    offset = place
    marker = descriptor.bytes(before: place, maxCount: TailedFile.markerCount) ?? []
  }

  /// Whether the plain file begins with `head` and has `marker` before the present offset.
  func matchesReadPosition(_ descriptor: OpenFile) -> Bool {
    guard descriptor.bytes(at: 0, count: head.count) == head else { return false }
    return descriptor.bytes(at: offset - Int64(marker.count), count: marker.count) == marker
  }

  /// Which file `reader` has open.
  var readerIdentity: FileIdentity? { reader?.descriptor.identity }

  /// The files on disk from which reading can continue.
  var sources: [BackingFile] {
    backingFiles.filter { $0.role == .source && !broken.contains($0.identity) }
  }

  /// The largest plain source file; ties go to the unrotated name, since that file may grow.
  var longest: BackingFile? {
    sources.filter { !$0.isEncoded }
      .max {
        $0.size != $1.size
          ? $0.size < $1.size : $0.file.name.hasSuffix && !$1.file.name.hasSuffix
      }
  }

  /// Whether a source file other than `identity` may hold unread bytes.
  func hasMore(than identity: FileIdentity? = nil) -> Bool {
    sources.contains { $0.identity != identity && ($0.isEncoded ? !plainEnded : $0.size > offset) }
  }
}

/// A file on disk that holds the bytes of a `TailedFile`, as of the last poll.
struct BackingFile: Sendable {
  /// Whether reading can continue from this file.
  enum ContentRole: Sendable {
    /// The file holds everything read so far, and possibly more.
    case source
    /// The file holds only a prefix of the bytes read: an earlier or unfinished copy.
    case copy
  }

  var file: DiscoveredFile
  var role: ContentRole

  var path: Path { file.path }
  var identity: FileIdentity { file.identity }
  var size: Int64 { file.size }
  var isEncoded: Bool { file.isEncoded }
}
