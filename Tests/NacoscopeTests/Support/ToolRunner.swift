import Foundation
import ProcessSupport
import Glibc

/// Runs the built executable, or another program, as a subprocess.
enum ToolRunner {
  /// The executable under test: the absolute path in `NACOSCOPE_TEST_TOOL`, or else the one next to the test runner.
  static let path =
    ProcessInfo.processInfo.environment["NACOSCOPE_TEST_TOOL"]
    ?? URL(fileURLWithPath: "/proc/self/exe").resolvingSymlinksInPath()
    .deletingLastPathComponent().appendingPathComponent("nacoscope").path

  /// The exit status, stdout and stderr of a finished process.
  struct ProcessResult {
    var status: Int32
    var out: String
    var err: String
  }

  /// Runs nacoscope with these arguments and English output.
  static func run(_ words: [String]) throws -> ProcessResult { try run(path, words) }

  /// Runs a program to its end; stdin is empty.
  static func run(_ program: String, _ words: [String]) throws -> ProcessResult {
    let process = Process()
    process.executableURL = URL(fileURLWithPath: program)
    process.arguments = words
    process.environment = ["LC_ALL": "C.UTF-8", "PATH": "/usr/bin:/bin", "TZ": "UTC", "PAGER": ""]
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
