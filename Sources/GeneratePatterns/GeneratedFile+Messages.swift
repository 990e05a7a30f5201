import Events
import Primitives

// Generates the `Message`s of reports and alerts. Each placeholder is a parameter, so a wrong one does not compile.
extension GeneratedFile {
  /// Generates a type for each section of the file, or extends the enum that the section is named after.
  ///
  /// The cases of an enum share one function with the placeholders of all their texts.
  static func topics(
    _ reader: BilingualTextReader, in folder: String, imports: String = "",
    as name: String = "Wording"
  ) throws(YamlFileError) -> GeneratedFile {
    var text = head(reader.file.name, imports + "import Primitives")
    for topic in reader.file.root.entries ?? [] {
      let keys = (topic.value.entries ?? []).map(\.key)
      let texts = try keys.map { key throws(YamlFileError) in try reader.text(key, in: topic.value)
      }
      let (type, shared) = (String(topic.key.trimmingPrefix("enum ")), parameters(of: texts))
      if topic.key.hasPrefix("Wording"), !shared.isEmpty {
        text += "\npackage struct \(type): MessageArgument, Hashable {\n"
        text += "  package let message: Message\n" + zip(keys, texts).map(factory).joined() + "}\n"
        continue
      }
      if type.hasPrefix("Wording") { text += enumeration(type, keys) }
      text +=
        shared.isEmpty
        ? "\nextension \(type): MessageArgument {\n  package var message: Message"
        : "\nextension \(type) {\n  package func message(\(shared)) -> Message"
      text += switching(keys, texts.map(message)) + "}\n"
    }
    return GeneratedFile(path: "Sources/\(folder)/\(name)+Generated.swift", text: text)
  }

  /// Generates an enum whose cases have `ProblemTexts`: one set for a single node, and one for many if the file has them.
  static func problems(_ reader: BilingualTextReader, as type: String) throws -> GeneratedFile {
    let (root, entries) = (reader.file.root, reader.file.root.entries ?? [])
    func function(_ name: String, _ fields: KeyValuePairs<String, String>) throws -> String {
      var all: [Bilingual] = []
      let values = try entries.map { entry in
        let arguments = try fields.filter { entry.value[$0.value] != nil }.map { label, key in
          let texts =
            try key == "advice"
            ? reader.advice(in: entry.value, of: root)
            : [reader.text(key, in: entry.value, of: root)]
          all += texts
          let value = texts.map(message).joined(separator: ",\n")
          return "\n\(label): " + (label == "advice" ? "[\(value)]" : value)
        }
        return "ProblemTexts(\(arguments.joined(separator: ",")))"
      }
      let opening = "  func \(name)(\(parameters(of: all))) -> ProblemTexts"
      return all.isEmpty ? "" : opening + switching(entries.map(\.key), values)
    }
    for entry in entries {
      try reader.file.check(
        entry.value, ["title", "ongoing", "text", "many", "manyAdvice", "advice", "afterwards"])
    }
    var text = head(reader.file.name, "import Primitives") + enumeration(type, entries.map(\.key))
    text += "\nextension \(type) {\n"
    text += try function(
      "texts",
      [
        "title": "title", "text": "text", "advice": "advice", "ongoingTitle": "ongoing",
        "followUp": "afterwards",
      ])
    text += try function("textsForMany", ["title": "many", "advice": "manyAdvice"])
    return GeneratedFile(path: "Sources/Wording/\(type)+Generated.swift", text: text + "}\n")
  }

  /// Generates the table of the texts in reports that read differently for a standalone server.
  static func standaloneWording(of files: [(name: String, text: String)]) throws -> GeneratedFile {
    let names = ["causes", "issues", "node-problems", "reports"].map { "texts/\($0).yml" }
    var rows: [String] = []
    for file in files where names.contains(file.name) {
      let yaml = try YamlFile(name: file.name, text: file.text)
      var reader = try BilingualTextReader(yaml, parts: yaml.root["parts"])
      reader.keepsDirectives = true
      for text in try textNodes(under: yaml.root).map({ try reader.text($0) }) {
        let (usual, own) = (
          AdviceScope().advice(text), AdviceScope(isStandalone: true).advice(text)
        )
        let row = "\(literal(usual)):\n\(literal(own))"
        if own != usual, !rows.contains(row) { rows.append(row) }
      }
    }
    return GeneratedFile(
      path: "Sources/Wording/StandaloneWording+Generated.swift",
      text: head("the files under texts/", "import Primitives\n\nenum StandaloneWording {")
        + "  static let templates: [Bilingual: Bilingual] = [\(lines(rows))]\n}\n")
  }

  private static func textNodes(under node: YamlNode) -> [YamlNode] {
    if node["en"] != nil { return [node] }
    return (node.items ?? node.entries?.map(\.value) ?? []).flatMap(textNodes)
  }

  private static func enumeration(_ type: String, _ keys: [String]) -> String {
    let cases = keys.map { "`\($0)`" }.joined(separator: ", ")
    return "\npackage enum \(type): String, CaseIterable, Sendable { case \(cases) }\n"
  }

  private static func switching(_ keys: [String], _ values: [String]) -> String {
    let cases = zip(keys, values).map { "    case .`\($0)`: return \($1)\n" }
    return " {\n    switch self {\n\(cases.joined())    }\n  }\n"
  }

  private static func factory(_ name: String, _ text: Bilingual) -> String {
    let list = parameters(of: [text])
    let declaration = list.isEmpty ? "var `\(name)`:" : "func `\(name)`(\(list)) ->"
    return "  package static \(declaration) Self { Self(message: \(message(text))) }\n"
  }

  private static func message(_ text: Bilingual) -> String {
    let values = text.placeholders.sorted().map { "\"\($0)\": \($0).message" }
    let arguments = values.isEmpty ? "" : ", [\(values.joined(separator: ", "))]"
    return "Message(generated: \(literal(text))\(arguments))"
  }

  /// The parameters are in alphabetical order, so that rewording a text changes no call.
  private static func parameters(of texts: [Bilingual]) -> String {
    Set(texts.flatMap(\.placeholders)).sorted().map { name in
      let isCounted = name == "count" || texts.contains { $0.contains { $0.contains("{\(name)|") } }
      return "\(name): any \(isCounted ? "Counted" : "Message")Argument"
    }.joined(separator: ", ")
  }
}
