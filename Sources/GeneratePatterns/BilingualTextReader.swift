import Events
import Primitives

/// Reads texts in both languages from a file under texts/.
struct BilingualTextReader {
  let file: YamlFile
  /// Shared text fragments, which replace `{name}` in other texts.
  private var parts: [String: Bilingual] = [:]
  /// The placeholders that may remain in a text; nil allows all.
  private let placeholders: [String]?
  /// True if the texts get an `AdviceScope` when they are shown; otherwise they are written for an unknown version.
  var keepsDirectives = false

  init(_ file: YamlFile, parts: YamlNode?, placeholders: [String]? = nil) throws(YamlFileError) {
    (self.file, self.placeholders) = (file, placeholders)
    for part in parts?.entries ?? [] { self.parts[part.key] = try text(part.value) }
  }

  /// Returns the value for `key` in an entry; a plain string refers to the same key in the entry with that name.
  private func value(
    _ key: String, in entry: YamlNode, of all: YamlNode
  ) throws(YamlFileError) -> YamlNode {
    let value = try file.value(key, in: entry)
    guard let name = value.text else { return value }
    guard let other = all[name]?[key] else {
      throw file.failure(
        Bilingual("there is no '\(key)' of '\(name)'", "'\(name)' 没有 '\(key)'"), at: value)
    }
    return other
  }

  func text(
    _ key: String, in entry: YamlNode, of all: YamlNode
  ) throws(YamlFileError) -> Bilingual {
    try text(value(key, in: entry, of: all))
  }

  /// Returns the text for `key` in a section; a plain string refers to the section's entry with that name.
  func text(_ key: String, in section: YamlNode) throws(YamlFileError) -> Bilingual {
    let value = try file.value(key, in: section)
    return try text(value.text.flatMap { section[$0] } ?? value)
  }

  /// Returns the entry's `advice` list, or an empty list if it has none.
  func advice(in entry: YamlNode, of all: YamlNode) throws(YamlFileError) -> [Bilingual] {
    entry["advice"] == nil ? [] : try list(value("advice", in: entry, of: all))
  }

  func list(_ node: YamlNode) throws(YamlFileError) -> [Bilingual] {
    try file.items(of: node).map { item throws(YamlFileError) in try text(item) }
  }

  func text(_ node: YamlNode) throws(YamlFileError) -> Bilingual {
    try file.check(node, ["en", "zh"])
    let text = Bilingual(try filled(node, .en), try filled(node, .zh))
    try AdviceTemplate.check(text, in: file, at: node)
    return keepsDirectives ? text : AdviceScope().advice(text)
  }

  /// Returns one language of a text, with shared fragments and Nacos release numbers substituted.
  ///
  /// Other placeholders are filled later, for each finding.
  private func filled(_ node: YamlNode, _ language: Language) throws(YamlFileError) -> String {
    guard let text = try file.text(language.rawValue, in: node) else {
      throw file.missing(language.rawValue, in: node)
    }
    var filled = ""
    for (place, piece) in text.split(separator: "{", omittingEmptySubsequences: false).enumerated()
    {
      guard place > 0, let end = piece.firstIndex(of: "}") else {
        filled += place > 0 ? "{" + piece : String(piece)
        continue
      }
      let name = String(piece[..<end])
      let after = piece[piece.index(after: end)...]
      if let part = parts[name] {
        filled += language.pick(part) + after
      } else if AdviceTemplate.isDirective(name) {
        filled += "{" + piece
      } else if name.contains(":") {
        guard let release = Self.release(name) else {
          throw file.failure(
            Bilingual("there is no release '{\(name)}'", "没有版本信息 '{\(name)}'"), at: node)
        }
        filled += release + after
      } else {
        if let placeholders {
          let name = String(name.prefix { $0 != "|" })
          try file.check(name, isOf: placeholders, Bilingual("placeholder", "占位符"), at: node)
        }
        filled += "{" + piece
      }
    }
    return filled
  }

  /// Resolves the placeholder of a `VersionFact`, such as `{since:publishedSize}`; nil if it is unknown.
  private static func release(_ name: String) -> String? {
    VersionFact.allCases.first { name == "since:\($0)" }?.since.short
  }
}
