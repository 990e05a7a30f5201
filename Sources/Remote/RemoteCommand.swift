import Arguments
package import Console
package import Input
import Outputs

/// A run of `ssh`, `kubectl` or `docker` whose output goes to a temporary file.
package struct RemoteCommand {
  let file: TemporaryFile
  /// The time and size of the output when it last grew.
  private(set) var last = (at: Int64(0), size: Int64(0))
  private(set) var isOver = false
  private(set) var failure: RemoteFailure?
  /// Whether a fetch has left older logs behind.
  private(set) var lacksOlderLogs = false
  /// Whether standard input stays open while the command runs.
  var holdsInput = false
  private let words: [String]
  private let mayAsk, isVerbose: Bool
  private let processEnvironment: ProcessEnvironment
  private var child: ChildProcess?

  /// How long a command may produce no output; longer for an interactive login.
  package static func timeoutMs(mayAsk: Bool) -> Int64 { mayAsk ? 120_000 : 30_000 }

  init(
    _ words: [String], mayAsk: Bool = false, _ settings: RemoteSettings,
    _ processEnvironment: ProcessEnvironment
  ) throws(UsageError) {
    (self.words, self.mayAsk, self.processEnvironment) = (words, mayAsk, processEnvironment)
    isVerbose = settings.verbosity == .verbose
    do throws(SystemError) {
      file = try TemporaryFile(in: processEnvironment.spoolLocation.directories)
    } catch {
      throw UsageError(FetchWords.noPlace(reason: SystemCalls.message(error.number)))
    }
  }

  /// The start of the output.
  var text: String { String(decoding: SmallFile.bytes(of: file.path) ?? [], as: UTF8.self) }

  /// Starts a program, and prints its command line if `isVerbose`.
  package static func start(
    _ words: [String], _ mode: ChildProcess.OutputMode, isVerbose: Bool,
    _ processEnvironment: ProcessEnvironment
  ) throws(RemoteFailure) -> ChildProcess {
    if isVerbose {
      processEnvironment.printMessage(words.map(Escaping.shell).joined(separator: " "))
    }
    do throws(SystemError) { return try ChildProcess(words, input: [], mode) } catch {
      throw RemoteFailure(
        FetchWords.notStarted(program: words[0], reason: SystemCalls.message(error.number)),
        processEnvironment.language)
    }
  }

  /// Starts the command, or checks its progress.
  mutating func poll(now: Int64) {
    guard let child else {
      last.at = now
      do throws(RemoteFailure) {
        child = try RemoteCommand.start(
          words, .file(file.number, holdsInput: holdsInput), isVerbose: isVerbose,
          processEnvironment)
      } catch { end(error) }
      return
    }
    let (program, language) = (words[0], processEnvironment.language)
    let timeoutMs = RemoteCommand.timeoutMs(mayAsk: mayAsk)
    let maxBytes = processEnvironment.spoolLocation.maxBytes
    let status = child.pollStatus()
    if case let size = file.size, size > last.size { last = (now, size) }
    if let status {
      lacksOlderLogs = child.capturedOutput.contains(Array(RemoteSource.olderLogsMark.utf8))
      end(
        RemoteFailure(
          program: program, status: status, errors: child.capturedOutput,
          output: { Array(text.utf8) }, language))
    } else if now - last.at > timeoutMs {
      end(RemoteFailure(FetchWords.silent(program: program, seconds: timeoutMs / 1_000), language))
    } else if last.size > maxBytes {
      end(RemoteFailure(FetchWords.tooLarge(size: ByteCount.text(maxBytes)), language))
    }
  }

  private mutating func end(_ failure: RemoteFailure?) {
    (child, isOver, self.failure) = (nil, true, failure)
  }
}
