import Glibc
import Primitives
import Synchronization

/// The descriptor of the pipe to the pager; -1 if no pager is running.
///
/// A signal handler reads it.
private let pipe = Atomic<Int32>(-1)

/// Text that does not fit on the terminal goes through a pager, as with git: through `PAGER`, else `less`.
package enum Pager {
  package typealias Screen = (rows: Int, columns: Int)

  /// Output buffered until it is known whether it fits on the screen; nil when not buffering.
  private static let held = Mutex<(bytes: [UInt8], command: String, screen: Screen)?>(nil)

  /// The terminal size; nil without a terminal or for a zero-sized one, which is not interactive.
  package static var screen: Screen? {
    var size = winsize()
    guard unsafe ioctl(STDOUT_FILENO, UInt(TIOCGWINSZ), &size) == 0, size.ws_row > 0,
      size.ws_col > 0
    else { return nil }
    return (Int(size.ws_row), Int(size.ws_col))
  }

  /// Options that make `less` quit if the text fits, show colours and leave the text on screen, regardless of `LESS`.
  ///
  /// Source: git-config(1), core.pager.
  private static let lessOptions = " -FRX"

  /// The shell command that starts the pager; nil if paging is disabled.
  static func command(_ environment: (String) -> String?) -> String? {
    if environment("TERM") == "dumb" { return nil }
    // Fall back to cat, so that output is not lost if less is missing.
    guard let chosen = environment("PAGER") else {
      return "if command -v less >/dev/null 2>&1; then exec less\(lessOptions); else exec cat; fi"
    }
    if chosen.isEmpty || chosen == "cat" { return nil }
    let program = chosen.prefix { $0 != " " }
    let isLess = program == "less" || program.hasSuffix("/less")
    return isLess ? program + lessOptions + chosen.dropFirst(program.count) : chosen
  }

  /// From here on `write` holds text back until it is longer than the screen, or `finish` is called.
  static func hold(for command: String, on screen: Screen) {
    // Without a locale, less would show non-ASCII characters as numbers.
    unsafe setenv("LESSCHARSET", "utf-8", 0)
    held.withLock { $0 = ([], command, screen) }
  }

  /// Writes to standard output; false once nobody reads any more.
  static func write(_ bytes: [UInt8]) -> Bool {
    let due: [UInt8] = held.withLock { held in
      guard let (before, command, screen) = held else { return bytes }
      let all = before + bytes
      let rows = all.split(
        separator: 0x0A, maxSplits: screen.rows, omittingEmptySubsequences: false
      )
      .prefix(screen.rows).reduce(0) { rows, line in
        rows + 1 + max(0, TextColumns.width(String(decoding: line, as: UTF8.self)) - 1)
          / screen.columns
      }
      // The prompt needs the last line, which is empty, and a hint one more.
      guard rows >= screen.rows else {
        held?.bytes = all
        return []
      }
      held = nil
      start(command)
      return all
    }
    return StandardOutput.write(due)
  }

  /// Prints any buffered output, or waits for the pager to exit.
  static func finish() {
    if let text = held.withLock({ $0.take() }) { _ = StandardOutput.write(text.bytes) }
    wait()
  }

  /// Starts the pager and redirects stdout to it.
  private static func start(_ command: String) {
    guard let stream = unsafe popen(command, "w") else { return }
    let end = unsafe fileno(stream)
    _ = fcntl(end, F_SETFD, FD_CLOEXEC)
    dup2(end, STDOUT_FILENO)
    pipe.store(end, ordering: .relaxed)
  }

  /// Waits for the pager to exit, so that it does not compete with the shell for keyboard input.
  ///
  /// May be called by a signal handler.
  static func wait() {
    let end = pipe.exchange(-1, ordering: .relaxed)
    guard end >= 0 else { return }
    close(STDOUT_FILENO)
    close(end)
    while Glibc.wait(nil) < 0, errno == EINTR {}
  }
}
