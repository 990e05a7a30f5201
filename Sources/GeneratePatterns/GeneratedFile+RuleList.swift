import Detectors
import Primitives

extension GeneratedFile {
  /// Generates the `Rule` enum, the rule ids in the report schema and the rule texts from patterns/rules.
  ///
  /// Texts are checked against the rules compiled into this generator, so a new rule gets its texts on the second run.
  /// - Throws: The first error in a rule file or the schema.
  static func ruleFiles(
    of files: [(name: String, text: String)], schemas: [(name: String, text: String)]
  ) throws -> [GeneratedFile] {
    var found: Set<String> = []
    for (name, text) in files {
      let file = try YamlFile(name: name, text: text)
      found.formUnion(try file.entries(of: file.root).map(\.key))
    }
    let ids = found.sorted()
    let lists = try [ruleEnum(ids)] + schemas.map { try listing(ids, in: $0) }
    let changed = found.symmetricDifference(Rule.allCases.map(\.rawValue)).sorted()
    guard changed.isEmpty else {
      print("rules added or removed: \(changed); update their Swift code, then run this again")
      return lists
    }
    return try lists + [rules(of: files)]
  }

  private static func ruleEnum(_ ids: [String]) -> GeneratedFile {
    var text = head(
      "the files under patterns/rules/", "/// The stable id of each kind of finding.")
    text += "package enum Rule: String, CaseIterable, Sendable {\n"
    for id in ids { text += "  case \(camelCase(id)) = \"\(id)\"\n" }
    text += "\n  /// The rule's detector, severities, limits and texts.\n"
    text += "  package var descriptor: \(RuleDescriptor.self) {\n    switch self {\n"
    for name in ids.map(camelCase) { text += "    case .\(name): .\(name)\n" }
    return GeneratedFile(
      path: "Sources/Detectors/Rule+Generated.swift", text: text + "    }\n  }\n}\n")
  }

  private static func camelCase(_ id: String) -> String {
    let words = id.split(separator: "-")
    var name = String(words.first ?? "")
    for word in words.dropFirst() { name += "\(word.prefix(1).uppercased())\(word.dropFirst())" }
    return name
  }

  /// Replaces the list of rule ids in the report schema, which is otherwise written by hand.
  private static func listing(
    _ ids: [String], in schema: (name: String, text: String)
  ) throws -> GeneratedFile {
    var text = schema.text
    guard let rule = text.firstRange(of: "\n    \"rule\": {\n"),
      let start = text[rule.upperBound...].firstRange(of: "\"enum\": [\n"),
      let end = text[start.upperBound...].firstRange(of: "\n      ]")
    else { throw GenerationError(description: "\(schema.name) has no list of rules") }
    let list = ids.map { "        \"\($0)\"" }.joined(separator: ",\n")
    text.replaceSubrange(start.upperBound..<end.lowerBound, with: list)
    return GeneratedFile(path: schema.name, text: text)
  }
}
