import Foundation
import Testing

/// What an operator types, as a Bash script that fails if the program is wrong.
struct ShellCase: CustomTestStringConvertible, Sendable {
  let testDescription: String
  let script: String

  init(_ name: String, _ script: String) { (testDescription, self.script) = (name, script) }

  /// `exits N COMMAND…` requires that status, and saves the output in the file `said`.
  private static let prelude = #"""
    tool=$1 fixtures=$2; cd "$3"
    trap '{ echo "failed: $BASH_COMMAND"; head -c 2000 said; } >&2' ERR
    nacoscope() { "$tool" "$@"; }
    exits() { local status=0; "${@:2}" >said 2>&1 || status=$?; [ $status = "$1" ]; }

    """#

  /// Runs a script in `folder`, and returns its output.
  @discardableResult
  static func run(_ script: String, in folder: URL) throws -> String {
    let result = try ToolRunner.run(
      "/bin/bash",
      ["-Eec", prelude + script, "bash", ToolRunner.path, Fixture.root.path, folder.path])
    try #require(result.status == 0, "\(result.err)")
    return result.out
  }
}

extension CommandReport {
  /// Analyses a source in `folder`, or its content through a pipe.
  init(of source: String, in folder: URL, isPiped: Bool) throws {
    guard isPiped else {
      try self.init(folder.appending(path: source))
      return
    }
    try self.init(
      json: ShellCase.run(
        "cat \(source) | nacoscope - --format json --fail-on never || [ $? = 2 ]", in: folder))
  }
}
