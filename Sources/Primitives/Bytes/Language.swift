/// The output language, chosen by `--lang` or else by `LC_ALL` or `LANG`.
package enum Language: String, Sendable, CaseIterable {
  case en
  case zh

  /// The language a locale name asks for: `zh_CN.UTF-8` is Chinese, everything else English.
  package init(locale: String) {
    let name = locale.lowercased()
    self = name == "zh" || name.hasPrefix("zh_") || name.hasPrefix("zh-") ? .zh : .en
  }

  /// Joins names with each language's list separator.
  package static func list(_ names: [String]) -> Bilingual {
    Bilingual(names.joined(separator: ", "), names.joined(separator: "、"))
  }

  /// Returns the version of a text in this language.
  package func pick(_ text: Bilingual) -> String {
    switch self {
    case .en: text.en
    case .zh: text.zh
    }
  }
}
