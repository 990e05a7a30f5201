import Events
import Testing

@Suite("Timers depend on the version and on the number of members")
struct TimingTests {
  @Test(
    "A round of member reports takes two seconds for each peer",
    arguments: [(2, 2), (3, 4), (5, 8), (7, 12)])
  func round(members: Int, seconds: Int64) {
    let timing = NacosTiming(isV1: false, memberCount: members)
    #expect(timing.reportRound == seconds * 1_000)
    #expect(Tolerance(memberCount: members).detection > timing.memberDrop)
  }

  @Test("The delays are those of docs/contributing/nacos.md")
  func delays() {
    #expect([Tolerance(isV1: true).late, Tolerance(isV1: true).split] == [5_000, 12_000])
    #expect([Tolerance().late, Tolerance().split] == [3_000, 10_000])
  }
}
