import Glibc

/// A system call that failed: its errno.
package struct SystemError: Error, Equatable, Sendable {
  package var number: Int32
  package init(_ number: Int32) { self.number = number }

  /// The current thread's errno.
  static var last: SystemError { SystemError(errno) }
}

/// System calls without pointers in their signatures.
///
/// An interrupted call is made again.
package enum SystemCalls {
  /// Runs a system call, retrying on `EINTR` and throwing on any other negative result.
  @discardableResult
  private static func call(_ body: () -> Int32) throws(SystemError) -> Int32 {
    while true {
      let result = body()
      if result >= 0 { return result }
      guard errno == EINTR else { throw .last }
    }
  }

  package static func status(of path: Path, followLinks: Bool = true) throws(SystemError)
    -> FileStatus
  {
    if let kept = path.temporaryFile { return try status(of: kept.number) }
    var raw = stat()
    try call {
      unsafe withCString(path) { followLinks ? unsafe stat($0, &raw) : unsafe lstat($0, &raw) }
    }
    return FileStatus(raw)
  }

  static func status(of descriptor: Int32) throws(SystemError) -> FileStatus {
    var raw = stat()
    try call { unsafe fstat(descriptor, &raw) }
    return FileStatus(raw)
  }

  /// Opens for reading; never waits for a writer of a FIFO.
  static func open(_ path: Path, directory: Bool = false) throws(SystemError) -> Int32 {
    let path = path.temporaryFile?.path ?? path
    let flags = O_RDONLY | O_CLOEXEC | O_NONBLOCK | O_NOCTTY | (directory ? O_DIRECTORY : 0)
    return try call { unsafe withCString(path) { unsafe Glibc.open($0, flags) } }
  }

  /// Reads into `buffer` at `offset` (nil for the current position) and returns the byte count, 0 at EOF.
  ///
  /// If no data is ready, blocks when `waits` is true and throws otherwise.
  static func read(
    _ descriptor: Int32, at offset: Int64?, into buffer: UnsafeMutableRawBufferPointer,
    waits: Bool = true
  ) throws(SystemError) -> Int {
    while true {
      let count =
        if let offset {
          unsafe pread(descriptor, buffer.baseAddress, buffer.count, off_t(offset))
        } else {
          unsafe Glibc.read(descriptor, buffer.baseAddress, buffer.count)
        }
      if count >= 0 { return count }
      if errno == EINTR { continue }
      guard errno == EAGAIN, waits else { throw .last }
      waitUntilReadable(descriptor)
    }
  }

  /// Performs one read of at most `count` bytes; the result is empty at EOF.
  static func readOnce(
    _ descriptor: Int32, at offset: Int64?, count: Int, waits: Bool = true
  ) throws(SystemError) -> [UInt8] {
    var bytes = [UInt8](repeating: 0, count: count)
    let got = try unsafe bytes.withUnsafeMutableBufferPointer { buffer throws(SystemError) in
      try unsafe read(
        descriptor, at: offset, into: UnsafeMutableRawBufferPointer(buffer), waits: waits)
    }
    bytes.removeLast(count - got)
    return bytes
  }

  /// Reads `count` bytes at `offset` (nil for the current position), or fewer at EOF.
  static func bytes(
    _ descriptor: Int32, at offset: Int64?, count: Int
  ) throws(SystemError) -> [UInt8] {
    var bytes: [UInt8] = []
    while bytes.count < count {
      let position = offset.map { $0 + Int64(bytes.count) }
      let more = try readOnce(descriptor, at: position, count: min(count - bytes.count, 64 * 1024))
      if more.isEmpty { break }
      if bytes.isEmpty {
        bytes = more
        // Growing by doubling would need twice the size of a large file.
        if more.count == 64 * 1024, count > more.count, let size = try? status(of: descriptor).size
        {
          bytes.reserveCapacity(min(count, Int(clamping: size)))
        }
      } else {
        bytes += more
      }
    }
    return bytes
  }

  /// The first bytes of a file, at most `count`.
  package static func head(of path: Path, _ count: Int) throws(SystemError) -> [UInt8] {
    let descriptor = try open(path)
    defer { close(descriptor) }
    return try bytes(descriptor, at: nil, count: count)
  }

  /// Waits up to `milliseconds` (-1: for ever) until the descriptor can be read.
  @discardableResult
  static func waitUntilReadable(_ descriptor: Int32, milliseconds: Int32 = -1) -> Bool {
    var entry = pollfd(fd: descriptor, events: Int16(POLLIN), revents: 0)
    return unsafe poll(&entry, 1, milliseconds) > 0
  }

  /// The names in a directory without "." and "..", sorted by bytes.
  static func names(in directory: Path) throws(SystemError) -> [Path] {
    let descriptor = try open(directory, directory: true)
    guard let stream = unsafe fdopendir(descriptor) else {
      let error = SystemError.last
      close(descriptor)
      throw error
    }
    defer { unsafe closedir(stream) }
    var names: [Path] = []
    while let entry = unsafe readdir(stream) {
      let start = unsafe UnsafeRawPointer(entry) + nameOffset
      let length = unsafe strlen(start.assumingMemoryBound(to: CChar.self))
      let name = unsafe Path(Array(UnsafeRawBufferPointer(start: start, count: length)))
      if name.bytes != [0x2E], name.bytes != [0x2E, 0x2E] { names.append(name) }
    }
    return names.sorted()
  }

  /// Returns the absolute path with symbolic links resolved, or nil if it does not exist.
  package static func resolved(_ path: Path) -> Path? {
    guard let raw = unsafe withCString(path, { unsafe realpath($0, nil) }) else { return nil }
    defer { unsafe free(raw) }
    let length = unsafe strlen(raw)
    return unsafe Path(Array(UnsafeRawBufferPointer(start: raw, count: length)))
  }

  /// The target of a symbolic link, as it is written in the link.
  static func target(ofLink path: Path) -> Path? {
    let capacity = Int(PATH_MAX)
    var buffer = [CChar](repeating: 0, count: capacity)
    let count = unsafe withCString(path) { unsafe readlink($0, &buffer, capacity) }
    return count > 0 ? Path(buffer.prefix(count).map { UInt8(truncatingIfNeeded: $0) }) : nil
  }

  /// Returns the strerror(3) message for an errno.
  package static func message(_ number: Int32) -> String {
    guard let text = unsafe strerror(number) else { return "error \(number)" }
    return unsafe String(cString: text)
  }

  static func withCString<R>(_ path: Path, _ body: (UnsafePointer<CChar>) -> R) -> R {
    unsafe body(path.bytes.map { CChar(truncatingIfNeeded: $0) } + [0])
  }

  private static let nameOffset = MemoryLayout<dirent>.offset(of: \.d_name) ?? 19

  /// Opens a file with further `flags` of open(2); if it is missing, creates one that only its owner may read.
  static func create(_ path: Path, flags: Int32) throws(SystemError) -> Int32 {
    let flags = flags | O_CREAT | O_CLOEXEC
    return try call { unsafe withCString(path) { unsafe Glibc.open($0, flags, 0o600) } }
  }

  /// Creates an owner-only file in `directory` and unlinks it, so that it disappears when closed.
  static func createAnonymousFile(in directory: Path) throws(SystemError) -> Int32 {
    var name = directory.appending(Path("nacoscope-XXXXXX")).bytes.map {
      CChar(truncatingIfNeeded: $0)
    }
    name.append(0)
    let descriptor = try call { unsafe mkstemp(&name) }
    unsafe unlink(name)
    return descriptor
  }

  /// Writes all bytes, waiting as needed if the descriptor is non-blocking.
  /// - Complexity: O(bytes)
  package static func write(_ descriptor: Int32, _ bytes: [UInt8]) throws(SystemError) {
    var done = 0
    while done < bytes.count {
      let count = unsafe bytes.withUnsafeBytes {
        unsafe Glibc.write(descriptor, $0.baseAddress?.advanced(by: done), bytes.count - done)
      }
      if count >= 0 {
        done += count
      } else if errno == EAGAIN {
        var wanted = pollfd(fd: descriptor, events: Int16(POLLOUT), revents: 0)
        _ = unsafe poll(&wanted, 1, -1)
      } else if errno != EINTR {
        throw .last
      }
    }
  }

  /// Flushes the file's content to disk.
  static func sync(_ descriptor: Int32) throws(SystemError) {
    try call { fsync(descriptor) }
  }

  /// Flushes the directory's entries to disk.
  static func syncDirectory(_ path: Path) throws(SystemError) {
    let descriptor = try open(path, directory: true)
    defer { close(descriptor) }
    try sync(descriptor)
  }

  /// Renames a file, replacing any file at the destination.
  static func rename(_ from: Path, to: Path) throws(SystemError) {
    try call {
      unsafe withCString(from) { from in unsafe withCString(to) { unsafe Glibc.rename(from, $0) } }
    }
  }

  /// Unlinks `path`, ignoring errors.
  static func remove(_ path: Path) {
    _ = unsafe withCString(path) { unsafe unlink($0) }
  }
}

extension SystemCalls {
  /// Raises the limit on open files to `count`, as far as the system permits.
  static func allowOpenFiles(_ count: Int) {
    var limit = rlimit()
    guard unsafe getrlimit(__rlimit_resource_t(RLIMIT_NOFILE.rawValue), &limit) == 0,
      limit.rlim_cur < rlim_t(count)
    else { return }
    limit.rlim_cur = min(limit.rlim_max, rlim_t(count))
    _ = unsafe setrlimit(__rlimit_resource_t(RLIMIT_NOFILE.rawValue), &limit)
  }
}
