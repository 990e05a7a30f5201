import Glibc

/// Stores the parts of a followed stream in anonymous temporary files, which rotate like logs.
struct StreamSpool {
  /// One file of a part.
  struct Segment {
    let file: TemporaryFile
    /// The position among the part's files, from 1.
    let number: Int
    var size: Int64 = 0
    /// Whether the analysis has read all of it.
    var isRead = false
  }

  /// The stored content of one part.
  struct StoredPart {
    /// The files, oldest first.
    var segments: [Segment] = []
    fileprivate var createdCount = 0
    /// Bytes of the last segment that are not written yet.
    fileprivate var buffer: [UInt8] = []
    fileprivate var endsLine = true
    fileprivate var size: Int64 { segments.reduce(0) { $0 + $1.size } }
  }

  /// The maximum number of parts; a node has about fifty logs.
  static let maxParts = 1_000

  private(set) var parts: [StreamSplitter.Part: StoredPart] = [:]
  private(set) var size: Int64 = 0
  /// The bytes appended since `markRead`.
  private(set) var unreadBytes: Int64 = 0
  /// Whether lines were dropped because of `maxParts`.
  private(set) var hasTooManyParts = false
  let maxBytes: Int64
  private let directories: [String]

  init(in directories: [String], maxBytes: Int64) {
    self.directories = directories
    self.maxBytes = maxBytes
  }

  /// Appends pieces to their parts; `rotates` is false for content that cannot be cut.
  mutating func append(_ pieces: [StreamSplitter.Piece], rotates: Bool = true) throws(SystemError) {
    let (directories, segmentBytes) = (directories, rotates ? maxBytes / 64 : nil)
    for piece in pieces where !piece.bytes.isEmpty {
      guard parts.count < StreamSpool.maxParts || parts[piece.part] != nil else {
        hasTooManyParts = true
        continue
      }
      try parts[piece.part, default: StoredPart()].append(piece, segmentBytes, in: directories)
      size += Int64(piece.bytes.count)
      unreadBytes += Int64(piece.bytes.count)
    }
    for index in parts.indices { try parts.values[index].writeBuffer() }
  }

  /// Records that everything has been analysed, and may be deleted.
  mutating func markRead() {
    guard unreadBytes > 0 else { return }
    unreadBytes = 0
    for index in parts.indices {
      for i in parts.values[index].segments.indices {
        parts.values[index].segments[i].isRead = true
      }
    }
  }

  /// Deletes analysed files until the size limit holds.
  ///
  /// The largest part loses its oldest file, so that quiet logs keep the start of a server and its member list.
  mutating func trim() {
    while size > maxBytes,
      let largest = parts.filter({ $0.value.segments.first?.isRead == true })
        .max(by: { $0.value.size < $1.value.size })?.key,
      let oldest = parts[largest]?.segments.removeFirst()
    {
      // Frees the space even if a reader still has the file open.
      ftruncate(oldest.file.number, 0)
      size -= oldest.size
    }
  }
}

extension StreamSpool.StoredPart {
  fileprivate mutating func append(
    _ piece: StreamSplitter.Piece, _ segmentBytes: Int64?, in directories: [String]
  ) throws(SystemError) {
    // Cut before a record if possible, to keep a stack trace with its message.
    let limit = segmentBytes.map { !endsLine ? 3 * $0 : piece.timestamp == nil ? 2 * $0 : $0 }
    if segments.last?.size ?? .max >= limit ?? .max {
      try writeBuffer()
      let file = try TemporaryFile(in: directories)
      createdCount += 1
      segments.append(StreamSpool.Segment(file: file, number: createdCount))
    }
    buffer += piece.bytes
    endsLine = piece.bytes.last == 0x0A
    segments[segments.count - 1].size += Int64(piece.bytes.count)
    segments[segments.count - 1].isRead = false
  }

  fileprivate mutating func writeBuffer() throws(SystemError) {
    defer { buffer = [] }
    try segments.last?.file.write(buffer)
  }
}
