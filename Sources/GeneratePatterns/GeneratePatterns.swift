import Events
import Glibc
import Input
import Primitives

/// Generates sources and docs from the files under `patterns/`, `texts/` and `tools/generate/templates/`.
///
/// Run `make patterns` in the repository root. Up-to-date files are not rewritten, to avoid rebuilds.
@main
enum GeneratePatterns {
  static func main() {
    do {
      for file in try GeneratedFile.all(of: files) {
        let before = try? TextFileReader.bytes(of: Path(file.path), file.text.utf8.count + 1)
        guard before != Array(file.text.utf8) else { continue }
        try write(file.text, to: file.path)
        print("wrote \(file.path)")
      }
    } catch {
      print("error: \(error)")
      exit(1)
    }
  }

  /// Reads the files with the given suffix in a directory and its subdirectories.
  private static func files(
    in directory: String, ending: String
  ) throws(GenerationError) -> [(name: String, text: String)] {
    guard let names = SmallFile.names(in: Path(directory)) else {
      throw GenerationError(description: "there is no directory '\(directory)' here")
    }
    var files: [(name: String, text: String)] = []
    for name in names.map(\.text) {
      let path = "\(directory)/\(name)"
      if SmallFile.names(in: Path(path)) != nil {
        files += try Self.files(in: path, ending: ending)
        continue
      }
      guard name.hasSuffix(ending) else { continue }
      guard let bytes = SmallFile.bytes(of: Path(path)) else {
        throw GenerationError(description: "\(path) cannot be read")
      }
      files.append((path, String(decoding: bytes, as: UTF8.self)))
    }
    return files
  }

  private static func write(_ text: String, to path: String) throws(GenerationError) {
    guard let file = unsafe fopen(path, "w"),
      unsafe fwrite(text, 1, text.utf8.count, file) == text.utf8.count,
      unsafe fclose(file) == 0
    else { throw GenerationError(description: "\(path) cannot be written") }
  }
}

/// An error that stops the generation.
struct GenerationError: Error, CustomStringConvertible { let description: String }

/// A file generated from the pattern files.
struct GeneratedFile {
  /// The path relative to the repository root.
  let path: String
  let text: String

  /// Returns all files generated from the patterns, texts and templates.
  ///
  /// `files` must return the names and contents of the files in a directory with a given suffix, sorted by name.
  /// - Throws: The first error in the sources, with its location.
  static func all(
    of files: (_ directory: String, _ ending: String) throws -> [(name: String, text: String)]
  ) throws -> [GeneratedFile] {
    func template(_ name: String) throws -> String {
      guard let file = try files("tools/generate/templates", "\(name).in").first else {
        throw GenerationError(description: "tools/generate/templates: there is no '\(name).in'")
      }
      return file.text
    }
    let yaml = try files("patterns/logs", ".yml") + files("patterns/reasons", ".yml")
    var generated = try patterns(of: yaml, template)
    let bugs = try BugTable(files("patterns", "bugs.yml"))
    generated.append(bugs.source)
    for (page, language) in [("nacos.md", Language.en), ("nacos.zh-CN.md", .zh)] {
      generated += try files("docs/contributing", page).map { try bugs.listed(in: $0, language) }
    }
    generated += try ruleFiles(
      of: files("texts/rules", ".yml").map(bugs.filling),
      schemas: files("schema", "report-1.schema.json"))
    let wordFiles = try files("texts", ".yml").filter { !$0.name.hasPrefix("texts/rules/") }
      .map(bugs.filling)
    return try generated + [scripts(template), standaloneWording(of: wordFiles)]
      + wordFiles.map(words)
      + files("texts", "causes.yml").map(reasons)
  }

  private static func scripts(_ template: (String) throws -> String) throws -> GeneratedFile {
    var text = head(
      "the files under tools/generate/templates/", "extension ShellCompletionScript {")
    text += "  var script: String {\n    switch self {\n"
    for shell in ["bash", "zsh", "fish"] {
      text += "    case .\(shell): \(literal(try template("completion.\(shell)")))\n"
    }
    return GeneratedFile(
      path: "Sources/Arguments/ShellCompletionScript+Generated.swift",
      text: text + "    }\n  }\n}\n")
  }

  /// Returns `text` as a raw Swift string literal, with enough `#` delimiters that nothing needs escaping.
  private static func literal(_ text: String) -> String {
    var delimiter = "#"
    while text.contains("\"\"\"" + delimiter) || text.contains("\\" + delimiter) {
      delimiter += "#"
    }
    return "\(delimiter)\"\"\"\n\(text)\n\"\"\"\(delimiter)"
  }
}

/// Generates docs/contributing/patterns.md and the pattern file schema from their templates, the shipped patterns and the
/// vocabulary.
enum PatternReference {
  /// Fills in the reference page and appends the number of files and patterns in each folder.
  static func markdown(_ files: [PatternFile], head: String) -> String {
    var text = head.replacing("@PATTERNS@", with: "\(files.flatMap(\.patterns).count)")
      .replacing("@FILES@", with: "\(files.count)")
    text += "\n| Folder | Files | Patterns |\n|---|--:|--:|\n"
    let folders = Dictionary(grouping: files) { Path($0.name).parent.text }
    for (folder, members) in folders.sorted(by: { $0.key < $1.key }) {
      text += "| `\(folder)` | \(members.count) | \(members.flatMap(\.patterns).count) |\n"
    }
    return text
  }

  /// The JSON Schema of a pattern file, for editors.
  static func schema(_ vocabulary: PatternVocabulary, template: String) -> String {
    let fields = vocabulary.fields.sorted().map { "\"\($0)\": {\"type\": \"string\"}" }
    let constants = vocabulary.constants.map { "\"\($0)\": {\"type\": \"integer\"}" }
    let places = [
      "@LOGS@": list(LogKind.allCases.filter { $0 != .unknown }.map(\.name)),
      "@EVENTS@": list(vocabulary.events.sorted() + ["none"]),
      "@SEVERITIES@": list(ErrorDefinition.Severity.allCases.map { "\($0)" }),
      "@EXCUSES@": list(ErrorDefinition.SuppressionCondition.allCases.map(\.rawValue)),
      "@CONSTANTS@": constants.joined(separator: ", "),
      "@FIELDS@": fields.joined(separator: ",\n                  "),
    ]
    return places.reduce(template) { $0.replacing($1.key, with: $1.value) }
  }

  private static func list(_ names: [String]) -> String {
    names.map { "\"\($0)\"" }.joined(separator: ", ")
  }
}
