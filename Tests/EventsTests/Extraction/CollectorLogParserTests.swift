import Events
import Primitives
import Testing

@Suite("The pauses in a GC log")
struct CollectorLogParserTests {
  /// The last state of each pause of a log that is read `step` bytes at a time.
  private func pauses(_ lines: [String], step: Int = .max) -> [CollectorPause] {
    var (parser, all) = (CollectorLogParser(), [CollectorPause]())
    ExtractionHarness.batches(Array(lines.map { $0 + "\n" }.joined().utf8), step: step) { batch in
      for pause in parser.pauses(in: batch) {
        if all.last?.line == pause.line { all.removeLast() }
        all.append(pause)
      }
    }
    return all
  }

  private func summary(_ pause: CollectorPause) -> String {
    "\(pause.isFull ? "full" : "young") \(pause.durationMs) ms, cpu \(pause.cpuMs ?? -1), "
      + "\(pause.usedBeforeKB)>\(pause.usedAfterKB) of \(pause.capacityKB)"
  }

  private static let unified = [
    "[2027-01-01T17:34:03.959+0800][gc,start    ] GC(92) Pause Full (G1 Compaction Pause)",
    "[2027-01-01T17:34:05.945+0800][gc,heap     ] GC(92) Old regions: 1020->908",
    "[2027-01-01T17:34:05.945+0800][gc          ] GC(92) Pause Full (G1 Compaction Pause) 1022M->910M(1024M) 1985.882ms",
    "[2027-01-01T17:34:05.946+0800][gc,cpu      ] GC(92) User=0.65s Sys=0.01s Real=1.98s",
    "[2027-01-01T17:34:07.000+0800][gc          ] GC(93) Concurrent Mark Cycle 812.120ms",
    "[2027-01-01T17:34:07.001+0800][gc,cpu      ] GC(93) User=9.00s Sys=0.00s Real=0.81s",
    "[2027-01-01T17:34:09.020+0800][gc          ] GC(94) Pause Young (Normal) (G1 Evacuation Pause) 600M->90M(1G) 20,500ms",
  ]

  @Test("Java 9 and later date a pause at its end", arguments: [Int.max, 40])
  func unified(step: Int) {
    let found = pauses(Self.unified, step: step)
    #expect(
      found.map(summary) == [
        "full 1985 ms, cpu 660, 1046528>931840 of 1048576",
        "young 20 ms, cpu -1, 614400>92160 of 1048576",
      ])
    #expect(found.first?.localStart == CivilCalendar.milliseconds([2027, 1, 1, 17, 34, 3, 960]))
    #expect(found.first?.zoneMinutes == 480 && found.first?.line.line == 3)
  }

  @Test("Java 8 with the parallel collector")
  func parallel() {
    let found = pauses([
      "Memory: 4k page, physical 8009180k(5312424k free), swap 0k(0k free)",
      "2021-03-12T10:12:14.123-0330: 2.234: [GC (Allocation Failure) [PSYoungGen: 393216K->21000K(458752K)] 393216K->21008K(983040K), 0.0212 secs] [Times: user=0.05 sys=0.01, real=0.02 secs] ",
      "2021-03-12T10:12:20.000-0330: 8.111: [Full GC (Ergonomics) [PSYoungGen: 9000K->0K(458752K)] [ParOldGen: 520000K->510000K(524288K)] 529000K->510000K(983040K), [Metaspace: 20000K->20000K(1067008K)], 3.5000 secs] [Times: user=6.80 sys=0.10, real=3.50 secs] ",
    ])
    #expect(
      found.map(summary) == [
        "young 21 ms, cpu 60, 393216>21008 of 983040",
        "full 3500 ms, cpu 6900, 529000>510000 of 983040",
      ])
    #expect(found.last?.localStart == CivilCalendar.milliseconds([2021, 3, 12, 10, 12, 20, 0]))
    #expect(found.last?.zoneMinutes == -210)
  }

  @Test("Java 8 with CMS, whose failure spreads a pause over two lines")
  func concurrentModeFailure() {
    let found = pauses([
      "2021-03-12T10:12:14.123+0800: 90.2: [CMS-concurrent-mark-start]",
      "2021-03-12T10:12:15.000+0800: 91.1: [GC (Allocation Failure) 2021-03-12T10:12:15.000+0800: 91.1: [ParNew: 943744K->943744K(943744K), 0.0000 secs]2021-03-12T10:12:15.001+0800: 91.1: [CMS2021-03-12T10:12:16.000+0800: 92.1: [CMS-concurrent-mark: 1.800/1.877 secs] [Times: user=2.00 sys=0.00, real=1.88 secs] ",
      " (concurrent mode failure): 1048000K->1047000K(1048576K), 5.1000 secs] 1991744K->1900000K(1992320K), [Metaspace: 70000K->70000K(1114112K)], 5.2000 secs] [Times: user=5.10 sys=0.02, real=5.20 secs] ",
    ])
    #expect(found.map(summary) == ["full 5200 ms, cpu 5120, 1991744>1900000 of 1992320"])
  }

  @Test("Java 8 with G1, which writes the times on a later line")
  func legacyG1() {
    let found = pauses([
      "2021-03-12T10:12:14.123+0800: 2.234: [GC pause (G1 Evacuation Pause) (young), 0.7000000 secs]",
      "   [Parallel Time: 690.0 ms, GC Workers: 2]",
      "   [Eden: 102.0M(102.0M)->0.0B(89.0M) Survivors: 0.0B->13.0M Heap: 102.0M(2048.0M)->14.5M(2048.0M)]",
      " [Times: user=0.08 sys=0.00, real=0.70 secs] ",
      "2021-03-12T10:12:15.000+0800: 3.111: [GC concurrent-mark-end, 0.0100000 secs]",
      "2021-03-12T10:12:20.000+0800: 8.111: [Full GC (Allocation Failure)  2040M->1990M(2048M), 4.0000000 secs]",
      " [Times: user=5.00 sys=0.00, real=4.00 secs] ",
    ])
    #expect(
      found.map(summary) == [
        "young 700 ms, cpu 80, 0>0 of 0", "full 4000 ms, cpu 5000, 2088960>2037760 of 2097152",
      ])
  }

  @Test("lines without a date, or with one that does not exist, are no pauses")
  func undated() {
    let found = pauses([
      "2.234: [Full GC (Ergonomics) 529000K->510000K(983040K), 3.5000 secs]",
      "[12.345s][gc] GC(3) Pause Full (System.gc()) 20M->10M(64M) 12.000ms",
      "[2027-13-41T17:34:05.945+0800][gc] GC(92) Pause Full (System.gc()) 20M->10M(64M) 12.000ms",
    ])
    #expect(found.isEmpty)
  }
}
