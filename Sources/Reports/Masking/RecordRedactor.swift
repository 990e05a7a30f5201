import Explaining
import Primitives

/// Redacts and masks text taken from one record.
struct RecordRedactor {
  let options: RenderOptions
  let secrets: RecordSecrets

  init(_ explanation: Explanation, _ options: RenderOptions) {
    self.options = options
    secrets = RecordSecrets(explanation.text)
  }

  func callAsFunction(_ text: String) -> String { options.clean(text, secrets) }
  func callAsFunction(_ bytes: some Collection<UInt8>) -> String {
    callAsFunction(String(decoding: bytes, as: UTF8.self))
  }

  /// The field's redacted value; fully starred if the field's name denotes a secret.
  func value(_ field: Explanation.Field) -> String {
    let probe = "\(field.name)=x"
    let isSecret = options.redacts && !field.value.isEmpty && Redaction.apply(probe) != probe
    return isSecret ? callAsFunction(Redaction.stars) : callAsFunction(field.value)
  }
}
