import Glibc
import Input
import Pipeline
import Primitives
import Reports
import Synchronization

enum StandardOutput {
  /// Writes all bytes to stdout.
  ///
  /// Returns false if the pipe or terminal is closed; the run then ends normally. Any other failure, such as a full
  /// disk, exits with a message, since the result would be lost.
  static func write(_ bytes: [UInt8]) -> Bool {
    do throws(SystemError) {
      try SystemCalls.write(STDOUT_FILENO, bytes)
      return true
    } catch {
      if meansClosed(error.number, on: STDOUT_FILENO) { return false }
      let message = "error: stdout cannot be written: \(SystemCalls.message(error.number))\n"
      try? SystemCalls.write(STDERR_FILENO, Array(message.utf8))
      exitProcess(.incomplete)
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
      guard write(Array(rest.prefix(atomicWriteBytes))) else { return .closed }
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

/// The progress line on stderr, shown only if enabled.
struct ProgressLine: Sendable {
  private let isOn: Bool
  private let processEnvironment: ProcessEnvironment
  private let began = MonotonicClock.milliseconds

  init(_ options: Options, _ processEnvironment: ProcessEnvironment) {
    isOn = options.showsProgress
    self.processEnvironment = processEnvironment
  }

  func show(_ progress: BatchRun.Progress) {
    guard isOn else { return }
    let elapsed = MonotonicClock.milliseconds - began
    processEnvironment.progress(
      ProgressLine.text(progress, after: elapsed, processEnvironment.language))
  }

  func clear() {
    if isOn { processEnvironment.progress(nil) }
  }

  /// The delay before the remaining time is shown, in ms, since early estimates are unreliable.
  private static let estimateDelayMs: Int64 = 2_000

  /// Formats a byte count, such as `26 KB` or `4 MB`.
  static func size(_ bytes: Int64) -> String {
    bytes < 1_000_000 ? "\((bytes + 999) / 1_000) KB" : "\(bytes / 1_000_000) MB"
  }

  /// Formats the bytes read, the percentage done and the estimated time left after `elapsed` ms.
  static func text(
    _ progress: BatchRun.Progress, after elapsed: Int64, _ language: Language
  ) -> String {
    var text = language.pick(RunWords.bytesRead(size: ProgressLine.size(progress.bytes)))
    guard let share = progress.share else { return text }
    text += language.pick(RunWords.share(percent: Int(share * 100)))
    guard elapsed >= estimateDelayMs, share > 0.01 else { return text }
    let seconds = Int((Double(elapsed) / 1_000 * (1 - share) / share).rounded(.up))
    let rest = seconds < 100 ? "\(seconds) s" : "\((seconds + 59) / 60) min"
    let shown = language == .zh ? Wording.chineseDuration(rest) ?? rest : rest
    return text + language.pick(RunWords.timeLeft(rest: shown))
  }
}

/// The descriptor of the pipe to the pager; -1 if no pager is running.
///
/// A signal handler reads it.
private let pipe = Atomic<Int32>(-1)

/// Text that does not fit on the terminal goes through a pager, as with git: through `PAGER`, else `less`.
enum Pager {
  typealias Screen = (rows: Int, columns: Int)

  /// Output buffered until it is known whether it fits on the screen; nil when not buffering.
  private static let held = Mutex<(bytes: [UInt8], command: String, screen: Screen)?>(nil)

  /// The terminal size; nil without a terminal or for a zero-sized one, which is not interactive.
  static var screen: Screen? {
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
