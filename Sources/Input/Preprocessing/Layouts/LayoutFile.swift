package import Primitives

/// A user's YAML file that assigns custom line layouts to log files.
///
///     layouts:
///       - files: naming-*.log                 # or a list of names; * and ? are wildcards
///         pattern: '%d{dd/MM/yyyy HH:mm:ss} %-5level [%thread] %logger{36} - %msg%n'
///         zone: Asia/Shanghai                 # optional: for timestamps without a zone
///       - files: access_log*
///         access: '%a %t "%r" %s %b %D'       # Tomcat's pattern, or common, or combined
///
/// The first entry that matches a file applies.
package struct LayoutFile: Sendable {
  package struct Entry: Sendable {
    /// The 1-based line on which the entry starts.
    package let line: Int
    package let format: LineFormat
    /// The file name patterns that the entry applies to.
    let files: [LineExpression]
  }

  private let file: YamlFile
  package private(set) var entries: [Entry] = []
  package var name: String { file.name }

  /// Parses a layout file; `zoneOf` looks up a time zone, and `zones` lists the names for suggestions.
  /// - Throws: The first error in the file.
  package init(
    name: String, text: String, zoneOf: @escaping (String) -> LayoutTimeZone?,
    zones: () -> [String] = { [] }
  ) throws(YamlFileError) {
    file = try YamlFile(name: name, text: text)
    try file.check(keysOf: file.root, ["layouts"])
    let list = try file.value("layouts", in: file.root)
    for node in try file.items(of: list) { entries.append(try entry(node, zoneOf, zones)) }
    if entries.isEmpty { throw file.failure(LayoutWords.empty, at: file.root) }
  }

  /// The distinct layouts in entry order, for input that has no file name.
  package var formats: [LineFormat] { entries.map(\.format).distinct }

  /// Returns the index of the first entry that matches any of `names`.
  package func entry(for names: [String]) -> Int? {
    entries.firstIndex { entry in
      entry.files.contains { file in names.contains { file.match(Array($0.utf8)[...]) != nil } }
    }
  }

  // MARK: reading

  private func entry(
    _ node: YamlNode, _ zoneOf: @escaping (String) -> LayoutTimeZone?, _ zones: () -> [String]
  ) throws(YamlFileError) -> Entry {
    try file.check(keysOf: node, ["files", "pattern", "access", "zone"])
    let named = try file.value("files", in: node)
    var files: [LineExpression] = []
    for item in named.items ?? [named] { files.append(try glob(item)) }
    if files.isEmpty { throw file.failure(YamlWords.noName, at: named) }
    var zone: LayoutTimeZone?
    if let word = node["zone"] {
      let name = try file.text(word)
      zone = zoneOf(name)
      if zone == nil {
        let nearest = SpellingSuggestion.name(to: name, in: zones())
        throw file.failure(
          SpellingSuggestion.text(LayoutWords.unknownZone(name: name), nearest), at: word)
      }
    }
    return Entry(line: node.line, format: try format(node, zone, zoneOf), files: files)
  }

  /// Compiles a file name glob with `*` and `?` wildcards.
  private func glob(_ node: YamlNode) throws(YamlFileError) -> LineExpression {
    let text = try file.text(node)
    if text.contains("/") { throw file.failure(LayoutWords.path(text: text), at: node) }
    let letters = text.utf8.map { letter in
      letter == UInt8(ascii: "*")
        ? ".*" : letter == UInt8(ascii: "?") ? "." : LayoutRegexBuilder.literal(letter)
    }
    do throws(PatternError) { return try LineExpression("(?s)\(letters.joined())$") } catch {
      throw file.failure(LayoutWords.nameTooLong, at: node)
    }
  }

  private func format(
    _ node: YamlNode, _ zone: LayoutTimeZone?, _ zoneOf: @escaping (String) -> LayoutTimeZone?
  ) throws(YamlFileError) -> LineFormat {
    let access = node["access"]
    if let access, node["pattern"] != nil { throw file.failure(LayoutWords.twoKinds, at: access) }
    let written = if let access { access } else { try file.value("pattern", in: node) }
    let text = try file.text(written)
    do throws(LayoutPatternError) {
      return access != nil
        ? try LineFormat(access: text, zone: zone)
        : try LineFormat(logback: text, zone: zone, zoneOf: zoneOf)
    } catch {
      let (words, byte) = (error.reason, error.byte + 1)
      throw file.failure(LayoutWords.atByte(reason: words, byte: byte), at: written)
    }
  }
}

/// An error in a conversion pattern, with its byte position.
package struct LayoutPatternError: Error, Sendable {
  package var reason: Bilingual
  /// Index of the byte in the pattern, from 0.
  package var byte: Int

  init(_ reason: Bilingual, byte: Int) {
    self.reason = reason
    self.byte = byte
  }
}
