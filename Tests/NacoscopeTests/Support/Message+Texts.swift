import Primitives
import Outputs

// The unredacted texts, for expectations.
extension Message {
  var en: String { text(in: .en).unredacted }
  var zh: String { text(in: .zh).unredacted }
}

extension InputText {
  func contains(_ part: String) -> Bool { unredacted.contains(part) }
  func hasSuffix(_ suffix: String) -> Bool { unredacted.hasSuffix(suffix) }
}

extension DefaultStringInterpolation {
  mutating func appendInterpolation(_ text: InputText) { appendLiteral(text.unredacted) }
}
