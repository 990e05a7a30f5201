import Events
import Foundation
import Primitives
import Testing

@Suite("The shipped pattern files are valid")
struct ShippedPatternTests {
  /// `PatternCheckTests` adds the thorough check, which is too slow without optimisation.
  @Test("Samples match their own patterns and no others")
  func samples() throws {
    let set = try ExtractionHarness.parsedSet.get()
    let check = PatternSampleChecker(set)
    let messages = check.errors.map(\.message.en)
    #expect(messages == [])
    #expect(check.samples > 2_000)
  }

  @Test("Every released id is still an id or an alias, and can be overridden")
  func releasedIDs() throws {
    let list = ExtractionHarness.root.appending(path: "Tests/compat/released-pattern-ids.txt")
    let ids = try String(contentsOf: list, encoding: .utf8).split(separator: "\n").map(String.init)
    try #require(ids.count > 2_000)
    let files = try ExtractionHarness.files.get()
    let known = Set(files.flatMap(\.patterns).flatMap { [$0.id] + $0.aliases })
    #expect(Set(ids).subtracting(known) == [])
    var text = "log: nacos\npatterns:\n"
    for id in ids {
      text += "  - {id: \(id), override: true, says: {en: x, zh: y}, match: '^x', "
      text += "source: {class: C, versions: all}, samples: [{line: x}]}\n"
    }
    let overrides = try PatternFile(name: "own.yml", text: text, vocabulary: .events)
    #expect(try PatternSet(files + [overrides]).warnings == [])
  }

  @Test("Every 'until' entry is a pattern with the event 'reached'")
  func until() {
    let all = ExtractionHarness.plan.patterns.definitions
    let named = Set(all.flatMap { $0.declaredError?.until ?? [] })
    // `LoggedErrorRules` reads this one itself.
    let used = named.union(["client-spring.dubbo-overrides"])
    #expect(used == Set(all.filter { $0.event == "reached" }.map(\.id)))
  }

  @Test("Every event of a log line has a pattern")
  func everyEvent() {
    let plan = ExtractionHarness.plan
    let named = Set(plan.patterns.definitions.compactMap(\.event))
    let madeByTheExtractor: Set<EventKind> = [
      .none, .zoneSeen, .alive, .loggedError, .datumAdded, .datumRemoved, .datumEnabled,
      .datumDisabled, .datumHealthy, .datumUnhealthy, .datumSame, .listed,
      .beatRefused, .callFailed, .raftMembers, .listPolled,
    ]
    let missing = EventKind.allCases.filter {
      !madeByTheExtractor.contains($0) && !named.contains($0.rawValue)
    }
    #expect(missing == [])
  }

  @Test("Every pattern has a description in both languages")
  func descriptions() {
    for pattern in ExtractionHarness.plan.patterns.definitions {
      #expect(!pattern.says.en.isEmpty && !pattern.says.zh.isEmpty, "\(pattern.id)")
    }
  }
}
