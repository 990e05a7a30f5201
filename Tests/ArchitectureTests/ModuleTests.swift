import Foundation
import Testing

@Suite("The modules are those that ARCHITECTURE.md shows")
struct ModuleTests {
  private static let project = SourceFile.root.deletingLastPathComponent()

  private static func text(_ path: String) throws -> String {
    try String(contentsOf: project.appending(path: path), encoding: .utf8)
  }

  /// The Swift modules of a manifest, each with those that it depends on.
  private static func dependencies(in manifest: String) -> [String: Set<String>] {
    func names(in list: Substring) -> [String] { list.matches(of: /"(\w+)"/).map { String($0.1) } }
    let lists = manifest.matches(of: /let (\w+): \[Target\.Dependency\] =\s*\[([^\]]*)\]/)
    let targets = manifest.matches(
      of: /(?:module\(|executableTarget\(\s*name:)\s*"(\w+)",[^\[]*\[([^\]]*)\](?:\s*\+ (\w+))?/)
    let modules = Set(targets.map { String($0.1) })
    return Dictionary(
      uniqueKeysWithValues: targets.map { target in
        let shared = lists.filter { $0.1 == target.3 }.flatMap { names(in: $0.2) }
        return (String(target.1), modules.intersection(names(in: target.2) + shared))
      })
  }

  /// The dependencies that no other one implies, as `Used --> User`.
  private static func arrows(_ dependencies: [String: Set<String>]) -> Set<String> {
    func below(_ module: String) -> Set<String> {
      var (found, new) = (Set<String>(), dependencies[module, default: []])
      while !new.isEmpty {
        found.formUnion(new)
        new = Set(new.flatMap { dependencies[$0, default: []] }).subtracting(found)
      }
      return found
    }
    return Set(
      dependencies.flatMap { module, used in
        used.subtracting(used.flatMap(below)).map { "\($0) --> \(module)" }
      })
  }

  @Test("The arrows of the picture are the dependencies in Package.swift")
  func picture() throws {
    let chains = try Self.text("docs/contributing/ARCHITECTURE.md").split(separator: "\n").map {
      $0.trimmingCharacters(in: .whitespaces).components(separatedBy: " --> ")
    }
    let drawn = Set(chains.flatMap { zip($0, $0.dropFirst()).map { "\($0) --> \($1)" } })
    let declared = try Self.arrows(Self.dependencies(in: Self.text("Package.swift")))
    #expect(drawn.subtracting(declared) == [])
    #expect(declared.subtracting(drawn) == [])
  }

  @Test("Each folder of Swift sources is a module, and each test target is named after one")
  func names() throws {
    let modules = try Set(Self.dependencies(in: Self.text("Package.swift")).keys)
    let sources = try FileManager.default.subpathsOfDirectory(atPath: SourceFile.root.path)
    let folders = Set(sources.filter { $0.hasSuffix(".swift") }.map { $0.prefix { $0 != "/" } })
    #expect(Set(folders.map(String.init)) == modules.union(["GeneratePatterns"]))
    let tested = try FileManager.default
      .contentsOfDirectory(atPath: Self.project.appending(path: "Tests").path)
      .filter { $0.hasSuffix("Tests") }.map { String($0.dropLast("Tests".count)) }
    #expect(Set(tested).subtracting(modules) == ["Architecture", "Nacoscope"])
  }

  @Test("An implied dependency has no arrow, and one from a shared list counts")
  func reduction() {
    let manifest = """
      let shared: [Target.Dependency] = ["B"]
      module("A", ["CLibrary"]), module("B", ["A"]), module("C", ["A"] + shared),
      """
    #expect(Self.arrows(Self.dependencies(in: manifest)) == ["A --> B", "B --> C"])
  }
}
