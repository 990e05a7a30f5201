/// Remembers the sentences that a report already has, so that a later part does not repeat them.
struct StatedSentences {
  /// The words of each sentence, in lower case.
  private var sentences: Set<[Substring]> = []

  /// The number of words from which a sentence also counts as stated if it is a part of a longer one.
  private static let minClauseWords = 6

  mutating func record(_ text: RichText) {
    sentences.formUnion(Self.sentences(of: text).map { Self.words($0.plainText) })
  }

  /// Records the text, and returns its new sentences.
  mutating func removingRepeats(from text: RichText, gap: RichText) -> RichText {
    let all = Self.sentences(of: text)
    let new = all.filter {
      !contains($0.plainText) && sentences.insert(Self.words($0.plainText)).inserted
    }
    return new.count == all.count ? text : new.joined(separator: gap)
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
    let scalars = Array(text.unicodeScalars)
    return ranges(in: scalars, endingWith: ["."]).map {
      String(String.UnicodeScalarView(scalars[$0]))
    }
  }

  /// Also splits after a question or an exclamation, to which no full stop is added.
  private static func sentences(of text: RichText) -> [RichText] {
    ranges(in: Array(text.plainText.unicodeScalars), endingWith: [".", "!", "?"]).map(text.slice)
  }

  /// Finds sentences among scalars, because a combining mark after a space would hide that character.
  private static func ranges(in scalars: [Unicode.Scalar], endingWith stops: [Unicode.Scalar])
    -> [Range<Int>]
  {
    var ranges: [Range<Int>] = []
    var start = 0
    for (index, scalar) in scalars.enumerated() {
      let next = index + 1
      if index == start, scalar == " " {
        start = next
      } else if next == scalars.count || scalar == "。"
        || stops.contains(scalar) && scalars[next] == " "
      {
        ranges.append(start..<next)
        start = next
      }
    }
    return ranges
  }

  static func withoutStop(_ sentence: String) -> String {
    sentence.last == "." || sentence.last == "。" ? String(sentence.dropLast()) : sentence
  }
}
