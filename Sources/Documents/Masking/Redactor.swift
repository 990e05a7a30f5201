package import Primitives

/// Turns input text into output: it hides secrets and then masks addresses, as the options ask.
package final class Redactor {
  package let options: RenderOptions
  private let secrets: RecordSecrets?
  /// Names and short sentences repeat in every operation.
  private var cache: [InputText: String] = [:]
  private static let (maxCachedBytes, maxCachedCount) = (160, 4_096)

  /// `secrets` are those of the record that all texts come from; a part of it may not show that it is one.
  package init(_ options: RenderOptions, of secrets: RecordSecrets? = nil) {
    self.options = options
    self.secrets = secrets
  }

  /// Changes nothing.
  ///
  /// Only for samples, text that is already redacted, and answers that are stored as input.
  package static var verbatim: Redactor {
    var options = RenderOptions()
    options.redacts = false
    return Redactor(options)
  }

  package func callAsFunction(_ input: InputText) -> String {
    let isCached = input.byteCount < Self.maxCachedBytes
    if isCached, let known = cache[input] { return known }
    var text = input.unredacted
    if options.redacts { text = secrets?.apply(text) ?? Redaction.apply(text) }
    text = options.mask?.apply(text) ?? text
    if cache.count == Self.maxCachedCount { cache.removeAll(keepingCapacity: true) }
    if isCached { cache[input] = text }
    return text
  }

  /// The plain text of a message in both languages.
  package func both(_ message: Message) -> Bilingual {
    Bilingual { self(message.text(in: $0)) }
  }
}
