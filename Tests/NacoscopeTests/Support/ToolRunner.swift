import Foundation
import Synchronization
import TestSupport

@testable import Console
@testable import nacoscope

/// Runs a nacoscope command in the test process, or a program as a subprocess.
enum ToolRunner {
  private static let variables = [
    "LC_ALL": "C.UTF-8", "PATH": "/usr/bin:/bin", "TZ": "UTC", "PAGER": "",
  ]

  /// The executable, for tests of signals, pipes, terminals and packaging.
  static let path =
    Sweep.tool
    ?? URL(fileURLWithPath: "/proc/self/exe").resolvingSymlinksInPath()
    .deletingLastPathComponent().appendingPathComponent("nacoscope").path

  /// The exit status, stdout and stderr of a finished command.
  struct ProcessResult {
    var status: Int32
    var out: String
    var err: String
  }

  /// Runs nacoscope with these arguments and English output.
  ///
  /// The command has no standard input, and the output of the programs that it starts is not captured.
  static func run(_ words: [String], adding added: [String: String] = [:]) throws -> ProcessResult {
    if let tool = Sweep.tool { return try run(tool, words, adding: added) }
    let out = Mutex<[UInt8]>([])
    let err = Mutex<[UInt8]>([])
    var environment = ProcessEnvironment(
      words: words, environment: { added[$0] ?? variables[$0] },
      out: { bytes in
        out.withLock { $0 += bytes }
        return true
      }, err: { bytes in err.withLock { $0 += bytes } })
    environment.exists = { FileManager.default.fileExists(atPath: $0) }
    environment.directory = FileManager.default.currentDirectoryPath
    environment.now = WallClock.milliseconds / 1_000
    return ProcessResult(
      status: Nacoscope.run(environment, FixtureEngine()).rawValue,
      out: out.withLock { String(decoding: $0, as: UTF8.self) },
      err: err.withLock { String(decoding: $0, as: UTF8.self) })
  }

  /// Runs a program to its end; stdin is empty.
  static func run(_ program: String, _ words: [String], adding added: [String: String] = [:]) throws
    -> ProcessResult
  {
    let process = Process()
    process.executableURL = URL(fileURLWithPath: program)
    process.arguments = words
    process.environment = variables.merging(added) { $1 }
    process.standardInput = FileHandle.nullDevice
    return try ScratchDirectory.with { folder in
      // Use files, since the process would block on a full pipe.
      let (out, err) = (folder.appendingPathComponent("out"), folder.appendingPathComponent("err"))
      for file in [out, err] { try Data().write(to: file) }
      process.standardOutput = try FileHandle(forWritingTo: out)
      process.standardError = try FileHandle(forWritingTo: err)
      try process.runWithDeadline()
      process.waitUntilExit()
      return ProcessResult(
        status: process.terminationStatus,
        out: String(decoding: try Data(contentsOf: out), as: UTF8.self),
        err: String(decoding: try Data(contentsOf: err), as: UTF8.self))
    }
  }
}
