import Foundation
import Primitives
import Testing

@testable import generate_patterns

@Suite("The generated files follow from patterns/ and texts/")
struct GeneratedFileTests {
  static let root = Fixture.package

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
}
