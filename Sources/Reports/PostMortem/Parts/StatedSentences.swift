/// Remembers the sentences that a report already has, so that a later part does not repeat them.
struct StatedSentences {
  private var sentences: Set<String> = []

  mutating func record(_ text: RichText) {
    sentences.formUnion(Self.split(text.plainText).map(Self.withoutStop))
  }

  /// Records the text, and returns its new sentences; a text that loses a sentence also loses its formatting.
  mutating func removingRepeats(from text: RichText, gap: RichText) -> RichText {
    let all = Self.split(text.plainText)
    let new = all.filter { sentences.insert(Self.withoutStop($0)).inserted }
    return new.count == all.count ? text : new.map { RichText($0) }.joined(separator: gap)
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
