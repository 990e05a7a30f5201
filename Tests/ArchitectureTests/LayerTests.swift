import Foundation
import Testing

@Suite("A layer uses only the types of the layers that it is allowed to use")
struct LayerTests {
  /// The layers in the order of the data flow, each with the layers that it may use.
  ///
  /// Package.swift keeps the modules in order, but cannot see their folders. The later modules have no layers inside.
  private static let layers: KeyValuePairs<String, Set<String>> = [
    "Bytes": [],
    "Collections": ["Bytes"],
    "Digest": [],
    "Pcre": ["Bytes"],
    "Yaml": ["Bytes"],
    "Secrets": ["Bytes"],
    "Recognition": ["Bytes", "Pcre"],
    "Preprocessing": ["Bytes", "Pcre", "Yaml", "Recognition"],
    "Input": ["Bytes", "Digest", "Pcre", "Yaml", "Secrets", "Recognition", "Preprocessing"],
    "Timing": [],
    "Records": ["Bytes", "Pcre", "Secrets", "Recognition"],
    "Patterns": ["Bytes", "Digest", "Pcre", "Yaml", "Recognition", "Records"],
    "Extraction": [
      "Bytes", "Collections", "Pcre", "Secrets", "Recognition", "Records", "Patterns",
    ],
    "Timelines": ["Bytes", "Timing", "Recognition", "Records", "Extraction"],
    "Cluster": [
      "Bytes", "Collections", "Timing", "Pcre", "Recognition", "Records", "Extraction", "Timelines",
    ],
    "Detectors": [
      "Bytes", "Collections", "Timing", "Recognition", "Records", "Patterns", "Extraction",
      "Timelines",
      "Cluster",
    ],
  ]

  /// The layer of a file under `Sources`; nil for later modules, and for the texts that a module's layers share.
  private static func layer(of path: String) -> String? {
    let parts = path.split(separator: "/").map(String.init)
    switch parts[0] {
    case "Primitives", "Events": return parts.count > 2 ? parts[1] : nil
    case "Input": return parts.count == 2 ? nil : parts[1] == "Preprocessing" ? parts[1] : parts[0]
    case "Cluster", "Detectors": return parts[0]
    default: return nil
    }
  }

  /// References to a top-level type of a layer that is not allowed, as `file: Type of Layer`.
  private func violations(in files: [SourceFile]) -> [String] {
    Self.layers.flatMap { layer, allowed in
      let usable = files.filter { $0.layer == layer || allowed.contains($0.layer) }
      let visible = Set(usable.flatMap(\.topLevelTypes))
      var hidden: [String: String] = [:]
      for file in files {
        for name in file.topLevelTypes.subtracting(visible) { hidden[name] = file.layer }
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
    let files = try FileManager.default.subpathsOfDirectory(atPath: SourceFile.root.path)
      .filter { $0.hasSuffix(".swift") }
      .compactMap { path in
        try Self.layer(of: path).map { layer in
          SourceFile(
            path: path, layer: layer,
            text: try Data(contentsOf: SourceFile.root.appendingPathComponent(path)))
        }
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
      ("Events/Extraction/A.swift", "package struct Late {}"),
      ("Primitives/Bytes/B.swift", "let text = \"\\(Late())\""),
      ("Primitives/Bytes/C.swift", "let text = \"Late\" // Late"),
    ].map { SourceFile(path: $0, layer: Self.layer(of: $0) ?? "", text: Data($1.utf8)) }
    #expect(
      violations(in: files) == ["Primitives/Bytes/B.swift: Late of Extraction"])
  }
}
