import Detectors
import Primitives

extension GeneratedFile {
  /// Generates the enums of rules, variants and measures, the rule texts, and the rule ids in the report schema.
  /// - Throws: The first error in a rule file or the schema.
  static func ruleFiles(
    of files: [(name: String, text: String)], schemas: [(name: String, text: String)]
  ) throws -> [GeneratedFile] {
    let catalog = try RuleCatalog(files)
    return try [enums(of: catalog), texts(of: catalog)]
      + schemas.map { try listing(catalog.rules.keys.sorted(), in: $0) }
  }

  private static func enums(of catalog: RuleCatalog) -> GeneratedFile {
    let name = RuleCatalog.camelCase
    let text = """

      /// The stable id of each kind of finding.
      package enum Rule: String, CaseIterable, Sendable {
      \(rows(catalog.rules) { id, _ in "  case \(name(id)) = \(quoted(id))" })

        /// The rule's detector, severities, limits and texts.
        package var descriptor: RuleDescriptor {
          switch self {
      \(rows(catalog.rules) { id, _ in "    case .\(name(id)): .\(name(id))" })
          }
        }
      }

      /// Selects one of a rule's alternative texts; texts/rules defines the meaning of each per rule.
      package enum RuleVariant: String, Sendable {
      \(rows(catalog.variants) { "  case `\($1)` = \(quoted($0))" })
      }

      /// A number that a rule measures; its name is a key of `measured` in reports, and a placeholder in rule texts.
      package enum Measure: String, CaseIterable, Sendable {
      \(rows(catalog.measures) { key, _ in "  case `\(key)`" })

        package var isDuration: Bool { rawValue.hasSuffix("Ms") }
        package var label: Bilingual {
          switch self {
      \(rows(catalog.measures) { "    case .\($0): \(literal($1))" })
          }
        }
      }

      """
    return GeneratedFile(
      path: "Sources/Detectors/Rule+Generated.swift",
      text: head("the files under texts/rules/", "package import Primitives") + text)
  }

  private static func texts(of catalog: RuleCatalog) -> GeneratedFile {
    var text = head("the files under texts/rules/", "import Primitives\n\nextension RuleTexts {")
    text += "  static func of(_ rule: Rule) -> RuleTexts {\n    switch rule {\n"
    text += rows(catalog.rules) { "    case .\(RuleCatalog.camelCase($0)): \(literal(of: $1))" }
    return GeneratedFile(
      path: "Sources/Detectors/RuleTexts+Generated.swift", text: text + "\n    }\n  }\n}\n")
  }

  private static func literal(of texts: RuleTexts) -> String {
    let words = rows(texts.words) {
      """
      \(quoted($0)): RuleWords(
      title: \(literal($1.title)),
      text: \(literal($1.text)),
      advice: [\($1.advice.map { literal($0) }.joined(separator: ",\n"))]),
      """
    }
    let limits = rows(texts.limits) { "\(quoted($0)): \(literal($1))," }
    return """
      RuleTexts(
      summary: \(literal(texts.summary)),
      variants: \(texts.variants),
      words: [\(words)],
      falsePositives: [\(lines(texts.falsePositives.map(literal)))],
      limits: [\(limits.isEmpty ? ":" : limits)],
      references: \(texts.references))
      """
  }

  /// Joins the lines for the entries of a table, in the order of their keys.
  private static func rows<Value>(_ table: [String: Value], _ row: (String, Value) -> String)
    -> String
  {
    table.sorted { $0.key < $1.key }.map(row).joined(separator: "\n")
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
