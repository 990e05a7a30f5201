import Glibc

/// Spools standard input to a temporary file when it is followed or must be read more than once.
///
/// The file is listed, demultiplexed, read and quoted like any other. It is anonymous, so nothing remains however the
/// run ends.
///
/// Each writer in a stream becomes a node, and all nodes must be known before merging starts. A stream with writer
/// labels is therefore always spooled: a new label may appear at any time (`kubectl logs` prints one pod after
/// another). A long unlabelled stream that is analysed once is read directly through `begun`.
///
/// - Note: `@unchecked Sendable`: it has one owner at a time.
package final class KeptInput: @unchecked Sendable {
  /// The input descriptor, temporary directories and size limit for spooling.
  package struct Place: Sendable {
    /// The descriptor that is read; it stays open.
    package var descriptor: Int32 = 0
    /// Directories for the temporary file; the first writable one is used.
    ///
    /// Temporary files that may be large belong in `/var/tmp` (file-hierarchy(7)).
    package var directories = ["/var/tmp", "/tmp"]
    /// The maximum number of bytes to spool, 16 GiB by default.
    package var most: Int64 = 16 << 30
    /// Called with the total bytes spooled after each write.
    package var progress: @Sendable (Int64) -> Void = { _ in }

    package init() {}

    /// Seeks to the start of the spooled input.
    package func rewind() { lseek(descriptor, 0, SEEK_SET) }
  }

  /// The name of standard input in reports.
  package static let shown = "-"

  /// Errors from reading or spooling standard input.
  package private(set) var troubles: [Trouble] = []
  package private(set) var isOver = false
  /// The reader that probed standard input, set only if the input is not spooled.
  private(set) var begun: FileReader?
  private let place: Place
  /// The spool file, or nil until it is created.
  private var file: KeptFile?
  private var kept: Int64 = 0

  private static let readSize = 256 * 1024
  /// The maximum bytes spooled per poll, so that a writer that never pauses cannot block reading.
  private static let mostAtOnce = 64 << 20

  /// Creates the spool without reading any input.
  package init(_ place: Place = Place()) { self.place = place }

  /// The path of the spool file, or nil if there is none; holding the path keeps the file alive.
  var path: Path? { file.map { Path($0.path, kept: $0) } }

  // MARK: all at once

  /// Spools the whole stream, uncompressed, if it must be read more than once, and returns whether it did.
  ///
  /// That applies to labelled lines, mixed logs, and input that needs unpacking or normalising. Short input is also
  /// spooled if possible, to be read as a paste. Anything else must be read through `begun`. Blocks while waiting for
  /// input.
  /// - Complexity: O(bytes) if the stream is spooled
  func keeps(_ layouts: LayoutFile?, _ mender: Mender?) -> Bool {
    let reader = FileReader(
      Descriptor(borrowing: place.descriptor),
      reading: SourceTreeBuilder.reading(of: Path("-"), layouts))
    let head = reader.firstBytes
    let isKept =
      reader.bearsLabels || mender?.needsKeeping(head.bytes, isWhole: head.isWhole) == true
    if head.isWhole, !head.bytes.isEmpty { file = try? KeptFile(in: place.directories) }
    guard isKept || file != nil, makeFile() else {
      begun = reader
      return false
    }
    isOver = true
    var outcome = FileReader.Outcome.more
    while outcome == .more {
      let next = reader.readUnpeeled(KeptInput.readSize)
      guard keep(next.bytes) else { return true }
      outcome = next.outcome
    }
    if let reason = outcome.trouble(at: kept) { stop(reason) }
    return true
  }

  /// Spools all input and returns options whose descriptor reads the copy from its start.
  /// - Throws: The first error that prevented a complete copy.
  /// - Complexity: O(bytes)
  package static func whole(_ place: Place) throws(Trouble) -> Place {
    let input = KeptInput(place)
    while !input.isOver {
      _ = System.waitUntilReadable(place.descriptor)
      input.keepWhatCame()
    }
    if let trouble = input.troubles.first { throw trouble }
    var kept = place
    // Duplicate the descriptor so that it outlives `input`.
    kept.descriptor = dup(input.file?.number ?? -1)
    kept.rewind()
    return kept
  }

  // MARK: incremental spooling

  /// Spools the input that is available without blocking.
  /// - Complexity: O(new bytes), at most 64 MiB
  func keepWhatCame() {
    guard !isOver, makeFile() else { return }
    var count = 0
    while count < KeptInput.mostAtOnce,
      System.waitUntilReadable(place.descriptor, milliseconds: 0)
    {
      do throws(SystemError) {
        let bytes = try System.some(place.descriptor, at: nil, count: KeptInput.readSize)
        if bytes.isEmpty { isOver = true }
        guard !bytes.isEmpty, keep(bytes) else { return }
        count += bytes.count
      } catch {
        return stop(.readFailed(errno: error.number, offset: kept))
      }
    }
  }

  /// The descriptor to wait on for more input, or nil after the input has ended.
  package var descriptor: Int32? { isOver ? nil : place.descriptor }

  // MARK: the file

  /// Creates the spool file if needed; on failure, records an error and returns false.
  private func makeFile() -> Bool {
    if file != nil { return true }
    do throws(SystemError) {
      file = try KeptFile(in: place.directories)
      return true
    } catch {
      stop(.noPlace(errno: error.number))
      return false
    }
  }

  private func stop(_ reason: Trouble.Kind) {
    isOver = true
    troubles.append(Trouble(KeptInput.shown, reason))
  }

  /// Appends `bytes` to the spool file; if they do not fit, records an error and returns false.
  private func keep(_ bytes: [UInt8]) -> Bool {
    guard kept + Int64(bytes.count) <= place.most else {
      stop(.inputTooLong(most: place.most, offset: kept))
      return false
    }
    do throws(SystemError) {
      try file?.write(bytes)
      kept += Int64(bytes.count)
      place.progress(kept)
      return true
    } catch {
      kept = file?.size ?? kept
      stop(.placeIsFull(errno: error.number, offset: kept))
      return false
    }
  }
}
