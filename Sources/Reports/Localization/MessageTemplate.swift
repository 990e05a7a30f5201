import Primitives

/// Fills the named placeholders of a message template.
///
///     {affected} refused {count} {count|request|requests}
///
/// `{name}` inserts a value. `{name|one|more}` gives the first word for a singular value (`node1`, `1`) and the second
/// for a plural or negative one (`node1, node2`, `7`). Inserted values are not expanded again. An unfilled placeholder
/// stays visible, so that tests notice it. In Chinese, a value that is a duration gets Chinese units.
package enum MessageTemplate {
  /// Fills the template's placeholders with strings.
  package static func text(_ template: String, _ places: [String: String]) -> String {
    text(template, in: .en) { places[$0] }
  }

  /// Fills the template's placeholders, asking only for the values that it uses.
  static func text(_ template: String, in language: Language, value: (String) -> String?) -> String
  {
    guard template.utf8.contains(UInt8(ascii: "{")) else { return template }
    var text = ""
    text.reserveCapacity(template.utf8.count)
    scan(
      template, in: language, value: value, spelled: \.self,
      onWords: { text.append(contentsOf: $0) }, onValue: { text += $0 })
    return text
  }

  /// Reports the literal text and the values in order; `spelled` gives a value's plain text.
  static func scan<Value>(
    _ template: String, in language: Language, value: (String) -> Value?,
    spelled: (Value) -> String,
    onWords: (Substring) -> Void, onValue: (Value) -> Void
  ) {
    // The delimiters are ASCII, so scan bytes: scanning characters takes ten times as long.
    let bar = UInt8(ascii: "|")
    var rest = template.utf8[...]
    while let open = rest.firstIndex(of: UInt8(ascii: "{")),
      let close = rest[open...].firstIndex(of: UInt8(ascii: "}"))
    {
      if open > rest.startIndex { onWords(Substring(rest[..<open])) }
      let place = rest[rest.index(after: open)..<close]
      let parts =
        place.contains(bar) ? place.split(separator: bar, omittingEmptySubsequences: false) : []
      if parts.count == 3, let number = value(String(Substring(parts[0]))) {
        onWords(Substring(isOne(spelled(number)) ? parts[1] : parts[2]))
      } else if let found = value(String(Substring(place))) {
        let text = language == .zh ? spelled(found) : ""
        let duration = Wording.chineseDuration(text)
        if let duration { onWords(duration[...]) } else { onValue(found) }
        // The space that sets a Latin unit apart from Chinese text is wrong after a Chinese one.
        let after = rest[close...].dropFirst()
        if let last = (duration ?? text).last, "秒分钟".contains(last), after.first == 0x20,
          after.dropFirst().first ?? 0 >= 0x80
        {
          rest = after.dropFirst()
          continue
        }
      } else {
        onWords(Substring(rest[open...close]))
      }
      rest = rest[rest.index(after: close)...]
    }
    if !rest.isEmpty { onWords(Substring(rest)) }
  }

  private static func isOne(_ value: String) -> Bool {
    if value.contains(", ") || value.contains(" and ") || value.hasPrefix("−") { return false }
    return Int64(value).map { $0 == 1 } ?? true
  }
}
