import Foundation
import Testing

@Suite("A layer of Analysis uses only the types of the layers that it is allowed to use")
struct LayerTests {
  /// The layers in the order of ARCHITECTURE.md, each with the layers that it may use.
  private static let layers: KeyValuePairs<String, Set<String>> = [
    "Bytes": [],
    "Digest": [],
    "Pcre": ["Bytes"],
    "Yaml": ["Bytes"],
    "Secrets": ["Bytes"],
    "Recognition": ["Bytes", "Pcre"],
    "Preprocessing": ["Bytes", "Pcre", "Yaml", "Recognition"],
    "Input": ["Bytes", "Digest", "Pcre", "Yaml", "Secrets", "Recognition", "Preprocessing"],
    "Records": ["Bytes", "Pcre", "Secrets", "Recognition", "Preprocessing", "Input"],
    "Patterns": ["Bytes", "Digest", "Pcre", "Yaml", "Recognition", "Preprocessing", "Records"],
    "Events": ["Bytes", "Pcre", "Recognition", "Preprocessing", "Records", "Patterns"],
    "Timelines": ["Bytes", "Recognition", "Records", "Events"],
    "Cluster": ["Bytes", "Pcre", "Recognition", "Records", "Events", "Timelines"],
    "Detectors": ["Bytes", "Recognition", "Records", "Patterns", "Events", "Timelines", "Cluster"],
  ]

  private static let root = URL(fileURLWithPath: #filePath).deletingLastPathComponent()
    .deletingLastPathComponent().deletingLastPathComponent()
    .appendingPathComponent("Sources/Analysis")

  /// References to a top-level type of a layer that is not allowed, as `file: Type of Layer`.
  private func violations(in files: [SourceFile]) -> [String] {
    Self.layers.flatMap { layer, allowed in
      let visible = Set(
        files.filter { $0.layer == layer || allowed.contains($0.layer) }.flatMap(\.topLevelTypes))
      var hidden: [String: String] = [:]
      for file in files {
        for type in file.topLevelTypes.subtracting(visible) { hidden[type] = file.layer }
      }
      let own = files.filter { $0.layer == layer }
      // A nested type may have the name of another layer's type.
      let nested = own.flatMap(\.nestedTypes)
      return own.flatMap { file in
        file.references.subtracting(nested).compactMap { type in
          hidden[type].map { "\(file.path): \(type) of \($0)" }
        }
      }
    }
  }

  @Test("The sources keep to the table")
  func sources() throws {
    let files = try FileManager.default.subpathsOfDirectory(atPath: Self.root.path)
      .filter { $0.hasSuffix(".swift") && $0.contains("/") }
      .map {
        SourceFile(path: $0, text: try Data(contentsOf: Self.root.appendingPathComponent($0)))
      }
    let (found, listed) = (Set(files.map(\.layer)), Set(Self.layers.map(\.key)))
    #expect(found == listed)
    let violations = violations(in: files)
    #expect(violations.isEmpty)
  }

  @Test("The table has no cycle")
  func order() {
    var earlier: Set<String> = []
    for (layer, allowed) in Self.layers {
      #expect(allowed.isSubset(of: earlier), "\(layer)")
      earlier.insert(layer)
    }
  }

  @Test("A reference to a later layer is found in code, but not in comments or strings")
  func detection() {
    let files = [
      ("Events/A.swift", "package struct Late {}"),
      ("Bytes/B.swift", "let text = \"\\(Late())\""),
      ("Bytes/C.swift", "let text = \"Late\" // Late"),
    ].map { SourceFile(path: $0, text: Data($1.utf8)) }
    #expect(violations(in: files) == ["Bytes/B.swift: Late of Events"])
  }
}
