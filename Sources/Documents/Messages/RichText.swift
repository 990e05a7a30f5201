import Primitives

/// Formatted inline text in one language, already redacted, that distinguishes trusted from untrusted parts.
///
/// In `"\(name) is gone"` the literal is trusted and `name` is not: an interpolated string may come from a log, a file
/// name or the command line, so each output format escapes it. Trusted messages that are not literals come from
/// `Localizer`.
package struct RichText: Sendable, Hashable {
  package private(set) var pieces: [InlineElement]

  package init(_ pieces: InlineElement...) { self.pieces = pieces }

  /// Creates trusted text that needs no escaping in any format, such as a number or time.
  package init(own text: String) { pieces = text.isEmpty ? [] : [.own(text)] }

  /// Creates untrusted text; a string of only spaces gives empty text.
  package init(_ text: String) {
    pieces = text.utf8.allSatisfy { $0 == 0x20 } ? [] : [.foreign(text)]
  }

  /// A name, value or command that is shown verbatim as code.
  package static func code(_ text: String) -> RichText { RichText(.code(text)) }
  package static func strong(_ phrase: RichText) -> RichText { RichText(.strong(phrase)) }

  /// Text that is coloured by `tone` in outputs that support colour.
  package static func toned(_ phrase: RichText, _ tone: SemanticColor?) -> RichText {
    tone.map { RichText(.toned(phrase, $0)) } ?? phrase
  }

  package var isEmpty: Bool { pieces.isEmpty }

  package var plainText: String {
    pieces.reduce(into: "") { text, piece in
      switch piece {
      case .own(let more), .foreign(let more), .code(let more), .evidence(let more),
        .link(let more):
        text += more
      case .strong(let phrase), .toned(let phrase, _): text += phrase.plainText
      }
    }
  }

  /// The evidence ids that the text links to.
  package var evidence: [String] {
    pieces.flatMap { piece -> [String] in
      switch piece {
      case .evidence(let id): [id]
      case .strong(let phrase), .toned(let phrase, _): phrase.evidence
      case .own, .foreign, .code, .link: []
      }
    }
  }

  /// Transforms each element that is not a container, also inside emphasis and colour.
  package func mapElements(_ transform: (InlineElement) -> InlineElement) -> RichText {
    var text = self
    text.pieces = pieces.map { piece in
      switch piece {
      case .strong(let inner): .strong(inner.mapElements(transform))
      case .toned(let inner, let tone): .toned(inner.mapElements(transform), tone)
      case .own, .foreign, .code, .evidence, .link: transform(piece)
      }
    }
    return text
  }

  /// A range of the Unicode scalars of the plain text, with its formatting.
  package func slice(_ range: Range<Int>) -> RichText {
    var part = RichText()
    var offset = 0
    for piece in pieces {
      let scalars = RichText(piece).plainText.unicodeScalars
      let shifted = range.lowerBound - offset..<range.upperBound - offset
      let own = shifted.clamped(to: 0..<scalars.count)
      offset += scalars.count
      guard !own.isEmpty else { continue }
      let text = String(scalars.dropFirst(own.lowerBound).prefix(own.count))
      let cut: InlineElement =
        switch piece {
        case .own: .own(text)
        case .foreign: .foreign(text)
        case .code: .code(text)
        case .strong(let inner): .strong(inner.slice(own))
        case .toned(let inner, let tone): .toned(inner.slice(own), tone)
        case .evidence, .link: piece
        }
      part.pieces.append(cut)
    }
    return part
  }

  /// The text itself if it has at most `limit` characters, or else its truncated plain text.
  package func clipped(to limit: Int) -> RichText {
    plainText.unicodeScalars.count > limit ? RichText(plainText.clipped(to: limit)) : self
  }

  /// The text with its first letter in upper case, if it begins with trusted text.
  package var capitalized: RichText {
    guard case .own(let text)? = pieces.first else { return self }
    var phrase = self
    phrase.pieces[0] = .own(text.prefix(1).uppercased() + text.dropFirst())
    return phrase
  }

  /// True if the text ends with sentence punctuation, ignoring closing parentheses.
  package var isSentence: Bool {
    for piece in pieces.reversed() {
      switch piece {
      case .own(let text), .foreign(let text):
        guard let last = text.last(where: { !" )）".contains($0) }) else { continue }
        return ".!?。！？…".contains(last)
      case .strong(let phrase), .toned(let phrase, _): return phrase.isSentence
      case .code, .evidence, .link: return false
      }
    }
    return false
  }

  package static func + (start: RichText, more: RichText) -> RichText {
    var phrase = start
    phrase += more
    return phrase
  }

  package static func += (phrase: inout RichText, more: RichText) { phrase.pieces += more.pieces }
}

extension RichText: ExpressibleByStringInterpolation {
  package init(stringLiteral text: String) { self.init(own: text) }

  package init(stringInterpolation text: StringInterpolation) { self = text.phrase }

  package struct StringInterpolation: StringInterpolationProtocol {
    package var phrase = RichText()

    package init(literalCapacity: Int, interpolationCount: Int) {}

    package mutating func appendLiteral(_ text: String) { phrase += RichText(own: text) }
    /// Appends untrusted text, which each output format escapes.
    package mutating func appendInterpolation(_ text: String) { phrase += RichText(text) }
    package mutating func appendInterpolation(_ more: RichText) { phrase += more }
    package mutating func appendInterpolation(_ number: some BinaryInteger) {
      phrase += RichText(own: String(number))
    }
  }
}

extension Collection<RichText> {
  /// Joins the non-empty elements with `separator`.
  package func joined(separator: RichText) -> RichText {
    reduce(into: RichText()) { phrase, more in
      if !phrase.isEmpty, !more.isEmpty { phrase += separator }
      phrase += more
    }
  }

  /// Packs the elements into lines of at most `width` columns, without splitting any element.
  package func packed(_ separator: RichText, width: Int) -> [RichText] {
    reduce(into: []) { lines, more in
      if let last = lines.last, TextColumns.width((last + separator + more).plainText) <= width {
        lines[lines.count - 1] += separator + more
      } else {
        lines.append(more)
      }
    }
  }
}

/// One segment of rich text.
package enum InlineElement: Sendable, Hashable {
  /// Trusted text from the tool itself.
  case own(String)
  /// Untrusted text from a log, a file name or the command line, which each output format escapes.
  case foreign(String)
  /// Untrusted text that is shown verbatim as code.
  case code(String)
  case strong(RichText)
  /// A link to a cited line, by its id (`e12`).
  case evidence(String)
  /// A link to a web page, shown as its URL.
  case link(String)
  case toned(RichText, SemanticColor)
}

/// A semantic colour, which each output format maps to an actual one.
package enum SemanticColor: Sendable {
  case critical, warning, notice
  case shown, gone, trouble
  /// Dimmed, for less important text.
  case faint
}
