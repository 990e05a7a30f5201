import Foundation
import TestSupport
import Testing

@Suite("The checks before a release")
struct ReleaseCheckTests {
  private func path(_ name: String) -> String { Fixture.package.appendingPathComponent(name).path }

  @Test("a tag must match the version that the program prints")
  func tag() throws {
    let words = try ToolRunner.run(["--version"]).out.split(whereSeparator: \.isWhitespace)
    let version = try #require(words.dropFirst().first)
    #expect(try ToolRunner.run(path("tools/release/check-tag"), ["v\(version)"]).status == 0)
    for tag in ["\(version)", "v\(version)1", "v0.0.1"] {
      let result = try ToolRunner.run(path("tools/release/check-tag"), [tag])
      #expect(result.status == 1 && result.err.contains("Use the tag v\(version),"))
    }
  }

  @Test("a release needs a reason for over 10 % more instructions, and then sets the counts")
  func instructions() throws {
    let script = """
      mkdir -p tools/release tools/benchmarks && cp "$1" tools/release && git init -q
      printf '# heading\\nbusy 10\\n' >tools/benchmarks/instructions.threshold
      commit() { git -c user.name=test -c user.email=test@example.org commit -q --allow-empty -m Release -m "$1"; }
      check() { echo "$1 instructions per byte" >counts; tools/release/check-instructions $2 counts >&2; printf $?; }
      commit ''; check 'busy: 10.9'; check 'busy: 11.1'
      commit 'Instructions: follows every instance'; check 'busy: 11.1'; check 'quiet: 1'
      commit ''; check 'busy: 11.1' --record; check 'busy: 12'
      """
    try ScratchDirectory.with { folder in
      let result = try ToolRunner.run(
        "/bin/bash",
        [
          "-c", "cd \"$0\" || exit\n" + script, folder.path,
          path("tools/release/check-instructions"),
        ])
      #expect(result.out == "010100", "\(result.err)")
    }
  }

  @Test("the compatibility check reports each kind of break, and allows additions")
  func compatibility() throws {
    let script = """
      case $1 in
        json) echo '{"count": "3", "added": 1}' ;;
        csv) echo time,added ;;
        follow) echo '{"change": "new", "id": "f-0123456789abcdef"}' ;;
        *) exit 64 ;;
      esac
      """
    let files = [
      "old/state/nacoscope.state": "f-0123456789abcdef 1 0",
      "old/calls.json": """
      {"tables": ["events.time"], "calls": [
        {"name": "a", "words": ["json"], "kind": "json", "exit": 0,
         "shape": {".count": ["number"], ".nodes": ["list"], ".nodes.[]": ["text"]}},
        {"name": "b", "words": ["csv"], "kind": "csv", "exit": 0, "shape": ["time", "node"]},
        {"name": "c", "words": ["gone"], "kind": "jsonl", "exit": 0, "shape": {"": ["object"]}}]}
      """,
    ]
    try ScratchDirectory.with { folder in
      let program = folder.path + "/program"
      let arguments = ["--tool", program, "--releases", folder.path]
      let empty = try ToolRunner.run(path("Tests/compat/check.py"), arguments)
      #expect(empty.status == 2 && empty.err.contains("no release is recorded"))

      try FileManager.default.createDirectory(
        atPath: folder.path + "/old/state", withIntermediateDirectories: true)
      for (name, text) in files {
        try Data(text.utf8).write(to: folder.appendingPathComponent(name))
      }
      try ShellScript.write(script, to: program)
      let result = try ToolRunner.run(path("Tests/compat/check.py"), arguments)
      #expect(result.status == 1, "\(result.err)")
      #expect(
        result.out == """
          old: INCOMPATIBLE
            a: key .count is text, was number
            a: key .nodes is missing
            b: column node is missing
            c: exit status 64, was 0
            c: prints nothing
            SQLite: column events.time is missing
            stored state: finding f-0123456789abcdef is reported again

          """)
    }
  }
}
