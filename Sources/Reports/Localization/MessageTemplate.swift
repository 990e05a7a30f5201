/// Fills the named placeholders of a message template.
///
///     {affected} refused {count} {count|request|requests}
///
/// `{name}` inserts a value. `{name|one|more}` gives the first word for a singular value (`node1`, `1`) and the second
/// for a plural or negative one (`node1, node2`, `7`). Inserted values are not expanded again. An unfilled placeholder
/// stays visible, so that tests notice it.
package enum MessageTemplate {
  /// A segment of a filled template.
  package enum TemplateSegment<Value> {
    /// Literal text of the template.
    case words(String)
    /// The value of a placeholder.
    case value(Value)
  }

  /// Splits a template into literal text and placeholder values.
  /// - Parameters:
  ///   - template: the text with placeholders.
  ///   - places: the values, by placeholder name.
  ///   - spelled: gives a value's plain text, which `{name|one|more}` chooses by.
  /// - Returns: The non-empty literals and the values, in order.
  package static func fill<Value>(
    _ template: String, _ places: [String: Value], spelled: (Value) -> String
  ) -> [TemplateSegment<Value>] {
    var pieces: [TemplateSegment<Value>] = []
    scan(
      template, value: { places[$0] }, spelled: spelled,
      onWords: { pieces.append(.words(String($0))) }, onValue: { pieces.append(.value($0)) })
    return pieces
  }

  /// Fills the template's placeholders with strings.
  package static func text(_ template: String, _ places: [String: String]) -> String {
    text(template) { places[$0] }
  }

  /// Fills the template's placeholders, asking only for the values that it uses.
  static func text(_ template: String, value: (String) -> String?) -> String {
    guard template.utf8.contains(UInt8(ascii: "{")) else { return template }
    var text = ""
    text.reserveCapacity(template.utf8.count)
    scan(
      template, value: value, spelled: \.self, onWords: { text.append(contentsOf: $0) },
      onValue: { text += $0 })
    return text
  }

  private static func scan<Value>(
    _ template: String, value: (String) -> Value?, spelled: (Value) -> String,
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
        onValue(found)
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
