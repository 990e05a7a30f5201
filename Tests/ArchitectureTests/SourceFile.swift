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
  /// Capitalised identifiers that do not follow a dot.
  private(set) var references: Set<String> = []

  private static let keywords: Set = ["struct", "class", "enum", "protocol", "typealias"]

  init(path: String, layer: String, text: Data) {
    self.path = path
    self.layer = layer
    var isInString = false
    for line in Array(text).split(separator: UInt8(ascii: "\n")) {
      let isDelimiter = line.contains(repeatElement(UInt8(ascii: "\""), count: 3))
      defer { if isDelimiter { isInString.toggle() } }
      let quote = UInt8(ascii: "\"")
      let words = Self.words(in: isInString ? [quote] + line.filter { $0 != quote } : line)
      for (previous, word) in zip([""] + words, words) where word.first?.isUppercase == true {
        let name = String(word.prefix { $0 != "." })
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

  /// The dotted names of one line, outside comments and the literal parts of strings.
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
        if words.last != "" { words.append("") }
      }
    }
    return words
  }
}
