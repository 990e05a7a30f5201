/// Spools standard input to a temporary file for a batch run.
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
    /// The whole input, if it has already been read.
    package var copy: TemporaryFile?
    /// Directories for the temporary file; the first writable one is used.
    ///
    /// Temporary files that may be large belong in `/var/tmp` (file-hierarchy(7)).
    package var directories = ["/var/tmp", "/tmp"]
    /// The maximum number of bytes to spool, 16 GiB by default.
    package var maxBytes: Int64 = 16 << 30
    /// The length beyond which input that begins as a single plain log is read without spooling.
    package var maxPlainBytes: Int64 = 64 << 20
    /// The disk space for each followed stream, beyond which its oldest lines are deleted.
    package var maxFollowedBytes: Int64 = 1 << 30
    /// Called with the total bytes spooled after each write.
    package var progress: @Sendable (Int64) -> Void = { _ in }

    package init() {}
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

  /// Spools the stream, without gzip, and returns its path; holding the path keeps the file alive.
  ///
  /// Returns nil for a single plain log that is very long or finds no space. It must be read through
  /// `streamingReader`. With `streamsText`, that applies to all UTF-8 lines. Blocks while waiting for input.
  /// - Complexity: O(bytes spooled)
  func spool(_ layouts: LayoutFile?, _ normalizer: InputNormalizer?, streamsText: Bool = false)
    -> Path?
  {
    let name = Path(Self.displayName)
    if let copy = options.copy { return Path(name, temporaryFile: copy) }
    let reader = FileReader(
      OpenFile(borrowing: options.descriptor),
      reading: SourceTreeBuilder.readOptions(of: name, layouts))
    let head = reader.firstBytes
    if streamsText, TextEncoding(head.bytes[...]) == nil, PackedFormat(head: head.bytes[...]) == nil
    {
      streamingReader = reader
      return nil
    }
    let isNeeded =
      reader.hasLabels || reader.decoder?.dateOrder != nil
      || normalizer?.needsSpooling(head.bytes, isWhole: head.isWhole) == true
    guard !head.bytes.isEmpty, makeFile(), let file else {
      if !isNeeded { errors = [] }
      streamingReader = reader
      return nil
    }
    var outcome = FileReader.ReadStatus.more
    while outcome == .more {
      let (next, stored) = (reader.readWrapped(Self.readSize), spooledBytes)
      guard isNeeded || stored < options.maxPlainBytes, append(next.bytes) else {
        if isNeeded { break }
        reader.unread(file, count: stored, followedBy: next.bytes)
        (streamingReader, errors, self.file) = (reader, [], nil)
        return nil
      }
      outcome = next.outcome
    }
    if let reason = outcome.errorKind(at: spooledBytes) { stop(reason) }
    return Path(name, temporaryFile: file)
  }

  /// Spools all input, and returns the `copy` with which it can be read any number of times.
  ///
  /// `head` is what the caller has already read.
  /// - Throws: The first error that prevented a complete copy.
  /// - Complexity: O(bytes)
  package static func spoolAll(_ options: SpoolOptions, after head: [UInt8] = []) throws(InputError)
    -> TemporaryFile?
  {
    let input = SpooledInput(options)
    let copy = options.copy ?? input.copyAll(after: head)
    if let problem = input.errors.first { throw problem }
    return copy
  }

  /// Spools the bytes as they are, as far as they fit.
  func copyAll(after head: [UInt8] = []) -> TemporaryFile? {
    guard makeFile(), append(head) else { return nil }
    do throws(SystemError) {
      var bytes: [UInt8]
      repeat {
        bytes = try SystemCalls.readOnce(options.descriptor, at: nil, count: SpooledInput.readSize)
      } while !bytes.isEmpty && append(bytes)
    } catch {
      stop(.readFailed(errno: error.number, offset: spooledBytes))
    }
    return file
  }

  // MARK: the file

  /// Creates the spool file; on failure, records an error and returns false.
  private func makeFile() -> Bool {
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
