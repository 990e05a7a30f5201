import Detectors
import Events
import Primitives

/// The contents of patterns/bugs.yml.
struct BugTable {
  private let bugs: [NacosBug]

  init(_ sources: [(name: String, text: String)]) throws {
    bugs = try sources.flatMap { name, text in
      let file = try YamlFile(name: name, text: text)
      return try file.entries(of: file.root).map { try Self.bug($0, in: file) }
    }
  }

  private static func bug(_ entry: YamlNode.Entry, in file: YamlFile) throws -> NacosBug {
    let (row, reader) = (entry.value, try BilingualTextReader(file, parts: nil))
    try file.check(
      row, ["first", "last", "fixed", "shown-by", "mechanism", "workaround", "remains"])
    func list(_ key: String) throws -> [String] {
      try file.items(of: file.value(key, in: row)).compactMap(\.text)
    }
    let (first, fixes) = (try file.text("first", in: row), try list("fixed"))
    guard let issue = Int(entry.key), let last = try file.text("last", in: row),
      (fixes + [first ?? last, last]).allSatisfy({ ServerVersion($0) != nil })
    else {
      throw file.failure(
        Bilingual("a bug needs the number of its issue, and valid releases"), at: entry)
    }
    return NacosBug(
      issue: issue, first: first, last: last, fixes: fixes, shownBy: try list("shown-by"),
      mechanism: try reader.text("mechanism", in: row),
      workaround: try reader.text("workaround", in: row),
      remains: try row["remains"].map { try reader.text($0) })
  }

  /// The file with releases in place of `{first:N}`, `{last:N}` and `{fixed:N}`.
  func filling(_ file: (name: String, text: String)) -> (name: String, text: String) {
    var releases: [String: String] = [:]
    for bug in bugs {
      (releases["first:\(bug.issue)"], releases["last:\(bug.issue)"]) = (bug.first, bug.last)
      releases["fixed:\(bug.issue)"] = bug.fixes.last
    }
    let pieces = file.text.split(separator: "{", omittingEmptySubsequences: false)
    let rest = pieces.dropFirst().map { piece -> String in
      let name = piece.prefix { $0 != "}" }
      return releases[String(name)].map { $0 + piece[name.endIndex...].dropFirst() } ?? "{" + piece
    }
    return (file.name, pieces[0] + rest.joined())
  }

  var source: GeneratedFile {
    let rows = bugs.map { bug in
      """
      NacosBug(issue: \(bug.issue), first: \(bug.first.map(GeneratedFile.quoted) ?? "nil"), last: "\(bug.last)", fixes: \(bug.fixes), shownBy: \(bug.shownBy),
      mechanism: \(GeneratedFile.literal(bug.mechanism)),
      workaround: \(GeneratedFile.literal(bug.workaround)),
      remains: \(bug.remains.map { GeneratedFile.literal($0) } ?? "nil"))
      """
    }
    let head = GeneratedFile.head("patterns/bugs.yml", "import Primitives\n\nextension NacosBug {")
    return GeneratedFile(
      path: "Sources/Detectors/Bugs/NacosBug+Generated.swift",
      text: head + "  package static let all: [NacosBug] = [\(GeneratedFile.lines(rows))\n  ]\n}\n")
  }

  /// Replaces the rows of the table that follows the name of the source file in a page, which is otherwise written by hand.
  func listed(in page: (name: String, text: String), _ language: Language) throws -> GeneratedFile {
    var text = page.text
    guard let mention = text.firstRange(of: "patterns/bugs.yml"),
      let start = text[mention.upperBound...].firstRange(of: "---|\n"),
      let end = text[start.upperBound...].firstRange(of: "\n\n")
    else { throw GenerationError(description: "\(page.name) has no table of bugs") }
    let rows = bugs.map { bug in
      let cells = [
        language.pick(bug.releases), bug.fixes.isEmpty ? "?" : bug.fixes.joined(separator: ", "),
        language.pick(bug.mechanism), language.pick(bug.workaround), "[#\(bug.issue)](\(bug.url))",
      ]
      return "| \(cells.joined(separator: " | ")) |"
    }
    text.replaceSubrange(start.upperBound..<end.lowerBound, with: rows.joined(separator: "\n"))
    return GeneratedFile(path: page.name, text: text)
  }
}
