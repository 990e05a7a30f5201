import Arguments
import Glibc

/// Draws frames on the terminal and reads its keys.
final class Terminal {
  /// The controlling terminal; stdin may carry logs.
  let keyboard: Int32
  /// The lines on the screen; empty if they are not known.
  private var shown: [String] = []
  private var isQuitting = false

  private static let controlL: UInt8 = 0x0C

  /// Opens the terminal, which does not change until the first frame is drawn.
  init() throws(UsageError) {
    let descriptor = unsafe open("/dev/tty", O_RDWR | O_CLOEXEC | O_NONBLOCK)
    guard descriptor >= 0 else { throw UsageError(StatusWords.needsTerminal) }
    keyboard = descriptor
  }

  deinit {
    TerminalMode.restore()
    close(keyboard)
  }

  var needsRedraw: Bool { shown.isEmpty || TerminalMode.needsEntering }

  /// Handles the keys pressed so far, and returns whether the user has quit or closed the terminal.
  func shouldQuit() -> Bool {
    if isQuitting || TerminalMode.hasHungUp { return true }
    guard !TerminalMode.needsEntering else { return false }
    var buffer = [UInt8](repeating: 0, count: 256)
    let count = unsafe read(keyboard, &buffer, buffer.count)
    let isClosed = count == 0 || count < 0 && errno == EIO
    // Function keys send letters after an escape character.
    let keys = buffer.prefix(max(0, count)).prefix { $0 != 0x1B }
    if keys.contains(Self.controlL) { shown = [] }
    isQuitting = isClosed || keys.contains(where: "qQ".utf8.contains)
    return isQuitting
  }

  /// Draws the lines that `frame` returns for the terminal's size.
  func draw(_ frame: (Pager.Screen) -> [String]) {
    if TerminalMode.needsEntering {
      guard TerminalMode.enter(keyboard) else { return }
      shown = []
    }
    let lines = frame(Pager.screen ?? (rows: 24, columns: 80))
    // Ctrl-Z may have brought back the shell's screen meanwhile.
    guard !TerminalMode.needsEntering else { return }
    if !StandardOutput.write(Array(Self.update(from: shown, to: lines).utf8)) { isQuitting = true }
    shown = lines
  }

  /// The output that turns one frame into the next; rewriting only changed lines avoids flicker.
  static func update(from old: [String], to new: [String]) -> String {
    new.indices.filter { old.count != new.count || old[$0] != new[$0] }
      .map { "\u{1B}[\($0 + 1);1H\u{1B}[K\(new[$0])" }.joined()
  }
}
