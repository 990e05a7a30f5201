import Primitives
import Outputs

// The unredacted texts, for expectations.
extension Message {
  var en: String { text(in: .en).unredacted }
  var zh: String { text(in: .zh).unredacted }
}
