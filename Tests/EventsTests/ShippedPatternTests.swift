import Analysis
import Testing

@Suite("The shipped pattern files are valid")
struct ShippedPatternTests {
  @Test("Samples match their own patterns and cover every branch, and stress lines stay cheap")
  func samples() throws {
    let set = try PatternSet(try ShippedPatterns.load(vocabulary: .events))
    let check = SampleCheck(set, wholly: true)
    let messages = check.errors.map(\.message.en)
    #expect(messages == [])
    #expect(check.samples > 2_000)
  }

  @Test("Every 'follows' entry is a prefix of a pattern id")
  func follows() throws {
    let all = try ExtractionPlan.shipped().patterns.definitions
    let named = Set(all.flatMap { $0.trouble?.follows ?? [] })
    #expect(named.filter { name in !all.contains { $0.id.hasPrefix(name) } } == [])
  }

  @Test("Every 'until' entry is a pattern with the event 'reached'")
  func until() throws {
    let all = try ExtractionPlan.shipped().patterns.definitions
    let named = Set(all.flatMap { $0.trouble?.until ?? [] })
    #expect(named == Set(all.filter { $0.event == "reached" }.map(\.id)))
  }

  @Test("Every event of a log line has a pattern")
  func everyEvent() throws {
    let plan = try ExtractionPlan.shipped()
    let named = Set(plan.patterns.definitions.compactMap(\.event))
    let madeByTheExtractor: Set<EventKind> = [
      .none, .zoneSeen, .alive, .loggedError, .datumAdded, .datumRemoved, .datumEnabled,
      .datumDisabled, .datumHealthy, .datumUnhealthy, .datumSame, .datumWeight, .listed,
      .beatRefused,
    ]
    let missing = EventKind.allCases.filter {
      !madeByTheExtractor.contains($0) && !named.contains($0.rawValue)
    }
    #expect(missing == [])
  }

  @Test("Every id starts with its file's name, and every description has both languages")
  func ids() throws {
    let set = try PatternSet(try ShippedPatterns.load(vocabulary: .events))
    for pattern in set.definitions {
      let theme = pattern.file.dropFirst("patterns/".count).dropLast(".yml".count)
      #expect(pattern.id.hasPrefix(theme + "."), "\(pattern.id) in \(pattern.file)")
      #expect(!pattern.english.isEmpty && !pattern.chinese.isEmpty, "\(pattern.id)")
    }
  }
}
