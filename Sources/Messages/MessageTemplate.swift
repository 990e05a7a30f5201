package import Primitives

/// The syntax of the texts under patterns/.
///
///     {affected} refused {count} {count|request|requests}
///
/// `{name}` inserts a value. `{name|one|more}` gives the first word for a singular value and the second for a plural or
/// negative one. Inserted values are not expanded again. Braces without a value, as in a JSON body, stay as they are.
package enum MessageTemplate {
  private static let bar = UInt8(ascii: "|")

  /// Reports each piece of literal text with the value that follows it.
  package static func scan(
    _ template: Bilingual, _ arguments: [Message.Argument], in language: Language,
    _ onPiece: (Substring, Message?) -> Void
  ) {
    var rest = language.pick(template).utf8[...]
    while !arguments.isEmpty, let braces = firstBraces(in: rest) {
      let (before, place) = (Substring(rest[..<braces.lowerBound]), rest[braces].dropFirst())
      let name = place.prefix { $0 != bar }
      let value = arguments.first { $0.name.utf8.elementsEqual(name) }?.value
      var after = rest[braces.upperBound...].dropFirst()
      if let value, name.endIndex == place.endIndex {
        onPiece(before, value)
        // The space that sets a Latin word apart from Chinese text is wrong after a Chinese unit.
        if language == .zh, after.first == 0x20, after.dropFirst().first ?? 0 >= 0x80,
          endsWithUnit(value)
        {
          after.removeFirst()
        }
      } else if let value,
        case let forms = place.split(separator: bar, omittingEmptySubsequences: false),
        forms.count == 3
      {
        onPiece(before, nil)
        onPiece(Substring(forms[value.isPlural ? 2 : 1]), nil)
      } else {
        onPiece(Substring(rest[...braces.upperBound]), nil)
      }
      rest = after
    }
    onPiece(Substring(rest), nil)
  }

  /// From an opening brace up to the closing one.
  ///
  /// Scanning characters would take ten times as long as bytes.
  private static func firstBraces(in text: Substring.UTF8View) -> Range<String.Index>? {
    guard let open = text.firstIndex(of: UInt8(ascii: "{")) else { return nil }
    return text[open...].firstIndex(of: UInt8(ascii: "}")).map { open..<$0 }
  }

  private static func endsWithUnit(_ value: Message) -> Bool {
    switch value.content {
    case .duration: true
    case .input, .number, .names: false
    default: value.text(in: .zh).unredacted.last.map("秒分钟".contains) ?? false
    }
  }
}
