// `environ` may change while it is read: the tool never changes it.
@unsafe @preconcurrency internal import Glibc

/// A child process that is fed bytes on standard input and whose latest output is captured.
///
/// Reading, writing and polling never block.
package final class ChildProcess {
  /// The destination of the child's output.
  package enum OutputMode: Equatable {
    /// Standard output is captured and standard error is discarded.
    case answer
    /// Both output streams go to this process's standard error.
    case shown
    /// Standard output goes to this descriptor and standard error is captured.
    ///
    /// The child shares our process group, so it can prompt for a password and Ctrl-C ends it. In the other modes it
    /// gets its own group, so that `terminate` also kills its descendants.
    /// With `holdsInput`, standard input stays open as long as the child and this process run.
    case file(Int32, holdsInput: Bool = false)
    /// Standard input stays open for `send`, standard output is read with `receive`, and standard error is captured.
    ///
    /// Ctrl-C does not end the child. It has no terminal unless it `mayPrompt`; then it shares our process group.
    case dialogue(mayPrompt: Bool)
    /// Like a dialogue without a terminal, but standard input ends after the initial bytes.
    case reply
  }

  /// The tail of the output captured so far.
  package private(set) var capturedOutput: [UInt8] = []
  /// The number of trailing output bytes that are always retained.
  package static let retainedOutputBytes = 16 * 1024

  /// The child's standard output in a dialogue, to wait on; nil once it has ended.
  package private(set) var replyDescriptor: Int32?

  /// `POSIX_SPAWN_SETSID` and `F_SETPIPE_SZ`, which Glibc declares only with `_GNU_SOURCE`.
  private static let newSessionFlag: Int32 = 0x80
  private static let setPipeSize: Int32 = 1_031

  private let process: pid_t
  private let hasGroup: Bool
  private let endsInput: Bool
  private var holdsInput = false
  private var input: Int32
  private var output: Int32
  private var unwritten: ArraySlice<UInt8>
  private var status: Int32?

  /// Starts a program, which is looked for in `PATH`.
  /// - Throws: the error number of the system.
  package init(_ words: [String], input bytes: [UInt8], _ kind: OutputMode) throws(SystemError) {
    var opened: [Int32] = []
    defer { for end in opened { close(end) } }
    func pipe() throws(SystemError) -> (read: Int32, write: Int32) {
      let ends = try ChildProcess.pipe()
      opened += [ends.read, ends.write]
      return ends
    }
    let (toChild, fromChild) = (try pipe(), try pipe())
    var (streams, flags) = ([toChild.read], POSIX_SPAWN_SETPGROUP)
    var replies: Int32?
    let mayPrompt = kind == .dialogue(mayPrompt: true)
    switch kind {
    case .answer: streams += [fromChild.write, -1]
    case .shown: streams += [STDERR_FILENO]
    case .file(let file, let holds):
      holdsInput = holds
      streams += [file, fromChild.write]
      flags = 0
    case .dialogue, .reply:
      let ends = try pipe()
      _ = fcntl(ends.read, ChildProcess.setPipeSize, 1 << 20)
      streams += [ends.write, fromChild.write]
      (replies, flags) = (ends.read, mayPrompt ? 0 : ChildProcess.newSessionFlag)
    }
    var started = pid_t()
    let blocked = mayPrompt ? [SIGINT] : []
    let failure = ChildProcess.start(words, streams, flags: flags, blocking: blocked, &started)
    guard failure == 0 else { throw SystemError(failure) }
    let ours = [toChild.write, fromChild.read, replies].compactMap { $0 }
    opened.removeAll(where: ours.contains)
    hasGroup = flags != 0
    endsInput = kind == .reply
    replyDescriptor = replies
    process = started
    input = toChild.write
    output = fromChild.read
    unwritten = bytes[...]
    for end in ours { _ = fcntl(end, F_SETFL, O_NONBLOCK) }
    write()
  }

  deinit {
    terminate()
    if let replyDescriptor { close(replyDescriptor) }
  }

  /// Queues bytes for the standard input of a dialogue.
  package func send(_ bytes: [UInt8]) {
    unwritten = (Array(unwritten) + bytes)[...]
    write()
  }

  /// Returns the next bytes of a dialogue's standard output, or nil if none are ready.
  package func receive() -> [UInt8]? {
    guard let descriptor = replyDescriptor,
      SystemCalls.waitUntilReadable(descriptor, milliseconds: 0),
      let bytes = try? SystemCalls.readOnce(descriptor, at: nil, count: 64 * 1024, waits: false)
    else { return nil }
    guard bytes.isEmpty else { return bytes }
    close(descriptor)
    replyDescriptor = nil
    return nil
  }

  /// Services the pipes and returns the exit status (128 plus the signal if killed), or nil while the child runs.
  package func pollStatus() -> Int32? {
    if let status { return status }
    write()
    read()
    var code: Int32 = 0
    let found = unsafe waitpid(process, &code, WNOHANG)
    guard found == process || found < 0 && errno == ECHILD else { return nil }
    read()
    closeAll()
    let signal = code & 0x7F
    status = found < 0 ? 0 : signal == 0 ? code >> 8 & 0xFF : 128 + signal
    return status
  }

  /// Kills the child and its descendants if it is still running.
  package func terminate() {
    closeAll()
    guard status == nil else { return }
    // SIGTERM lets a program at a password prompt restore the terminal.
    kill(hasGroup ? -process : process, hasGroup ? SIGKILL : SIGTERM)
    if !hasGroup { kill(process, SIGCONT) }
    var code: Int32 = 0
    while unsafe waitpid(process, &code, 0) < 0, errno == EINTR {}
    status = 128 + SIGKILL
  }

  /// Detaches the child and returns true if it has received all its input; otherwise kills it.
  package func detach() -> Bool {
    write()
    guard status == nil, input < 0 else {
      terminate()
      return false
    }
    closeAll()
    status = 0
    return true
  }

  private func write() {
    while input >= 0 {
      guard !unwritten.isEmpty else {
        if endsInput || replyDescriptor == nil && !holdsInput { closeInput() }
        return
      }
      let count = unsafe unwritten.withUnsafeBytes {
        unsafe Glibc.write(input, $0.baseAddress, $0.count)
      }
      if count >= 0 {
        unwritten = unwritten.dropFirst(count)
      } else if errno == EAGAIN {
        return
      } else if errno != EINTR {
        // The child closed its input, so drop the rest.
        closeInput()
      }
    }
  }

  /// Reads the available output, up to a limit in case the child writes endlessly.
  private func read() {
    for _ in 0..<64 where output >= 0 {
      let bytes = try? SystemCalls.readOnce(output, at: nil, count: 4_096, waits: false)
      guard let bytes, !bytes.isEmpty else { return }
      capturedOutput += bytes
      let excess = capturedOutput.count - ChildProcess.retainedOutputBytes
      if excess > ChildProcess.retainedOutputBytes { capturedOutput.removeFirst(excess) }
    }
  }

  private func closeInput() {
    if input >= 0 { close(input) }
    input = -1
  }

  private func closeAll() {
    closeInput()
    if output >= 0 { close(output) }
    output = -1
  }

  /// Creates a pipe with close-on-exec set on both ends.
  private static func pipe() throws(SystemError) -> (read: Int32, write: Int32) {
    var ends: [Int32] = [-1, -1]
    guard unsafe Glibc.pipe(&ends) == 0 else { throw SystemError(errno) }
    for end in ends { _ = fcntl(end, F_SETFD, FD_CLOEXEC) }
    return (ends[0], ends[1])
  }

  /// Spawns the program and returns the error number of posix_spawn(3), or 0 on success.
  ///
  /// `streams` become the child's descriptors, starting at 0; -1 means `/dev/null`.
  private static func start(
    _ words: [String], _ streams: [Int32], flags: Int32, blocking blocked: [Int32],
    _ process: inout pid_t
  ) -> Int32 {
    var actions = unsafe posix_spawn_file_actions_t()
    unsafe posix_spawn_file_actions_init(&actions)
    defer { unsafe posix_spawn_file_actions_destroy(&actions) }
    for (number, stream) in zip(Int32(0)..., streams) {
      if stream < 0 {
        unsafe posix_spawn_file_actions_addopen(&actions, number, "/dev/null", O_WRONLY, 0)
      } else {
        unsafe posix_spawn_file_actions_adddup2(&actions, stream, number)
      }
    }
    var attributes = posix_spawnattr_t()
    unsafe posix_spawnattr_init(&attributes)
    defer { unsafe posix_spawnattr_destroy(&attributes) }
    unsafe posix_spawnattr_setflags(
      &attributes, Int16(flags | POSIX_SPAWN_SETSIGDEF | POSIX_SPAWN_SETSIGMASK))
    // The child must not inherit our ignored or blocked signals.
    var signals = sigset_t()
    unsafe sigemptyset(&signals)
    for signal in blocked { unsafe sigaddset(&signals, signal) }
    unsafe posix_spawnattr_setsigmask(&attributes, &signals)
    for signal in [SIGPIPE, SIGINT, SIGTERM, SIGHUP] { unsafe sigaddset(&signals, signal) }
    unsafe posix_spawnattr_setsigdefault(&attributes, &signals)
    var arguments = unsafe words.map { unsafe strdup($0) } + [nil]
    defer { unsafe arguments.forEach { unsafe free($0) } }
    return unsafe posix_spawnp(&process, words[0], &actions, &attributes, &arguments, environ)
  }
}
