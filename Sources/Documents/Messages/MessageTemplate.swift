package import Primitives

/// The syntax of the texts under texts/ and patterns/.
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
      let before = Substring(rest[..<braces.lowerBound])
      let place = rest[braces].dropFirst()
      let name = place.prefix { $0 != bar }
      let value = arguments.first { $0.name.utf8.elementsEqual(name) }?.value
      var after = rest[braces.upperBound...].dropFirst()
      if let value, name.endIndex == place.endIndex {
        if language == .zh {
          let (head, tail) = spaced(before, value, Substring(after))
          onPiece(head, value)
          after = tail.utf8
        } else {
          onPiece(before, value)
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

  /// The text around a value, with a space between Chinese and Latin script, and none within Chinese.
  private static func spaced(_ before: Substring, _ value: Message, _ after: Substring) -> (
    Substring, Substring
  ) {
    let isOwnText =
      switch value.content {
      case .input, .number: false
      default: true
      }
    lazy var text = value.text(in: .zh).unredacted.unicodeScalars
    var head = before
    var tail = after
    if isChinese(before.unicodeScalars.last), isLatin(text.first) {
      head += " "
    } else if isOwnText, before.utf8.last == 0x20, isChinese(before.unicodeScalars.dropLast().last),
      isChinese(text.first)
    {
      head.removeLast()
    }
    if isChinese(after.unicodeScalars.first), isLatin(text.last) {
      tail = " " + after
    } else if isOwnText, after.utf8.first == 0x20, after.utf8.dropFirst().first ?? 0 >= 0x80,
      isChinese(text.last)
    {
      tail.removeFirst()
    }
    return (head, tail)
  }

  private static func isChinese(_ scalar: Unicode.Scalar?) -> Bool {
    scalar.map { (0x4E00...0x9FFF).contains($0.value) } ?? false
  }

  private static func isLatin(_ scalar: Unicode.Scalar?) -> Bool {
    guard let scalar, scalar.isASCII else { return false }
    return UInt8(ascii: scalar).isAlphanumeric || scalar == ")"
  }
}
