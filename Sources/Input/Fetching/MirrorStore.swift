import Glibc
import Primitives

/// The local copy of one remote file's content, whatever names it has had.
final class MirroredFile {
  /// How many of the first and last bytes identify the content.
  static let sampleBytes = 1_024

  fileprivate let number: Int
  /// See `RemoteFile.log`.
  fileprivate(set) var log: Path
  /// The remote device and inode at the last read.
  var identity: String?
  fileprivate var head: [UInt8] = []
  fileprivate(set) var tail: [UInt8] = []
  /// The number of bytes received, of which the last `storedBytes` are on disk.
  fileprivate(set) var size: Int64 = 0
  fileprivate var storedBytes: Int64 = 0
  fileprivate var unreadBytes: Int64 = 0
  fileprivate var modified = 0.0
  /// The name in the mirror's directory; nil while the tailer must not see the file.
  fileprivate var name: Path?
  /// For a gzip file, the copy that holds its text.
  fileprivate var original: MirroredFile?

  fileprivate init(number: Int, log: Path) { (self.number, self.log) = (number, log) }

  var isCompressed: Bool { head.starts(with: [0x1F, 0x8B]) }

  func begins(like bytes: [UInt8]) -> Bool {
    !head.isEmpty && (head.starts(with: bytes) || bytes.starts(with: head))
  }
}

/// The totals of a mirror since its start.
package struct MirrorStatistics: Equatable {
  package var receivedBytes: Int64 = 0
  /// How often files were added or renamed.
  package var publications = 0
  package var droppedBytes: Int64 = 0
  /// The dropped bytes that the tailer had not read.
  package var lostBytes: Int64 = 0
}

/// The files of a `LogMirror` on disk.
///
/// A copy outlives its remote file, because the tailer may not have read it and a restarted analysis needs it. At the
/// size limit the oldest copies are dropped. Their first and last bytes stay in memory, so they are not fetched again.
final class MirrorStore {
  /// The directory that the tailer reads; unpublished files are beside it.
  let directory: Path
  private let root: Path
  private let maxBytes: Int64
  private(set) var files: [MirroredFile] = []
  private(set) var statistics = MirrorStatistics()
  /// How far this machine's clock is ahead of the remote one.
  var clockOffsetSeconds: Int64 = 0
  private var emptyFiles: Set<Path> = []
  private var storedBytes: Int64 = 0
  private var lastNumber = 0

  static let memberList = Path("conf/cluster.conf")
  /// The number of copies that are kept although their remote files are deleted or old.
  private static let maxUnlistedFiles = 500

  init(root: Path, maxBytes: Int64) throws(SystemError) {
    (self.root, self.maxBytes, directory) = (root, maxBytes, root.appending(Path("node")))
    try PrivateDirectory.make(directory)
  }

  func add(log: Path) -> MirroredFile {
    lastNumber += 1
    let file = MirroredFile(number: lastNumber, log: log)
    files.append(file)
    return file
  }

  func markRead() {
    for file in files where file.name != nil { file.unreadBytes = 0 }
  }

  /// Returns the bytes at these remote offsets, or nil if they were dropped.
  func bytes(_ range: Range<Int64>, of file: MirroredFile) -> [UInt8]? {
    let offset = range.lowerBound - (file.size - file.storedBytes)
    return offset < 0 ? nil : (try? OpenFile(path(of: file)))?.bytes(at: offset, count: range.count)
  }

  private func path(of file: MirroredFile) -> Path {
    file.name.map(directory.appending) ?? root.appending(Path("\(file.number)"))
  }

  // MARK: writing

  func append(_ bytes: [UInt8], to file: MirroredFile, modified: Double) throws(MirrorError) {
    file.modified = modified
    dropIfDeleted(file)
    do throws(SystemError) {
      // Near the limit a long log is rotated here, so that its old part can be dropped alone.
      if storedBytes > maxBytes / 4 * 3, file.storedBytes > maxBytes / 64, !file.isCompressed,
        let start = recordStart(in: bytes, after: file.tail.last)
      {
        try write(Array(bytes[..<start]), to: file)
        try split(file)
        try write(Array(bytes[start...]), to: file)
      } else {
        try write(bytes, to: file)
      }
    } catch { throw .notWritten(error) }
    enforceLimit()
  }

