import Glibc
import Input

package enum StandardOutput {
  /// Writes all bytes to stdout.
  ///
  /// Returns false if the pipe or terminal is closed; the run then ends normally. Any other failure, such as a full
  /// disk, exits with a message, since the result would be lost.
  package static func write(_ bytes: [UInt8]) -> Bool {
    let result = attempt(bytes)
    guard case .failed(let reason) = result else { return result == .delivered }
    let message = "error: stdout cannot be written: \(reason)\n"
    try? SystemCalls.write(STDERR_FILENO, Array(message.utf8))
    exitProcess(.incomplete)
  }

  private static func attempt(_ bytes: [UInt8]) -> ProcessEnvironment.WriteResult {
    do throws(SystemError) {
      try SystemCalls.write(STDOUT_FILENO, bytes)
      return .delivered
    } catch {
      return meansClosed(error.number, on: STDOUT_FILENO)
        ? .closed : .failed(reason: SystemCalls.message(error.number))
    }
  }

  /// True if a write failed with this `errno` because nobody reads any more.
  ///
  /// `EIO` means that on a terminal that has hung up, but a failing disk on a file.
  static func meansClosed(_ number: Int32, on descriptor: Int32) -> Bool {
    guard number == EIO else { return number == EPIPE || number == EBADF }
    var facts = stat()
    return unsafe fstat(descriptor, &facts) == 0 && facts.st_mode & S_IFMT == S_IFCHR
  }

  /// The number of bytes that a writable pipe accepts without blocking.
  ///
  /// Source: pipe(7), PIPE_BUF.
  private static let atomicWriteBytes = 4096
  /// How long to wait for the reader to accept the rest of a partial write during shutdown, in ms.
  private static let grace: Int32 = 1_000

  /// Writes all bytes if stdout is ready to accept data now.
  ///
  /// A write larger than PIPE_BUF may then block. If shutdown is requested meanwhile, a partial line remains and counts
  /// as undelivered.
  static func offer(_ bytes: [UInt8]) -> ProcessEnvironment.WriteResult {
    var rest = bytes[...]
    while !rest.isEmpty {
      var entry = pollfd(fd: STDOUT_FILENO, events: Int16(POLLOUT), revents: 0)
      let isFirst = rest.count == bytes.count
      let count = unsafe poll(&entry, 1, isFirst ? 0 : grace)
      if Int32(entry.revents) & POLLERR != 0 { return .closed }
      guard count > 0 else {
        if isFirst || SignalHandling.signal != 0 { return .later }
        continue
      }
      let result = attempt(Array(rest.prefix(atomicWriteBytes)))
      guard result == .delivered else { return result }
      rest = rest.dropFirst(atomicWriteBytes)
    }
    return .delivered
  }

  /// Whether the reader of a pipe has gone.
  static var isClosed: Bool {
    var entry = pollfd(fd: STDOUT_FILENO, events: 0, revents: 0)
    return unsafe poll(&entry, 1, 0) > 0 && Int32(entry.revents) & POLLERR != 0
  }
}
