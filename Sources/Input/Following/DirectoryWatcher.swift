import Glibc

/// Waits for changes in directories, using inotify(7).
///
/// If files were only written to, it names them; after any other change the caller must rescan. Where inotify does not
/// work (network file systems, too many watches), the caller polls every second.
///
/// - Note: `@unchecked Sendable`: a value has one owner.
package struct DirectoryWatcher: ~Copyable, @unchecked Sendable {
  package enum WaitResult: Equatable, Sendable {
    /// No change was detected.
    case nothing
    /// These files were written to, and nothing else happened.
    case written(Set<Path>)
    /// Files were added or removed, or the change is unknown.
    case other
  }

  /// The inotify descriptor, or -1 if inotify is unavailable.
  package let descriptor: Int32
  private var watches: [Path: Int32] = [:]

  private static let mask = UInt32(
    IN_CREATE | IN_MODIFY | IN_MOVED_FROM | IN_MOVED_TO | IN_DELETE | IN_ATTRIB | IN_DELETE_SELF
      | IN_MOVE_SELF)

  package init() { descriptor = inotify_init1(Int32(IN_CLOEXEC | IN_NONBLOCK)) }

  deinit { if descriptor >= 0 { close(descriptor) } }

  /// Whether all directories are watched reliably; if not, the caller must poll.
  package private(set) var isComplete = false

  /// Watches exactly these directories from now on.
  /// - Complexity: O(directories)
  package mutating func watch(_ directories: Set<Path>) {
    guard descriptor >= 0 else { return }
    for (path, number) in watches where !directories.contains(path) {
      inotify_rm_watch(descriptor, number)
      watches[path] = nil
    }
    isComplete = true
    let mounts = RemoteMounts()
    // Renew existing watches too: a directory may have been replaced under the same name.
    for path in directories {
      let number = unsafe SystemCalls.withCString(path) {
        unsafe inotify_add_watch(descriptor, $0, DirectoryWatcher.mask)
      }
      watches[path] = number >= 0 ? number : nil
      if number < 0 || mounts.contains(path) { isComplete = false }
    }
  }

  /// Waits until a directory changes or the timeout expires.
  package func wait(milliseconds: Int32) -> WaitResult {
    guard SystemCalls.waitUntilReadable(descriptor, milliseconds: milliseconds) else {
      return .nothing
    }
    var written: Set<Path> = []
    var isOther = false
    while let bytes = try? SystemCalls.readOnce(
      descriptor, at: nil, count: 16 * 1024, waits: false),
      !bytes.isEmpty
    {
      isOther = !parseEvents(bytes, into: &written) || isOther
    }
    return isOther ? .other : .written(written)
  }

  /// Parses inotify events into `written`, and returns false if any event is not a plain write.
  ///
  ///     watch:i32 mask:u32 cookie:u32 length:u32 name:length (NUL-padded)
  private func parseEvents(_ bytes: [UInt8], into written: inout Set<Path>) -> Bool {
    var position = 0
    func number(_ offset: Int) -> UInt32 {
      (0..<4).reduce(0) { $0 | UInt32(bytes[position + offset + $1]) << (8 * UInt32($1)) }
    }
    while position + 16 <= bytes.count {
      let length = Int(number(12))
      guard number(4) == UInt32(IN_MODIFY), length > 0, position + 16 + length <= bytes.count,
        let directory = watches.first(where: { $0.value == Int32(bitPattern: number(0)) })?.key
      else { return false }
      let name = Path(Array(bytes[(position + 16)..<(position + 16 + length)]))
      written.insert(directory.appending(name))
      position += 16 + length
    }
    return true
  }
}
