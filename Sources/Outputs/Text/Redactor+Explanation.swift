import Explaining
import Primitives

// Redaction of the parts of one explained record.
extension Redactor {
  convenience init(_ explanation: Explanation, _ options: RenderOptions) {
    options.mask?.learnHosts(in: explanation.text[...])
    self.init(options, of: RecordSecrets(explanation.text))
  }

  func callAsFunction(_ bytes: some Collection<UInt8>) -> String {
    self(InputText(String(decoding: bytes, as: UTF8.self)))
  }

  /// The field's redacted value; fully starred if the field's name denotes a secret.
  func value(_ field: Explanation.Field) -> String {
    let probe = "\(field.name)=x"
    let isSecret = options.redacts && !field.value.isEmpty && Redaction.apply(probe) != probe
    return isSecret ? Redaction.stars : self(field.value)
  }
}
