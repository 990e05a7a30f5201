import Testing

@testable import Console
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

}
