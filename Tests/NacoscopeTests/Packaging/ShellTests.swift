import Foundation
import Testing

@Suite("Completion scripts and the manual page work in real shells and man")
struct ShellTests {
  /// A Python script that types a line and a tab into a shell in a pseudo-terminal, and prints the output.
  private static let typist = """
    import os, pty, re, select, sys, time
    setup, typed, wanted = sys.argv[1:4]
    child, terminal = pty.fork()
    if child == 0:
        os.environ.update(TERM="dumb", PS1="> ", HOME="/nonexistent")
        os.execvp(sys.argv[4], sys.argv[4:])
    def read(sign, seconds=20):
        seen, end = b"", time.monotonic() + seconds
        while not re.search(sign, seen, re.S) and time.monotonic() < end:
            if select.select([terminal], [], [], 0.1)[0]:
                # A shell may ring, or go back and write a letter again.
                seen = re.sub(rb"[^\\x08]\\x08|\\x07", b"", seen + os.read(terminal, 4096))
        return seen
    os.write(terminal, setup.encode() + b"; echo rea''dy\\n")
    # It takes keys for itself once its prompt stands there.
    read(rb"\\nready.*> ")
    os.write(terminal, typed.encode() + b"\\t")
    sys.stdout.write(read(re.escape(wanted.encode())).decode(errors="replace"))
    os.close(terminal)
    """

  private static func exists(_ program: String) -> Bool {
    FileManager.default.isExecutableFile(atPath: "/usr/bin/\(program)")
  }

  /// Writes a shell's completion script to a temporary file and passes it to `body`.
  private func withScript<T>(_ shell: String, _ body: (URL) throws -> T) throws -> T {
    try ScratchDirectory.with { folder in
      let file = folder.appendingPathComponent("_nacoscope")
      let made = try ToolRunner.run(["help", "--completions", shell])
      #expect(made.status == 0 && made.err.isEmpty)
      try Data(made.out.utf8).write(to: file)
      return try body(file)
    }
  }

  @Test(
    "each completion script has valid syntax",
    arguments: ["bash", "zsh", "fish"].filter(exists))
  func parses(_ shell: String) throws {
    try withScript(shell) { file in
      let answer = try ToolRunner.run("/usr/bin/\(shell)", ["-n", file.path])
      #expect(answer.status == 0 && answer.err.isEmpty, "\(answer.err)")
    }
  }

  @Test(
    "bash and zsh complete what is typed",
    arguments: ["bash", "zsh"].filter(exists),
    [
      ("nacoscope fol", "follow"), ("nacoscope follow --until-i", "--until-idle"),
      ("nacoscope logs --lang=z", "--lang=zh"),
      ("nacoscope rules show offline-forg", "offline-forgotten"),
      ("nacoscope patterns show naming-distro.sync-c", "naming-distro.sync-cancelled"),
      ("nacoscope n1=/usr/shar", "n1=/usr/share/"),
    ]) func typed(_ shell: String, _ line: (typed: String, wanted: String)) throws
  {
    try withScript(shell) { file in
      let folder = URL(fileURLWithPath: ToolRunner.path).deletingLastPathComponent().path
      let (options, ready) =
        shell == "bash"
        ? (["--norc", "--noprofile"], "") : (["-f"], "autoload -Uz compinit; compinit -D; ")
      let answer = try ToolRunner.run(
        "/usr/bin/python3",
        [
          "-c", ShellTests.typist,
          "\(ready)PATH='\(folder)':$PATH; source '\(file.path)'", line.typed, line.wanted,
          "/usr/bin/\(shell)",
        ] + options + ["-i"])
      #expect(answer.out.contains(line.wanted), "\(answer.out) \(answer.err)")
    }
  }

  @Test("fish completes what is typed", .enabled(if: exists("fish"), "no fish"))
  func fish() throws {
    try withScript("fish") { file in
      let folder = URL(fileURLWithPath: ToolRunner.path).deletingLastPathComponent().path
      let answer = try ToolRunner.run(
        "/usr/bin/fish",
        [
          "--no-config", "-c",
          "set PATH '\(folder)' $PATH; source '\(file.path)'; complete -C 'nacoscope follow --until-i'",
        ])
      #expect(
        answer.out.hasPrefix("--until-idle\texit after SECONDS"), "\(answer.out) \(answer.err)")
    }
  }

  @Test(
    "man shows the page, and groff finds nothing wrong with it",
    .enabled(if: exists("man"), "no man"))
  func manual() throws {
    for (language, titles) in [
      ("en", ["SYNOPSIS", "COMMANDS", "OPTIONS", "EXIT STATUS", "EXAMPLES"]),
      ("zh", ["概要", "命令", "选项", "退出状态", "示例"]),
    ] {
      try ScratchDirectory.with { folder in
        let page = folder.appendingPathComponent("nacoscope.1")
        let text = try ToolRunner.run(["help", "--man", "--lang", language]).out
        try Data(text.utf8).write(to: page)
        let answer = try ToolRunner.run("/usr/bin/man", ["--warnings", "-l", page.path])
        #expect(answer.status == 0 && answer.err.isEmpty, "\(answer.err)")
        for title in titles { #expect(answer.out.contains("\n\(title)\n"), "\(title)") }
      }
    }
  }
}
