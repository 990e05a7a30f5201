import Glibc
package import Input
package import Primitives

/// An output file that is replaced atomically.
///
/// The content is written next to the target, flushed to disk and renamed over it. It may replace only an empty file or
/// an earlier result of the same kind, or with `--force` any file except a log.
package struct OutputFile: Sendable {
  /// The path as typed.
  package var path: String
  package var kind: ToolOutputKind
  private let forces: Bool

  package init(_ path: String, _ kind: ToolOutputKind, forces: Bool = false) {
    self.forces = forces
    self.path = path
    self.kind = kind
  }

  /// Why the file cannot be written, or nil if it can; checked before any work is done.
  package var obstacle: Bilingual? {
    func isDirectory(_ path: String) -> Bool {
      OutputFile.fileStatus(of: path).map { $0.st_mode & S_IFMT == S_IFDIR } ?? false
    }
    let target = target
    if isDirectory(target) { return OutputWords.directory }
    let isWrittenTo = isSpecial && kind != .eventDatabase
    let directory = Path(target).parent.text
    guard isWrittenTo || isDirectory(directory) else {
      return OutputWords.unwritable(reason: SystemCalls.message(ENOENT))
    }
    guard unsafe access(isWrittenTo ? target : directory, W_OK) == 0 else {
      return OutputWords.unwritable(reason: SystemCalls.message(errno))
    }
    return isWrittenTo ? nil : overwriteRefusal
  }

  /// Why the existing file must not be overwritten; nil if the path is free to use.
  package var overwriteRefusal: Bilingual? {
    guard let mode else { return nil }
    guard mode & S_IFMT == S_IFREG else { return OutputWords.noFile }
    guard let head = try? SystemCalls.head(of: Path(target), ToolOutputKind.headCount) else {
      return OutputWords.unreadable
    }
    guard !head.isEmpty else { return nil }
    let content: Bilingual
    switch ToolOutputKind.ExistingFileKind(head: head) {
    case .output(kind): return nil
    case .output(let other): content = OutputWords.log(other: other.words)
    case .log: return OutputWords.contains
    case .other: content = OutputWords.isNot(kind: kind.words)
    }
    if forces { return nil }
    return OutputWords.occupied(content: content)
  }

  /// Whether `other` refers to the same file, including through symbolic or hard links.
  package func isSame(as other: String) -> Bool {
    let other = OutputFile.resolved(other)
    guard let mine = OutputFile.fileStatus(of: target), let its = OutputFile.fileStatus(of: other)
    else {
      return OutputFile.canonicalPath(of: target) == OutputFile.canonicalPath(of: other)
    }
    return mine.st_dev == its.st_dev && mine.st_ino == its.st_ino
  }

  /// The path with symbolic links resolved.
  package var target: String { OutputFile.resolved(path) }
  /// The file mode; nil if the file does not exist.
  var mode: mode_t? { OutputFile.fileStatus(of: target)?.st_mode }
  /// The size in bytes; nil if the file does not exist.
  var size: Int64? { OutputFile.fileStatus(of: target).map { Int64($0.st_size) } }
  package var hasContent: Bool { !isSpecial && size ?? 0 > 0 }
  /// Whether the target is a device, pipe or socket.
  package var isSpecial: Bool { mode.map { ![S_IFREG, S_IFDIR].contains($0 & S_IFMT) } ?? false }

  /// The path of the temporary file that is renamed over the target.
  var temporary: String { temporary(of: getpid()) }

  private func temporary(of process: pid_t) -> String {
    let target = target
    let name = target.split(separator: "/").last ?? "report"
    return "\(Path(target).parent.text)/.\(name).\(process).tmp"
  }

  /// Removes the temporary files of this target that killed runs left behind.
  fileprivate func removeAbandonedTemporaries() {
    for name in SmallFile.names(in: Path(target).parent) ?? []
    where name.bytes.first == UInt8(ascii: ".") {
      guard let process = name.text.split(separator: ".").dropLast().last.flatMap({ pid_t($0) }),
        process > 0, temporary(of: process).hasSuffix("/" + name.text),
        kill(process, 0) != 0, errno == ESRCH
      else { continue }
      unsafe unlink(temporary(of: process))
    }
  }

  /// Replaces the content with streamed chunks, so that large output need not fit in memory.
  ///
  /// `write` returns false when writing should stop. A device or pipe is written directly, a symbolic link is followed,
  /// and an existing file keeps its mode.
  /// - Throws: `OutputError` with the path as typed; a temporary file is removed.
  /// - Complexity: O(bytes)
  package func replace(
    isRepeated: Bool = false, by pieces: (_ write: ([UInt8]) -> Bool) throws(OutputError) -> Void
  )
    throws(OutputError)
  {
    try SignalHandling.withSignalsBlocked { () throws(OutputError) in
      let file = try AtomicFileWriter(self, isRepeated: isRepeated)
      defer { file.abandon() }
      var failure: OutputError?
      try pieces { bytes in
        guard failure == nil else { return false }
        do throws(OutputError) { return try file.append(bytes) } catch {
          failure = error
          return false
        }
      }
      if let failure { throw failure }
      try file.complete()
    }
  }

  /// Moves the finished temporary file to the target, or deletes it if a protected file has appeared there meanwhile.
  /// - Throws: `OutputError` with the path as typed.
  func moveToTarget(_ temporary: String) throws(OutputError) {
    defer { unsafe unlink(temporary) }
    let target = target
    // Unlike rename, link never overwrites a file, but some file systems do not support it.
    if mode == nil, unsafe link(temporary, target) == 0 { return }
    if let overwriteRefusal { throw OutputError(path: path, reason: overwriteRefusal) }
    if unsafe rename(temporary, target) != 0 { throw OutputError(path: path, number: errno) }
  }

  /// Resolves symbolic links; returns the path unchanged if it does not exist.
  private static func resolved(_ path: String) -> String {
    SystemCalls.resolved(Path(path))?.text ?? path
  }

  /// The canonical path of a file that does not exist yet, found by resolving its directory.
  private static func canonicalPath(of path: String) -> String {
    resolved(Path(path).parent.text) + "/" + (path.split(separator: "/").last ?? "")
  }

  private static func fileStatus(of path: String) -> stat? {
    var facts = stat()
    return unsafe stat(path, &facts) == 0 ? facts : nil
  }
}