  /// The first line that begins with a date or an address.
  private func recordStart(in bytes: [UInt8], after last: UInt8?) -> Int? {
    bytes.indices.first { bytes[$0].isDigit && ($0 == 0 ? last : bytes[$0 - 1]) == 0x0A }
  }

  private func write(_ bytes: [UInt8], to file: MirroredFile) throws(SystemError) {
    let count = Int64(bytes.count)
    if file.isCompressed, file.storedBytes < file.size {
      // The rest of a gzip file is useless without its start.
      if file.original == nil { statistics.lostBytes += count }
    } else {
      // Both clocks and BusyBox round down; a file must not look older than it is.
      let modified = Int(Int64(file.modified) + clockOffsetSeconds) + 2
      try write(bytes, at: file.storedBytes, of: path(of: file), modified: modified)
      file.storedBytes += count
      file.unreadBytes += count
      storedBytes += count
    }
    let sample = MirroredFile.sampleBytes
    file.head += bytes.prefix(sample - file.head.count)
    file.tail = Array((file.tail + bytes.suffix(sample)).suffix(sample))
    file.size += count
    statistics.receivedBytes += count
  }

  /// Writes at an offset, so that a write that failed half-way can be repeated.
  private func write(_ bytes: [UInt8], at offset: Int64, of path: Path, modified: Int)
    throws(SystemError)
  {
    let descriptor = try SystemCalls.create(path, flags: O_WRONLY)
    defer { close(descriptor) }
    lseek(descriptor, off_t(offset), SEEK_SET)
    try SystemCalls.write(descriptor, bytes)
    guard modified < time(nil) else { return }
    let stamp = timespec(tv_sec: modified, tv_nsec: 0)
    unsafe futimens(descriptor, [stamp, stamp])
  }

  // MARK: names

  /// Gives the copies the names of their remote files, and shows new ones to the tailer.
  func publish(_ matches: [LogMirror.Match]) throws(MirrorError) {
    let listed = Set(matches.compactMap { $0.copy?.number })
    var hidden: Set<Int> = []
    for file in files where file.isCompressed && file.name == nil {
      if try isRedundant(compressed: file, listed: listed) { hidden.insert(file.number) }
    }
    var names: [Int: Path] = [:]
    // If several remote files have the same content, the one that may grow names the copy.
    let ranked = matches.map { (rank: ($0.file.isRotated ? 0 : 1, $0.file.name), match: $0) }
    for (_, match) in ranked.sorted(by: { $0.rank < $1.rank }) {
      guard let copy = match.copy?.original ?? match.copy else { continue }
      names[copy.number] = match.file.name
      copy.log = match.file.log
    }
    forgetOldest(files.filter { names[$0.number] == nil && !listed.contains($0.number) })
    let used = Set(matches.map(\.file.name))
    for file in files where names[file.number] == nil {
      let name = file.name ?? Path(file.log.bytes + ".log".utf8)
      names[file.number] =
        file.name == nil || used.contains(name)
        ? ReplacedFileName.of(name, number: file.number) : name
    }
    for number in hidden { names[number] = nil }
    do throws(SystemError) {
      try rename(to: names, empty: matches.filter { $0.copy == nil }.map(\.file))
    } catch { throw .notWritten(error) }
    statistics.publications += 1
  }

  private func rename(to names: [Int: Path], empty: [RemoteFile]) throws(SystemError) {
    for name in emptyFiles.subtracting(empty.map(\.name)) {
      SystemCalls.remove(directory.appending(name))
      emptyFiles.remove(name)
    }
    // A file may get the name that another still has.
    let renamed = files.filter { $0.name != names[$0.number] }
    for file in renamed { try move(file, to: nil) }
    for file in renamed { try move(file, to: names[file.number]) }
    for file in empty where !emptyFiles.contains(file.name) {
      let path = directory.appending(file.name)
      try PrivateDirectory.make(path.parent)
      try write([], at: 0, of: path, modified: Int(Int64(file.modified) + clockOffsetSeconds))
      emptyFiles.insert(file.name)
    }
  }

  private func move(_ file: MirroredFile, to name: Path?) throws(SystemError) {
    dropIfDeleted(file)
    let (oldName, oldPath) = (file.name, path(of: file))
    file.name = name
    do throws(SystemError) {
      try PrivateDirectory.make(path(of: file).parent)
      if file.storedBytes > 0 { try SystemCalls.rename(oldPath, to: path(of: file)) }
    } catch {
      file.name = oldName
      throw error
    }
  }

