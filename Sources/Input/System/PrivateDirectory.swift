import Glibc

/// A temporary directory that only its owner can enter, removed with the last reference.
///
/// A killed process cannot remove its directory, so the next one removes all whose lock is free.
package final class PrivateDirectory {
  package let path: Path
  private let lock: FileLock

  private static let lockName = Path("lock")

  /// Creates a directory whose name starts with `prefix` in the first writable one of `parents`.
  package init(prefix: String, in parents: [String]) throws(SystemError) {
    let parent = Path(parents.first { unsafe access($0, W_OK) == 0 } ?? parents.last ?? "")
    PrivateDirectory.removeAbandoned(prefix: prefix, in: parent)
    let name = Path(prefix + String(UInt64.random(in: 0 ... .max), radix: 36))
    let path = (SystemCalls.resolved(parent) ?? parent).appending(name)
    guard unsafe SystemCalls.withCString(path, { unsafe mkdir($0, 0o700) }) == 0 else {
      throw .last
    }
    // Other processes must not see the lock before it is held.
    let unlocked = path.appending(Path("new"))
    let lock = try FileLock(unlocked)
    try SystemCalls.rename(unlocked, to: path.appending(PrivateDirectory.lockName))
    self.path = path
    self.lock = lock
  }

  deinit { PrivateDirectory.remove(path) }

  /// Creates a directory and its missing parents.
  static func make(_ path: Path) throws(SystemError) {
    if (try? SystemCalls.status(of: path).kind) == .directory { return }
    if path.parent.bytes.count < path.bytes.count { try make(path.parent) }
    guard unsafe SystemCalls.withCString(path, { unsafe mkdir($0, 0o700) }) == 0 else {
      throw .last
    }
  }

  private static func removeAbandoned(prefix: String, in parent: Path) {
    for name in SmallFile.names(in: parent) ?? [] where name.bytes.starts(with: prefix.utf8) {
      let path = parent.appending(name)
      var status = stat()
      guard unsafe SystemCalls.withCString(path, { unsafe lstat($0, &status) }) == 0,
        status.st_uid == geteuid(), status.st_mode & S_IFMT == S_IFDIR,
        (try? SystemCalls.status(of: path.appending(lockName))) != nil
      else { continue }
      do { _ = try FileLock(path.appending(lockName)) } catch { continue }
      remove(path)
    }
  }

  private static func remove(_ path: Path) {
    guard (try? SystemCalls.status(of: path, followLinks: false).kind) == .directory else {
      return SystemCalls.remove(path)
    }
    for name in SmallFile.names(in: path) ?? [] { remove(path.appending(name)) }
    _ = unsafe SystemCalls.withCString(path) { unsafe rmdir($0) }
  }
}
