import Detectors
import Primitives
import Testing

@testable import Diagnosis
@testable import Live

@Suite("A task outlives its lines")
struct OpenTasksTests {
  private var scenario = FeedScenario()
  private var tasks = OpenTasks()

  /// Updates the tasks with a report that ends at this second, and returns the rules of the unknown ones.
  private mutating func unknown(at end: Int64, lost: Range<Int64>? = nil, mayEnd: Bool = true)
    -> [String]
  {
    scenario.report.span.to = FeedScenario.time(end)
    for index in scenario.report.nodes.indices {
      scenario.report.nodes[index].newest = FeedScenario.time(end)
    }
    let periods = [lost].compactMap(\.self).map {
      Facts.Interval(from: FeedScenario.time($0.lowerBound), to: FeedScenario.time($0.upperBound))
    }
    tasks.update(Diagnosis(scenario.report), lost: periods, mayEnd: mayEnd) { nil }
    return tasks.unknown.map(\.rule)
  }

  /// Reports a cut from second 200 to 300, and then removes it from the report.
  private mutating func loseCut() {
    scenario.cut(at: 200)
    #expect(unknown(at: 300) == [] && tasks.tasks.count == 1)
    (scenario.report.nodeProblems, scenario.report.findings) = ([], [])
  }

  @Test("one that vanishes from complete logs has ended, once no line is awaited")
  mutating func disproved() {
    loseCut()
    #expect(unknown(at: 310, lost: 0..<100, mayEnd: false) == [] && tasks.tasks.count == 1)
    #expect(unknown(at: 320) == [] && tasks.tasks.isEmpty)
  }

  @Test("a node problem whose lines are gone is unknown until five minutes of logs lack it")
  mutating func quiet() {
    loseCut()
    scenario.report.span.from = FeedScenario.time(400)
    #expect(unknown(at: 410, lost: 0..<400) == ["cut-off"])
    #expect(unknown(at: 690) == ["cut-off"] && tasks.unknownIDs == ["d-1"])
    #expect(unknown(at: 700) == [] && tasks.tasks.isEmpty)
  }

  @Test("one that later lines show again is open, and keeps its first id")
  mutating func shownAgain() {
    loseCut()
    scenario.cut("d-2", at: 400)
    #expect(unknown(at: 500, lost: 0..<400) == [])
    #expect(tasks.tasks.map(\.ids) == [["d-2", "d-1"]])
  }

  @Test("an error that was logged once is unknown until its node starts again")
  mutating func loggedOnce() {
    var error = FeedScenario.finding("f-1", .loggedError, .critical, at: 200)
    error.disposition = .toDo
    scenario.report.findings = [error]
    #expect(unknown(at: 300) == [])
    scenario.report.findings = []
    #expect(unknown(at: 9_000, lost: 0..<400) == ["logged-error"])
    let start = FeedScenario.time(9_100)
    scenario.report.nodes[1].activity = [.init(kind: .restart, from: start, to: start + 30_000)]
    #expect(unknown(at: 9_200) == [])
  }
}
