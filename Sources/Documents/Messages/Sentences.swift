/// Shortens English or Chinese text at its full stops.
package enum Sentences {
  /// Splits the text after each full stop; the dots of an address or a setting are none.
  package static func split(_ text: String) -> [String] {
    let scalars = Array(text.unicodeScalars)
    return ranges(in: scalars).map { String(String.UnicodeScalarView(scalars[$0])) }
  }

  /// Splits the text in the same way, and keeps its formatting.
  package static func split(formatted text: RichText) -> [RichText] {
    ranges(in: Array(text.plainText.unicodeScalars)).map(text.slice)
  }

  /// Among characters, a combining mark after a space would hide that space.
  private static func ranges(in scalars: [Unicode.Scalar]) -> [Range<Int>] {
    var sentences: [Range<Int>] = []
    var start = 0
    for (index, scalar) in scalars.enumerated() {
      let next = index + 1
      if index == start, scalar == " " {
        start = next
      } else if next == scalars.count || scalar == "。" || scalar == "." && scalars[next] == " " {
        sentences.append(start..<next)
        start = next
      }
    }
    return sentences
  }

  /// Two Chinese characters count as a word.
  package static func wordCount(_ text: String) -> Int {
    let scalars = text.unicodeScalars
    return scalars.split { $0 == " " || $0.value >= 0x3000 }.count
      + scalars.count(where: \.properties.isIdeographic) / 2
  }

  package static func withoutStop(_ sentence: String) -> String {
    sentence.last == "." || sentence.last == "。" ? String(sentence.dropLast()) : sentence
  }
}
