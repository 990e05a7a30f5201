/// Copies the growing logs of one remote node into a local directory, which `LogFollower` can tail.
///
/// An update lists the remote files and reads those that changed. Names and inodes are only hints: each read starts
/// with the last bytes of the copy, and continues it only if they match. That one rule covers renaming, truncation,
/// reused inodes, replaced pods and reconnects.
///
/// New files and names appear together, after a second listing has confirmed them. The tailer therefore never sees a
/// file before the end of its predecessor.
///
/// The caller runs `RemoteSource.mirrorCommand`, sends it `requests()` and passes its output to `receive`.
package final class LogMirror {
  /// A remote file whose bytes are all in `copy`, which is nil for an empty file.
  typealias Match = (file: RemoteFile, copy: MirroredFile?)

  private let store: MirrorStore
  /// Shared with the other mirrors of the node; nil if there are none.
  package var owners: LogOwners?
  private var shell = RemoteShell()
  private var matches: [Path: Match] = [:]
  /// The matches before the current listing.
  private var previous: [Path: Match] = [:]
  /// The logs to verify even if their files look unchanged; BusyBox gives times only in seconds.
  private var suspects: Set<Path> = []
  /// The last listing, if all its files are copied, so that an idle node costs one comparison.
  private var copiedListing: [UInt8]?
  private var minutes: Int64 = 0
  private var listingCount = 0
  /// Whether a file changed between the current listing and its read.
  private var hasRaced = false
  private var needsPublishing = false
  private var currentProblems = Problems()

  /// The reasons why files are not copied.
  package struct Problems: Equatable {
    /// The errors of `find`, and lines with unsafe names.
    package var messages: [String] = []
    package var unreadableFiles: [String] = []
  }

  /// The problems of the last complete update.
  package private(set) var problems = Problems()
  /// Whether the script has started on the current connection.
  package private(set) var hasAnswered = false
  package private(set) var isUpdating = false
  /// Whether the first listing left older logs behind; those that age later have been copied.
  package private(set) var lacksOlderLogs = false
  private var hasListed = false

  private static let chunkBytes: Int64 = 2 << 20
  /// Ends an update although its files keep being replaced.
  private static let maxListings = 8

  /// Creates a mirror that uses at most `maxBytes` below `root`.
  package init(root: Path, maxBytes: Int64) throws(SystemError) {
    store = try MirrorStore(root: root, maxBytes: maxBytes)
  }

  package var directory: Path { store.directory }
  package var statistics: MirrorStatistics { store.statistics }
  /// Whether other mirrors of the node copy all files of this one.
  package var isRedundant: Bool { owners?.isRedundant(directory) == true }
  /// The output that is no complete reply, such as an error of `docker`.
  package var unparsedOutput: [UInt8] { shell.buffer }

  /// Records that the tailer has read everything in the directory.
  package func markRead() { store.markRead() }

  /// Drops the oldest data, so that `count` mirrors together stay within the limit of one.
  package func shrink(sharedBy count: Int) { store.enforceLimit(sharedBy: count) }

  /// Starts over with a new remote shell; `clock` gives this machine's time in seconds since the epoch.
  package func connect(clock: @escaping () -> Int64) {
    shell = RemoteShell()
    (hasAnswered, isUpdating, needsPublishing) = (false, false, true)
    (matches, copiedListing) = ([:], nil)
    shell.greet { [unowned self] reply in
      hasAnswered = true
      store.clockOffsetSeconds = reply.status > 0 ? clock() - reply.status : 0
    }
  }

  /// Starts an update of the files that were modified in the last `minutes`.
  package func update(minutes: Int64) {
    (self.minutes, isUpdating, listingCount) = (minutes, true, 0)
    list()
  }

  /// Returns the bytes to send to the remote shell, once.
  package func requests() -> [UInt8] {
    defer { shell.outgoing = [] }
    return shell.outgoing
  }

  /// Handles output of the remote shell; after an error, the caller must connect again.
  package func receive(_ bytes: [UInt8]) throws(MirrorError) {
    try shell.receive(bytes)
    guard isUpdating, !shell.isWaiting else { return }
    for (one, other) in [(matches, previous), (previous, matches)] {
      for (name, match) in one where other[name] == nil || other[name]?.copy !== match.copy {
        suspects.insert(match.file.log)
      }
    }
    if hasRaced || !suspects.isEmpty {
      (needsPublishing, copiedListing) = (true, nil)
      if listingCount < LogMirror.maxListings { return list() }
    }
    if needsPublishing { try store.publish(Array(matches.values)) }
    (problems, needsPublishing, isUpdating) = (currentProblems, false, false)
  }

  private func list() {
    listingCount += 1
    (previous, hasRaced) = (matches, false)
    shell.list(minutes: minutes) { [unowned self] reply throws(MirrorError) in
      guard reply.status < 128 else { throw .invalidReply }
      guard reply.bytes != copiedListing else { return }
      (matches, copiedListing, currentProblems) = ([:], reply.bytes, Problems())
      for file in try parse(listing: reply.bytes) { refresh(file) }
      suspects = []
    }
  }

  private func parse(listing: [UInt8]) throws(MirrorError) -> [RemoteFile] {
    var files: [RemoteFile] = []
    for line in listing.split(separator: 0x0A) {
      if let file = RemoteFile(line) {
        files.append(file)
      } else if line.elementsEqual(RemoteSource.olderLogsMark.utf8) {
        if !hasListed { lacksOlderLogs = true }
      } else if line.firstRange(of: Array("No such file".utf8)) != nil {
        hasRaced = true
      } else {
        currentProblems.messages.append(String(decoding: line, as: UTF8.self))
      }
    }
    if let message = currentProblems.messages.first,
      files.allSatisfy({ $0.name == MirrorStore.memberList })
    {
      throw .notListed(message)
    }
    hasListed = true
    return owners?.claim(files, for: directory) ?? files
  }

  // MARK: one file

  private func refresh(_ file: RemoteFile) {
    if file.size == 0 {
      matches[file.name] = (file, nil)
    } else if let old = previous[file.name], old.file == file,
      suspects.isEmpty || !suspects.contains(file.log)
    {
      matches[file.name] = old
    } else if let copy = store.files.last(where: { $0.identity == file.identity }) {
      extend(copy, from: file) { [unowned self] in identify(file) }
    } else {
      identify(file)
    }
  }

  /// Appends the new bytes of `file` to `copy`, or calls `otherwise` if it does not continue the copy.
  private func extend(_ copy: MirroredFile, from file: RemoteFile, otherwise: @escaping () -> Void)
  {
    let (size, tail) = (copy.size, copy.tail)
    let end = max(size, min(file.size, size + LogMirror.chunkBytes))
    read(file, size - Int64(tail.count)..<end) { [unowned self] bytes throws(MirrorError) in
      guard bytes.starts(with: tail) else { return otherwise() }
      copy.identity = file.identity
      // The copy has grown meanwhile if the same bytes arrived under another name.
      guard copy.size == size else { return extend(copy, from: file, otherwise: otherwise) }
      if bytes.count > tail.count {
        try store.append(Array(bytes[tail.count...]), to: copy, modified: file.modified)
        if copy.isCompressed { needsPublishing = true }
      }
      if copy.size >= file.size {
        matches[file.name] = (file, copy)
      } else if copy.size > size {
        extend(copy, from: file, otherwise: otherwise)
      } else {
        hasRaced = true
      }
    }
  }

  /// Finds the copy that `file` continues, or starts a new one.
  ///
  /// The start of the file is read again after each rejected copy: a mismatch proves nothing if the file was replaced.
  private func identify(_ file: RemoteFile, head: [UInt8]? = nil, rejected: [MirroredFile] = []) {
    let count = min(file.size, Int64(MirroredFile.sampleBytes))
    read(file, 0..<count) { [unowned self] bytes throws(MirrorError) in
      guard bytes.count == count, head ?? bytes == bytes else { return hasRaced = true }
      let log = file.log
      let candidates = store.files.filter { copy in
        copy.log == log && copy.begins(like: bytes) && !rejected.contains { $0 === copy }
      }
      guard let copy = candidates.max(by: { $0.size < $1.size }) else {
        let copy = store.add(log: log)
        try store.append(bytes, to: copy, modified: file.modified)
        return extend(copy, from: file) { [unowned self] in hasRaced = true }
      }
      extend(copy, from: file) { [unowned self] in
        matchPrefix(of: copy, file) { [unowned self] in
          identify(file, head: bytes, rejected: rejected + [copy])
        }
      }
    }
  }

  /// Accepts a rotated file that holds only the first part of `copy`, as after logrotate's `copytruncate`.
  private func matchPrefix(
    of copy: MirroredFile, _ file: RemoteFile, otherwise: @escaping () -> Void
  ) {
    guard file.isRotated, file.size < copy.size else { return otherwise() }
    let range = max(0, file.size - Int64(MirroredFile.sampleBytes))..<file.size
    read(file, range) { [unowned self] bytes in
      guard store.bytes(range, of: copy) ?? bytes == bytes else { return otherwise() }
      matches[file.name] = (file, copy)
    }
  }

  private func read(
    _ file: RemoteFile, _ range: Range<Int64>,
    _ handler: @escaping ([UInt8]) throws(MirrorError) -> Void
  ) {
    shell.read(file, range) { [unowned self] reply throws(MirrorError) in
      guard reply.status < 128, reply.bytes.count <= range.count else { throw .invalidReply }
      if reply.status == 0 { return try handler(reply.bytes) }
      if reply.status == RemoteShell.missingStatus { return hasRaced = true }
      currentProblems.unreadableFiles.append(file.name.text)
      copiedListing = nil
    }
  }
}
