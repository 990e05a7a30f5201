import Primitives

/// Matches subjects against the words that were typed after `/`, ignoring case.
///
/// It searches the redacted names, so that the pseudonyms of `--mask` can be typed.
struct ScreenFilter {
  private let terms: [[UInt8]]
  private let words: Localizer
  /// The redacted names so far, because many instances share a service.
  private var redacted: [InputText: [UInt8]] = [:]

  init(_ text: String, _ words: Localizer) {
    terms = text.lowercased().split(separator: " ").map { Array($0.utf8) }
    self.words = words
  }

  /// Whether each word is a part of the service name or of the address.
  mutating func matches(_ subject: Facts.Subject) -> Bool {
    let names = [subject.service, subject.address].compactMap(\.self)
    return terms.allSatisfy { term in
      names.contains { name in
        let text = redacted[name] ?? Array(words.text(name).lowercased().utf8)
        redacted[name] = text
        return text.indices.contains { text[$0...].starts(with: term) }
      }
    }
  }
}
