import EmbeddedPatterns
import Primitives
import Testing

@testable import Events

@Suite("The patterns inside the binary are the files under patterns/")
struct GeneratedPatternsTests {
  @Test("A pattern set survives a round trip through its serialized tables")
  func roundTrip() throws {
    let set = try ExtractionHarness.parsedSet.get()
    let read = try ShippedPatterns.set(vocabulary: .events, withDetails: true)
    // Only the YAML files have `refuses`, so this shows that the embedded tables were used.
    #expect(read.definitions.flatMap(\.refuses).isEmpty)
    #expect(read.fields == set.fields)
    #expect(read.programs == set.programs && read.dispatch == set.dispatch)
    for (a, b) in zip(read.definitions, set.definitions) {
      #expect(a.id == b.id && a.logs == b.logs && a.shape == b.shape && a.event == b.event)
      #expect(a.isHarmless == b.isHarmless && a.constants == b.constants && a.file == b.file)
      #expect(a.says == b.says)
      #expect(a.declaredError == b.declaredError && a.isReason == b.isReason)
      #expect(a.fileLine == b.fileLine && a.sourceClass == b.sourceClass)
      #expect(a.versions == b.versions && a.samples.map(\.line) == b.samples.map(\.line))
    }
  }

  @Test("Tables that are truncated or have a different hash or format version are rejected")
  func refused() throws {
    let few = Array(try ShippedPatterns.set(vocabulary: .events).definitions.suffix(20))
    let set = PatternSet(few, few.map { PatternTables($0) })
    let text = set.compiledText(hash: "h")
    #expect(PatternSet(compiledText: Array(text.utf8), hash: "other") == nil)
    let layout = text.replacing("h\n", with: "h\n9", maxReplacements: 1)
    #expect(PatternSet(compiledText: Array(layout.utf8), hash: "h") == nil)
    for part in 1..<8 {
      let cut = Array(text.utf8.prefix(text.utf8.count * part / 8))
      #expect(PatternSet(compiledText: cut, hash: "h") == nil, "\(part)/8")
    }
    #expect(PatternSet(compiledText: [], hash: "h") == nil)
  }
}
