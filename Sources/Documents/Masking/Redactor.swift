package import Primitives

/// Turns input text into output: it hides secrets and then masks addresses, as the options ask.
package final class Redactor {
  package let options: RenderOptions
  private let secrets: RecordSecrets?
  /// Names and short sentences repeat in every operation.
  ///
  /// Each has one slot, because the hashing of a `Dictionary` took a tenth of the time of `events`.
  private var cache = [(input: InputText, text: String)](repeating: ("", ""), count: 16)
  private var missCount = 0
  private static let (maxCachedBytes, maxSlotCount) = (160, 16_384)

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
    guard input.byteCount < Self.maxCachedBytes else { return redact(input) }
    let unredacted = input.unredacted
    let hash = Int(truncatingIfNeeded: Fingerprint.of(unredacted.utf8.span))
    let known = cache[hash & (cache.count - 1)]
    if known.input == input { return known.text }
    missCount += 1
    // Most redactors see only a few texts.
    if missCount > cache.count / 4, cache.count < Self.maxSlotCount {
      cache = Array(repeating: ("", ""), count: cache.count * 4)
    }
    let text = redact(input)
    cache[hash & (cache.count - 1)] = (input, text)
    return text
  }

  private func redact(_ input: InputText) -> String {
    var text = input.unredacted
    if options.redacts { text = secrets?.apply(text) ?? Redaction.apply(text) }
    return options.mask?.apply(text) ?? text
  }

  /// The plain text of a message in both languages.
  package func both(_ message: Message) -> Bilingual {
    Bilingual { self(message.text(in: $0)) }
  }
}
