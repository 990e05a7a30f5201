import Glibc
import Primitives
import Synchronization

/// An open file.
///
/// The file position never changes, because reads use pread(2), so any number of readers can share the descriptor.
package final class OpenFile: Sendable {
  /// The number of descriptors that this class currently has open.
  private static let open = Atomic<Int>(0)
  /// The number of open files above which finished files are closed and reopened on demand.
  ///
  /// This is far below the usual limit of 1024 descriptors per process.
  static let softLimit = 200

  static var areScarce: Bool { open.load(ordering: .relaxed) > softLimit }

  let number: Int32
  /// The file's device and inode, or nil if unknown.
  let identity: FileIdentity?
  /// Whether this is a regular file that can be read at any offset.
  let isSeekable: Bool
  private let isOwned: Bool

  init(_ path: Path) throws(SystemError) {
    number = try SystemCalls.open(path)
    isOwned = true
    OpenFile.open.add(1, ordering: .relaxed)
    let status = try? SystemCalls.status(of: number)
    identity = status?.identity
    isSeekable = status?.kind == .regular
    if isSeekable { posix_fadvise(number, 0, 0, POSIX_FADV_SEQUENTIAL) }
  }

  /// Opens `path`, or returns nil if that fails or the file no longer has `identity`.
  convenience init?(_ path: Path, _ identity: FileIdentity) {
    do throws(SystemError) { try self.init(path) } catch { return nil }
    if self.identity != identity { return nil }
  }

  /// Wraps an existing descriptor, such as standard input, without taking ownership.
  ///
  /// Always read in order, since its position may not be the beginning.
  init(borrowing number: Int32) {
    self.number = number
    identity = nil
    isOwned = false
    isSeekable = false
  }

  deinit {
    guard isOwned else { return }
    close(number)
    OpenFile.open.subtract(1, ordering: .relaxed)
  }

  /// The file's current status, or nil if fstat(2) fails.
  var status: FileStatus? { try? SystemCalls.status(of: number) }

  /// Up to `count` bytes at `offset`; nil when they cannot be read.
  func bytes(at offset: Int64, count: Int) -> [UInt8]? {
    try? SystemCalls.bytes(number, at: offset, count: count)
  }

  /// Reads up to the given number of bytes ending at offset `end`, or returns nil on a read error.
  func bytes(before end: Int64, maxCount most: Int) -> [UInt8]? {
    bytes(at: max(0, end - Int64(most)), count: Int(min(end, Int64(most))))
  }
}

/// An exclusive flock(2) lock, held for the lifetime of the value.
///
/// The system releases the lock when the process ends for any reason.
package struct FileLock: ~Copyable {
  private let descriptor: Int32

  /// Acquires the lock, creating the file if needed.
  ///
  /// On a file system without locks, this succeeds but excludes nobody.
  /// - Throws: the error of the system; `EWOULDBLOCK` where another process has it.
  package init(_ path: Path) throws(SystemError) {
    let descriptor = try SystemCalls.create(path, flags: O_RDWR)
    if flock(descriptor, LOCK_EX | LOCK_NB) != 0, errno == EWOULDBLOCK {
      let error = SystemError.last
      close(descriptor)
      throw error
    }
    self.descriptor = descriptor
  }

  deinit {
    // A child that is being spawned shares the descriptor until its exec, and would keep the lock after a close.
    flock(descriptor, LOCK_UN)
    close(descriptor)
  }
}

/// The device and inode that identify a file while it exists.
package struct FileIdentity: Hashable, Sendable {
  package var device: UInt64
  /// Number of the file on that device; used again once the file is gone.
  package var inode: UInt64
}

