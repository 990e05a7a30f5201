import Glibc
import Primitives
import Synchronization

private func handle(_ signals: [Int32], by handler: @convention(c) (Int32) -> Void) {
  var action = sigaction()
  unsafe action.__sigaction_handler.sa_handler = handler
  for number in signals { _ = unsafe sigaction(number, &action, nil) }
}

/// Handles unrecoverable failures: Swift traps (SIGILL or SIGTRAP) and running out of memory.
enum CrashHandler {
  /// Installs handlers that print one line to stderr and exit with status 70.
  static func install() {
    handle([SIGILL, SIGTRAP]) { _ in
      CrashHandler.end(
        "error: nacoscope crashed because of a bug; please report it with the command line\n")
    }
    ProcessMemory.whenExhausted { CrashHandler.endExhausted() }
    if !ProcessMemory.widenStack() { endExhausted() }
  }

  private static func endExhausted() -> Never {
    end("error: out of memory; allow more memory, or read fewer logs at a time\n")
  }

  /// Prints a message and exits without allocating memory.
  private static func end(_ words: StaticString) -> Never {
    TerminalMode.restore()
    _ = unsafe write(STDERR_FILENO, words.utf8Start, words.utf8CodeUnitCount)
    _exit(ExitStatus.defect.rawValue)
  }
}

/// The termination signal received, or 0.
///
/// This and the following flags are atomics, since a signal handler may touch nothing else.
private let received = Atomic<Int32>(0)
private let graceful = Atomic<Bool>(false)
/// Whether SIGHUP arrived since the last check.
private let reload = Atomic<Bool>(false)

/// Handles SIGINT and SIGTERM, and SIGHUP for `follow`.
enum SignalHandling {
  /// The termination signal received, or 0.
  static var signal: Int32 { received.load(ordering: .relaxed) }

  /// Makes SIGINT and SIGTERM exit immediately with the conventional statuses 130 and 143.
  static func install() {
    // Globals are initialised lazily, which must not happen inside the handler.
    received.store(0, ordering: .relaxed)
    graceful.store(false, ordering: .relaxed)
    handle([SIGINT, SIGTERM].filter { !isIgnored($0) }) { number in
      let again = received.exchange(number, ordering: .relaxed) != 0
      if again || !graceful.load(ordering: .relaxed) {
        TerminalMode.restore()
        Pager.wait()
        _exit(128 + number)
      }
    }
    unblock([SIGINT, SIGTERM])
  }

  /// Unblocks signals, since the process inherits the signal mask of the thread that started it.
  private static func unblock(_ numbers: [Int32]) {
    var signals = sigset_t()
    unsafe sigemptyset(&signals)
    for number in numbers { unsafe sigaddset(&signals, number) }
    unsafe pthread_sigmask(SIG_UNBLOCK, &signals, nil)
  }

  /// Whether the signal was inherited as ignored, as in a shell's background job.
  private static func isIgnored(_ number: Int32) -> Bool {
    var present = sigaction()
    guard unsafe sigaction(number, nil, &present) == 0 else { return false }
    return unsafe unsafeBitCast(present.__sigaction_handler.sa_handler, to: Int.self) == 1
  }

  /// Makes the first termination signal only set `signal`; a second one still ends the process.
  static func endGracefully() { graceful.store(true, ordering: .relaxed) }

  /// Makes SIGHUP only set `signal`, however often a closing terminal sends it.
  static func endGracefullyOnHangup() {
    guard !isIgnored(SIGHUP) else { return }
    handle([SIGHUP]) { received.store($0, ordering: .relaxed) }
    unblock([SIGHUP])
  }

  /// Makes SIGHUP request a reload (see `consumeReloadRequest`), as is usual for services.
  ///
  /// Does nothing on a terminal, where SIGHUP means that the terminal was closed.
  static func reloadOnHangup() {
    guard isatty(STDIN_FILENO) == 0, isatty(STDOUT_FILENO) == 0 else { return }
    reload.store(false, ordering: .relaxed)
    handle([SIGHUP]) { _ in reload.store(true, ordering: .relaxed) }
    unblock([SIGHUP])
  }

  /// Whether SIGHUP arrived since the last call.
  static func consumeReloadRequest() -> Bool { reload.exchange(false, ordering: .relaxed) }

  /// Runs `body` with SIGINT and SIGTERM blocked, so that they cannot interrupt it.
  static func withSignalsBlocked<Value, Failure: Error>(
    _ body: () throws(Failure) -> Value
  ) throws(Failure) -> Value {
    var held = sigset_t()
    var before = sigset_t()
    unsafe sigemptyset(&held)
    unsafe sigaddset(&held, SIGINT)
    unsafe sigaddset(&held, SIGTERM)
    unsafe pthread_sigmask(SIG_BLOCK, &held, &before)
    defer { unsafe pthread_sigmask(SIG_SETMASK, &before, nil) }
    return try body()
  }
}
