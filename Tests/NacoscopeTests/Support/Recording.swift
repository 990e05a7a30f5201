import Cluster
import Detectors
import Foundation
import Input
import Outputs
import Testing

@testable import Pipeline

/// The logs of a cluster with a fault: a capture in `Tests/accuracy/`, or lines written by a test.
enum Recording: Sendable {
  case packed(archive: String, directory: String)
  case written([String: String])

  /// The capture `SET/VERSION/NAME`.
  static func capture(_ set: String, _ version: String, _ name: String) -> Recording {
    .packed(archive: "captures/\(set)/\(version)-\(name)", directory: "\(version)/\(name)")
  }

  /// The report, and the node problems that would be found with only some of the causes.
  func analysed() throws -> (report: Facts, problems: ([NodeCause]) -> [NodeProblem]) {
    try ScratchDirectory.with { folder in
      let root = try write(to: folder)
      var run = BatchRun(Self.options(for: root), Analysis.patterns)
      let report = run.run()
      let cluster = run.analyzer.clusterState
      let findings = run.analyzer.standing.map { $0.healedIfQuiet(cluster) }
      return (report, { NodeProblemFinder.of(findings, at: cluster.now, cluster, among: $0) })
    }
  }

  /// The report on the logs in `root` as they were at a time of the nodes, such as `2026-11-23 07:21:00`.
  static func report(of root: URL, until time: String? = nil) -> Facts {
    var options = options(for: root)
    if let time {
      let date = ISO8601DateFormatter().date(from: time.replacing(" ", with: "T") + "Z")
      options.until = date.map { .local(Int64($0.timeIntervalSince1970) * 1_000) }
      options.stopsAtUntil = true
    }
    var run = BatchRun(options, Analysis.patterns)
    return run.run()
  }

  private static func options(for root: URL) -> RunOptions {
    var options = RunOptions()
    options.sources = Fixture.names(in: root).filter { $0.hasPrefix("node") || $0.hasPrefix("10.") }
      .map { SourceArgument(path: root.appendingPathComponent($0).path) }
    return options
  }

  /// Writes the logs below `folder`, and returns the directory of the nodes.
  func write(to folder: URL) throws -> URL {
    switch self {
    case .packed(let archive, let directory):
      let file = Fixture.package.appendingPathComponent("Tests/accuracy/\(archive).tar.xz")
      let result = try ToolRunner.run(
        "/usr/bin/python3", ["-m", "tarfile", "-e", file.path, folder.path])
      try #require(result.status == 0, "\(result.err)")
      return folder.appendingPathComponent(directory)
    case .written(let logs):
      for (name, text) in logs {
        let file = folder.appendingPathComponent(name)
        try FileManager.default.createDirectory(
          at: file.deletingLastPathComponent(), withIntermediateDirectories: true)
        try text.write(to: file, atomically: true, encoding: .utf8)
      }
      return folder
    }
  }
}
