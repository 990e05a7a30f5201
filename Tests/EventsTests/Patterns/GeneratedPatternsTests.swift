import EmbeddedPatterns
import Foundation
import Primitives
import Testing

@testable import Analysis
@testable import generate_patterns

@Suite("The patterns inside the binary are the files under patterns/")
struct GeneratedPatternsTests {
  static let root = ExtractionHarness.root

  @Test("The generated files are up to date")
  func current() throws {
    for file in try GeneratedFile.all(of: Self.files) {
      let there = try String(contentsOf: Self.root.appending(path: file.path), encoding: .utf8)
      let isCurrent = there == file.text
      #expect(isCurrent, "\(file.path) is stale: make patterns")
    }
  }

  private static func files(in directory: String, ending: String) throws -> [(
    name: String, text: String
  )] {
    let folder = root.appending(path: directory)
    let names = try FileManager.default.subpathsOfDirectory(atPath: folder.path)
      .filter { $0.hasSuffix(ending) }.sorted()
    return try names.map { name in
      let text = try String(contentsOf: folder.appending(path: name), encoding: .utf8)
      return (name: "\(directory)/\(name)", text: text)
    }
  }

  @Test(
    "An error in a rule's texts is reported with its location",
    arguments: [
      (
        "a:\n  says:\n    main:\n      title: {en: '{subjet}', zh: b}",
        "r.yml:4:14: unknown placeholder 'subjet'; did you mean 'subject'?"
      ),
      (
        "a:\n  says:\n    main:\n      title: {en: '{lines} {node}', zh: '{line|a|b}'}\n  measures: {lines: {en: a, zh: b}}",
        "r.yml:4:14: unknown placeholder 'line'; did you mean 'lines'?"
      ),
      (
        "a: {measures: {n: {en: a, zh: b}}}\nb: {measures: {n: {en: a, zh: b}}}",
        "r.yml:2:16: another rule has 'n' already"
      ),
      ("a:\n  says:\n    '404': {}", "r.yml:3:12: the key 'case' is missing"),
      (
        "clock-skew:\n  says:\n    main:\n      title: {en: 'a'}",
        "r.yml:4:14: the key 'zh' is missing"
      ),
      (
        "clock-skew:\n  says:\n    main:\n      title: {en: '{since:never}', zh: 'b'}",
        "r.yml:4:14: there is no release '{since:never}'"
      ),
    ])
  func mistakes(text: String, message: String) {
    let error = #expect(throws: (any Error).self) {
      try RuleCatalog([("r.yml", text)])
    }
    #expect(error.map { "\($0)" } == message)
  }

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
