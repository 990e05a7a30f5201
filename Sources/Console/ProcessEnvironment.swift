package import Arguments
import Glibc
package import Input
package import Primitives
package import Wording

/// The arguments, environment variables, standard streams and signals of the process.
///
/// They are accessed through closures so that tests can replace them.
package struct ProcessEnvironment: Sendable {
  /// The command-line arguments, without the program name.
  package var words: [String]
  /// The language of messages and reports.
  package let language: Language
  package var environment: @Sendable (String) -> String?
  package var exists: @Sendable (String) -> Bool = { _ in false }
  /// The working directory; nil if it cannot be determined.
  package var directory: String?
  /// The time the run began, in seconds since the epoch.
  package var now: Int64 = 0
  /// Minutes by which this machine's time zone is east of UTC now.
  package var machineZoneMinutes: Int16 = 0
  package var cores = 1
  package var inIsTerminal = false
  package var outIsTerminal = false
  package var errIsTerminal = false
  /// Writes to stdout; false once nobody reads it any more.
  package var out: @Sendable ([UInt8]) -> Bool
  /// Writes to stdout only if it is ready, so that a stalled reader cannot block `follow`.
  package var offer: @Sendable ([UInt8]) -> WriteResult
  /// Writes raw bytes to stderr; text that quotes input must go through `printError` or `printMessage`.
  private let err: @Sendable ([UInt8]) -> Void
  /// Returns the termination signal received since `endGracefully` was called, or 0.
  package var signal: @Sendable () -> Int32 = { 0 }
  /// Makes SIGINT and SIGTERM set `signal` instead of ending the process.
  package var endGracefully: @Sendable () -> Void = {}
  /// Makes SIGHUP a termination signal that `signal` returns.
  package var endGracefullyOnHangup: @Sendable () -> Void = {}

  /// Whether secrets are removed from stderr messages; false once `--no-redact` has been parsed.
  package var redacts = true
  /// Replaces the addresses in stderr messages; nil without `--mask`.
  package var mask: AddressMask?

  /// Checks, without writing, whether the reader of stdout has gone.
  package var isOutClosed: @Sendable () -> Bool = { false }

  /// Sends further output through the pager if stdout is a terminal.
  package var startPaging: @Sendable () -> Void = {}
  /// Flushes stdout and waits for the pager to exit.
  package var endPaging: @Sendable () -> Void = {}
  /// Whether input is piped into stdin; may block while waiting for the first bytes.
  package var hasInput: @Sendable () -> Bool = { false }
  /// Columns of the terminal on stdout; nil where there is none, or it has no size.
  var terminalWidth: Int?

  /// The width of text on stdout: `COLUMNS`, else that of the terminal; nil where neither is known.
  package var width: Int? {
    let given = environment("COLUMNS").flatMap { Int($0) }.flatMap { $0 > 0 ? $0 : nil }
    return (given ?? terminalWidth).map { max($0, 40) }
  }

  package var hasCurl: Bool {
    (environment("PATH") ?? "/bin:/usr/bin").split(separator: ":").contains {
      unsafe access("\($0)/curl", X_OK) == 0
    }
  }

  /// Whether file access is restricted to the sources, because the arguments come from an MCP client.
  package var isConfined = false

  /// The location of temporary files.
  package var spoolLocation: SpooledInput.SpoolOptions {
    var place = SpooledInput.SpoolOptions()
    if let directory = environment("TMPDIR"), !directory.isEmpty { place.directories = [directory] }
    return place
  }

  /// The result of a non-blocking write to stdout.
  package enum WriteResult: Equatable, Sendable {
    case delivered
    /// Nothing could be written, or only a part, because the program that reads stdout has not consumed the earlier
    /// output yet.
    case later
    /// The reader has closed stdout.
    case closed
    /// The write gave an error, as on a full disk.
    case failed(reason: String)
  }

  /// Makes SIGHUP request a reload (see `reloads`) instead of ending the process.
  package var reloadOnHangup: @Sendable () -> Void = {}
  /// Whether SIGHUP arrived since the last call.
  package var reloads: @Sendable () -> Bool = { false }

  package init(
    words: [String], environment: @escaping @Sendable (String) -> String?,
    out: @escaping @Sendable ([UInt8]) -> Bool, err: @escaping @Sendable ([UInt8]) -> Void
  ) {
    self.words = words
    language = Language(words, environment)
    self.environment = environment
    self.out = out
    offer = { out($0) ? .delivered : .closed }
    self.err = err
  }

  /// Makes a path absolute; `-` and remote addresses are returned unchanged.
  package func absolutePath(_ path: String) -> String {
    if RemoteSource.isAddress(path) { return path }
    let path = Path(path).normalized.text
    guard let directory, !path.hasPrefix("/"), path != "-" else { return path }
    if path.isEmpty || path == "." { return directory }
    return directory == "/" ? "/\(path)" : "\(directory)/\(path)"
  }

  /// Writes text to stdout; false once nobody reads it any more.
  @discardableResult package func printOutput(_ text: String) -> Bool { out(Array(text.utf8)) }

  /// Writes an error to stderr, whatever `-q` says.
  package func printError(_ message: Bilingual) {
    printMessage(ConsoleWords.error(message: message))
  }

  /// Writes a message to stderr in the user's language.
  package func printMessage(_ message: Bilingual) { printMessage(language.pick(message)) }

  package func printMessage(_ message: Message) { printMessage(message.text(in: language)) }
  package func printMessage(_ message: String) { printMessage(InputText(message)) }

  /// Writes a message to stderr, with secrets redacted, addresses masked and control characters escaped.
  @_disfavoredOverload package func printMessage(_ message: InputText) {
    err(Array("\(ProcessEnvironment.escapeForTerminal(redactor(message)))\n".utf8))
  }

  /// Writes the names that the user may have meant to stderr, if there are any.
  package func suggest(_ names: [InputText]) {
    guard !names.isEmpty else { return }
    printMessage(ConsoleWords.similarNames(names: Language.list(names.map { redactor($0) })))
  }

  package func printMessage(_ problem: Facts.InputProblem) {
    printMessage("\(problem.source): \(problem.message.text(in: language))" as InputText)
  }

  /// The redactor for stderr.
  package var redactor: Redactor {
    var options = RenderOptions()
    (options.redacts, options.mask) = (redacts, mask)
    return Redactor(options)
  }

  /// Says on a terminal that a file was written; with `asLink` a click on its name opens it.
  ///
  /// Source: "Hyperlinks in terminal emulators" (OSC 8).
  package func announce(_ file: OutputFile, _ verbosity: Verbosity, asLink: Bool) {
    guard verbosity != .quiet, errIsTerminal, !file.isSpecial, let bytes = file.size else { return }
    var name = ProcessEnvironment.escapeForTerminal(file.path)
    if asLink {
      let address = file.target.utf8.map { byte in
        byte.isKeyCharacter || byte == UInt8(ascii: "/")
          ? String(UnicodeScalar(byte)) : "%" + String(0x100 + Int(byte), radix: 16).dropFirst()
      }
      name = "\u{1B}]8;;file://\(address.joined())\u{1B}\\\(name)\u{1B}]8;;\u{1B}\\"
    }
    let size = ByteCount.text(bytes)
    err(Array(language.pick(ConsoleWords.wrote(name: name, size: size)).utf8))
  }

  /// Overwrites the progress line on stderr; nil clears it.
  package func progress(_ text: String?) { err(Array("\r\(text ?? "")\u{1B}[K".utf8)) }

  /// Escapes characters that could control a terminal or hide text as `\u{…}`.
  ///
  /// These are control characters except line feeds, bidirectional controls and zero-width characters.
  static func escapeForTerminal(_ text: String) -> String {
    var result = ""
    for scalar in text.unicodeScalars {
      switch scalar.value {
      case 0x0A: result.unicodeScalars.append(scalar)
      case 0...0x1F, 0x7F...0x9F, 0x200B...0x200F, 0x2028...0x202E, 0x2060...0x2069, 0xFEFF:
        result += "\\u{\(String(scalar.value, radix: 16))}"
      default: result.unicodeScalars.append(scalar)
      }
    }
    return result
  }

  /// Sets up signal handling and the heap, and returns the environment of the real process.
  ///
  /// SIGPIPE is ignored from here on: a closed pipe shows as a failed write. SIGINT and SIGTERM end the
  /// process at once with 130 and 143, until `endGracefully` is called. All threads share one heap (1 MiB less of 64 at 3 GB).
  package static func process() -> ProcessEnvironment {
    Glibc.signal(SIGPIPE, SIG_IGN)
    CrashHandler.install()
    ProcessMemory.share()
    ProcessMemory.widen(megabytes: 24)
    PackedBytes.drawSecrets()
    SignalHandling.install()
    var now = time(nil)
    var local = unsafe tm()
    _ = unsafe localtime_r(&now, &local)
    var processEnvironment = ProcessEnvironment(
      words: Array(ProcessArguments.all.dropFirst()),
      environment: { name in unsafe getenv(name).map { unsafe String(cString: $0) } },
      out: { bytes in Pager.write(bytes) },
      err: { bytes in HeldMessages.write(bytes) })
    processEnvironment.exists = { path in unsafe access(path, F_OK) == 0 }
    processEnvironment.directory = currentDirectory
    processEnvironment.now = Int64(now)
    processEnvironment.machineZoneMinutes = Int16(unsafe local.tm_gmtoff / 60)
    processEnvironment.cores = cores
    processEnvironment.inIsTerminal = isatty(STDIN_FILENO) == 1
    processEnvironment.outIsTerminal = isatty(STDOUT_FILENO) == 1
    processEnvironment.errIsTerminal = isatty(STDERR_FILENO) == 1
    processEnvironment.signal = { SignalHandling.signal }
    processEnvironment.endGracefully = { SignalHandling.endGracefully() }
    processEnvironment.endGracefullyOnHangup = { SignalHandling.endGracefullyOnHangup() }
    hideAddresses()
    processEnvironment.offer = { bytes in StandardOutput.offer(bytes) }
    processEnvironment.isOutClosed = { StandardOutput.isClosed }
    processEnvironment.reloadOnHangup = { SignalHandling.reloadOnHangup() }
    processEnvironment.reloads = { SignalHandling.consumeReloadRequest() }
    processEnvironment.hasInput = { isPipedInto }
    if let screen = Pager.screen {
      processEnvironment.terminalWidth = screen.columns
      if let command = Pager.command(processEnvironment.environment) {
        processEnvironment.startPaging = { Pager.hold(for: command, on: screen) }
        processEnvironment.endPaging = { Pager.finish() }
      }
    }
    return processEnvironment
  }

  /// How long to wait for the first piped input, as in `kubectl logs … | nacoscope`, in ms.
  private static let inputTimeoutMs: Int32 = 5_000

  /// Whether stdin is a file or pipe with data.
  ///
  /// An open but empty pipe may just be inherited from the parent process.
  private static var isPipedInto: Bool {
    var status = stat()
    guard unsafe fstat(STDIN_FILENO, &status) == 0 else { return false }
    if status.st_mode & S_IFMT == S_IFREG { return status.st_size > 0 }
    guard status.st_mode & S_IFMT == S_IFIFO else { return false }
    var entry = pollfd(fd: STDIN_FILENO, events: Int16(POLLIN), revents: 0)
    return unsafe poll(&entry, 1, inputTimeoutMs) > 0 && Int32(entry.revents) & POLLIN != 0
  }

  /// Hides everything after the host of URL arguments from the process list, since webhook URLs contain credentials.
  private static func hideAddresses() {
    for i in 1..<max(1, Int(CommandLine.argc)) {
      guard let word = unsafe CommandLine.unsafeArgv[i] else { continue }
      let text = unsafe String(cString: word)
      guard let separator = text.firstRange(of: "://"),
        text.hasPrefix("http") || text.hasPrefix("--alert=")
      else { continue }
      let host = text[separator.upperBound...].prefix { !"/?#@".contains($0) }
      for place in text[..<host.endIndex].utf8.count..<text.utf8.count {
        unsafe word[place] = CChar(UInt8(ascii: "*"))
      }
    }
  }

  private static var currentDirectory: String? {
    guard let path = unsafe getcwd(nil, 0) else { return nil }
    defer { unsafe free(path) }
    return unsafe String(cString: path)
  }

  /// The number of cores that the process may use, respecting containers and `taskset`; 1 if unknown.
  private static var cores: Int {
    guard let status = SmallFile.bytes(of: Path("/proc/self/status")) else { return 1 }
    return allowedCores(String(decoding: status, as: UTF8.self))
  }

  /// Counts the cores in the comma-separated hexadecimal mask `Cpus_allowed`; at least 1.
  ///
  /// Source: proc_pid_status(5).
  static func allowedCores(_ status: String) -> Int {
    let line = status.split(separator: "\n").first { $0.hasPrefix("Cpus_allowed:") }
    let digits = (line ?? "").drop { $0 != "\t" }.compactMap(\.hexDigitValue)
    return max(1, digits.reduce(0) { $0 + $1.nonzeroBitCount })
  }
}