package struct OutputError: Error, Sendable {
  /// The path as typed.
  package var path: String
  package var reason: Bilingual

  package var message: Bilingual { OutputWords.notWritten(path: path, reason: reason) }

  package init(path: String, reason: Bilingual) { (self.path, self.reason) = (path, reason) }

  package init(path: String, number: Int32) {
    self.init(path: path, reason: Bilingual(SystemCalls.message(number)))
  }
}

/// Writes an output incrementally to a temporary file, and moves it to the target when complete.
///
/// A device or pipe is written directly.
package final class AtomicFileWriter {
  /// The path as typed.
  package var path: String { file.path }
  package let temporary: String
  private let file: OutputFile
  private let descriptor: Int32
  private let isSpecial: Bool
  private var isOver = false

  /// Opens the temporary file, except for a database, which SQLite creates at `temporary`.
  ///
  /// With `isRepeated`, this run has written the file before, and has already removed abandoned temporary files.
  package init(_ file: OutputFile, isRepeated: Bool = false) throws(OutputError) {
    self.file = file
    let isDatabase = file.kind == .eventDatabase
    isSpecial = file.isSpecial && !isDatabase
    temporary = isSpecial ? file.target : file.temporary
    if !isSpecial, !isRepeated { file.removeAbandonedTemporaries() }
    if isDatabase {
      // A run that was killed may have had the same process id.
      unsafe unlink(temporary)
      descriptor = -1
      return
    }
    let flags =
      isSpecial
      ? O_WRONLY | O_CLOEXEC : O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC | O_NOFOLLOW
    // An archive has whole logs, so it is for its owner only, even if it replaces a file that was not.
    let isPrivate = file.kind == .archive
    descriptor = unsafe open(temporary, flags, isPrivate ? 0o600 : 0o666)
    guard descriptor >= 0 else { throw OutputError(path: path, number: errno) }
    if let mode = isPrivate ? 0o600 : file.mode, !isSpecial { fchmod(descriptor, mode & 0o7777) }
  }

  /// Appends bytes; false when nobody reads the pipe any more.
  @discardableResult package func append(_ bytes: [UInt8]) throws(OutputError) -> Bool {
    do throws(SystemError) {
      try SystemCalls.write(descriptor, bytes)
      return true
    } catch {
      if isSpecial, error.number == EPIPE { return false }
      throw OutputError(path: path, number: error.number)
    }
  }

  /// Flushes the file to disk and moves it to the target.
  /// - Throws: `OutputError`; a temporary file is removed.
  package func complete() throws(OutputError) {
    isOver = true
    // SQLite wrote the database through its own descriptor, so open it for fsync.
    let end = descriptor >= 0 ? descriptor : unsafe open(temporary, O_RDONLY | O_CLOEXEC)
    var error = end < 0 || !isSpecial && fsync(end) != 0 ? errno : 0
    if end >= 0, close(end) != 0, !isSpecial, error == 0 { error = errno }
    guard error == 0 else {
      unsafe unlink(temporary)
      throw OutputError(path: path, number: error)
    }
    if !isSpecial { try file.moveToTarget(temporary) }
  }

  package func abandon() {
    guard !isOver else { return }
    isOver = true
    if descriptor >= 0 { close(descriptor) }
    if !isSpecial { unsafe unlink(temporary) }
  }
}
