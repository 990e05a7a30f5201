import Detectors
import Primitives
import Testing

@testable import Diagnosis
@testable import Outputs
@testable import Samples

/// Five members that `follow` asks every 15 s, without any log.
private struct AskedCluster {
  var registry = Registry()
  var feed = FollowFeed()
  var second: Int64 = 0
  var silent: Set<Int> = []
  /// True if the silent members refuse the connection, as a stopped process does.
  var isRefused = false
  /// The members that each one calls down.
  var down: [Int: Set<Int>] = [:]
  /// The hosts of the instances that each member lists.
  var hosts = Array(repeating: Set(1...40), count: 5)

  /// Stops one member, which all others miss; nil starts it again.
  mutating func stop(_ member: Int?) {
    (silent, isRefused) = (member.map { [$0] } ?? [], true)
    down = Dictionary(firstOf: (0..<5).map { ($0, silent) })
  }

  static func address(_ member: Int) -> String {
    "nacos-\(member).nacos-headless.default.svc.cluster.local:8848"
  }

  var report: Facts {
    var report = Facts()
    report = report.applying(registry, withFindings: true)
    return report
  }

  /// The first lines of the messages of so many reads, without their times.
  mutating func read(_ count: Int) -> [String] {
    (0..<count).flatMap { _ in
      second += 15
      record(at: 1_790_000_000_000 + second * 1_000)
      let report = report
      var lines: [String] = []
      _ = feed.update(
        Diagnosis(report), at: FollowMoment(of: report, reached: Instant.distantPast.milliseconds),
        deliver: {
          let words = $0.text(RenderOptions()).prefix { $0 != "\n" }.split(separator: " ")
          lines.append(words.dropFirst().joined(separator: " "))
          return true
        })
      return lines
    }
  }

  private mutating func record(at time: Int64) {
    registry.setMembers(
      (0..<5).map { number in
        var member = Registry.Member(address: Self.address(number), version: "3.3.0")
        var view = MemberView(address: member.address, version: "3.3.0")
        let missed = down[number, default: []]
        view.members = Dictionary(
          firstOf: (0..<5).map { (Self.address($0), missed.contains($0) ? .down : .up) })
        member.facts.view = view
        return member
      })
    let service = Registry.Service(namespace: "public", group: "G", name: "pay")
    for number in 0..<5 where !silent.contains(number) {
      let list = hosts[number].map {
        (
          Registry.Address(ip: "10.6.1.\($0)", port: 80),
          Registry.Listing(state: .online, weight: 1)
        )
      }
      registry.record(
        [service: Dictionary(firstOf: list)], of: Self.address(number), about: nil, at: time,
        watched: nil)
    }
    registry.setFailures(
      Dictionary(firstOf: silent.map { (Self.address($0), Bilingual("no answer")) }),
      refusing: isRefused ? Set(silent.map(Self.address)) : [], at: time)
    registry.setNamespaces(["public"], at: time)
    registry.finishRead(
      of: nil, during: time...time, .init(differenceMs: 5_000, faultMs: 30_000, healthMs: 30_000))
  }
}

@Suite("follow on the answers of the members alone")
struct RegistryFaultTests {
  private var cluster = AskedCluster()

  init() { #expect(cluster.read(2).isEmpty) }

  /// Ends all faults, and expects one end followed by the all-clear.
  private mutating func expectEnd(_ title: String) {
    (cluster.silent, cluster.down) = ([], [:])
    cluster.hosts = AskedCluster().hosts
    let lines = cluster.read(10)
    #expect(
      lines.count == 2 && lines[0].contains(" healed ") && lines[0].contains(title), "\(lines)")
    #expect(lines.last?.hasPrefix("All clear") == true)
  }

  @Test("differences that spread over a minute end, although no log tells the time")
  mutating func spreading() {
    var lines: [String] = []
    for host in 41...44 {
      cluster.hosts[4].insert(host)
      lines += cluster.read(1)
    }
    #expect((lines + cluster.read(2)).count == 1)
    expectEnd("The instance lists of nacos-4 differ")
  }

  @Test("a member that cannot reach its peers is blamed, and they are not")
  mutating func outbound() {
    cluster.down[0] = [1, 4]
    let lines = cluster.read(4)
    #expect(cluster.report.nodeProblems.map(\.nodes) == [[InputText(AskedCluster.address(0))]])
    #expect(lines.count == 1 && lines[0].hasPrefix("WARNING new nacos-0 cannot"), "\(lines)")
    expectEnd("nacos-0 could not")
  }

