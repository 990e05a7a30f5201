package import Primitives

/// Turns messages and input text into redacted text in one language.
package struct Localizer {
  package let language: Language
  package let redactor: Redactor

  /// What to call the members whose name is their whole address.
  let shortNames: [InputText: InputText]
  /// The templates that read differently for these servers, and their replacements.
  private let variants: [Bilingual: Bilingual]

  package init(
    _ redactor: Redactor, shortNames: [InputText: InputText] = [:],
    variants: [Bilingual: Bilingual] = [:]
  ) {
    self.variants = variants
    // A mask would not recognise a part of a host name.
    self.shortNames = redactor.options.mask == nil ? shortNames : [:]
    language = redactor.options.language
    self.redactor = redactor
  }

  /// The plain text, redacted as a whole; the other language stands in if this one has none.
  package func text(_ value: some MessageArgument) -> String {
    var message = value.message.replacing(templates: variants)
    if !shortNames.isEmpty { message = message.renaming(shortNames) }
    let text = message.text(in: language)
    return redactor(text.isEmpty ? message.text(in: language == .en ? .zh : .en) : text)
  }

  /// A name or command that is shown verbatim as code.
  package func code(_ input: InputText) -> RichText { .code(redactor(input)) }

  /// The text with the formatting of its template and arguments.
  package func callAsFunction(_ value: some MessageArgument) -> RichText {
    let message = value.message.replacing(templates: variants)
    switch message.content {
    case .rich(let text): return text
    case .number(let number): return "\(number)"
    case .duration(let duration): return RichText(own: duration.text(in: language))
    case .counted(let phrase, _): return self(phrase)
    case .input, .names, .worded, .joined: return RichText(text(message))
    case .template(let template, let arguments):
      var phrase = RichText()
      MessageTemplate.scan(template, arguments, in: language) { words, value in
        phrase += Localizer.phrase(words)
        if let value { phrase += self(value) }
      }
      return phrase
    }
  }

  /// The plain text for the middle of a sentence.
  package func clause(_ message: Message) -> RichText { clause(text(message), of: message) }

  /// Each sentence of the message as plain text for the middle of another, without its full stop.
  package func clauses(of message: Message) -> [RichText] {
    Sentences.split(text(message)).map { clause(Sentences.withoutStop($0), of: message) }
  }

  /// Lowers the first letter of a redacted part of the message, unless it begins a name.
  private func clause(_ text: String, of message: Message) -> RichText {
    guard language != .zh else { return RichText(text) }
    // Names are not translated, so the Chinese text has them too.
    let names = redactor(message.text(in: .zh)).split { !$0.isASCII || !$0.isLetter }
    let keepsCase = names.contains(text.prefix(while: \.isLetter))
    return RichText(keepsCase ? text : text.prefix(1).lowercased() + text.dropFirst())
  }

  /// Converts trusted text to rich text, with the parts between backticks as code.
  private static func phrase(_ words: Substring) -> RichText {
    let parts = words.split(separator: "`", omittingEmptySubsequences: false)
    return parts.enumerated().reduce(into: RichText()) { phrase, part in
      let text = String(part.element)
      phrase += part.offset % 2 == 0 ? RichText(own: text) : .code(text)
    }
  }

  package var comma: RichText { punctuation(en: ", ", zh: "，") }
  /// The separator between two independent clauses.
  package var semicolon: RichText { punctuation(en: "; ", zh: "，") }
  /// The separator between list items that are clauses.
  package var itemSemicolon: RichText { punctuation(en: "; ", zh: "；") }
  package var listComma: RichText { punctuation(en: ", ", zh: "、") }
  package var colon: RichText { punctuation(en: ": ", zh: "：") }
  /// A colon without a trailing space.
  package var closingColon: RichText { punctuation(en: ":", zh: "：") }
  package var stop: RichText { punctuation(en: ".", zh: "。") }
  /// The separator between sentences.
  package var gap: RichText { punctuation(en: " ", zh: "") }

  private func punctuation(en: String, zh: String) -> RichText {
    RichText(own: language.pick(Bilingual(en, zh)))
  }
}
