import Outputs
import Testing

@testable import Console
@testable import Following
@testable import nacoscope

@Suite("status --watch")
struct WatchTests {
  @Test(
    "options for a single answer are refused",
    arguments: [
      ["--expect", "online"], ["--timeout", "5"], ["--settle", "5"], ["--until", "10:00"],
      ["--output", "a.json"], ["--format", "json"],
    ])
  func conflicts(option: [String]) {
    let process = FakeProcess()
    let environment = process.processEnvironment(
      ["status", "logs", "--watch"] + option, terminal: true)
    #expect(Nacoscope.run(environment, FakeEngine()) == .usage)
    #expect(process.err.contains("--watch") && process.err.contains(option[0]))
  }

  @Test(
    "it needs a terminal for the screen and the keys",
    arguments: [
      ("logs", false, "xterm", "needs a terminal"), ("logs", true, "dumb", "needs a terminal"),
      ("-", true, "xterm", "from the keyboard"),
    ])
  func terminal(source: String, isTerminal: Bool, kind: String, message: String) {
    let process = FakeProcess()
    var environment = process.processEnvironment(
      ["status", source, "--watch"], environment: ["TERM": kind], terminal: isTerminal)
    environment.inIsTerminal = true
    #expect(Nacoscope.run(environment, FakeEngine()) == .usage)
    #expect(process.err.contains(message) && process.out.isEmpty)
  }

  @Test("an escape sequence is one key, also if it is unknown")
  func keys() {
    let keys = Terminal.keys(in: Array("j\u{1B}[6~\u{1B}OQ\u{1B}[1;5A\u{1B}".utf8)[...])
    #expect(keys == ["j", "\u{1B}[6~", "\u{1B}OQ", "\u{1B}[1;5A", "\u{1B}"])
    #expect(keys.compactMap(Terminal.key) == [.character("j"), .pageDown, .back])
    let typed = Terminal.keys(in: Array("订\u{1}\u{7F}".utf8)[...])
    #expect(typed.compactMap(Terminal.key) == [.character("订"), .erase])
  }

  @Test("only changed lines are written")
  func updates() {
    #expect(Terminal.update(from: ["a", "b"], to: ["a", "b"]).isEmpty)
    #expect(Terminal.update(from: ["a", "b"], to: ["a", "c"]) == "\u{1B}[2;1H\u{1B}[Kc")
    #expect(Terminal.update(from: [], to: [""]) == "\u{1B}[1;1H\u{1B}[K")
  }
}
