import Foundation
import Primitives
import TestSupport
import Testing

@testable import Input

/// A `LogMirror` whose remote script runs on this machine, and a tailer on its directory.
final class MirrorHarness {
  /// The programs that the script finds.
  enum Tools: CaseIterable {
    case system, busyBox
    /// A `dd` without `iflag=skip_bytes`.
    case oldDD

    static let busyBoxPath = "/bin/busybox"
    static let installed = allCases.filter {
      $0 != .busyBox || FileManager.default.isExecutableFile(atPath: busyBoxPath)
    }
  }

  let remote = ScratchDirectory()
  let local = ScratchDirectory()
  let mirror: LogMirror
  /// The text that the tailer has read, by log name.
  private(set) var tailed: [String: String] = [:]
  private let searchPath: String
  private var shell: ChildProcess?
  private var follower: LogFollower

  init(_ tools: Tools = .system, maxBytes: Int64 = 1 << 30) throws {
    remote.makeDirectory("logs")
    local.makeDirectory("bin")
    mirror = try LogMirror(root: Path(local.path("mirror")), maxBytes: maxBytes)
    follower = LogFollower([SourceArgument(node: "n", path: mirror.directory.text)])
    searchPath = local.path("bin") + (tools == .busyBox ? "" : ":/usr/bin:/bin")
    if tools == .busyBox {
      for name in ["sh", "find", "stat", "dd", "ls", "date", "dirname", "basename"] {
        local.link("bin/\(name)", to: Tools.busyBoxPath)
      }
    } else if tools == .oldDD {
      try install("dd", #"case "$*" in *iflag*) exit 1;; esac; exec /bin/dd "$@""#)
    }
  }

  /// Replaces a remote program by a script.
  func install(_ name: String, _ script: String) throws {
    try ShellScript.write(script, to: local.path("bin/\(name)"))
  }

  func disconnect() { shell = nil }

  /// Runs one update; `beforeRequests` may change the remote files or disconnect, which ends the update.
  func update(beforeRequests: (String) -> Void = { _ in }) throws {
    if shell == nil {
      let source = try #require(RemoteSource("docker://n" + remote.root))
      let words = ["env", "PATH=\(searchPath)"] + source.mirrorCommand(mayAsk: false).suffix(6)
      shell = try ChildProcess(words, input: [], .dialogue(mayPrompt: false))
      mirror.connect { Int64(time(nil)) }
    }
    mirror.update(minutes: 360)
    while mirror.isUpdating {
      // One request at a time keeps the order of events the same in every run.
      for request in mirror.requests().split(separator: 0x0A) {
        beforeRequests(String(decoding: request, as: UTF8.self))
        guard let shell else { return }
        shell.send(request + [0x0A])
        repeat {
          let descriptor = try #require(shell.replyDescriptor)
          try #require(SystemCalls.waitUntilReadable(descriptor, milliseconds: 120_000))
          try mirror.receive(try #require(shell.receive()))
        } while !mirror.unparsedOutput.isEmpty
      }
    }
  }

  func tail() {
    var buffer = [UInt8](repeating: 0, count: 64 * 1024)
    for case .grew(let source) in follower.poll() {
      reading: while true {
        switch unsafe buffer.withUnsafeMutableBytes({ unsafe follower.read(source, into: $0) }) {
        case .chunk(let chunk):
          tailed[follower.stream(source).name, default: ""] +=
            String(decoding: buffer[..<chunk.count], as: UTF8.self)
        case .failed(let error): Issue.record("\(error)")
        default: break reading
        }
      }
    }
    mirror.markRead()
  }

  func updateAndTail() throws {
    try update()
    tail()
  }

  /// Reads the directory from its start, as a restarted analysis does.
  func restartTailer() {
    follower = LogFollower([SourceArgument(node: "n", path: mirror.directory.text)])
    tailed = [:]
    tail()
  }

  /// The content of the mirror's directory, by relative path.
  var copies: [String: String] {
    var copies: [String: String] = [:]
    for name in FileManager.default.subpaths(atPath: mirror.directory.text) ?? [] {
      copies[name] = (try? SystemCalls.head(of: mirror.directory.appending(Path(name)), .max))
        .map { String(decoding: $0, as: UTF8.self) }
    }
    return copies
  }
}
