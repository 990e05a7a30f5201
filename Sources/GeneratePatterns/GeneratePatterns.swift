import Analysis
import Glibc

/// Generates sources and docs from the files under `patterns/`.
///
/// Run `swift run generate-patterns` in the repository root. Up-to-date files are not rewritten, to avoid rebuilds.
@main
enum GeneratePatterns {
  static func main() {
    do {
      for file in try GeneratedFile.all(of: files) {
        let before = try? SavedText.bytes(of: Path(file.path), file.text.utf8.count + 1)
        guard before != Array(file.text.utf8) else { continue }
        try write(file.text, to: file.path)
        print("wrote \(file.path)")
      }
    } catch {
      print("error: \(error)")
      exit(1)
    }
  }

  /// Returns the names and contents of the files in a directory whose names end with `ending`, sorted by name.
  private static func files(
    in directory: String, ending: String
  ) throws(Refused) -> [(name: String, text: String)] {
    guard let names = SmallFile.names(in: Path(directory)) else {
      throw Refused(description: "there is no directory '\(directory)' here")
    }
    var files: [(name: String, text: String)] = []
    for name in names.map(\.text) where name.hasSuffix(ending) {
      let path = "\(directory)/\(name)"
      guard let bytes = SmallFile.bytes(of: Path(path)) else {
        throw Refused(description: "\(path) cannot be read")
      }
      files.append((path, String(decoding: bytes, as: UTF8.self)))
    }
    return files
  }

  private static func write(_ text: String, to path: String) throws(Refused) {
    guard let file = unsafe fopen(path, "w"), unsafe fputs(text, file) >= 0,
      unsafe fclose(file) == 0
    else { throw Refused(description: "\(path) cannot be written") }
  }
}

/// An error that stops the generation.
struct Refused: Error, CustomStringConvertible { let description: String }

/// A file generated from the pattern files.
struct GeneratedFile {
  /// The path relative to the repository root.
  let path: String
  let text: String

  /// Returns all files generated from the sources under patterns/.
  ///
  /// `files` must return the names and contents of the files in a directory with a given suffix, sorted by name.
  /// - Throws: The first error in the sources, with its location.
  static func all(
    of files: (_ directory: String, _ ending: String) throws -> [(name: String, text: String)]
  ) throws -> [GeneratedFile] {
    func template(_ name: String) throws -> String {
      guard let file = try files("patterns/templates", "\(name).in").first else {
        throw Refused(description: "patterns/templates: there is no '\(name).in'")
      }
      return file.text
    }
    return try patterns(of: files("patterns", ".yml"), template)
      + [rules(of: files("patterns/rules", ".yml")), scripts(template)]
      + files("patterns/words", ".yml").map(words)
      + files("patterns/words", "causes.yml").map(reasons)
  }

  private static func scripts(_ template: (String) throws -> String) throws -> GeneratedFile {
    var text = head("the files under patterns/templates/", "extension ShellScript {")
    text += "  var script: String {\n    switch self {\n"
    for shell in ["bash", "zsh", "fish"] {
      text += "    case .\(shell): \(literal(try template("completion.\(shell)")))\n"
    }
    return GeneratedFile(
      path: "Sources/Arguments/ShellScript+Generated.swift", text: text + "    }\n  }\n}\n")
  }

  private static func patterns(
    of files: [(name: String, text: String)], _ template: (String) throws -> String
  ) throws -> [GeneratedFile] {
    var digest = SHA256()
    var patterns: [PatternFile] = []
    for file in files {
      digest.update(Array(file.text.utf8).span)
      patterns.append(try PatternFile(name: file.name, text: file.text, vocabulary: .events))
    }
    let hash = SHA256.hexadecimal(digest: digest.finish())
    let tables = try PatternSet(patterns).compiledText(hash: hash)
    let read = PatternSet(compiledText: Array(tables.utf8), hash: hash)
    guard read?.compiledText(hash: hash) == tables else {
      throw Refused(description: "the tables do not read as they were written")
    }
    return [
      GeneratedFile(
        path: "Sources/Analysis/Patterns/ShippedPatterns+Generated.swift", text: texts(files, hash)),
      GeneratedFile(
        path: "Sources/Analysis/Patterns/ShippedPatterns+Compiled.swift",
        text: shipped + "  /// The tables made from `files`; a `PatternSet.compiledText`.\n"
          + "  static let compiled: StaticString = \(literal(tables))\n}\n"),
      GeneratedFile(
        path: "docs/patterns.md",
        text: PatternReference.markdown(patterns, head: try template("patterns.md"))),
      GeneratedFile(
        path: "schema/nacoscope.patterns-1.schema.json",
        text: PatternReference.schema(.events, template: try template("patterns.schema.json"))),
    ]
  }

