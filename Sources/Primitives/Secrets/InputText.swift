/// Text that may come from a log, an answer of a node, a file name or the command line.
///
/// It can be compared, sorted and combined, but it is no `String`, so no output takes it. A `Redactor` makes one of it.
package struct InputText: Sendable, Hashable, Comparable {
  /// The text with its secrets and addresses, for parsing it, hashing it or opening the file that it names.
  ///
  /// `InputTextTests` keeps this out of the code that writes output.
  package let unredacted: String

  package init(_ text: String) { unredacted = text }

  package var isEmpty: Bool { unredacted.isEmpty }
  package var byteCount: Int { unredacted.utf8.count }

  package func hasPrefix(_ prefix: String) -> Bool { unredacted.hasPrefix(prefix) }

  /// Changes the text before redaction.
  ///
  /// A cut or an escape can hide a secret from it, so do those afterwards.
  package func transformed(_ transform: (String) -> String) -> Self { Self(transform(unredacted)) }

  package static func < (a: Self, b: Self) -> Bool { a.unredacted < b.unredacted }
}

extension InputText: ExpressibleByStringInterpolation {
  package init(stringLiteral text: String) { self.init(text) }
  package init(stringInterpolation parts: StringInterpolation) { self.init(parts.text) }

  package struct StringInterpolation: StringInterpolationProtocol {
    fileprivate var text = ""

    package init(literalCapacity: Int, interpolationCount: Int) {}

    package mutating func appendLiteral(_ more: String) { text += more }
    package mutating func appendInterpolation(_ more: InputText) { text += more.unredacted }
    package mutating func appendInterpolation(_ more: some LosslessStringConvertible) {
      text += more.description
    }
  }
}

extension Sequence<InputText> {
  package func joined(separator: String) -> InputText {
    InputText(map(\.unredacted).joined(separator: separator))
  }
}

/// A value that a `String` must not interpolate, because it can hold input text.
package protocol NeedsRedaction {}

extension InputText: NeedsRedaction {}
extension Array: NeedsRedaction where Element: NeedsRedaction {}

extension DefaultStringInterpolation {
  /// Warnings are errors in this package.
  ///
  /// An unavailable overload would lose against the one that takes any value.
  @available(*, deprecated, message: "input text must pass through a Redactor")
  package mutating func appendInterpolation(_ value: some NeedsRedaction) {
    appendLiteral(Redaction.stars)
  }
}
