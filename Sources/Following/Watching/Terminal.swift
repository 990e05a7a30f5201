import Arguments
import Console
import Glibc
import Outputs

/// Draws frames on the terminal and reads its keys.
final class Terminal {
  /// The controlling terminal; stdin may carry logs.
  let keyboard: Int32
  /// The lines on the screen; empty if they are not known.
  private var shown: [String] = []
  private var isQuitting = false

  /// The keys that were read but not yet handled.
  var pressed: [StatusScreen.Key] = []

  private static let controlL = "\u{C}"
  /// Source: XTerm Control Sequences, PC-Style Function Keys; arrows send `O` in application mode.
  private static let bindings: [String: StatusScreen.Key] = [
    "\u{1B}[A": .up, "\u{1B}OA": .up, "\u{1B}[B": .down, "\u{1B}OB": .down,
    "\u{1B}[5~": .pageUp, "\u{1B}[6~": .pageDown, "\t": .nextList, "\n": .open, "\r": .open,
    "\u{1B}": .back, "\u{7F}": .erase, "\u{8}": .erase,
  ]

  var size: Pager.Screen { Pager.screen ?? (rows: 24, columns: 80) }

  /// Opens the terminal, which does not change until the first frame is drawn.
  init() throws(UsageError) {
    let descriptor = unsafe open("/dev/tty", O_RDWR | O_CLOEXEC | O_NONBLOCK)
    guard descriptor >= 0 else { throw UsageError(FollowWords.needsTerminal) }
    keyboard = descriptor
  }

  deinit {
    TerminalMode.restore()
    close(keyboard)
  }

  var needsRedraw: Bool { shown.isEmpty || TerminalMode.needsEntering }

  /// Reads the keys pressed so far, and returns whether the terminal was closed.
  func shouldQuit() -> Bool {
    if isQuitting || TerminalMode.hasHungUp { return true }
    guard !TerminalMode.needsEntering else { return false }
    var buffer = [UInt8](repeating: 0, count: 256)
    let count = unsafe read(keyboard, &buffer, buffer.count)
    let isClosed = count == 0 || count < 0 && errno == EIO
    let keys = Self.keys(in: buffer.prefix(max(0, count)))
    if keys.contains(Self.controlL) { shown = [] }
    pressed += keys.compactMap(Self.key)
    isQuitting = isClosed
    return isQuitting
  }

  /// The meaning of one key; nil for a control character or sequence without one.
  static func key(_ text: String) -> StatusScreen.Key? {
    bindings[text] ?? text.first.flatMap { $0 >= " " ? .character($0) : nil }
  }

  /// Splits input into keys, keeping each UTF-8 character and each escape sequence whole.
  static func keys(in input: ArraySlice<UInt8>) -> [String] {
    var (rest, keys) = (input, [String]())
    while let first = rest.first {
      var length = 1 + rest.dropFirst().prefix(while: UTF8.isContinuation).count
      if first == 0x1B, let kind = rest.dropFirst().first, "[O".utf8.contains(kind) {
        length = 3 + rest.dropFirst(2).prefix { $0 < 0x40 }.count
      }
      keys.append(String(decoding: rest.prefix(length), as: UTF8.self))
      rest = rest.dropFirst(length)
    }
    return keys
  }

  /// Draws the lines that `frame` returns for the terminal's size.
  func draw(_ frame: (Pager.Screen) -> [String]) {
    if TerminalMode.needsEntering {
      guard TerminalMode.enter(keyboard) else { return }
      shown = []
    }
    let lines = frame(size)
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
