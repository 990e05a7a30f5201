import Glibc
import Synchronization

/// The terminal's descriptor while it is in full-screen mode, else -1.
///
/// This and the following values are atomics, since signal handlers use them.
private let activeTerminal = Atomic<Int32>(-1)
private let originalFlags = Atomic<tcflag_t>(0)
private let isDisturbed = Atomic<Bool>(false)
private let isHungUp = Atomic<Bool>(false)

/// Switches the terminal to full-screen mode, and back however the process stops or ends.
package enum TerminalMode {
  /// Whether the terminal was closed.
  package static var hasHungUp: Bool { isHungUp.load(ordering: .relaxed) }

  /// Whether the screen's content is lost, as after a resize or Ctrl-Z, so that `enter` must be called.
  package static var needsEntering: Bool {
    activeTerminal.load(ordering: .relaxed) < 0 || isDisturbed.load(ordering: .relaxed)
  }

  /// Turns off echo and line editing, shows the alternate screen, and returns whether that worked.
  ///
  /// A background job stops here until it is in the foreground.
  package static func enter(_ terminal: Int32) -> Bool {
    isDisturbed.store(false, ordering: .relaxed)
    var settings = termios()
    // In the background the settings would be those of the shell's line editor; tcdrain waits for the foreground.
    guard tcdrain(terminal) == 0, unsafe tcgetattr(terminal, &settings) == 0 else { return false }
    if activeTerminal.load(ordering: .relaxed) < 0 {
      originalFlags.store(settings.c_lflag, ordering: .relaxed)
      activeTerminal.store(terminal, ordering: .relaxed)
      installHandlers()
      // Source: XTerm Control Sequences, DECSET: 1049 is the alternate screen, 25 the cursor, 7 line wrapping.
      send("\u{1B}[?1049h\u{1B}[?25l\u{1B}[?7l")
    }
    settings.c_lflag &= ~tcflag_t(ECHO | ICANON)
    return unsafe tcsetattr(terminal, TCSANOW, &settings) == 0
  }

  /// Undoes `enter`, if it was called; safe in a signal handler.
  package static func restore() {
    let terminal = activeTerminal.exchange(-1, ordering: .relaxed)
    guard terminal >= 0 else { return }
    send("\u{1B}[0m\u{1B}[?7h\u{1B}[?25h\u{1B}[?1049l")
    var settings = termios()
    // If another process of the job stopped first, the shell already has the terminal, with its own settings.
    guard tcgetpgrp(terminal) == getpgrp(), unsafe tcgetattr(terminal, &settings) == 0 else {
      return
    }
    settings.c_lflag = originalFlags.load(ordering: .relaxed)
    _ = unsafe tcsetattr(terminal, TCSANOW, &settings)
  }

  /// Handles the signals that `SignalHandling` and `CrashHandler` do not.
  private static func installHandlers() {
    // Unlike those handlers, these restart system calls: a resize must not fail a read.
    for number in [SIGWINCH, SIGCONT] {
      signal(number) { _ in isDisturbed.store(true, ordering: .relaxed) }
    }
    signal(SIGHUP) { _ in isHungUp.store(true, ordering: .relaxed) }
    for number in [SIGTSTP, SIGQUIT, SIGABRT, SIGBUS, SIGSEGV] {
      signal(number) { number in
        TerminalMode.restore()
        signal(number, SIG_DFL)
        raise(number)
      }
    }
  }

  private static func send(_ codes: StaticString) {
    _ = unsafe write(STDOUT_FILENO, codes.utf8Start, codes.utf8CodeUnitCount)
  }
}
