import Detectors
import Events
import Primitives

// Generates the Swift sources for the texts of causes, node problems, events, reports and messages.
extension GeneratedFile {
  /// Generates the enum of verdict reasons from texts/causes.yml.
  static func reasons(of file: (name: String, text: String)) throws -> GeneratedFile {
    let reasons = try YamlFile(name: file.name, text: file.text).root["Because"]?.entries ?? []
    let opening =
      "/// Why a cause has its verdict.\npackage enum Because: String, CaseIterable, Sendable {"
    return GeneratedFile(
      path: "Sources/Detectors/Because+Generated.swift",
      text: head(file.name, opening) + reasons.map { "  case \($0.key)\n" }.joined() + "}\n")
  }

  /// Generates the Swift source for one file in texts/.
  static func words(of file: (name: String, text: String)) throws -> GeneratedFile {
    let yaml = try YamlFile(name: file.name, text: file.text)
    var reader = try BilingualTextReader(yaml, parts: yaml.root["parts"])
    // These words become a part of the advice of patterns.
    reader.keepsDirectives = file.name == "texts/patterns.yml"
    let primitives = "import Primitives"
    // The messages of a module that later ones also use.
    func shared(_ module: String, imports: String = "") throws -> GeneratedFile {
      try messages(reader, in: module, imports + "package " + primitives, access: "package ")
    }
    switch file.name {
    case "texts/causes.yml":
      return try topics(reader, in: "Wording", as: "WordingCauses")
    case "texts/reports.yml": return try topics(reader, in: "Wording")
    case "texts/documents.yml": return try topics(reader, in: "Documents")
    case "texts/alerts.yml":
      return try topics(reader, in: "Alerts", imports: "package import Outputs\n")
    case "texts/syntax.yml":
      return try messages(reader, in: "Primitives", "", access: "package ")
    case "texts/patterns.yml":
      return try messages(reader, in: "Events", "package " + primitives, access: "package ")
    case "texts/input.yml": return try messages(reader, in: "Input", primitives)
    case "texts/usage.yml": return try messages(reader, in: "Arguments", primitives)
    case "texts/console.yml": return try shared("Console", imports: "import Input\n")
    case "texts/remote.yml": return try shared("Remote")
    case "texts/nacos-api.yml": return try shared("NacosAPI")
    case "texts/following.yml": return try shared("Following")
    case "texts/commands.yml": return try messages(reader, in: "nacoscope", primitives)
    case "texts/requests.yml": return try messages(reader, in: "Explaining", primitives)
    case "texts/receivers.yml": return try messages(reader, in: "Alerts", primitives)
    case "texts/command-line.yml": return try commandLine(reader)
    case "texts/node-problems.yml": return try problems(reader, as: "WordingNodeProblem")
    case "texts/issues.yml": return try topics(reader, in: "Wording", as: "WordingIssue")
    case "texts/questions.yml": return try topics(reader, in: "Wording", as: "WordingQuestions")
    case "texts/events.yml": return try events(reader)
    default: throw GenerationError(description: "\(file.name): nothing is made of this file")
    }
  }

  /// Generates an enum per YAML section with a member per text; placeholders become parameters, so the compiler catches
  /// missing values.
  ///
  /// A section without placeholders also gets `all`, a table by name. A section named `extension Type` adds a `words`
  /// property to that enum.
  private static func messages(
    _ reader: BilingualTextReader, in folder: String, _ imports: String, access: String = ""
  ) throws(YamlFileError) -> GeneratedFile {
    var text = head(reader.file.name, imports)
    for section in reader.file.root.entries ?? [] {
      let entries = try reader.file.entries(of: section.value)
      var members = ""
      if section.key.hasPrefix("extension ") {
        for one in entries {
          members +=
            "    case .\(one.key): \(literal(try reader.text(one.key, in: section.value)))\n"
        }
        text +=
          "\n\(section.key) {\n  \(access)var words: Bilingual {\n    switch self {\n\(members)    }\n  }\n}\n"
        continue
      }
      for one in entries { members += "  " + access + member(one.key, try reader.text(one.value)) }
      if !members.contains("static func") {
        let rows = entries.map { "\(quoted($0.key)): Self.`\($0.key)`" }
        members += "  \(access)static var all: [String: Bilingual] { [\(lines(rows))] }\n"
      }
      text += "\n\(access)enum \(section.key) {\n\(members)}\n"
    }
    return GeneratedFile(path: "Sources/\(folder)/Messages+Generated.swift", text: text)
  }

