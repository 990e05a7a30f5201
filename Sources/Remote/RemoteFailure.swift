package import Input
import Outputs
package import Primitives

/// The reason why `ssh`, `kubectl` or `docker` failed.
package struct RemoteFailure: Error {
  package let message: String
  /// Whether the status of the pod suggests that it is no Nacos server.
  var isOfOtherPod = false

  /// Whether `ssh` would have asked something: a password, or whether to trust the host.
  ///
  /// A server also refuses the login when the agent offers too many keys.
  var needsLogin: Bool {
    failed(with: "Permission denied (", "Host key", "Too many authentication failures")
  }
  var hasRemoteCommand: Bool { failed(with: "command-line and remote command") }

  /// Whether the remote shell ran but could not access the path; the reason is in the remote locale.
  var lacksPath: Bool { message.hasPrefix("ls: ") }

  /// Whether the container exists, but `exec` cannot enter it.
  var isStopped: Bool {
    failed(
      with: "not running", "is restarting", "is paused", "container not found", "completed pod",
      "CONTAINER_EXITED", "not created or running", "on running containers", "in a stopped")
  }

  /// Whether the container has finished, or lacks a shell or the Nacos log directory, so that it probably does not run Nacos.
  var lacksInstallation: Bool {
    isOfOtherPod || failed(with: "not found in $PATH", "completed pod")
      || failed(with: "ls: ") && failed(with: "No such file")
  }

  /// Whether the error contains one of `messages`; `ssh`, `kubectl` and `docker` do not distinguish errors by exit
  /// status.
  private func failed(with messages: String...) -> Bool {
    messages.contains { message.contains($0) }
  }
}

extension RemoteFailure {
  package init(_ words: Bilingual, _ language: Language) { message = language.pick(words) }

  /// The failure of a program that has exited, or nil if it succeeded.
  package init?(
    program: String, status: Int32, errors: [UInt8], output: () -> [UInt8], _ language: Language
  ) {
    // Docker reports on standard output that it cannot start the shell.
    let output = [126, 127].contains(status) ? output() : []
    let answer = errors + (output.count < 1_024 ? output : [])
    let said = RemoteFailure.errorMessage(in: answer, hasFailed: status != 0)
    if said == nil, status == 0 { return nil }
    let wasKilled = program == "kubectl" && status == 137
    message =
      said
      ?? language.pick(
        wasKilled
          ? FetchWords.shellKilled : FetchWords.exited(program: program, status: Int(status)))
  }

  /// Extracts the error from a command's stderr: the lines about unreadable files, or else the last line.
  ///
  /// The status of `find` is lost. The last lines of `kubectl` and `tar` say only that something failed.
  private static func errorMessage(in answer: [UInt8], hasFailed: Bool) -> String? {
    let empty = [
      "command terminated", "tar: Exiting", "changed as we read", "Defaulted container",
      "Defaulting container", "to see all of the containers", RemoteSource.olderLogsMark,
    ]
    let lines = String(decoding: answer, as: UTF8.self).split(whereSeparator: \.isNewline)
      .filter { !empty.contains(where: $0.contains) }
    let files = lines.filter { $0.hasPrefix("find:") || hasFailed && $0.hasPrefix("tar:") }
    // `ssh` writes this after the line with the reason.
    let last =
      lines.last?.hasPrefix("Disconnected from ") == true && lines.count > 1
      ? lines.dropLast() : lines[...]
    let said = files.isEmpty && hasFailed ? last.suffix(1) : files[...]
    return said.isEmpty ? nil : said.joined(separator: "; ").clipped(to: 400)
  }
}

extension RemoteSource {
  /// The name without digits, which the replicas of a StatefulSet share.
  package static func stem(ofPod name: String) -> String { name.filter { !$0.isNumber } }

  /// Whether this pod matches an address but runs something else than Nacos, such as the operator or MySQL.
  ///
  /// A pod always counts as a node if its name differs only in digits from that of a pod with logs.
  func runsSomethingElse(among pods: [(pod: RemoteSource, failure: RemoteFailure?)]) -> Bool {
    let servers = pods.filter { $0.failure?.lacksInstallation != true }.map {
      Self.stem(ofPod: $0.pod.name)
    }
    return !servers.isEmpty && !servers.contains(Self.stem(ofPod: name))
  }
}
