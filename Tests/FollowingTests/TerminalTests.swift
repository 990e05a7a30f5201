import Outputs
import Testing

@testable import Following

@Suite("The keys and frames of status --watch")
struct TerminalTests {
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
