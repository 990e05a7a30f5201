import Testing

@testable import Console
@testable import nacoscope

@Suite("An option without effect causes a warning, not an error")
struct IneffectiveOptionTests {
  private func run(_ line: String, _ quiet: [String] = []) -> (status: Status, err: String) {
    let desk = FakeProcess()
    let words = line.split(separator: " ").map(String.init)
    return (Nacoscope.run(desk.processEnvironment(words + quiet), FakeEngine()), desk.err)
  }

  @Test(arguments: [
    (
      "follow logs --format md",
      "'--format md' has no effect: follow prints findings as text; use -o FILE or -o - for a report"
    ),
    (
      "follow logs --brief",
      "'--brief' has no effect: follow prints findings as text; use -o FILE or -o - for a report"
    ),
    (
      "logs --only log-gap --limit sync-delay.ms=3",
      "'--limit sync-delay.ms=3' has no effect: --only excludes the rule"
    ),
    (
      "logs --skip sync-delay --limit sync-delay.ms=3",
      "'--limit sync-delay.ms=3' has no effect: --skip excludes the rule"
    ),
    (
      "logs --zone n1=UTC --zone n1=+8 --zone +9",
      "'--zone' is given more than once for n1; the last one is used"
    ),
    ("logs --color always", "'--color always' has no effect: this output has no colours"),
    (
      "follow logs --progress always",
      "'--progress always' has no effect: follow shows no progress"
    ),
    ("rules list -v", "'-v' has no effect: 'rules' has no more details"),
  ]) func warns(_ line: String, _ remark: String) {
    #expect(run(line) == (.finished, remark + "\n"))
    if !line.hasSuffix("-v") { #expect(run(line, ["-q"]) == (.finished, "")) }
  }

  @Test(arguments: [
    "follow logs -o - --format json", "trace x logs --color always", "logs --color never",
    "logs --brief --color always",
    "logs --only log-gap --limit log-gap.ms=3", "rules list --lang zh", "help --lang zh_CN",
  ]) func effective(_ line: String) {
    #expect(run(line) == (.finished, ""))
  }
}
