import Glibc

/// Spools standard input to a temporary file when a batch run must read it more than once.
///
/// The file is listed, demultiplexed, read and quoted like any other. It is anonymous, so nothing remains however the
/// run ends.
///
/// Each pod, container or host in a stream becomes a node, and all nodes must be known before merging starts. A stream
/// whose lines are labelled with such names is therefore always spooled: a new label may appear at any time (`kubectl
/// logs` prints one pod after another). A long unlabelled stream that is analysed once is read directly through
/// `streamingReader`.
///
/// - Note: `@unchecked Sendable`: it has one owner at a time.
package final class SpooledInput: @unchecked Sendable {
  /// The input descriptor, temporary directories and size limit for spooling.
  package struct SpoolOptions: Sendable {
    /// The descriptor that is read; it stays open.
    package var descriptor: Int32 = 0
    /// Directories for the temporary file; the first writable one is used.
    ///
    /// Temporary files that may be large belong in `/var/tmp` (file-hierarchy(7)).
    package var directories = ["/var/tmp", "/tmp"]
    /// The maximum number of bytes to spool, 16 GiB by default.
    package var maxBytes: Int64 = 16 << 30
    /// The disk space for each followed stream, beyond which its oldest lines are deleted.
    package var maxFollowedBytes: Int64 = 1 << 30
    /// Called with the total bytes spooled after each write.
    package var progress: @Sendable (Int64) -> Void = { _ in }

    package init() {}

    /// Seeks to the start of the spooled input.
    package func rewind() { lseek(descriptor, 0, SEEK_SET) }
  }

  /// The name of standard input in reports.
  package static let displayName = "-"

  /// Errors from reading or spooling standard input.
  package private(set) var errors: [InputError] = []
  /// The reader that probed standard input, set only if the input is not spooled.
  private(set) var streamingReader: FileReader?
  private let options: SpoolOptions
  /// The spool file, or nil until it is created.
  private var file: TemporaryFile?
  private var spooledBytes: Int64 = 0

  private static let readSize = 256 * 1024

  /// Creates the spool without reading any input.
  package init(_ place: SpoolOptions = SpoolOptions()) { self.options = place }

  /// The path of the spool file, or nil if there is none; holding the path keeps the file alive.
  var path: Path? { file.map { Path($0.path, temporaryFile: $0) } }

  /// Spools the whole stream, uncompressed, if it must be read more than once, and returns whether it did.
  ///
  /// That applies to labelled lines, mixed logs, and input that needs unpacking or normalising. Short input is also
  /// spooled if possible, to be read as a paste. Anything else must be read through `streamingReader`. Blocks while waiting for
  /// input.
  /// - Complexity: O(bytes) if the stream is spooled
  func spoolIfNeeded(_ layouts: LayoutFile?, _ inputNormalizer: InputNormalizer?) -> Bool {
    let reader = FileReader(
      OpenFile(borrowing: options.descriptor),
      reading: SourceTreeBuilder.readOptions(of: Path("-"), layouts))
    let head = reader.firstBytes
    let isKept =
      reader.hasLabels || inputNormalizer?.needsSpooling(head.bytes, isWhole: head.isWhole) == true
    if head.isWhole, !head.bytes.isEmpty { file = try? TemporaryFile(in: options.directories) }
    guard isKept || file != nil, makeFile() else {
      streamingReader = reader
      return false
    }
    var outcome = FileReader.ReadStatus.more
    while outcome == .more {
      let next = reader.readWrapped(SpooledInput.readSize)
      guard append(next.bytes) else { return true }
      outcome = next.outcome
    }
    if let reason = outcome.errorKind(at: spooledBytes) { stop(reason) }
    return true
  }

  /// Spools all input and returns options whose descriptor reads the copy from its start.
  /// - Throws: The first error that prevented a complete copy.
  /// - Complexity: O(bytes)
  package static func spoolAll(_ place: SpoolOptions) throws(InputError) -> SpoolOptions {
    let input = SpooledInput(place)
    input.copyAll()
    if let problem = input.errors.first { throw problem }
    var kept = place
    // Duplicate the descriptor so that it outlives `input`.
    kept.descriptor = dup(input.file?.number ?? -1)
    kept.rewind()
    return kept
  }

  private func copyAll() {
    guard makeFile() else { return }
    do throws(SystemError) {
      var bytes: [UInt8]
      repeat {
        bytes = try SystemCalls.readOnce(options.descriptor, at: nil, count: SpooledInput.readSize)
      } while !bytes.isEmpty && append(bytes)
    } catch {
      stop(.readFailed(errno: error.number, offset: spooledBytes))
    }
  }

  // MARK: the file

  /// Creates the spool file if needed; on failure, records an error and returns false.
  private func makeFile() -> Bool {
    if file != nil { return true }
    do throws(SystemError) {
      file = try TemporaryFile(in: options.directories)
      return true
    } catch {
      stop(.noPlace(errno: error.number))
      return false
    }
  }

  private func stop(_ reason: InputError.Kind) {
    errors.append(InputError(SpooledInput.displayName, reason))
  }

  /// Appends `bytes` to the spool file; if they do not fit, records an error and returns false.
  private func append(_ bytes: [UInt8]) -> Bool {
    guard spooledBytes + Int64(bytes.count) <= options.maxBytes else {
      stop(.inputTooLong(most: options.maxBytes, offset: spooledBytes))
      return false
    }
    do throws(SystemError) {
      try file?.write(bytes)
      spooledBytes += Int64(bytes.count)
      options.progress(spooledBytes)
      return true
    } catch {
      spooledBytes = file?.size ?? spooledBytes
      stop(.placeIsFull(errno: error.number, offset: spooledBytes))
      return false
    }
  }
}
