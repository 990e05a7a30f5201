import Cluster
import Detectors
import Primitives
import Testing

@testable import Diagnosis
@testable import Outputs
@testable import Samples

@Suite("What successive answers of the members prove")
struct RegistryTests {
  private static let start: Int64 = 1_790_000_000_000
  private static let addresses = ["10.0.0.1:8848", "10.0.0.2:8848", "10.0.0.3:8848"]
  private static let service = Registry.Service(namespace: "public", group: "G", name: "pay")
  private static let pod = Registry.Address(ip: "10.6.1.1", port: 80)

  /// Records a full read in which every member has the pod offline, and the third is outside its group unless `isWell`.
  private func read(
    _ registry: inout Registry, atSecond second: Int64, isWell: Bool = true,
    holders: [String]? = nil,
    silent: String? = nil, change: (inout [Registry.Member]) -> Void = { _ in }
  ) {
    let (time, all) = (Self.start + second * 1_000, Self.addresses)
    var members = all.map { address in
      var member = Registry.Member(address: address, version: "2.5.1")
      var view = MemberView(address: address, version: "2.5.1")
      view.members = Dictionary(uniqueKeysWithValues: all.map { ($0, .up) })
      let group = MemberView.RaftGroup(
        leader: all[0], term: 1, members: isWell ? all : Array(all.dropLast()))
      view.groups = ["naming_instance_metadata": group]
      member.facts.view = view
      return member
    }
    change(&members)
    registry.setMembers(members)
    var listing = Registry.Listing(state: .offline, weight: 1)
    listing.holders = holders
    for address in all where address != silent {
      registry.record(
        [Self.service: [Self.pod: listing]], of: address, about: nil, at: time, watched: nil)
    }
    registry.setFailures(silent.map { [$0: Bilingual("no answer")] } ?? [:], at: time)
    registry.setNamespaces(["public"], at: time)
    registry.finishRead(
      of: nil, during: time...time, .init(differenceMs: 5_000, faultMs: 30_000, healthMs: 30_000))
  }

  private func report(_ registry: Registry) -> Facts {
    var report = Facts()
    report.status = ClusterStatus()
    report = report.applying(registry, withFindings: true)
    return report
  }

  private func verdict(_ registry: Registry) -> StatusVerdict {
    StatusVerdict(
      report(registry), StatusQuery(), expecting: StatusExpectation(.offline, of: "10.6.1.1:80"))
  }

  @Test("a fault of the members counts once it has lasted, and ends with a complete read")
  func lasting() {
    var registry = Registry()
    read(&registry, atSecond: 0, isWell: false)
    read(&registry, atSecond: 15, isWell: false)
    #expect(report(registry).nodeProblems.isEmpty)
    read(&registry, atSecond: 30, isWell: false)
    #expect(report(registry).tasks.count == 1)
    read(&registry, atSecond: 45, silent: Self.addresses[1])
    #expect(report(registry).nodeProblems.map(\.isOver) == [false])
    read(&registry, atSecond: 60)
    #expect(report(registry).nodeProblems.map(\.isOver) == [true])
  }

  @Test("weight 0 on any member is not online")
  func weight() {
    var registry = Registry()
    read(&registry, atSecond: 0)
    for (address, weight) in zip(Self.addresses, [0.0, 1, 1]) {
      let lists = [Self.service: [Self.pod: Registry.Listing(state: .online, weight: weight)]]
      registry.record(lists, of: address, about: nil, at: Self.start, watched: nil)
    }
    let expectation = StatusExpectation(.online, of: "10.6.1.1:80")
    #expect(StatusVerdict(report(registry), StatusQuery(), expecting: expectation).outcome == .no)
  }

