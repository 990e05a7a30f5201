/// A text for users in both languages.
package struct Bilingual: Hashable, Sendable {
  package var en: String
  package var zh: String

  package init(en: String, zh: String) { (self.en, self.zh) = (en, zh) }
  package init(_ en: String, _ zh: String) { self.init(en: en, zh: zh) }
  /// A text that needs no translation, such as a name.
  package init(_ same: String) { self.init(en: same, zh: same) }

  package init(each text: (Language) -> String) { self.init(en: text(.en), zh: text(.zh)) }

  /// Joins sentences; only English puts a space between them.
  package init(sentences: [Bilingual]) {
    self.init(sentences.map(\.en).joined(separator: " "), sentences.map(\.zh).joined())
  }

  package var isEmpty: Bool { en.isEmpty && zh.isEmpty }

  /// The distinct names of the `{name}` and `{name|one|more}` placeholders in both languages.
  package var placeholders: [String] {
    var names: [String] = []
    // Scanning characters would take ten times as long as bytes.
    var rest = Array((en + zh).utf8)[...]
    while let open = rest.firstIndex(of: UInt8(ascii: "{")) {
      rest = rest[(open + 1)...]
      let bytes = rest.prefix { $0 != UInt8(ascii: "}") && $0 != UInt8(ascii: "|") }
      let name = String(decoding: bytes, as: UTF8.self)
      if !names.contains(name) { names.append(name) }
    }
    return names
  }

  /// The text with a capital letter, unless it begins with the name of a file, a setting or a program.
  package var capitalised: Bilingual {
    let isName = en.prefix { $0 != " " }.dropLast().contains {
      $0.isUppercase || "./_".contains($0)
    }
    return isName ? self : Bilingual(en.prefix(1).uppercased() + en.dropFirst(), zh)
  }

  /// The text with a capital letter and a full stop.
  package var asSentence: Bilingual {
    Bilingual(en.prefix(1).uppercased() + en.dropFirst() + (en.hasSuffix("?") ? "" : "."), zh + "。")
  }

  /// Whether this is the translation of a message that a library gives in English.
  func translates(_ message: String) -> Bool { en == message }

  package func map(_ transform: (String) -> String) -> Bilingual {
    Bilingual(transform(en), transform(zh))
  }

  /// Whether either language satisfies `predicate`.
  package func contains(where predicate: (String) -> Bool) -> Bool {
    predicate(en) || predicate(zh)
  }

  package func replacing(_ old: Bilingual, with new: Bilingual) -> Bilingual {
    Bilingual(en.replacing(old.en, with: new.en), zh.replacing(old.zh, with: new.zh))
  }

  /// Replaces a placeholder; in Chinese, a value that begins with a Latin name is set off from the word before it.
  package func filling(_ placeholder: String, with value: Bilingual) -> Bilingual {
    let parts = zh.split(separator: placeholder, omittingEmptySubsequences: false)
    let chinese = parts.dropFirst().reduce(String(parts.first ?? "")) { text, part in
      let isSpaced = value.zh.first?.isASCII == true && !"。，：； ".contains(text.last ?? " ")
      return "\(text)\(isSpaced ? " " : "")\(value.zh)\(part)"
    }
    return Bilingual(en.replacing(placeholder, with: value.en), chinese)
  }

  package static func + (a: Bilingual, b: Bilingual) -> Bilingual {
    Bilingual(a.en + b.en, a.zh + b.zh)
  }
}