  @Test("one broken link blames neither end alone")
  mutating func link() {
    cluster.down[4] = [0]
    #expect(
      cluster.read(4).first?.contains("nacos-0 and nacos-4 could not reach each other") == true)
  }

  @Test("two members against three are one split")
  mutating func split() {
    cluster.down = [0: [2, 3], 1: [2, 3], 4: [2, 3], 2: [0, 1, 4], 3: [0, 1, 4]]
    let lines = cluster.read(4)
    #expect(lines.count == 1 && lines[0].contains("nacos-2 and nacos-3 are cut off"), "\(lines)")
    expectEnd("[split, likely]")
  }

  @Test("a majority that its peers miss is critical, and ends although one member stays away")
  mutating func majority() {
    cluster.silent = [1, 3, 4]
    #expect(cluster.read(3).isEmpty, "its peers still reach it")
    cluster.down = [0: [1, 3, 4], 2: [1, 3, 4]]
    let title = "CRITICAL new The majority is down (nacos-1, nacos-3 and nacos-4)"
    #expect(cluster.read(2).map { $0.hasPrefix(title) } == [true])
    (cluster.silent, cluster.down) = ([4], [0: [4], 1: [4], 2: [4], 3: [4]])
    #expect(cluster.read(6).map { $0.hasPrefix("CRITICAL healed") } == [true])
  }

  @Test("a rollout is one notice, which ends")
  mutating func rollout() {
    var lines: [String] = []
    for member in (0..<5).reversed() {
      cluster.stop(member)
      lines += cluster.read(8)
      cluster.stop(nil)
      lines += cluster.read(2)
    }
    lines += cluster.read(20)
    let notices = lines.filter { !$0.hasPrefix("All clear") }
    #expect(notices.allSatisfy { $0.hasPrefix("NOTICE") }, "\(lines)")
    #expect(notices.count { $0.contains(" new ") } == 1, "\(lines)")
    #expect(notices.last?.contains(/healed.*Rolling restart: 5 of 5/) == true, "\(lines)")
  }

  @Test("a stopped member becomes a warning once it stays away longer than a start takes")
  mutating func staysAway() {
    cluster.stop(2)
    let first = cluster.read(13)
    #expect(first.count == 1 && first[0].hasPrefix("NOTICE new nacos-2"), "\(first)")
    let later = cluster.read(8)
    #expect(later.count == 1 && later[0].hasPrefix("WARNING"), "\(later)")
  }

  @Test("most instances vanishing on all members is a warning until they are back")
  mutating func vanished() {
    cluster.hosts = Array(repeating: Set(1...30), count: 5)
    #expect(cluster.read(10).isEmpty, "a quarter is a deployment")
    cluster.hosts = Array(repeating: Set(1...6), count: 5)
    let title = "WARNING new 24 of 30 instances have vanished from all nodes"
    #expect(cluster.read(40).map { $0.hasPrefix(title) } == [true])
    expectEnd("24 of 30 instances had vanished")
  }

  @Test("a loss outlasts a restart, and counts as intended after a day")
  mutating func lastingLoss() throws {
    cluster.hosts = Array(repeating: Set(1...6), count: 5)
    #expect(cluster.read(4).count == 1)
    cluster.registry = try #require(Registry(json: cluster.registry.lastingDifferences.json))
    cluster.feed = FollowFeed(.current(cluster.feed.encoded))
    #expect(cluster.read(10).isEmpty && cluster.report.tasks.count == 1)
    cluster.second += 86_400
    #expect(cluster.read(5).first?.contains("did not come back within a day") == true)
  }

  @Test("a member goes by as many labels of its host name as tell it from the others")
  func shortNames() {
    let addresses = [
      "nacos-0.east.local:8848", "nacos-0.west.local:8848", "nacos-1.west.local:8848",
      "one.local:8848", "one.local:8858", "10.0.0.1:8848", "[::1]:8848",
    ]
    let short = MemberNames.shortened(addresses)
    #expect(
      addresses.map { short[InputText($0)] } == [
        "nacos-0.east", "nacos-0.west", "nacos-1", nil, nil, nil, nil,
      ])
  }
}
