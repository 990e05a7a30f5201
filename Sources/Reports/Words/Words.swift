package import Analysis

/// Looks up and fills message templates in one language.
struct Words: Sendable, Equatable {
  let language: Language

  /// The message as plain text, with its placeholders unfilled.
  func text(_ entry: some WordingTopic) -> String { language.pick(entry.text) }

  /// The message with its placeholders filled.
  func callAsFunction(_ entry: some WordingTopic, _ places: [String: Phrase] = [:]) -> Phrase {
    callAsFunction(entry.text, places)
  }

  /// The translation of an identifier, or the identifier itself if it has none.
  func callAsFunction<Topic: WordingTopic & RawRepresentable<String>>(
    _ topic: Topic.Type, _ identifier: String
  ) -> Phrase {
    Topic(rawValue: identifier).map { callAsFunction($0) } ?? "\(identifier)"
  }

  /// Fills the placeholders of a trusted bilingual template.
  func callAsFunction(_ text: Report.Text, _ places: [String: Phrase]) -> Phrase {
    Template.fill(language.pick(text), places, spelled: \.spelled).reduce(into: Phrase()) {
      phrase, piece in
      switch piece {
      case .words(let words): phrase += Words.phrase(words)
      case .value(let value): phrase += value
      }
    }
  }

  /// The filled message in both languages, as plain text.
  static func both(_ entry: some WordingTopic, _ places: [String: Phrase]) -> Report.Text {
    let (en, zh) = (Words(language: .en)(entry, places), Words(language: .zh)(entry, places))
    return Report.Text(en: en.spelled, zh: zh.spelled)
  }

  /// Converts trusted text to rich text, with the parts between backticks as code.
  private static func phrase(_ words: String) -> Phrase {
    let parts = words.split(separator: "`", omittingEmptySubsequences: false)
    return parts.enumerated().reduce(into: Phrase()) { phrase, part in
      let text = String(part.element)
      phrase += part.offset % 2 == 0 ? Phrase(own: text) : .code(text)
    }
  }

  /// The separator between parts of a sentence.
  var comma: Phrase { language == .zh ? "，" : ", " }
  /// The separator between two independent clauses.
  var semicolon: Phrase { language == .zh ? "，" : "; " }
  /// The separator between list items.
  var listComma: Phrase { language == .zh ? "、" : ", " }
  /// The separator between a label and its value.
  var colon: Phrase { language == .zh ? "：" : ": " }
  /// A colon without a trailing space.
  var closingColon: Phrase { language == .zh ? "：" : ":" }
  /// The full stop that ends a sentence.
  var stop: Phrase { language == .zh ? "。" : "." }
  /// The separator between sentences.
  var gap: Phrase { language == .zh ? "" : " " }
}

extension Language {
  /// The text in this language, falling back to the other language if it is empty.
  package func pick(_ text: Report.Text) -> String {
    let (own, other) = self == .en ? (text.en, text.zh) : (text.zh, text.en)
    return own.isEmpty ? other : own
  }
}