  private static let shipped = head("the files under patterns/", "extension ShippedPatterns {")

  private static func texts(_ files: [(name: String, text: String)], _ hash: String) -> String {
    var text = shipped
    text += "  /// The shipped pattern files, by name.\n"
    text += "  package static let files: [(name: String, text: String)] = [\n"
    for file in files { text += "(\"\(file.name)\", \(literal(file.text))),\n" }
    text += "  ]\n\n"
    text += "  /// The SHA-256 of their texts, one behind the other.\n"
    text += "  package static let hash = \"\(hash)\"\n}\n"
    return text
  }

  /// Returns `text` as a raw Swift string literal, with enough `#` delimiters that nothing needs escaping.
  private static func literal(_ text: String) -> String {
    var signs = "#"
    while text.contains("\"\"\"" + signs) || text.contains("\\" + signs) { signs += "#" }
    return "\(signs)\"\"\"\n\(text)\n\"\"\"\(signs)"
  }
}

/// Generates docs/patterns.md and the pattern file schema from patterns/templates, the shipped patterns and the
/// vocabulary.
enum PatternReference {
  /// Renders the pattern reference, with a section per file and a row per pattern.
  static func markdown(_ files: [PatternFile], head: String) -> String {
    var text = head.replacing("@PATTERNS@", with: "\(files.flatMap(\.patterns).count)")
      .replacing("@FILES@", with: "\(files.count)")
    for file in files {
      text += "\n## \(file.name.dropFirst("patterns/".count))\n\n"
      text +=
        "| id | log | level | versions | meaning | 含义 | event |\n|---|---|---|---|---|---|---|\n"
      for pattern in file.patterns { text += row(pattern) + "\n" }
    }
    return text
  }

  private static func row(_ pattern: PatternDefinition) -> String {
    let marks = [
      pattern.event.map { "`\($0)`" }, pattern.isHarmless ? "*harmless*" : nil,
      pattern.trouble.map { "*\($0.severity)*" },
    ]
    let event = marks.compactMap(\.self).joined(separator: ", ")
    let logs = pattern.isReason ? "all" : pattern.logs.map(\.name).joined(separator: ", ")
    let cells = [
      "`\(pattern.id)`", logs, pattern.level,
      pattern.versions, pattern.english, pattern.chinese, event,
    ]
    return "| " + cells.map { $0.replacing("|", with: "\\|") }.joined(separator: " | ") + " |"
  }

  /// The JSON Schema of a pattern file, for editors.
  static func schema(_ vocabulary: PatternVocabulary, template: String) -> String {
    let fields = vocabulary.fields.sorted().map { "\"\($0)\": {\"type\": \"string\"}" }
    let constants = vocabulary.constants.map { "\"\($0)\": {\"type\": \"integer\"}" }
    let places = [
      "@LOGS@": list(LogKind.allCases.filter { $0 != .unknown }.map(\.name)),
      "@EVENTS@": list(vocabulary.events.sorted() + ["none"]),
      "@SEVERITIES@": list(Fault.Severity.allCases.map { "\($0)" }),
      "@EXCUSES@": list(Fault.Excuse.allCases.map(\.rawValue)),
      "@CONSTANTS@": constants.joined(separator: ", "),
      "@FIELDS@": fields.joined(separator: ",\n                  "),
    ]
    return places.reduce(template) { $0.replacing($1.key, with: $1.value) }
  }

  private static func list(_ names: [String]) -> String {
    names.map { "\"\($0)\"" }.joined(separator: ", ")
  }
}
