/// Shortens English or Chinese text at its full stops.
enum Sentences {
  /// Splits the text after each full stop; the dots of an address or a setting are none.
  static func split(_ text: String) -> [String] {
    // Among characters, a combining mark after a space would hide that space.
    let scalars = Array(text.unicodeScalars)
    var sentences: [String] = []
    var start = 0
    for (index, scalar) in scalars.enumerated() {
      let next = index + 1
      if index == start, scalar == " " {
        start = next
      } else if next == scalars.count || scalar == "。" || scalar == "." && scalars[next] == " " {
        sentences.append(String(String.UnicodeScalarView(scalars[start..<next])))
        start = next
      }
    }
    return sentences
  }

  static func withoutStop(_ sentence: String) -> String {
    sentence.last == "." || sentence.last == "。" ? String(sentence.dropLast()) : sentence
  }
}
