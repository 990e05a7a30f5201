package import Primitives

/// Looks up and fills message templates in one language.
struct Localizer: Sendable, Equatable {
  let language: Language

  /// The message as plain text, with its placeholders unfilled.
  func text(_ entry: some LocalizedMessage) -> String { language.pick(entry.text) }

  /// The message with its placeholders filled.
  func callAsFunction(_ entry: some LocalizedMessage, _ places: [String: RichText] = [:])
    -> RichText
  {
    callAsFunction(entry.text, places)
  }

  /// Fills the placeholders of a trusted bilingual template.
  func callAsFunction(_ text: Report.Text, _ places: [String: RichText]) -> RichText {
    var phrase = RichText()
    MessageTemplate.scan(
      language.pick(text), in: language, value: { places[$0] }, spelled: \.plainText,
      onWords: { phrase += Localizer.phrase(String($0)) }, onValue: { phrase += $0 })
    return phrase
  }

  /// A formatted duration that stands alone, as in a table, with the units of the language.
  func duration(_ text: String) -> RichText {
    RichText(own: language == .zh ? Wording.chineseDuration(text) ?? text : text)
  }

  /// The filled message in both languages, as plain text.
  static func both(_ entry: some LocalizedMessage, _ places: [String: RichText]) -> Report.Text {
    let (en, zh) = (
      Localizer(language: .en)(entry, places), Localizer(language: .zh)(entry, places)
    )
    return Report.Text(en: en.plainText, zh: zh.plainText)
  }

  /// Converts trusted text to rich text, with the parts between backticks as code.
  private static func phrase(_ words: String) -> RichText {
    let parts = words.split(separator: "`", omittingEmptySubsequences: false)
    return parts.enumerated().reduce(into: RichText()) { phrase, part in
      let text = String(part.element)
      phrase += part.offset % 2 == 0 ? RichText(own: text) : .code(text)
    }
  }

  /// The separator between parts of a sentence.
  var comma: RichText { language == .zh ? "，" : ", " }
  /// The separator between two independent clauses.
  var semicolon: RichText { language == .zh ? "，" : "; " }
  /// The separator between list items.
  var listComma: RichText { language == .zh ? "、" : ", " }
  /// The separator between a label and its value.
  var colon: RichText { language == .zh ? "：" : ": " }
  /// A colon without a trailing space.
  var closingColon: RichText { language == .zh ? "：" : ":" }
  /// The full stop that ends a sentence.
  var stop: RichText { language == .zh ? "。" : "." }
  /// The separator between sentences.
  var gap: RichText { language == .zh ? "" : " " }
}

extension Language {
  /// The text in this language, falling back to the other language if it is empty.
  package func pick(_ text: Report.Text) -> String {
    let (own, other) = self == .en ? (text.en, text.zh) : (text.zh, text.en)
    return own.isEmpty ? other : own
  }
}
