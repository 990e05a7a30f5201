import Events
import Primitives

extension GeneratedFile {
  /// Generates the tables, the C file that embeds the patterns, the reference page and the schema.
  /// - Throws: The first error in a pattern file.
  static func patterns(
    of files: [(name: String, text: String)], _ template: (String) throws -> String
  ) throws -> [GeneratedFile] {
    var parsed: [(file: PatternFile, text: String)] = []
    for (name, text) in files {
      let file = try PatternFile(name: name, text: text, vocabulary: .events, isBuiltIn: true)
      parsed.append((file, text))
    }
    parsed.sort { PatternFile.precedes($0.file, $1.file) }
    var digest = SHA256()
    for (_, text) in parsed { digest.update(Array(text.utf8).span) }
    let hash = SHA256.hexadecimal(digest: digest.finish())
    let patterns = parsed.map(\.file)
    let names = patterns.map(\.name)
    let set = try PatternSet(patterns)
    if let warning = set.warnings.first { throw warning }
    let tables = set.compiledText(hash: hash, fileNames: names)
    let read = PatternSet(compiledText: Array(tables.utf8), hash: hash, fileNames: names)
    guard read?.compiledText(hash: hash, fileNames: names) == tables else {
      throw GenerationError(description: "the tables do not read as they were written")
    }
    return [
      GeneratedFile(path: "Sources/CPatterns/tables.txt", text: tables),
      GeneratedFile(
        path: "Sources/CPatterns/Files+Generated.c",
        text: embedding(names, template: try template("embedded.c"))),
      GeneratedFile(
        path: "docs/contributing/patterns.md",
        text: PatternReference.markdown(patterns, head: try template("patterns.md"))),
      GeneratedFile(
        path: "schema/nacoscope.patterns-1.schema.json",
        text: PatternReference.schema(.events, template: try template("patterns.schema.json"))),
    ]
  }

  private static func embedding(_ names: [String], template: String) -> String {
    let arrays = names.enumerated().map {
      "static const unsigned char file\($0)[] = {\n#embed \"../../\($1)\"\n};"
    }
    let entries = names.enumerated().map { "  {\"\($1)\", file\($0), sizeof file\($0)}," }
    return template.replacing("@ARRAYS@", with: arrays.joined(separator: "\n"))
      .replacing("@FILES@", with: entries.joined(separator: "\n"))
  }
}