  @Test("a member that is back has half a minute to load its copy")
  func loading() {
    var registry = Registry()
    read(&registry, atSecond: 0, silent: Self.addresses[2])
    func differences(atSecond second: Int64) -> Int {
      let time = Self.start + second * 1_000
      let lists = [Self.service: [Self.pod: Registry.Listing(state: .online, weight: 1)]]
      for address in Self.addresses {
        registry.record(
          address == Self.addresses[2] ? [:] : lists, of: address, about: nil, at: time,
          watched: nil)
      }
      registry.setFailures([:], at: time)
      registry.finishRead(
        of: nil, during: time...time, .init(differenceMs: 5_000, faultMs: 30_000, healthMs: 0))
      return registry.differences.lasting.count
    }
    #expect([10, 20, 40].map(differences) == [0, 0, 1])
  }

  @Test("stored answers and the state of follow keep a fault with its id")
  func stored() throws {
    var registry = Registry()
    for second: Int64 in [0, 30] {
      read(&registry, atSecond: second, isWell: false) { $0[1].facts.switches.pushes = false }
    }
    let original = report(registry)
    let collected = report(try #require(Registry(json: registry.json)))
    #expect(collected.nodeProblems.map(\.id) == original.nodeProblems.map(\.id))
    #expect(collected.members.map(\.role) == [.leader, .follower, .outside])
    #expect(collected.risks.contains { $0.matches(.clusterRisk, .pushEnabled) })
    var resumed = try #require(Registry(json: registry.lastingDifferences.json))
    read(&resumed, atSecond: 90, isWell: false)
    #expect(report(resumed).nodeProblems.map(\.id) == original.nodeProblems.map(\.id))
  }

  @Test(
    "two publishers delay a pass, unless one process opened both at once",
    arguments: [([-20], true), ([-900, -20], false), ([-900, -899], true)] as [([Int64], Bool)])
  func publishers(openedAtSeconds: [Int64], passes: Bool) {
    var registry = Registry()
    read(
      &registry, atSecond: 0,
      holders: openedAtSeconds.map { "\(Self.start + $0 * 1_000)_10.6.1.1_4\(-$0)" })
    #expect(verdict(registry).outcome == (passes ? .yes : .no))
  }

  @Test("without publishers, the start of one member delays a pass, and an election does not")
  func recentStart() {
    func outcome(changedAtSeconds: [Int64]) -> StatusOutcome {
      var registry = Registry()
      read(&registry, atSecond: 0) { members in
        for index in members.indices {
          members[index].facts.changedAt = Self.start + changedAtSeconds[index] * 1_000
        }
      }
      return verdict(registry).outcome
    }
    #expect(outcome(changedAtSeconds: [-900, -900, -60]) == .no)
    #expect(outcome(changedAtSeconds: [-61, -62, -60]) == .yes)
    #expect(outcome(changedAtSeconds: [-900, -900, -210]) == .yes)
  }

  @Test("the wait for a second copy names the restarted node, if answers or logs show it")
  func restartedNode() {
    func headline(changedAtSeconds: [Int64], downAtSecond: Int64? = nil) -> String {
      var registry = Registry()
      read(&registry, atSecond: 0) { members in
        for index in members.indices {
          members[index].facts.changedAt = Self.start + changedAtSeconds[index] * 1_000
        }
      }
      var report = report(registry)
      if let from = downAtSecond.map({ Self.start + $0 * 1_000 }) {
        report.nodeProblems = [
          .init(
            kind: .down, nodes: ["west"], interval: .init(from: from, to: from + 30_000),
            isOver: true)
        ]
      }
      let expectation = StatusExpectation(.offline, of: "10.6.1.1:80")
      let verdict = StatusVerdict(report, StatusQuery(), expecting: expectation)
      return Redactor.verbatim.both(verdict.headline).en
    }
    #expect(headline(changedAtSeconds: [-900, -900, -60]).contains("restart of 10.0.0.3"))
    let ambiguous: [Int64] = [-900, -61, -60]
    #expect(headline(changedAtSeconds: ambiguous).contains("restart of a node,"))
    #expect(headline(changedAtSeconds: ambiguous, downAtSecond: -90).contains("restart of west,"))
    #expect(headline(changedAtSeconds: ambiguous, downAtSecond: -900).contains("of a node,"))
  }
}
