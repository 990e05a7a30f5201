import Cluster
import Detectors
import Events
import Primitives
import Scenarios
import Testing

@Suite("Episodes end on time although most seconds are skipped")
struct EpisodeTimeoutTests {
  private static func record(at milliseconds: Int64) -> Citation {
    var event = Event.placeholder
    event.at = Instant(milliseconds)
    return Citation(event)
  }

  @Test("Extended and backdated episodes close as soon as their gap is exceeded")
  func closeSilent() {
    var tracker = EpisodeTracker<String, Int>("test")
    func closed(at now: Int64) -> [String] {
      tracker.closeSilent(at: Instant(now), maxGapMs: 10)
      return tracker.closed.map(\.key)
    }
    tracker.extend("extended", Self.record(at: 0), or: 0)
    tracker.extend("extended", Self.record(at: 8), or: 0)
    #expect(closed(at: 11).isEmpty)
    tracker.begin("backdated", Self.record(at: 2), 0)
    #expect(closed(at: 12).isEmpty)
    #expect(closed(at: 13) == ["backdated"])
    #expect(closed(at: 18) == ["backdated"])
    #expect(closed(at: 19) == ["backdated", "extended"])
  }

  @Test("An event wakes a detector each time it has become idle")
  func wakesIdleDetector() {
    var scene = Scenario()
    for second in [100.0, 102, 200, 202] {
      scene.add(1, .memberReportFailed, .nacosCluster, at: second) {
        $0.peer = $1.name("10.9.9.9:8848")
      }
    }
    #expect(scene.judged(to: 300).findings(.memberFlapping).map(\.healed) == [true, true])
  }
}
