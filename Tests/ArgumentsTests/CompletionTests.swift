import Testing

@testable import Arguments

@Suite("Shell completion follows the command table")
struct CompletionTests {
  private static let names: [CompletionNameKind: [String]] = [
    .rules: ["log-gap", "sync-delay"], .patterns: ["raft.leader"], .limits: ["sync-delay.late="],
    .kinds: ["push", "register"], .logs: ["access"], .zones: ["Asia/Shanghai", "UTC"],
    .nodes: ["node1", "node2"], .rulesAndKinds: ["log-gap", "sync-delay", "cut-off"],
  ]

  private func complete(_ words: String...) -> Completion {
    Completion(CommandTable.sample, words) { kind in
      (CompletionTests.names[kind] ?? []).map { Completion.Candidate($0) }
    }
  }

  private func words(_ completion: Completion) -> [String] { completion.words.map(\.word) }

  @Test("the first word is a command or a source") func first() {
    #expect(words(complete("")) == CommandTable.sample.commandNames)
    #expect(complete("").paths == .files)
    #expect(words(complete("e")) == ["events", "explain"])
  }

  @Test("options are those of the command, and are offered once unless they repeat")
  func options() {
    #expect(words(complete("follow", "--fr")) == ["--from"])
    #expect(words(complete("analyze", "--fr")).isEmpty)
    #expect(words(complete("logs", "--ma")) == ["--mask"])
    #expect(words(complete("logs", "--mask", "addresses", "--ma")).isEmpty)
    #expect(words(complete("logs", "--only", "log-gap", "--on")).contains("--only"))
    #expect(words(complete("logs", "--no")) == ["--no-redact"])
    #expect(words(complete("logs", "--", "--fo")).isEmpty)
  }

  @Test(
    "values are those that the option takes",
    arguments: [
      (["--lang", ""], ["en", "zh"]), (["--format=bri"], ["--format=brief"]),
      (["--only", "s"], ["sync-delay"]), (["--limit", ""], ["sync-delay.late="]),
      (["events", "--kind", ""], ["push", "register"]), (["explain", "--log", ""], ["access"]),
      (["events", "--node", ""], ["node1", "node2"]), (["--clock", "node1"], ["node1="]),
      (["--zone", ""], ["Asia/Shanghai", "UTC", "node1=", "node2="]),
      (["--zone", "node1=A"], ["node1=Asia/Shanghai"]),
      (["--zone=node1=A"], ["--zone=node1=Asia/Shanghai"]), (["--threads", ""], []),
    ]) func values(_ typed: [String], _ offered: [String])
  {
    let completion = Completion(CommandTable.sample, typed) { kind in
      (CompletionTests.names[kind] ?? []).map { Completion.Candidate($0) }
    }
    #expect(words(completion) == offered)
    #expect(completion.paths == nil)
  }

  @Test("files and directories are left to the shell") func paths() {
    #expect(complete("-o", "").paths == .files)
    #expect(complete("--layout=").paths == .files)
    #expect(complete("follow", "--state", "").paths == .directories)
    #expect(complete("logs", "").paths == .files)
    #expect(complete("patterns", "list", "").paths == nil)
    #expect(complete("follow", "--state", "").text == "\tdirectories\n")
  }

  @Test("subcommands and their operands are completed") func verbs() {
    #expect(words(complete("rules", "")) == ["list", "show"])
    #expect(words(complete("rules", "show", "l")) == ["log-gap"])
    #expect(words(complete("rules", "show", "log-gap", "")).isEmpty)
    #expect(words(complete("patterns", "show", "")) == ["raft.leader"])
    #expect(words(complete("help", "fo")) == ["follow"])
  }

  @Test("every text option except free-form ones has completions") func whole() {
    // Free-form values.
    let free = ["WHAT", "NAME", "ID", "HOST:PORT"]
    for option in CommandTable.sample.options {
      guard case .text(let placeholder) = option.value, !free.contains(placeholder) else {
        continue
      }
      let command = CommandTable.sample.commandNames.first(where: option.commands.contains) ?? ""
      let completion = complete(command, "--" + option.name, "")
      #expect(!completion.words.isEmpty || completion.paths != nil, "--\(option.name)")
    }
  }
}