  /// Whether a gzip file holds the text of another copy, which it completes once the plain remote file is gone.
  ///
  /// The tailer would miss that end: it expects nothing new in the compressed version of a file that it has read.
  private func isRedundant(compressed: MirroredFile, listed: Set<Int>) throws(MirrorError) -> Bool {
    guard let descriptor = try? OpenFile(path(of: compressed)) else { return true }
    let (head, outcome) = FileReader(descriptor, isPlain: true).read(MirroredFile.sampleBytes)
    if head.isEmpty { return outcome != .corrupt }
    for plain in files.sorted(by: { $0.size > $1.size })
    where plain.log.lastComponent == compressed.log.lastComponent && plain.begins(like: head) {
      let reader = FileReader(descriptor, at: plain.size - Int64(plain.tail.count), isPlain: true)
      var (bytes, status) = reader.read(plain.tail.count)
      guard plain.tail.starts(with: bytes) else { continue }
      if listed.contains(plain.number) { return true }
      while status == .more {
        (bytes, status) = reader.read(1 << 20)
        if !bytes.isEmpty { try append(bytes, to: plain, modified: compressed.modified) }
      }
      guard status == .end else { return status == .starved }
      compressed.original = plain
      remove(compressed)
      return true
    }
    return false
  }

  // MARK: limits

  /// Drops old copies until the rest fits one of `count` equal shares of the limit.
  func enforceLimit(sharedBy count: Int = 1) {
    while storedBytes > maxBytes / Int64(count), let oldest = nextToDrop { drop(oldest) }
  }

  /// Handles a copy that a cleaner of temporary files has deleted during a long run.
  private func dropIfDeleted(_ file: MirroredFile) {
    guard file.storedBytes > 0, (try? SystemCalls.status(of: path(of: file))) == nil else { return }
    statistics.lostBytes += file.unreadBytes
    remove(file)
  }

  /// Makes the stored bytes of `file` a rotated file of their own.
  private func split(_ file: MirroredFile) throws(SystemError) {
    let part = add(log: file.log)
    part.name = file.name.map { ReplacedFileName.of($0, number: part.number) }
    try SystemCalls.rename(path(of: file), to: path(of: part))
    (part.size, part.modified) = (file.size, file.modified.nextDown)
    swap(&part.storedBytes, &file.storedBytes)
    swap(&part.unreadBytes, &file.unreadBytes)
  }

  /// The oldest copy that was read, or else the oldest; small files free little and come last.
  private var nextToDrop: MirroredFile? {
    func rank(_ file: MirroredFile) -> (Int, Int, Double) {
      (file.unreadBytes > 0 ? 1 : 0, file.storedBytes < maxBytes >> 11 ? 1 : 0, file.modified)
    }
    return files.filter { $0.storedBytes > 0 }.min { rank($0) < rank($1) }
  }

  /// Limits the number of copies without a listed file, and removes outdated member lists.
  private func forgetOldest(_ unlisted: [MirroredFile]) {
    // A log under its plain name may only be quiet, and would be read again when it grows.
    let rotated = unlisted.filter { $0.name.map { LogFileName($0).isPlain } != true }
    let oldest = rotated.filter { $0.unreadBytes == 0 }.sorted { $0.modified > $1.modified }
      .dropFirst(MirrorStore.maxUnlistedFiles)
    for file in oldest + unlisted.filter({ $0.log == MirrorStore.memberList }) {
      remove(file)
      files.removeAll { $0 === file }
    }
  }

  private func drop(_ file: MirroredFile) {
    statistics.droppedBytes += file.storedBytes
    statistics.lostBytes += file.unreadBytes
    remove(file)
    if file.head.isEmpty { files.removeAll { $0 === file } }
  }

  private func remove(_ file: MirroredFile) {
    // The tailer may keep the file open, and with it the disk space.
    if file.name != nil {
      _ = unsafe SystemCalls.withCString(path(of: file)) { unsafe truncate($0, 0) }
    }
    SystemCalls.remove(path(of: file))
    storedBytes -= file.storedBytes
    (file.storedBytes, file.unreadBytes) = (0, 0)
  }
}