  /// Generates the property or function for one text.
  ///
  /// `{name}` becomes a string or number parameter, and `{name.en}` and `{name.zh}` a bilingual one. Other braces are
  /// left unchanged.
  private static func member(_ name: String, _ says: Bilingual) -> String {
    var body = literal(says)
    var arguments: [String] = []
    for piece in body.split(separator: "{").dropFirst() {
      let place = piece.prefix { $0.isASCII && $0.isLetter || $0 == "." }
      guard !place.isEmpty, piece.dropFirst(place.count).hasPrefix("}") else { continue }
      body.replace("{\(place)}", with: "\\(\(place))")
      let type = place.contains(".") ? "Bilingual" : "some CustomStringConvertible"
      let argument = "\(place.prefix { $0 != "." }): \(type)"
      if !arguments.contains(argument) { arguments.append(argument) }
    }
    return arguments.isEmpty
      ? "static var `\(name)`: Bilingual { \(body) }\n"
      : "static func `\(name)`(\(arguments.joined(separator: ", "))) -> Bilingual { \(body) }\n"
  }

  /// Generates the `CommandTable` with nacoscope's commands and options.
  private static func commandLine(_ reader: BilingualTextReader) throws -> GeneratedFile {
    let (file, root) = (reader.file, reader.file.root)
    func list(_ words: [String]) -> String { "[\(words.map(quoted).joined(separator: ", "))]" }
    func texts(_ node: YamlNode?) -> [String] { (node?.items ?? []).compactMap(\.text) }
    func range(_ node: YamlNode) -> String {
      "\(node["least"]?.text ?? "0")...\(node["most"]?.text ?? "Int.max")"
    }
    let commands = try file.entries(of: file.value("commands", in: root))
    let names = Set(commands.map { String($0.key.prefix { $0 != " " }) }).sorted()
    var text = head(file.name, "import Primitives\n\nextension CommandTable {")
    text += "  package static let nacoscope = CommandTable(commands: [\n"
    for (name, node) in commands.map({ ($0.key, $0.value) }) {
      try file.check(node, ["operands", "least", "most", "formats", "examples", "says", "details"])
      text += """
        CommandSpec(words: \(list(name.split(separator: " ").map(String.init))),
        operands: \(quoted(node["operands"]?.text ?? "")), count: \(range(node)),
        says: \(literal(try reader.text(file.value("says", in: node)))),
        details: \(literal(try node["details"].map(reader.text) ?? Bilingual(""))),
        formats: \(list(texts(node["formats"]))), examples: \(list(texts(node["examples"])))),\n
        """
    }
    text += "], options: [\n"
    for group in try file.entries(of: file.value("options", in: root)) {
      for (name, node) in try file.entries(of: group.value).map({ ($0.key, $0.value) }) {
        try file.check(node, ["short", "takes", "repeats", "negatable", "commands", "says"])
        var value = "flag"
        if let takes = node["takes"], let kind = try file.entries(of: takes).first {
          let words = kind.value.text.map(quoted) ?? list(texts(kind.value))
          value = "\(kind.key)(\(words)\(kind.key == "integer" ? ", \(range(takes))" : ""))"
        }
        text += """
          OptionSpec(name: \(quoted(name)), short: \(node["short"]?.text.map(quoted) ?? "nil"), value: .\(value),
          repeats: \(node["repeats"]?.text ?? "false"), negatable: \(node["negatable"]?.text ?? "false"),
          commands: \(list(node["commands"].map(texts) ?? names)), group: .\(group.key),
          says: \(literal(try reader.text(file.value("says", in: node))))),\n
          """
      }
    }
    let synonyms = try file.entries(of: file.value("synonyms", in: root)).flatMap { meant in
      texts(meant.value).map { "\(quoted($0)): \(quoted(meant.key))" }
    }
    return GeneratedFile(
      path: "Sources/Arguments/CommandTable+Generated.swift",
      text: text + "], synonyms: [\(lines(synonyms))])\n}\n")
  }

