/// Remembers the sentences that a report already has, so that a later part does not repeat them.
struct StatedSentences {
  /// The words of each sentence, in lower case.
  private var sentences: Set<[Substring]> = []

  /// The number of words from which a sentence also counts as stated if it is a part of a longer one.
  private static let minClauseWords = 6

  mutating func record(_ text: RichText) {
    sentences.formUnion(Self.split(text.plainText).map(Self.words))
  }

  /// Records the text, and returns its new sentences; a text that loses a sentence also loses its formatting.
  mutating func removingRepeats(from text: RichText, gap: RichText) -> RichText {
    let all = Self.split(text.plainText)
    let new = all.filter { !contains($0) && sentences.insert(Self.words($0)).inserted }
    return new.count == all.count ? text : new.map { RichText($0) }.joined(separator: gap)
  }

  func contains(_ sentence: String) -> Bool {
    let words = Self.words(sentence)
    guard words.count >= Self.minClauseWords else { return sentences.contains(words) }
    return sentences.contains { known in known.indices.contains { known[$0...].starts(with: words) }
    }
  }

  /// The runs of ASCII letters and digits; any other letter, such as a Chinese one, is a word by itself.
  private static func words(_ sentence: String) -> [Substring] {
    let spaced: [Character] = sentence.lowercased().flatMap { $0.isASCII ? [$0] : [" ", $0, " "] }
    return String(spaced).split { !$0.isLetter && !$0.isNumber }
  }

  /// Splits English or Chinese text after each full stop; the dots of an address or a setting are none.
  static func split(_ text: String) -> [String] {
    var sentences: [String] = []
    var current = ""
    // Scalars, because a combining mark after the space would hide it.
    for character in text.unicodeScalars {
      let last = current.unicodeScalars.last
      if last == "。" || last == "." && character == " " {
        sentences.append(current)
        current = ""
      }
      if character != " " || !current.isEmpty { current.unicodeScalars.append(character) }
    }
    return current.isEmpty ? sentences : sentences + [current]
  }

  static func withoutStop(_ sentence: String) -> String {
    sentence.last == "." || sentence.last == "。" ? String(sentence.dropLast()) : sentence
  }
}
