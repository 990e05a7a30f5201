import Detectors
import Events
import Primitives
import Testing

@Suite("The table of bugs")
struct NacosBugTests {
  @Test(
    "A mechanism has a bug only on the affected releases",
    arguments: [
      ("sync-behind/retries", "2.1.0", 8099), ("sync-behind/retries", "2.1.1", nil),
      ("sync-behind", "2.0.3", nil),
      ("owner-unreachable", "1.2.1", nil), ("owner-unreachable", "1.3.0", 4510),
      ("owner-unreachable", "1.3.2", 4364), ("owner-unreachable", "1.4.1", 4925),
      ("owner-unreachable", "1.4.2", nil),
      ("ghost-instance/deadClient", "1.4.3", 7698), ("ghost-instance/deadClient", "1.4.4", nil),
      ("dead-connection", "unknown", 10773),
      ("offline-record-expired", "2.2.3", 10975), ("offline-record-expired", "2.4.3", 11890),
      ("lost-in-restart", "2.5.5", nil), ("lost-in-restart", "3.0.3", 15857),
    ] as [(String, String, Int?)])
  func lookup(mechanism: String, version: String, issue: Int?) {
    #expect(NacosBug.behind(mechanism, on: ServerVersion(version))?.issue == issue)
  }

  @Test(
    "An upgrade stays on the branch while that has a fix",
    arguments: [
      ("1.3.0", [4829, 4510], "1.4.4"), ("1.4.2", [7698], "1.4.4"), ("1.4.4", nil, nil),
      ("2.0.3", [8099, 10975, 11890, 15857], "2.5.5"), ("2.5.1", [11890, 15857], "2.5.5"),
      ("2.5.5", [11890], "3.3.0"), ("3.0.3", [11890, 14992, 15857], "3.3.0"), ("3.3.1", nil, nil),
    ] as [(String, [Int]?, String?)])
  func upgrade(version: String, issues: [Int]?, release: String?) throws {
    let upgrade = NacosBug.upgrade(from: try #require(ServerVersion(version)))
    #expect(upgrade?.bugs.map(\.issue) == issues)
    #expect(upgrade?.release.text == release)
  }

  @Test("The upgrade for a bug ends it, and has no bug that is new or that its branch has fixed")
  func upgradeAddsNoBug() throws {
    let versions = NacosBug.all.flatMap { [$0.first ?? $0.last, $0.last] + $0.fixes }
    for version in versions.compactMap({ ServerVersion($0) }) {
      for bug in NacosBug.all where bug.affects(version) {
        let release = try #require(bug.upgrade(from: version))
        for kept in NacosBug.all where kept.affects(release) {
          #expect(kept != bug && kept.affects(version), "#\(kept.issue) in \(release.text)")
          #expect(!kept.fixes.contains { ServerVersion($0)?.major == release.major })
        }
      }
    }
  }

  @Test(
    "Advice that names a release to install agrees with the table",
    arguments: [
      ("half-open-connection/again", "2.1.2"), ("wrong-listing/copy", "2.2.3"),
      ("copy-failed/batch", "2.3.0"),
    ])
  func adviceOfRules(mechanism: String, version: String) throws {
    let version = try #require(ServerVersion(version))
    let release = try #require(NacosBug.behind(mechanism, on: version)?.upgrade(from: version))
    let advice = Rule.allCases.flatMap { rule in
      rule.descriptor.variants
        .filter { NacosBug.mechanism(rule.rawValue, $0) == mechanism }
        .flatMap { rule.descriptor.words($0).advice }
    }
    let step = try #require(advice.first)
    #expect(step.en.contains("to \(release.text)") && step.zh.contains(release.text))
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