/// File metadata from stat(2).
package struct FileStatus: Hashable, Sendable {
  /// The type of a file system entry.
  package enum Kind: Sendable { case regular, directory, link, fifo, socket, device, other }

  package var kind: Kind
  var identity: FileIdentity
  var size: Int64
  /// Last change of the content, in ns since the epoch.
  var modified: Int64
  /// Last change of the inode, in ns since the epoch.
  var changed: Int64
  /// The hard link count, which is 0 for a deleted file that is still open.
  var links: Int

  init(_ raw: stat) {
    switch raw.st_mode & S_IFMT {
    case S_IFREG: kind = .regular
    case S_IFDIR: kind = .directory
    case S_IFLNK: kind = .link
    case S_IFIFO: kind = .fifo
    case S_IFSOCK: kind = .socket
    case S_IFCHR, S_IFBLK: kind = .device
    default: kind = .other
    }
    identity = FileIdentity(
      device: UInt64(truncatingIfNeeded: raw.st_dev), inode: UInt64(truncatingIfNeeded: raw.st_ino))
    size = Int64(raw.st_size)
    modified = Int64(raw.st_mtim.tv_sec) &* 1_000_000_000 &+ Int64(raw.st_mtim.tv_nsec)
    changed = Int64(raw.st_ctim.tv_sec) &* 1_000_000_000 &+ Int64(raw.st_ctim.tv_nsec)
    links = Int(raw.st_nlink)
  }
}

/// An anonymous temporary file that holds the unpacked or normalised content of an input.
///
/// It is on disk so that memory use does not grow with the input. It disappears with the last reference, however the
/// run ends.
package final class TemporaryFile: Sendable {
  package let number: Int32

  /// Creates the file in the first writable directory.
  /// - Throws: the error of the last directory.
  package init(in directories: [String]) throws(SystemError) {
    var failure = SystemError(ENOENT)
    for directory in directories {
      do throws(SystemError) {
        number = try SystemCalls.createAnonymousFile(in: Path(directory))
        // Each file is opened again to read it and to quote it.
        SystemCalls.allowOpenFiles(4 * Int(number))
        return
      } catch {
        failure = error
      }
    }
    throw failure
  }

  deinit { close(number) }

  /// A path that reopens the temporary file.
  ///
  /// Source: proc(5), `/proc/pid/fd`: opening the link of a file without a name opens that file.
  package var path: Path { Path("/proc/self/fd/\(number)") }
  /// The current size in bytes.
  package var size: Int64 { (try? SystemCalls.status(of: number).size) ?? 0 }

  package func write(_ bytes: [UInt8]) throws(SystemError) { try SystemCalls.write(number, bytes) }

  /// Copies the bytes from offset `start` onwards into a new temporary file.
  package func copy(from start: Int64, in directories: [String]) throws(SystemError)
    -> TemporaryFile
  {
    let copy = try TemporaryFile(in: directories)
    for offset in stride(from: start, to: size, by: 1 << 20) {
      try copy.write(SystemCalls.bytes(number, at: offset, count: 1 << 20))
    }
    return copy
  }

  /// Passes the content to the closure in chunks, and returns false if the closure stopped early.
  package func forEachChunk(_ body: ([UInt8]) -> Bool) throws(SystemError) -> Bool {
    for offset in stride(from: 0, to: size, by: 1 << 16)
    where !body(try SystemCalls.bytes(number, at: offset, count: 1 << 16)) { return false }
    return true
  }
}

/// A configuration file, read whole.
package enum SmallFile {
  /// The maximum number of bytes read; the rest of the file is ignored.
  package static let maxBytes = 1024 * 1024

  /// The bytes of a file, nil when it cannot be read.
  /// - Complexity: O(length)
  package static func bytes(of path: Path) -> [UInt8]? {
    try? SystemCalls.head(of: path, maxBytes)
  }

  /// Decodes a text file, detecting its encoding.
  package static func text(_ bytes: [UInt8]) -> String {
    // A line of a settings file may have the width of a terminal by accident.
    guard let form = TextEncoding(bytes[...]), !form.isFolded else {
      return String(decoding: bytes, as: UTF8.self)
    }
    return String(decoding: TextDecoder(form).decode(bytes[...], isLast: true), as: UTF8.self)
  }

  /// The names in a directory, nil when it cannot be listed.
  package static func names(in directory: Path) -> [Path]? { try? SystemCalls.names(in: directory) }

  /// Creates a directory if needed, and returns whether it now exists.
  package static func makeDirectory(_ path: Path) -> Bool {
    unsafe SystemCalls.withCString(path) { unsafe mkdir($0, 0o755) == 0 || errno == EEXIST }
      && (try? SystemCalls.status(of: path).kind) == .directory
  }
}
