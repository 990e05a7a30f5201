import Foundation
import TestSupport

/// A nacoscope process that runs in the background during a test.
struct RunningTool {
  private let process: Process
  private let out: URL
  private let err: URL
  private let began = Date()

  /// Starts `nacoscope WORDS`, in English, and ends it after `body`.
  static func with(
    _ words: [String], environment: [String: String] = [:], _ body: (RunningTool) throws -> Void
  ) throws {
    try ScratchDirectory.with { folder in
      let (out, err) = (folder.appendingPathComponent("out"), folder.appendingPathComponent("err"))
      for file in [out, err] { try Data().write(to: file) }
      let process = Process()
      process.executableURL = URL(fileURLWithPath: ToolRunner.path)
      process.arguments = words
      process.environment = ["LC_ALL": "C.UTF-8", "PATH": "/usr/bin:/bin"].merging(environment) {
        $1
      }
      process.standardInput = FileHandle.nullDevice
      process.standardOutput = try FileHandle(forWritingTo: out)
      process.standardError = try FileHandle(forWritingTo: err)
      try process.runWithDeadline()
      defer {
        process.terminate()
        process.waitUntilExit()
      }
      try body(RunningTool(process: process, out: out, err: err))
    }
  }

  private init(process: Process, out: URL, err: URL) {
    self.process = process
    self.out = out
    self.err = err
  }

  /// The lines of stdout so far.
  func lines() throws -> [Substring] { try RunningTool.read(out) }

  /// The lines of stderr so far.
  func errorLines() throws -> [Substring] { try RunningTool.read(err) }

  private static func read(_ file: URL) throws -> [Substring] {
    String(decoding: try Data(contentsOf: file), as: UTF8.self).split(separator: "\n")
  }

  /// The exit status; nil while the process runs.
  var status: Int32? { process.isRunning ? nil : process.terminationStatus }

  func signal(_ number: Int32) { kill(process.processIdentifier, number) }

  /// Polls until the condition holds, or until a minute after the process started.
  func wait(until isSo: () throws -> Bool) throws {
    while try !isSo(), began.timeIntervalSinceNow > -60 { usleep(20_000) }
  }
}
