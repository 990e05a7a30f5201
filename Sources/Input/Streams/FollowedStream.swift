import Glibc
package import Primitives

/// Standard input or a pipe whose lines are sorted into temporary files as they arrive.
///
/// - Note: `@unchecked Sendable`: it has one owner at a time.
package final class FollowedStream: @unchecked Sendable {
  package let source: SourceArgument
  package private(set) var isAtEnd = false
  /// This machine's time in ms at which the stream broke off, if the run has gone on without it.
  ///
  /// A stream that ends with its backlog is complete, like a file.
  package private(set) var lostSince: Int64?
  private var brokeOff: (now: Int64, wall: Int64)?
  /// Whether the last poll left input unread.
  private(set) var hasMore = false
  private(set) var splitter: StreamSplitter
  private(set) var spool: StreamSpool
  private var backlog = BacklogDetector()
  private var input: OpenFile?
  private var failure: InputError.Kind?
  private var receivedBytes: Int64 = 0
  /// Whether the input is gzip data, which is stored as it is.
  private var isCompressed = false

  /// `F_SETPIPE_SZ` of fcntl(2), which Glibc does not export to Swift.
  private static let setPipeSize: Int32 = 1031
  /// The capacity that lets a busy writer continue between two polls.
  private static let pipeBytes: Int32 = 1 << 20
  /// Streams that end within this many ms end together; it is less than the wait for late lines.
  private static let lostAfterMs: Int64 = 2_000
  private static let readSize = 64 * 1024
  /// The maximum bytes per poll, so that input that never pauses cannot block the analysis.
  private static let maxBytesPerPoll: Int64 = 4 << 20

  init(
    _ source: SourceArgument, _ options: SpooledInput.SpoolOptions,
    classify: @escaping StreamSplitter.Classifier
  ) {
    self.source = source
    let isOneLog = LogKind.of(fileName: source.path) != .unknown
    splitter = StreamSplitter(classify: isOneLog ? { _, _ in .unknown } : classify)
    spool = StreamSpool(in: options.directories, maxBytes: options.maxFollowedBytes)
    do throws(SystemError) {
      input =
        source.path == "-"
        ? OpenFile(borrowing: options.descriptor) : try OpenFile(Path(source.path))
      // Fails harmlessly for anything but a pipe.
      if let input { _ = fcntl(input.number, Self.setPipeSize, Self.pipeBytes) }
    } catch {
      stop(.unreadable(errno: error.number))
    }
  }

  var errors: [InputError] {
    [failure, spool.hasTooManyParts ? .tooManyFiles(most: StreamSpool.maxParts) : nil]
      .compactMap { $0.map { InputError(source.path, $0) } }
  }

  /// The descriptor to wait on, or nil after the end.
  var descriptor: Int32? { isAtEnd ? nil : input?.number }

  /// Whether old lines are still arriving.
  package var isCatchingUp: Bool { !isAtEnd && backlog.isActive }

  /// Whether new lines arrive as fast as their timestamps advance.
  package var keepsPace: Bool { !isAtEnd && backlog.keepsPace }

  /// Whether a log was found in this stream.
  package func contains(_ log: DiscoveredStream) -> Bool {
    let root = Path(source.path).normalized
    return log.directory == root || log.directory.relative(to: root) != nil
  }

  /// Stores the input that is available without blocking.
  /// - Complexity: O(new bytes)
  func poll(now: Int64, wall: Int64?) {
    hasMore = false
    if let brokeOff, now - brokeOff.now >= Self.lostAfterMs { lostSince = brokeOff.wall }
    guard !isAtEnd else { return }
    let limit = receivedBytes + min(Self.maxBytesPerPoll, spool.maxBytes / 8)
    while !hasMore, let descriptor, SystemCalls.waitUntilReadable(descriptor, milliseconds: 0) {
      do throws(SystemError) {
        let count = min(Self.readSize, Int(limit - receivedBytes))
        receive(try SystemCalls.readOnce(descriptor, at: nil, count: count, waits: false))
      } catch {
        if error.number != EAGAIN { stop(.readFailed(errno: error.number, offset: receivedBytes)) }
        break
      }
      hasMore = receivedBytes >= limit
    }
    if !hasMore, failure == nil { store(splitter.flush(isAtEnd: isAtEnd)) }
    spool.trim()
    backlog.update(now: now)
    if isAtEnd, !backlog.isActive { brokeOff = (now, wall ?? 0) }
  }

  func markRead() { spool.markRead() }

  private func receive(_ bytes: [UInt8]) {
    isAtEnd = bytes.isEmpty
    if receivedBytes == 0 { isCompressed = bytes.starts(with: [0x1F, 0x8B]) }
    if isCompressed, receivedBytes + Int64(bytes.count) > spool.maxBytes {
      return stop(.inputTooLong(most: spool.maxBytes, offset: receivedBytes))
    }
    store(isCompressed ? [.init(part: .init(), bytes: bytes)] : splitter.append(bytes))
    receivedBytes += Int64(bytes.count)
  }

  private func store(_ pieces: [StreamSplitter.Piece]) {
    guard !pieces.isEmpty else { return }
    for piece in pieces { backlog.observe(piece) }
    do throws(SystemError) {
      try spool.append(pieces, rotates: !isCompressed)
    } catch {
      stop(
        spool.size == 0
          ? .noPlace(errno: error.number) : .placeIsFull(errno: error.number, offset: receivedBytes)
      )
    }
  }

  private func stop(_ reason: InputError.Kind) {
    isAtEnd = true
    failure = reason
  }
}

/// The streams among the sources of a live run.
///
/// A pipe can be read only once, so a restarted run continues with the same instance.
///
/// - Note: `@unchecked Sendable`: it has one owner at a time.
package final class FollowedStreams: @unchecked Sendable {
  package private(set) var all: [FollowedStream] = []

  package init() {}

  /// Whether a source is standard input or a pipe.
  package static func isStream(_ location: String) -> Bool {
    location == "-" || (try? SystemCalls.status(of: Path(location)).kind) == .fifo
  }

  /// Opens the streams among `sources` that are not open yet.
  ///
  /// `classify` returns the server log whose patterns match a line, preferring the given one, or `unknown`.
  package func open(
    _ sources: [SourceArgument], _ options: SpooledInput.SpoolOptions,
    classify: @escaping (ArraySlice<UInt8>, LogKind) -> LogKind
  ) {
    for source in sources where !contains(source) && Self.isStream(source.path) {
      all.append(FollowedStream(source, options, classify: classify))
    }
  }

  package func contains(_ source: SourceArgument) -> Bool {
    all.contains { $0.source.path == source.path }
  }

  /// Stores the available input; `now` is a monotonic time and `wall` this machine's time, both in ms.
  package func poll(now: Int64, wall: Int64?) {
    for stream in all { stream.poll(now: now, wall: wall) }
  }

  /// Records that all stored lines have been analysed, so that the size limit may delete them.
  package func markRead() { for stream in all { stream.markRead() } }

  /// The descriptors of the streams that have not ended.
  package var descriptors: [Int32] { all.compactMap(\.descriptor) }

  /// Whether the last poll left input unread.
  package var hasMore: Bool { all.contains(where: \.hasMore) }

  /// Whether lines were stored since `markRead`.
  package var hasUnread: Bool { all.contains { $0.spool.unreadBytes > 0 } }

  /// Whether the analysis should wait, because old lines are arriving and there is space for more of them.
  package var holdsAnalysis: Bool {
    all.contains(where: \.isCatchingUp)
      && all.allSatisfy { $0.spool.unreadBytes < $0.spool.maxBytes / 4 * 3 }
  }
}
