import Primitives
import Testing

@testable import Events

private let start: Int64 = 1_795_385_040_000
/// The true time of each fault, between two timer lines.
private let moment = start + 200_500

@Suite("A step of a clock is found, and what only looks like one is not")
struct ClockStepTests {
  enum Fault {
    case step(Int64)
    /// The node stands still, and then receives what its peers have given up on.
    case pause(Int64)
    /// The node runs, but its lines are missing.
    case hole(Int64)
  }

  /// Three nodes that sync or forward once a second; each client comes again after 5 s if `isPeriodic`.
  private static func cluster(
    _ fault: Fault, on faulty: Set<Int> = [3], skew: [Int64] = [], isPeriodic: Bool = false,
    forwards: Bool = false, talksUntil: Int64 = .max
  ) -> TimelineScenario {
    var scene = TimelineScenario(nodes: 3, skew: skew)
    scene.fixZones()
    let timers = (1...3).map { scene.source($0, .pluginControlConnection) }
    let distro = (1...3).map { scene.source($0, .protocolDistro) }
    let access = (1...3).map { scene.source($0, .access) }
    for second in 0..<400 {
      let time = start + Int64(second) * 1_000
      if case .step(let size) = fault, time == moment + 500 {
        for node in faulty { scene.skew[node] += size }
      }
      var (isAbsent, resumption) = (false, Int64?.none)
      if case .hole(let length) = fault { isAbsent = (moment..<moment + length).contains(time) }
      if case .pause(let length) = fault, (moment..<moment + length).contains(time) {
        (isAbsent, resumption) = (true, moment + length)
      }
      for node in 1...3 where second % 3 == 0 && !(isAbsent && faulty.contains(node)) {
        scene.add(timers[node - 1], time, .timerRan)
      }
      for (from, to) in [(0, 1), (1, 2), (2, 0)] where time < talksUntil {
        if forwards, time > moment {
          let instance = scene.names.instance(
            scene.names.service(namespace: "public", group: "DEFAULT_GROUP", name: "s\(second)"),
            scene.names.address("10.0.0.\(from):80"))
          for node in [from, to] {
            scene.add(access[node], time, .register) {
              ($0.instance, $0.status) = (instance, 200)
              if node == to { $0.flags = .forwarded }
            }
          }
          continue
        }
        let client = "10.0.\(from).\(isPeriodic ? second % 5 : second):8080#true"
        let counts = distro.map { scene.sources[$0].events.count }
        let isLost = resumption != nil && faulty.contains(to + 1)
        if resumption != nil, faulty.contains(from + 1) { continue }
        scene.sync(
          client, from: distro[from], to: distro[to], start: time, receive: time + 3, end: time + 6)
        if isLost, let resumption {
          scene.sources[distro[from]].events[counts[from] + 1].flags = []
          scene.sources[distro[to]].events[counts[to]].written = Instant(resumption + 500)
        } else if isAbsent {
          for node in faulty {
            scene.sources[distro[node - 1]].events.removeSubrange(counts[node - 1]...)
          }
        }
      }
    }
    return scene
  }

  @Test(
    "steps of any size and direction, on any node",
    arguments: [2_000, -2_000, 7_300, 45_000, -45_000, 600_000, -400_000, -1_300_000], [1, 3])
  func step(size: Int64, node: Int) throws {
    let scene = Self.cluster(.step(size), on: [node], skew: [0, 4_000, 0])
    let found = try #require(scene.batch().timeline.newClockStep)
    #expect(found.node == NodeID(UInt16(node)))
    #expect(found.step == ClockStep(before: start + 198_000, sizeMs: size))
  }

  @Test("two nodes whose clocks are set together are found against the third")
  func together() {
    #expect(
      Self.cluster(.step(45_000), on: [2, 3]).batch().timeline.newClockStep?.step.sizeMs == 45_000)
  }

  @Test("forwarded requests confirm a step without any sync")
  func requests() {
    #expect(
      Self.cluster(.step(45_000), forwards: true).batch().timeline.newClockStep?.node == NodeID(3))
  }

  @Test("a pause or a hole is no step", arguments: [3_000, 15_000, 45_000], [false, true])
  func lookAlikes(length: Int64, isPeriodic: Bool) {
    for fault in [Fault.pause(length), .hole(length)] {
      let timeline = Self.cluster(fault, isPeriodic: isPeriodic).batch().timeline
      #expect(timeline.newClockStep == nil && timeline.stepFinder.suspects.isEmpty)
    }
  }

  @Test("the timer lines alone prove nothing")
  func unconfirmed() {
    #expect(Self.cluster(.step(45_000), talksUntil: moment).batch().timeline.newClockStep == nil)
  }
}