  private static func events(_ reader: BilingualTextReader) throws(YamlFileError) -> GeneratedFile {
    let root = reader.file.root
    let ofPatterns = (root.entries ?? []).filter { $0.value["proves"] == nil }.map(\.key)
    try reader.file.check(root, EventKind.allCases.map(\.rawValue) + ofPatterns)
    var text = head(
      "texts/events.yml", "import Events\nimport Primitives\n\nextension EventMeaning {")
    text +=
      "  /// The meaning of an event kind; nil for kinds that no pattern produces.\n"
    text += "  static func words(of kind: EventKind) -> EventMeaning? {\n    switch kind {\n"
    for kind in EventKind.allCases {
      guard let entry = root[kind.rawValue], entry["proves"] != nil else { continue }
      let proves = try reader.text("proves", in: entry, of: root)
      let not = try reader.text("not", in: entry, of: root)
      text += "    case .\(kind):\n      return EventMeaning(\n"
      text += "\(literal(proves)),\nnot: \(literal(not)))\n"
    }
    return GeneratedFile(
      path: "Sources/Explaining/EventMeaning+Generated.swift",
      text: text + "    default: return nil\n    }\n  }\n}\n\n" + (try consequences(reader)))
  }

  /// Generates the lookup of the entries of texts/events.yml that say what follows from a line.
  private static func consequences(_ reader: BilingualTextReader) throws(YamlFileError) -> String {
    let (file, root) = (reader.file, reader.file.root)
    let sentences = ["once", "repeats", "decides"]
    var (cases, patterns) = ("", [String]())
    for entry in root.entries ?? [] {
      try file.check(entry.value, ["proves", "not", "shows", "patterns"] + sentences)
      guard entry.value["shows"] != nil || entry.value["proves"] == nil else { continue }
      let effect = try file.value("shows", in: entry.value).text ?? ""
      cases += "    case \(quoted(entry.key)):\n      return Consequence(name, .\(effect)"
      for key in sentences {
        cases += ",\n\(key): \(literal(try reader.text(key, in: entry.value, of: root)))"
      }
      cases += ")\n"
      guard let ids = entry.value["patterns"] else { continue }
      patterns += try file.items(of: ids).map { "\(quoted($0.text ?? "")): \(quoted(entry.key))" }
    }
    return """
      extension Consequence {
        static func named(_ name: String) -> Consequence? {
          switch name {
      \(cases)    default: return nil
          }
        }

        /// The names of the consequences by pattern id; an id that ends in `*` is a prefix.
        static let namesByPattern: [String: String] = [\(patterns.isEmpty ? ":" : lines(patterns))]
      }

      """
  }

  static func head(_ source: String, _ opening: String) -> String {
    """
    // Made by `make patterns` of \(source). Do not edit.
    // swift-format-ignore-file

    \(opening)

    """
  }

  static func lines(_ items: [String]) -> String {
    items.map { "\n\($0)," }.joined()
  }

  static func literal(_ text: Bilingual) -> String {
    "Bilingual(\(quoted(text.en)), \(quoted(text.zh)))"
  }

  static func quoted(_ text: String) -> String {
    "\""
      + text.replacing("\\", with: "\\\\").replacing("\"", with: "\\\"")
      .replacing("\n", with: "\\n") + "\""
  }
}
