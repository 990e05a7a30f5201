import Primitives
import Testing

@testable import Outputs
@testable import Samples

@Suite("Escaping makes text safe for one syntax and leaves it readable")
struct EscapingTests {
  @Test(
    "inline markdown",
    arguments: [
      ("DEFAULT_GROUP of 10.0.1.21:8080", "DEFAULT_GROUP of 10.0.1.21:8080"),
      ("_x_ __y__", "\\_x\\_ \\_\\_y\\_\\_"),
      ("a*b`c[d]|e~f\\g$h", "a\\*b\\`c\\[d\\]\\|e\\~f\\\\g\\$h"),
      ("<b> & &amp; -> x", "&lt;b> & &amp;amp; -> x"),
      ("see http://x/y now", "see `http://x/y` now"),
      ("DEFAULT_GROUP@@orders", "`DEFAULT_GROUP@@orders`"), ("10.0.1.21#8080", "`10.0.1.21#8080`"),
      ("# x", "\\# x"), ("- x", "\\- x"), ("-5 ms", "-5 ms"), ("+08:00", "+08:00"),
      ("1. x", "1\\. x"),
      ("1.5 s", "1.5 s"), ("> x", "\\> x"), ("a\nb\tc", "a\\\\nb\\\\tc"),
      ("a\u{1B}[2Jb", "a\\\\x1b\\[2Jb"),
      ("中文，实例", "中文，实例"),
    ])
  func inline(_ text: String, _ expected: String) { #expect(Escaping.inline(text) == expected) }

  @Test(
    "code spans",
    arguments: [
      ("orders", "`orders`"), ("a`b", "``a`b``"), ("`", "`` ` ``"), ("a``b`", "``` a``b` ```"),
      ("a|b", "`a\\|b`"), (" a ", "`  a  `"), ("", "–"), ("<i>", "`<i>`"), ("a\nb", "`a\\nb`"),
    ])
  func code(_ text: String, _ expected: String) { #expect(Escaping.code(text) == expected) }

  @Test("a code fence is longer than any run of backticks inside it")
  func fence() {
    #expect(Escaping.fence("a\nb\n") == ["```text", "a\nb", "```"])
    #expect(Escaping.fence("```\nx\r\n````") == ["`````text", "```\nx\\r\n````", "`````"])
  }

  @Test(
    "invisible characters become escape sequences",
    arguments: [
      ("\u{1B}[2J", "\\x1b[2J"), ("\u{9B}", "\\x9b"), ("\u{0}", "\\x00"), ("\u{7F}", "\\x7f"),
      ("\u{202E}x", "\\u202ex"), ("\u{2066}", "\\u2066"), ("a\u{200B}b", "a\\u200bb"),
      ("\u{FEFF}", "\\ufeff"), ("\u{E0041}", "\\u{e0041}"), ("a\tb\r\n", "a\\tb\\r\\n"),
      ("实例", "实例"),
      ("é", "é"),
    ])
  func visible(_ text: String, _ expected: String) {
    #expect(Escaping.visible(text) == expected)
    #expect(Escaping.terminal(text) == expected)
  }

  @Test(
    "shell words",
    arguments: [
      ("node1", "node1"), ("", "''"), ("a b", "'a b'"), ("it's", "'it'\\''s'"),
      ("$(x)`y`", "'$(x)`y`'"),
      ("~root", "'~root'"), ("a\nb", "'a''\n''b'"), ("a\u{1B}b", "'a'\"$(printf '\\033')\"'b'"),
      ("node1=/var/log", "node1=/var/log"),
    ])
  func shell(_ text: String, _ expected: String) { #expect(Escaping.shell(text) == expected) }

  @Test("clipping counts characters and marks the cut")
  func clip() {
    #expect("abcdef".clipped(to: 4) == "abc…")
    #expect("abcd".clipped(to: 4) == "abcd")
    #expect("abcdefghij".clippedInside(to: 7) == "abcd…ij")
  }
}
