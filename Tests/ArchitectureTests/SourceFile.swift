import Foundation

/// The types that a formatted Swift file declares and names.
struct SourceFile {
  static let root = URL(fileURLWithPath: #filePath).deletingLastPathComponent()
    .deletingLastPathComponent().deletingLastPathComponent()
    .appendingPathComponent("Sources")

  /// Relative to `root`.
  let path: String
  let layer: String
  private(set) var topLevelTypes: Set<String> = []
  private(set) var nestedTypes: Set<String> = []
  /// The functions, properties and cases that the file declares anywhere, and those that its extensions add.
  private(set) var declaredNames: Set<String> = []
  private(set) var extensionMembers: Set<String> = []
  /// Capitalised identifiers that do not follow a dot, and others that follow a dot or are called.
  private(set) var references: Set<String> = []

  private static let keywords: Set = ["struct", "class", "enum", "protocol", "typealias"]

  init(path: String, layer: String, text: Data) {
    self.path = path
    self.layer = layer
    var isInExtension = false
    var isInString = false
    for line in Array(text).split(separator: UInt8(ascii: "\n")) {
      let isDelimiter = line.contains(repeatElement(UInt8(ascii: "\""), count: 3))
      defer { if isDelimiter { isInString.toggle() } }
      let quote = UInt8(ascii: "\"")
      let words = Self.words(in: isInString ? [quote] + line.filter { $0 != quote } : line)
      if line.first != UInt8(ascii: " ") { isInExtension = words.first == "extension" }
      let isMember = line.prefix { $0 == UInt8(ascii: " ") }.count == 2
      recordMembers(in: words, areOfExtension: isInExtension && isMember)
      for (previous, word) in zip([""] + words, words) where word.first?.isUppercase == true {
        let name = String(word.prefix { $0 != "." && $0 != "(" })
        if !Self.keywords.contains(previous) {
          references.insert(name)
        } else if line.first == UInt8(ascii: " ") || words.first == "private" {
          nestedTypes.insert(name)
        } else {
          topLevelTypes.insert(name)
        }
      }
    }
  }

  private mutating func recordMembers(in words: [String], areOfExtension: Bool) {
    for (previous, word) in zip([""] + words, words) {
      let parts = word.split(separator: ".", omittingEmptySubsequences: false)
      let names = parts.map { String($0.prefix { $0 != "(" }) }
      if ["func", "var", "let"].contains(previous) || words.first == "case" && parts.count == 1 {
        declaredNames.insert(names[0])
        if areOfExtension, !words.contains(where: { $0.hasSuffix("private") }) {
          extensionMembers.insert(names[0])
        }
      } else {
        let used = names.dropFirst(parts[0].hasSuffix("(") ? 0 : 1)
        references.formUnion(used.filter { $0.first?.isLowercase == true })
      }
    }
  }

  /// The dotted names of one line, outside comments and the literal parts of strings; a call ends in `(`.
  private static func words(in line: ArraySlice<UInt8>) -> [String] {
    var words = [""]
    // The open quotes and parentheses, innermost last.
    var open: [Unicode.Scalar] = []
    var previous: Unicode.Scalar = " "
    for byte in line {
      let character = Unicode.Scalar(byte)
      defer { previous = previous == "\\" ? " " : character }
      if open.last == "\"" {
        if previous == "\\", character == "(" { open.append(character) }
        if previous != "\\", character == "\"" { open.removeLast() }
      } else if isalnum(Int32(byte)) != 0 || character == "_" || character == "." {
        words[words.count - 1].unicodeScalars.append(character)
      } else {
        if character == "/", previous == "/" { break }
        if character == "\"" || character == "(" { open.append(character) }
        if character == ")" { _ = open.popLast() }
        if character == "(", words.last != "" { words[words.count - 1] += "(" }
        if words.last != "" { words.append("") }
      }
    }
    return words
  }
}