package func exitProcess(_ status: ExitStatus) -> Never {
  TerminalMode.restore()
  Pager.finish()
  exit(status.rawValue)
}

/// How much a run prints on stderr.
package enum Verbosity: Sendable {
  /// Errors only.
  case quiet
  /// Errors and input problems.
  case normal
  /// Errors, input problems and details of the logs that were read.
  case verbose
}

extension Language {
  /// The language of a run: that of `--lang`, else that of the environment.
  ///
  /// Uses the raw arguments, so that parsing errors are localised too. An invalid `--lang` is ignored here.
  ///
  /// Source: setlocale(3): LC_ALL, then LC_MESSAGES, then LANG; empty is unset.
  init(_ words: [String], _ environment: (String) -> String?) {
    let options = words.prefix { $0 != "--" }
    let attached = options.filter { $0.hasPrefix("--lang=") }.map { $0.dropFirst("--lang=".count) }
    let next = zip(options, options.dropFirst()).filter { $0.0 == "--lang" }.map { $0.1[...] }
    let typed = (attached + next).lazy.compactMap { word in
      Language(rawValue: String(word.lowercased().prefix { $0.isLetter }))
    }
    let names = ["LC_ALL", "LC_MESSAGES", "LANG"].lazy.compactMap(environment)
    self = typed.first ?? names.first { !$0.isEmpty }.map { Language(locale: $0) } ?? .en
  }
}

/// Reads a YAML settings file given in an option.
package enum SettingsFile {
  /// The size limit in bytes; no real settings file is this large.
  private static let maxBytes = 4 * 1024 * 1024

  /// Reads the file, detects its encoding and parses the text with `make`.
  /// - Throws: `UsageError` if the file is unreadable, or with the location of its first error.
  package static func read<Value>(
    _ path: String, of option: String, _ make: (String) throws(YamlFileError) -> Value
  ) throws(UsageError) -> Value {
    func unreadable(_ number: Int32) -> UsageError {
      let reason = ConsoleWords.unreadable(path: path, reason: SystemCalls.message(number))
      return UsageError(ConsoleWords.at(place: option, reason: reason))
    }
    let bytes: [UInt8]
    do throws(SystemError) { bytes = try SystemCalls.head(of: Path(path), maxBytes) } catch {
      throw unreadable(error.number)
    }
    if bytes.count == maxBytes { throw unreadable(EFBIG) }
    do throws(YamlFileError) { return try make(SmallFile.text(bytes)) } catch {
      throw UsageError(error.message)
    }
  }
}
