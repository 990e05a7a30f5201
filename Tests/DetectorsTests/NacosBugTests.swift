import Analysis
import Detectors
import Primitives
import Testing

@Suite("The table of bugs")
struct NacosBugTests {
  @Test(
    "A mechanism has a bug only on the affected releases",
    arguments: [
      ("sync-behind/retries", "2.1.0", 8099), ("sync-behind/retries", "2.1.1", nil),
      ("sync-behind", "2.0.3", nil),
      ("owner-unreachable", "1.3.0", nil), ("owner-unreachable", "1.3.2", 4510),
      ("dead-connection", "unknown", 10773),
      ("offline-record-expired", "2.2.3", 10975), ("offline-record-expired", "2.4.3", 11890),
      ("lost-in-restart", "2.5.5", nil), ("lost-in-restart", "3.0.3", 15857),
    ] as [(String, String, Int?)])
  func lookup(mechanism: String, version: String, issue: Int?) {
    #expect(NacosBug.behind(mechanism, on: ServerVersion(version))?.issue == issue)
  }

  @Test("An upgrade ends all bugs that a released version fixes")
  func upgrade() throws {
    let old = try #require(NacosBug.upgrade(from: ServerVersion(2, 0, 3)))
    #expect(old.bugs.map(\.issue) == [8099, 10975] && old.release == ServerVersion(2, 3))
    #expect(NacosBug.upgrade(from: ServerVersion(1, 4))?.release == ServerVersion(1, 4, 2))
    #expect(NacosBug.upgrade(from: ServerVersion(2, 5, 1)) == nil)
  }

  @Test("Every rule and variant in the table exists")
  func mechanisms() {
    let known = Rule.allCases.flatMap { rule in
      rule.descriptor.variants.map { NacosBug.mechanism(rule.rawValue, $0) }
    }
    let named = NacosBug.all.flatMap(\.shownBy).filter { !$0.contains(".") }
    #expect(Set(named).subtracting(known) == [])
  }

  @Test("The affected releases are formatted in both languages")
  func releases() {
    let byIssue = Dictionary(uniqueKeysWithValues: NacosBug.all.map { ($0.issue, $0.releases) })
    #expect(byIssue[4829]?.en == "up to 1.4.1")
    #expect(byIssue[5169]?.en == "2.0.0")
    #expect(byIssue[11890]?.zh == "2.0 至 3.2.4")
  }
}
