import Console
import Input
import Outputs
import Primitives
import Remote

/// A `kubectl proxy` on a Unix socket in a private directory, which passes on only requests for the API of Nacos.
final class KubectlProxy {
  enum State {
    case starting, ready
    case failed(Bilingual)
  }

  let socket: String
  private let directory: PrivateDirectory
  private let child: ChildProcess
  private let language: Language
  private let deadline = MonotonicClock.milliseconds + RemoteCommand.timeoutMs(mayAsk: false)
  private var isListening = false

  /// Runs a command until standard input ends, which also happens if nacoscope is killed, and removes the directory `$1`.
  private static let script =
    #"d=$1; shift; exec 3<&0; { read -r _ <&3; rm -rf "$d"; kill -9 -$$; } >/dev/null 2>&1 & "#
    + #"exec "$@" </dev/null 3<&-"#
  /// The path of a socket has at most 107 bytes.
  private static let maxParentBytes = 64

  /// `kubectl` is the program with its global options, and `context` the context path of Nacos.
  init(
    kubectl: [String], namespaces: Set<String>, context: String, isVerbose: Bool,
    _ processEnvironment: ProcessEnvironment
  ) throws(RemoteFailure) {
    language = processEnvironment.language
    let parents = processEnvironment.spoolLocation.directories.filter {
      SystemCalls.resolved(Path($0))?.text.utf8.count ?? 0 <= Self.maxParentBytes
    }
    do throws(SystemError) {
      directory = try PrivateDirectory(
        prefix: "nacoscope-proxy-", in: parents.isEmpty ? ["/tmp"] : parents)
    } catch {
      throw RemoteFailure(FetchWords.noPlace(reason: SystemCalls.message(error.number)), language)
    }
    socket = directory.path.text + "/socket"
    let paths =
      "^/api/v1/namespaces/(\(namespaces.sorted().joined(separator: "|")))/pods/[^/]+/proxy"
      + "\(context.replacing(".", with: "[.]"))/v[123]/[a-z/]+$"
    // Gateways such as Rancher serve the API below a path.
    let proxy = [
      "proxy", "--unix-socket=\(socket)", "--accept-paths=\(paths)",
      "--reject-methods=^(PUT|PATCH|DELETE)$", "--append-server-path",
    ]
    child = try RemoteCommand.start(
      ["/bin/sh", "-c", Self.script, "sh", directory.path.text] + kubectl + proxy,
      .dialogue(mayPrompt: false), isVerbose: isVerbose, processEnvironment)
  }

  /// Also empties the pipes, to which `kubectl` logs each failed request.
  func poll() -> State {
    // It prints one line once it listens.
    while child.receive() != nil { isListening = true }
    if let status = child.pollStatus() {
      let failure = RemoteFailure(
        program: "kubectl", status: status, errors: child.capturedOutput, output: { [] }, language)
      return .failed(
        failure.map { ProxyWords.ended(reason: $0.message) }
          ?? FetchWords.exited(program: "kubectl", status: Int(status)))
    }
    if isListening { return .ready }
    let seconds = RemoteCommand.timeoutMs(mayAsk: false) / 1_000
    return MonotonicClock.milliseconds < deadline
      ? .starting : .failed(FetchWords.silent(program: "kubectl", seconds: seconds))
  }
}
