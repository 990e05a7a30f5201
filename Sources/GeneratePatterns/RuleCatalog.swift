import Detectors
import Primitives

/// The contents of the files under texts/rules, whose keys docs/contributing/extending.md explains.
struct RuleCatalog {
  private(set) var rules: [String: RuleTexts] = [:]
  /// The name of each variant's case, by its raw value.
  private(set) var variants: [String: String] = [:]
  private(set) var measures: [String: Bilingual] = [:]

  init(_ sources: [(name: String, text: String)]) throws {
    let entries = try sources.flatMap { name, text in
      let file = try YamlFile(name: name, text: text)
      return try file.entries(of: file.root).map { (file, $0) }
    }
    // A rule may use the measures of any other.
    for (file, rule) in entries {
      for measure in try rule.value["measures"].map(file.entries) ?? [] {
        guard measures[measure.key] == nil else { throw Self.repeated(measure, in: file) }
        measures[measure.key] = try BilingualTextReader(file, parts: nil).text(measure.value)
      }
    }
    for (file, rule) in entries {
      guard rules[rule.key] == nil else { throw Self.repeated(rule, in: file) }
      rules[rule.key] = try read(rule.value, in: file)
    }
  }

  static func camelCase(_ id: String) -> String {
    let words = id.split(separator: "-")
    var name = String(words.first ?? "")
    for word in words.dropFirst() { name += "\(word.prefix(1).uppercased())\(word.dropFirst())" }
    return name
  }

  private static func repeated(_ entry: YamlNode.Entry, in file: YamlFile) -> YamlFileError {
    file.failure(Bilingual("another rule has '\(entry.key)' already"), at: entry)
  }

  private mutating func read(_ node: YamlNode, in file: YamlFile) throws -> RuleTexts {
    try file.check(
      node, ["summary", "parts", "says", "measures", "false-positives", "limits", "see"])
    let placeholders = RulePlaceholder.allCases.map(\.rawValue) + measures.keys.sorted()
    let reader = try BilingualTextReader(file, parts: node["parts"], placeholders: placeholders)
    var scopedReader = reader
    scopedReader.keepsDirectives = true
    var texts = RuleTexts.empty
    let says = try file.value("says", in: node)
    for entry in try file.entries(of: says) {
      try file.check(entry.value, ["case", "title", "text", "advice"])
      let variant = entry.key == "main" ? "" : entry.key
      let name = try file.text("case", in: entry.value) ?? Self.camelCase(entry.key)
      guard name.first?.isLetter == true else { throw file.missing("case", in: entry.value) }
      guard variants[variant, default: name] == name else { throw Self.repeated(entry, in: file) }
      variants[variant] = name
      texts.variants.append(variant)
      texts.words[variant] = RuleWords(
        title: try scopedReader.text("title", in: entry.value, of: says),
        text: try scopedReader.text("text", in: entry.value, of: says),
        advice: try scopedReader.advice(in: entry.value, of: says))
    }
    guard !texts.variants.isEmpty else { throw file.missing("main", in: says) }
    texts.summary = try reader.text(file.value("summary", in: node))
    texts.falsePositives = try reader.list(file.value("false-positives", in: node))
    for limit in try node["limits"].map(file.entries) ?? [] {
      texts.limits[limit.key] = try reader.text(limit.value)
    }
    texts.references = (node["see"]?.items ?? []).compactMap(\.text)
    return texts
  }
}
